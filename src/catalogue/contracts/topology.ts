import { memoiseByObject } from '../../base/index.js';
import { isKind, property, type Architecture, type CallStep, type Component, type FlowStep } from '../../model/index.js';
import { regionOf } from './primitives/network-distance.js';
import type { RuleContext } from './rule.js';
import { componentAt } from './view.js';

/** Structural properties of a design that several rules need. */

/** True for an entry point: a component that users call, directly or through DNS. */
export function isEntry(id: string, context: RuleContext): boolean {
  return context
    .callers(id)
    .some(
      (caller) => isKind(caller, 'users') || (isKind(caller, 'dns') && context.callers(caller.id).some((each) => isKind(each, 'users'))),
    );
}

/** All direct and indirect callees of a component. */
export function reachable(from: string, context: RuleContext): ReadonlySet<string> {
  const known = reachableByContext(context);
  const before = known.get(from);
  if (before) return before;
  const seen = new Set<string>();
  known.set(from, seen);
  const waiting = [from];
  for (let id = waiting.pop(); id !== undefined; id = waiting.pop()) {
    for (const callee of context.callees(id)) {
      if (!seen.has(callee.id)) {
        seen.add(callee.id);
        waiting.push(callee.id);
      }
    }
  }
  return seen;
}

/** A context exists for one check of a design. */
const reachableByContext = memoiseByObject<RuleContext, Map<string, ReadonlySet<string>>>(() => new Map());

/** The number of zones that a component's machines can use. Null when the component has no region. */
export function zonesOf(component: Component, context: RuleContext): number | null {
  const region = regionOf(context.architecture, component);
  if (!region) return null;
  const all = Number(property(region, 'zones') ?? 3);
  if (property(component, 'zone') !== undefined) return 1;
  const own = property(component, 'zones');
  return typeof own === 'number' ? Math.min(own, all) : all;
}

/** The share of requests that a latency metric ignores: 1% for the 99th percentile. A mean is treated as if it ignored half of them. */
export function ignoredShare(metric: string): number {
  return metric === 'mean' ? 0.5 : 1 - Number(`0.${metric.slice(1)}`);
}

/** True when each request takes only one of the calls that follow a call: the targets of DNS, or of a load balancer that splits traffic. */
export function routesToOne({ to, then }: CallStep, architecture: Architecture): boolean {
  if (then.length < 2 || then.some(({ step }) => step !== 'call')) return false;
  const callee = componentAt(architecture, to);
  return callee !== null && (isKind(callee, 'dns') || property(callee, 'split') !== undefined);
}

/** Components whose answer every request needs: called in any case, awaited, and without a fallback on failure. */
export function requiredComponents(steps: readonly FlowStep[], architecture: Architecture, into = new Set<string>()): Set<string> {
  for (const step of steps) {
    switch (step.step) {
      case 'call':
        if (step.mode === 'async' || step.onFailure !== null) break;
        into.add(step.to);
        if (routesToOne(step, architecture)) for (const id of requiredByAll(step.then, architecture)) into.add(id);
        else requiredComponents(step.then, architecture, into);
        break;
      case 'parallel':
        requiredComponents(step.branches, architecture, into);
        break;
      case 'transaction':
        requiredComponents(step.steps, architecture, into);
        break;
      case 'repeat':
        if (step.times > 0) requiredComponents(step.steps, architecture, into);
        break;
      case 'chance':
        if (step.probability >= 1) requiredComponents(step.steps, architecture, into);
        break;
    }
  }
  return into;
}

/** Components that a request needs on each of several alternative calls. */
function requiredByAll(steps: readonly FlowStep[], architecture: Architecture): readonly string[] {
  const [first, ...others] = steps.map((step) => requiredComponents([step], architecture));
  return [...(first ?? [])].filter((id) => others.every((other) => other.has(id)));
}
