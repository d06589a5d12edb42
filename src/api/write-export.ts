// The extension writes exports that the server makes, so this file does not import the exporters.
import { isDeepEqual } from '../base/index.js';
import { ExportRefused, type Holder } from '../features/export/export-lock.js';
import type { ExportFolder } from '../features/export/files.js';
import { exportInto, type Comparison, type Options, type Unfinished } from '../features/export/folder.js';
import type { Exported } from '../features/export/index.js';
import { besideOwnFiles } from '../features/export/own-files/index.js';
import { Refusal } from './refusal.js';
import { blockingOf } from '../features/export/differences/consequence.js';

export interface WriteOptions extends Omit<Options, 'mayWrite'> {
  /** The folder in the message of a refusal. */
  readonly folderName?: string;
  /** Finishes the export first, and writes nothing when it has a blocking consequence. */
  readonly strict?: boolean | undefined;
  /** Writes nothing when a deployment would lose other data than these. Without the option, a loss does not stop the export. */
  readonly allowedLosses?: Exported['losses'] | undefined;
}

export interface WrittenExport {
  readonly exported: Exported;
  readonly comparison: Comparison;
  readonly isWritten: boolean;
  /** A sentence for a README that could not be finished. */
  readonly readmeWarning?: string | undefined;
}

const OVERTAKEN = 'README.md did not get the judgement, because the folder or the design changed meanwhile. Export again.';

/** Writes an export into a folder, or nothing when a file is in conflict. `make` calls `startExport` with the manifest of the folder. */
export async function writeExport(
  folder: ExportFolder,
  holder: Holder,
  make: (previous: string | null) => Exported | Promise<Exported | Unfinished<Exported>>,
  { folderName, strict, allowedLosses, ...options }: WriteOptions,
): Promise<WrittenExport> {
  const mayWrite = ({ conflicts }: Comparison, exported: Exported): boolean =>
    conflicts.length === 0 &&
    !(strict && blockingOf(exported).length > 0) &&
    exported.losses.every((loss) => allowedLosses?.some((allowed) => isDeepEqual(allowed, loss)) ?? true);
  const start = async (previous: string | null): Promise<Exported | Unfinished<Exported>> => {
    const made = await besideOwnFiles(folder, previous, make);
    return strict && 'finish' in made ? made.finish(false) : made;
  };
  try {
    const { exported, comparison, isOvertaken } = await exportInto(folder, holder, start, { ...options, mayWrite });
    return {
      exported,
      comparison,
      isWritten: !options.dryRun && mayWrite(comparison, exported),
      ...(isOvertaken && { readmeWarning: OVERTAKEN }),
    };
  } catch (error) {
    if (!(error instanceof ExportRefused)) throw error;
    throw new Refusal(folderName === undefined ? error.message : `${folderName}: ${error.message}`);
  }
}
