import type { PreviousExport } from '../../catalogue/aws-resources/previous-export.js';
import type { ExportFile, ExportFolder } from './files.js';
import { ownerOf, type DesignFile } from './folder-owner.js';
import { completed, MANIFEST, newerManifest, otherEnvironment, pathsIn, withTexts } from './manifest.js';
import { isSafePath } from './paths.js';
import { pathsToRead, reconcile, type ReconcileOptions, type Reconciliation } from './reconcile.js';
import { ExportRefused, inTurn, isLocked, type Holder } from './export-lock.js';

/** The files of an export, and the names to store in its manifest. */
export interface Exportable {
  readonly environment?: string;
  readonly files: readonly ExportFile[];
  readonly kept: PreviousExport | null;
}

/** An export compared with its folder. */
export interface Comparison extends Reconciliation {
  /** The current texts in the folder, by path. */
  readonly current: ReadonlyMap<string, string>;
}

export interface Options<E = never> extends Omit<ReconcileOptions, 'kept' | 'environment' | 'design'> {
  /** Undefined for a text without a file, which can be that of any design. */
  readonly design?: DesignFile | undefined;
  /** Decides whether the files are written. */
  readonly mayWrite: (comparison: Comparison, exported: E) => boolean;
}

/**
 * Exports into a folder. The manifest lists the new files before the first one is written, so that the next export can finish an interrupted one.
 * Exports into the same folder run one after the other.
 *
 * @param make creates the export from the manifest of the last export into the folder.
 */
export async function exportInto<E extends Exportable>(
  folder: ExportFolder,
  holder: Holder,
  make: (previous: string | null) => E | Promise<E>,
  options: Options<E>,
): Promise<{ readonly exported: E; readonly comparison: Comparison }> {
  for (;;) {
    const previous = await folder.read(MANIFEST);
    const newer = newerManifest(previous);
    if (newer !== null) throw new ExportRefused(newer);
    const owner = options.design && !options.force ? await ownerOf(previous, options.design) : null;
    if (owner?.is === 'other')
      throw new ExportRefused(`this folder belongs to ${owner.name}; choose another folder for ${options.source ?? 'this design'}`);
    const texts = await textsOf(folder, pathsIn(previous));
    const exported = await make(withTexts(completed(previous, texts), texts));
    const refusal = otherEnvironment(previous, exported.environment);
    if (refusal !== null) throw new ExportRefused(refusal);
    const preview = await compare(folder, exported, previous, options);
    const isDone = preview.write.length === 0 && !preview.isNew && !(await isLocked(folder));
    // A conflict can be a file that another export is writing now. It is checked again with the lock.
    if (preview.conflicts.length === 0 && (isDone || !options.mayWrite(preview, exported))) return { exported, comparison: preview };
    const comparison = await inTurn(folder, holder, async (hold) => {
      // Another export has written in the meantime, so its names must be used.
      if ((await folder.read(MANIFEST)) !== previous) return null;
      const compared = await compare(folder, exported, previous, options);
      if (options.mayWrite(compared, exported)) await write(folder, compared, hold);
      return compared;
    });
    if (comparison) return { exported, comparison };
  }
}

async function compare(
  folder: ExportFolder,
  { files, kept, environment }: Exportable,
  previous: string | null,
  options: Options,
): Promise<Comparison> {
  const current = await textsOf(folder, pathsToRead(files, previous));
  return { ...reconcile(files, previous, current, { ...options, design: options.design?.path, kept, environment }), current };
}

async function textsOf(folder: ExportFolder, paths: readonly string[]): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  for (const path of paths) {
    const text = await folder.read(path);
    if (text !== null) texts.set(path, text);
  }
  return texts;
}

async function write(
  folder: ExportFolder,
  { write: files, intention, manifest, isNew }: Reconciliation,
  hold: () => Promise<void>,
): Promise<void> {
  const all = files.length > 0 ? [intention, ...files, manifest] : isNew ? [manifest] : [];
  for (const { path, text } of all) {
    if (path !== MANIFEST && !isSafePath(path)) throw new Error(`An export wanted to write ${path}.`);
    await hold();
    await folder.write(path, text);
  }
}
