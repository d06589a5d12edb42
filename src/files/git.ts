/** Reads earlier versions of files. It uses only Git's plumbing commands, which run no hooks and no filters, and changes nothing. */
import { execFile } from 'node:child_process';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { decodeFile, MAX_SIZE, TOO_LARGE, type Unreadable } from './read.js';

/** Git is missing, or it refused a command. The message is one line for the user. */
export class GitError extends Error {}

/** Maximum output of a command, in bytes: the list of the files of a large repository. */
const MAX_OUTPUT = 256 * 2 ** 20;

/** Runs Git in a folder and returns its output. */
export function git(folder: string, args: readonly string[], input = ''): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    // With `cwd`, Windows would look for the program in that folder first.
    const options = { encoding: 'buffer', maxBuffer: MAX_OUTPUT, windowsHide: true } as const;
    const child = execFile(
      'git',
      ['-C', folder, '--literal-pathspecs', '-c', 'core.fsmonitor=false', ...args],
      options,
      (error, out, err) => {
        const [line = ''] = err.toString().trim().split('\n');
        if (!error) resolve(out);
        else
          reject(
            new GitError(
              error.code === 'ENOENT' ? 'Git is not installed' : line.replace(/^(?:fatal|error): /, '') || `git ${args[0] ?? ''} failed`,
            ),
          );
      },
    );
    // Git can end before it reads its input. Its exit code tells the reason.
    child.stdin?.on('error', () => undefined).end(input);
  });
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

/** The id of the commit that a name stands for. Null when the repository has none of that name. */
export function commitOf(folder: string, name: string): Promise<string | null> {
  return name.startsWith('-') ? Promise.resolve(null) : gitLine(folder, ['rev-parse', '--verify', '--quiet', `${name}^{commit}`]);
}

/** The nearest folder of a path that exists. */
export async function existingFolder(file: string): Promise<string> {
  const isFolder = (await stat(file).catch(() => null))?.isDirectory() === true;
  return isFolder || path.dirname(file) === file ? file : existingFolder(path.dirname(file));
}

const MISSING: Unreadable = { error: 'does not exist', missing: true };

/** The files of one commit, by their absolute paths in the working tree. */
export class Revision {
  private readonly texts = new Map<string, Promise<{ readonly text: string } | Unreadable>>();

  private constructor(
    /** A folder of the working tree, and its path in the repository. */
    private readonly folder: string,
    private readonly prefix: string,
    readonly commit: string,
  ) {}

  /** Opens a commit, branch or tag of the repository around a folder. `main...` is the last commit that `main` and `HEAD` share. */
  static async open(folder: string, name: string): Promise<Revision> {
    const prefix = (await git(folder, ['rev-parse', '--show-prefix'])).toString().replace(/\r?\n$/, '');
    const plain = name.replace(/\.\.\.$/, '');
    const named = await commitOf(folder, plain);
    if (named === null) throw new GitError(`the repository has no commit ${plain}`);
    const commit = plain === name ? named : await gitLine(folder, ['merge-base', named, 'HEAD']);
    if (commit === null) throw new GitError(`${plain} and HEAD have no common commit; a shallow clone needs more history`);
    return new Revision(folder, prefix, commit);
  }

  /** False for a file outside of the repository. */
  covers(file: string): boolean {
    return this.nameOf(file) !== null;
  }

  /** Reads a file, and follows links within the repository. */
  read(file: string): Promise<{ readonly text: string } | Unreadable> {
    const text = this.texts.get(file) ?? this.readBlob(file);
    this.texts.set(file, text);
    return text;
  }

  /** The files directly in a folder. */
  async list(folder: string): Promise<string[]> {
    const found = await this.lookUp(folder);
    if (found?.type !== 'tree') return (await this.submoduleOf(folder))?.list(folder) ?? [];
    return (await this.entries(found.id, [])).map((name) => path.join(folder, name));
  }

  /** All files of the repository whose names end with a text. */
  async find(ending: string): Promise<string[]> {
    const root = path.resolve(this.folder, path.posix.relative(`/${this.prefix}`, '/'));
    return (await this.entries(this.commit, ['-r']))
      .filter((name) => name.toLowerCase().endsWith(ending))
      .map((name) => path.join(root, name));
  }

  private async entries(tree: string, options: readonly string[]): Promise<string[]> {
    const lines = (await git(this.folder, ['ls-tree', '-z', '--full-tree', ...options, tree])).toString().split('\0');
    return lines.flatMap((line) => /^\d+ blob \w+\t(.+)$/s.exec(line)?.[1] ?? []);
  }

  private nameOf(file: string): string | null {
    const relative = path.relative(this.folder, file);
    const name = path.posix.join(this.prefix, relative.replaceAll(path.sep, '/')).replace(/\/$/, '');
    return path.isAbsolute(relative) || name === '..' || name.startsWith('../') ? null : name === '.' ? '' : name;
  }

  private async lookUp(file: string): Promise<{ readonly id: string; readonly type: string; readonly size: number } | null> {
    const name = this.nameOf(file);
    if (name === null || /[\n\r]/.test(name)) return null;
    const line = await git(this.folder, ['cat-file', '--batch-check', '--follow-symlinks'], `${this.commit}:${name}\n`);
    const [, id, type = '', size] = /^([\da-f]+) (blob|tree) (\d+)\n$/.exec(line.toString()) ?? [];
    return id === undefined ? null : { id, type, size: Number(size) };
  }

  private async readBlob(file: string): Promise<{ readonly text: string } | Unreadable> {
    const found = await this.lookUp(file);
    if (!found) return (await this.submoduleOf(path.dirname(file)))?.read(file) ?? MISSING;
    if (found.type !== 'blob') return { error: 'is a directory', missing: false };
    if (found.size > MAX_SIZE) return { error: TOO_LARGE, missing: false };
    return decodeFile(await git(this.folder, ['cat-file', 'blob', found.id]));
  }

  /** The commit that this one records for the submodule around a folder. Null outside of submodules. */
  private async submoduleOf(folder: string): Promise<Revision | null> {
    const inner = await existingFolder(folder);
    const up = await gitLine(inner, ['rev-parse', '--show-cdup']);
    const root = path.resolve(inner, up ?? '');
    const name = up === null ? null : this.nameOf(root);
    if (name === null || name === '') return null;
    const commit = await gitLine(this.folder, ['rev-parse', '--verify', '--quiet', `${this.commit}:${name}`]);
    return commit !== null && (await commitOf(root, commit)) !== null ? new Revision(root, '', commit) : null;
  }
}
