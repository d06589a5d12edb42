import { DefaultLangiumDocuments, DocumentState, URI, type LangiumDocuments } from 'langium';
import type { TextEdit } from 'vscode-languageserver';
import { lazy } from '../src/base/index.js';
import type { Catalogue, Change, Variant } from '../src/model/index.js';
import type { LanguageContext } from './context.js';
import type { LoadResult } from './lowering/architectures.js';
import { createArchServices, type ArchServices } from './module.js';
import { VisibleSymbols } from './references/visible-symbols.js';
import { planEdit } from './services/edits/plan.js';
import { loadImports, type ArchDocument } from './workspace/imports.js';
import { isReadFailure, type ReadFailure } from './workspace/read-failure.js';
import { ArchWorkspaceManager } from './workspace/library.js';

/** Reads an imported file or a file of measured values. Returns undefined when it does not exist. */
export type ReadFile = (uri: string) => string | ReadFailure | undefined | Promise<string | ReadFailure | undefined>;

/** Lists the URIs of the files in an imported folder. The list is empty when the folder does not exist. */
export type ListFolder = (uri: string) => readonly string[] | ReadFailure | Promise<readonly string[] | ReadFailure>;

/** Access of a design to other files. */
export interface Disk {
  readonly read: ReadFile;
  readonly list: ListFolder;
}

/** Access for a design that consists of one file. */
const NO_DISK: Disk = { read: () => undefined, list: () => [] };

export interface Source {
  /** The URI of the file. Imports are relative to it. The file need not exist. */
  readonly uri: string;
  readonly text: string;
  /** The environment and the values of constants. Absent for the base design as it is written. */
  readonly variant?: Variant;
}

/** The services hold one design at a time, so files are loaded one after another. */
const queues = new WeakMap<ArchServices, Promise<unknown>>();

/**
 * Loads a file with everything that it imports: parses, checks and lowers it. The architecture is null when there is an error. A finding
 * belongs to this file or to an imported one. Never throws, whatever the text contains.
 */
export function loadArchitecture(services: ArchServices, source: Source, disk: Disk = NO_DISK): Promise<LoadResult> {
  return withArchitecture(services, source, disk, (result) => result);
}

/**
 * Translates changes of a design into text edits, by the URI of the file. Null when a change refers to something that the text does not
 * contain, when two changes edit the same text, and when one would take a calculation or a constant out of the text without
 * `mayLoseExpressions`. It keeps the syntax trees of its design, and stays valid after later loads.
 */
export type EditsOf = (
  changes: readonly Change[],
  options?: { readonly mayLoseExpressions: boolean },
) => ReadonlyMap<string, readonly TextEdit[]> | null;

/**
 * Like `loadArchitecture`, but calls `use` with the result while the documents are still loaded. Then changes can be translated into edits.
 */
export function withArchitecture<T>(
  services: ArchServices,
  source: Source,
  disk: Disk,
  use: (result: LoadResult, editsOf: EditsOf) => T | Promise<T>,
): Promise<T> {
  const previous = queues.get(services) ?? Promise.resolve();
  const result = previous.then(() => load(services, source, disk, use));
  queues.set(
    services,
    // The caller gets the error of this load. The next load starts anyway.
    result.catch(() => undefined),
  );
  return result;
}

async function load<T>(
  services: ArchServices,
  { uri, text, variant = {} }: Source,
  disk: Disk,
  use: (result: LoadResult, editsOf: EditsOf) => T | Promise<T>,
): Promise<T> {
  await initialize(services);
  const { LangiumDocuments: documents, DocumentBuilder: builder, IndexManager: index } = services.shared.workspace;
  const folder = async (at: URI): Promise<URI[] | ReadFailure> => {
    const files = await disk.list(at.toString());
    return isReadFailure(files) ? files : files.map((each) => URI.parse(each));
  };
  // Documents are also removed when the disk throws.
  const created: URI[] = [];
  const open = (at: URI, content: string): ArchDocument => {
    created.push(at);
    return documents.createDocument(at, content) as ArchDocument;
  };
  const document = open(URI.parse(uri), text);
  const opened = [document];
  try {
    opened.push(
      ...(await loadImports([document], documents, {
        file: async (at) => {
          const content = await disk.read(at.toString());
          return typeof content === 'string' ? open(at, content) : content;
        },
        folder,
      })),
    );
    await builder.build(opened, { validation: false });
    await services.arch.files.load(opened, { file: async (at) => disk.read(at.toString()), folder });
    const result = services.arch.architectures.of(document, variant);
    const loaded = snapshotOf(services);
    return await use(result, (changes, options) => {
      const planned = planEdit(changes, result.architecture, loaded());
      if (!planned || (planned.lostExpressions.length > 0 && !options?.mayLoseExpressions)) return null;
      return new Map(Object.entries(planned.edit.changes ?? {}));
    });
  } finally {
    for (const each of created) {
      documents.deleteDocument(each);
      index.remove(each);
    }
    services.arch.cache.clear();
  }
}

/** The documents that the services have now. All references of a built document are resolved, so its tree needs the services no more. */
function snapshotOf({ shared }: ArchServices): () => LangiumDocuments {
  const all = shared.workspace.LangiumDocuments.all.toArray();
  return lazy(() => {
    const snapshot = new DefaultLangiumDocuments(shared);
    for (const document of all) snapshot.addDocument(document);
    return snapshot;
  });
}

const initialized = new WeakSet<ArchServices>();

/**
 * Loads the standard library once. Its references are linked when they are first read, because a design uses only a few kinds. A language
 * server lists all references, so it builds the library like other files.
 */
export function initialize(services: ArchServices): Promise<void> {
  if (initialized.has(services)) return Promise.resolve();
  initialized.add(services);
  const { WorkspaceManager: workspace, LangiumDocuments: documents } = services.shared.workspace;
  if (!(workspace instanceof ArchWorkspaceManager)) throw new Error('The services lack the standard library');
  const isReady = documents.all.some((document) => document.state >= DocumentState.Linked);
  if (!isReady) for (const document of workspace.loadLibrary()) document.state = DocumentState.Linked;
  return Promise.resolve();
}

/** The catalogue of the standard library. */
export async function standardCatalogue(library: LanguageContext['library']): Promise<Catalogue> {
  const services = createArchServices({ library });
  await initialize(services);
  const documents = services.shared.workspace.LangiumDocuments;
  const [first] = documents.all.toArray() as ArchDocument[];
  return first ? services.arch.catalogues.of(new VisibleSymbols(first, documents)) : { kinds: [] };
}
