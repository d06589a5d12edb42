import * as vscode from 'vscode';

/** The script of the layout engine, for a thread that draws. Null when it cannot be read. */
export function readLayoutScript(extension: vscode.Uri): Thenable<string | null> {
  return vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, 'dist', 'webview', 'elk-worker.js')).then(
    (bytes) => new TextDecoder().decode(bytes),
    () => null,
  );
}
