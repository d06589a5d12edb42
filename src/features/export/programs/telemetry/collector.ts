import { isKind, type Component } from '../../../../model/index.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { componentsOf } from '../../../../catalogue/contracts/view.js';
import { SPAN } from '../../../../catalogue/kinds/observability/pipeline.js';
import { exportersTo, type Signal } from '../../../../catalogue/kinds/observability/telemetry.js';
import { MIB } from '../software.js';
import { connections, destinationsOf, emits, receiverOf, remoteWriteUrl } from './routes.js';
import { duration, OTLP_RECEIVER, PORTS, SERVICE_FIELD, type Configuration, type Peer, type TelemetrySite } from './site.js';
import { isTailSampled } from './variables.js';

type Collector = ComponentView<'otel_collector'>;

interface Exporter {
  readonly name: string;
  readonly signals: readonly Signal[];
  readonly settings: Configuration;
}

const RESOURCE_LABELS = { resource_to_telemetry_conversion: { enabled: true } };
/** The endpoint that Prometheus scrapes. */
const SCRAPED: Exporter = {
  name: 'prometheus',
  signals: ['metrics'],
  settings: { endpoint: `0.0.0.0:${PORTS.collectedMetrics}`, ...RESOURCE_LABELS },
};
const DEBUG: Exporter = { name: 'debug', signals: [], settings: { verbosity: 'basic' } };
/** Our estimate. The sampler limits traces, and the model limits spans. */
const SPANS_PER_TRACE = 10;

/**
 * The configuration of the contrib distribution, from version 0.116. Without a view, it has the defaults. `readsForward` adds the receiver for the
 * Forward protocol, which a collector behind a log shipper always has.
 */
export function collectorConfig(view: Collector | undefined, site: TelemetrySite, readsForward = false): Configuration {
  const { architecture } = site;
  const connected = connections(view?.id ?? architecture.name, targetsOf(view, site), site, (peer) => exporterTo(peer, view), 'receive');
  const receivers: Configuration = { otlp: OTLP_RECEIVER };
  const processors: Configuration = {
    memory_limiter: {
      check_interval: '1s',
      ...(view ? { limit_mib: Math.max(1, Math.round(view.memory / MIB)) } : { limit_percentage: 80, spike_limit_percentage: 20 }),
    },
    batch: { send_batch_size: view?.batch ?? 8192, timeout: `${Math.max(1, Math.round((view?.linger ?? 0.2) * 1000))}ms` },
  };
  const exporters: Configuration = {};
  const pipeline = (signal: Signal, steps: Configuration = {}, receiver = 'otlp'): Configuration => {
    const own = [...new Set([SCRAPED, ...connected])].filter(({ signals }) => signals.includes(signal));
    const used = own.length > 0 ? own : [DEBUG];
    for (const { name, settings } of used) exporters[name] = settings;
    Object.assign(processors, steps);
    return {
      receivers: [receiver],
      processors: ['memory_limiter', ...Object.keys(steps), 'batch'],
      exporters: used.map(({ name }) => name),
    };
  };
  const pipelines: Configuration = { metrics: pipeline('metrics') };
  for (const [name, steps] of Object.entries(view ? samplingSteps(view, site) : { traces: {} }))
    pipelines[name] = pipeline('traces', steps);
  pipelines.logs = pipeline('logs');
  if (readsForward || (view && exportersTo(view.id, architecture).some((each) => isKind(each, 'log_shipper')))) {
    receivers.fluentforward = { endpoint: `0.0.0.0:${PORTS.forward}` };
    const naming = {
      attributes: { actions: [{ action: 'insert', key: 'service.name', from_attribute: SERVICE_FIELD }] },
      groupbyattrs: { keys: ['service.name'] },
    };
    pipelines['logs/forward'] = pipeline('logs', naming, 'fluentforward');
  }
  return { receivers, processors, exporters, service: { pipelines } };
}

/** The components that a collector exports to. Without `exports_to`, they are the first store of traces and the first of logs. */
function targetsOf(view: Collector | undefined, site: TelemetrySite): string[] {
  if (view?.exports_to) return destinationsOf(view.component, site);
  const first = (kind: 'tempo' | 'jaeger' | 'loki'): Component | undefined => componentsOf(site.architecture, kind)[0];
  const stores = [first('tempo') ?? first('jaeger'), first('loki')].flatMap((store) => store?.id ?? []);
  if (view) for (const id of stores) site.note(view.id, `It exports to \`${id}\` here. The metrics count that only with \`exports_to\`.`);
  return stores;
}

function exporterTo(peer: Peer, view: Collector | undefined): Exporter | undefined {
  const { api, host, port } = peer;
  const exporter = (type: string, signals: readonly Signal[], settings: Configuration): Exporter => ({
    name: `${type}/${host}`,
    signals,
    settings,
  });
  const queue = view && { sending_queue: view.buffer > 0 ? { enabled: true, queue_size: view.buffer } : { enabled: false } };
  // By default, a batch is dropped after five minutes, even when the queue has room.
  const buffered = { ...queue, ...(view && view.buffer > 0 && { retry_on_failure: { max_elapsed_time: '0s' } }) };
  const otlp = { endpoint: `${host}:${PORTS.otlpGrpc}`, tls: { insecure: true }, ...buffered };
  if (api === 'otel_collector') return exporter('otlp', ['logs', 'traces'], otlp);
  if (api === 'tempo' || api === 'jaeger') return exporter('otlp', ['traces'], otlp);
  if (api === 'loki') return exporter('otlphttp', ['logs'], { endpoint: `http://${host}:${PORTS.loki}/otlp`, ...buffered });
  if (api === 'elastic-bulk') return exporter('elasticsearch', ['logs', 'traces'], { endpoints: [`http://${host}:${port}`], ...queue });
  // With full metadata, the collector exits when it starts before the broker.
  const kafka = { brokers: [`${host}:${port}`], protocol_version: '2.1.0', metadata: { full: false }, ...buffered };
  if (api === 'kafka-wire') return exporter('kafka', ['logs', 'traces'], kafka);
  if (api === 'prometheus') return SCRAPED;
  const endpoint = remoteWriteUrl(peer);
  return endpoint === undefined ? undefined : exporter('prometheusremotewrite', ['metrics'], { endpoint, ...RESOURCE_LABELS });
}

/** The processors of each pipeline of traces. As in the model, the first collector decides, and only on the spans of components with `tail`. */
function samplingSteps(view: Collector, site: TelemetrySite): Record<string, Configuration> {
  const traced = site.architecture.components.filter((each) => emits(each, 'traces'));
  const late = traced.filter((each) => isTailSampled(each) && receiverOf(each, 'traces', site)?.component.id === view.id);
  if (late.length === 0) return { traces: {} };
  const sampler = {
    tail_sampling: {
      decision_wait: duration(view.decision_wait),
      num_traces: Math.max(1, Math.round(view.memory / SPAN / SPANS_PER_TRACE)),
      policies: [{ name: 'errors', type: 'status_code', status_code: { status_codes: ['ERROR'] } }],
    },
  };
  if (late.length === traced.length) return { traces: sampler };
  const isLate = late.map(({ id }) => `resource.attributes["service.name"] == ${JSON.stringify(id)}`).join(' or ');
  const drop = (condition: string): Configuration => ({ error_mode: 'ignore', traces: { span: [condition] } });
  return { traces: { 'filter/head': drop(isLate) }, 'traces/tail': { 'filter/tail': drop(`not (${isLate})`), ...sampler } };
}
