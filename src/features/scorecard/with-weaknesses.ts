import { verdictOf } from '../report/verdict.js';
import type { Mechanism, WeaknessReport } from '../weaknesses/weakness.js';
import { MECHANISM_LABELS } from '../weaknesses/wording.js';
import { worstAnomalies } from './anomalies.js';
import type { Aspect, Scorecard, ScoreLine } from './card.js';

/** All other mechanisms concern the fault tolerance. */
const ASPECTS: Readonly<Partial<Record<Mechanism, Aspect>>> = {
  'peak-overload': 'scalability',
  'scaling-limit': 'scalability',
  'data-loss': 'consistency',
  'wrong-data': 'consistency',
};

/** Adds the results of a search. An aspect with a weakness is not good. */
export function withWeaknesses(card: Scorecard, report: WeaknessReport): Scorecard {
  const all = report.weaknesses.flatMap((each) => [each, ...each.merged]);
  const lines = card.lines.map((line): ScoreLine => {
    const { grade, headline, sentence } = line.verdict;
    const worst = all.find(({ mechanism }) => (ASPECTS[mechanism] ?? 'fault tolerance') === line.aspect);
    const isWithheld = grade === 'unrated' && card.scenarios.some(({ passed }) => passed !== true);
    // A counted case answers the question that the scorecard has left open.
    if (grade === 'unrated' && worst?.anomaly) return { ...line, verdict: verdictOf('warning', 'wrong data', worst.text) };
    if (!worst || (grade !== 'good' && !isWithheld)) return line;
    const label = MECHANISM_LABELS[worst.mechanism].toLowerCase();
    const result = line.aspect === 'consistency' ? label : headline;
    return { ...line, verdict: verdictOf('warning', result, `${sentence} \`${worst.component}\` has a weakness: ${label}.`) };
  });
  const anomalies = worstAnomalies([...card.anomalies, ...all.flatMap(({ anomaly }) => anomaly ?? [])]);
  return { ...card, ...report, lines, anomalies, budget: { ...card.budget, spent: card.budget.spent + report.search.events } };
}
