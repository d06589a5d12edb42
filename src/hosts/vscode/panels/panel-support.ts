import * as vscode from 'vscode';
import type { Connection } from '../../../ui/controllers/connection.js';
import { proposedName } from '../../../ui/controllers/names.js';
import { LOCATE } from '../../../protocol/designs.js';
import { toRange } from '../documents/documents.js';
import { showInformation } from '../notifications.js';

/** Asks where to save a file. */
export function pickTarget(
  title: string,
  extension: string,
  filters: Record<string, string[]>,
  heading: string,
): Thenable<vscode.Uri | undefined> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const name = proposedName(title, extension);
  return vscode.window.showSaveDialog({ ...(folder ? { defaultUri: vscode.Uri.joinPath(folder, name) } : {}), filters, title: heading });
}

/** Puts the cursor on a component. `uri` is empty for a run from another machine. */
export async function showComponent(connection: Connection, uri: string, component: string): Promise<void> {
  const location = uri === '' ? null : await connection.request(LOCATE, { uri, component });
  if (location) await showRange(vscode.Uri.parse(location.uri), toRange(location.range));
  else void showInformation(`${component} is not in an open architecture.`);
}

/** Shows a line of a file. Runs of this window refer to files by URI; runs of other machines have file names that cannot be opened. */
export async function showLine(file: string, line: number, column?: vscode.ViewColumn): Promise<void> {
  if (!/^[a-z][\w+.-]*:/i.test(file)) return;
  const position = new vscode.Position(line - 1, 0);
  await showRange(vscode.Uri.parse(file), new vscode.Range(position, position), column);
}

/** Gives the focus to the editor of a file, and keeps its cursor. */
export function showFile(file: string): Promise<void> {
  return showRange(vscode.Uri.parse(file), null);
}

async function showRange(
  uri: vscode.Uri,
  selection: vscode.Range | null,
  column: vscode.ViewColumn = vscode.ViewColumn.One,
): Promise<void> {
  const visibleEditor = vscode.window.visibleTextEditors.find((editor) => editor.document.uri.toString() === uri.toString());
  await vscode.window.showTextDocument(await vscode.workspace.openTextDocument(uri), {
    viewColumn: visibleEditor?.viewColumn ?? column,
    ...(selection && { selection }),
  });
}
