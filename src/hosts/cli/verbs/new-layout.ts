// A new design has no Terraform state, so it gets the short layout. The setting applies to a whole folder, and must reach no other design.
import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { createFile } from '../../../platform/files/write.js';

const FILE = '.archrc.json';
const SHORT_LAYOUT = '{ "terraform": { "layout": "modules" } }';

/** A larger tree, such as a home directory, is not searched to its end, and gets no file. */
const MAX_FOLDERS = 2000;

/** Writes the setting into the folder of a new design with these files. Returns the name of the file, or null when it wrote none. */
export async function chooseShortLayout(folder: string, ownFiles: readonly string[]): Promise<string | null> {
  try {
    if ((await hasSettings(folder)) || !(await hasOnly(folder, ownFiles))) return null;
    await createFile(path.join(folder, FILE), `${SHORT_LAYOUT}\n`);
    return FILE;
  } catch (error) {
    // An unreadable folder can hide a design. The new one works without the setting.
    if (error instanceof Error && 'code' in error) return null;
    throw error;
  }
}

/** True if the folder or one above it has settings, which a new file would hide. */
async function hasSettings(folder: string): Promise<boolean> {
  if (await stat(path.join(folder, FILE)).catch(() => null)) return true;
  return path.dirname(folder) !== folder && hasSettings(path.dirname(folder));
}

async function hasOnly(root: string, ownFiles: readonly string[]): Promise<boolean> {
  const folders = [root];
  for (const folder of folders) {
    for (const entry of await readdir(folder, { withFileTypes: true })) {
      const file = path.join(folder, entry.name);
      if (entry.isDirectory() && entry.name !== 'node_modules' && entry.name !== '.git') folders.push(file);
      else if (/\.arch$/i.test(entry.name) && !ownFiles.includes(path.relative(root, file))) return false;
    }
    if (folders.length > MAX_FOLDERS) return false;
  }
  return true;
}
