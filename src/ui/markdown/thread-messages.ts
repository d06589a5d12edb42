// The messages between the extension and its thread that draws the blocks of Markdown pages.
import type { BlockJob } from '../markdown/block.js';

/** The result of the job is a `Drawing`. */
export interface PreviewJob extends BlockJob {
  /** The URIs of the folders whose files the block can read. */
  readonly folders: readonly string[];
  readonly unsaved: readonly { readonly uri: string; readonly text: string }[];
}

/** The thread asks for the text of the layout engine's script. Its other questions are those of `file-protocol.ts`. */
export const LAYOUT_SCRIPT = 'arch/layoutScript';
