import * as vscode from 'vscode';
import { listed } from '../../../base/index.js';
import { hasIntactStamp } from '../../../base/picture-stamp.js';
import type { PrintOptionsParams } from '../../../protocol/options.js';
import type { Connection } from '../../../ui/controllers/connection.js';
import type { OptionsClient } from '../../../ui/controllers/options-client.js';
import { fileName } from '../documents/documents.js';
import { inputsOf, isMissing, save } from '../documents/save.js';
import { pickTarget } from '../panels/panel-support.js';
import { showWarning } from '../notifications.js';

const FORMATS = { markdown: ['Markdown', 'md'], html: ['HTML', 'html'] } as const;

/** Asks for a file, and saves a comparison. Pictures come before the Markdown, so that it never refers to a missing one. */
export async function saveOptions(
  format: PrintOptionsParams['format'],
  files: readonly string[],
  client: OptionsClient,
  connection: Connection,
): Promise<void> {
  const [title, extension] = FORMATS[format];
  const target = await pickTarget('comparison', extension, { [title]: [extension] }, `Save the Comparison as ${title}`);
  if (!target) return;
  const { text, pictures } = await client.print({ format, stem: fileName(target).replace(/\.[^.]*$/, '') });
  const beside = (name: string): vscode.Uri => vscode.Uri.joinPath(target, '..', name);
  const taken: string[] = [];
  for (const [name] of pictures) if (await isForeign(beside(name))) taken.push(name);
  // The dialog has asked only about the document.
  if (taken.length > 0 && !(await showWarning(`Replace ${listed(taken)}?`, { modal: true }, 'Replace'))) return;
  const inputs = (await Promise.all(files.map((file) => inputsOf(vscode.Uri.parse(file), connection)))).flat();
  for (const [name, svg] of pictures) await save(beside(name), svg, inputs);
  await save(target, text, inputs);
  vscode.window.setStatusBarMessage(`Saved ${fileName(target)}`, 4000);
}

function isForeign(file: vscode.Uri): Thenable<boolean> {
  return vscode.workspace.fs.readFile(file).then(
    (bytes) => !hasIntactStamp(new TextDecoder().decode(bytes)),
    (error: unknown) => !isMissing(error),
  );
}
