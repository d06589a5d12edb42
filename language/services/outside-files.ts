// Files that designs read outside of the workspace, such as an import from another folder of the repository.
import { UriUtils, type FileSystemProvider, type URI } from 'langium';
import type { LangiumSharedServices } from 'langium/lsp';
import { DidChangeWatchedFilesNotification } from 'vscode-languageserver';

/** Asks the client to report changes of the files in a folder that match a pattern. */
export type Watch = (folder: URI, pattern: string) => void;

/** Watches each file and folder that is read, also one that does not exist yet. */
export function watchedFiles(files: FileSystemProvider, watch: Watch): FileSystemProvider {
  return {
    ...files,
    readFile: (uri) => {
      // A pattern has no escapes, so `?` stands for a special character.
      watch(UriUtils.dirname(uri), UriUtils.basename(uri).replace(/[*[\]{}]/g, '?'));
      return files.readFile(uri);
    },
    readDirectory: (uri) => {
      watch(uri, '*.[aA][rR][cC][hH]');
      return files.readDirectory(uri);
    },
  };
}

/** Registers a watcher for a readable folder outside of the workspace. A client reports the files of its workspace by itself. */
export function outsideWatcher({ lsp, workspace }: LangiumSharedServices, readableFolders: () => readonly string[]): Watch {
  let canWatch = false;
  lsp.LanguageServer.onInitialize(({ capabilities }) => {
    const { dynamicRegistration = false, relativePatternSupport = false } = capabilities.workspace?.didChangeWatchedFiles ?? {};
    canWatch = dynamicRegistration && relativePatternSupport;
  });
  const watched = new Set<string>();
  return (folder, pattern) => {
    const baseUri = folder.toString();
    const key = `${baseUri} ${pattern}`;
    if (!canWatch || folder.scheme !== 'file' || watched.has(key)) return;
    if (workspace.WorkspaceManager.workspaceFolders?.some(({ uri }) => UriUtils.contains(uri, folder))) return;
    if (!readableFolders().some((uri) => UriUtils.contains(uri, folder))) return;
    watched.add(key);
    const watchers = [{ globPattern: { baseUri, pattern } }];
    // After a rejection, the next read asks again.
    lsp.Connection?.client.register(DidChangeWatchedFilesNotification.type, { watchers }).catch(() => watched.delete(key));
  };
}
