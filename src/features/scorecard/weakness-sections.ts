// The tables of the search for weaknesses.
import { groupBy } from '../../base/index.js';
import type { Section } from '../report/sections.js';
import { sentenceText, type Titles } from '../report/titles.js';
import type { Weakness, WeaknessReport } from '../weaknesses/weakness.js';
import { coverageText, remedyLines, SHOWN, weaknessSentences } from '../weaknesses/wording.js';
import type { Scorecard } from './card.js';
import { failingScenariosText } from './wording.js';

/** The ranked list. The short one has the worst entries, each with one remedy. */
export function weaknessList(
  { weaknesses = [], search, scenarios = [] }: Partial<Scorecard>,
  length: 'short' | 'full',
  titles?: Titles,
): Section[] {
  if (!search) return [];
  const shown = length === 'short' ? weaknesses.slice(0, SHOWN) : weaknesses;
  const rowsOf = (weakness: Weakness, index: number): string[][] => [
    [String(index + 1), sentenceText(titles, weaknessSentences(weakness))],
    ...(index < SHOWN ? remedyLines(weakness) : [])
      .slice(0, length === 'short' ? 1 : undefined)
      .map((line) => ['', sentenceText(titles, line)]),
  ];
  const more = weaknesses.length > shown.length ? `--details has ${weaknesses.length - shown.length} more. ` : '';
  const extent = `${weaknesses.length === 0 && search.tried.length > 0 ? 'None found among the tried faults. ' : more}${coverageText(search)}`;
  const failing = sentenceText(undefined, failingScenariosText(scenarios));
  const rows = [...(failing === '' ? [] : [['', failing]]), ...shown.flatMap(rowsOf), ['', { text: extent, tone: 'detail' as const }]];
  return [{ title: 'Weaknesses', head: ['', 'Smallest trigger, cause and fix'], align: ['right', 'left'], rows }];
}

/** The scenarios of the worst entries, and every fault of the search. */
export function weaknessDetails({ weaknesses = [], search }: Partial<WeaknessReport>): Section[] {
  if (!search) return [];
  const omissions = [...groupBy(search.leftOut, ({ reason }) => reason)];
  return [
    {
      title: 'Repeat a weakness',
      head: ['Add to the design'],
      align: ['left'],
      rows: weaknesses.slice(0, SHOWN).flatMap(({ scenario }) => scenario.split('\n').map((line) => [line])),
    },
    {
      title: 'Faults of the search',
      head: ['', 'Faults'],
      align: ['left', 'left'],
      rows: [
        ...(search.tried.length > 0 ? [['tried', search.tried.join('; ')]] : []),
        ...omissions.map(([reason, all]) => ['left out', `${all.map(({ fault }) => fault).join('; ')}: ${reason}`]),
      ],
    },
  ];
}
