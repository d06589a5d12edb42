import { isKind, restOf } from '../../../model/index.js';
import type { Estimate } from '../../../queueing/network/index.js';
import type { Behaviour, Measured, View } from '../../contracts/behaviour.js';
import { derive, known, total, unknown } from '../../contracts/metrics/estimate.js';
import { server } from '../../contracts/primitives/server.js';
import { viewOf, viewsOf } from '../../contracts/view.js';
import { acceptedAt, droppedAt } from './activity.js';
import { droppedBy } from './dropped.js';
import { handling, inflow } from './pipeline.js';
import { storedTelemetry } from './retention.js';
import { telemetryOf } from './telemetry.js';

export const logShipper: Behaviour<'log_shipper'> = {
  ...server,
  measure: (view, measured) => {
    const { in: incoming, bufferTime } = handling(view.component, measured);
    return {
      lines: incoming.lines,
      dropped_lines: droppedBy(view.component, 'lines', measured),
      buffer_time: bufferTime,
    };
  },
};

export const traceStore: Behaviour<'trace_store'> = {
  ...server,
  measure: (view, measured) => {
    const { spans, discarded } = inflow(view.component, measured);
    const bytes = derive('spans × size', [acceptedAt(view.id, spans, measured)], (rate) => rate * view.span_size);
    const senders = telemetryOf(measured);
    const sent = total(
      'spans of all components',
      senders.map((each) => each.spans),
    );
    const own = droppedIn(view, spans, measured);
    const before = droppedByCollectors(measured);
    return {
      spans,
      dropped_spans:
        senders.length === 0 ? known(0, 'no component sends spans') : total('dropped by collectors and by the store', [before, own]),
      failures_traced: withoutDropped(failuresTraced(measured, sent, spans, discarded, before), spans, own),
      ...storedTelemetry(bytes, restOf(view.compression), view.retention),
    };
  },
};

/** The spans per second that a trace store and its database drop. */
function droppedIn(view: View<'trace_store'>, spans: Estimate, measured: Measured): Estimate {
  const own = droppedAt(view.id, spans, measured);
  const store = isKind(view.component, 'jaeger') ? viewOf<'jaeger'>(view.component).store : undefined;
  if (store === undefined) return own;
  return total('dropped by it and its database', [own, droppedAt(store, acceptedAt(view.id, spans, measured), measured)]);
}

/** Spans per second that all collectors drop. */
function droppedByCollectors(measured: Measured): Estimate {
  return total(
    'dropped by collectors',
    viewsOf(measured.architecture, 'otel_collector').map(({ component }) => handling(component, measured).droppedSpans),
  );
}

function withoutDropped(traced: Estimate, spans: Estimate, dropped: Estimate): Estimate {
  const kept = 1 - (dropped.value ?? 0) / (spans.value ?? 0);
  return dropped.value ? derive(traced.method, [traced], (share) => share * kept) : traced;
}

/** Head sampling stores the traces of failed requests at the same rate as all others. Tail sampling stores all of them. */
function failuresTraced(measured: Measured, sent: Estimate, kept: Estimate, discarded: Estimate, dropped: Estimate): Estimate {
  const senders = telemetryOf(measured).filter(({ spans }) => (spans.value ?? 0) > 0);
  if (senders.length === 0) return unknown('no component sends spans');
  if ((kept.value ?? 0) === 0 && (discarded.value ?? 0) === 0 && senders.every(({ decidedLate }) => !decidedLate))
    return known(0, 'it receives no spans');
  const weights = senders.map(({ spans }) => spans.value ?? 0);
  const all = weights.reduce((sum, weight) => sum + weight, 0);
  const share =
    senders.reduce((sum, { headShare, decidedLate }, index) => sum + (weights[index] ?? 0) * (decidedLate ? 1 : headShare), 0) / all;
  return derive('share of the sampled traces × share of the spans that are not dropped', [sent, dropped], (rate, lost) =>
    rate > 0 ? share * Math.max(0, 1 - lost / rate) : 0,
  );
}
