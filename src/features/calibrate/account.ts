// Accounts for each request of a source.
import { sum } from '../../base/index.js';
import type { Account, DropReason } from './calibration.js';
import { requestsIn, topSeries } from './counts.js';
import type { MatchedSource } from './match/index.js';

/** `isCompared` is true for a period of which a value was compared with the design. */
export function accountOf(source: MatchedSource, isCompared: (period: number) => boolean): Account | null {
  const { series, excluded = {} } = source.measurements;
  const top = topSeries(series);
  const all = series.flatMap(({ periods }) => periods);
  if (all.length > 0 && all.every(({ requests }) => requests === undefined)) return null;
  const { monitoring = 0, refused = 0, ...others } = excluded;
  const counts = { matched: 0, ignored: 0, unmatched: 0, few: 0, ...others };
  const [flows, components] = [[...source.flows.values()], [...source.components.values()]];
  const hasTotal = top[0]?.subject.type === 'total';
  const ignoredSeries = topSeries(source.ignored.filter(({ subject }) => !hasTotal || subject.type === 'route'));
  for (const index of top[0]?.periods.keys() ?? []) {
    const count = (some: Parameters<typeof requestsIn>[0]): number => Math.round(requestsIn(some, index));
    // Series can overlap, as a transaction does with its requests. So each part takes at most what the others have left.
    const ignored = Math.min(count(top), count(ignoredSeries));
    const rest = count(top) - ignored;
    const isWhole = source.total !== null && flows.every(({ periods }) => periods[index]?.requests === undefined);
    const used = isWhole ? rest : Math.min(rest, Math.max(count(flows), hasTotal || source.hasOtherLoad ? 0 : count(components)));
    counts[isCompared(index) ? 'matched' : 'few'] += used;
    counts.ignored += ignored;
    counts.unmatched += rest - used;
  }
  const { matched, ...reasons } = counts;
  const dropped = Object.entries(reasons)
    .flatMap(([reason, requests]) => (requests > 0 ? { reason: reason as DropReason, requests } : []))
    .sort((a, b) => b.requests - a.requests);
  return { total: monitoring + refused + sum(Object.values(counts)), matched, monitoring, refused, dropped };
}
