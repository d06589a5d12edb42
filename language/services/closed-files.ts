import { URI } from 'langium';
import type { LangiumSharedServices } from 'langium/lsp';
import { isLibrary } from '../workspace/library.js';

/** The times at which a closed file is checked, in milliseconds after it was closed. */
const CHECK_DELAYS = [0, 3000];

/**
 * Removes closed files that do not exist on disk: unsaved drafts, old versions in a comparison, files outside of the workspace. Each file
 * is checked twice, because a file watcher does not report a file that is created and deleted between two of its reports.
 */
export function forgetClosedFiles({ workspace }: LangiumSharedServices): void {
  const { DocumentBuilder: builder, FileSystemProvider: files, LangiumDocuments: documents, TextDocuments: texts } = workspace;
  const check = async (uri: URI): Promise<void> => {
    const isClosed = (): boolean => documents.hasDocument(uri) && texts.get(uri) === undefined;
    if (!isClosed() || (await files.exists(uri))) return;
    // The file may have been opened again or removed in the meantime. The update also resumes the build that the lock has cancelled.
    await workspace.WorkspaceLock.write((token) => builder.update([], isClosed() ? [uri] : [], token));
  };
  texts.onDidClose(({ document }) => {
    const uri = URI.parse(document.uri);
    if (isLibrary(uri)) return;
    for (const delay of CHECK_DELAYS) setTimeout(() => void check(uri), delay).unref();
  });
}
