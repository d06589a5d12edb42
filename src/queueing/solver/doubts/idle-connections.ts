// Finds calls through pools whose idle connections count against the connection limit of a database (`kept`). The solver counts only the
// connections in use, so it can miss rejections. Each such call gets a doubt, a mark that its results need a simulation.
//
// A holder is a function whose instances keep connections of a shared pool. A single holder reuses its idle connections, so the solver is
// right for it. Several holders, or a holder beside other pools, cause a doubt only when their peaks together exceed the limit.
import { sumBy } from '../../../base/index.js';
import { componentOfOwner, type ResourcePool } from '../../network/index.js';
import { poolHoldTime } from '../rates/pool-load.js';
import type { SteadyState } from '../rates/steady-state.js';
import { doubtAtStep, activeCallsWhere, type PlacedDoubt } from './placed-doubt.js';

/** Standard deviations of the busy instances that a peak reaches within the time for which an idle instance stays. */
const PEAK_DEVIATIONS = 5;

export function idleConnectionDoubts(state: SteadyState): PlacedDoubt[] {
  const { pools = [] } = state.network;
  const byDatabase = Map.groupBy(
    [...pools.entries()].filter(([, { kept }]) => kept),
    ([, { kept }]) => kept?.database ?? '',
  );
  return [...byDatabase].flatMap(([database, own]) =>
    canLockOut(state, own)
      ? activeCallsWhere(state, ({ pool = -1 }) => pools[pool]?.kept?.database === database).map((call) =>
          doubtAtStep(call, 'idle_connections', database),
        )
      : [],
  );
}

/** True when the idle connections of one caller of a database can keep out another. */
function canLockOut(state: SteadyState, pools: readonly (readonly [index: number, pool: ResourcePool])[]): boolean {
  const shared = pools.find(([, { kept }]) => kept?.holders)?.[1].kept;
  if (!shared) return true;
  const peaks = pools.flatMap(([index, pool]) => (pool.kept?.holders ? peaksOfHolders(state, index, pool) : pool.size));
  return peaks.filter((peak) => peak > 0).length > 1 && sumBy(peaks, (peak) => peak) > shared.limit;
}

/** The most connections that each holder keeps. */
function peaksOfHolders(state: SteadyState, index: number, { kept }: ResourcePool): number[] {
  const byHolder = Map.groupBy(state.pools.loadOf(index)?.calls ?? [], ({ call }) =>
    componentOfOwner(state.network.owners[call.owner] ?? ''),
  );
  return (kept?.holders ?? []).map(({ owner, least }) => {
    const calls = [...(byHolder.get(owner) ?? [])];
    const rate = sumBy(calls, (each) => each.rate);
    if (rate === 0) return least;
    const busy = rate * poolHoldTime({ rate, calls, hasConsumers: false }, state);
    const batch = calls.reduce((largest, { stream }) => Math.max(largest, stream.batch?.size ?? 1), 1);
    const callers = sumBy(calls, ({ most }) => most);
    return Math.max(least, Math.min(callers, busy + PEAK_DEVIATIONS * Math.sqrt(busy) + batch));
  });
}
