// The assumptions that decide whether the loss of a component does harm at any load: its own settings, and the calls that lead to it.
import { assumptionsBehind, type DesignAssumption } from '../../../analysis/measure/index.js';
import { callGraph, callsIn } from '../../../catalogue/contracts/call-graph.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { countName, type Architecture, type Component } from '../../../model/index.js';

/** These properties set a load, a capacity or the frequency of a fault. Any other one may decide what a fault breaks. */
const AMOUNTS: ReadonlySet<string | undefined> = new Set([
  ...['rate', 'count', 'every', 'time', 'wait', 'hit_ratio', 'operation_size'],
  ...['cores', 'memory', 'instance', 'threads', 'workers', 'concurrency', 'connection_pool'],
  ...['mtbf', 'zone_mtbf', 'mttr'],
]);

function hasAssumedCount(component: Component): boolean {
  const counts = [countName(component), 'replication_factor', 'scaling', 'redundancy'];
  return component.assumesDefaults === true && !counts.some((name) => isSet(component, name));
}

/** `flows` has the names of the harmed flows. */
export function structuralAssumptionsOf(lost: readonly Component[], flows: readonly string[], design: Architecture): DesignAssumption[] {
  const connected = new Set(lost.flatMap(({ id }) => assumptionsBehind(design, id)));
  if (connected.size === 0) return [];
  const ids = new Set(lost.map(({ id }) => id));
  const upstream = new Set(ids);
  for (const id of upstream) for (const caller of callGraph(design).callers(id)) upstream.add(caller);
  const calls = design.flows.filter(({ name }) => flows.includes(name)).flatMap((flow) => callsIn(flow));
  const leading = new Set(calls.flatMap(({ from, to, assumed }) => (assumed && upstream.has(to) ? `${from} -> ${to}` : [])));
  return [...connected].filter(({ type, subject, property }) => {
    if (type === 'defaults') return lost.some(hasAssumedCount);
    return type === 'call' ? leading.has(subject) : ids.has(subject) && !AMOUNTS.has(property);
  });
}
