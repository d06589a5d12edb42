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
import { printExport, printWarnings } from '../output/export-report.js';
import { configurationFor, loadDesign, loadSolved } from '../load.js';
import type { ExportOptions } from '../options.js';
import type { Terminal } from '../output/terminal.js';
import { withRuntime } from '../simulation-pool.js';
import { addedTo } from '../../../features/export/judgement/differences/consequence.js';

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
  const written = await (isNotation(target) ? loadSolved : loadDesign)(file, host, terminal);
  const settings = aws ? await configurationFor(written.input, host) : undefined;
  const isText = options.format !== 'json';
  const configured = { terraform: settings?.terraform, cdk: settings?.cdk };
  const scope: ObstacleOptions = { targets: aws ? [aws] : [], system, decisions: { ...configured, acceptMissing: options.acceptMissing } };
  const fixed = fix ? await fixObstacles(written, { ...scope, decides }, host, terminal) : undefined;
  if (fixed && isText) printFixed(fixed, terminal);
  const design = fixed?.length ? await loadDesign(file, host, terminal) : written;
  const judges = simulate !== false && DEPLOYING.includes(target);
  const makeAndWarn = async (previous: string | null): Promise<Unfinished<Exported>> => {
    const { draft, finish } = await startExport(design, {
      target,
      previous,
      decisions: { ...options, ...configured },
      system,
      simulate,
      strict,
    });
    if (isText) printWarnings(draft, terminal);
    return {
      draft,
      finish: async (isWritten) => {
        if (isText && isWritten && judges) terminal.note(`${options.output}: the files are written; judging the design as deployed`);
        const exported = await withRuntime(host, terminal, finish).catch((error: unknown) => {
          if (!isWritten || !(error instanceof CommandError) || error.exit !== EXIT.interrupted) throw error;
          throw new CommandError('interrupted; the files are written, and were not judged', EXIT.interrupted);
        });
        if (isText) printWarnings({ ...exported, consequences: addedTo(draft, exported), losses: [], warnings: [] }, terminal);
        return exported;
      },
    };
  };
  const result = await writeExport(exportFolder(path.resolve(host.cwd, options.output), host.inputs), LOCK_HOLDER, makeAndWarn, {
    force: options.force === true,
    markers: options.conflictMarkers === true,
    mayAdopt: () => options.adopt === true,
    source: path.basename(file === '-' ? 'stdin.arch' : file),
    design: file === '-' ? undefined : designFile(path.resolve(host.cwd, file), path.resolve(host.cwd, options.output)),
    strict,
    folderName: options.output,
    keepData: options.keepData,
  });
  const { exported, isWritten, readmeWarning } = result;
  if (readmeWarning !== undefined) terminal.error(`warning: ${readmeWarning}`);
  const run = { target, ...result };
  // The obstacles are the reasons of `--strict`. They would bury any other refusal, which therefore ends the text.
  const endsWithRefusal = result.decision.reasons.some(({ type }) => type !== 'strict');
  // The test of an edit simulates, so the text names the written files before it.
  if (isText && !endsWithRefusal) printExport(run, options, terminal);
  if (fixed?.length && !isWritten) terminal.error(`--fix has edited ${file}, and these edits stay.`);
  const obstacles = aws ? await obstaclesIn(exported, design, { ...scope, suggest }, host, terminal) : undefined;
  if (isText && (suggest || !endsWithRefusal)) printObstacles(obstacles ?? [], suggest, terminal);
  if (!isText || endsWithRefusal)
    printExport({ ...run, obstacles: { ...(obstacles && { obstacles }), ...(fixed && { fixed }) } }, options, terminal);
  return exitCodeOf(result);
}

function exitCodeOf({ decision: { outcome, reasons }, comparison, isWritten }: WrittenExport): number {
  if (outcome === 'refused') return reasons.some(({ type }) => type === 'loss') ? EXIT.conflict : EXIT.expectation;
  if (!isWritten || comparison.marked.length > 0) return EXIT.conflict;
  return outcome === 'partial' ? EXIT.partial : EXIT.fine;
}
