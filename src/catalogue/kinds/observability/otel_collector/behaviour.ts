import type { Architecture } from '../../../../model/index.js';
import type { Behaviour } from '../../../contracts/behaviour.js';
import { known, total } from '../../../contracts/metrics/estimate.js';
import { server } from '../../../contracts/primitives/server.js';
import { componentAt, viewsOf } from '../../../contracts/view.js';
import { handling, delayOf, undecidedMemory } from '../pipeline.js';
import { telemetryOf } from '../telemetry.js';
import { utilisationByItems } from '../telemetry-load.js';

export const otelCollector: Behaviour<'otel_collector'> = {
  ...server,
  measure: (view, measured) => {
    const { in: incoming, droppedLines, droppedSpans } = handling(view.component, measured);
    const metrics = view.receives === undefined || view.receives.includes('metrics');
    const series = metrics ? telemetryOf(measured).reduce((sum, told) => sum + told.series, 0) : 0;
    const scraping = viewsOf(measured.architecture, 'prometheus')[0]?.scrape_interval ?? 60;
    const samples = (view.exports_to ?? []).some((id) => isPrometheus(measured.architecture, id)) ? series / scraping : 0;
    const items = total('lines, spans and samples', [incoming.lines, incoming.spans, known(samples, 'series / scrape interval')]);
    return {
      items,
      dropped_lines: droppedLines,
      dropped_spans: droppedSpans,
      memory_used: undecidedMemory(view.component, incoming),
      delay: delayOf(view.component, incoming, items),
      ...utilisationByItems(view, measured, items),
    };
  },
};

function isPrometheus(architecture: Architecture, id: string): boolean {
  return componentAt(architecture, id)?.lineage.includes('prometheus') ?? false;
}
