import * as vscode from 'vscode';
import { hashOf } from '../../../features/report/share-page.js';
import { sharePage, type SharedPage } from '../../../features/report/index.js';
import { save } from '../documents/save.js';

/** Writes a panel with its data into one HTML file. */
export async function saveSharedPage(
  extension: vscode.Uri,
  target: vscode.Uri,
  page: Pick<SharedPage, 'title' | 'panel' | 'data'>,
  inputs: readonly vscode.Uri[],
): Promise<void> {
  const read = async (name: string): Promise<string> =>
    new TextDecoder().decode(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension, 'dist', 'webview', name)));
  const [script, style] = [await read(`${page.panel}.js`), await read(`${page.panel}.css`)];
  await save(target, sharePage({ ...page, script, style, scriptHash: await hashOf(script), styleHash: await hashOf(style) }), inputs);
}
