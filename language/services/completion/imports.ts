import { URI, UriUtils, type LangiumDocument } from 'langium';
import { CompletionItemKind, type CompletionItem, type Position, type TextEdit } from 'vscode-languageserver';
import type { Component, KindDeclaration } from '../../generated/ast.js';
import { symbolTableOf } from '../../references/symbol-table.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import { IMAGE_FILE } from '../../../src/model/index.js';
import { isDataFile } from '../../workspace/data-files.js';
import { designOf, folderDistance, isPart, isWholeDesign } from '../../workspace/designs.js';
import { importPath, type ArchDocument } from '../../workspace/imports.js';
import type { ArchLanguageServices } from '../all-services.js';
import { isLibrary } from '../../workspace/library.js';
import { componentOffer, isContainer } from './statements.js';
import { CANNOT_BE_CALLED } from '../../references/well-known-kinds.js';
import type { Offer } from './values.js';
import { escapeSnippet } from '../samples.js';
import type { Site } from './site.js';
import type { SlotResolver } from '../slot-resolver.js';
import { isSystem } from '../../references/systems.js';
import { isBox } from '../../references/drawn.js';

/** Maximum number of offered names from other files. The beginning of a word finds the others. */
const MAX_OFFERS = 500;
/** The rank of names that need an import. They come last. */
const RANK = 20;

/** Offers names from files that are not imported yet. Accepting one imports its file. */
export class ImportOffers {
  constructor(
    private readonly slots: SlotResolver,
    private readonly workspace: ArchLanguageServices['shared']['workspace'],
    /** The snippet of a component of a kind. */
    private readonly snippet: (kind: KindDeclaration, symbols: VisibleSymbols) => string,
  ) {}

  of(site: Site, symbols: VisibleSymbols): Offer[] {
    switch (site.at) {
      case 'callee': {
        const excluded = CANNOT_BE_CALLED.flatMap((name) => symbols.kind(name) ?? []);
        return this.components(symbols, (component) => !this.slots.is(component, excluded) && !isSystem(component) && !isBox(component));
      }
      case 'related':
        return this.components(symbols, () => true);
      case 'value': {
        const kinds = this.slots.shape(site.slot, symbols)?.kinds ?? [];
        return kinds.length === 0 ? [] : this.components(symbols, (component) => this.slots.isAssignable(component, kinds));
      }
      case 'statement':
        return site.body.of === 'file' || (site.body.of === 'component' && isContainer(this.slots.table(site.body, symbols)))
          ? this.kinds(symbols)
          : [];
      default:
        return [];
    }
  }

  /** The paths of the files that can be imported, followed by the folders that contain several of them. */
  paths(symbols: VisibleSymbols, inQuotes: boolean): Offer[] {
    const own = symbols.documents[0];
    if (!own) return [];
    const files = new Set<string>();
    const folders = new Map<string, number>();
    for (const { uri } of [...otherFiles(this.workspace, symbols)].slice(0, MAX_OFFERS)) {
      files.add(importPath(own.uri, uri));
      const folder = importPath(own.uri, UriUtils.dirname(uri));
      if (folder !== '.') folders.set(folder, (folders.get(folder) ?? 0) + 1);
    }
    const offer = (path: string, kind: CompletionItemKind, rank: number): Offer => {
      const label = inQuotes ? JSON.stringify(path) : path;
      return { label, kind, snippet: escapeSnippet(label), rank };
    };
    const several = [...folders].flatMap(([folder, count]) => (count > 1 ? [folder] : []));
    return [
      ...[...files].sort().map((path) => offer(path, CompletionItemKind.File, 0)),
      ...several.sort().map((path) => offer(path, CompletionItemKind.Folder, 1)),
    ];
  }

  /**
   * The paths of all files of measured values, or of all images, in the workspace folder of a document. Without a workspace, in the folder of the document.
   */
  async dataFiles({ uri }: LangiumDocument, areImages = false): Promise<Offer[]> {
    const folders = (this.workspace.WorkspaceManager.workspaceFolders ?? []).map((folder) => URI.parse(folder.uri));
    const root = folders.find((folder) => UriUtils.contains(folder, uri)) ?? UriUtils.dirname(uri);
    const found: URI[] = [];
    const queue = [root];
    for (let visited = 0; visited < MAX_OFFERS && found.length < MAX_OFFERS; visited++) {
      const folder = queue.shift();
      if (!folder) break;
      const entries = await this.workspace.FileSystemProvider.readDirectory(folder).catch(() => []);
      for (const each of entries) {
        const name = UriUtils.basename(each.uri);
        if (each.isFile && isDataFile(each.uri) && IMAGE_FILE.test(name) === areImages) found.push(each.uri);
        else if (each.isDirectory && !name.startsWith('.') && name !== 'node_modules') queue.push(each.uri);
      }
    }
    const paths = found.map((file) => importPath(uri, file)).sort();
    return paths.map((path) => ({ label: path, kind: CompletionItemKind.File, snippet: escapeSnippet(path), rank: 0 }));
  }

  private components(symbols: VisibleSymbols, fits: (component: Component) => boolean): Offer[] {
    const offers: Offer[] = [];
    for (const from of relatedFiles(this.workspace, symbols)) {
      for (const component of symbolTableOf(from.parseResult.value).components.values()) {
        if (offers.length === MAX_OFFERS) return offers;
        if (fits(component)) offers.push({ ...componentOffer(component, RANK), from });
      }
    }
    return offers;
  }

  private kinds(symbols: VisibleSymbols): Offer[] {
    const offers: Offer[] = [];
    for (const from of relatedFiles(this.workspace, symbols)) {
      for (const [label, kind] of symbolTableOf(from.parseResult.value).kinds) {
        if (kind.abstract || symbols.kind(label) || offers.some((each) => each.label === label)) continue;
        const snippet = this.snippet(kind, symbols);
        offers.push({ label, kind: CompletionItemKind.Class, snippet, detail: 'kind', node: kind, rank: RANK, from });
      }
    }
    return offers;
  }
}

/** The files of a workspace folder that a file does not import. Another workspace folder is another project. */
export function* otherFiles(workspace: ArchLanguageServices['shared']['workspace'], symbols: VisibleSymbols): Iterable<ArchDocument> {
  const known = new Set(symbols.documents);
  const own = symbols.documents[0]?.uri;
  const folder = (workspace.WorkspaceManager.workspaceFolders ?? []).find(({ uri }) => own && UriUtils.contains(uri, own));
  for (const document of workspace.LangiumDocuments.all) {
    if (isLibrary(document.uri) || known.has(document as ArchDocument)) continue;
    if (!folder || UriUtils.contains(folder.uri, document.uri)) yield document as ArchDocument;
  }
}

/**
 * The other files whose names can serve a file, the nearest first. A design with users and flows of its own is none of them. Nor is a part
 * of another design, unless the main file of that one is in the same folder.
 */
function relatedFiles(workspace: ArchLanguageServices['shared']['workspace'], symbols: VisibleSymbols): ArchDocument[] {
  const [own] = symbols.documents;
  if (!own) return [];
  const isRelated = (file: ArchDocument): boolean =>
    file === designOf(own) ||
    (isPart(file) ? designOf(file) === designOf(own) || folderDistance(designOf(file), own) === 0 : !isWholeDesign(file));
  return [...otherFiles(workspace, symbols)].filter(isRelated).sort((a, b) => folderDistance(a, own) - folderDistance(b, own));
}

/** The parts of a completion item that show the path of a file and import it. */
export function importDetails(document: ArchDocument, from: ArchDocument): Partial<CompletionItem> {
  const path = importPath(document.uri, from.uri);
  return { labelDetails: { description: path }, additionalTextEdits: [importEdit(document, path)] };
}

/** Inserts an import after the last one, or else at the top. */
export function importEdit(document: ArchDocument, path: string): TextEdit {
  const text = `import ${JSON.stringify(path)}`;
  const { imports, elements, name } = document.parseResult.value;
  const last = imports.at(-1)?.$cstNode;
  if (last) return insertion(last.range.end, `\n${text}`);
  const isAlone = elements.length === 0 && name === undefined;
  return insertion({ line: 0, character: 0 }, isAlone ? `${text}\n` : `${text}\n\n`);
}

function insertion(position: Position, newText: string): TextEdit {
  return { range: { start: position, end: position }, newText };
}
