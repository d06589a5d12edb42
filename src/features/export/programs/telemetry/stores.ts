// Loki 3, Tempo 2 and Jaeger 2, each as one process. `data` is its folder, which also has the stored telemetry when there is no bucket.
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { MIB } from '../software.js';
import { connections } from './routes.js';
import { duration, OTLP_RECEIVER, PORTS, type Bucket, type Configuration, type Peer, type TelemetrySite } from './site.js';
import { explaining, omitting } from '../../../../catalogue/plan-parts/note.js';

const DAY = 86_400;

export function lokiConfig(view: ComponentView<'loki'>, site: TelemetrySite, data: string, bucket: Bucket | null): Configuration {
  if (view.retention < DAY) site.note(view.id, 'Its retention is 24 hours here, the minimum of Loki.');
  const store = bucket ? 's3' : 'filesystem';
  const rate = Number((view.ingestion_limit / MIB).toPrecision(4));
  return {
    auth_enabled: false,
    server: { http_listen_port: PORTS.loki },
    common: {
      instance_addr: '127.0.0.1',
      path_prefix: data,
      replication_factor: 1,
      ring: { kvstore: { store: 'inmemory' } },
      storage: {
        [store]: bucket
          ? {
              endpoint: bucket.endpoint,
              bucketnames: bucket.name,
              region: bucket.region,
              insecure: bucket.insecure,
              s3forcepathstyle: true,
            }
          : { chunks_directory: `${data}/chunks`, rules_directory: `${data}/rules` },
      },
    },
    // The schema of the image's default configuration, whose data stays readable.
    schema_config: {
      configs: [{ from: '2020-10-24', store: 'tsdb', object_store: store, schema: 'v13', index: { prefix: 'index_', period: '24h' } }],
    },
    limits_config: {
      retention_period: duration(Math.max(DAY, view.retention)),
      ingestion_rate_mb: rate,
      ingestion_burst_size_mb: Math.max(6, Math.ceil(1.5 * rate)),
      ...(view.max_streams !== undefined && { max_global_streams_per_user: view.max_streams }),
    },
    compactor: { retention_enabled: true, delete_request_store: store },
    analytics: { reporting_enabled: false },
  };
}

export function tempoConfig(view: ComponentView<'tempo'>, data: string, bucket: Bucket | null): Configuration {
  const rate = Math.round(view.ingestion_limit);
  return {
    server: { http_listen_port: PORTS.tempo },
    distributor: { receivers: { otlp: OTLP_RECEIVER } },
    compactor: { compaction: { block_retention: duration(view.retention) } },
    storage: {
      trace: {
        ...(bucket
          ? {
              backend: 's3',
              s3: {
                endpoint: bucket.endpoint,
                bucket: bucket.name,
                region: bucket.region,
                insecure: bucket.insecure,
                forcepathstyle: true,
              },
            }
          : { backend: 'local', local: { path: `${data}/traces` } }),
        wal: { path: `${data}/wal` },
      },
    },
    overrides: { defaults: { ingestion: { rate_limit_bytes: rate, burst_size_bytes: Math.max(20e6, rate) } } },
    usage_report: { reporting_enabled: false },
  };
}

/** Without a database that it can reach, Jaeger stores traces in Badger. */
export function jaegerConfig(view: ComponentView<'jaeger'>, site: TelemetrySite, data: string): Configuration {
  const retention = duration(view.retention);
  const backendAt = ({ api, host, port, component }: Peer): Configuration | undefined => {
    if (api === 'cql')
      return {
        cassandra: {
          schema: { keyspace: 'jaeger', create: true, trace_ttl: retention },
          connection: { servers: [`${host}:${port}`], tls: { insecure: true } },
        },
      };
    if (api !== 'elastic-bulk') return undefined;
    site.note(
      view.id,
      omitting(
        explaining(
          ['retention'],
          `Its \`retention\` is not exported: delete old indices of \`${component.id}\` with jaeger-es-index-cleaner.`,
        ),
      ),
    );
    return { elasticsearch: { server_urls: [`http://${host}:${port}`] } };
  };
  const badger = { ephemeral: false, directories: { keys: `${data}/keys`, values: `${data}/values` }, ttl: { spans: retention } };
  const [backend = { badger }] = connections(view.id, view.store === undefined ? [] : [view.store], site, backendAt);
  return {
    receivers: { otlp: OTLP_RECEIVER },
    exporters: { jaeger_storage_exporter: { trace_storage: 'traces' } },
    extensions: {
      jaeger_storage: { backends: { traces: backend } },
      jaeger_query: { storage: { traces: 'traces' }, http: { endpoint: `0.0.0.0:${PORTS.jaeger}` } },
    },
    service: {
      extensions: ['jaeger_storage', 'jaeger_query'],
      pipelines: { traces: { receivers: ['otlp'], exporters: ['jaeger_storage_exporter'] } },
    },
  };
}
