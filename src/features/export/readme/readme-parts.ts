import { isShown, type PlanNote } from '../../../catalogue/plan-parts/note.js';
import { markdownSentence, table } from '../output/markdown.js';

/** The first heading of the README of an export to AWS. */
export const FIRST_DEPLOYMENT = '## First deployment';

/** How to change generated files. */
export const REGENERATE =
  'To change these files, edit the design and export it again. The export merges its changes with your edits of these files.';

/** The section with the notes. Without a note it is left out, because differences can still exist. */
export function knownDifferences(notes: readonly string[]): string[] {
  return notes.length === 0 ? [] : ['## Known differences from the design', notes.map((note) => `- ${markdownSentence(note)}`).join('\n')];
}

/** The section with the notes of an export to AWS. */
export function differencesSection(notes: readonly PlanNote[]): string {
  const rows = notes.filter(isShown).map(({ component, message }) => [`\`${component}\``, markdownSentence(message)]);
  return `## Differences from the design\n\n${rows.length === 0 ? 'No component has a further note.' : table(['Component', 'Difference'], rows)}`;
}
