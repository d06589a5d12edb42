import { isDeepEqual } from '../../../base/index.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Choices } from './choices.js';
import { README, type ExportFile, type ExportFolder } from '../output/files.js';
import { requireNoEarlierExport, requireOwnManifest, requireSameTarget, requireUnset } from './folder-checks.js';
import { differenceOf, ownerOf, type DesignFile } from './folder-owner.js';
import { completed, digest, keptIn, MANIFEST, otherEnvironment, pathsIn, withTexts, writtenFilesIn } from './manifest.js';
import { afterRenames, applyRenames, type Rename } from './renamed-files.js';
import { isSafePath } from '../output/paths.js';
import { pathsToRead, reconcile, type ReconcileOptions, type Reconciliation } from './reconcile.js';
import { ExportRefused, inTurn, isLocked, type Holder } from './export-lock.js';

/** The files of an export, and the names to store in its manifest. */
export interface Exportable {
  readonly environment?: string;
  readonly choices?: Choices;
  readonly files: readonly ExportFile[];
  readonly kept: PreviousExport | null;
  readonly migrated?: MigratedFolder;
}

/** The folder of an outdated manifest as a current one. It is stored only when the export is written. */
export interface MigratedFolder {
  readonly manifest: string;
  readonly renames: readonly Rename[];
  /** The Terraform variables for which the folder must have no value. */
  readonly unset: readonly string[];
}

/** An export whose README takes long. `isWritten` tells whether the draft is in the folder. */
export interface Unfinished<E> {
  readonly draft: E;
  readonly finish: (isWritten: boolean) => Promise<E>;
}

interface Result<E> {
  readonly exported: E;
  readonly comparison: Comparison;
  /** True when the README of a draft was not replaced, because it or the design has changed meanwhile. */
  readonly isOvertaken?: boolean;
}

/** An export compared with its folder. */
export interface Comparison extends Reconciliation {
  /** The current texts in the folder, by path. */
  readonly current: ReadonlyMap<string, string>;
}

export interface Options<E = never> extends Omit<ReconcileOptions, 'kept' | 'environment' | 'choices' | 'design'> {
  /** Undefined for a text without a file, which can be that of any design. */
  readonly design?: DesignFile | undefined;
  /** Decides whether another design gets the folder of a missing one. `problem` is a sentence without its end. Without it, the export is refused. */
  readonly mayAdopt?: ((problem: string) => boolean | Promise<boolean>) | undefined;
  /** Writes nothing. An export whose draft would be written first stays a draft. */
  readonly dryRun?: boolean;
  /** Decides whether the files are written. */
  readonly mayWrite: (comparison: Comparison, exported: E) => boolean;
}

/**
 * Exports into a folder. The manifest lists the new files before the first one is written, so that the next export can finish an interrupted one.
 * Exports into the same folder run one after the other. A draft is written first, and the folder is not locked while it is finished.
 *
 * @param make creates the export from the manifest of the last export into the folder.
 */
export async function exportInto<E extends Exportable>(
  folder: ExportFolder,
  holder: Holder,
  make: (previous: string | null) => E | Promise<E | Unfinished<E>>,
  options: Options<E>,
): Promise<Result<E>> {
  for (;;) {
    const previous = await folder.read(MANIFEST);
    const owner = options.design && !options.force ? await ownerOf(previous, options.design) : null;
    if (owner?.is === 'other')
      throw new ExportRefused(`this folder belongs to ${owner.name}; choose another folder for ${options.source ?? 'this design'}`);
    const texts = await textsOf(folder, pathsIn(previous));
    const made = await make(withTexts(completed(previous, texts), texts));
    const draft = 'finish' in made ? made.draft : made;
    const refusal = otherEnvironment(previous, draft.environment);
    if (refusal !== null) throw new ExportRefused(refusal);
    requireSameTarget(draft.files, [...texts.keys()]);
    requireOwnManifest(previous, draft.files, texts);
    if (previous === null) {
      const current = await textsOf(folder, pathsToRead(draft.files, null));
      // Another export may have started meanwhile. It writes its manifest before its first file.
      if ((await folder.read(MANIFEST)) !== null) continue;
      requireNoEarlierExport(draft.files, current);
    }
    if (owner?.is === 'missing') await refuseStranger(owner.name, previous, draft, options);
    const { manifest: last = previous, renames = [], unset = [] } = draft.migrated ?? {};
    await requireUnset(folder, unset);
    const turn: Turn<E> = { folder, holder, stored: previous, previous: last, renames, options };
    if ('finish' in made && (await goesFirst(turn, draft, texts))) {
      const first = await put(turn, draft);
      if (!first) continue;
      if (options.dryRun) return { exported: draft, comparison: first };
      if (options.mayWrite(first, draft)) return afterDraft(turn, made, first);
    }
    const exported = 'finish' in made ? await made.finish(false) : made;
    const comparison = await put(turn, exported);
    if (comparison) return { exported, comparison };
  }
}

/** Only the same design takes over the folder of a missing file without a question. */
async function refuseStranger<E>(owner: string, previous: string | null, { files, kept }: Exportable, options: Options<E>): Promise<void> {
  // An export without files repeats the components of the manifest.
  const difference = differenceOf(keptIn(previous).components, files.length > 0 ? (kept?.components ?? []) : []);
  if (difference === null) return;
  const problem = `the design of this folder, ${owner}, is gone, and ${options.source ?? 'this design'} ${difference}`;
  if (await options.mayAdopt?.(problem)) return;
  throw new ExportRefused(`${problem}; choose another folder, or replace that deployment with \`spandrel export --adopt\``);
}

/** An export into a folder that has the manifest `stored`. */
interface Turn<E> {
  readonly folder: ExportFolder;
  readonly holder: Holder;
  readonly stored: string | null;
  /** The same manifest in the current format. */
  readonly previous: string | null;
  readonly renames: readonly Rename[];
  readonly options: Options<E>;
}

/**
 * True when a draft changes other files than the README, so an unchanged export writes nothing. An edited README needs the finished text first: only
 * that shows whether the export has a conflict.
 */
async function goesFirst<E>(
  { folder, previous, options }: Turn<E>,
  { files }: Exportable,
  texts: ReadonlyMap<string, string>,
): Promise<boolean> {
  const last = writtenFilesIn(previous);
  const isLast = (path: string, text: string): boolean => digest(text) === last.get(path)?.sha256;
  const others = files.filter(({ path }) => path !== README);
  if (others.length === files.length || others.every(({ path, text }) => texts.has(path) && isLast(path, text))) return false;
  const readme = await folder.read(README);
  return options.force === true || readme === null || isLast(README, readme);
}

/** Compares an export with the folder, and writes it if it may. Null when another export has written in the meantime, whose names must be used. */
async function put<E extends Exportable>(turn: Turn<E>, exported: E): Promise<Comparison | null> {
  const { folder, holder, stored, renames, options } = turn;
  const mayWrite = (comparison: Comparison): boolean => !options.dryRun && options.mayWrite(comparison, exported);
  const preview = await compare(turn, exported);
  const isDone = preview.write.length === 0 && !preview.isNew && !(await isLocked(folder));
  // A conflict can be a file that another export is writing now. It is checked again with the lock.
  if (preview.conflicts.length === 0 && (isDone || !mayWrite(preview))) return preview;
  return inTurn(folder, holder, async (hold) => {
    if ((await folder.read(MANIFEST)) !== stored) return null;
    const compared = await compare(turn, exported);
    if (!mayWrite(compared)) return compared;
    await applyRenames(folder, renames, hold);
    await write(folder, compared, hold);
    return compared;
  });
}

/** Replaces the README of a written draft. The comparison is that with the folder before the draft. */
async function afterDraft<E extends Exportable>(turn: Turn<E>, { draft, finish }: Unfinished<E>, first: Comparison): Promise<Result<E>> {
  const exported = await finish(true);
  const rest = ({ files, kept }: E): unknown => [files.filter(({ path }) => path !== README), kept];
  if (!isDeepEqual(rest(draft), rest(exported))) return { exported: draft, comparison: first, isOvertaken: true };
  // The user can edit the files during the judgement, and has not agreed to lose these edits.
  const options = { ...turn.options, force: false, markers: false };
  const readme = { ...exported, files: exported.files.filter(({ path }) => path === README) };
  const second = await put({ ...turn, stored: first.manifest.text, previous: first.manifest.text, renames: [], options }, readme);
  const isOvertaken = second === null || second.conflicts.length > 0;
  return { exported, comparison: comparedWith(first.current, exported, turn), isOvertaken };
}

async function compare<E extends Exportable>(turn: Turn<E>, exported: E): Promise<Comparison> {
  const folder = await afterRenames(turn.folder, turn.renames);
  return comparedWith(await textsOf(folder, pathsToRead(exported.files, turn.previous)), exported, turn);
}

function comparedWith<E>(
  current: Comparison['current'],
  { files, kept, environment, choices }: Exportable,
  { stored, previous, options }: Turn<E>,
): Comparison {
  const result = reconcile(files, previous, current, { ...options, design: options.design?.path, kept, environment, choices });
  return { ...result, isNew: result.isNew || stored !== previous, current };
}

async function textsOf(folder: Pick<ExportFolder, 'read'>, paths: readonly string[]): Promise<Map<string, string>> {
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
