// The types of `spandrel/markdown-it`. The build copies this file into the package as it is, so it contains declarations alone and imports nothing.

export interface ArchDiagramsOptions {
  /** Blocks can read only the files below this folder. A `file` that begins with `/` is relative to it. Default: the working directory. */
  readonly root?: string;
  /** Makes `md.render` throw for a block with an error. Default: the error is shown in the page and printed as a warning. */
  readonly failOnError?: boolean;
  /** `marked` draws only the blocks with an option, such as `draw` or `file`. Default: `all`. */
  readonly draw?: 'all' | 'marked';
  /** Default: `auto`, which follows the `color-scheme` of the page. */
  readonly theme?: 'auto' | 'light' | 'dark';
}

/** The part of a markdown-it instance that the plugin changes. */
export interface Markdown {
  readonly renderer: { readonly rules: object };
}

/** A markdown-it plugin that draws fenced `arch` blocks: `md.use(archDiagrams, options)`. */
export declare function archDiagrams(md: Markdown, options?: ArchDiagramsOptions): void;
