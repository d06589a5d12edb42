import { GrammarUtils, URI, UriUtils, type CstNode } from 'langium';
import type { FileOperationHandler, LangiumSharedServices } from 'langium/lsp';
import {
  FileChangeType,
  type FileEvent,
  type FileOperationOptions,
  type RenameFilesParams,
  type TextEdit,
  type WorkspaceEdit,
} from 'vscode-languageserver';
import { dataPaths, isDataFile } from '../../workspace/data-files.js';
import { importedUri, importPath, type ArchDocument } from '../../workspace/imports.js';
import { isLibrary } from '../../workspace/library.js';

const RENAMED: NonNullable<FileOperationOptions['willRename']> = {
  filters: [
    { pattern: { glob: '**/*.{arch,csv,png,jpg,jpeg,gif,svg}', matches: 'file', options: { ignoreCase: true } } },
    { pattern: { glob: '**', matches: 'folder' } },
  ],
};

/**
 * Updates paths when files and folders are renamed or moved in an editor. These are the paths of imports and of files of measured values,
 * both in the moved files and in files that refer to them.
 */
export class ArchFileOperations implements FileOperationHandler {
  readonly fileOperationOptions: FileOperationOptions = { willRename: RENAMED, didRename: RENAMED };

  constructor(private readonly services: LangiumSharedServices) {}

  async willRenameFiles({ files }: RenameFilesParams): Promise<WorkspaceEdit | null> {
    // Waits until a previous rename is processed, so that its files have their new names.
    await this.services.workspace.WorkspaceLock.read(() => undefined);
    const moves = files.map(({ oldUri, newUri }) => [URI.parse(oldUri), URI.parse(newUri)] as const);
    const changes: Record<string, TextEdit[]> = {};
    for (const document of this.documents()) {
      const edits = editsOf(document, (uri) => movedUri(uri, moves));
      if (edits.length > 0) changes[document.uri.toString()] = edits;
    }
    return Object.keys(changes).length > 0 ? { changes } : null;
  }

  /** A file watcher does not report a renamed folder, and reports a renamed file seconds later. */
  didRenameFiles({ files }: RenameFilesParams): void {
    const moves = files.map(({ oldUri, newUri }) => [URI.parse(oldUri), URI.parse(newUri)] as const);
    const values = moves.flatMap(([from]) => (isDataFile(from) ? [from] : []));
    const changes = [...this.documents().map(({ uri }) => uri), ...values].flatMap((uri): FileEvent[] => {
      const target = movedUri(uri, moves);
      if (target.toString() === uri.toString()) return [];
      return [
        { uri: uri.toString(), type: FileChangeType.Deleted },
        { uri: target.toString(), type: FileChangeType.Created },
      ];
    });
    if (changes.length > 0) this.services.lsp.DocumentUpdateHandler.didChangeWatchedFiles?.({ changes });
  }

  private documents(): ArchDocument[] {
    const all = this.services.workspace.LangiumDocuments.all.toArray() as ArchDocument[];
    return all.filter(({ uri }) => !isLibrary(uri));
  }
}

type Move = readonly [from: URI, to: URI];

/** The URI of a file after the moves. The file itself or a folder that contains it can be moved. */
function movedUri(uri: URI, moves: readonly Move[]): URI {
  for (const [from, to] of moves) {
    if (UriUtils.equals(uri, from)) return to;
    const folder = `${from.path.replace(/\/$/, '')}/`;
    if (uri.scheme === from.scheme && uri.authority === from.authority && uri.path.startsWith(folder))
      return to.with({ path: `${to.path.replace(/\/$/, '')}/${uri.path.slice(folder.length)}` });
  }
  return uri;
}

/** A path in a document, with its position and its target. */
interface WrittenPath {
  readonly path: string;
  readonly cst: CstNode | undefined;
  readonly target: URI | null;
  /** The text after the path, such as the column of a CSV file. */
  readonly suffix: string;
}

function pathsIn(document: ArchDocument): WrittenPath[] {
  const imports = document.parseResult.value.imports.map((statement): WrittenPath => {
    const cst = GrammarUtils.findNodeForProperty(statement.$cstNode, 'path');
    return { path: statement.path ?? '', cst, target: importedUri(document, statement), suffix: '' };
  });
  return [
    ...imports,
    ...dataPaths(document).map(({ text, uri, path, column }): WrittenPath => ({ path, cst: text.$cstNode, target: uri, suffix: column })),
  ];
}

function editsOf(document: ArchDocument, newUri: (uri: URI) => URI): TextEdit[] {
  const own = newUri(document.uri);
  const hasMoved = !UriUtils.equals(own, document.uri);
  return pathsIn(document).flatMap(({ path, cst, target, suffix }) => {
    if (!cst || !target) return [];
    const after = newUri(target);
    if (!hasMoved && UriUtils.equals(after, target)) return [];
    // A path that is still correct is not changed, even if there is a shorter one.
    if (UriUtils.equals(UriUtils.resolvePath(UriUtils.dirname(own), path), after)) return [];
    return [{ range: cst.range, newText: JSON.stringify(importPath(own, after) + suffix) }];
  });
}
