import { anomalyText } from '../../report/anomalies.js';
import { verdictOf } from '../../report/verdict.js';
import type { Mechanism, Weakness, WeaknessReport } from '../weaknesses/weakness.js';
import { MECHANISM_LABELS } from '../weaknesses/wording.js';
import { worstAnomalies } from './anomalies.js';
import type { Aspect, Scorecard, ScoreLine } from './card.js';

/** All other mechanisms concern the fault tolerance. */
const ASPECTS: Readonly<Partial<Record<Mechanism, Aspect>>> = {
  'peak-overload': 'scalability',
  'data-loss': 'consistency',
  'wrong-data': 'consistency',
};

/** The search and the scorecard both count an anomaly of normal operation. The weakness keeps its example, and quotes the scorecard. */
function withCountsOf(card: Pick<Scorecard, 'anomalies'>, weakness: Weakness): Weakness {
  const { anomaly: own, text } = weakness;
  const same = card.anomalies.find(({ metric, component }) => metric === own?.metric && component === own.component);
  if (!own || own.during || !same?.count || same.during) return weakness;
  const { count, chances, rate } = same;
  return { ...weakness, anomaly: { ...own, count, chances, rate }, text: text.replace(anomalyText(own), () => anomalyText(same)) };
}

/** Adds the weaknesses of the trials. An aspect with a weakness is not good. One that `isAssumed` leaves unrated stays so. */
export function withWeaknesses<Card extends Pick<Scorecard, 'anomalies' | 'lines' | 'scenarios'>>(
  card: Card,
  found: WeaknessReport,
  isAssumed = false,
): Card & WeaknessReport {
  const report = { ...found, weaknesses: found.weaknesses.map((each) => withCountsOf(card, each)) };
  const all = report.weaknesses;
  const lines = card.lines.map((line): ScoreLine => {
    const { grade, headline, sentence } = line.verdict;
    if (line.aspect === 'availability') return line;
    const worst = all.find(({ mechanism }) => (ASPECTS[mechanism] ?? 'fault tolerance') === line.aspect);
    const isWithheld = grade === 'unrated' && !isAssumed && card.scenarios.some(({ passed }) => passed !== true);
    // A counted case answers the question that the scorecard has left open.
    if (grade === 'unrated' && worst?.anomaly) return { ...line, verdict: verdictOf('warning', 'wrong data', worst.text) };
    if (!worst || (grade !== 'good' && !isWithheld)) return line;
    const label = MECHANISM_LABELS[worst.mechanism].toLowerCase();
    const result = line.aspect === 'scalability' ? headline : label;
    return { ...line, verdict: verdictOf('warning', result, `${sentence} But \`${worst.component}\` has a weakness: ${label}.`) };
  });
  const anomalies = worstAnomalies([...card.anomalies, ...all.flatMap(({ anomaly }) => anomaly ?? [])]);
  return { ...card, ...report, lines, anomalies };
}
