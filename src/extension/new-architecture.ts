import * as vscode from 'vscode';
import { FIRST_DESIGN, FIRST_RATE } from './first-design.js';

/** Opens an example in an unsaved document, and selects the value that its first step changes. */
export async function newArchitecture(): Promise<void> {
  const document = await vscode.workspace.openTextDocument({ language: 'arch', content: FIRST_DESIGN });
  const editor = await vscode.window.showTextDocument(document);
  const at = FIRST_DESIGN.indexOf(FIRST_RATE);
  editor.selection = new vscode.Selection(document.positionAt(at), document.positionAt(at + FIRST_RATE.length));
}
