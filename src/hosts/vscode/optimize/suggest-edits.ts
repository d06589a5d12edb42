import * as vscode from 'vscode';

/**
 * Shows the quick fixes of the expectation at `{ uri, position }`. The search ends before the menu opens, because VS Code drops a pending
 * menu when the diagnostics of the file change.
 */
export async function suggestEdits(argument: unknown): Promise<void> {
  const { uri, position } = Object(argument) as { uri?: unknown; position?: unknown };
  const { line, character } = Object(position) as { line?: unknown; character?: unknown };
  if (typeof uri !== 'string' || typeof line !== 'number' || typeof character !== 'number') return;
  const editor = vscode.window.activeTextEditor;
  if (editor?.document.uri.toString() !== vscode.Uri.parse(uri).toString()) return;
  const { document } = editor;
  const { version } = document;
  const selection = new vscode.Selection(line, character, line, character);
  editor.selection = selection;
  editor.revealRange(selection, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  await Promise.all([
    vscode.commands.executeCommand('vscode.executeCodeActionProvider', document.uri, selection, vscode.CodeActionKind.QuickFix.value),
    // A move of the cursor drops a pending menu too, 250 ms later.
    new Promise((resolve) => setTimeout(resolve, 300)),
  ]);
  const hasMovedOn = vscode.window.activeTextEditor !== editor || document.version !== version || !editor.selection.isEqual(selection);
  if (!hasMovedOn) await vscode.commands.executeCommand('editor.action.quickFix');
}
