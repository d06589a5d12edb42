// Fluent Bit and Fluentd, both in their YAML formats. A record has its line in `log`, and its component in `SERVICE_FIELD`.
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { MIB } from '../software.js';
import { connections, destinationsOf } from './routes.js';
import { PORTS, SERVICE_FIELD, type Configuration, type Peer, type TelemetrySite } from './site.js';
import { omitting } from '../../../../catalogue/plan-parts/note.js';

type Shipper = ComponentView<'log_shipper'>;

export const FLUENT_BIT_FORWARD = { name: 'forward', listen: '0.0.0.0', port: PORTS.forward };
export const FLUENTD_FORWARD = { source: { $type: 'forward', bind: '0.0.0.0', port: PORTS.forward } };

/** The topic of log lines in Kafka. */
const TOPIC = 'logs';

function readsForward({ api }: Peer): boolean {
  return api === 'fluent_bit' || api === 'fluentd' || api === 'otel_collector';
}

/** `data` is the folder of a buffer on disk. */
export function fluentBitConfig(
  view: Shipper,
  site: TelemetrySite,
  data: string,
  { inputs, filters }: { readonly inputs: readonly Configuration[]; readonly filters?: readonly Configuration[] } = {
    inputs: [FLUENT_BIT_FORWARD],
  },
): Configuration {
  const size = `${Math.max(1, Math.round(view.buffer / 1000))}K`;
  const isOnDisk = view.buffer_on === 'disk';
  if (isOnDisk && view.overflow !== 'drop_oldest')
    site.note(
      view.id,
      omitting(`\`overflow: ${view.overflow}\` is not exported: Fluent Bit drops the oldest lines of a full buffer on disk.`),
    );
  // A full ring buffer drops its oldest chunks. A full plain buffer pauses the input.
  const inMemory = { 'storage.type': view.overflow === 'drop_oldest' ? 'memrb' : 'memory', mem_buf_limit: size };
  const outputs = connections(view.id, destinationsOf(view.component, site), site, fluentBitOutput);
  return {
    service: { flush: Math.max(0.1, view.flush_every ?? 1), ...(isOnDisk && { 'storage.path': data }) },
    pipeline: {
      inputs: inputs.map((input) => ({ ...input, ...(isOnDisk ? { 'storage.type': 'filesystem' } : inMemory) })),
      ...(filters && { filters }),
      outputs: (outputs.length > 0 ? outputs : [{ name: 'null' }]).map((output) => ({
        ...output,
        match: '*',
        retry_limit: 'no_limits',
        ...(isOnDisk && { 'storage.total_limit_size': size }),
      })),
    },
  };
}

function fluentBitOutput(peer: Peer): Configuration | undefined {
  const { api, host, port } = peer;
  // Fluentd drops every record that has metadata.
  if (readsForward(peer))
    return { name: 'forward', host, port: PORTS.forward, require_ack_response: true, retain_metadata_in_forward_mode: false };
  if (api === 'loki') return { name: 'loki', host, port: PORTS.loki, labels: `job=fluent-bit, ${SERVICE_FIELD}=$${SERVICE_FIELD}` };
  if (api === 'elastic-bulk') return { name: 'es', host, port, logstash_format: true, suppress_type_name: true };
  return api === 'kafka-wire' ? { name: 'kafka', brokers: `${host}:${port}`, topics: TOPIC } : undefined;
}

const OVERFLOW_ACTIONS = { drop_newest: 'throw_exception', drop_oldest: 'drop_oldest_chunk', block: 'block' } as const;

/** `inputs` are sources and filters. The image needs the plugins for Loki, Elasticsearch and Kafka. */
export function fluentdConfig(
  view: Shipper,
  site: TelemetrySite,
  data: string,
  inputs: readonly Configuration[] = [FLUENTD_FORWARD],
): Configuration {
  const size = Math.max(1, Math.round(view.buffer));
  const stores = connections(view.id, destinationsOf(view.component, site), site, (peer) => {
    const output = fluentdOutput(peer);
    const buffer = {
      ...(view.buffer_on === 'disk' ? { $type: 'file', path: `${data}/${peer.host}` } : { $type: 'memory' }),
      total_limit_size: size,
      // A chunk is one request, which must fit into the burst limit of Loki.
      chunk_limit_size: Math.min(size, MIB),
      flush_mode: 'interval',
      flush_interval: `${Math.max(0.1, view.flush_every ?? 60)}s`,
      overflow_action: OVERFLOW_ACTIONS[view.overflow],
      retry_forever: true,
      retry_max_interval: '30s',
    };
    return output && { ...output, buffer };
  });
  const output = stores.length > 1 ? { $type: 'copy', store: stores } : (stores[0] ?? { $type: 'null' });
  return { config: [...inputs, { match: { $tag: '**', ...output } }] };
}

const MEDIA_TYPE_8 = 'application/vnd.elasticsearch+json;compatible-with=8';
/** The client in the image asks for version 9, which the server refuses. Detecting the version would hold up all outputs until the server runs. */
const ELASTICSEARCH_8 = {
  custom_headers: `Content-Type:${MEDIA_TYPE_8},Accept:${MEDIA_TYPE_8}`,
  verify_es_version_at_startup: false,
  default_elasticsearch_version: 8,
};

function fluentdOutput(peer: Peer): Configuration | undefined {
  const { api, host, port } = peer;
  if (readsForward(peer))
    return {
      $type: 'forward',
      require_ack_response: true,
      ignore_network_errors_at_startup: true,
      expire_dns_cache: 30,
      server: { host, port: PORTS.forward },
    };
  if (api === 'loki')
    return {
      $type: 'loki',
      url: `http://${host}:${PORTS.loki}`,
      line_format: 'json',
      extra_labels: 'job:fluentd',
      label: { [SERVICE_FIELD]: `$.${SERVICE_FIELD}` },
    };
  if (api === 'elastic-bulk') return { $type: 'elasticsearch', host, port, logstash_format: true, ...ELASTICSEARCH_8 };
  return api === 'kafka-wire'
    ? { $type: 'kafka2', brokers: `${host}:${port}`, default_topic: TOPIC, format: { $type: 'json' } }
    : undefined;
}
