import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { connectionsOf } from './cluster-connections.js';
import { clusterDesigns, outsideHosts, PLATFORM, sketchOf } from './cluster-designs.js';
import { clustersOf } from './cluster-inventory.js';
import { at, exported, find } from './cluster.js';
import { archString, HOSTILE } from '../../output/hostile.js';

const platform = await exported(PLATFORM);
const valueOf = (name: string, path: string): unknown => at(parse(platform.files.get(`helm/${name}.yml`)!), path);

/** The connections of the platform, with a replaced text in one file. */
function connectionsWith(file = '', from = '', to = ''): ReturnType<typeof connectionsOf> {
  const files = [...platform.files].map(([path, text]) => ({ path, text: path === file ? text.replaceAll(from, to) : text }));
  return connectionsOf(clustersOf(files, sketchOf)[0]!);
}

describe('Each address in a Kubernetes export', () => {
  test.each(clusterDesigns())('of %s has a Service, pods and network policies', async (_, load) => {
    const architecture = await load();
    const clusters = clustersOf(exportArchitecture(architecture, 'kubernetes').files, sketchOf);
    expect(clusters.flatMap((objects) => connectionsOf(objects, outsideHosts(architecture)).problems)).toEqual([]);
  });

  test.each([
    ['api.yaml', 'orders-rw', 'orders', 'api -> orders:5432 does not exist'],
    ['helm/shipper.yml', 'gathered.platform', 'gathered', 'shipper -> gathered:24224 does not exist'],
    ['helm/boards.yml', ':3100', ':3101', 'boards -> lines:3101 does not exist'],
    ['network-policies.yaml', 'port: 4318', 'port: 4317', 'api -> collector:4318 is blocked'],
  ])('is checked in %s', (file, from, to, problem) => {
    expect(connectionsWith(file, from, to).problems).toEqual([problem]);
  });
});

describe('Telemetry on Kubernetes', () => {
  test('is connected from the application to the dashboard', () => {
    expect(connectionsWith().open).toEqual(
      expect.arrayContaining([
        ...[
          'api -> collector:4318',
          'collector -> traces:4317',
          'collector -> spans:4317',
          'boards -> traces:3200',
          'boards -> spans:16686',
        ],
        ...['shipper -> gathered:24224', 'gathered -> lines:3100', 'boards -> lines:3100'],
        ...[
          'metrics -> api:9090',
          'metrics -> orders:9187',
          'metrics -> pager:9093',
          'history -> metrics:10901',
          'boards -> history:10902',
        ],
      ]),
    );
  });

  test('has the replicas, sizes, retention and buffers of the design', () => {
    expect(find(platform, 'Prometheus', 'metrics', 'spec')).toMatchObject({
      replicas: 2,
      retention: '1080h',
      resources: { limits: { memory: '6144Mi' } },
      storage: { volumeClaimTemplate: { spec: { resources: { requests: { storage: '70Gi' } } } } },
    });
    expect(find(platform, 'Alertmanager', 'pager', 'spec.replicas')).toBe(3);
    expect(valueOf('lines', 'singleBinary.replicas')).toBe(3);
    expect(valueOf('lines', 'loki.structuredConfig.limits_config.retention_period')).toBe('336h');
    expect(valueOf('traces', 'config')).toMatch(/block_retention: 72h.*scalable-single-binary/s);
    expect(valueOf('history', 'compactor.retention.resolutionRaw')).toBe('2400h');
    expect(valueOf('gathered', 'persistence')).toEqual({ enabled: true, size: '5Gi' });
    expect(platform.files.get('helm/gathered.yml')).toContain('total_limit_size 4294967296');
    expect(platform.files.get('secrets.env.example')).toMatch(/LINES_S3_BUCKET=.*TRACES_S3_BUCKET=.*HISTORY_S3_BUCKET=/s);
    expect(platform.warnings).toMatchObject([{ component: 'api', message: expect.stringContaining('no address for users') }]);
  });

  test('Tempo counts as alive while it waits for its ring', () => {
    expect(valueOf('traces', 'tempo.livenessProbe.httpGet.path')).toBe('/api/status/buildinfo');
  });

  test('samples each trace in one replica of the collector', () => {
    expect(valueOf('collector', 'alternateConfig.service.pipelines')).toMatchObject({
      'traces/route': { receivers: ['otlp'], exporters: ['loadbalancing'] },
      traces: { receivers: ['otlp/routed'] },
    });
  });

  test('names the component of each log file', () => {
    const [config = ''] = Object.values(valueOf('shipper', 'config.extraFiles') as Record<string, string>);
    const filters = at(parse(config), 'pipeline.filters') as { match_regex: string; set: string }[];
    const named = (folder: string): string[] =>
      filters.filter((each) => new RegExp(each.match_regex).test(`pod.var.log.pods.${folder}.0.log`)).map(({ set }) => set);
    expect(named('platform_api-6d4-x7_1a.api')).toEqual(['service_name api']);
    expect(named('platform_orders-2_1a.postgres')).toEqual(['service_name orders']);
    expect(['other_api-6d4-x7_1a.api', 'platform_my-api-6d4_1a.my-api', 'platform_orders-eu-1_1a.postgres'].flatMap(named)).toEqual([]);
  });

  test('gives the alerts to its Prometheus, or else to that of the cluster', async () => {
    expect(find(platform, 'PrometheusRule', 'metrics', 'spec.groups.0.rules.0.alert')).toBe('Failing');
    expect(find(platform, 'PrometheusRule', 'metrics', 'metadata.labels')).toMatchObject(
      find(platform, 'Prometheus', 'metrics', 'spec.ruleSelector.matchLabels')!,
    );
    const managed = await exported(PLATFORM.replace('prometheus metrics {', 'prometheus metrics { managed: on'));
    expect(managed.files.has('metrics.yaml')).toBe(false);
    expect(find(managed, 'PrometheusRule', 'design', 'spec.groups.0.rules.0.alert')).toBe('Failing');
  });

  test('warns of a receiver that gets no data, and of replicas without a bucket', async () => {
    const { warnings } = await exported('search_engine texts  fluentd relay { exports_to: [texts] }  loki lines { replicas: 2 }');
    expect(warnings.map(({ component }) => component)).toEqual(['relay', 'lines']);
  });

  test('keeps any text of the design inside its embedded file', async () => {
    const text = HOSTILE.filter((each) => each.length < 300).join('\n');
    const cluster = await exported(`alertmanager pager { receiver: ${archString(text)} }`);
    const [config = ''] = Object.values(find(cluster, 'Secret', 'pager--config', 'stringData') as Record<string, string>);
    expect(at(parse(config), 'receivers')).toEqual([{ name: JSON.parse(archString(text)) as string }]);
  });
});
