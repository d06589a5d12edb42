// Groups the traced calls of a component into endpoints, each with one time.
import { takeEndpointName } from '../../../analysis/measure/index.js';
import type { CallStep, Spans } from '../system.js';
import { snakeCase } from '../words.js';
import { meanOf, percentile } from './times.js';

/** Calls share a time when it changes their own by less than the first share, or the latency of their flow by less than the second. */
const SIMILAR = 0.08;
const NEGLIGIBLE = 0.01;
/** The same for their p99, in both cases. */
const SIMILAR_TAIL = 0.25;

/** A traced call in a flow. */
export interface Use {
  readonly step: CallStep;
  readonly spans: Spans;
  readonly flow: string;
  readonly misfits: readonly number[];
  /** Calls per second. */
  readonly rate: number;
  /** The mean latency of its flow for each of these calls in a request. */
  readonly latency: number;
  /** The own times, without the assumed calls. */
  readonly times: readonly number[];
}

export interface Endpoint {
  readonly name: string;
  readonly operation: string | undefined;
  readonly uses: Use[];
}

/** The most used endpoint comes first. Calls with one name and different times get the name of their flow too. */
export function endpointsOf(uses: readonly Use[]): Endpoint[] {
  const taken = new Set<string>();
  const ranked = uses.toSorted((a, b) => b.times.length - a.times.length);
  return [...Map.groupBy(ranked, ({ step, spans }) => `${step.operation ?? ''} ${spans.endpoint}`).values()].flatMap((alike) => {
    const found: (Endpoint & { readonly mean: number; readonly p99: number })[] = [];
    for (const use of alike) {
      const { operation } = use.step;
      const mean = meanOf(use.times);
      const p99 = percentile(use.times, 0.99);
      const same = found.find(
        (each) =>
          Math.abs(each.mean - mean) <= Math.max(SIMILAR * mean, NEGLIGIBLE * use.latency) &&
          Math.abs(each.p99 - p99) <= SIMILAR_TAIL * Math.max(p99, use.latency),
      );
      same?.uses.push(use);
      if (same) continue;
      const name = takeEndpointName(taken, wordOf(use.spans.endpoint), wordOf(use.flow), operation);
      found.push({ name, operation, mean, p99, uses: [use] });
    }
    return found;
  });
}

/** The method of an RPC stands without its package and service. */
function wordOf(title: string): string {
  const words = snakeCase(title.replace(/^\/?[\w.]+\.\w+\/(?=\w+$)/, ''));
  return words.slice(0, 32).replace(/_$/, '').replace(/^\d/, '_$&') || 'request';
}
