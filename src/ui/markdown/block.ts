/** A fenced `arch` block of a Markdown page. */
export interface Block {
  /** The text behind `arch` in the opening line. */
  readonly options: string;
  readonly text: string;
}

/** A block with its place, for a worker thread. Addresses are URIs. */
export interface BlockJob {
  readonly block: Block;
  /** The Markdown file. Paths are relative to it. */
  readonly page: string;
  /** The folder for a `file` that begins with `/`. */
  readonly root: string;
  readonly theme: 'auto' | 'light' | 'dark';
}

export interface Picture {
  /** A `data:` URI of an SVG. */
  readonly address: string;
  readonly width: number;
  readonly height: number;
  readonly alt: string;
}

export interface BlockError {
  readonly message: string;
  /** The path of another file, relative to the page. Null for an error in the block. */
  readonly file: string | null;
  /** From 1. In a block, 0 is its opening line. */
  readonly line: number;
}

/** The result for a block: a picture, or errors. */
export interface Drawing {
  readonly picture: Picture | null;
  readonly errors: readonly BlockError[];
  /** The URIs of the files that were read or missed. That of a listed folder ends with `/`. */
  readonly files: readonly string[];
}

/** The result for an error in the opening line, or in the drawing itself. */
export function failedDrawing(message: string): Drawing {
  return { picture: null, errors: [{ message, file: null, line: 0 }], files: [] };
}
