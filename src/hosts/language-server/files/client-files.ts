/** Files that come from the client: all files in a browser, and those of a virtual workspace on Node. */
import type { Connection } from 'vscode-languageserver';
import { ReadError, type Disk } from '../../../../language/index.js';
import type { Files } from '../../../../language/services/host.js';
import { READ_FILE, READ_FOLDER, type FileFailure, type ReadFileResult, type ReadFolderResult } from '../../../protocol/files.js';
import type { ClientOptions } from '../../../protocol/designs.js';

export interface FileQuestion {
  readonly method: typeof READ_FILE | typeof READ_FOLDER;
  readonly uri: string;
}

/** Answers a question with the result of its method. Never rejects. */
export type FileSource = (question: FileQuestion) => Promise<unknown>;

type Uri = Parameters<Files['readFile']>[0];

export const OUTSIDE: FileFailure = { error: 'is outside the open folders; open a folder that contains it', isOutside: true };

export function clientSource(connection: Connection, options: () => ClientOptions): FileSource {
  return async ({ method, uri }) => {
    const { files, readsFiles } = options();
    if (files) return fromTexts(Object.entries(files), { method, uri });
    if (readsFiles !== true) return OUTSIDE;
    return connection.sendRequest(method, { uri }).catch((error: unknown): FileFailure => ({
      error: `cannot be read: ${error instanceof Error ? error.message : String(error)}`,
    }));
  };
}

function fromTexts(
  files: readonly (readonly [uri: string, text: string])[],
  { method, uri }: FileQuestion,
): ReadFileResult | ReadFolderResult {
  const entries = new Map<string, boolean>();
  for (const [file, text] of files) {
    const [name, ...rest] = pathBelow(uri, file) ?? [null];
    if (name === undefined && method === READ_FILE) return text;
    if (typeof name === 'string') entries.set(name, rest.length > 0);
  }
  return method === READ_FILE ? null : [...entries].map(([name, isFolder]) => ({ name, isFolder }));
}

/** The names that lead from a folder to a URI. Null when the folder does not contain it. */
function pathBelow(folder: string, uri: string): readonly string[] | null {
  const [above, names] = [partsOf(folder), partsOf(uri)];
  return names && above?.every((name, index) => name === names[index]) ? names.slice(above.length) : null;
}

/**
 * The scheme with the authority, then the decoded names of the path. Null for a URI whose path does not tell its file: the query of a version in
 * Git names the file once more.
 */
function partsOf(uri: string): readonly string[] | null {
  const [, scheme, authority = '', path] = /^([^:/?#]+):(?:\/\/([^/?#]*))?(\/[^?#]*)?$/.exec(uri) ?? [];
  if (scheme === undefined) return null;
  try {
    const names = decodeURIComponent(path ?? '').split('/');
    if (names.some((name) => name.split('\\').includes('..'))) return null;
    return [`${scheme}://${decodeURIComponent(authority)}`.toLowerCase(), ...names.filter((name) => name !== '')];
  } catch {
    // Invalid percent-encoding.
    return null;
  }
}

/** Reads from a source, in some folders only. */
function within(source: FileSource, folders: () => readonly string[]) {
  const ask = async (method: FileQuestion['method'], uri: string): Promise<unknown> =>
    folders().some((folder) => pathBelow(folder, uri)) ? source({ method, uri }) : OUTSIDE;
  return {
    read: (uri: string) => ask(READ_FILE, uri) as Promise<ReadFileResult>,
    list: (uri: string) => ask(READ_FOLDER, uri) as Promise<ReadFolderResult>,
  };
}

/** The files of a source in some folders, for a design that a thread reads. */
export function clientDisk(source: FileSource, folders: readonly string[]): Disk {
  const { read, list } = within(source, () => folders);
  return {
    read: async (uri) => (await read(uri)) ?? undefined,
    list: async (uri) => {
      const entries = await list(uri);
      if ('error' in entries) return entries;
      return entries.flatMap(({ name, isFolder }) => (isFolder ? [] : `${uri.replace(/\/$/, '')}/${encodeURIComponent(name)}`));
    },
  };
}

/** The files of a source in some folders, for the language server. */
export function clientFiles(source: FileSource, folders: () => readonly string[]): Files {
  const { read, list } = within(source, folders);
  const failure = ({ error, isOutside }: FileFailure): ReadError => new ReadError(error, isOutside);
  const readDirectory: Files['readDirectory'] = async (uri) => {
    const entries = await list(uri.toString());
    if ('error' in entries) throw failure(entries);
    return entries.map(({ name, isFolder }) => ({
      isFile: !isFolder,
      isDirectory: isFolder,
      uri: uri.with({ path: `${uri.path.replace(/\/$/, '')}/${name}` }),
    }));
  };
  const find = async (uri: Uri) => {
    const entries = await readDirectory(uri.with({ path: uri.path.replace(/\/[^/]*$/, '') || '/' })).catch(() => []);
    return entries.find((entry) => entry.uri.path === uri.path);
  };
  const unused = (): never => {
    throw new Error('Files are read asynchronously, as text.');
  };
  return {
    readDirectory,
    readFile: async (uri) => {
      const text = await read(uri.toString());
      if (typeof text === 'string') return text;
      throw text ? failure(text) : new Error('does not exist');
    },
    exists: async (uri) => (await find(uri)) !== undefined,
    stat: async (uri) => (await find(uri)) ?? Promise.reject(new Error('does not exist')),
    readBinary: unused,
    statSync: unused,
    existsSync: unused,
    readFileSync: unused,
    readBinarySync: unused,
    readDirectorySync: unused,
  };
}

/** Takes `file:` URIs from the local files, and all others from the client. */
export function localOrClientFiles(local: Files, client: Files): Files {
  const of = (uri: Uri): Files => (uri.scheme === 'file' ? local : client);
  return {
    ...local,
    stat: (uri) => of(uri).stat(uri),
    exists: (uri) => of(uri).exists(uri),
    readFile: (uri) => of(uri).readFile(uri),
    readDirectory: (uri) => of(uri).readDirectory(uri),
  };
}

/** The same for a thread. */
export function localOrClientDisk(local: Disk, client: Disk): Disk {
  const of = (uri: string): Disk => (/^file:/i.test(uri) ? local : client);
  return { read: (uri) => of(uri).read(uri), list: (uri) => of(uri).list(uri) };
}
