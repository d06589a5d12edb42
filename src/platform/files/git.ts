/** Runs Git. No command runs a hook or a filter, and only `fetchCommit` changes the repository. */
import { execFile } from 'node:child_process';
import { realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import { isRoot } from './repository.js';

/** Git is missing, it refused a command, or it lacks the content of a file. The message is one line for the user. */
export class GitError extends Error {}

/** Maximum output of a command, in bytes: the list of the files of a large repository. */
const MAX_OUTPUT = 256 * 2 ** 20;

/** A checkout can contain hooks, and a folder that looks like a bare repository with a configuration of its own. */
const SETTINGS = ['core.fsmonitor=false', 'core.hooksPath=/dev/null', 'safe.bareRepository=explicit'].flatMap((each) => ['-c', each]);

/** Git sets these variables for a hook. They would lead a command for a submodule to the outer repository. */
const LOCATIONS = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined, GIT_COMMON_DIR: undefined };

/** Runs Git in a folder and returns its output. */
export function git(folder: string, args: readonly string[], input = ''): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const env = { ...process.env, ...(isRoot(folder) && LOCATIONS), GIT_TERMINAL_PROMPT: '0' };
    // Windows, and a relative entry of PATH, look for the program in `cwd`. That must not be the checkout.
    const options = { cwd: path.dirname(process.execPath), env, encoding: 'buffer', maxBuffer: MAX_OUTPUT, windowsHide: true } as const;
    const child = execFile('git', ['-C', path.resolve(folder), '--literal-pathspecs', ...SETTINGS, ...args], options, (error, out, err) => {
      if (!error) resolve(out);
      else
        reject(new GitError(error.code === 'ENOENT' ? 'Git is not installed' : reasonIn(err.toString()) || `git ${args[0] ?? ''} failed`));
    });
    // Git can end before it reads its input. Its exit code tells the reason.
    child.stdin?.on('error', () => undefined).end(input);
  });
}

/** The first error that Git printed. The address of a remote can contain a token. */
function reasonIn(output: string): string {
  const line = /^(?:fatal|error): (.*)/m.exec(output)?.[1] ?? output.trim().split('\n')[0] ?? '';
  return line.replace(/\/\/[^\s/]*@/g, '//');
}

/** The output of a command without its last line break, or null when the command fails. */
export function gitLine(folder: string, args: readonly string[]): Promise<string | null> {
  return git(folder, args).then(
    (out) => out.toString().replace(/\r?\n$/, ''),
    (error: unknown) => {
      if (error instanceof GitError) return null;
      throw error;
    },
  );
}

/** The entries that a command prints with `-z`. */
export async function gitList(folder: string, args: readonly string[], input = ''): Promise<string[]> {
  return (await git(folder, args, input)).toString().split('\0').slice(0, -1);
}

/** The id of the commit that a name stands for. Null when the repository has none of that name. */
export function commitOf(folder: string, name: string): Promise<string | null> {
  return name.startsWith('-') ? Promise.resolve(null) : gitLine(folder, ['rev-parse', '--verify', '--quiet', `${name}^{commit}`]);
}

/** Fetches a commit from `origin` by its id. */
export async function fetchCommit(root: string, commit: string): Promise<void> {
  const isShallow = (await gitLine(root, ['rev-parse', '--is-shallow-repository'])) === 'true';
  await git(root, ['fetch', '--quiet', '--no-tags', '--no-recurse-submodules', ...(isShallow ? ['--depth=1'] : []), 'origin', commit]);
}

/** The files of the index and of the submodules, by their names in the repository. A sparse checkout leaves the `skipped` ones out. */
export async function trackedFiles(root: string): Promise<Map<string, 'checked out' | 'skipped'>> {
  const lines = await gitList(root, ['ls-files', '-z', '-t', '--recurse-submodules']);
  return new Map(lines.map((line) => [line.slice(2), line.startsWith('S') ? 'skipped' : 'checked out']));
}

/** The real path of the working tree around a folder. Null without one. */
export async function rootAround(folder: string): Promise<string | null> {
  for (let each = await realpath(folder).catch(() => folder); ; each = path.dirname(each)) {
    if (isRoot(each)) return each;
    if (path.dirname(each) === each) return null;
  }
}

/** The path of a file from a folder, as Git writes it. Null when the folder does not contain it. */
export function nameBelow(root: string, file: string): string | null {
  const name = path.relative(root, file).replaceAll(path.sep, '/');
  return path.isAbsolute(name) || name === '..' || name.startsWith('../') ? null : name;
}

/** The nearest folder of a path that exists. */
export async function existingFolder(file: string): Promise<string> {
  const isFolder = (await stat(file).catch(() => null))?.isDirectory() === true;
  return isFolder || path.dirname(file) === file ? file : existingFolder(path.dirname(file));
}
