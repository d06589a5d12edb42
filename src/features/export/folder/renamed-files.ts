// Exported files that get another path. They move with the edits of their owner, before the export writes its manifest.
import type { ExportFolder } from '../output/files.js';
import { ExportRefused } from './export-lock.js';

export interface Rename {
  readonly from: string;
  readonly to: string;
}

/** The folder as it reads after the renames. Two equal texts are a rename that was interrupted. */
export async function afterRenames(folder: ExportFolder, renames: readonly Rename[]): Promise<Pick<ExportFolder, 'read'>> {
  const moved = new Map<string, string>();
  const taken: string[] = [];
  for (const { from, to } of renames) {
    const [text, present] = [await folder.read(from), await folder.read(to)];
    if (text === null) continue;
    if (present !== null && present !== text) taken.push(`${to} (for ${from})`);
    moved.set(to, text);
  }
  if (taken.length > 0)
    throw new ExportRefused(`the export needs the names of your own files; rename ${taken.join(', ')}, and export again`);
  return { read: async (path) => moved.get(path) ?? folder.read(path) };
}

export async function applyRenames(folder: ExportFolder, renames: readonly Rename[], hold: () => Promise<void>): Promise<void> {
  for (const { from, to } of renames) {
    const text = await folder.read(from);
    if (text === null) continue;
    await hold();
    await folder.write(to, text);
    await folder.remove(from);
  }
}
