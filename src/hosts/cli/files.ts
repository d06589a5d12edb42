import { readdir, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import ignore, { type Ignore } from 'ignore';
import picomatch from 'picomatch';
import { readTextFile } from '../../platform/files/read.js';
import { errorText } from '../../platform/files/error-text.js';
import { GitError, nameBelow, rootAround, trackedFiles } from '../../platform/files/git.js';
import { CommandError, type Host } from './host.js';

/** A folder or a pattern stands for no file. */
export class NoDesigns extends CommandError {}

/**
 * Expands the file arguments of `check` and `format`. A folder stands for all `.arch` files below it, and a pattern for all that match. Both skip
 * `node_modules`, folders whose names start with a dot, and files that Git ignores, which tracked files never are. The name of an existing file is never a pattern.
 */
export async function expandFiles(names: readonly string[], host: Host): Promise<string[]> {
  const files: string[] = [];
  const seen = new Set<string>();
  for (const name of names) {
    const found = await expand(name, host);
    for (const file of found ?? [name]) {
      const absolute = path.resolve(host.cwd, file);
      // A file that several folders or patterns contain is checked once. Explicit file names always stay.
      if (found && seen.has(absolute)) continue;
      seen.add(absolute);
      files.push(file);
    }
  }
  return files;
}

/** A file argument as a pattern. On Windows a backslash separates folders. In a pattern it would escape a character. */
export function patternOf(name: string): string {
  return name.replaceAll(path.sep, '/');
}

/** The files of a folder or a pattern. Null for a file name. */
async function expand(name: string, host: Host): Promise<string[] | null> {
  if (name === '-') return null;
  const entry = await stat(path.resolve(host.cwd, name)).catch(() => null);
  if (entry?.isDirectory() === true) {
    const files = await designsBelow(name, host);
    if (files.length === 0) throw new NoDesigns(`${name} has no .arch files`);
    return files;
  }
  const pattern = patternOf(name);
  const { base, isGlob } = picomatch.scan(pattern);
  if (entry || !isGlob) return null;
  const matches = picomatch(pattern.replace(/^(?:\.\/)+/, ''));
  const folder = base === '' ? '.' : base;
  const files = (await exists(path.resolve(host.cwd, folder))) ? await designsBelow(folder, host) : [];
  const matching = files.filter((file) => matches(file.replaceAll(path.sep, '/')));
  if (matching.length === 0) throw new NoDesigns(`${name} matches no .arch files`);
  return matching;
}

/** All `.arch` files below a folder, sorted. Their paths start with the path of the folder. */
async function designsBelow(folder: string, host: Host): Promise<string[]> {
  const start = path.resolve(host.cwd, folder);
  const files: string[] = [];
  const hasTracked = trackedDesigns();
  const visit = async (below: string, outer: readonly Rules[], isInIgnored: boolean): Promise<void> => {
    const absolute = path.join(start, below);
    host.onRead?.(absolute);
    const entries = await readdir(absolute, { withFileTypes: true }).catch((error: unknown) => {
      throw new CommandError(`${path.join(folder, below)} ${errorText(error)}`);
    });
    const rules = [...outer, ...(await rulesOf(absolute))];
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const { name } = entry;
      const isFolder = entry.isDirectory();
      if (isFolder ? name === 'node_modules' || name.startsWith('.') : !name.toLowerCase().endsWith('.arch')) continue;
      const ignored = isInIgnored || isIgnored(path.join(absolute, name), isFolder, rules);
      if (ignored && !(await hasTracked(absolute, name))) continue;
      if (isFolder) await visit(path.join(below, name), rules, ignored);
      else files.push(path.join(folder, below, name));
    }
  };
  await visit('', await rulesAbove(start), false);
  return files;
}

/** Tells whether an entry of a folder is a tracked design or contains one. Git runs once for each repository, when it is first asked. */
function trackedDesigns(): (folder: string, entry: string) => Promise<boolean> {
  const designs = new Map<string, readonly string[]>();
  return async (folder, entry) => {
    const root = await rootAround(folder);
    if (root === null) return false;
    const names = designs.get(root) ?? (await designsOfIndex(root));
    designs.set(root, names);
    const name = nameBelow(root, path.join(await realpath(folder), entry)) ?? '';
    return names.some((each) => each === name || each.startsWith(`${name}/`));
  };
}

/** Empty when Git cannot read the repository. Then only the rules count. */
async function designsOfIndex(root: string): Promise<string[]> {
  try {
    return [...(await trackedFiles(root)).keys()].filter((name) => name.toLowerCase().endsWith('.arch'));
  } catch (error) {
    if (error instanceof GitError) return [];
    throw error;
  }
}

/** The `.gitignore` of one folder. */
interface Rules {
  readonly folder: string;
  readonly ignore: Ignore;
}

/** Rules of the parent folders up to the root of the repository. Empty when they ignore the folder itself, because the user named it explicitly. */
async function rulesAbove(start: string): Promise<readonly Rules[]> {
  const above: string[] = [];
  let folder = start;
  while (!(await exists(path.join(folder, '.git')))) {
    const parent = path.dirname(folder);
    if (parent === folder) return [];
    above.unshift(parent);
    folder = parent;
  }
  const rules = (await Promise.all(above.map(rulesOf))).flat();
  const isStartIgnored = [start, ...above.slice(1)].some((each) => isIgnored(each, true, rules));
  return isStartIgnored ? [] : rules;
}

async function rulesOf(folder: string): Promise<Rules[]> {
  const read = await readTextFile(path.join(folder, '.gitignore'));
  return 'error' in read ? [] : [{ folder, ignore: ignore().add(read.text) }];
}

/** Applies the rules like Git: the last matching rule counts, and rules of inner folders override those of outer ones. */
function isIgnored(file: string, isFolder: boolean, rules: readonly Rules[]): boolean {
  for (const { folder, ignore: own } of [...rules].reverse()) {
    const relative = path.relative(folder, file).replaceAll(path.sep, '/');
    if (relative === '' || relative.startsWith('../')) continue;
    const { ignored, unignored } = own.test(isFolder ? `${relative}/` : relative);
    if (ignored || unignored) return ignored;
  }
  return false;
}

async function exists(file: string): Promise<boolean> {
  return stat(file).then(
    () => true,
    () => false,
  );
}
