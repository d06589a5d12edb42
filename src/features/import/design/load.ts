import { dropRuntimeDefaults } from '../evidence/runtimes.js';
import { isPartitionedLog } from '../engines.js';
import { percent, sum } from '../../../base/index.js';
import { isExternal, isProgram } from '../kinds.js';
import { assumed, callsIn, numberOf, set, type Call, type Component, type Evidence, type Notes, type Step } from '../system.js';
import { setTracedTimes } from '../telemetry/traced-times.js';
import { duration, rounded } from '../words.js';
import type { Flow } from './flows.js';

/** Assumed values keep the utilisation below this, so that an assumption causes no overload. */
const MAX_UTILISATION = 0.3;
/** Candidates for an unknown rate, per second. */
const RATES = [10, 5, 2, 1, 0.5, 0.2, 0.1, 0.01];

/** About the default response time of most kinds, and of the slow ones, in seconds. */
const CALL_TIME = 0.005;
const CALL_TIMES: Readonly<Record<string, number>> = { object_storage: 0.1, external_service: 0.2, function: 0.1 };

/** The share of each flow in the requests of its source. A flow without observations counts as one request. */
export function sharesOf(flows: readonly Flow[]): Map<Flow, number> {
  const weight = ({ count }: Flow): number => count || 1;
  return new Map(
    [...Map.groupBy(flows, ({ source }) => source).values()].flatMap((own) => {
      const total = sum(own.map(weight));
      return own.map((flow) => [flow, weight(flow) / total] as const);
    }),
  );
}

/** The shares of the flows of one source, in hundredths of a percent that add up. The largest takes the rounding error, up to a tenth of itself. */
export function roundedShares(flows: readonly Flow[]): Map<Flow, number> {
  const shares = [...sharesOf(flows)]
    .sort(([a], [b]) => b.count - a.count)
    .map(([flow, share]): [Flow, number] => [flow, Math.max(1, Math.round(share * 10_000))]);
  let error = 10_000 - sum(shares.map(([, share]) => share));
  while (error !== 0 && (error > 0 || shares.some(([, share]) => share > 1))) {
    for (const entry of shares) {
      const part = Math.sign(error) * Math.min(Math.abs(error), Math.ceil((error > 0 ? entry[1] : entry[1] - 1) / 10));
      entry[1] += part;
      error -= part;
    }
  }
  return new Map(shares);
}

/** Sets the rates of all users, the traced times, and the concurrency that measured times need. `period` is the time in which the flows were counted. */
export function setLoad(components: readonly Component[], flows: readonly Flow[], period: number | undefined, notes: Notes): void {
  const counts = new Map(
    [...Map.groupBy(flows, ({ source }) => source)].map(([source, own]) => [source, sum(own.map(({ count }) => count))]),
  );
  const measured = (source: Component): number | undefined =>
    period !== undefined && counts.get(source) ? (counts.get(source) ?? 0) / period : undefined;
  const ratesAt = (rateOf: (source: Component) => number): Map<Component, number> => {
    const rates = new Map<Component, number>();
    for (const [{ source, steps }, share] of sharesOf(flows)) {
      for (const { to, times } of source.kind === 'users' ? callsIn(source, steps) : [])
        rates.set(to, (rates.get(to) ?? 0) + rateOf(source) * share * times);
    }
    return rates;
  };
  const perUnit = [...ratesAt((source) => Number(measured(source) === undefined))];
  const waits = waitsOf(flows);
  const hasObservations = flows.some(({ count }) => count > 0);
  const fitting =
    RATES.find((rate) =>
      perUnit.every(([component, calls]) => rate * calls * (demandOf(component) + (waits.get(component) ?? 0)) <= MAX_UTILISATION),
    ) ?? 0.001;
  // Traffic that the telemetry does not show is rare.
  const rateOf = (source: Component): number => measured(source) ?? (hasObservations && !counts.get(source) ? fitting / 100 : fitting);
  // Traces that do not state their sampling can be any share of the requests, so their rate is only a lower bound.
  const isSamplingKnown = flows.every(({ route }) => route?.statesSampling ?? true);
  const evidenceFor = (source: Component, origin: string): Evidence => {
    if (measured(source) === undefined) return assumed();
    return isSamplingKnown ? origin : assumed(origin);
  };
  for (const source of components.filter(({ kind }) => kind === 'users')) {
    const rate = rateOf(source);
    set(source, 'rate', rate < 1 ? `${rounded(rate * 60)}/min` : `${rounded(rate)}/s`, evidenceFor(source, originOf(flows, period ?? 0)));
    if (measured(source) === undefined) notes.questions.add('load', 'How many requests arrive? The `rate` of the users is assumed.');
  }
  for (const job of components.filter(({ kind, properties }) => kind === 'schedule' && !properties.has('every'))) {
    const rate = measured(job);
    set(
      job,
      'every',
      rate === undefined ? '1h' : duration(Number((1 / rate).toPrecision(2))),
      evidenceFor(job, `traced in ${duration(period ?? 0)}`),
    );
  }
  const rated = [...sharesOf(flows)].map(([flow, share]) => ({ ...flow, rate: share * rateOf(flow.source) }));
  const traced = setTracedTimes(rated, notes);
  for (const [component, rate] of ratesAt(rateOf)) {
    const { meanTime, properties, kind } = component;
    if (traced.has(component) || meanTime !== undefined) dropRuntimeDefaults(component);
    if (isExternal(component) || traced.has(component)) continue;
    if (meanTime === undefined && isProgram(component))
      notes.questions.add(
        'load',
        'How long does each service take? Without `time`, the default of its kind applies. Traces give measured times.',
      );
    if (meanTime === undefined && rate * demandOf(component) <= MAX_UTILISATION) continue;
    // A measured time already contains the effect of a CPU limit.
    properties.delete('cpu_share');
    const needed = Math.ceil((rate * (meanTime ?? typicalTime(component))) / replicasOf(component) / MAX_UTILISATION);
    if (needed > 1 && !/^(?:function|load_balancer|api_gateway|object_storage|cdn|waf|dns)$/.test(kind)) {
      dropRuntimeDefaults(component);
      set(component, 'concurrency', Math.min(1e6, Math.max(16, 2 ** Math.ceil(Math.log2(needed)))), assumed('enough for the load'));
    }
  }
}

/** The evidence for a measured rate. */
function originOf(flows: readonly Flow[], period: number): string {
  const routes = flows.flatMap(({ route }) => route ?? []);
  if (routes.length === 0) return 'measured';
  const sample = sum(routes.map(({ traces }) => traces)) / sum(routes.map(({ count }) => count));
  const sampling = routes.every(({ statesSampling }) => statesSampling)
    ? `the traces are ${percent(sample)} of the requests`
    : 'divide by the sampling ratio';
  const burstTime = routes[0]?.burstTime;
  const bursts = burstTime === undefined ? '' : `, but 90% came in bursts of ${duration(burstTime)} together, so the peak is far higher`;
  return `traced in ${duration(period)}${bursts}; ${sampling}`;
}

/** The time for which each worker waits for its own calls in one message, divided by its replicas. */
function waitsOf(flows: readonly Flow[]): Map<Component, number> {
  const waits = new Map<Component, number>();
  const timeOf = (steps: readonly Step[]): number =>
    sum(
      steps.map((step) => {
        if ('block' in step) return step.times * timeOf(step.steps);
        const inner = timeOf(step.steps);
        if (step.to.kind === 'worker' && step.to.meanTime === undefined)
          waits.set(step.to, Math.max(waits.get(step.to) ?? 0, inner / replicasOf(step.to)));
        return step.async ? 0 : inner + (step.to.meanTime ?? CALL_TIMES[step.to.kind] ?? CALL_TIME);
      }),
    );
  for (const { steps } of flows) timeOf(steps);
  return waits;
}

/** Gives a log without a stated number of partitions one for each consumer. The default of one would leave the others idle. */
export function setPartitions(calls: readonly Call[]): void {
  for (const [queue, deliveries] of Map.groupBy(calls, ({ from }) => from)) {
    const consumers = Math.max(...deliveries.map(({ to }) => replicasOf(to) * consumersOf(to)));
    if (isPartitionedLog(queue) && consumers > 1 && !queue.properties.has('partitions'))
      set(queue, 'partitions', Math.min(100_000, consumers), assumed('one for each consumer'));
  }
}

function consumersOf(component: Component): number {
  const counts = component.kind === 'worker' ? ['workers', 'threads'].flatMap((name) => numberOf(component, name) ?? []) : [];
  return counts.length > 0 ? counts.reduce((a, b) => a * b) : (numberOf(component, 'concurrency') ?? 1);
}

function replicasOf(component: Component): number {
  return isProgram(component) ? (numberOf(component, 'replicas') ?? 1) : 1;
}

/** About the default service time of a kind, divided by its default concurrency. */
function typicalTime({ kind }: Component): number {
  if (kind === 'worker' || kind === 'identity_provider') return 0.03;
  return kind === 'app_server' ? 0.003 : 0.0005;
}

/** The utilisation that one request per second causes, at the limits that the sources state. */
function demandOf(component: Component): number {
  const limits = ['read_capacity', 'write_capacity']
    .map((name) => component.properties.get(name)?.value)
    .filter((value) => typeof value === 'string');
  if (limits.length > 0) return 1 / Math.min(...limits.map(parseFloat));
  if (component.kind === 'function') return (component.meanTime ?? 0.5) / (numberOf(component, 'concurrency_limit') ?? 1000);
  return component.meanTime === undefined ? typicalTime(component) / replicasOf(component) / (numberOf(component, 'cpu_share') ?? 1) : 0;
}
