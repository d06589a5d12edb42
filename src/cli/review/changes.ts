/** Finds and loads both versions of the designs that a command compares. */
import path from 'node:path';
import picomatch from 'picomatch';
import { loadArchitecture, type Disk, type LoadResult } from '../../../language/index.js';
import { existingFolder, GitError, Revision } from '../../files/git.js';
import { isWithin } from '../../files/real-path.js';
import { deletedDesigns, formerFile, revisionDisk } from '../../files/revision-disk.js';
import { loadOldVersion, type OldVersion } from '../../files/unread-files.js';
import { uriOfPath } from '../../files/uri.js';
import { isDeepEqual } from '../../model/index.js';
import { versionOf, type Version } from '../../review/index.js';
import { diskFor } from '../disk.js';
import { expandFiles } from '../files.js';
import { CommandError, type Host } from '../host.js';
import { readInput, type Input } from '../input.js';
import { configurationFor, labelOf, type Label } from '../load.js';
import { languageServices } from '../services.js';

/** Both versions of one file. */
export interface FileChange {
  readonly file: string;
  readonly renamedFrom: string | null;
  readonly before: Version;
  readonly after: Version;
  readonly label: Label;
}

/** The name that Git gives to the missing side of a new or a deleted file. */
const NO_FILE = '/dev/null';

/** Loads two files. Both are checked with the configuration of the second. */
export async function changeOfFiles(beforeName: string, afterName: string, host: Host): Promise<FileChange> {
  if (beforeName === '-' && afterName === '-') throw new CommandError('standard input can be only one of the two files');
  const inputOf = async (name: string): Promise<Input | null> => (name === NO_FILE ? null : readInput(name, host));
  const [old, current] = [await inputOf(beforeName), await inputOf(afterName)];
  const main = current ?? old;
  if (!main) throw new CommandError(`both files are ${NO_FILE}`);
  const { severities } = await configurationFor(main, host);
  const before = old && (await loadOldVersion((disk) => load(old.path, old.text, disk), diskFor(old.path, host)));
  const after = current && (await load(current.path, current.text, diskFor(current.path, host)));
  const label = labelOf([main, old ?? main], host);
  return {
    file: main.label,
    renamedFrom: null,
    before: before && versionOf(before, severities),
    after: after && versionOf(after, severities),
    label,
  };
}

function load(file: string, text: string, disk: Disk): Promise<LoadResult> {
  return loadArchitecture(languageServices(), { uri: uriOfPath(file), text }, disk);
}

/** A design in the working tree, with everything that it read. */
interface Loaded {
  readonly input: Input;
  readonly result: LoadResult;
  readonly reads: readonly (readonly [what: keyof Disk, uri: string, answer: unknown])[];
}

/**
 * Loads the designs that differ between a commit and the working tree, in their own text or in a file that they read. `names` are files,
 * folders and patterns. A file that another one imports is compared as a part of that one.
 */
export async function changesSince(base: string, names: readonly string[], host: Host): Promise<FileChange[]> {
  if (names.includes('-')) throw new CommandError('standard input has no history; name a file, or compare two files without --base');
  try {
    const start = path.resolve(host.cwd, picomatch.scan(names[0] ?? '.').base);
    return await changesIn(await Revision.open(await existingFolder(start), base), names, host);
  } catch (error) {
    throw error instanceof GitError ? new CommandError(`--base ${base}: ${error.message}`) : error;
  }
}

async function changesIn(revision: Revision, names: readonly string[], host: Host): Promise<FileChange[]> {
  const deleted = new Set(await deletedDesigns(revision));
  const isNamed = (file: string, by = names): boolean => by.some((name) => selects(name, file, host));
  const loaded: Loaded[] = [];
  for (const file of await presentFiles(names, (name) => [...deleted].some((each) => isNamed(each, [name])), host)) {
    const input = await readInput(file, host);
    if (!revision.covers(input.path)) throw new CommandError(`${file} is outside the repository of ${names[0] ?? ''}`);
    const { disk, reads } = recording(diskFor(input.path, host));
    loaded.push({ input, reads, result: await load(input.path, input.text, disk) });
  }
  const label = labelOf(
    loaded.map(({ input }) => input),
    host,
  );
  const imported = new Set(loaded.flatMap(({ reads }) => reads.map(([, uri]) => uri)));
  const oldDisk = (file: string): Disk => revisionDisk(revision, [path.dirname(file), host.cwd], diskFor(file, host));
  const loadOld = async (file: string): Promise<OldVersion | null> => {
    const read = await revision.read(file);
    if ('error' in read && read.missing) return null;
    if ('error' in read) throw new CommandError(`${label(uriOfPath(file))} of ${revision.commit.slice(0, 7)} ${read.error}`);
    const { disk, reads } = recording(oldDisk(file));
    const result = await loadOldVersion((watched) => load(file, read.text, watched), disk, diskFor(file, host));
    for (const [, uri] of reads) imported.add(uri);
    return result;
  };

  const changes: FileChange[] = [];
  const parts = partsOf(loaded);
  for (const each of loaded) {
    const { input, result } = each;
    const old = await revision.read(input.path);
    const former = 'error' in old && old.missing ? await formerFile(revision, deleted, input.path, input.text) : null;
    if (former !== null) deleted.delete(former);
    if (parts.has(each) && !names.includes(input.label)) continue;
    if ('text' in old && old.text === input.text && (await readsTheSame(each, oldDisk(input.path)))) continue;
    const { severities } = await configurationFor(input, host);
    const before = await loadOld(former ?? input.path);
    changes.push({
      file: input.label,
      renamedFrom: former && label(uriOfPath(former)),
      before: before && versionOf(before, severities),
      after: versionOf(result, severities),
      label,
    });
  }
  const gone: (readonly [uri: string, OldVersion | null])[] = [];
  for (const file of deleted) if (isNamed(file)) gone.push([uriOfPath(file), await loadOld(file)]);
  for (const [uri, result] of gone) {
    if (!result || (imported.has(uri) && !hasRequirements(result))) continue;
    changes.push({ file: label(uri), renamedFrom: null, before: versionOf(result), after: null, label });
  }
  return changes;
}

/** The designs of the working tree. A name without any is an error, unless it had some in the commit. */
export async function presentFiles(names: readonly string[], hadFiles: (name: string) => boolean, host: Host): Promise<string[]> {
  const files = new Map<string, string>();
  for (const name of names) {
    try {
      const found = await expandFiles([name], host);
      if (found[0] === name) await readInput(name, host);
      for (const file of found) files.set(path.resolve(host.cwd, file), file);
    } catch (error) {
      if (!(error instanceof CommandError) || !hadFiles(name)) throw error;
    }
  }
  return [...files.values()];
}

/** True when a file argument stands for a file. */
function selects(name: string, file: string, { cwd }: Host): boolean {
  const relative = path.relative(cwd, file).replaceAll(path.sep, '/');
  const named = path.resolve(cwd, name);
  // As for existing files, a folder does not stand for hidden folders and packages.
  const isHidden = path
    .relative(named, path.dirname(file))
    .split(path.sep)
    .some((part) => /^(?:\.|node_modules$)/.test(part));
  return named === file || (isWithin(file, [named]) && !isHidden) || picomatch.isMatch(relative, name.replace(/^(?:\.\/)+/, '') || '.');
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
  const designs = (answer: unknown): unknown =>
    Array.isArray(answer) ? answer.filter((uri) => /\.arch$/i.test(String(uri))).sort() : answer;
  for (const [what, uri, answer] of reads) if (!isDeepEqual(designs(answer), designs(await disk[what](uri)))) return false;
  return true;
}
