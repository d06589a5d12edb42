import * as vscode from 'vscode';
import { linkScript } from '../../../base/link-script.js';

/** The script of a program for browsers, such as `browser-server.cjs`, with the modules that it shares with the other programs. */
export function browserScript(extension: vscode.Uri, entry: string): Promise<string> {
  const decoder = new TextDecoder();
  return linkScript(entry, async (path) =>
    decoder.decode(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, 'dist', path))),
  );
}
