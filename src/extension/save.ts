import * as vscode from 'vscode';
import { platform } from './platform.js';

/**
 * Saves a file selected by the user. On the local disk a failed write keeps the old content, which `workspace.fs` does not guarantee: it
 * writes in place, and its rename deletes the old file first. Other file systems use `workspace.fs`.
 */
export async function save(target: vscode.Uri, content: string | Uint8Array): Promise<void> {
  const { disk } = platform();
  if (disk && target.scheme === 'file') await disk.replaceFile(target.fsPath, content);
  else await vscode.workspace.fs.writeFile(target, typeof content === 'string' ? new TextEncoder().encode(content) : content);
}

/** True for the error of a missing file. */
export function isMissing(error: unknown): boolean {
  return error instanceof vscode.FileSystemError && error.code === 'FileNotFound';
}
