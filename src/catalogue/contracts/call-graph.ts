import { haveSameElements, memoiseByObject } from '../../base/index.js';
import type { Architecture, CallStep, Flow, FlowStep } from '../../model/index.js';
import { selector } from './selector.js';
import { BATCH_ITEMS_PREFIX, isWaitedFor, callRowsOf, type RateTable, type CallRow } from './call-table.js';

/**
 * Every call of a list of steps, with nested calls, in order. `awaited` leaves out the calls that the sender of the request does not wait
 * for. `needed` also leaves out those that a fallback covers, and `usual` the fallbacks.
 */
export function* callsInSteps(
  steps: readonly FlowStep[],
  which: 'all' | 'awaited' | 'needed' | 'usual' = 'all',
  parent?: CallStep,
): Generator<CallStep> {
  for (const step of steps) {
    switch (step.step) {
      case 'call':
        if (which !== 'all' && !isWaitedFor(step, parent)) break;
        if (which !== 'needed' || !step.onFailure) {
          yield step;
          yield* callsInSteps(step.then, which, step);
        }
        if (step.onMiss) yield* callsInSteps(step.onMiss, which);
        if (step.onFailure && which !== 'usual') yield* callsInSteps(step.onFailure, which);
        break;
      case 'parallel':
        yield* callsInSteps(step.branches, which, parent);
        break;
      case 'chance':
      case 'choice':
      case 'repeat':
      case 'transaction':
        yield* callsInSteps(step.steps, which, parent);
        break;
    }
  }
}

/** Every call of a flow, in order. It is memoised, because dozens of rules read it. */
export const callsIn = memoiseByObject((flow: Flow): readonly CallStep[] => callRowsOf(flow).map(({ call }) => call));

/** A call that a component makes although the flow does not contain it: it calls `to` and does nothing else. `visit.then` compiles it. */
export function implicitCall(from: string, to: string, operation: string | null, cause: CallStep): CallStep {
  const { source } = cause;
  return { step: 'call', from, to, mode: 'sync', operation, options: {}, then: [], onMiss: null, onFailure: null, source };
}

const originals = new WeakMap<CallStep, CallStep>();

/** A call of a flow with other fields. `originalCallOf` finds the call again, and so its place in the flow. */
export function changedCall(call: CallStep, fields: Partial<CallStep>): CallStep {
  const changed = { ...call, ...fields };
  originals.set(changed, originalCallOf(call));
  return changed;
}

export function originalCallOf(call: CallStep): CallStep {
  return originals.get(call) ?? call;
}

/** Callers and callees of each component, in flows and by connections outside of flows. */
export interface CallGraph {
  callers(id: string): readonly string[];
  callees(id: string): readonly string[];
}

/** The graph that was built last. An edit of a property leaves all flows and connections as they are. */
let last: (Pick<Architecture, 'connections' | 'flows'> & { readonly graph: CallGraph }) | null = null;

export const callGraph = selector(({ connections, flows }): CallGraph => {
  if (!last || !haveSameElements(last.flows, flows) || !haveSameElements(last.connections, connections))
    last = { connections, flows, graph: graphOf(connections, flows) };
  return last.graph;
});

function graphOf(connections: Architecture['connections'], flows: readonly Flow[]): CallGraph {
  const callers = new Map<string, Set<string>>();
  const callees = new Map<string, Set<string>>();
  const add = (table: Map<string, Set<string>>, key: string, value: string): void => {
    const set = table.get(key);
    if (set) set.add(value);
    else table.set(key, new Set([value]));
  };
  const edge = (from: string, to: string): void => {
    add(callers, to, from);
    add(callees, from, to);
  };
  for (const { from, to } of connections) edge(from, to);
  // A push causes none of the requests of its recipients.
  for (const flow of flows) for (const call of callsIn(flow)) if (!call.isPush) edge(call.from, call.to);
  return { callers: lookupIn(callers), callees: lookupIn(callees) };
}

function lookupIn(sets: ReadonlyMap<string, ReadonlySet<string>>): (id: string) => readonly string[] {
  const lists = new Map([...sets].map(([id, set]) => [id, [...set]]));
  return (id) => lists.get(id) ?? [];
}

/** A call and its flow. */
export interface CallInFlow {
  readonly flow: Flow;
  readonly call: CallStep;
}

/** The rows of the table of calls, by callee. */
export const callsByCallee = selector(({ flows }) => Map.groupBy(flows.flatMap(callRowsOf), ({ call }) => call.to));

const rowsByCall = selector(({ flows }) => new Map(flows.flatMap(callRowsOf).map((row) => [row.call, row])));

/** The row of a call. Null for a call that no flow contains. */
export function callRowOf(call: CallStep, architecture: Architecture): CallRow | null {
  const rows = rowsByCall(architecture);
  return rows.get(call) ?? rows.get(originalCallOf(call)) ?? null;
}

const countersByCall = selector(({ flows }) => new Map(flows.flatMap(callsIn).map((call, counter) => [call, counter])));

const callsByCounter = selector(({ flows }) => flows.flatMap(callsIn));

/** The row of the call that the engines count under an index. */
export function countedRowOf(counter: number | undefined, architecture: Architecture): CallRow | null {
  const call = callsByCounter(architecture)[counter ?? -1];
  return call ? callRowOf(call, architecture) : null;
}

/** The index under which the engines count a call. Undefined for a call that no flow contains. */
export function callCounterOf(call: CallStep, architecture: Architecture): number | undefined {
  const counters = countersByCall(architecture);
  return counters.get(call) ?? counters.get(originalCallOf(call));
}

/** The sum of a value of each call of a component, weighted by the rate of the call. `items` is the mean size of its batches. */
export function sumPerSecond(
  callee: string,
  architecture: Architecture,
  rates: RateTable,
  value: (row: CallRow, items: number) => number,
): number {
  const own = rates[callee] ?? [];
  const items = rates[BATCH_ITEMS_PREFIX + callee] ?? [];
  return (callsByCallee(architecture).get(callee) ?? []).reduce((sum, row, at) => sum + (own[at] ?? 0) * value(row, items[at] ?? 1), 0);
}

/** The same, weighted by the rate of the items. */
export function itemsPerSecond(callee: string, architecture: Architecture, rates: RateTable, value: (row: CallRow) => number): number {
  return sumPerSecond(callee, architecture, rates, (row, items) => items * value(row));
}

/** The mean number of items in some calls of a component. 1 without batches. */
export function itemsPerCall(callee: string, architecture: Architecture, rates: RateTable, counts: (call: CallStep) => boolean): number {
  if (!rates[BATCH_ITEMS_PREFIX + callee]?.length) return 1;
  const weight = ({ call }: CallRow): number => Number(counts(call));
  return itemsPerSecond(callee, architecture, rates, weight) / sumPerSecond(callee, architecture, rates, weight) || 1;
}
