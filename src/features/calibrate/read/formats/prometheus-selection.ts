// Selects the series of Prometheus that show the load of a design, and counts the requests of the others.
import { sum, sumBy } from '../../../../base/index.js';
import { unique } from '../../../import/data.js';
import type { Exclusion } from '../../measurements.js';
import type { Tally } from '../format.js';
import { methodOf } from '../names.js';
import type { Reading } from '../periods/readings.js';
import { isRefusal } from '../../../import/telemetry/status.js';
import { isForeignCounter, labelOf, METHOD, readingsOf, routeIn, serviceOf, statusOf, type TimeSeries } from './prometheus-metrics.js';

export interface Hinted extends TimeSeries {
  readonly hint: string;
}

/** The label by which the servers of a redundant Prometheus differ. Each has all requests. */
const REPLICA = /^(?:prometheus_replica|__replica__)$/;
/** Labels that describe a request or its caller. */
const OF_REQUEST = /^(?:source_|client|le$|__name__$)/;
/** Excluded requests distort times that contain a larger share of them. */
const FEW = 0.05;

/** Several metrics of a service can count the same requests. HAProxy counts them in a frontend and in a backend. */
function requestsOf(readings: readonly Reading[]): number {
  const counters = readings.filter(({ fields }) => fields.includes('requests'));
  const totals = counters.filter(({ subjects }) => subjects[0]?.type === 'total');
  const growth = ({ points, isCounter }: Reading): number =>
    sum(
      points.slice(1).map(([time, value], index) => {
        const [from, before] = points[index] ?? [time, value];
        return isCounter ? value - (value < before ? 0 : before) : value * (time - from);
      }),
    );
  const services = Map.groupBy(totals.length > 0 ? totals : counters, ({ subjects }) => JSON.stringify(subjects[0]));
  return sumBy([...services.values()], (own) =>
    Math.max(...[...Map.groupBy(own, ({ metric }) => metric).values()].map((same) => sumBy(same, growth))),
  );
}

/** The copies that further servers of Prometheus have of a series. The copy with the most points stays. */
function copiesIn(all: readonly Hinted[]): Set<Hinted> {
  const replicated = all.filter(({ labels }) => [...labels.keys()].some((label) => REPLICA.test(label)));
  const keyOf = ({ hint, labels }: Hinted): string => JSON.stringify([hint, [...labels].filter(([label]) => !REPLICA.test(label))]);
  return new Set(
    [...Map.groupBy(replicated, keyOf).values()].flatMap((own) => own.toSorted((a, b) => b.points.length - a.points.length).slice(1)),
  );
}

function exclusionOf(series: Hinted, tally: Tally): Exclusion | undefined {
  if ([...series.labels].some(([label, value]) => tally.isIgnored(label, value))) return 'ignored';
  // Both proxies of a mesh report each request.
  if (series.labels.get('reporter') === 'source') return 'outgoing';
  const isOfExporter = /^(?:stats?|prometheus|metrics|exporter)$/.test(labelOf(series, ['proxy', 'backend', 'frontend']));
  const path = labelOf(series, ['grpc_service', 'rpc_service']) || routeIn(series);
  if (isOfExporter || tally.isMonitoring(methodOf(labelOf(series, METHOD)), path)) return 'monitoring';
  return isRefusal(statusOf(series) ?? 200) ? 'refused' : undefined;
}

/** A route is one subject, also when only some of its metrics have the method. */
function withSameRoutes(all: readonly Hinted[]): Hinted[] {
  const bare = new Set(all.filter((series) => labelOf(series, METHOD) === '').map(routeIn));
  return all.map((series) =>
    bare.has(routeIn(series)) ? { ...series, labels: new Map([...series.labels].filter(([label]) => !METHOD.includes(label))) } : series,
  );
}

export function selectedReadings(given: readonly Hinted[], tally: Tally): Reading[] {
  const names = new Set(unique(given.map(({ name }) => name)).filter((name, _, others) => !isForeignCounter(name, others)));
  const all = given.filter(({ name }) => names.has(name));
  const copies = copiesIn(all);
  const groups = Map.groupBy(all, (series) => (copies.has(series) ? 'duplicate' : exclusionOf(series, tally)));
  const readingsIn = (own: readonly Hinted[], peers = own): Reading[] => {
    const services = new Set(peers.filter(({ name }) => !/^(?:process|haproxy)_/.test(name)).map(serviceOf));
    const isOnlyService = services.size === 1 && ![...names].some((name) => name.startsWith('haproxy_frontend'));
    return withSameRoutes(own)
      .flatMap((series) => readingsOf(series, series.hint, names, isOnlyService))
      .filter(({ subjects }) => subjects.length > 0);
  };
  const kept = groups.get(undefined) ?? [];
  for (const series of kept) {
    const [route, service] = [routeIn(series), serviceOf(series)];
    for (const [label, value] of series.labels) if (value !== route && !OF_REQUEST.test(label)) tally.label(label, value, service);
  }
  // The calls of a service show that it is not the whole system.
  const readings = readingsIn(kept, [...kept, ...(groups.get('outgoing') ?? [])]);
  const timers = readings.filter(({ fields }) => fields.includes('time') || fields.includes('mean') || fields.includes(Infinity));
  for (const [reason, own] of groups) {
    if (reason === undefined) continue;
    const count = requestsOf(readingsIn(own));
    tally.exclude(reason, count);
    const contains = ({ isApart, subjects }: Reading): boolean =>
      reason === 'refused' ? !isApart : reason === 'monitoring' && own.some(routeIn) && subjects.every(({ type }) => type !== 'route');
    if (count > FEW * requestsOf(readings) && timers.some(contains)) tally.isBlended = true;
  }
  // A counter of only refusals still has to show that nothing else was served.
  const counted = new Set(readings.map(({ metric }) => metric));
  const refused = readingsIn(groups.get('refused') ?? [], all).filter(
    ({ metric, fields }) => fields.includes('requests') && !counted.has(metric),
  );
  return readings.length === 0
    ? []
    : [...readings, ...refused.map((each) => ({ ...each, points: each.points.map(([time]) => [time, 0] as const) }))];
}
