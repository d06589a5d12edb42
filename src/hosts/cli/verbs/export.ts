import path from 'node:path';
import { wholeGraph } from '../../../api/draw/graph.js';
import { variantOf } from '../../../model/index.js';
import { isNotation, NOTATIONS, type Notation } from '../../../features/diagram/index.js';
import {
  EXPORT_TARGETS,
  exportArchitecture,
  exportInto,
  ExportRefused,
  isExportTarget,
  type Decisions,
  type Exported,
  type ExportTarget,
  type Comparison,
} from '../../../features/export/index.js';
import { LOCK_HOLDER } from '../../../platform/files/lock-holder.js';
import { designFile } from '../export-design.js';
import { exportFolder } from '../export-folder.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { printExport, printWarnings } from '../output/export-report.js';
import { loadDesign, loadSolved, type SolvedDesign } from '../load.js';
import { didYouMean } from '../../../api/did-you-mean.js';
import type { ExportOptions } from '../options.js';
import type { Terminal } from '../output/terminal.js';

/** `spandrel export TARGET FILE -o DIR`: writes an export to a folder. Nothing is written when one of its files is in conflict. */
export async function exportTo(target: string, file: string, options: ExportOptions, host: Host, terminal: Terminal): Promise<number> {
  if (!isExportTarget(target) && !isNotation(target)) {
    const targets = [...EXPORT_TARGETS, ...Object.keys(NOTATIONS)];
    throw new CommandError(`there is no export to ${target}${didYouMean(target, targets) || `; there are ${targets.join(', ')}`}`);
  }
  if ((options.notDeployed ?? options.acceptLoss) && target !== 'terraform' && target !== 'cdk')
    throw new CommandError('--not-deployed and --accept-loss apply only to terraform and cdk');
  const make = await exporter(target, file, options, host, terminal);
  const makeAndWarn = (previous: string | null): Exported => {
    const exported = make(previous);
    if (options.format !== 'json') printWarnings(exported, terminal);
    return exported;
  };
  const { exported, comparison } = await exportInto(
    exportFolder(path.resolve(host.cwd, options.output), host.inputs),
    LOCK_HOLDER,
    makeAndWarn,
    {
      force: options.force === true,
      markers: options.conflictMarkers === true,
      source: path.basename(file === '-' ? 'stdin.arch' : file),
      design: file === '-' ? undefined : designFile(path.resolve(host.cwd, file), path.resolve(host.cwd, options.output)),
      mayWrite: (comparison, exported) => mayWrite(comparison, exported, options),
    },
  ).catch((error: unknown) => {
    throw error instanceof ExportRefused ? new CommandError(`${options.output}: ${error.message}`) : error;
  });
  const isWritten = mayWrite(comparison, exported, options);
  printExport({ target, exported, comparison, isWritten }, options, terminal);
  return isWritten && comparison.marked.length === 0 ? EXIT.fine : EXIT.conflict;
}

function mayWrite({ conflicts }: Comparison, { losses }: Exported, { keepData }: ExportOptions): boolean {
  return conflicts.length === 0 && !(keepData && losses.length > 0);
}

/** Loads the architecture and returns a function that exports it. The names in an export depend on the manifest of the last one. */
async function exporter(
  target: ExportTarget | Notation,
  file: string,
  decisions: Decisions,
  host: Host,
  terminal: Terminal,
): Promise<(previous: string | null) => Exported> {
  if (isNotation(target)) {
    const exported = notated(await loadSolved(file, host, terminal), target);
    return () => exported;
  }
  const { architecture } = await loadDesign(file, host, terminal);
  return (previous) => exportArchitecture(architecture, target, previous, decisions);
}

/** The diagram as text in the notation of another program. */
function notated({ architecture, results, findings }: SolvedDesign, notation: Notation): Exported {
  const { extension, write } = NOTATIONS[notation];
  const text = write(wholeGraph({ architecture, results, findings }, {}));
  return {
    ...variantOf(architecture),
    files: [{ path: `architecture.${extension}`, text }],
    notes: [],
    warnings: [],
    losses: [],
    kept: null,
  };
}
