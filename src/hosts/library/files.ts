import type { Disk } from '../../../language/index.js';

/** The folder that names are relative to. It exists in no file system, and it is deep enough for names that begin with `../`. */
const FOLDERS = Array.from({ length: 16 }, () => 'design');
export const FOLDER = `file:///${FOLDERS.join('/')}/`;

/** The URI of a file name, relative to a folder or to another file. */
export function uriOf(name: string, base = FOLDER): string {
  return new URL(name.split('/').map(encodeURIComponent).join('/'), base).href;
}

/** The name of a file as the caller wrote it: relative to `FOLDER`, or absolute. */
export function nameOf(uri: string): string {
  if (!uri.startsWith('file:')) return uri;
  const parts = pathOf(uri).split('/').slice(1);
  const shared = [...FOLDERS, null].findIndex((folder, index) => parts[index] !== folder);
  return shared === 0 ? pathOf(uri) : '../'.repeat(FOLDERS.length - shared) + parts.slice(shared).join('/');
}

/** A disk with texts whose paths are relative to `base`. */
export function diskOf(files: ReadonlyMap<string, string>, base: string): Disk {
  const texts = new Map([...files].map(([name, text]) => [pathOf(uriOf(name, base)), text]));
  return {
    read: (uri) => texts.get(pathOf(uri)),
    list: (uri) => {
      const folder = pathOf(uri).replace(/\/?$/, '/');
      return [...texts.keys()]
        .filter((file) => file.startsWith(folder) && !file.slice(folder.length).includes('/'))
        .map((file) => uriOf(file, base));
    },
  };
}

function pathOf(uri: string): string {
  return decodeURIComponent(new URL(uri).pathname);
}
