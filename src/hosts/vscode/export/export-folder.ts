import * as vscode from 'vscode';
import type { ExportFolder } from '../../../features/export/output/files.js';
import type { DesignFile } from '../../../features/export/folder/folder-owner.js';
import { decodeText } from '../../../platform/files/encoding.js';
import { fileName } from '../documents/documents.js';
import { platform } from '../platform.js';
import { isMissing, save } from '../documents/save.js';

/** File access of an export through the workspace file system. It follows no link, and no exported file has the extension of an input. */
export function exportFolder(folder: vscode.Uri): ExportFolder {
  const uriOf = (path: string): vscode.Uri => vscode.Uri.joinPath(folder, path);
  const parentOf = (path: string): vscode.Uri => vscode.Uri.joinPath(uriOf(path), '..');
  return {
    read: (path) => readExisting(folder, path),
    write: async (path, text) => {
      await vscode.workspace.fs.createDirectory(parentOf(path));
      await save(uriOf(path), text, []);
    },
    create: async (path, text) => {
      await vscode.workspace.fs.createDirectory(parentOf(path));
      if ((await typeOf(uriOf(path))) !== null) return false;
      const { disk } = platform();
      if (!disk || folder.scheme !== 'file') {
        await save(uriOf(path), text, []);
        return true;
      }
      return disk.createFile(uriOf(path).fsPath, text).then(
        () => true,
        (error: unknown) => {
          if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
          throw error;
        },
      );
    },
    remove: async (path) => {
      await vscode.workspace.fs.delete(uriOf(path), { useTrash: false });
    },
  };
}

/** The file of a design, as seen from its export folder. */
export function designFile(design: vscode.Uri, folder: vscode.Uri): DesignFile {
  const isNear = design.scheme === folder.scheme && design.authority === folder.authority;
  const statOf = (uri: vscode.Uri): Thenable<vscode.FileStat | null> =>
    vscode.workspace.fs.stat(uri).then(
      (stat) => stat,
      () => null,
    );
  return {
    path: isNear ? relativePath(folder, design) : undefined,
    identify: async (path) => {
      const uri = vscode.Uri.joinPath(folder, path);
      const found = await statOf(uri);
      if (!found) return 'missing';
      if (uri.toString() === design.toString()) return 'same';
      // A linked folder or another case gives one file several paths, and VS Code does not resolve them.
      const own = isNear && fileName(uri).toLowerCase() === fileName(design).toLowerCase() ? await statOf(design) : null;
      return own?.ctime === found.ctime && own.mtime === found.mtime && own.size === found.size ? 'same' : 'other';
    },
  };
}

function relativePath(folder: vscode.Uri, file: vscode.Uri): string {
  const partsOf = ({ path }: vscode.Uri): string[] =>
    path
      .replace(/^\/[A-Z]:/, (drive) => drive.toLowerCase())
      .split('/')
      .filter((part) => part !== '');
  const from = partsOf(folder);
  const to = partsOf(file);
  const shared = to.findIndex((part, index) => part !== from[index]);
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/');
}

/** Text of a file in the folder; null when it does not exist. Rejects symbolic links. */
async function readExisting(folder: vscode.Uri, path: string): Promise<string | null> {
  const parts = path.split('/');
  for (let length = 1; length <= parts.length; length++) {
    const ancestor = parts.slice(0, length).join('/');
    const type = await typeOf(vscode.Uri.joinPath(folder, ancestor));
    if (type === null) return null;
    if (type & vscode.FileType.SymbolicLink)
      throw new Error(`${ancestor} is a symbolic link. Nothing was written: an export does not follow links.`);
  }
  try {
    const decoded = decodeText(await vscode.workspace.fs.readFile(vscode.Uri.joinPath(folder, path)));
    if ('error' in decoded) throw new Error(`${path} ${decoded.error}. Nothing was written.`);
    return decoded.text;
  } catch (error) {
    // A parallel export may have removed the file.
    if (isMissing(error)) return null;
    throw error;
  }
}

async function typeOf(uri: vscode.Uri): Promise<vscode.FileType | null> {
  try {
    return (await vscode.workspace.fs.stat(uri)).type;
  } catch (error) {
    if (isMissing(error)) return null;
    throw error;
  }
}
