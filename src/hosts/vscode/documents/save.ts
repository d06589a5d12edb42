import * as vscode from 'vscode';
import type { Connection } from '../../../ui/controllers/connection.js';
import { OutputIsInput } from '../../../platform/files/error-text.js';
import { DESIGN_INPUTS } from '../../../protocol/designs.js';
import { fileName } from './documents.js';
import { platform } from '../platform.js';

/**
 * Saves an output, unless it is one of its inputs. On the local disk a failed write keeps the old content, which `workspace.fs` does not
 * guarantee: it writes in place, and its rename deletes the old file first. Other file systems use `workspace.fs`.
 */
export async function save(target: vscode.Uri, content: string | Uint8Array, inputs: readonly vscode.Uri[]): Promise<void> {
  const { disk } = platform();
  const paths = inputs.filter(({ scheme }) => scheme === 'file').map(({ fsPath }) => fsPath);
  if (disk && target.scheme === 'file') return disk.writeOutput(target.fsPath, content, paths);
  // `workspace.fs` tells neither the identity of a file nor whether case counts.
  const input = inputs.find((each) => each.toString(true).toLowerCase() === target.toString(true).toLowerCase());
  if (input) throw new OutputIsInput(fileName(target), fileName(input));
  await vscode.workspace.fs.writeFile(target, typeof content === 'string' ? new TextEncoder().encode(content) : content);
}

/** A design, followed by the files that it reads. */
export async function inputsOf(design: vscode.Uri, connection: Connection): Promise<vscode.Uri[]> {
  try {
    // The server knows only open documents, and a panel can outlive its editor.
    if (design.scheme !== 'untitled') await vscode.workspace.openTextDocument(design);
    const others = await connection.request(DESIGN_INPUTS, { uri: design.toString() });
    return [design, ...others.map((each) => vscode.Uri.parse(each))];
  } catch {
    // The content of a panel can still be saved when its design is deleted, or the server has ended.
    return [design];
  }
}

/** True for the error of a missing file. */
export function isMissing(error: unknown): boolean {
  return error instanceof vscode.FileSystemError && error.code === 'FileNotFound';
}
