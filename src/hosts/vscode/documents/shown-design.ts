import path from 'node:path';
import * as vscode from 'vscode';
import { readableRootOf } from '../../../platform/files/repository.js';
import { ENVIRONMENTS } from '../../../protocol/environments.js';
import type { Server } from '../connection/server.js';
import type { DesignJob } from './design-job.js';

/** The design as the editor shows it: with unsaved texts, and in the chosen environment. */
export async function shownDesign(document: vscode.TextDocument, server: Server): Promise<DesignJob> {
  const uri = document.uri.toString();
  const { shown } = await server.request(ENVIRONMENTS, { uri });
  const open = (vscode.workspace.workspaceFolders ?? [])
    .filter((folder) => folder.uri.scheme === 'file')
    .map((folder) => folder.uri.fsPath);
  const folders = document.uri.scheme === 'file' ? [...open, path.dirname(document.uri.fsPath)] : open;
  return {
    source: { uri, text: document.getText(), variant: shown === null ? {} : { environment: shown } },
    folders: [...folders, ...folders.map((folder) => readableRootOf(folder))],
    unsaved: vscode.workspace.textDocuments
      .filter(({ isDirty, languageId }) => isDirty && languageId === 'arch')
      .map((each) => ({ uri: each.uri.toString(), text: each.getText() })),
  };
}
