import { markdownSentence } from './markdown.js';

/** How to change generated files. */
export const REGENERATE =
  'To change these files, edit the design and export it again. The export merges its changes with your edits of these files.';

/** The section with the notes. Without a note it is left out, because differences can still exist. */
export function knownDifferences(notes: readonly string[]): string[] {
  return notes.length === 0 ? [] : ['## Known differences from the design', notes.map((note) => `- ${markdownSentence(note)}`).join('\n')];
}
