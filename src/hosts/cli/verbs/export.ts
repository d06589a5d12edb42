import path from 'node:path';
import { requireTarget, startExport } from '../../../api/export.js';
import type { ObstacleOptions } from '../../../api/obstacles.js';
import { writeExport, type WrittenExport } from '../../../api/write-export.js';
import { isNotation } from '../../../features/diagram/index.js';
import type { Unfinished } from '../../../features/export/folder/folder.js';
import type { Exported } from '../../../features/export/index.js';
import { LOCK_HOLDER } from '../../../platform/files/lock-holder.js';
import { designFile } from '../export-design.js';
import { exportFolder } from '../export-folder.js';
import { fixObstacles, obstaclesIn, printFixed, printObstacles } from '../export-obstacles.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { exportJson } from '../output/export-json.js';
import { reportExport, shortenFolder } from '../output/export-report.js';
import { jsonText } from '../output/json.js';
import { countRows, MOST_ROWS, printReport, type Line } from '../output/line-limit.js';
import { configurationFor, loadDesign, loadSolved } from '../load.js';
import type { ExportOptions } from '../options.js';
import type { ObstacleJson } from '../output/json-formats.js';
import type { Terminal } from '../output/terminal.js';
import { withRuntime } from '../simulation-pool.js';

const DEPLOYING = ['terraform', 'cdk', 'kubernetes', 'compose'];

/** `spandrel export TARGET FILE -o DIR`: writes an export to a folder. Nothing is written when it is refused, or one of its files is in conflict. */
export async function exportTo(target: string, file: string, options: ExportOptions, host: Host, terminal: Terminal): Promise<number> {
  requireTarget(target);
  if ((options.notDeployed ?? options.acceptLoss) && !DEPLOYING.includes(target))
    throw new CommandError('--not-deployed and --accept-loss apply only to terraform, cdk, kubernetes and compose');
  if ((options.acceptMissing ?? options.acceptChange) && (isNotation(target) || target === 'k6'))
    throw new CommandError(`--accept-missing and --accept-change do not apply to ${target}, which deploys nothing`);
  if (options.strict && (isNotation(target) || target === 'k6'))
    throw new CommandError(`--strict does not apply to ${target}, which deploys nothing`);
  const aws = target === 'terraform' || target === 'cdk' ? target : null;
  const { system, simulate, strict, fixAll: decides = false, fix = decides, suggest = fix } = options;
  if (suggest && !aws) throw new CommandError('--suggest and --fix apply only to terraform and cdk');
  if (fix && file === '-') throw new CommandError('standard input cannot be fixed in place');
  const { loaded: written, remarks } = await loadWithinLimit(isNotation(target) ? loadSolved : loadDesign, file, host, terminal);
  const settings = aws ? await configurationFor(written.input, host) : undefined;
  const isText = options.format !== 'json';
  const configured = { terraform: settings?.terraform, cdk: settings?.cdk };
  const scope: ObstacleOptions = { targets: aws ? [aws] : [], system, decisions: { ...configured, acceptMissing: options.acceptMissing } };
  const fixed = fix ? await fixObstacles(written, { ...scope, decides }, host, terminal) : undefined;
  if (fixed && isText) printFixed(fixed, terminal);
  const design = fixed?.length ? (await loadWithinLimit(loadDesign, file, host, terminal)).loaded : written;
  const judges = simulate !== false && DEPLOYING.includes(target);
  const folder = shortenFolder(options.output);
  let rows = MOST_ROWS;
  const make = async (previous: string | null): Promise<Unfinished<Exported>> => {
    const { draft, finish } = await startExport(design, {
      target,
      previous,
      decisions: { ...options, ...configured },
      system,
      simulate,
      strict,
    });
    return {
      draft,
      finish: (isWritten) => {
        if (isText && isWritten && judges) {
          const progress = `${folder}: the files are written; judging the design as deployed`;
          terminal.note(progress);
          rows -= countRows(progress);
        }
        return withRuntime(host, terminal, finish).catch((error: unknown) => {
          if (!isWritten || !(error instanceof CommandError) || error.exit !== EXIT.interrupted) throw error;
          throw new CommandError('interrupted; the files are written, and were not judged', EXIT.interrupted);
        });
      },
    };
  };
  const result = await writeExport(exportFolder(path.resolve(host.cwd, options.output), host.inputs), LOCK_HOLDER, make, {
    force: options.force === true,
    markers: options.conflictMarkers === true,
    mayAdopt: () => options.adopt === true,
    source: path.basename(file === '-' ? 'stdin.arch' : file),
    design: file === '-' ? undefined : designFile(path.resolve(host.cwd, file), path.resolve(host.cwd, options.output)),
    strict,
    folderName: options.output,
    keepData: options.keepData,
  });
  if (fixed?.length && !result.isWritten) remarks.push(`--fix has edited ${file}, and these edits stay.`);
  const findObstacles = async (): Promise<ObstacleJson[]> =>
    aws ? obstaclesIn(result.exported, design, { ...scope, suggest }, host, terminal) : [];
  const report = (obstacles: number): void => {
    printReport(reportExport({ ...result, target, folder, isSystem: system !== undefined, obstacles, remarks }, rows), rows, terminal);
  };
  if (!isText) {
    for (const remark of [...remarks, ...(result.readmeWarning === undefined ? [] : [`warning: ${result.readmeWarning}`])])
      terminal.error(remark);
    const obstacles = aws && { obstacles: await findObstacles() };
    terminal.raw(jsonText(exportJson(result, { target, folder: options.output, ...obstacles, ...(fixed && { fixed }) })));
  } else if (!suggest) report((await findObstacles()).length);
  else {
    // The test of an edit simulates, so the text names the written files before it. A refusal ends the text.
    if (result.isWritten) report(0);
    printObstacles(await findObstacles(), terminal);
    if (!result.isWritten) report(0);
  }
  return exitCodeOf(result);
}

/** Loads a design, and returns the warnings of the loader. Of its errors, it prints those that fit. */
async function loadWithinLimit(
  load: typeof loadDesign | typeof loadSolved,
  file: string,
  host: Host,
  terminal: Terminal,
): Promise<{ loaded: Awaited<ReturnType<typeof load>>; remarks: string[] }> {
  const remarks: string[] = [];
  try {
    return { loaded: await load(file, host, { ...terminal, error: (text) => remarks.push(text) }), remarks };
  } catch (error) {
    const items = remarks.map((text): Line => ({ to: 'error', text }));
    const end = (hidden: number): Line[] => (hidden > 0 ? [{ to: 'error', text: '`spandrel check` prints all errors.' }] : []);
    // The message of the error follows.
    printReport({ items, hints: [], end }, MOST_ROWS - 2, terminal);
    throw error;
  }
}

function exitCodeOf({ decision: { outcome, reasons }, comparison, isWritten }: WrittenExport): number {
  if (outcome === 'refused') return reasons.some(({ type }) => type === 'loss') ? EXIT.conflict : EXIT.expectation;
  if (!isWritten || comparison.marked.length > 0) return EXIT.conflict;
  return outcome === 'partial' ? EXIT.partial : EXIT.fine;
}
