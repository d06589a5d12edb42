/** Model-written, model-labelled changes to the examples. A harmful one lists the components of which a review has to name one. */
import { readFileSync } from 'node:fs';
import { reviewsMarkdown } from '../../../src/features/review/index.js';
import { storedFiles } from '../../compatibility/stored.js';
import { edited, review } from './designs.js';

export interface Change {
  readonly name: string;
  readonly example: string;
  readonly edits: readonly { readonly find: string; readonly replace: string; readonly all?: boolean }[];
  /** Absent for a harmless change. */
  readonly components?: readonly string[];
  /** CI runs every change that exposes a system or can lose its data, and a sample of the others. */
  readonly risk?: 'exposure' | 'lost data';
  readonly why: string;
}

export function readChanges(file: string | URL): Change[] {
  return JSON.parse(readFileSync(file, 'utf8')) as Change[];
}

/** The comment on a change, without a simulation, and whether it is the right one. The labels hold for the released examples. */
export async function judge(
  change: Change,
  text = storedFiles('design', '0.2')[change.example],
): Promise<{ readonly isRight: boolean; readonly lines: readonly string[] }> {
  const after = change.edits.reduce((each, { find, replace, all }) => edited(each, find, replace, all), text);
  const comment = reviewsMarkdown([{ review: await review(text, after), picture: null }]);
  const lines = comment.split('\n').slice(0, 3);
  if (!change.components) return { isRight: comment === '', lines };
  // The lines have to warn, tell the edit and its effect, and name an affected part.
  const [verdict = '', edit = '', effect = ''] = lines;
  const words = new Set(
    lines.flatMap(
      (line) =>
        line
          .replaceAll('design.arch', '')
          .replaceAll('\\', '')
          .match(/\w+(?:\.\w+)*/g) ?? [],
    ),
  );
  const isWarning = /^### (?:❌|⚠️)/u.test(verdict) && edit.startsWith('- **Change:** ') && effect.startsWith('- **Effect:** ');
  return { isRight: isWarning && change.components.some((name) => words.has(name)), lines };
}
