/** Finds and loads both versions of the designs that a command compares. */
import path from 'node:path';
import picomatch from 'picomatch';
import type { Disk, LoadResult } from '../../../../language/index.js';
import { open } from '../../../api/open.js';
import type { DesignDisk } from '../../../platform/files/design-disk.js';
import { existingFolder, GitError } from '../../../platform/files/git.js';
import { isWithin } from '../../../platform/files/real-path.js';
import { deletedDesigns, formerFile, isOnDisk, loadCommitted, revisionDisk } from '../../../platform/files/revision-disk.js';
import { Revision } from '../../../platform/files/revision.js';
import { sparseCheckout } from '../../../platform/files/sparse-checkout.js';
import { loadOldVersion, type OldVersion } from '../../../platform/files/unread-files.js';
import { uriOfPath } from '../../../platform/files/uri.js';
import { isDeepEqual } from '../../../base/index.js';
import type { Architecture, Variant } from '../../../model/index.js';
import { diskFor, readableFolders } from '../disk.js';
import { expandFiles, NoDesigns, patternOf } from '../files.js';
import { CommandError, type Host } from '../host.js';
import { readInput, type Input } from '../input.js';
import { configurationFor, labelOf, sourceOf, type Label } from '../load.js';
import { requireNames } from '../../../api/variants.js';
import { changeBetween, variantChanges, type Side, type VariantChange } from '../../../api/compare/variant-changes.js';

/** Both versions of one file, in one variant. */
export interface FileChange extends VariantChange {
  readonly file: string;
  readonly renamedFrom: string | null;
  readonly label: Label;
}

/** The name that Git gives to the missing side of a new or a deleted file. */
const NO_FILE = '/dev/null';

/**
 * Loads two files, or one file twice. Both are checked with the configuration of the second. `from` is the variant of the first, when two
 * variants are compared.
 */
export async function changesOfFiles(names: readonly [string, string?], from: Variant | null, host: Host): Promise<FileChange[]> {
  const [beforeName, afterName] = names;
  if (beforeName === '-' && afterName === '-') throw new CommandError('standard input can be only one of the two files');
  const inputOf = async (name: string): Promise<Input | null> => (name === NO_FILE ? null : readInput(name, host));
  const old = await inputOf(beforeName);
  const current = afterName === undefined ? old : await inputOf(afterName);
  const main = current ?? old;
  if (!main) throw new CommandError(`both files are ${NO_FILE}`);
  const { severities } = await configurationFor(main, host);
  const before = old && (await sideOf(old, (variant) => loadOldVersion((disk) => load(old, variant, disk), diskFor(old.path, host))));
  const after = current && (await sideOf(current, (variant) => load(current, variant, diskFor(current.path, host))));
  const { variant = {} } = host;
  const file = { file: main.label, renamedFrom: null, label: labelOf([main, old ?? main], host) };
  if (from) {
    if (!before || !after) throw new CommandError(`${NO_FILE} has no environments`);
    return [{ ...file, ...(await changeBetween(before, from, after, variant, severities)) }];
  }
  requireNames(
    variant,
    [before, after].flatMap((side) => (side ? [side.written.architecture] : [])),
    null,
  );
  return (await variantChanges(before, after, variant, severities)).map((change) => ({ ...file, ...change }));
}

async function sideOf({ label }: Input, loadAs: Side['load']): Promise<Side> {
  return { label, written: await loadAs({}), load: loadAs };
}

function load(input: Pick<Input, 'path' | 'text'>, variant: Variant, disk: Disk): Promise<LoadResult> {
  return open(sourceOf(input, variant), disk);
}

/** A design in the working tree, with everything that it read. */
interface Loaded {
  readonly input: Input;
  readonly disk: DesignDisk;
  readonly result: LoadResult;
  readonly reads: readonly (readonly [what: keyof Disk, uri: string, answer: unknown])[];
}

/**
 * Loads the designs that differ between a commit and the working tree, in their own text or in a file that they read. `names` are files,
 * folders and patterns. A file that another one imports is compared as a part of that one.
 */
export async function changesSince(base: string, names: readonly string[], host: Host): Promise<FileChange[]> {
  try {
    return await changesIn(await Revision.open(await existingFolder(startOf(names[0] ?? '.', host)), base), names, host);
  } catch (error) {
    throw error instanceof GitError ? new CommandError(`--base ${base}: ${error.message}`) : error;
  }
}

/** The same for a commit that is open. Throws a `GitError` when a file of the commit cannot be read. */
export async function changesIn(revision: Revision, names: readonly string[], host: Host): Promise<FileChange[]> {
  if (names.includes('-')) throw new CommandError('standard input has no history; name a file, or compare two files without --base');
  const starts = names.map((name) => startOf(name, host));
  const designs = await revision.find('.arch', (folder) => isWithin(folder, starts) || starts.some((start) => isWithin(start, [folder])));
  const deleted = new Set(await deletedDesigns(revision, designs));
  const loaded = await loadPresent(revision, names, designs, host);
  const isNamed = (file: string): boolean => names.some((name) => selects(name, file, host));
  // The disk can still have a design that Git deleted: as an ignored file, or behind a link to a folder.
  const [tracked, present] = [await revision.tracked(), new Set(loaded.map(({ input }) => input.path))];
  for (const file of designs) if (!tracked.has(revision.nameOf(file) ?? '') && !present.has(file) && isNamed(file)) deleted.add(file);
  const label = labelOf(
    loaded.map(({ input }) => input),
    host,
  );
  const imported = new Set(loaded.flatMap(({ reads }) => reads.map(([, uri]) => uri)));
  const formerlyImported = new Set<string>();
  const loadOldAs = async (file: string, variant: Variant): Promise<OldVersion | null> =>
    loadCommitted(revision, file, { folders: readableFolders(file, host.cwd), workingTree: diskFor(file, host) }, async (text, files) => {
      const { disk, reads } = recording(files);
      const result = await load({ path: file, text }, variant, disk);
      for (const [, uri] of reads) formerlyImported.add(uri);
      return result;
    });
  const { variant: chosen = {} } = host;
  const written: (Architecture | null)[] = loaded.map(({ result }) => result.architecture);
  const loadOld = async (file: string): Promise<Side | null> => {
    const base = await loadOldAs(file, {});
    if (!base) return null;
    written.push(base.architecture);
    return { label: label(uriOfPath(file)), written: base, load: async (variant) => (await loadOldAs(file, variant)) ?? base };
  };

  const changes: FileChange[] = [];
  const compare = async (each: Loaded): Promise<void> => {
    const { input, disk, result } = each;
    const old = await revision.read(input.path);
    const former = old === null ? await formerOf(each, revision, deleted) : null;
    if (former !== null) deleted.delete(former);
    if (isSameAnswer(old, input.text) && (await readsTheSame(each, revisionDisk(revision, readableFolders(input.path, host.cwd), disk))))
      return;
    const before = await loadOld(former ?? input.path);
    const { severities } = await configurationFor(input, host, disk);
    const after: Side = { label: input.label, written: result, load: (variant) => load(input, variant, disk) };
    for (const change of await variantChanges(before, after, chosen, severities))
      changes.push({ file: input.label, renamedFrom: former && label(uriOfPath(former)), label, ...change });
  };
  const parts = partsOf(loaded);
  const isPart = (each: Loaded): boolean => parts.has(each) && !names.includes(each.input.label);
  for (const each of loaded) if (!isPart(each)) await compare(each);
  const gone: (readonly [uri: string, Side | null])[] = [];
  for (const file of deleted) if (isNamed(file)) gone.push([uriOfPath(file), await loadOld(file)]);
  // A file that the change imports for the first time was a design of its own. No importer shows what it has lost.
  for (const each of loaded.filter(isPart)) {
    const { path: file } = each.input;
    if (!formerlyImported.has(uriOfPath(file)) && (await revision.read(file)) !== null) await compare(each);
  }
  for (const [uri, old] of gone) {
    if (!old || ((imported.has(uri) || formerlyImported.has(uri)) && !hasRequirements(old.written))) continue;
    for (const change of await variantChanges(old, null, chosen)) changes.push({ file: label(uri), renamedFrom: null, label, ...change });
  }
  requireNames(chosen, written, null);
  return changes;
}

/** The deleted file that a new design was renamed from. The design can also have been split into files that it imports. */
async function formerOf({ input, reads }: Loaded, revision: Revision, deleted: ReadonlySet<string>): Promise<string | null> {
  const imports = reads.flatMap(([, uri, text]) => (typeof text === 'string' && /\.arch$/i.test(uri) ? text : []));
  const renamed = await formerFile(revision, deleted, input.path, input.text);
  return renamed ?? formerFile(revision, deleted, input.path, [input.text, ...imports].join('\n'));
}

/** Loads the named designs of the working tree, with those that a sparse checkout leaves out. `former` are the designs of the commit. */
async function loadPresent(revision: Revision, names: readonly string[], former: readonly string[], host: Host): Promise<Loaded[]> {
  const sparse = await sparseCheckout(revision);
  const hidden = await hiddenDesigns(revision);
  const hadFiles = (name: string): boolean => [...former, ...sparse.designs, ...hidden].some((file) => selects(name, file, host));
  const inputs: Input[] = [];
  for (const file of await presentFiles(names, hadFiles, host)) inputs.push(await readInput(file, host));
  for (const file of hidden)
    if (names.some((name) => selects(name, file, host)) && !inputs.some((input) => input.path === file))
      inputs.push(await readInput(path.relative(host.cwd, file), host));
  for (const file of sparse.designs) {
    const text = names.some((name) => selects(name, file, host)) ? await sparse.read(file) : null;
    const form = { encoding: 'utf-8', mark: false, lineEnd: '\n' } as const;
    if (text !== null) inputs.push({ label: path.relative(host.cwd, file), path: file, text, form });
  }
  const loaded: Loaded[] = [];
  for (const input of inputs) {
    if (revision.nameOf(input.path) === null) throw new CommandError(`${input.label} is outside the repository of ${names[0] ?? ''}`);
    const disk = sparse.complete(diskFor(input.path, host));
    const { disk: recorded, reads } = recording(disk);
    loaded.push({ input, disk, reads, result: await load(input, {}, recorded) });
  }
  return loaded;
}

/** The tracked designs in folders whose names start with a dot. A search of the disk leaves these folders out. */
async function hiddenDesigns(revision: Revision): Promise<string[]> {
  const files: string[] = [];
  for (const name of (await revision.tracked()).keys())
    if (/\.arch$/i.test(name) && /(?:^|\/)\.[^/]*\//.test(name) && (await isOnDisk(revision.pathOf(name))))
      files.push(revision.pathOf(name));
  return files;
}

/** The file or the folder that contains everything that a file argument stands for. */
function startOf(name: string, { cwd }: Host): string {
  return path.resolve(cwd, picomatch.scan(patternOf(name)).base);
}

/** The designs of the working tree. A name without any is an error, unless it had some in the commit. */
export async function presentFiles(names: readonly string[], hadFiles: (name: string) => boolean, host: Host): Promise<string[]> {
  const files = new Map<string, string>();
  for (const name of names) {
    try {
      const found = await expandFiles([name], host);
      if (found[0] === name && hadFiles(name) && !(await isOnDisk(path.resolve(host.cwd, name)))) continue;
      for (const file of found) files.set(path.resolve(host.cwd, file), file);
    } catch (error) {
      if (!(error instanceof NoDesigns) || !hadFiles(name)) throw error;
    }
  }
  return [...files.values()];
}

/** True when a file argument stands for a file. */
function selects(name: string, file: string, { cwd }: Host): boolean {
  const relative = path.relative(cwd, file).replaceAll(path.sep, '/');
  const named = path.resolve(cwd, name);
  // As for existing files, a folder does not stand for packages.
  const isPackage = path.relative(named, path.dirname(file)).split(path.sep).includes('node_modules');
  const pattern = patternOf(name).replace(/^(?:\.\/)+/, '') || '.';
  return named === file || (isWithin(file, [named]) && !isPackage) || picomatch.isMatch(relative, pattern, { dot: true });
}

/** The files that are only imported. Expectations and scenarios are not imported, so a file with any is a design of its own. */
function partsOf(loaded: readonly Loaded[]): Set<Loaded> {
  const uriOf = ({ input }: Loaded): string => uriOfPath(input.path);
  const imports = (importer: Loaded, other: Loaded): boolean => importer.reads.some(([, uri]) => uri === uriOf(other));
  return new Set(
    loaded.filter((each) => !hasRequirements(each.result) && loaded.some((other) => imports(other, each) && !imports(each, other))),
  );
}

function hasRequirements({ architecture }: LoadResult): boolean {
  return architecture !== null && architecture.expectations.length + architecture.scenarios.length > 0;
}

function recording(disk: Disk): { readonly disk: Disk; readonly reads: Loaded['reads'] } {
  const reads: Loaded['reads'][number][] = [];
  const noted = <T>(what: keyof Disk, uri: string, answer: T): T => {
    reads.push([what, uri, answer]);
    return answer;
  };
  return {
    reads,
    disk: { read: async (uri) => noted('read', uri, await disk.read(uri)), list: async (uri) => noted('list', uri, await disk.list(uri)) },
  };
}

async function readsTheSame({ reads }: Loaded, disk: Disk): Promise<boolean> {
  for (const [what, uri, answer] of reads) if (!isSameAnswer(answer, await disk[what](uri))) return false;
  return true;
}

/** Compares two texts or the designs of two folders. Git can convert line ends in a checkout. */
function isSameAnswer(a: unknown, b: unknown): boolean {
  const essence = (answer: unknown): unknown => {
    if (typeof answer === 'string') return answer.replaceAll('\r\n', '\n');
    return Array.isArray(answer) ? answer.filter((uri) => /\.arch$/i.test(String(uri))).sort() : answer;
  };
  return isDeepEqual(essence(a), essence(b));
}
