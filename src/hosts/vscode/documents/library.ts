import * as vscode from 'vscode';
import { LIBRARY_SCHEME, LIBRARY_TEXT } from '../../../protocol/designs.js';
import type { Server } from '../connection/server.js';

/** Provides the files of the standard library as read-only documents for go to definition. They are part of the server. */
export function registerLibrary(server: Server): vscode.Disposable {
  return vscode.workspace.registerTextDocumentContentProvider(LIBRARY_SCHEME, {
    provideTextDocumentContent: async (uri, token) => {
      const text = await server.request(LIBRARY_TEXT, { uri: uri.toString() }, token);
      if (text === null) throw new Error(`The standard library has no file ${uri.path}.`);
      return text;
    },
  });
}
