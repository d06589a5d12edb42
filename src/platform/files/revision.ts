import { realpath } from 'node:fs/promises';
import path from 'node:path';
import { pointedObject, readObject } from './git-lfs.js';
import { commitOf, fetchCommit, git, GitError, gitLine, gitList, nameBelow, rootAround, trackedFiles } from './git.js';
import { isRoot } from './repository.js';
import { decodeFile } from './read.js';

/** An entry of a tree. */
interface Entry {
  readonly type: 'file' | 'link' | 'folder' | 'submodule';
  readonly id: string;
  /** The path in the outermost repository. */
  readonly name: string;
  /** The working tree of the repository that lists the entry. */
  readonly repository: string;
}

const TYPES: Readonly<Record<string, Entry['type']>> = { '040000': 'folder', '120000': 'link', '160000': 'submodule' };

/** The limit of Linux for the links in one path. */
const MOST_LINKS = 40;

export interface RevisionOptions {
  /** Fetches the commits that the clone or its submodules lack. */
  readonly fetches?: boolean;
}

/**
 * The files of one commit, by their absolute paths in the working tree. A file is absent only when a tree of the commit does not list it.
 * Everything else that prevents reading it is a `GitError`.
 */
export class Revision {
  private readonly texts = new Map<string, Promise<string>>();
  private readonly trees = new Map<string, Promise<Entry[]>>();
  private index: ReturnType<typeof trackedFiles> | null = null;

  private constructor(
    /** The real path of the working tree. */
    readonly root: string,
    /** A folder of the working tree, and its path in the repository. */
    private readonly folder: string,
    private readonly prefix: string,
    readonly commit: string,
    private readonly fetches: boolean,
  ) {}

  /** Opens a commit, branch or tag of the repository around a folder. `main...` is the last commit that `main` and `HEAD` share. */
  static async open(folder: string, name: string, { fetches = false }: RevisionOptions = {}): Promise<Revision> {
    const top = await git((await rootAround(folder)) ?? folder, ['rev-parse', '--show-toplevel']);
    const root = path.resolve(top.toString().replace(/\r?\n$/, ''));
    const prefix = nameBelow(root, await realpath(folder).catch(() => folder));
    if (prefix === null) throw new GitError(`${folder} is outside the working tree`);
    const plain = name.replace(/\.\.\.$/, '');
    const named = (await commitOf(root, plain)) ?? (fetches && /^[\da-f]{40,64}$/.test(plain) ? await fetched(root, plain, '') : null);
    if (named === null) throw new GitError(`the repository has no commit ${plain}`);
    const commit = plain === name ? named : await gitLine(root, ['merge-base', named, 'HEAD']);
    if (commit === null) throw new GitError(`${plain} and HEAD have no common commit; a shallow clone needs more history`);
    return new Revision(root, folder, prefix, commit, fetches);
  }

  /** The commit that is checked out in the same working tree. */
  head(): Promise<Revision> {
    return Revision.open(this.folder, 'HEAD');
  }

  /** The files that Git tracks now. */
  tracked(): ReturnType<typeof trackedFiles> {
    return (this.index ??= trackedFiles(this.root));
  }

  /** The path of a file in the repository. Null for a file outside of it. */
  nameOf(file: string): string | null {
    const relative = path.relative(this.folder, file);
    return path.isAbsolute(relative) ? null : nameBelow(this.root, path.resolve(this.root, this.prefix, relative));
  }

  pathOf(name: string): string {
    return path.resolve(this.folder, path.posix.relative(`/${this.prefix}`, `/${name}`));
  }

  /** Reads a file, and follows links within the repository. Null when the commit has no such file. */
  async read(file: string): Promise<string | null> {
    const entry = await this.locate(file);
    return entry?.type === 'file' ? this.textOf(entry) : null;
  }

  /** The files directly in a folder. */
  async list(folder: string): Promise<string[]> {
    const entry = await this.locate(folder);
    return (entry ? await this.entriesOf(entry) : []).filter(isFile).map(({ name }) => path.join(folder, path.posix.basename(name)));
  }

  /** All files whose names end with a text, also in the submodules that are checked out and wanted. */
  async find(ending: string, isWanted: (submodule: string) => boolean, below: Entry = this.top()): Promise<string[]> {
    const files: string[] = [];
    for (const entry of await this.readTree(below, ['-r'])) {
      if (isFile(entry)) {
        if (entry.name.toLowerCase().endsWith(ending)) files.push(this.pathOf(entry.name));
      } else if (isWanted(this.pathOf(entry.name)) && isRoot(path.join(this.root, entry.name)))
        files.push(...(await this.find(ending, isWanted, entry)));
    }
    return files;
  }

  private top(): Entry {
    return { type: 'folder', id: this.commit, name: '', repository: this.root };
  }

  private async locate(file: string): Promise<Entry | null> {
    const name = this.nameOf(file);
    if (name === null) return null;
    const parts = name.split('/');
    const trail = [this.top()];
    let links = 0;
    for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
      if (part === '' || part === '.') continue;
      if (part === '..') trail.pop();
      const folder = trail.at(-1);
      if (!folder || part === '.git') throw new GitError(`${name} is a link to a file that Git does not store`);
      if (part === '..') continue;
      const wanted = path.posix.join(folder.name, part);
      const entry = (await this.entriesOf(folder)).find((each) => each.name === wanted);
      if (!entry) return null;
      if (entry.type !== 'link') trail.push(entry);
      else if (++links > MOST_LINKS) throw new GitError(`${name} is a loop of links`);
      else {
        const target = await this.textOf(entry);
        const relative = path.isAbsolute(target) ? path.relative(path.join(this.root, folder.name), target) : target;
        parts.unshift(...relative.replaceAll(path.sep, '/').split('/'));
      }
    }
    return trail.at(-1) ?? null;
  }

  private entriesOf(folder: Entry): Promise<Entry[]> {
    const entries = this.trees.get(folder.name) ?? (isFile(folder) ? Promise.resolve([]) : this.readTree(folder, []));
    this.trees.set(folder.name, entries);
    return entries;
  }

  private async readTree(folder: Entry, options: readonly string[]): Promise<Entry[]> {
    const repository = folder.type === 'submodule' ? await this.repositoryWith(folder) : folder.repository;
    const lines = await gitList(repository, ['ls-tree', '-z', ...options, folder.id]).catch(
      failed(`the folder ${folder.name || '.'} cannot be read`),
    );
    return lines.map((line) => {
      const [, mode = '', id = '', name = ''] = /^(\d+) \w+ (\w+)\t(.+)$/s.exec(line) ?? [];
      return { type: TYPES[mode] ?? 'file', id, name: path.posix.join(folder.name, name), repository };
    });
  }

  /** The repository that has the commit of a submodule. The commit of a removed submodule can be fetched into the outer one. */
  private async repositoryWith({ name, id, repository: outer }: Entry): Promise<string> {
    const own = path.join(this.root, name);
    for (const repository of [own, outer]) if (isRoot(repository) && (await commitOf(repository, id)) !== null) return repository;
    if (!isRoot(own))
      throw new GitError(`the submodule ${name} is not checked out; check it out or, if it was removed, run \`git fetch ADDRESS ${id}\``);
    if (!this.fetches) throw new GitError(`the submodule ${name} lacks a commit; run \`git fetch origin ${id}\` in it`);
    await fetched(own, id, ` of the submodule ${name}`);
    return own;
  }

  private textOf(entry: Entry): Promise<string> {
    const text = this.texts.get(entry.id) ?? readBlob(entry, this.commit);
    this.texts.set(entry.id, text);
    return text;
  }
}

function isFile({ type }: Entry): boolean {
  return type === 'file' || type === 'link';
}

async function readBlob({ id, name, repository }: Entry, commit: string): Promise<string> {
  const blob = decodeFile(await git(repository, ['cat-file', 'blob', id]).catch(failed(`${name} cannot be read`)));
  const object = 'text' in blob ? pointedObject(blob.text) : null;
  const read = object === null ? blob : await readObject(repository, object);
  if ('text' in read) return read.text;
  const reason = read.missing ? `is in Git LFS and was not downloaded; run \`git lfs fetch origin ${commit}\`` : read.error;
  throw new GitError(`${name} ${reason}`);
}

async function fetched(root: string, commit: string, where: string): Promise<string> {
  await fetchCommit(root, commit).catch(failed(`the commit ${commit.slice(0, 7)}${where} cannot be fetched`));
  return commit;
}

/** Adds the thing that failed to an error of Git. */
function failed(what: string): (error: unknown) => never {
  return (error) => {
    throw error instanceof GitError ? new GitError(`${what} (${error.message})`) : error;
  };
}
