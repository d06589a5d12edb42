// Explains why the throughput of a component exceeds the upper limit of an expectation: it lists the callers that send most of the calls.
// Each source has its flow (the type of request), its rate, and its route, such as a cache miss or a fan-out.
import { sumBy } from '../../../base/index.js';
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import type { Figures } from '../../../catalogue/contracts/metrics/results.js';
import type { CallSource, VerdictCause } from '../../../catalogue/contracts/scenarios/cause.js';
import { calledName, systemAt, type Expectation } from '../../../model/index.js';
import { ratesInRun } from '../../measure/call-rates.js';
import type { CauseObservation } from './observation.js';
import { routeToCall } from './route.js';

/** Most sources that a cause names. */
const MAX_SOURCES = 3;
/** Least share of the calls for a source after the first one. */
const MIN_SOURCE_SHARE = 0.1;

/**
 * The largest sources of the calls that enter a component, an endpoint or a system. Undefined for a flow and for users, whose rate the
 * design states.
 */
export function callsCause(
  { subject, subjectKind, endpoint }: Expectation,
  figures: Figures,
  observation: CauseObservation,
): VerdictCause | undefined {
  if (subject === null || subjectKind === 'flow') return undefined;
  const { architecture } = observation.compiled;
  const members = systemAt(architecture, subject)?.members;
  const { attempted } = ratesInRun(observation.compiled, observation.measurements, observation.offered, observation.experiment);
  const calls = (members ?? [subject])
    .flatMap((id) => (callsByCallee(architecture).get(id) ?? []).map((row, index) => ({ row, rate: attempted[id]?.[index] ?? 0 })))
    .filter(
      ({ row, rate }) => rate > 0 && !members?.includes(row.call.from) && (endpoint === undefined || calledName(row.call) === endpoint),
    )
    .map(({ row: { call, flow }, rate }) => {
      const route = routeToCall((each) => each === call, [flow], [], { architecture, figures });
      return { flow: flow.name, caller: call.from, rate, ...(route && { route }) };
    });
  const total = sumBy(calls, ({ rate }) => rate);
  const sources = [...Map.groupBy(calls, ({ flow, caller, route }) => JSON.stringify([flow, caller, route])).values()]
    .flatMap((same): CallSource[] => same.slice(0, 1).map((first) => ({ ...first, rate: sumBy(same, ({ rate }) => rate) })))
    .sort((a, b) => b.rate - a.rate)
    .filter(({ rate }, index) => index === 0 || (index < MAX_SOURCES && rate >= MIN_SOURCE_SHARE * total))
    .map((source) => withLookups(source, figures));
  return sources.length > 0 ? { type: 'calls', component: subject, sources } : undefined;
}

/** Adds the lookup rate of the cache whose misses cause the calls of a source. */
function withLookups(source: CallSource, { components }: Figures): CallSource {
  const lookups = source.route?.miss ? (components[source.route.miss.cache]?.metrics.throughput?.value ?? null) : null;
  return lookups === null ? source : { ...source, lookups };
}
