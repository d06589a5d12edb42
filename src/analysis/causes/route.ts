// The branches, repetitions and cache misses that lead a flow to a call.
import { isKind, type Architecture, type CallStep, type FlowStep } from '../../model/index.js';
import type { Figures } from '../../catalogue/contracts/metrics/results.js';
import type { Route } from '../../catalogue/contracts/scenarios/cause.js';
import { componentAt } from '../../catalogue/contracts/view.js';

/** The route to the first call that passes a test, from the last of the components `below`. Undefined for one plain call. */
export function routeTo(
  isWanted: (call: CallStep) => boolean,
  flows: Architecture['flows'],
  below: readonly string[],
  design: Design,
): Route | undefined {
  const missOf = ({ to }: CallStep): NonNullable<Route['miss']> => {
    const metrics = design.figures.components[to]?.metrics;
    const hits = (metrics?.hit_ratio ?? metrics?.cache_hit_ratio)?.value ?? null;
    return { cache: to, ratio: hits === null ? null : 1 - hits };
  };
  const inCall = (call: CallStep, route: Route): Route | undefined => {
    if (isWanted(call)) return route;
    const [callee, miss] = [componentAt(design.architecture, call.to), missOf(call)];
    const answersHits = callee !== null && (isKind(callee, 'cache') || (miss.ratio ?? 1) < 1);
    return (
      search(call.then, below.includes(call.to) ? {} : answersHits ? { ...route, miss } : route) ??
      search(call.onMiss ?? [], { ...route, miss }) ??
      search(call.onFailure ?? [], { ...route, fallback: call.to })
    );
  };
  const inStep = (step: FlowStep, route: Route, isBranch: boolean): Route | undefined => {
    switch (step.step) {
      case 'call':
        return inCall(step, route);
      case 'parallel':
        return search(step.branches, route, true);
      case 'chance':
        return search(step.steps, step.probability < 1 ? { ...route, chance: (route.chance ?? 1) * step.probability } : route);
      case 'repeat': {
        const field = isBranch ? 'parallel' : 'repeated';
        return search(step.steps, step.times > 1 ? { ...route, [field]: (route[field] ?? 1) * Math.round(step.times) } : route);
      }
      case 'transaction':
        return search(step.steps, route);
    }
  };
  const search = (steps: readonly FlowStep[], route: Route, areBranches = false): Route | undefined => {
    for (const step of steps) {
      const found = inStep(step, route, areBranches);
      if (!found) continue;
      // Calls of one component that are written one by one.
      const twins = step.step === 'call' && isWanted(step) ? steps.filter((each) => isTwin(each, step)).length : 1;
      const field = areBranches ? 'parallel' : 'repeated';
      return twins > 1 ? { ...found, [field]: (found[field] ?? 1) * twins } : found;
    }
    return undefined;
  };
  const route = flows.flatMap(({ steps }) => search(steps, {}) ?? [])[0];
  return route && Object.keys(route).length > 0 ? route : undefined;
}

interface Design {
  readonly architecture: Architecture;
  readonly figures: Figures;
}

function isTwin(step: FlowStep, call: CallStep): boolean {
  return step.step === 'call' && step.to === call.to && step.mode === call.mode && step.operation === call.operation;
}
