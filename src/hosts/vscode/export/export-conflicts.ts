// Conflicts open in the text editor, where VS Code offers both versions above the markers. The merge editor is not safe here: it replaces
// each conflict with the text of the last export, and auto-save writes that to the file before the user has chosen.
import * as vscode from 'vscode';
import type { Comparison } from '../../../features/export/folder/folder.js';
import { findFirstMarker } from '../../../features/export/folder/merge/merge.js';

export const HOW_TO_RESOLVE = 'At each conflict, choose your edit (Current Change) or the new export (Incoming Change), and save the file.';

/** Opens each file that has conflict markers at its first conflict. */
export async function openConflicts(folder: vscode.Uri, { write, marked, conflicts, current }: Comparison): Promise<void> {
  const written = write.filter(({ path }) => marked.some((each) => each.path === path));
  const unresolved = conflicts.filter(({ cause }) => cause === 'markers').map(({ path }) => ({ path, text: current.get(path) ?? '' }));
  for (const { path, text } of [...written, ...unresolved]) {
    const line = findFirstMarker(text);
    const selection = new vscode.Range(line, 0, line, 0);
    await vscode.window.showTextDocument(vscode.Uri.joinPath(folder, path), { preview: false, selection });
  }
}
