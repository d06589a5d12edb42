import { UriUtils, type LangiumDocument, type LangiumDocuments, type URI } from 'langium';
import type { Document, Import } from '../generated/ast.js';
import { importFailures, isReadFailure, type ReadFailure } from './read-failure.js';

export type ArchDocument = LangiumDocument<Document>;

/** The file or folder that an import refers to, relative to the importing file. Null when the path is not allowed. */
export function importedUri(document: LangiumDocument, statement: Import): URI | null {
  return statement.path === undefined ? null : resolveRelative(document, statement.path);
}

/** The file or folder at a path, relative to the file that contains the path. Null when the path is not allowed. */
export function resolveRelative(document: LangiumDocument, path: string): URI | null {
  // Only relative paths are allowed. A scheme or a drive would reach files that the host does not read for this design.
  if (path === '' || /[\0:\\]/.test(path)) return null;
  return UriUtils.resolvePath(UriUtils.dirname(document.uri), path);
}

/** The advice for a path that was not found and has backslashes. Some are escapes, so only the quoted source shows all. */
export function backslashAdvice(quoted = ''): { readonly message: string; readonly suggestion: string } | null {
  const written = quoted.replace(/^"|"$/g, '');
  // No relative path follows from one with a drive.
  if (!written.includes('\\') || /[:"]/.test(written)) return null;
  return { message: `\`${written}\` has a backslash; separate directories with \`/\``, suggestion: written.replace(/\\+/g, '/') };
}

/** The extension of files in this language. Programs on Windows write it in any case. */
export const ARCH_FILE = /\.arch$/i;

/** True for the URI of an `.arch` file. An import of any other URI refers to a folder. */
export function isArchFile(uri: URI): boolean {
  return ARCH_FILE.test(uri.path);
}

/** True if an import refers to a file: by its name, or by the folder that directly contains it. */
export function importsFile(imported: URI, file: URI): boolean {
  return UriUtils.equals(imported, isArchFile(imported) ? file : UriUtils.dirname(file));
}

/** The path of a file or folder in an import of another file: `./orders.arch`, `../kinds/pump.arch`, `./kinds`. */
export function importPath(from: URI, to: URI): string {
  const path = UriUtils.relative(UriUtils.dirname(from), to);
  if (path === '') return '.';
  return path.startsWith('../') ? path.replace(/\/$/, '') : `./${path}`;
}

/** The imports of each syntax tree. A tree belongs to one file and does not change. */
const importCache = new WeakMap<object, readonly URI[]>();

/** The URIs that a document imports, whether the files and folders exist or not. A document without a text has no imports yet. */
export function importsOf(document: ArchDocument): readonly URI[] {
  const root: Partial<Document> = document.parseResult.value;
  let found = importCache.get(root);
  if (!found) importCache.set(root, (found = (root.imports ?? []).flatMap((statement) => importedUri(document, statement) ?? [])));
  return found;
}

/**
 * The documents that an import refers to: one file, or the files directly in a folder, sorted by path. Empty when there is no such file or
 * folder.
 */
export function documentsAt(uri: URI, documents: LangiumDocuments): ArchDocument[] {
  if (isArchFile(uri)) {
    const document = documents.getDocument(uri);
    return document ? [document as ArchDocument] : [];
  }
  const files = documents.all.filter((document) => isArchFile(document.uri) && importsFile(uri, document.uri)).toArray();
  return (files as ArchDocument[]).sort((a, b) => byPath(a.uri, b.uri));
}

/** A document, followed by its imports, direct and indirect. Each appears once, also when imports are cyclic. */
export function closureOf(document: ArchDocument, documents: LangiumDocuments): ArchDocument[] {
  const closure = new Set([document]);
  const folders = new Map<string, readonly ArchDocument[]>();
  const at = (uri: URI): readonly ArchDocument[] => {
    if (isArchFile(uri)) return documentsAt(uri, documents);
    const key = uri.toString();
    let files = folders.get(key);
    if (!files) folders.set(key, (files = documentsAt(uri, documents)));
    return files;
  };
  // The loop over a set also visits the elements that it adds.
  for (const each of closure) for (const uri of importsOf(each)) for (const imported of at(uri)) closure.add(imported);
  return [...closure];
}

/** Reads imported files. */
export interface ImportReader {
  /** A file; undefined when it does not exist. */
  readonly file: (uri: URI) => Promise<ArchDocument | ReadFailure | undefined>;
  /** The files in a folder; none when it does not exist. */
  readonly folder: (uri: URI) => Promise<readonly URI[] | ReadFailure>;
}

/** Maximum number of files in an imported folder. */
export const MAX_FOLDER_FILES = 1000;

/** Reads the direct and indirect imports of documents. Failures are stored, so that the validation can report them. */
export async function loadImports(
  roots: readonly ArchDocument[],
  documents: LangiumDocuments,
  read: ImportReader,
): Promise<ArchDocument[]> {
  const loaded: ArchDocument[] = [];
  const queue = [...roots];
  const { reasons, nearbyFiles } = importFailures(documents);
  for (let document = queue.pop(); document; document = queue.pop()) {
    for (const uri of importsOf(document)) {
      const key = uri.toString();
      reasons.delete(key);
      nearbyFiles.delete(key);
      const files = isArchFile(uri) ? [uri] : await filesIn(uri, read);
      if (isReadFailure(files)) {
        reasons.set(key, files.error);
        continue;
      }
      let isFound = false;
      for (const file of files) {
        const imported = documents.hasDocument(file) ? null : await read.file(file);
        if (imported === undefined) continue;
        isFound = true;
        if (imported === null) continue;
        if (isReadFailure(imported)) {
          reasons.set(key, file === uri ? imported.error : `contains \`${UriUtils.basename(file)}\`, which ${imported.error}`);
          continue;
        }
        loaded.push(imported);
        queue.push(imported);
      }
      if (!isFound) nearbyFiles.set(key, await filesNear([uri, document.uri], read));
    }
  }
  return loaded;
}

/** The `.arch` files in a folder, sorted by path. */
async function filesIn(folder: URI, read: ImportReader): Promise<readonly URI[] | ReadFailure> {
  const entries = await read.folder(folder);
  if (isReadFailure(entries)) return entries;
  const files = entries.filter(isArchFile).sort(byPath);
  return files.length > MAX_FOLDER_FILES ? { error: tooManyFiles(files.length) } : files;
}

/** The error for a folder with too many files. */
export function tooManyFiles(files: number): string {
  const shown = (count: number): string => count.toLocaleString('en-US');
  return `contains ${shown(files)} \`.arch\` files; the limit for one import is ${shown(MAX_FOLDER_FILES)}`;
}

/** The `.arch` files in the folders of some files. */
async function filesNear(files: readonly URI[], read: ImportReader): Promise<URI[]> {
  const folders = new Map(files.map((file) => UriUtils.dirname(file)).map((folder) => [folder.toString(), folder]));
  const nearby: URI[] = [];
  for (const folder of folders.values()) {
    const entries = await read.folder(folder);
    if (!isReadFailure(entries)) nearby.push(...entries.filter(isArchFile).slice(0, MAX_FOLDER_FILES));
  }
  return nearby;
}

/** Compares by code unit, so that the order is the same everywhere. */
export function byPath({ path: a }: URI, { path: b }: URI): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
