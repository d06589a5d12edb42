import { listed } from '../base/listed.js';

/** A file in a page or a link. The text of an icon is a `data:` URI. */
export interface SharedFile {
  readonly uri: string;
  readonly text: string;
}

/** The contents of a page or a link, by file names. */
export interface Contents {
  /** Files with their whole text. */
  readonly texts: readonly string[];
  readonly tables: readonly { readonly file: string; readonly columns: readonly string[] }[];
  readonly icons: readonly string[];
  /** Files that the design names, and that are missing, refused or not used. */
  readonly leftOut: readonly string[];
}

export interface SharedFiles {
  /** The design comes first. */
  readonly files: readonly SharedFile[];
  readonly contents: Contents;
}

/** Sentences that tell an author what the readers of `subject` get. */
export function contentsText(subject: string, { texts = [], tables = [], icons = [], leftOut = [] }: Partial<Contents>): string {
  const named = (noun: string, names: readonly string[]): string => `the ${noun}${names.length > 1 ? 's' : ''} ${listed(names)}`;
  const parts = [
    `the whole text of ${listed(texts)}, with comments and the parts that a view hides`,
    ...tables.map(({ file, columns }) => `${named('column', columns)} of ${file}`),
    ...(icons.length > 0 ? [named('icon', icons)] : []),
  ];
  return `${subject} contains ${parts.join('; ')}.${leftOut.length > 0 ? ` It leaves out ${listed(leftOut)}.` : ''}`;
}
