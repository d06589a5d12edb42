// The words for the structure that results assume: one short line for an answer, and a table for the details.
import { counted, listed, sumBy } from '../../base/index.js';
import type { AssumedStructure } from '../../catalogue/contracts/guesses/assumed-structure.js';
import type { Section } from './sections.js';
import { shortenedName } from './shortened-name.js';

/** The characters of the line. Only its first entry can make it longer. */
const LINE_LENGTH = 100;
const MOST_NAMES = 2;
const LONGEST_NAME = 32;

interface AssumedLine {
  /** `Assumed: lb has one machine and no health check`. */
  readonly text: string;
  /** The rest, for a hint: `3 more assumptions`. Null when the line names all. */
  readonly rest: string | null;
}

/** The line has the first entries that fit it. Null without any. */
export function assumedLineOf(all: readonly AssumedStructure[] = []): AssumedLine | null {
  const [first, ...others] = all;
  if (!first) return null;
  const shown = [first];
  const lineOf = (entries: readonly AssumedStructure[]): string => `Assumed: ${entries.map(clauseOf).join('; ')}`;
  for (const each of others) {
    if (lineOf([...shown, each]).length > LINE_LENGTH) break;
    shown.push(each);
  }
  const unnamed = sumBy(all, (each) => Math.max(0, each.components.length - (shown.includes(each) ? MOST_NAMES : 0)));
  return { text: lineOf(shown), rest: unnamed === 0 ? null : counted(unnamed, 'more assumption') };
}

function clauseOf({ components, text }: AssumedStructure): string {
  const names = listed(
    components
      .slice(0, MOST_NAMES)
      .map((id) => shortenedName(id, LONGEST_NAME))
      .concat(components.length > MOST_NAMES ? `${components.length - MOST_NAMES} more` : []),
  );
  return `${names} ${text}`;
}

/** An entry with the names of all its components. */
export function assumedSentence({ components, text }: AssumedStructure): string {
  return `${listed(components)} ${text}`;
}

export function assumedSection(all: readonly AssumedStructure[] = []): Section {
  return {
    title: 'Assumed',
    head: ['Stated by', 'Structure'],
    align: ['left', 'left'],
    rows: all.map((each) => [each.properties.join(', '), assumedSentence(each)]),
  };
}
