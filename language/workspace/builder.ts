import {
  Cancellation,
  DefaultDocumentBuilder,
  delayNextTick,
  DocumentState,
  EmptyFileSystemProvider,
  interruptAndCheck,
  isOperationCancelled,
  URI,
  type BuildOptions,
  type LangiumCoreServices,
  type LangiumDocument,
  type LangiumSharedCoreServices,
  type WorkspaceLock,
} from 'langium';
import { closureOf, importsOf, isArchFile, loadImports, importsFile, type ArchDocument } from './imports.js';
import type { DataFiles } from './data-files.js';
import { isLibrary } from './library.js';
import { settleOwnKeywords } from './own-keywords.js';
import { ReadError, type ReadFailure } from './read-failure.js';
import { assignDesigns, isPart } from './designs.js';

/** Langium's builder, which also reads imported files outside of the workspace, and builds files again when an imported file changes. */
export class ArchDocumentBuilder extends DefaultDocumentBuilder {
  private readonly lock: WorkspaceLock;

  constructor(services: LangiumSharedCoreServices) {
    super(services);
    this.lock = services.workspace.WorkspaceLock;
  }

  /** A file that was just opened or renamed has no document until its update has run. An editor caches the failure of a request. */
  protected override async awaitDocumentState(state: DocumentState, uri: URI, cancelToken: Cancellation.CancellationToken): Promise<URI> {
    if (!this.langiumDocuments.hasDocument(uri)) await this.lock.read(() => undefined);
    await super.awaitDocumentState(state, uri, cancelToken);
    const document = this.langiumDocuments.getDocument(uri);
    // Hints, lenses and fixes of a part need its design, which is built after it.
    if (document && isPart(document) && state >= DocumentState.IndexedReferences) await this.lock.read(() => undefined);
    return uri;
  }

  protected override async buildDocuments(
    documents: LangiumDocument[],
    options: BuildOptions,
    cancelToken: Cancellation.CancellationToken,
  ): Promise<void> {
    // The text must be parsed before its imports can be read. `runCancelable` also wakes the requests that wait for a syntax tree.
    const unreadable: URI[] = [];
    await this.runCancelable(documents, DocumentState.Parsed, cancelToken, async (document) => {
      if (!(await this.parse(document, cancelToken))) unreadable.push(document.uri);
    });
    // A file can be gone when its change is reported. It is removed, because it would end this build and all later ones.
    if (unreadable.length > 0) return this.update([], unreadable, cancelToken);
    const loaded = await this.load(documents as ArchDocument[]);
    for (const document of [...documents, ...loaded] as ArchDocument[]) {
      const services = this.serviceRegistry.getServices(document.uri);
      if (settleOwnKeywords(document, this.langiumDocuments, services)) this.resetToState(document, DocumentState.Parsed);
    }
    // Only an editor has parts. Other hosts take the given file as the design.
    const reassigned = this.textDocuments ? assignDesigns(this.langiumDocuments) : [];
    for (const document of reassigned) this.resetToState(document, DocumentState.IndexedReferences);
    await super.buildDocuments([...new Set([...documents, ...loaded, ...reassigned])], options, cancelToken);
  }

  /** The file that the user edits comes first, followed by the other open files. */
  protected override sortDocuments(documents: LangiumDocument[]): LangiumDocument[] {
    const rank = (document: LangiumDocument): number =>
      (this.textDocuments?.get(document.uri) ? 0 : 2) + (document.state === DocumentState.Changed ? 0 : 1);
    return documents.sort((a, b) => rank(a) - rank(b));
  }

  /**
   * Yields to other tasks between two files. So the findings of the first file are sent before the next file is validated, and a new edit
   * does not wait for files that import the changed one.
   */
  protected override async validate(document: LangiumDocument, cancelToken: Cancellation.CancellationToken): Promise<void> {
    // The library has no findings to send, and a turn takes 4 ms in a browser.
    if (isLibrary(document.uri)) return super.validate(document, cancelToken);
    // A message is sent one turn after it was queued.
    await delayNextTick();
    await delayNextTick();
    await interruptAndCheck(cancelToken);
    await super.validate(document, cancelToken);
    if (!cancelToken.isCancellationRequested) return;
    // The text may have changed while the validator read its configuration. The next build validates the file again.
    this.resetToState(document, DocumentState.IndexedReferences);
    await interruptAndCheck(cancelToken);
  }

  /**
   * Calls all listeners, also in a cancelled build. The next build skips a document that has reached its state, so its findings would never
   * be sent, and requests would wait for it without end.
   */
  protected override notifyDocumentPhase(document: LangiumDocument, state: DocumentState): Promise<void> {
    return super.notifyDocumentPhase(document, state, Cancellation.CancellationToken.None);
  }

  protected override shouldRelink(document: LangiumDocument, changedUris: Set<string>): boolean {
    if (isLibrary(document.uri)) return false;
    // Names come only through imports, so the references need no check. A new name can cause a conflict, and a file can be new or deleted.
    const files = closureOf(document as ArchDocument, this.langiumDocuments);
    return files.some((file) => importsOf(file).some((uri) => hasChanged(uri, changedUris)));
  }

  /** Parses the current text of a document. False when its file cannot be read. */
  private async parse(document: LangiumDocument, cancelToken: Cancellation.CancellationToken): Promise<boolean> {
    try {
      await this.langiumDocumentFactory.update(document, cancelToken);
      return true;
    } catch (error) {
      if (isOperationCancelled(error) || this.textDocuments?.get(document.uri)) throw error;
      console.warn(`${document.uri.toString(true)} could not be read: ${error instanceof Error ? error.message : String(error)}`);
      return false;
    }
  }

  /** Reads the files that documents refer to. Without a file system, the caller has added them. */
  private async load(documents: readonly ArchDocument[]): Promise<ArchDocument[]> {
    const [first] = documents;
    if (!first || this.fileSystemProvider instanceof EmptyFileSystemProvider) return [];
    const folder = (uri: URI): Promise<URI[] | ReadFailure> => this.list(uri);
    const loaded = await loadImports(documents, this.langiumDocuments, { file: (uri) => this.read(uri), folder });
    const { arch } = this.serviceRegistry.getServices(first.uri) as LangiumCoreServices & { readonly arch: { readonly files: DataFiles } };
    await arch.files.load([...documents, ...loaded], { file: (uri) => this.textOf(uri), folder });
    return loaded;
  }

  private async read(uri: URI): Promise<ArchDocument | ReadFailure | undefined> {
    const text = await this.textOf(uri);
    return typeof text === 'string' ? (this.langiumDocuments.createDocument(uri, text) as ArchDocument) : text;
  }

  private async list(uri: URI): Promise<URI[] | ReadFailure> {
    try {
      const entries = await this.fileSystemProvider.readDirectory(uri);
      return entries.filter(({ isFile }) => isFile).map((each) => each.uri);
    } catch (error) {
      return error instanceof ReadError ? error : [];
    }
  }

  private async textOf(uri: URI): Promise<string | ReadFailure | undefined> {
    try {
      return await this.fileSystemProvider.readFile(uri);
    } catch (error) {
      return error instanceof ReadError ? error : undefined;
    }
  }
}

/** True if a file that an import refers to was changed, created or deleted. */
function hasChanged(imported: URI, changed: ReadonlySet<string>): boolean {
  if (isArchFile(imported)) return changed.has(imported.toString());
  for (const each of changed) {
    const file = URI.parse(each);
    if (isArchFile(file) && importsFile(imported, file)) return true;
  }
  return false;
}
