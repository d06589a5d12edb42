// The call of a target that has no arrow, with the work that the target then does.
import { withOptionsAt } from './named-options.js';
import { isKind, type Architecture, type CallStep, type Component, type Connection, type FlowStep } from '../architecture.js';
import { mapCalls } from '../map-calls.js';
import type { Span } from '../source.js';
import { directCallsIn, routedTargetsOf } from './targets.js';

/** The arrows of a design. */
export interface WrittenCalls {
  readonly byId: ReadonlyMap<string, Component>;
  /** The calls of all flows, by callee. */
  readonly to: ReadonlyMap<string, readonly CallStep[]>;
  /** The calls and the connections, by caller. */
  readonly from: ReadonlyMap<string, readonly Connection[]>;
}

export function writtenCallsOf({ components, flows, connections }: Architecture): WrittenCalls {
  const calls = flows.flatMap(({ steps }) => allCallsIn(steps));
  return {
    byId: new Map(components.map((each) => [each.id, each])),
    to: Map.groupBy(calls, ({ to }) => to),
    from: Map.groupBy<string, Connection>([...calls, ...connections], ({ from }) => from),
  };
}

export function allCallsIn(steps: readonly FlowStep[]): CallStep[] {
  return directCallsIn(steps).flatMap((call) => [call, ...allCallsIn([...call.then, ...(call.onMiss ?? []), ...(call.onFailure ?? [])])]);
}

/** Returns a call without options at the place of a property. Its callee goes on as in its first call, or else along its connections. */
export function plainCall({ from, to, mode, source }: Connection, written: WrittenCalls, seen = new Set([from])): CallStep {
  const then = ownStepsOf(to, source, written, seen);
  return { step: 'call', from, to, mode, operation: null, options: {}, then, onMiss: null, onFailure: null, implied: 'named', source };
}

function ownStepsOf(id: string, source: Span, written: WrittenCalls, seen: Set<string>): FlowStep[] {
  if (seen.has(id)) return [];
  seen.add(id);
  const first = written.to.get(id)?.find(({ then }) => then.length > 0);
  if (first) return repeated(first.then, new Map());
  return (written.from.get(id) ?? []).map((each) => plainCall({ ...each, source }, written, seen));
}

/**
 * Returns the call of another target in place of a written one, with the same options. A target of the same kind repeats the steps of the
 * written one with its own callees, or with the same ones when it has no arrows. Any other target goes on as in `plainCall`.
 */
export function alternativeCall(model: CallStep, { from, to, source }: Connection, written: WrittenCalls): CallStep {
  const names = new Map([[model.from, from]]);
  const isPaired = pair(model.to, to, allCallsIn(model.then), names, written);
  const { endpoint: _, ...unnamed } = model;
  // A fallback belongs to the caller, and keeps its callee.
  const onFailure = model.onFailure && repeated(model.onFailure, new Map([[model.from, from]]));
  if (isPaired) return { ...withAssumedWork(repeatedCall(model, names), written), onFailure };
  const then = ownStepsOf(to, source, written, new Set([from]));
  return { ...unnamed, from, to, operation: null, then, onMiss: null, onFailure, implied: 'repeated' };
}

/** Marks the calls whose callee has no callees of its own, and so repeats those of its counterpart. */
function withAssumedWork(call: CallStep, written: WrittenCalls): CallStep {
  const then = call.then.map((step) => mapCalls(step, (each) => withAssumedWork(each, written)));
  return { ...call, then, ...(then.length > 0 && calleesOf(call.to, written).length === 0 && { implied: 'assumed' }) };
}

/** The callees of a component by its arrows and its properties. */
function calleesOf(id: string, { byId, from }: WrittenCalls): string[] {
  const component = byId.get(id);
  const named = component ? routedTargetsOf(component).map((target) => target.id) : [];
  return [...new Set([...(from.get(id) ?? []).map(({ to }) => to), ...named])];
}

/** Adds the counterparts of a component and of its callees in `calls` to `names`, by their kinds and their order. False when one lacks. */
function pair(model: string, other: string, calls: readonly CallStep[], names: Map<string, string>, written: WrittenCalls): boolean {
  const kindOf = (id: string): string | undefined => written.byId.get(id)?.kind;
  if (model === other || names.has(model)) return true;
  const areServers = [model, other].every((id) => written.byId.get(id)?.lineage.includes('app_server'));
  if (kindOf(model) !== kindOf(other) && !areServers) return false;
  names.set(model, other);
  const [ours, theirs] = [calleesOf(model, written), calleesOf(other, written)];
  if (theirs.length === 0) return true;
  return calls.every(({ from, to }) => {
    if (from !== model || theirs.includes(to)) return true;
    const alike = (own: string[], shared: string[]): string[] => own.filter((id) => kindOf(id) === kindOf(to) && !shared.includes(id));
    const counterpart = alike(theirs, ours)[alike(ours, theirs).indexOf(to)];
    return counterpart !== undefined && pair(to, counterpart, calls, names, written);
  });
}

/** Each call of a flow is an object of its own, because the engines count calls by it. */
function repeated(steps: readonly FlowStep[], names: ReadonlyMap<string, string>): FlowStep[] {
  return steps.map((step): FlowStep => {
    if (step.step === 'call') return repeatedCall(step, names);
    if (step.step === 'parallel') return { ...step, branches: repeated(step.branches, names) };
    const block = { ...step, steps: repeated(step.steps, names) };
    if (block.step !== 'transaction') return block;
    return { ...block, from: names.get(block.from) ?? block.from, database: names.get(block.database) ?? block.database };
  });
}

function repeatedCall(call: CallStep, names: ReadonlyMap<string, string>): CallStep {
  const { from, to, options, then, onMiss, onFailure } = call;
  return {
    ...call,
    from: names.get(from) ?? from,
    to: names.get(to) ?? to,
    options: withOptionsAt(options, (id) => names.get(id) ?? id),
    then: repeated(then, names),
    onMiss: onMiss && repeated(onMiss, names),
    onFailure: onFailure && repeated(onFailure, names),
    implied: 'repeated',
  };
}

/** True for a component that answers nothing without a callee. */
export function needsBackend(component: Component): boolean {
  return ['dns', 'load_balancer', 'waf', 'api_gateway', 'cdn'].some((kind) => isKind(component, kind));
}
