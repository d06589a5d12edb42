import { DefaultLangiumDocuments, stream, type LangiumDocument, type Stream, type URI } from 'langium';

/** Langium's documents with a cached list. Langium collects it from a tree of paths, and a keystroke asks for it once for each file. */
export class ArchDocuments extends DefaultLangiumDocuments {
  private list: readonly LangiumDocument[] | null = null;

  override get all(): Stream<LangiumDocument> {
    return stream((this.list ??= super.all.toArray()));
  }

  override addDocument(document: LangiumDocument): void {
    this.list = null;
    super.addDocument(document);
  }

  override deleteDocument(uri: URI): LangiumDocument | undefined {
    this.list = null;
    return super.deleteDocument(uri);
  }

  override deleteDocuments(folder: URI): LangiumDocument[] {
    this.list = null;
    return super.deleteDocuments(folder);
  }
}
