// The telemetry that collectors, Prometheus servers and Jaeger write to a store.
import { isKind, restOf, type Component } from '../../../model/index.js';
import type { MeasuredEstimate } from '../../../queueing/network/index.js';
import { replicaRange } from '../../contracts/deployment/scaling.js';
import { exactEstimate, totalEstimate } from '../../contracts/metrics/estimate.js';
import { selector } from '../../contracts/selector.js';
import { viewOf, viewsOf } from '../../contracts/view.js';
import { acceptedAt, type Activity } from './activity.js';
import { handling, inflow, SPAN } from './pipeline.js';
import { isOutOfMemory } from './prometheus/memory.js';
import { collectedSamples, isMetricStore, remoteWritersTo, scrapedSamples } from './samples.js';
import { exportersTo } from './telemetry.js';

export interface Delivery {
  /** Samples, log lines or spans per second. */
  readonly items: MeasuredEstimate;
  /** Stored bytes of one item. */
  readonly size: number;
  /** Seconds after which the sender deletes an item. Infinity when it never does. */
  readonly retention: number;
}

/** Bytes of a log line and of a stored sample behind a collector: the defaults of `line_size` and `sample_size`. */
const LINE = 200;
const SAMPLE = 2;

const jaegers = selector((architecture) => Map.groupBy(viewsOf(architecture, 'jaeger'), ({ store }) => store));

/** Everything that is sent to a database or a queue. */
export function deliveriesTo(store: Component, activity: Activity): Delivery[] {
  const { architecture } = activity;
  const forwarded = exportersTo(store.id, architecture).flatMap((sender): Delivery[] => {
    const isShipper = isKind(sender, 'log_shipper');
    if (!isShipper && isMetricStore(store)) return [];
    const { lines, spans } = handling(sender, activity).out;
    if (isShipper) return [{ items: lines, size: viewOf<'log_shipper'>(sender).line_size, retention: Infinity }];
    return [
      { items: lines, size: LINE, retention: Infinity },
      { items: spans, size: SPAN, retention: Infinity },
    ];
  });
  const traces = (jaegers(architecture).get(store.id) ?? []).map((jaeger): Delivery => ({
    items: acceptedAt(jaeger.id, inflow(jaeger.component, activity).spans, activity),
    size: jaeger.span_size * restOf(jaeger.compression),
    retention: jaeger.retention,
  }));
  return [...forwarded, ...traces, ...remoteWrites(store, activity), ...collectedFor(store, activity)];
}

/** Each replica of a Prometheus sends all the samples that it scrapes. */
export function remoteWrites(store: Component, activity: Activity): Delivery[] {
  const { architecture } = activity;
  return remoteWritersTo(store.id, architecture).map((writer) => {
    const rate = isOutOfMemory(writer, architecture) ? 0 : scrapedSamples(writer, architecture) * replicaRange(writer).initial;
    const items = acceptedAt(writer.id, exactEstimate(rate, 'series × replicas / scrape interval'), activity);
    return { items, size: writer.sample_size, retention: Infinity };
  });
}

/** The samples from collectors. All of them receive the same series, which count once. */
export function collectedFor(store: Component, activity: Activity): Delivery[] {
  const { architecture } = activity;
  const rates = (isMetricStore(store) ? exportersTo(store.id, architecture) : []).map((sender) =>
    acceptedAt(sender.id, exactEstimate(collectedSamples(sender, architecture), 'series / scrape interval'), activity),
  );
  const [most] = rates.toSorted((a, b) => (b.value ?? 0) - (a.value ?? 0));
  return most?.value ? [{ items: most, size: SAMPLE, retention: Infinity }] : [];
}

export function itemsOf(deliveries: readonly Delivery[]): MeasuredEstimate {
  return totalEstimate(
    'telemetry of all senders',
    deliveries.map(({ items }) => items),
  );
}
