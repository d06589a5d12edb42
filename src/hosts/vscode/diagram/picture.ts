import * as vscode from 'vscode';
import type { Connection } from '../../../ui/controllers/connection.js';
import { pictureContent } from '../../../ui/controllers/picture.js';
import type { Format } from '../../../features/diagram/index.js';
import { fileName } from '../documents/documents.js';
import { inputsOf, save } from '../documents/save.js';

/** Names of the formats in the save dialog. */
const NAMES: Readonly<Record<Format | 'png', string>> = {
  svg: 'SVG picture',
  png: 'PNG picture',
  html: 'Page to print',
  drawio: 'draw.io',
  mmd: 'Mermaid',
  d2: 'D2',
  dsl: 'Structurizr',
};

/** Asks for a file and saves a picture. */
export async function savePicture(document: vscode.Uri, format: Format | 'png', data: string, connection: Connection): Promise<void> {
  const target = await pickBeside(document, format, NAMES[format], 'Save Diagram');
  if (!target) return;
  await save(target, pictureContent(format, data), await inputsOf(document, connection));
}

/** Asks for a file, and proposes one with the name of a document beside it. `type` names the format. */
export function pickBeside(document: vscode.Uri, extension: string, type: string, title: string): Thenable<vscode.Uri | undefined> {
  const name = `${fileName(document).replace(/\.arch$/i, '')}.${extension}`;
  const folder = document.scheme === 'untitled' ? vscode.workspace.workspaceFolders?.[0]?.uri : vscode.Uri.joinPath(document, '..');
  return vscode.window.showSaveDialog({
    ...(folder ? { defaultUri: vscode.Uri.joinPath(folder, name) } : {}),
    filters: { [type]: [extension] },
    title,
  });
}
