import type { Connection, TextEdits } from '../controllers/connection.js';
import type { Editor } from '../controllers/services.js';
import { SOURCE, type Place } from '../../protocol/designs.js';

/** The editor beside a workbench. */
export interface PageEditor {
  /** Selects a place and scrolls to it, without taking the focus. */
  reveal(place: Place): void;
  /** Applies the edits as one step of the history. The server must have the new text before the next request. */
  apply(edits: TextEdits): boolean;
  /** A number that changes with each edit. */
  version(): number;
  undo(): void;
  redo(): void;
}

/** The editor for the clients of the panels. Without an editor in the page, no edit is applied. */
export function editorOf(editor: PageEditor | undefined, connection: Connection): Editor {
  const apply = (edits: TextEdits): boolean => editor?.apply(edits) ?? false;
  return {
    version: () => String(editor?.version()),
    apply: (edits) => Promise.resolve(apply(edits)),
    textAt: async ({ uri, range: { start, end } }) => {
      const text = await connection.request(SOURCE, { uri });
      return text?.split('\n')[start.line]?.slice(start.character, end.character) ?? '';
    },
    rename: async ({ uri, range }, newName) => {
      const edits = await connection
        .request('textDocument/rename', { textDocument: { uri }, position: range.start, newName })
        .catch(() => null);
      return edits !== null && apply(edits);
    },
  };
}
