// Computes the metrics of a component's endpoints, the named operations that flows call on it. Latency and errors come from the engine,
// which measures the calls of each endpoint at a boundary (a measuring point with an index). `work_share`, the endpoint's part of the
// component's load, is its arrival rate times its mean service time, divided by the sum over all calls.
import { lazy, sum } from '../../../base/index.js';
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import { deriveEstimate, unknownEstimate } from '../../../catalogue/contracts/metrics/estimate.js';
import type { ComponentFigures, MetricValues } from '../../../catalogue/contracts/metrics/results.js';
import { standardKindNamed } from '../../../catalogue/contracts/metrics/units.js';
import { table } from '../../../model/index.js';
import {
  type CollectStep,
  batchCalls,
  childSteps,
  distributionMean,
  type MeasuredEstimate,
  type NetworkMeasurements,
  type ProgramStep,
} from '../../../queueing/network/index.js';
import { callEstimates, declaredMetricsTable, estimatesWithFallback } from './metric-table.js';
import { endpointBoundaries } from '../../compile/mechanisms/endpoint-boundaries.js';

const WORK_SHARE_METHOD = 'share of arrivals × mean service time';

/** Returns a function that gives the metrics of a component's endpoints. It gives undefined for a component without called endpoints. */
export function endpointFigures(
  design: CompiledDesign,
  { boundaries = [] }: NetworkMeasurements,
): (id: string) => ComponentFigures['endpoints'] {
  const { architecture } = design;
  const seconds = lazy(() => secondsPerCall(design));
  const arrivalsAt = (boundary: number): MeasuredEstimate => boundaries[boundary]?.arrivalRate ?? unknownEstimate('no flow calls it');
  return (id) => {
    const own = endpointBoundaries(architecture).get(id);
    if (!own) return undefined;
    const work = [...own.values()].flatMap((boundary) => {
      const each = seconds().get(boundary);
      return each === undefined ? [] : { boundary, seconds: each, arrivals: arrivalsAt(boundary) };
    });
    const loadOf = (some: typeof work): MeasuredEstimate =>
      deriveEstimate(
        WORK_SHARE_METHOD,
        some.map(({ arrivals }) => arrivals),
        (...rates) => sum(some.map((each, index) => each.seconds * (rates[index] ?? 0))),
        { isRising: true },
      );
    const shareOf = (boundary: number): MeasuredEstimate =>
      deriveEstimate(
        WORK_SHARE_METHOD,
        [loadOf(work.filter((each) => each.boundary === boundary)), loadOf(work.filter((each) => each.boundary !== boundary))],
        (load, others) => (load > 0 ? load / (load + others) : 0),
      );
    const endpoints = table<MetricValues>();
    for (const [name, boundary] of own) {
      if (name === null) continue;
      const estimates = estimatesWithFallback({ work_share: shareOf(boundary) }, callEstimates(boundaries[boundary]));
      endpoints[name] = declaredMetricsTable(standardKindNamed(architecture, 'call')?.metrics ?? [], estimates, architecture);
    }
    return endpoints;
  };
}

/** The service time that a call causes at its callee, by boundary. The variants of a call that fail before their work do not count. */
function secondsPerCall({ network, builder }: CompiledDesign): Map<number, number> {
  const seconds = new Map<number, number>();
  const steps = new Set<ProgramStep>(network.flows.map(({ body }) => body));
  // The loop also visits the steps that it adds.
  for (const step of steps) {
    for (const child of step.do === 'collect' ? usualCall(step) : childSteps(step)) steps.add(child);
    if (step.do !== 'call' || step.boundary === undefined) continue;
    const own = workAt(builder.stations(network.owners[step.owner] ?? ''), step.body);
    seconds.set(step.boundary, Math.max(own, seconds.get(step.boundary) ?? 0));
  }
  return seconds;
}

/** Returns the call for the most frequent size of a batch. */
function usualCall(collect: CollectStep): ProgramStep[] {
  const [usual] = batchCalls(collect).toSorted((one, other) => other.probability - one.probability);
  return usual ? [usual.step] : [];
}

/** Returns the mean service time that a step needs at some stations (queues with servers), without its calls to other components. */
function workAt(stations: readonly number[], step: ProgramStep): number {
  if (step.do === 'serve') return stations.includes(step.station) ? distributionMean(step.time) : 0;
  if (step.do === 'call' && step.from !== undefined) return 0;
  if (step.do === 'choose') return sum(step.choices.map((each) => each.probability * workAt(stations, each.step)));
  return (step.do === 'repeat' ? step.times : 1) * sum(childSteps(step).map((each) => workAt(stations, each)));
}
