// The harm that outlasts a fault: a flow that stays down, or a backlog that takes far longer than the fault.
import type { Obstacle } from '../../catalogue/contracts/metrics/story.js';
import { EVERYTHING, type Flow } from '../../model/index.js';
import { CRASH_MECHANISMS } from './crashes.js';
import { isBehindCache, pathOf } from './exposure.js';
import { recoversWithin, type Harm } from './harm.js';
import { allowsLag } from './limits.js';
import { fullAmong, meanOf, obstaclesIn, outageIn, type Observation } from './observation.js';

/** Multiple of the length of a fault from which the time for its backlog is a weakness. It takes a utilisation of 80 %. */
const SLOW_RECOVERY = 4;
/** Share of the time after the faults within which a scenario expects the recovery. */
const DEADLINE = 0.75;

export function aftermathOf(flow: Flow, seen: Observation): Harm | null {
  const { at, end, duration } = seen.probe;
  const cause = outageIn(seen.run, flow.name) === Infinity ? causeOf(flow, seen) : null;
  const { target } = seen.probe.trigger.events[0];
  const isUncached = cause?.mechanism === 'backlog' && isBehindCache(cause.component, target.component, seen.stage.architecture);
  return (
    cause && {
      ...cause,
      ...(isUncached && { mechanism: 'cold-cache', source: target.component }),
      flows: [flow.name],
      witnesses: [recoversWithin(flow, end - at + DEADLINE * (duration - end))],
    }
  );
}

function causeOf(flow: Flow, seen: Observation): Omit<Harm, 'flows' | 'witnesses'> | null {
  const { run, probe } = seen;
  const obstacles = obstaclesIn(run, flow.name);
  const at = (type: Obstacle['type']): string | undefined =>
    obstacles.flatMap((each) => (each.type === type && 'component' in each ? each.component : []))[0];
  const loop = obstacles.findLast((each) => each.type === 'crash_loop');
  if (loop) return { mechanism: CRASH_MECHANISMS[loop.cause], component: loop.component, lasts: true };
  const overloaded = at('overload');
  const cache = at('cold_cache');
  if (overloaded !== undefined) {
    const lasting = { component: overloaded, lasts: true } as const;
    // A cache fills in the end, unless the answers come too late for it.
    if (cache !== undefined && (probe.trigger.nature !== 'client' || isBehindCache(overloaded, cache, seen.stage.architecture)))
      return { component: overloaded, mechanism: 'cold-cache', source: cache, ...(at('timeouts') !== undefined && lasting) };
    if (at('retries') !== undefined) return { ...lasting, mechanism: 'retry-storm' };
    if (at('health_checks') !== undefined) return { ...lasting, mechanism: 'health-check-cascade' };
  }
  // A backlog keeps growing while the costly requests of a noisy client are served. That is no loop.
  if (probe.trigger.nature === 'client') return null;
  const behind = overloaded ?? at('draining') ?? at('lagging');
  if (behind === undefined) {
    // A flow with few requests can end its run without the proof of a recovery.
    if (meanOf(run, `flows.${flow.name}.errors`, (probe.end + 3 * probe.duration) / 4, probe.duration) < FAILING) return null;
    const target = probe.trigger.events[0].target.component;
    const stuck = at('no_primary') ?? fullAmong(pathOf(flow), seen, 'finally').at(-1) ?? at('breaker_open');
    return { mechanism: 'no-recovery', component: stuck ?? (target === EVERYTHING ? flow.origin : target), lasts: true };
  }
  const [left = drainingTime(behind, seen)] = obstacles.flatMap((each) => (each.type === 'draining' ? each.seconds : []));
  if (left === Infinity) return { mechanism: 'no-recovery', component: behind, lasts: true };
  const isSlow = probe.duration - probe.end + left > SLOW_RECOVERY * (probe.end - probe.at + probe.reaction);
  // The backlog of a surge depends on its height, which the design does not state.
  return isSlow && !allowsLag(behind, seen) && probe.trigger.events[0].fault !== 'surge'
    ? { mechanism: 'backlog', component: behind }
    : null;
}

/** Share of failing requests with which a flow is clearly down. */
const FAILING = 0.05;

/** Seconds until a backlog is gone, by its trend in the second half of the time after the faults. */
function drainingTime(component: string, { run, probe: { end, duration } }: Observation): number {
  const series = `components.${component}.${run.timeline?.series[`components.${component}.lag`] ? 'lag' : 'queue_length'}`;
  const quarter = (duration - end) / 4;
  const earlier = meanOf(run, series, duration - 2 * quarter, duration - quarter);
  const later = meanOf(run, series, duration - quarter, duration);
  return earlier - later > Math.sqrt(earlier) ? (later / (earlier - later)) * quarter : Infinity;
}
