// The measured values of the traced flows, and the facts with which a summary begins.
import { percent, sum } from '../../../base/index.js';
import { callsIn, type Component, type Route } from '../system.js';
import { duration } from '../words.js';
import { meanOf } from './times.js';

/** A smaller share of failures does not lead a summary. */
const FEW = 0.01;
const MOST = 3;

export const TRACED_HEADING = 'In the traces';

/** Requests per second, the share of them that fails, and the latency of the others in seconds. Null for a value that is not known. */
export type FlowValues = Readonly<Record<'rate' | 'errors' | 'mean' | 'p99', number | null>>;

export interface TracedFlow {
  readonly flow: string;
  /** The number of traces of the flow. */
  readonly traces: number;
  /** Its share of all requests. */
  readonly share: number;
  /** The values in the traces: requests per second, the share that fails, and latencies in seconds. Null is not known. */
  readonly measured: FlowValues;
}

export interface Traced {
  readonly flows: readonly TracedFlow[];
  /** The failing routes and the slowest dependency. */
  readonly headlines: readonly string[];
}

/** `routes` has the route of each flow by its name in the design. */
export function tracedOf(routes: ReadonlyMap<string, Route>, period: number | undefined, nameOf: (component: Component) => string): Traced {
  const total = sum([...routes.values()].map(({ count }) => count));
  const flows = [...routes].map(([flow, { traces, count, errors, latency }]) => ({
    flow,
    traces,
    share: count / total,
    measured: { rate: period === undefined ? null : count / period, errors, mean: latency?.mean ?? null, p99: latency?.p99 ?? null },
  }));
  const parts = [...routes].flatMap(([flow, route]) => partsOf(flow, route, nameOf));
  const failing = [...routes]
    .filter(([, { errors }]) => errors >= FEW)
    .sort(([, a], [, b]) => b.errors * b.count - a.errors * a.count)
    .map(([flow, { errors, traces }]) => {
      const [origin] = parts.filter((each) => each.flow === flow && each.isFatal).sort((a, b) => b.failed - a.failed);
      return `${flow} fails in ${Math.round(errors * traces)} of ${traces} traces${origin ? `, mostly at ${origin.name}` : ''}.`;
    });
  const hidden = parts
    .filter(({ route, failed, calls }) => route.errors < FEW && failed >= FEW * calls)
    .sort((a, b) => b.failed - a.failed)
    .map(({ flow, name, failed, calls }) => `${failed} of ${calls} calls of ${name} fail in ${flow}, which still answers.`);
  const slowest = parts
    .filter(({ route, time, isEntry }) => !isEntry && time > 0 && route.latency)
    .sort((a, b) => b.time * b.route.count - a.time * a.route.count)
    .slice(0, 1)
    .map(({ flow, name, time, route }) => {
      const share = percent(Math.min(1, time / (route.latency?.mean ?? time)));
      return `The slowest dependency is ${name}: ${duration(time)} of each request of ${flow}, or ${share}.`;
    });
  return { flows, headlines: [...[...failing, ...hidden].slice(0, MOST), ...slowest] };
}

/** The calls of one component in one route. */
interface Part {
  readonly flow: string;
  readonly route: Route;
  readonly name: string;
  readonly isEntry: boolean;
  readonly isFatal: boolean;
  readonly calls: number;
  readonly failed: number;
  /** The mean time for which a request waits for it and its network. */
  readonly time: number;
}

function partsOf(flow: string, route: Route, nameOf: (component: Component) => string): Part[] {
  const all = [...callsIn(route.entry.to, [route.entry])];
  const background = new Set(all.flatMap(({ from, step }) => (step.async ? [...callsIn(from, [step])].map((each) => each.step) : [])));
  const caught = new Set(all.flatMap(({ from, step }) => (step.isOptional ? [...callsIn(from, [step])].map((each) => each.step) : [])));
  const traced = all.flatMap((each) => (each.step.spans ? { ...each, ...each.step.spans } : []));
  return [...Map.groupBy(traced, ({ to }) => to)].map(([to, own]) => ({
    flow,
    route,
    name: nameOf(to),
    isEntry: to === route.entry.to,
    isFatal: own.some(({ step }) => step.errors !== undefined && !caught.has(step)),
    calls: sum(own.map(({ count }) => count)),
    failed: sum(own.map(({ failed }) => failed)),
    time: sum(
      own.map(({ step, times, width, ownTimes, transits }) =>
        background.has(step) ? 0 : (times / width) * (meanOf(ownTimes) + meanOf(transits)),
      ),
    ),
  }));
}
