// The series of the exported dashboards and rules, as Prometheus text and as OTLP.
import { encoded, timestamp, type Attributes } from './otlp.js';
import type { Entry, Service } from './service.js';
import { now } from './time.js';

const DURATIONS = 'http_server_request_duration_seconds';
const REQUESTS = 'http_server_requests_total';
const GAUGES = {
  utilisation: 'component_utilisation_ratio',
  waiting: 'component_queue_length',
  lag: 'component_lag_messages',
  oldest: 'component_oldest_message_age_seconds',
};

/** From 1 ms to 70 s. */
const BOUNDS = [1000, 100, 10, 1, 0.1].flatMap((divisor) => [1, 1.5, 2, 3, 5, 7].map((step) => step / divisor));
const CUMULATIVE = 2;

interface Histogram {
  readonly labels: Attributes;
  readonly buckets: number[];
  count: number;
  sum: number;
}

export class Metrics {
  private readonly bounds: readonly number[];
  private readonly histograms = new Map<string, Histogram>();
  private readonly gauges = new Map<string, Map<string, number>>();

  constructor(private readonly service: Service) {
    this.bounds = [...new Set([...BOUNDS, ...service.limits])].sort((a, b) => a - b);
    // A rate needs a sample before the first request.
    for (const entry of service.entries) for (const status of [200, 500]) this.histogram(entry, status);
  }

  count(entry: Entry, status: number, seconds: number): void {
    const histogram = this.histogram(entry, status);
    const bucket = this.bounds.findLastIndex((bound) => bound < seconds) + 1;
    histogram.buckets[bucket] = (histogram.buckets[bucket] ?? 0) + 1;
    histogram.count++;
    histogram.sum += seconds;
  }

  set(gauge: keyof typeof GAUGES, component: string, value: number): void {
    this.gauges.set(GAUGES[gauge], new Map(this.gauges.get(GAUGES[gauge])).set(component, value));
  }

  text(): string {
    const all = [...this.histograms.values()];
    const lines = [
      `# TYPE ${REQUESTS} counter`,
      ...all.map(({ labels, count }) => line(REQUESTS, labels, count)),
      `# TYPE ${DURATIONS} histogram`,
    ];
    for (const { labels, buckets, count, sum } of all) {
      let total = 0;
      lines.push(
        ...buckets.map((each, index) => line(`${DURATIONS}_bucket`, { ...labels, le: this.bounds[index] ?? '+Inf' }, (total += each))),
      );
      lines.push(line(`${DURATIONS}_sum`, labels, sum), line(`${DURATIONS}_count`, labels, count));
    }
    for (const [name, values] of this.gauges)
      lines.push(`# TYPE ${name} gauge`, ...[...values].map(([component, value]) => line(name, { component }, value)));
    return `${lines.join('\n')}\n`;
  }

  otlp(resource: object): string {
    const point = (labels: Attributes): object => ({
      attributes: encoded(labels),
      startTimeUnixNano: timestamp(0),
      timeUnixNano: timestamp(now()),
    });
    const all = [...this.histograms.values()];
    const counts = all.map(({ labels, count }) => ({ ...point(labels), asDouble: count }));
    const durations = all.map(({ labels, buckets, count, sum }) => ({
      ...point(labels),
      count,
      sum,
      bucketCounts: buckets,
      explicitBounds: this.bounds,
    }));
    const metrics = [
      { name: REQUESTS, sum: { aggregationTemporality: CUMULATIVE, isMonotonic: true, dataPoints: counts } },
      { name: DURATIONS, histogram: { aggregationTemporality: CUMULATIVE, dataPoints: durations } },
      ...[...this.gauges].map(([name, values]) => ({
        name,
        gauge: { dataPoints: [...values].map(([component, asDouble]) => ({ ...point({ component }), asDouble })) },
      })),
    ];
    return JSON.stringify({ resourceMetrics: [{ resource, scopeMetrics: [{ scope: { name: 'stand-in' }, metrics }] }] });
  }

  private histogram({ isFirst, flow, method, path, endpoint, trigger }: Entry, status: number): Histogram {
    const labels = {
      component: this.service.id,
      // The rules add up all series of a flow, so only its first program has the label.
      ...(isFirst && { flow }),
      ...(isFirst && trigger === undefined && { http_request_method: method ?? 'GET', http_route: path }),
      ...(endpoint !== undefined && { operation: endpoint }),
      http_response_status_code: status,
      outcome: status === 200 ? 'success' : 'error',
    };
    const key = JSON.stringify(labels);
    const histogram = this.histograms.get(key) ?? { labels, buckets: [0, ...this.bounds.map(() => 0)], count: 0, sum: 0 };
    this.histograms.set(key, histogram);
    return histogram;
  }
}

function line(name: string, labels: Attributes, value: number): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}=${JSON.stringify(String(text))}`);
  return `${name}{${pairs.join(',')}} ${value}`;
}
