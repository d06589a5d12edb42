import { expect } from 'vitest';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import { suggest } from '../../../../src/api/suggest.js';
import { withRiskFixes } from '../../../../src/api/risk-fixes.js';
import type { Scorecard } from '../../../../src/features/risks/scorecard/card.js';
import { rowsWithFixFields } from '../../../../src/features/risks/scorecard/fix-targets.js';
import { withEditable } from '../../../../src/api/editable.js';

const NO_FILES = { read: () => undefined, list: () => [] };
const uri = 'file:///design.arch';

export function rated(text: string, budget?: number): Promise<Scorecard> {
  return withEditable({ uri, text }, NO_FILES, ({ architecture }) => scorecard({ ...solve(architecture), findings: [] }, {}, { budget }));
}

/** The card with the fixes of some rows. Default: those of its JSON. */
export async function reported(text: string, rows?: readonly string[], known?: Scorecard): Promise<Scorecard> {
  const card = known ?? (await rated(text));
  return withRiskFixes({ uri, text }, NO_FILES, card, rows ?? rowsWithFixFields(card));
}

/** The card with the fix of one row among those of its JSON. */
export async function reportedFor(text: string, isWanted: (row: Scorecard['risks'][number]) => boolean): Promise<Scorecard> {
  const card = await rated(text);
  const chosen = rowsWithFixFields(card);
  const row = card.risks.find((each) => chosen.includes(each.id) && isWanted(each));
  return reported(text, [row?.id ?? expect.fail(`The row is not among ${chosen.join(', ')}`)], card);
}

/** The first row with an id, after the search for its fix alone. */
export async function fixedRow(text: string, id: RegExp): Promise<Scorecard['risks'][number]> {
  const card = await withEditable({ uri, text }, NO_FILES, ({ architecture }) => scorecard(solve(architecture), { extent: 'summary' }));
  const at = card.risks.findIndex((row) => id.test(row.id));
  const { risks } = await withRiskFixes({ uri, text }, NO_FILES, card, [card.risks[at].id]);
  expect(risks.toSpliced(at, 1)).toEqual(card.risks.toSpliced(at, 1));
  return risks[at];
}

/** The title of the first fix of `explain`. */
export async function explained(text: string, scenario: string | null): Promise<string | undefined> {
  return (await suggest({ uri, text }, NO_FILES, { scenario })).problems[0]?.fixes[0]?.title;
}
