import { AstUtils, UriUtils, type URI } from 'langium';
import { nearest } from '../../src/base/index.js';
import { IMAGE_FILE, type Dimension, type Icon } from '../../src/model/index.js';
import { isProperty, type Text } from '../generated/ast.js';
import { visitNodes } from '../references/visit.js';
import { imageData } from './image-content.js';
import { backslashAdvice, importPath, resolveRelative, type ArchDocument } from './imports.js';
import { valuesIn, type Values } from './measured-values.js';
import { isReadFailure, type ReadFailure } from './read-failure.js';
import { usedColumns } from './used-columns.js';

/** The path of a file of measured values, optionally with a column: `times.csv`, `results.csv#elapsed`. */
export const DATA_FILE = /^([^#]*\.csv)(?:#(.+))?$/i;

/** The reason why a file cannot be used, with the path that was probably meant. */
interface FileFault {
  readonly code: string;
  readonly message: string;
  readonly suggestion?: string | undefined;
}

/** The values of a file in base units. */
export type FileValues = Values | FileFault;

/** Reads files of measured values. */
export interface DataReader {
  /** A file; undefined when it does not exist. A binary image is a `data:` URI in base64. */
  readonly file: (uri: URI) => Promise<string | ReadFailure | undefined>;
  /** The files in a folder; none when it does not exist. */
  readonly folder: (uri: URI) => Promise<readonly URI[] | ReadFailure>;
}

/**
 * The files of measured values that designs refer to, as in `empirical("service-times.csv")`, and their icons. The host reads them together with the document,
 * because the evaluation of values is synchronous.
 */
export class DataFiles {
  private readonly texts = new Map<string, string | ReadFailure>();
  /** The results of `imageData`, by URI. */
  private readonly images = new Map<string, string | ReadFailure>();
  /** The dimensions in which values were read, by the URI with the column. */
  private readonly dimensions = new Map<string, Set<Dimension>>();
  /** Files of measured values near a document that refers to a missing one. */
  private readonly nearbyFiles = new Map<string, readonly URI[]>();

  /** Reads the files that documents refer to. */
  async load(documents: readonly ArchDocument[], read: DataReader): Promise<void> {
    for (const document of documents) {
      const missing = new Map<string, URI>();
      for (const uri of dataFilesOf(document)) {
        const text = await read.file(uri);
        if (text !== this.texts.get(uri.toString())) this.images.delete(uri.toString());
        if (text !== undefined) this.texts.set(uri.toString(), text);
        else {
          this.texts.delete(uri.toString());
          for (const file of [uri, document.uri]) missing.set(UriUtils.dirname(file).toString(), UriUtils.dirname(file));
        }
      }
      const nearby: URI[] = [];
      for (const folder of missing.values()) {
        const files = await read.folder(folder);
        if (!isReadFailure(files)) nearby.push(...files.filter(isDataFile));
      }
      this.nearbyFiles.set(document.uri.toString(), nearby);
    }
  }

  /** The values of the file that a text refers to. */
  valuesOf(node: Text, written: string, dimension: Dimension): FileValues {
    const [, path, column] = DATA_FILE.exec(written) ?? [];
    if (path === undefined) {
      return {
        code: 'wrong-type',
        message: `Expected a list such as \`[…]\` or a file such as \`"values.csv"\`, found the text \`"${written}"\``,
      };
    }
    const document = AstUtils.getDocument(node);
    const uri = resolveRelative(document, path);
    if (!uri)
      return {
        code: 'file-path',
        message: `\`${path}\` is not a relative path such as \`./times.csv\`; separate directories with \`/\``,
        ...backslashAdvice(node.$cstNode?.text),
      };
    const use = uri.toString() + written.slice(path.length);
    this.dimensions.set(use, (this.dimensions.get(use) ?? new Set<Dimension>()).add(dimension));
    const text = this.texts.get(uri.toString());
    if (text === undefined) {
      const suggestion = this.suggestPath(document.uri, path);
      const suffix = column === undefined ? '' : `#${column}`;
      return {
        code: 'missing-file',
        message: `\`${path}\` does not exist`,
        suggestion: suggestion && suggestion + suffix,
        ...backslashAdvice(node.$cstNode?.text),
      };
    }
    if (typeof text === 'object') return { code: 'missing-file', message: `\`${path}\` ${text.error}` };
    const values = valuesIn(text, dimension, column);
    return 'error' in values ? { code: 'broken-file', message: `\`${UriUtils.basename(uri)}\`${values.error}` } : values;
  }

  /** The part of a file that `valuesOf` has read for some references to it. */
  usedPartOf(file: string, references: readonly DataPath[]): ReturnType<typeof usedColumns> {
    const text = this.texts.get(file);
    const uses = [...new Set(references.map(({ column }) => column))].flatMap((suffix) =>
      [...(this.dimensions.get(file + suffix) ?? [])].map((dimension) => ({ dimension, column: suffix.slice(1) || undefined })),
    );
    return typeof text === 'string' ? usedColumns(text, uses) : null;
  }

  /** The image that a text refers to. */
  iconOf(node: Text): Icon | FileFault {
    const [document, path] = [AstUtils.getDocument(node), node.text ?? ''];
    const file = resolveRelative(document, path)?.toString();
    if (file === undefined)
      return {
        code: 'file-path',
        message: `\`${path}\` is not a relative path such as \`./shop.svg\`; separate directories with \`/\``,
        ...backslashAdvice(node.$cstNode?.text),
      };
    if (!IMAGE_FILE.test(path)) return { code: 'file-path', message: `\`${path}\` is not the name of a PNG, JPEG, GIF or SVG file` };
    const text = this.texts.get(file);
    if (text === undefined)
      return {
        code: 'missing-file',
        message: `\`${path}\` does not exist`,
        suggestion: this.suggestPath(document.uri, path),
        ...backslashAdvice(node.$cstNode?.text),
      };
    const data = this.images.get(file) ?? (typeof text === 'string' ? imageData(text) : text);
    this.images.set(file, data);
    return typeof data === 'string' ? { file, data } : { code: 'broken-file', message: `\`${path}\` ${data.error}` };
  }

  /** The images that `iconOf` has accepted, each once. */
  iconsAt(files: readonly string[]): Icon[] {
    return [...new Set(files)].flatMap((file) => {
      const data = this.images.get(file);
      return typeof data === 'string' ? [{ file, data }] : [];
    });
  }

  /** The path of an existing file that is most similar to a wrong path, in the same notation: with `./` or without. */
  private suggestPath(from: URI, path: string): string | undefined {
    const isAlike = (uri: URI): boolean => IMAGE_FILE.test(uri.path) === IMAGE_FILE.test(path);
    const found = (this.nearbyFiles.get(from.toString()) ?? []).filter(isAlike).map((uri) => importPath(from, uri));
    return nearest(path, path.startsWith('.') ? found : found.map((each) => each.replace(/^\.\//, '')));
  }
}

/** True for the URI of a file that can contain measured values or an icon. */
export function isDataFile(uri: URI): boolean {
  return /\.csv$/i.test(uri.path) || IMAGE_FILE.test(uri.path);
}

/** The files of measured values that a document refers to. */
export function dataFilesOf(document: ArchDocument): URI[] {
  return dataPaths(document).map(({ uri }) => uri);
}

/** A reference to a file of measured values or to an icon. */
export interface DataPath {
  readonly text: Text;
  readonly uri: URI;
  /** The path as written, without the column. */
  readonly path: string;
  /** `#` and the name of the column. Empty when there is none. */
  readonly column: string;
}

export function dataPaths(document: ArchDocument): DataPath[] {
  // Most files refer to none, and a text search is faster than a visit of the tree.
  if (!/\.csv["#]|\bicon\b/i.test(document.textDocument.getText())) return [];
  const found: DataPath[] = [];
  visitNodes(document.parseResult.value, (node) => {
    if (node.$type !== 'Text') return;
    const text = node as Text;
    const isIcon = isProperty(text.$container) && text.$container.declaration?.$refText === 'icon' && IMAGE_FILE.test(text.text ?? '');
    const path = isIcon ? text.text : DATA_FILE.exec(text.text ?? '')?.[1];
    const uri = path === undefined ? null : resolveRelative(document, path);
    if (uri && path !== undefined) found.push({ text, uri, path, column: (text.text ?? '').slice(path.length) });
  });
  return found;
}
