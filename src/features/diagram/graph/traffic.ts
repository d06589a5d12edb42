import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { callGraph } from '../../../catalogue/contracts/call-graph.js';
import { forwardingOf, originsOf } from '../../../analysis/forwarding.js';
import type { Architecture, CallStep, FlowStep } from '../../../model/index.js';

/** Traffic of an edge. */
export interface Traffic {
  /** Calls per second. */
  readonly rate: number;
  /** Share of failed calls, 0 to 1; null when unknown. */
  readonly errors: number | null;
}

/** Steps of a flow that are still to be visited, with their rate and the location of the users. */
interface Branch {
  readonly steps: readonly FlowStep[];
  /** Executions per second; NaN when unknown. */
  readonly rate: number;
  readonly location: string | null;
}

/**
 * Computes the call rate of each edge, by source, target and mode. The rate is the arrival rate of the flow multiplied by the
 * probabilities, miss ratios and failure ratios on the way. A name or a load balancer splits it among its targets. Retries are excluded.
 * Requests that a rate limit or the sign-in rejects, or that fail earlier, do not reach the callee.
 *
 * Edges of unknown rate are omitted: with faults, the targets of a name that other components call as well. `errors` is the failure ratio
 * of the callee over all its callers.
 */
export function trafficOf(architecture: Architecture, results: Results | null): ReadonlyMap<string, Traffic> {
  const rates = new Map<string, number>();
  const callees = new Map<string, string>();
  const metric = (component: string, name: string): number | null => {
    const { value = null } = results?.components[component]?.metrics[name] ?? {};
    return value !== null && Number.isFinite(value) ? value : null;
  };
  /** Calls per second that arrive at a component; null when unknown. */
  const arrivalRate = (component: string): number | null => {
    const throughputValue = metric(component, 'throughput');
    const available = metric(component, 'availability') ?? 1;
    return throughputValue !== null && available > 0 ? throughputValue / available : null;
  };
  const missRatio = (component: string, hits = 'hit_ratio'): number => 1 - (metric(component, hits) ?? 0);
  const hasFaults = (results?.faults.length ?? 0) > 0;
  const afterCall = (call: CallStep, origin: string, { rate, location }: Branch): readonly Branch[] => {
    const onward = forwardingOf(call, origin, location, architecture);
    switch (onward.does) {
      case 'all':
        return [{ steps: call.then, rate: rate * onward.passes, location }];
      case 'misses':
        return [{ steps: call.then, rate: rate * missRatio(call.to, onward.hits), location }];
      case 'one': {
        const shares = onward.moves && hasFaults ? measuredShares(call, arrivalRate, architecture) : onward.shares;
        return call.then.map((step, index) => ({ steps: [step], rate: rate * (shares[index] ?? 0), location }));
      }
    }
  };
  for (const flow of architecture.flows) {
    const { throughput, availability } = results?.flows[flow.name] ?? {};
    const throughputValue = throughput?.value ?? null;
    if (throughputValue === null || !Number.isFinite(throughputValue)) continue;
    const available = availability?.value ?? 1;
    const arriving = available > 0 ? throughputValue / available : throughputValue;
    // A long chain of calls is nested as deep as it is long, so this walk uses an explicit stack instead of recursion.
    const stack = originsOf(flow, architecture).map(({ location, share }): Branch => ({
      steps: flow.steps,
      rate: arriving * share,
      location,
    }));
    for (let next = stack.pop(); next; next = stack.pop()) {
      const { rate, location } = next;
      for (const step of next.steps) {
        switch (step.step) {
          case 'call': {
            const key = arrowKey(step.from, step.to, step.mode);
            rates.set(key, (rates.get(key) ?? 0) + rate);
            callees.set(key, step.to);
            stack.push(...afterCall(step, flow.origin, next));
            if (step.onMiss) stack.push({ steps: step.onMiss, rate: rate * missRatio(step.to), location });
            if (step.onFailure) stack.push({ steps: step.onFailure, rate: rate * (metric(step.to, 'errors') ?? 0), location });
            break;
          }
          case 'parallel':
            stack.push({ steps: step.branches, rate, location });
            break;
          case 'chance':
            stack.push({ steps: step.steps, rate: rate * step.probability, location });
            break;
          case 'transaction':
            stack.push({ steps: step.steps, rate, location });
            break;
          case 'repeat':
            stack.push({ steps: step.steps, rate: rate * step.times, location });
        }
      }
    }
  }
  const arrivalsOf = new Map<string, number>();
  for (const [key, rate] of rates) arrivalsOf.set(callees.get(key) ?? '', (arrivalsOf.get(callees.get(key) ?? '') ?? 0) + rate);
  return new Map(
    [...rates].flatMap(([key, rate]): [string, Traffic][] => {
      if (Number.isNaN(rate)) return [];
      const callee = callees.get(key) ?? '';
      const total = arrivalsOf.get(callee) ?? rate;
      const share = total > 0 ? Math.min(1, (arrivalRate(callee) ?? total) / total) : 1;
      return [[key, { rate: rate * share, errors: metric(callee, 'errors') }]];
    }),
  );
}

/** Measured shares of the targets of a name, from the arrivals at targets without other callers. NaN for the other targets. */
function measuredShares(call: CallStep, arrivalRate: (component: string) => number | null, architecture: Architecture): readonly number[] {
  const graph = callGraph(architecture);
  const arrivals = call.then.map((step) =>
    step.step === 'call' && graph.callers(step.to).every((id) => id === call.to) ? (arrivalRate(step.to) ?? 0) : NaN,
  );
  const total = arrivals.reduce((sum, each) => sum + each, 0);
  return arrivals.map((each) => (total === 0 ? 0 : each / total));
}

/** Key of an edge by its source, target and mode. */
export function arrowKey(from: string, to: string, mode: string): string {
  return JSON.stringify([from, to, mode]);
}
