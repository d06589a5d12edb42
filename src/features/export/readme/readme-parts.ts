import { isShown, type PlanNote } from '../../../catalogue/plan-parts/note.js';
import { joinNoteLines, joinNotes } from '../output/joined-notes.js';
import { markdownSentence, table } from '../output/markdown.js';

/** The first heading of the README of an export to AWS. */
export const FIRST_DEPLOYMENT = '## First deployment';

/** How to change generated files. */
export const REGENERATE =
  'To change these files, edit the design and export it again. The export merges its changes with your edits of these files.';

/** A section with notes, or none without a note. */
function noteSection(heading: string, notes: readonly string[], ...introduction: string[]): string[] {
  const items = joinNoteLines(notes).map((note) => `- ${markdownSentence(note)}`);
  return items.length === 0 ? [] : [heading, ...introduction, items.join('\n')];
}

/** The section with the notes. Without a note it is left out, because differences can still exist. */
export function knownDifferences(notes: readonly string[]): string[] {
  return noteSection('## Known differences from the design', notes);
}

/** The section with the notes that depend on the history and the settings of the folder. */
export function folderSection(notes: readonly string[]): string[] {
  return noteSection(
    '## Notes on this folder',
    notes,
    'Read these before you deploy. The next export drops those about a change that this one has made.',
  );
}

/** The section with the notes of a migration. */
export function upgradeSection(steps: readonly string[]): string[] {
  const introduction =
    'Read these before you deploy. To remove this section afterwards, delete the list `kept.steps` from `.spandrel.json`.';
  return noteSection('## Steps after the upgrade', steps, introduction);
}

/** The section with the notes of an export to AWS. */
export function differencesSection(notes: readonly PlanNote[]): string {
  const rows = joinNotes(notes.filter(isShown)).map(({ components, message }) => [
    components.map((id) => `\`${id}\``).join(', '),
    markdownSentence(message),
  ]);
  return `## Differences from the design\n\n${rows.length === 0 ? 'No component has a further note.' : table(['Component', 'Difference'], rows)}`;
}
