import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ComposeService } from '../../../../../src/features/export/targets/compose/services.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { at } from '../kubernetes/cluster.js';
import { design } from '../../design.js';
import { WHOLE_CATALOGUE } from '../../whole-catalogue.js';

async function project(text: string) {
  const exported = exportArchitecture(await design(text), 'compose');
  const read = (name: string): unknown => parse(exported.files.find(({ path }) => path === name)?.text ?? '');
  return {
    ...exported,
    services: at(read('docker-compose.yml'), 'services') as Record<string, ComposeService>,
    setting: (file: string, path: string): unknown => at(read(`monitoring/${file}`), path),
  };
}

const { services, setting, warnings } = await project(WHOLE_CATALOGUE);

describe('Traces', () => {
  test('go to the first collector, with the sampler of each application', () => {
    expect(services.web?.environment).toMatchObject({
      OTEL_EXPORTER_OTLP_ENDPOINT: 'http://agent:4318',
      OTEL_TRACES_SAMPLER: 'traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0.1',
    });
    expect(services.api?.environment?.OTEL_TRACES_SAMPLER).toBe('always_on');
    expect(services.reader?.environment?.OTEL_TRACES_SAMPLER).toBe('parentbased_always_on');
    expect(services.resize?.environment).not.toHaveProperty('OTEL_SERVICE_NAME');
  });

  test('have the share of a load balancer, and the variables of the design', async () => {
    const { services } = await project(`load_balancer lb { trace_sampling: head(5%) } jaeger j
      app_server a { instrument: [traces]  env: { OTEL_SERVICE_NAME: "mine" } } lb -> a`);
    expect(services.a?.environment).toMatchObject({
      OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0.05',
      OTEL_SERVICE_NAME: 'mine',
    });
  });

  test('with tail sampling pass the sampler of the first collector alone', () => {
    expect(setting('otel-collector.yml', 'processors')).toMatchObject({
      'filter/head': { traces: { span: ['resource.attributes["service.name"] == "api"'] } },
      'filter/tail': { traces: { span: ['not (resource.attributes["service.name"] == "api")'] } },
      tail_sampling: { decision_wait: '12s' },
    });
    expect(setting('otel-collector.yml', 'service.pipelines.traces/tail')).toMatchObject({
      processors: ['memory_limiter', 'filter/tail', 'tail_sampling', 'batch'],
      exporters: ['otlp/central', 'otlp/traces'],
    });
    expect(setting('otel-collector-2/otel-collector.yml', 'processors')).not.toHaveProperty('tail_sampling');
  });
});

test('Logs take one way: through Docker to a shipper, or over OTLP', () => {
  for (const name of ['entry', 'api', 'orders'])
    expect(services[name]).toMatchObject({ labels: { service_name: name }, logging: { driver: 'fluentd' } });
  expect(services.api?.environment?.OTEL_LOGS_EXPORTER).toBe('none');
  expect(services.reader?.logging).toBeUndefined();
  expect(services.reader?.environment?.OTEL_EXPORTER_OTLP_LOGS_ENDPOINT).toBe('http://lines:3100/otlp/v1/logs');
});

test.each<[string, string, object]>([
  ['otel-collector.yml', 'exporters.otlp/traces.sending_queue', { queue_size: 50 }],
  ['fluent-bit/fluent-bit.yml', 'pipeline.inputs.0', { 'storage.type': 'memrb', mem_buf_limit: '64000K' }],
  ['fluent-bit-2/fluent-bit.yml', 'pipeline.outputs.0', { 'storage.total_limit_size': '1000000K' }],
  [
    'fluentd/fluentd.yml',
    'config.1.match.store.0.buffer',
    { $type: 'file', total_limit_size: 2e9, overflow_action: 'block', flush_interval: '10s' },
  ],
  ['loki/loki.yml', 'limits_config', { retention_period: '336h' }],
  ['tempo/tempo.yml', 'compactor.compaction', { block_retention: '72h' }],
  ['jaeger/jaeger.yml', 'extensions.jaeger_storage.backends.traces.badger.ttl', { spans: '48h' }],
  ['prometheus.yml', 'global.external_labels', { prometheus: 'watch' }],
  ['prometheus-2/prometheus.yml', 'scrape_configs', [{ job_name: 'reader' }]],
  ['prometheus-2/rules.yml', 'groups.0.rules', [{ alert: 'Busy' }]],
])('%s has the %s of the design', (file, path, expected) => {
  expect(setting(file, path)).toMatchObject(expected);
});

test('Fluentd asks for the version of the Elasticsearch image', () => {
  const major = Number(/:(\d+)/.exec(services.elastic?.image ?? '')?.[1]);
  const type = `application/vnd.elasticsearch+json;compatible-with=${major}`;
  expect(setting('fluentd/fluentd.yml', 'config.1.match.store.2')).toMatchObject({
    custom_headers: `Content-Type:${type},Accept:${type}`,
    default_elasticsearch_version: major,
  });
});

test('Fluentd and a collector can start before their stores', () => {
  expect(setting('fluentd/fluentd.yml', 'config.1.match.store.2.verify_es_version_at_startup')).toBe(false);
  expect(setting('otel-collector-2/otel-collector.yml', 'exporters.kafka/events.metadata.full')).toBe(false);
});

test('The dashboard has the fields that the schema of Grafana requires', () => {
  for (const field of ['schemaVersion', 'templating', 'annotations']) expect(setting('grafana/dashboard.json', field)).toBeDefined();
});

test('Prometheus and Thanos have their retention, and the querier reads all parts', () => {
  expect(services.watch?.command).toEqual(
    expect.arrayContaining(['--storage.tsdb.retention.time=1080h', '--storage.tsdb.max-block-duration=2h']),
  );
  expect(services['history--sidecar-1']?.volumes).toContain('watch:/data');
  expect(services['history--compactor']?.command).toContain('--retention.resolution-1h=2400h');
  expect(services['recent--compactor']?.command).toContain('--downsampling.disable');
  for (const part of ['sidecar-1', 'receive', 'store']) expect(services.history?.command).toContain(`--endpoint=history--${part}:10901`);
});

test('Each bucket is created, and its user has the keys', () => {
  const buckets = [
    services.api?.environment?.KEPT_BUCKET,
    setting('loki/loki.yml', 'common.storage.s3.bucketnames'),
    setting('tempo/tempo.yml', 'storage.trace.s3.bucket'),
    setting('thanos/thanos.yml', 'config.bucket'),
  ];
  expect(services['kept--setup']?.command).toEqual(['mkdir', '-p', ...[...new Set(buckets)].map((name) => `/data/${String(name)}`)]);
  expect(services['kept--setup']?.volumes).toEqual(services.kept?.volumes);
  for (const name of ['lines', 'traces', 'history--store'])
    expect(services[name]?.environment?.AWS_SECRET_ACCESS_KEY).toContain('${KEPT_PASSWORD');
});

test('The dashboard shows logs and traces from provisioned sources', () => {
  const sources = setting('grafana/datasources/sources.yml', 'datasources') as { uid: string; url: string }[];
  const panels = setting('grafana/dashboard.json', 'panels') as { datasource: { uid: string } }[];
  expect(panels.flatMap(({ datasource }) => sources.find(({ uid }) => uid === datasource.uid)?.url ?? [])).toEqual([
    'http://lines:3100',
    'http://scratch:3100',
    'http://traces:3200',
  ]);
  expect(services.boards?.volumes).toContain('./monitoring/grafana:/etc/grafana/provisioning:ro');
});

test('Programs mount the storage that they call or have attached', () => {
  expect(services.api).toMatchObject({ volumes: ['shared:/mnt/shared'], environment: { SHARED_PATH: '/mnt/shared' } });
  expect(services.reader?.volumes).toEqual(['disk:/mnt/disk']);
});

test('A job and its executors reach its stores', () => {
  for (const name of ['summary', 'spark--worker'])
    expect(services[name]?.environment).toMatchObject({ KEPT_BUCKET: 'kept-data', ORDERS_ADDRESS: 'orders:5432' });
  expect(services.summary?.command?.at(-1)).toContain('sleep 7200 &');
  expect(services['spark--stream']?.environment?.EVENTS_ADDRESS).toBe('events:9092');
});

test('A flow through a component without software is reported as broken', () => {
  expect(warnings).toContainEqual(expect.objectContaining({ component: 'hadoop', warning: 'broken' }));
});

test.each([
  ['app_server a { instrument: [traces]  trace_sampling: tail(errors) } tempo t', 'a: All its traces are stored'],
  ['app_server a { instrument: [traces] } tempo t jaeger j', 'a: `t` gets all its traces'],
  ['sql_database d { instrument: [logs] } loki l', 'd: Its logs are not sent'],
  ['fluentd f { exports_to: [d] } sql_database d', 'f: Its connection to `d` is not exported'],
  ['fluentd f { exports_to: [g] } fluentd g { exports_to: [f] }', 'g: It does not export to `f`'],
  ['fluent_bit f { buffer_on: disk  overflow: block }', 'f: `overflow: block` is not exported'],
  ['app_server a hadoop_cluster h job j { on: h }', 'j: It is not exported'],
  ['app_server a file_storage s', 's: It is not exported'],
])('%s has one note', async (text, note) => {
  expect((await project(text)).notes.filter((each) => each.startsWith(note))).toHaveLength(1);
});
