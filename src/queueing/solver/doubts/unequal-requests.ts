// The formula of a token bucket refuses all requests equally often, whatever their number of tokens.
import { programFacts } from '../rates/program.js';
import type { SteadyState } from '../rates/steady-state.js';
import { atStep, RARE_FAILURES, type Finding } from './finding.js';

export function unequalRequests({ network, admission }: SteadyState): Finding[] {
  if (network.limiters.length === 0) return [];
  const steps = network.flows.flatMap(({ body }) => programFacts(body).limits);
  const unequal = new Set(steps.flatMap(({ limiter, tokens }) => (tokens === undefined ? [] : limiter)));
  return steps
    .filter((step) => unequal.has(step.limiter) && admission.refusalOf(step).ratio > RARE_FAILURES)
    .map((step) => atStep(step, 'unequal_requests', network.limiters[step.limiter]?.owner));
}
