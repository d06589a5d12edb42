import { groupBy } from '../../base/index.js';
import { ownerRole } from '../../catalogue/contracts/primitives/network-builder.js';
import type { Run } from './component.js';

/**
 * Returns the mean seconds that a request waits and is served at a component, without the network and its calls. Undefined for a
 * component that serves no request, and null when the wait has no end.
 */
export function ownTimes({ compiled, measurements, demands }: Run): (component: string) => number | null | undefined {
  const { builder, network } = compiled;
  const pools = groupBy(network.pools?.entries() ?? [], ([, { owner }]) => owner);
  return (component) => {
    let [visits, seconds] = [0, 0];
    for (const station of builder.stations(component)) {
      const { rate = 0, work = 0 } = demands[station] ?? {};
      if (rate === 0) continue;
      visits += rate;
      seconds += work + rate * (measurements.stations[station]?.wait.value ?? 0);
    }
    const calls = measurements.owners[builder.lookup(component, ownerRole()) ?? -1]?.arrivalRate.value ?? 0;
    if (visits === 0 || calls === 0) return undefined;
    // Little's law gives the wait for its pools and locks.
    const waiting = (pools.get(component) ?? []).reduce((sum, [pool]) => sum + (measurements.pools?.[pool]?.waiting.value ?? 0), 0);
    const time = seconds / visits + waiting / calls;
    return Number.isFinite(time) ? time : null;
  };
}
