// Searches a source for incidents. An incident widens the noise of its load level, so the comparison of that level can miss it.
import { loadOf } from '../../../catalogue/kinds/edge/users/behaviour.js';
import { sumBy } from '../../../base/index.js';
import type { Architecture } from '../../../model/index.js';
import { viewsOf } from '../../../catalogue/contracts/view.js';
import type { SourceSummary } from '../calibration.js';
import type { Pair } from '../compare/drift.js';
import type { MetricPair } from '../compare/metrics.js';
import type { Observation } from '../levels.js';
import type { MatchedSeries, MatchedSource } from '../match/index.js';
import type { Anchor } from '../match/loads.js';
import { timeText, type Expected } from './incident.js';
import { outageIn } from './outage.js';
import { silenceIn } from './silence.js';
import { slowdownIn } from './slowdown.js';

/** A load level stands for rates up to this multiple of its own. */
const SAME_LOAD = 1.1;

/** The worst outage and the worst slowdown of each subject. `metrics` are those of the load levels of the source. */
export function incidentPairs(source: MatchedSource, { load }: SourceSummary, metrics: readonly MetricPair[], tolerance: number): Pair[] {
  const searched = metrics.filter(({ pair }) => pair.metric === 'errors' || pair.metric === 'mean');
  return [...Map.groupBy(searched, ({ observation: { of, metric } }) => JSON.stringify([of, metric])).values()].flatMap(
    (levels): Pair[] => {
      const [first] = levels;
      const series = first && seriesOf(source, first.observation);
      if (!first || !series) return [];
      const { source: name, subject, metric, unit, budget = Infinity } = first.pair;
      const expected = expectedIn(series, levels, tolerance);
      // The warm-up and the ramps of a test may be slow.
      const span =
        metric === 'errors' ? outageIn(expected, budget) : slowdownIn(expected.filter(({ period }) => load !== 'test' || period !== null));
      if (span.length === 0) return [];
      const [amount, count] = metric === 'errors' ? (['failed', 'requests'] as const) : (['time', 'timed'] as const);
      const requests = sumBy(span, (each) => each[count]);
      const measured = sumBy(span, (each) => each[amount]) / requests;
      const designed = sumBy(span, (each) => each.designed * each[count]) / requests;
      const excuses = span.flatMap(({ excuse }) => excuse ?? []);
      const decided: Pair['decided'] =
        2 * excuses.length > span.length
          ? { verdict: 'unknown', reason: `${timeText(span)}, but ${excuses[0] ?? ''}` }
          : { verdict: 'drifted', reason: timeText(span) };
      return [{ source: name, subject, metric, unit, load: null, measured, noise: 0, designed, decided }];
    },
  );
}

/** A sentence about a time without requests in production, unless the load of the design can pause too. */
export function silenceGaps(source: MatchedSource, summary: SourceSummary, architecture: Architecture, anchor: Anchor | null): string[] {
  const isContinuous = viewsOf(architecture, 'users')
    .map(loadOf)
    .some((load) => load?.type === 'closed' || load?.arrivals.type === 'poisson' || load?.arrivals.type === 'constant');
  const series = anchor ? source.components.get(anchor.id) : source.total;
  const span = summary.load === 'production' && isContinuous ? silenceIn(series?.intervals ?? []) : [];
  return span.length > 0
    ? [`The served requests of ${summary.source} stop ${timeText(span)}: an outage, or a missing part of the source.`]
    : [];
}

function seriesOf({ total, flows, components }: MatchedSource, { of }: Observation): MatchedSeries | null {
  if (of.type === 'total') return total;
  return (of.type === 'flow' ? flows : components).get(of.name) ?? null;
}

/** An interval outside of the load levels gets the value of the next higher load. */
function expectedIn({ intervals = [], periods }: MatchedSeries, levels: readonly MetricPair[], tolerance: number): Expected[] {
  const rateOf = ({ of }: MetricPair): number => periods[of.period]?.rate?.value ?? 0;
  const rising = levels.toSorted((a, b) => rateOf(a) - rateOf(b));
  return intervals.flatMap((interval): Expected[] => {
    const covering =
      levels.find(({ of }) => of.period === interval.period) ??
      rising.find((each) => SAME_LOAD * rateOf(each) * interval.duration >= interval.requests);
    const level = covering ?? rising.at(-1);
    // A level without a reliable designed value already fails the check.
    if (!level || level.pair.decided || level.pair.designed === null) return [];
    const { designed, modelError = 0 } = level.pair;
    const excuse = covering ? level.pair.excuse : 'the load is above that of all levels';
    return [{ ...interval, level: level.of.period, designed, highest: designed * (1 + tolerance) + modelError, excuse }];
  });
}
