import type { Estimate } from '../../../queueing/network/index.js';
import type { Behaviour, Measured } from '../../contracts/behaviour.js';
import { derive, known, total, unknown } from '../../contracts/metrics/estimate.js';
import { server } from '../../contracts/primitives/server.js';
import { viewsOf } from '../../contracts/view.js';
import { handling, inflow } from './pipeline.js';
import { telemetryOf } from './telemetry.js';
import { storedTelemetry, utilisationByItems, utilisationByQueries } from './telemetry-load.js';

export const logShipper: Behaviour<'log_shipper'> = {
  ...server,
  measure: (view, measured) => {
    const { in: incoming, droppedLines, bufferTime } = handling(view.component, measured);
    return {
      lines: incoming.lines,
      dropped_lines: droppedLines,
      buffer_time: bufferTime,
      ...utilisationByItems(view, measured, incoming.lines),
    };
  },
};

export const traceStore: Behaviour<'trace_store'> = {
  ...server,
  measure: (view, measured) => {
    const { spans, discarded } = inflow(view.component, measured);
    const bytes = derive('spans × size', [spans], (rate) => rate * view.span_size);
    const senders = telemetryOf(measured);
    const sent = total(
      'spans of all components',
      senders.map((each) => each.spans),
    );
    return {
      spans,
      dropped_spans: senders.length === 0 ? known(0, 'no component sends spans') : dropped(measured),
      failures_traced: failuresTraced(measured, sent, spans, discarded),
      ...storedTelemetry(bytes, view.compressed_to, view.retention),
      ...utilisationByQueries(view, measured),
    };
  },
};

/** Spans per second that all collectors drop. */
function dropped(measured: Measured): Estimate {
  return total(
    'dropped by collectors',
    viewsOf(measured.architecture, 'otel_collector').map(({ component }) => handling(component, measured).droppedSpans),
  );
}

/** Head sampling stores the traces of failed requests at the same rate as all others. Tail sampling stores all of them. */
function failuresTraced(measured: Measured, sent: Estimate, kept: Estimate, discarded: Estimate): Estimate {
  const senders = telemetryOf(measured).filter(({ spans }) => (spans.value ?? 0) > 0);
  if (senders.length === 0) return unknown('no component sends spans');
  if ((kept.value ?? 0) === 0 && (discarded.value ?? 0) === 0 && senders.every(({ decidedLate }) => !decidedLate))
    return known(0, 'it receives no spans');
  const weights = senders.map(({ spans }) => spans.value ?? 0);
  const all = weights.reduce((sum, weight) => sum + weight, 0);
  const share =
    senders.reduce((sum, { headShare, decidedLate }, index) => sum + (weights[index] ?? 0) * (decidedLate ? 1 : headShare), 0) / all;
  return derive('share of the sampled traces × share of the spans that are not dropped', [sent, dropped(measured)], (rate, lost) =>
    rate > 0 ? share * Math.max(0, 1 - lost / rate) : 0,
  );
}
