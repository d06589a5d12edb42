// The findings of a report in one sentence.
import { counted, listed } from '../../../../base/index.js';
import { isHarmfulCell } from '../../table/fault-table.js';
import type { Scorecard } from '../card.js';
import { codeNames } from '../rows/cell-words.js';
import { isFullStorage, isLittleHeadroom, runId, type RankedRisk, type RiskSection } from '../rows/ranked-risk.js';
import type { ReportView } from './report-view.js';
import { isCertainlyMissed, yearsOf } from './year.js';

function isLate({ covers, component }: RankedRisk): boolean {
  return component !== null && covers.includes(runId(component));
}

function areGuessed(rows: readonly RankedRisk[]): boolean {
  return rows.every(({ guess }) => guess !== undefined);
}

export function headlineOf(card: Scorecard): ReportView['headline'] {
  const { risks, table, pending, gaps, skipped } = card;
  const within = (name: RiskSection): RankedRisk[] => risks.filter(({ section }) => section === name);
  const faultless = within('faultless');
  const scenarios = [...new Set(faultless.flatMap((row) => row.scenarios))];
  const lasting = within('faults').filter(({ priority }) => priority !== 'low');
  const failures = [
    faultless.some((row) => row.class === 'failing' && !isLate(row)) && 'fails without a fault',
    scenarios.length > 0 &&
      `fails ${scenarios.length > 1 ? counted(scenarios.length, 'scenario') : `the scenario ${codeNames(scenarios)}`}`,
    yearsOf(card).some((each) => isCertainlyMissed(each, card)) && 'misses its availability',
  ];
  const dangers = [
    faultless.some((row) => row.class === 'exposure') && 'exposes data',
    faultless.some(isLate) && 'is late while a schedule runs',
    faultless.some(isFullStorage) && 'runs out of storage',
    faultless.some(isLittleHeadroom) && 'has little headroom',
    within('data').length > 0 && `can ${within('data').every(({ harm }) => harm === 'wrong data') ? 'damage' : 'lose'} data`,
    lasting.length > 0 && `${areGuessed(lasting) ? 'may' : 'does'} not withstand ${counted(lasting.length, 'fault')}`,
    within('spreads').length > 0 && `${areGuessed(within('spreads')) ? 'may let' : 'lets'} harm spread or last`,
  ];
  const clauses = [...failures, ...dangers].filter((each) => each !== false);
  if (clauses.length > 0) return { grade: failures.some(Boolean) ? 'bad' : 'warning', text: `The design ${listed(clauses)}.` };
  if (pending) return { grade: 'unrated', text: 'The trials are still running.' };
  const cells = table?.rows.flatMap((row) => row.cells) ?? [];
  const asked = within('questions').filter((row) => row.class !== 'advice' || row.harm === 'not known').length;
  if (asked > 0) return { grade: 'unrated', text: `The result depends on ${counted(asked, 'open question')}.` };
  if (cells.length === 0) return { grade: 'unrated', text: 'No fault was measured.' };
  const isComplete = gaps.length === 0 && !skipped && cells.every((cell) => cell.outcome === 'ok' || isHarmfulCell(cell));
  return isComplete
    ? { grade: 'good', text: 'The design recovers from every tried fault.' }
    : { grade: 'unrated', text: 'No measured fault causes lasting harm, and some were not measured.' };
}
