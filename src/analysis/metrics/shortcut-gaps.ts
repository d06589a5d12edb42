// Removes the values that a shortcut does not know, so that none of them is judged or printed.
import { isMessageTime } from '../../catalogue/contracts/metrics/message-times.js';
import type { ExpectationResult, Figures, Metrics, Results } from '../../catalogue/contracts/metrics/results.js';
import { mapComponent } from '../../catalogue/contracts/metrics/subjects.js';
import { componentOfOwner, type Network, type Omission } from '../../queueing/network/index.js';
import { reachOf } from '../../queueing/network/omission-reach.js';
import { tableOf } from './figures.js';
import { RECOVERY_TIME } from './recoveries.js';
import { isDistorted } from './shortcut-errors.js';
import { rejudge } from '../verdict/judge.js';

/** The reason why a metric is not known. */
type Gap = (kind: 'flows' | 'components' | 'others', subject: string, metric: string) => string | undefined;

export const WAY_OUT = 'shorten the scenario, or lower the load and the replicas in proportion';

export function omissionText({ owner, feature }: Omission): string {
  return `only a full run has ${feature} of ${owner ?? 'the design'}`;
}

export function isLatency(metric: string): boolean {
  return /^(?:mean|p\d+)$/.test(metric) || isMessageTime(metric);
}

/** Removes the values that an omitted part reaches. */
export function withoutOmitted(results: Results, network: Network, omitted: readonly Omission[]): Results {
  const [first] = omitted;
  if (!first) return results;
  const reach = reachOf(network, omitted);
  const called = new Set(network.owners.map(componentOfOwner));
  const gap: Gap = (kind, subject, metric) => {
    // Sums, alerts and plans read the metrics of other components.
    let found = kind === 'components' && called.has(subject) ? reach.owners.get(subject) : first;
    if (kind === 'flows')
      found = (metric === RECOVERY_TIME ? reach.recoveries : reach.flows)[network.flows.findIndex(({ name }) => name === subject)];
    return found && `${omissionText(found)}; ${WAY_OUT}`;
  };
  const { stories: _, outages, ...rest } = without(results, gap);
  const known = Object.entries(outages ?? {}).filter(([flow]) => gap('flows', flow, RECOVERY_TIME) === undefined);
  return { ...rest, ...(known.length > 0 && { outages: tableOf(known) }) };
}

const DISTORTED = `the scaled system distorts it; ${WAY_OUT}`;

/** Removes the latencies of a scaled system whose slower cores change them, and their verdicts. */
export function withoutDistorted(results: Results): Results {
  if (!isDistorted(results)) return results;
  const open = (verdict: ExpectationResult): ExpectationResult =>
    isLatency(verdict.metric ?? '') && verdict.value !== null
      ? rejudge(verdict, { type: 'distorted', effect: 'opens', text: DISTORTED, details: { value: null } })
      : verdict;
  return {
    ...without(results, (_, __, metric) => (isLatency(metric) ? DISTORTED : undefined)),
    expectations: results.expectations.map(open),
  };
}

function without(results: Results, gap: Gap): Results {
  const cleared = (metrics: Metrics, kind: Parameters<Gap>[0], subject: string): Metrics =>
    mapped(metrics, (own, name) => {
      const method = own.accuracy === 'simulated' ? gap(kind, subject, name) : undefined;
      return method === undefined ? own : { value: null, ci: null, unit: own.unit, accuracy: own.accuracy, method };
    });
  const within = ({ flows, components, systems, whole }: Figures): Figures => ({
    flows: mapped(flows, (metrics, name) => cleared(metrics, 'flows', name)),
    components: mapped(components, (own, id) => {
      const { resources: _, ownTime: __, poolQueue: ___, ...rest } = own;
      return mapComponent(gap('components', id, 'saturation') === undefined ? own : rest, id, (metrics) =>
        cleared(metrics, 'components', id),
      );
    }),
    ...(systems && { systems: mapped(systems, (own) => ({ ...own, metrics: cleared(own.metrics, 'others', '') })) }),
    whole: cleared(whole, 'others', ''),
  });
  const isKnown = ([key]: readonly [string, unknown]): boolean => {
    const [, kind, subject = '', metric = ''] = /^(\w+)\.(.*)\.(\w+)$/.exec(key) ?? [];
    return gap(kind === 'flows' || kind === 'components' ? kind : 'others', subject, metric) === undefined;
  };
  const { peak, periods, locations, timeline } = results;
  return {
    ...results,
    ...within(results),
    ...(locations && { locations: mapped(locations, (places, flow) => mapped(places, (metrics) => cleared(metrics, 'flows', flow))) }),
    ...(peak && { peak: within(peak) }),
    ...(periods && { periods: periods.map((each) => ({ ...each, ...within(each) })) }),
    timeline: timeline && { ...timeline, series: tableOf(Object.entries(timeline.series).filter(isKnown)) },
  };
}

function mapped<Value>(values: Readonly<Record<string, Value>>, map: (value: Value, name: string) => Value): Record<string, Value> {
  return tableOf(Object.entries(values).map(([name, value]) => [name, map(value, name)]));
}
