import { sum } from '../../../base/index.js';
import { at, deep, ensure, entries, list, number, text } from '../data.js';
import { externalService, isPublicHost } from '../external-services.js';
import type { Document } from '../input/disk.js';
import { classified, isSource, softwareOf } from '../kinds.js';
import { leaveOut, newComponent, set, type Call, type Component, type Notes, type System } from '../system.js';
import { duration } from '../words.js';
import { attributesOf } from './spans.js';

interface Sample {
  /** Empty for the result of a query such as `rate(…)`. */
  readonly name: string;
  readonly labels: ReadonlyMap<string, string>;
  readonly value: number;
  /** Time of the scrape, in seconds. */
  readonly time?: number | undefined;
  readonly line?: number;
}

const REQUESTS = /^$|(?:service_graph_request|istio_requests)(?:_total)?$/;
const LATENCY = /(?:service_graph_request_server(?:_seconds)?|istio_request_duration_(?:milli)?seconds)_(?:sum|count)$/;
const MESH = /^(?:istio-(?:policy|telemetry|pilot)|istiod|PassthroughCluster|BlackHoleCluster)$/;

/** Reads the metrics of a service graph or of Istio, and Jaeger's dependencies. */
export function readServiceGraph(documents: readonly Document[], notes: Notes): System {
  const samples = documents.flatMap(({ path, value }) => {
    const all = samplesOf(value).filter(
      (sample) => Number.isFinite(sample.value) && (REQUESTS.test(sample.name) || LATENCY.test(sample.name)),
    );
    const labelled = all.filter((sample) => endOf(sample, 'server', 'destination') !== '');
    if (all.length === 0)
      leaveOut(notes, `${path} has neither traces_service_graph_request_total nor istio_requests_total`, 'export one of them');
    else if (labelled.length === 0) {
      leaveOut(
        notes,
        'the requests lack the labels source_workload and destination_workload, or client and server',
        'export the metric with them',
        `${path}:${all[0]?.line ?? 1}`,
      );
    }
    return labelled.filter(
      ({ labels }) =>
        !['source_workload', 'destination_workload', 'destination_service_name'].some((key) => MESH.test(labels.get(key) ?? '')),
    );
  });
  const { values, period } = increases(samples);
  const components = new Map<string, Component>();
  const named = (name: string, isDatabase: boolean): Component =>
    ensure(components, name, () =>
      name === ''
        ? newComponent('clients', 'users', 'callers outside of the graph')
        : !isDatabase && isPublicHost(name)
          ? { ...externalService(name, 'service graph'), knownBy: 'telemetry' as const }
          : {
              ...classified(name, 'service graph', isDatabase ? (softwareOf(name) ?? { kind: 'sql_database' }) : undefined),
              knownBy: 'telemetry' as const,
            },
    );
  const edges = [
    ...Map.groupBy(values, (sample) => `${endOf(sample, 'client', 'source')}\n${endOf(sample, 'server', 'destination')}`),
  ].flatMap(([ends, all]) => {
    // Both proxies of a mesh report each request.
    const atServer = all.filter(({ labels }) => labels.get('reporter') === 'destination');
    const own = atServer.length > 0 ? atServer : all;
    const total = (pattern: RegExp): number =>
      sum(
        own.filter(({ name }) => pattern.test(name)).map(({ name, value }) => (name.endsWith('milliseconds_sum') ? value / 1000 : value)),
      );
    const [client = '', server = ''] = ends.split('\n');
    const type = own[0]?.labels.get('connection_type');
    const count = total(REQUESTS);
    if (count <= 0 || client === server) return [];
    const async =
      type === 'messaging_system' || [...(own[0]?.labels ?? [])].some(([key, value]) => /messaging.system/.test(key) && value !== '');
    const from = named(client === 'user' && type === 'virtual_node' ? '' : client, false);
    const call: Call = {
      from,
      to: named(server, type === 'database'),
      count,
      async,
      note: async ? 'through a broker that the metrics do not name' : undefined,
    };
    return [{ call, count, busy: (count * total(/_sum$/)) / total(/_count$/) }];
  });
  const outgoing = Map.groupBy(
    edges.filter(({ call }) => call.async !== true),
    ({ call }) => call.from,
  );
  for (const [component, incoming] of Map.groupBy(edges, ({ call }) => call.to)) {
    const own = sum(incoming.map(({ busy }) => busy)) - sum(outgoing.get(component)?.map(({ busy }) => busy) ?? []);
    if (!(own > 0) || !Number.isFinite(own) || isSource(component)) continue;
    component.meanTime = own / sum(incoming.map(({ count }) => count));
    set(component, 'time', duration(component.meanTime), 'measured: mean latency without that of its calls');
  }
  return { components: [...components.values()], calls: edges.map(({ call }) => call), period, observed: true };
}

function endOf({ labels }: Sample, graph: string, istio: string): string {
  const keys = [graph, ...['canonical_service', 'app', 'workload', 'service_name'].map((key) => `${istio}_${key}`)];
  return keys.map((key) => labels.get(key) ?? '').find((name) => name !== '' && name !== 'unknown') ?? '';
}

/** Scrapes at several times give the increase of each counter in a known period. A single scrape gives only totals. */
function increases(samples: readonly Sample[]): { values: readonly Sample[]; period: number | undefined } {
  const series = [...Map.groupBy(samples, ({ name, labels }) => name + JSON.stringify([...labels])).values()].map((each) =>
    each.sort((a, b) => (a.time ?? 0) - (b.time ?? 0)),
  );
  const reduced = (valueOf: (values: number[]) => number): Sample[] =>
    series.flatMap((each) => each.slice(0, 1).map((first) => ({ ...first, value: valueOf(each.map(({ value }) => value)) })));
  if (samples.length > 0 && samples.every(({ name }) => name === ''))
    return { values: reduced((values) => sum(values) / values.length), period: 1 };
  const period = series.reduce((longest, each) => Math.max(longest, (each.at(-1)?.time ?? 0) - (each[0]?.time ?? Infinity)), 0);
  if (period === 0) return { values: samples, period: undefined };
  // A counter that falls was reset.
  const increase = (value: number, before = value): number => (value < before ? value : value - before);
  return { values: reduced((values) => sum(values.map((value, index) => increase(value, values[index - 1])))), period };
}

function samplesOf(document: unknown): Sample[] {
  if (typeof document === 'string') return document.split('\n').flatMap(textSample);
  const queried = list(document, 'data', 'result').flatMap((series) => {
    const labels = new Map(entries(series, 'metric').map(([key, value]) => [key, text(value)]));
    const points = at(series, 'value') ? [at(series, 'value')] : list(series, 'values');
    return points.map((point) => ({
      name: labels.get('__name__') ?? '',
      labels,
      time: number(list(point)[0]),
      value: number(list(point)[1]) ?? NaN,
    }));
  });
  const otlp = deep(at(document, 'resourceMetrics'), 'metrics').flatMap((metric) =>
    deep(metric, 'dataPoints').flatMap((point) => {
      const isDelta = /^1$|DELTA/.test(text(deep(metric, 'aggregationTemporality')[0]));
      const common = {
        labels: attributesOf(at(point, 'attributes')),
        time: isDelta ? undefined : (number(point, 'timeUnixNano') ?? 0) / 1e9,
      };
      const name = text(metric, 'name');
      return [
        { ...common, name, value: number(point, 'asInt') ?? number(point, 'asDouble') ?? NaN },
        {
          ...common,
          name: `${name}_sum`,
          value: (number(point, 'sum') ?? NaN) / (text(metric, 'unit') === 'ms' && !name.endsWith('milliseconds') ? 1000 : 1),
        },
        { ...common, name: `${name}_count`, value: number(point, 'count') ?? NaN },
      ];
    }),
  );
  const dependencies = list(at(document, 'data') ?? document).map((link) => ({
    name: 'service_graph_request',
    labels: new Map([
      ['client', text(link, 'parent')],
      ['server', text(link, 'child')],
    ]),
    value: number(link, 'callCount') ?? NaN,
  }));
  return [...queried, ...otlp, ...dependencies];
}

/** A line in the text format of Prometheus. */
function textSample(line: string, index: number): Sample[] {
  const [, name, labels = '', value, time] = /^([\w:]+)(?:\{(.*)\})? +([\d.e+-]+)(?: +([\d.]+))?/i.exec(line.replace(/ # \{.*/, '')) ?? [];
  if (name === undefined || !(REQUESTS.test(name) || LATENCY.test(name))) return [];
  const pairs = [...labels.matchAll(/\b(\w+)="((?:\\.|[^"\\])*)"/g)].map(
    ([, key = '', inner = '']) => [key, inner.replace(/\\(.)/g, '$1')] as const,
  );
  // Prometheus counts milliseconds, OpenMetrics seconds.
  const seconds = time === undefined ? undefined : Number(time) / (Number(time) > 1e11 ? 1000 : 1);
  return [{ name, labels: new Map(pairs), value: Number(value), time: seconds, line: index + 1 }];
}
