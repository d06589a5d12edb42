import type { Component } from '../../../../model/index.js';
import { samplerVariables } from '../../../../catalogue/plan/sampler.js';
import { componentsOf, viewOf, viewsOf } from '../../../../catalogue/contracts/view.js';
import { collectedSamples, isMetricStore } from '../../../../catalogue/kinds/observability/samples.js';
import { exportsOf, scrapedBy } from '../../../../catalogue/kinds/observability/telemetry.js';
import { METRICS_PORT } from '../software.js';
import { emits, receiverOf } from './routes.js';
import { peerAt, PORTS, type Peer, type TelemetrySite } from './site.js';

/** The variables of the OpenTelemetry SDK in an application. None when it sends nothing over OTLP. Log shippers read its standard output. */
export function otelVariables(component: Component, site: TelemetrySite): Record<string, string> {
  const { architecture } = site;
  const scrapers = viewsOf(architecture, 'prometheus')
    .filter((server) => scrapedBy(server, architecture).some(({ id }) => id === component.id))
    .map(({ id }) => id);
  const traces = receiverOf(component, 'traces', site);
  const urls = {
    traces: otlpUrl(traces),
    metrics: otlpUrl(emits(component, 'metrics') ? metricsCollector(scrapers, site) : null),
    logs: otlpUrl(receiverOf(component, 'logs', site)),
  };
  const endpoint = urls.traces ?? urls.metrics ?? urls.logs;
  if (endpoint === null) return {};
  if (traces && traces.api !== 'otel_collector' && isTailSampled(component))
    site.note(component.id, 'All its traces are stored, because `tail(errors)` needs an `otel_collector`.');
  const variables: Record<string, string> = {
    OTEL_SERVICE_NAME: component.id,
    // The alert rules select series by this label.
    OTEL_RESOURCE_ATTRIBUTES: `component=${encodeURIComponent(component.id)}`,
    OTEL_EXPORTER_OTLP_PROTOCOL: 'http/protobuf',
    OTEL_EXPORTER_OTLP_ENDPOINT: endpoint,
  };
  for (const [signal, url] of Object.entries(urls)) {
    variables[`OTEL_${signal.toUpperCase()}_EXPORTER`] = url === null ? 'none' : 'otlp';
    if (url !== null && url !== endpoint) variables[`OTEL_EXPORTER_OTLP_${signal.toUpperCase()}_ENDPOINT`] = `${url}/v1/${signal}`;
  }
  return {
    ...variables,
    ...(scrapers.length > 0 && {
      OTEL_METRICS_EXPORTER: urls.metrics === null ? 'prometheus' : 'otlp,prometheus',
      OTEL_EXPORTER_PROMETHEUS_HOST: '0.0.0.0',
      OTEL_EXPORTER_PROMETHEUS_PORT: String(METRICS_PORT),
    }),
    ...(traces && samplerVariables(component, architecture)),
  };
}

function otlpUrl(peer: Peer | null): string | null {
  if (!peer || peer.api === 'fluent_bit' || peer.api === 'fluentd') return null;
  return peer.api === 'loki' ? `http://${peer.host}:${PORTS.loki}/otlp` : `http://${peer.host}:${PORTS.otlpHttp}`;
}

/** The first collector with a store of metrics that does not scrape the sender itself. */
function metricsCollector(scrapers: readonly string[], site: TelemetrySite): Peer | null {
  const { architecture } = site;
  const stores = architecture.components.filter((each) => isMetricStore(each) && !scrapers.includes(each.id));
  const collectors = componentsOf(architecture, 'otel_collector').filter(
    (each) => collectedSamples(each, architecture) > 0 && stores.some(({ id }) => exportsOf(each).includes(id)),
  );
  return collectors.flatMap(({ id }) => peerAt(id, site) ?? [])[0] ?? null;
}

export function isTailSampled(component: Component): boolean {
  return emits(component, 'traces') && viewOf<'placed'>(component).trace_sampling.call === 'tail';
}
