// A good grade needs the time in which a schedule overloads the design.
import { SHORTEST_RUN } from '../../analysis/capacity/batches.js';
import { compiledOf } from '../../analysis/compile.js';
import { steadyMetrics } from '../../analysis/metrics/results-of.js';
import { overloadsDuring, whileText } from '../../analysis/schedules/overloads.js';
import { betweenRuns, duringRuns, isMissed, peakFactorOf, scheduledRunsOf, type Phase } from '../../analysis/schedules/runs.js';
import { lazy, memoiseByObject } from '../../base/index.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import type { Architecture } from '../../model/index.js';
import { dailyPeak, shapesOf } from '../../queueing/network/index.js';
import { resourceText } from '../report/limit-text.js';
import { verdictOf } from '../report/verdict.js';
import type { ScoreLine } from './card.js';

const overloadsOfRuns = memoiseByObject((architecture: Architecture) => {
  const compiled = compiledOf(architecture);
  const mean: Phase = { network: compiled.network, load: shapesOf(compiled.network).map(dailyPeak) };
  const solved = ({ network, load }: Phase): Results => steadyMetrics({ ...compiled, network }, { load, disruptions: [] });
  return scheduledRunsOf(compiled).flatMap((run) => {
    if (peakFactorOf(run, SHORTEST_RUN) === 1) return [];
    const during = solved(duringRuns(mean, [run], () => SHORTEST_RUN));
    const between = lazy(() => solved(betweenRuns(mean, [run])));
    return overloadsDuring(during, between).map((overload) => ({ ...overload, run }));
  });
});

/** The load limit rests on the mean load, and the other two aspects on `healthy`. A backlog that delays only its own run concerns only the concurrency. */
export function unlessRunIsLeftOut(line: ScoreLine, architecture: Architecture, healthy: Results): ScoreLine {
  const { aspect, verdict } = line;
  if (verdict.grade !== 'good' || !['scalability', 'concurrency', 'availability'].includes(aspect)) return line;
  const found = overloadsOfRuns(architecture).find(
    ({ run, usual }) => (aspect === 'concurrency' || usual > 0) && (aspect === 'scalability' || !healthy.run || isMissed(run, healthy.run)),
  );
  if (!found) return line;
  const sentence = `The figures lack the overload of ${resourceText(found.resource)} ${whileText([found.run])}. A longer \`jitter\` spreads that run.`;
  return { ...line, verdict: verdictOf('unrated', 'not known', sentence) };
}
