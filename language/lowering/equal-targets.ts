// Connections have no order. So those from a load balancer to interchangeable servers are a choice, and no sequence.
import { mapCalls, type CallStep, type FlowStep } from '../../src/model/index.js';
import type { Components } from './components.js';

/** Marks such balancers in the flow that the connections form. */
export function withEqualTargets(steps: readonly FlowStep[], components: Components): FlowStep[] {
  const isOfKind = (id: string, kind: string): boolean => components.get(id)?.kind.standardKinds.includes(kind) === true;
  const marked = (call: CallStep): CallStep => {
    const targets = callsAmong(call.then);
    const hasEqualTargets =
      isOfKind(call.to, 'load_balancer') &&
      targets.length > 1 &&
      targets.every(({ mode }) => mode === 'sync') &&
      new Set(targets.map(calleesOf)).size === 1 &&
      ['app_server', 'web_server'].some((kind) => targets.every(({ to }) => isOfKind(to, kind)));
    const isStated =
      isOfKind(call.to, 'load_balancer') && ['targets', 'split'].some((name) => components.valueOf(call.to, name) !== undefined);
    return {
      ...call,
      ...(hasEqualTargets && { hasEqualTargets }),
      then: all(hasEqualTargets || isStated ? withSharedHandlers(call.then) : call.then),
      onMiss: call.onMiss && all(call.onMiss),
      onFailure: call.onFailure && all(call.onFailure),
    };
  };
  const all = (some: readonly FlowStep[]): FlowStep[] => some.map((step) => mapCalls(step, marked));
  return all(steps);
}

function callsAmong(steps: readonly FlowStep[]): CallStep[] {
  return steps.filter((step) => step.step === 'call');
}

function calleesOf({ then }: CallStep): string {
  return [...new Set(callsAmong(then).map(({ to }) => to))].sort().join(' ');
}

/** The connections of a common callee were followed behind one target only. A request needs them behind each. */
function withSharedHandlers(targets: readonly FlowStep[]): FlowStep[] {
  const below = ({ then }: CallStep): CallStep[] => callsAmong(then).flatMap((call) => [call, ...below(call)]);
  const followedAt = (target: CallStep): CallStep[] => below(target).filter(({ then }) => then.length > 0);
  const handlers = new Map(callsAmong(targets).flatMap((target) => followedAt(target).map(({ to, then }) => [to, then] as const)));
  const completed = (target: CallStep): CallStep => {
    const followed = new Set([target, ...followedAt(target)].map(({ to }) => to));
    const shared = (call: CallStep): CallStep => {
      const then = followed.has(call.to) ? call.then : (handlers.get(call.to) ?? []);
      followed.add(call.to);
      return { ...call, then: then.map((step) => mapCalls(step, shared)) };
    };
    return shared(target);
  };
  return targets.map((target) => mapCalls(target, completed));
}
