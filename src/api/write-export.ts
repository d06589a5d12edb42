// The extension writes exports that the server makes, so this file does not import the exporters.
import { ExportRefused, ManifestRefused, type Holder } from '../features/export/folder/export-lock.js';
import type { ExportFolder } from '../features/export/output/files.js';
import { exportInto, type Comparison, type Options, type Unfinished } from '../features/export/folder/folder.js';
import { decideExport, type ExportDecision, type GateOptions } from '../features/export/judgement/gate.js';
import type { Exported } from '../features/export/index.js';
import { besideOwnMarks, readOwnMarks } from '../features/export/folder/generated-marks.js';
import { Refusal, UnreadableFolder } from './refusal.js';

export interface WriteOptions extends Omit<Options, 'mayWrite'>, GateOptions {
  /** The folder in the message of a refusal. */
  readonly folderName?: string;
}

export interface WrittenExport {
  readonly exported: Exported;
  readonly comparison: Comparison;
  readonly decision: ExportDecision;
  /** False for a refused export, after a conflict, and in a dry run. */
  readonly isWritten: boolean;
  /** A sentence for a README that could not be finished. */
  readonly readmeWarning?: string | undefined;
}

const OVERTAKEN = 'README.md did not get the judgement, because the folder or the design changed meanwhile. Export again.';

/** Writes an export into a folder, or nothing when it is refused or a file is in conflict. `make` calls `startExport` with the manifest of the folder. */
export async function writeExport(
  folder: ExportFolder,
  holder: Holder,
  make: (previous: string | null) => Exported | Promise<Exported | Unfinished<Exported>>,
  { folderName, strict, keepData, ...options }: WriteOptions,
): Promise<WrittenExport> {
  const mayWrite = ({ conflicts }: Comparison, exported: Exported): boolean =>
    conflicts.length === 0 && decideExport(exported, { strict, keepData }).outcome !== 'refused';
  const start = async (previous: string | null): Promise<Exported | Unfinished<Exported>> => {
    const made = await make(previous);
    const marks = await readOwnMarks(folder, previous);
    if (!('finish' in made)) return besideOwnMarks(made, marks);
    const draft = besideOwnMarks(made.draft, marks);
    const finish = async (isWritten: boolean): Promise<Exported> => besideOwnMarks(await made.finish(isWritten), marks);
    // No judgement changes such a refusal.
    if (decideExport(draft, { keepData }).outcome === 'refused') return draft;
    return strict ? finish(false) : { draft, finish };
  };
  try {
    const { exported, comparison, isOvertaken } = await exportInto(folder, holder, start, { ...options, mayWrite });
    return {
      exported,
      comparison,
      decision: decideExport(exported, { strict, keepData }),
      isWritten: !options.dryRun && mayWrite(comparison, exported),
      ...(isOvertaken && { readmeWarning: OVERTAKEN }),
    };
  } catch (error) {
    if (!(error instanceof ExportRefused)) throw error;
    const message = folderName === undefined ? error.message : `${folderName}: ${error.message}`;
    throw error instanceof ManifestRefused ? new UnreadableFolder(message) : new Refusal(message);
  }
}
