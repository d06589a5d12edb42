import * as vscode from 'vscode';
import type { Connection, TextEdits } from '../../../ui/controllers/connection.js';
import type { Dialogs, Editor, Services } from '../../../ui/controllers/services.js';
import { toRange } from '../documents/documents.js';
import type { Server } from './server.js';
import { showError } from '../notifications.js';

export interface PanelServices extends Services {
  readonly extension: vscode.Uri;
}

/** The services of VS Code for the clients of the panels. */
export function panelServices(extension: vscode.Uri, server: Server, log: vscode.LogOutputChannel): PanelServices {
  return { extension, connection: connectionTo(server), editor: EDITOR, dialogs: DIALOGS, log };
}

function connectionTo(server: Server): Connection {
  return {
    request: async (method, params, signal) => {
      if (!signal) return server.request(method, params);
      const source = new vscode.CancellationTokenSource();
      const cancel = (): void => {
        source.cancel();
      };
      if (signal.aborted) cancel();
      signal.addEventListener('abort', cancel);
      try {
        return await server.request(method, params, source.token);
      } finally {
        signal.removeEventListener('abort', cancel);
        source.dispose();
      }
    },
    onChanged: server.onChanged,
    onVerdictsChanged: server.onVerdictsChanged,
    onProgress: server.onProgress,
  };
}

const DIALOGS: Dialogs = {
  pick: (choices, options) => vscode.window.showQuickPick(choices, options),
  ask: (question) => vscode.window.showInputBox(question),
  showError: (message) => void showError(message),
};

const EDITOR: Editor = {
  version: documentVersions,
  apply: async (edits) => vscode.workspace.applyEdit(toEdit(edits)),
  textAt: async ({ uri, range }) => (await vscode.workspace.openTextDocument(vscode.Uri.parse(uri))).getText(toRange(range)),
  rename: async ({ uri, range }, name) => {
    const edit = await vscode.commands.executeCommand<vscode.WorkspaceEdit | undefined>(
      'vscode.executeDocumentRenameProvider',
      vscode.Uri.parse(uri),
      toRange(range).start,
      name,
    );
    return edit ? vscode.workspace.applyEdit(edit) : false;
  },
};

/** Versions of all open architectures. An edit can affect any of them. */
function documentVersions(): string {
  const open = vscode.workspace.textDocuments.filter(({ languageId }) => languageId === 'arch');
  return open.map(({ uri, version }) => `${uri.toString()} ${version}`).join('\n');
}

export function toEdit({ changes = {} }: TextEdits): vscode.WorkspaceEdit {
  const edit = new vscode.WorkspaceEdit();
  for (const [file, edits] of Object.entries(changes)) {
    for (const { range, newText } of edits) edit.replace(vscode.Uri.parse(file), toRange(range), newText);
  }
  return edit;
}
