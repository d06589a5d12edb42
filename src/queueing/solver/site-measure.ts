// Reports the rate, latency and error ratio of chosen call sites in a solved network. A call site is a place in a flow at which one
// component calls another, and each call step has the index of its site. `solveSites` returns these results.
import type { LatencyMeasure } from '../network/index.js';
import { triesMeasure, type SolvedNetwork } from './call-measure.js';
import { MethodCollector } from './methods.js';
import type { CallTries } from './rates/steady-state.js';

/** The metrics of all calls at a group of call sites. */
export interface SiteMeasure {
  /** Calls per second, without their own retries and hedges. */
  readonly rate: number;
  /** The time of one answered try, with the network and the calls of the callee. */
  readonly latency: LatencyMeasure;
  /** Share of the tries that fail; null without calls. */
  readonly errors: number | null;
}

/** Measures the calls of each group of `site` indices together. */
export function siteMeasures(solved: SolvedNetwork, groups: readonly (readonly number[])[]): SiteMeasure[] {
  const { state } = solved;
  const methods = new MethodCollector(state);
  const bySite = Map.groupBy(state.tries.values(), ({ call }) => call.site);
  const callRate = ({ call, rate }: CallTries): number =>
    rate / state.outcomes.ofCall(call).tries / (1 + (state.timeouts.hedges.get(call) ?? 0));
  return groups.map((sites) => {
    const reached = sites.flatMap((site) => bySite.get(site) ?? []).filter(({ rate }) => rate > 0);
    const { latency, availability } = triesMeasure(reached, [...new Set(reached.map(({ call }) => call.owner))], solved, methods);
    const errors = availability.value === null ? null : Math.max(0, 1 - availability.value);
    return { rate: reached.reduce((sum, each) => sum + callRate(each), 0), latency, errors };
  });
}
