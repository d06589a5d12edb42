// The faults whose course a change can alter. In doubt, it can.
import { compileDesign, compiledOf } from '../../analysis/compile/index.js';
import { experimentOf } from '../../analysis/measure/index.js';
import { hasSuddenPeak, solveAtPeak } from '../../analysis/judge/index.js';
import { isDeepEqual } from '../../base/index.js';
import { callsIn } from '../../catalogue/contracts/call-graph.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { componentAt, componentsOf } from '../../catalogue/contracts/view.js';
import { isKind, type Architecture } from '../../model/index.js';
import { probeOf, scenarioFor, triggerCode } from '../risks/weaknesses/probe.js';
import { comparedTriggersOf } from '../risks/weaknesses/trial-list.js';
import type { Trigger } from '../risks/weaknesses/triggers.js';
import { referencesOf } from './canonical.js';
import type { Edit } from './comparison.js';
import type { Solved } from './design.js';

interface Link {
  readonly from: string;
  readonly to: string;
}

/** Relative difference up to which a consumer gets the same load. */
const SAME_LOAD = 0.001;

/** The triggers of the new design that edits reach. Null when no simulation reads the edits. */
export function reachedTriggers(before: Solved, after: Solved, edits: readonly Edit[]): Trigger[] | null {
  const { architecture } = after;
  const triggers = comparedTriggersOf(after);
  const called = new Set(architecture.flows.flatMap(callsIn).flatMap(({ from, to }) => [from, to]));
  const edited = edits.flatMap(({ components }) => components);
  // A region, a dataset or an alert has a part in any fault.
  if (edited.some((id) => !called.has(id))) return triggers;

  const keepsRequests = edits.every(
    ({ subject, change, name }) => subject === 'component' && change === 'changed' && !isOfKind(architecture, name, 'source'),
  );
  if (keepsRequests && isDeepEqual(behaviourOf(before), behaviourOf(after))) {
    const old = new Map(comparedTriggersOf(before).map((each) => [triggerCode(each), effectsOf(each, before)]));
    const changed = triggers.filter((each) => !isDeepEqual(old.get(triggerCode(each)), effectsOf(each, after)));
    return changed.length > 0 ? changed : null;
  }

  const { mutual, deliveries } = linksOf(architecture);
  const keepsLoad = keepsRequests && deliveries.length > 0 ? sameLoadIn(before, after) : () => false;
  const altered = closure(edited, [
    ...mutual,
    ...deliveries.filter(({ from, to }) => edited.includes(from) || !keepsLoad(from) || !keepsLoad(to)),
  ]);
  // A fault of a publisher ends with a burst of messages.
  const reached = closure(altered, [...mutual, ...deliveries.map(reversed)]);
  return triggers.filter(({ events }) => events.some(({ target: { component } }) => reached.has(component) || !called.has(component)));
}

/** The network of a design, and the metrics from which the search takes its times and limits. */
function behaviourOf({ architecture, results }: Solved): unknown {
  const metrics = Object.values(results.components).map((each) =>
    Object.entries(each.metrics).flatMap(([name, { unit, value }]) => (unit.startsWith('USD') ? [] : [name, value])),
  );
  return [compileDesign(architecture, null, undefined, true).network, metrics];
}

function effectsOf(trigger: Trigger, design: Solved): unknown {
  const probe = probeOf({ ...design, at: 0, load: 1, users: null, expectations: [], unhealthy: [] }, trigger);
  const scenario = scenarioFor(design.architecture, probe, []);
  return [trigger.nature, probe.duration, experimentOf(scenario, compiledOf(design.architecture))];
}

/** A call or a reference couples two components in both directions. A queue without a limit shields its publishers from its consumers. */
function linksOf(architecture: Architecture): { readonly mutual: Link[]; readonly deliveries: Link[] } {
  const { logs = [] } = compiledOf(architecture).network;
  const queues = new Set(logs.flatMap(({ owner, capacity, jobs }) => (capacity === undefined && !jobs ? owner : [])));
  const isDelivery = ({ from }: Link): boolean => queues.has(from) && isOfKind(architecture, from, 'message_queue');
  const calls = architecture.flows.flatMap(callsIn);
  const references = [
    ...architecture.components.flatMap((each) => referencesOf(architecture, each).map((to) => ({ from: each.id, to }))),
    ...calls.flatMap(({ to, options }) =>
      Object.values(options).flatMap((value) => (typeof value === 'string' ? { from: to, to: value } : [])),
    ),
    // Functions share the concurrency of their account.
    ...componentsOf(architecture, 'function').map(({ id }, _, [first]) => ({ from: id, to: first?.id ?? id })),
  ].filter(({ to }) => componentAt(architecture, to) !== null && !isOfKind(architecture, to, 'region'));
  const arrows = [...calls, ...architecture.connections];
  const couplings = [...arrows.filter((each) => !isDelivery(each)), ...references];
  return { mutual: [...couplings, ...couplings.map(reversed)], deliveries: arrows.filter(isDelivery) };
}

/** Tests whether a component gets the same load in both designs. The solver does not tell how much of a spike arrives. */
function sameLoadIn(before: Solved, after: Solved): (id: string) => boolean {
  if (hasSuddenPeak(after.architecture)) return () => false;
  const old = solveAtPeak(before.architecture);
  const current = solveAtPeak(after.architecture);
  const loadOf = ({ components }: RunResults, id: string): number => components[id]?.metrics.throughput?.value ?? NaN;
  return (id) => Math.abs(loadOf(current, id) - loadOf(old, id)) <= SAME_LOAD * loadOf(old, id);
}

function closure(start: Iterable<string>, links: readonly Link[]): Set<string> {
  const next = Map.groupBy(links, ({ from }) => from);
  const found = new Set(start);
  for (const id of found) for (const { to } of next.get(id) ?? []) found.add(to);
  return found;
}

function reversed({ from, to }: Link): Link {
  return { from: to, to: from };
}

function isOfKind(architecture: Architecture, id: string, kind: string): boolean {
  const component = componentAt(architecture, id);
  return component !== null && isKind(component, kind);
}
