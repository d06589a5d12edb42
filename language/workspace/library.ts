import {
  AstUtils,
  type AstNode,
  DefaultWorkspaceManager,
  DocumentState,
  TextDocument,
  URI,
  type LangiumDocument,
  type LangiumSharedCoreServices,
} from 'langium';
import type { LanguageContext, LibraryFile } from '../context.js';
import type { Document } from '../generated/ast.js';
import { restoreTree } from './serialized-tree.js';

/** The scheme of the standard library's files: `arch-library:///data/cache/cache.arch`. */
export const LIBRARY_SCHEME = 'arch-library';

export function libraryUri(path: string): URI {
  return URI.from({ scheme: LIBRARY_SCHEME, path: `/${path}` });
}

export function isLibrary(uri: URI): boolean {
  return uri.scheme === LIBRARY_SCHEME;
}

/** True for a declaration or a value of the standard library. */
export function isStandard(node: AstNode | undefined): boolean {
  return node !== undefined && isLibrary(AstUtils.getDocument(node).uri);
}

/** The family of a library file: `data` for `data/cache/cache.arch`. Empty for a file outside of folders. */
export function familyOf(uri: URI): string {
  const [family = '', ...rest] = uri.path.replace(/^\//, '').split('/');
  return rest.length > 0 ? family : '';
}

/** Adds the standard library to the files of the workspace. */
export class ArchWorkspaceManager extends DefaultWorkspaceManager {
  constructor(
    private readonly services: LangiumSharedCoreServices,
    private readonly context: LanguageContext,
  ) {
    super(services);
  }

  protected override loadAdditionalDocuments(_folders: unknown, collector: (document: LangiumDocument) => void): Promise<void> {
    for (const document of this.loadLibrary()) collector(document);
    return Promise.resolve();
  }

  /** Adds the files of the standard library to the documents. Returns the files that were not there before. */
  loadLibrary(): LangiumDocument[] {
    const loaded: LangiumDocument[] = [];
    for (const file of this.context.library) {
      const uri = libraryUri(file.path);
      if (this.langiumDocuments.hasDocument(uri)) continue;
      const document = this.documentOf(file, uri);
      this.langiumDocuments.addDocument(document);
      loaded.push(document);
    }
    return loaded;
  }

  private documentOf({ text, tree }: LibraryFile, uri: URI): LangiumDocument {
    const { ServiceRegistry: registry, workspace } = this.services;
    if (tree === undefined) return workspace.LangiumDocumentFactory.fromString(text, uri);
    const { parser, references, LanguageMetaData } = registry.getServices(uri);
    const root = restoreTree(tree, references.Linker, () => parser.LangiumParser.parse<Document>(text).value);
    let textDocument: TextDocument | undefined;
    // The factory's `fromModel` reads `$cstNode`, which would parse the text.
    const document: LangiumDocument = {
      parseResult: { value: root, parserErrors: [], lexerErrors: [] },
      uri,
      state: DocumentState.Parsed,
      references: [],
      get textDocument() {
        return (textDocument ??= TextDocument.create(uri.toString(), LanguageMetaData.languageId, 0, text));
      },
    };
    Object.assign(root, { $document: document });
    return document;
  }
}
