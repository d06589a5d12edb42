// Joins the relations that properties state with those that arrows state. Everything after the language reads only the result.
import { memoiseByObject } from '../../base/index.js';
import { isKind, type Architecture, type CallStep, type Component, type Connection, type Flow, type FlowStep } from '../architecture.js';
import { copyTable, type Fields } from '../value.js';
import { keepsCall, type AbsentComponents } from './absent.js';
import { allCallsIn, alternativeCall, needsBackend, plainCall, writtenCallsOf, type WrittenCalls } from './implied-calls.js';
import { callsOfTargets, choosesTarget, directCallsIn, routedTargetsOf, type NamedTarget } from './targets.js';

interface ResolvedRelations {
  readonly design: Architecture;
  /** The flows that would get too many calls. They stay as they are written. */
  readonly oversized: readonly Flow[];
}

/**
 * Returns the design with the calls and the signals that its properties imply. A part without any stays the same object. The `absent`
 * components get no call, but other targets repeat their written ones. A flow gets at most `mostCalls` further calls.
 */
export function withImpliedRelations(design: Architecture, absent: AbsentComponents, mostCalls: number): ResolvedRelations {
  return withImpliedCalls(withScrapedMetrics(design, absent), absent, mostCalls);
}

function withScrapedMetrics(design: Architecture, absent: AbsentComponents): Architecture {
  // `*` names no component, and means all that have metrics.
  const servers = design.components.filter(
    (each) =>
      isKind(each, 'prometheus') && !absent.has(each.id) && !each.written.some(({ name, text }) => name === 'scrapes' && text === '*'),
  );
  const scraped = new Set(servers.flatMap(({ properties: { scrapes } }) => (Array.isArray(scrapes) ? (scrapes as unknown[]) : [])));
  if (scraped.size === 0) return design;
  return { ...design, components: design.components.map((each) => (scraped.has(each.id) ? withMetrics(each) : each)) };
}

const withMetrics = memoiseByObject((component: Component): Component => {
  const signals = (component.properties.instrument ?? []) as readonly string[];
  if (signals.includes('metrics') || !isKind(component, 'placed')) return component;
  return { ...component, properties: copyTable({ ...component.properties, instrument: ['metrics', ...signals] }) };
});

/** A component whose properties name targets. */
interface Sender {
  readonly component: Component;
  readonly targets: readonly NamedTarget[];
  /** The targets that some flow reaches through it by arrows. */
  readonly reached: ReadonlySet<string>;
  readonly absent: AbsentComponents;
}

function withImpliedCalls(design: Architecture, absent: AbsentComponents, mostCalls: number): ResolvedRelations {
  const naming = design.components.filter((each) => routedTargetsOf(each).length > 0);
  if (naming.length === 0) return { design, oversized: [] };
  const written = writtenCallsOf(design);
  const senders = new Map(naming.map((each) => [each.id, senderOf(each, written, absent)]));
  let addedCalls = 0;
  /** `way` has the callers of the steps. No implied call leads back to one. */
  const resolved = (steps: readonly FlowStep[], way: readonly string[]): readonly FlowStep[] => {
    if (addedCalls > mostCalls) return steps;
    const next = withJoinedLookups(steps, senders, written).map((step): FlowStep => {
      if (step.step === 'parallel') return withFields(step, { branches: resolved(step.branches, way) });
      if (step.step !== 'call') return withFields(step, { steps: resolved(step.steps, way) });
      const sender = way.includes(step.to) ? undefined : senders.get(step.to);
      const added = sender ? impliedCallsOf(step, sender, written).filter(({ to }) => !way.includes(to)) : [];
      addedCalls += allCallsIn(added).length;
      const then = added.length > 0 ? [...step.then, ...added] : step.then;
      return withFields(step, {
        then: resolved(sender ? withoutAbsentTargets(then, sender) : then, [...way, step.to]),
        onMiss: step.onMiss && resolved(step.onMiss, way),
        onFailure: step.onFailure && resolved(step.onFailure, way),
      });
    });
    return next.every((step, index) => step === steps[index]) ? steps : next;
  };
  const oversized: Flow[] = [];
  const flows = design.flows.map((flow): Flow => {
    addedCalls = 0;
    const steps = resolved(flow.steps, []);
    if (addedCalls <= mostCalls) return withFields(flow, { steps });
    oversized.push(flow);
    return flow;
  });
  return { design: { ...design, flows }, oversized };
}

/** The component behind an absent proxy is not among the `targets` of a balancer, which would call it in addition to one of them. */
function withoutAbsentTargets(steps: readonly FlowStep[], { component, targets, absent }: Sender): readonly FlowStep[] {
  if (absent.size === 0 || absent.has(component.id) || !isKind(component, 'load_balancer') || component.properties.split !== undefined)
    return steps;
  const isChoice = steps.every((step) => step.step === 'call' && targets.some(({ id }) => id === step.to));
  const left = steps.filter((step) => step.step === 'call' && !absent.has(step.to));
  return isChoice && left.length > 0 ? left : steps;
}

function withFields<T extends object>(value: T, fields: NoInfer<Partial<T>>): T {
  return Object.entries(fields).every(([name, field]) => value[name as keyof T] === field) ? value : { ...value, ...fields };
}

function senderOf(component: Component, written: WrittenCalls, absent: AbsentComponents): Sender {
  const targets = routedTargetsOf(component);
  const calls = (written.to.get(component.id) ?? []).flatMap(({ then }) => callsOfTargets(then, targets));
  return { component, targets, reached: new Set(calls.map(({ to }) => to)), absent };
}

/** A lookup and the next call of its client, of one of several targets, become the chain `client -> name -> target`. */
function withJoinedLookups(steps: readonly FlowStep[], senders: ReadonlyMap<string, Sender>, written: WrittenCalls): readonly FlowStep[] {
  for (const [index, lookup] of steps.entries()) {
    const request = steps[index + 1];
    if (lookup.step !== 'call' || lookup.then.length > 0 || request?.step !== 'call') continue;
    const name = senders.get(lookup.to);
    if (!name || !isKind(name.component, 'dns') || callsOfTargets([request], name.targets).length === 0) continue;
    // The text chooses the targets itself when it calls all of them.
    if (name.targets.every(({ id }) => written.to.has(id))) continue;
    const joined: CallStep = { ...lookup, then: [{ ...request, from: lookup.to }] };
    if (impliedCallsOf(joined, name, written).length > 0) return withJoinedLookups(steps.toSpliced(index, 2, joined), senders, written);
  }
  return steps;
}

function impliedCallsOf(call: CallStep, sender: Sender, written: WrittenCalls): CallStep[] {
  const { component } = sender;
  const model = choosesTarget(component) ? (callsOfTargets(call.then, sender.targets)[0] ?? directCallsIn(call.then)[0]) : undefined;
  return missingTargetsOf(call, sender, written).flatMap(({ id, property }) => {
    const target = written.byId.get(id);
    if (!target || !isKind(target, 'placed') || sender.absent.has(id)) return [];
    // A proxy without a backend would seem to answer the requests that a failover sends there.
    if (choosesTarget(component) && needsBackend(target) && !written.from.has(id) && routedTargetsOf(target).length === 0) return [];
    const source = component.written.findLast(({ name }) => name === property)?.source ?? component.nameSource;
    const arrow: Connection = { from: component.id, to: id, mode: isKind(component, 'message_queue') ? 'async' : 'sync', source };
    return model ? alternativeCall(model, arrow, written) : plainCall(arrow, written);
  });
}

/** Returns the targets that take part in a call and have no arrow in it. */
function missingTargetsOf({ then, onMiss, operation, isPush }: CallStep, sender: Sender, written: WrittenCalls): readonly NamedTarget[] {
  const { component, targets, reached, absent } = sender;
  if (isPush) return [];
  const onward = [...then, ...(onMiss ?? [])];
  if (isKind(component, 'cdn')) return keepsCall(onward, absent) ? [] : targets;
  if (isKind(component, 'message_queue')) {
    const isConsumer = (id: string): boolean => written.to.get(id)?.some(({ from }) => from === component.id) === true;
    return operation === 'consume' || operation === 'read' ? [] : targets.filter(({ id }) => !isConsumer(id));
  }
  // The other targets take the place of the written callees when all of those are left out.
  if (directCallsIn(then).length > 0 && !keepsCall(then, absent)) return targets;
  // The caller of an absent proxy cannot choose, so it makes the written calls.
  if (then.length > 0 && absent.has(component.id)) return [];
  // Blocks state the shares themselves.
  if (then.some(({ step }) => step !== 'call')) return [];
  const isName = isKind(component, 'dns');
  // A client that calls a target itself needs only the lookup.
  if (then.length === 0) return isName && targets.some(({ id }) => written.to.has(id) && !reached.has(id)) ? [] : targets;
  const called = new Set(callsOfTargets(then, targets).map(({ to }) => to));
  // The flow has a route of its own, unless its callee gets the rest of a `split` or is the unnamed primary.
  if (called.size === 0) return reached.size === 0 && (isName || leavesShare(component)) ? targets : [];
  // A balancer without a `split` chooses only among direct calls of different targets. It would make an added call after the others.
  const isChoice = called.size === then.length && directCallsIn(then).every(({ to }) => called.has(to));
  if (!isName && component.properties.split === undefined && !isChoice) return [];
  // Without a policy, targets with flows of their own are separate records.
  const present = isName && component.properties.routing === 'simple' ? reached : called;
  return targets.filter(({ id }) => !present.has(id));
}

function leavesShare({ properties: { split } }: Component): boolean {
  return split !== undefined && Object.values(split as Fields).reduce<number>((sum, share) => sum + Number(share), 0) < 1 - 1e-6;
}
