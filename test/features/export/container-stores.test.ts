import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ComposeService } from '../../../src/features/export/targets/compose/services.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { at, exported, find } from './targets/kubernetes/cluster.js';
import { design } from './design.js';
import { ALL_STORES, STORES } from './stores.js';

const architecture = await design(ALL_STORES);
const cluster = await exported(ALL_STORES);
const compose = new Map(exportArchitecture(architecture, 'compose').files.map(({ path, text }) => [path, text]));

describe('On Kubernetes', () => {
  const secrets = (find(cluster, 'Deployment', 'api', 'spec.template.spec.containers.0.env') as { name: string }[]).map(({ name }) => name);

  test.each([...STORES.keys()])('%s has storage, a password and metrics, or is external', (name) => {
    const text = cluster.files.get(`${name}.yaml`);
    if (text === undefined) {
      expect(cluster.files.get('secrets.env.example')).toContain(`${name.toUpperCase()}_ADDRESS=`);
      expect(find(cluster, 'NetworkPolicy', name, 'spec.podSelector.matchExpressions.0.values')).toEqual(['api']);
      return;
    }
    expect(text).toMatch(/(?:size|storage): \d+Gi/);
    expect(secrets).toContain(`${name.toUpperCase()}_PASSWORD`);
    const endpoints = find(cluster, 'PodMonitor', name, 'spec.podMetricsEndpoints') as { portNumber: number }[];
    expect(find(cluster, 'NetworkPolicy', name, 'spec.podSelector')).toEqual(find(cluster, 'PodMonitor', name, 'spec.selector'));
    expect(find(cluster, 'NetworkPolicy', name, 'spec.ingress')).toContainEqual({
      from: [{ namespaceSelector: { matchLabels: { 'spandrel/monitoring': 'true' } } }],
      ports: endpoints.map(({ portNumber }) => ({ protocol: 'TCP', port: portNumber })),
    });
  });

  test('PostgreSQL has the replicas, settings and backups of the design', () => {
    expect(find(cluster, 'Cluster', 'orders', 'spec')).toMatchObject({
      instances: 3,
      imageName: 'ghcr.io/cloudnative-pg/postgresql:18-standard-trixie',
      postgresql: { synchronous: { number: 1 }, parameters: { max_connections: '300' } },
    });
    expect(find(cluster, 'ScheduledBackup', 'orders', 'spec.cluster.name')).toBe('orders');
    expect(find(cluster, 'ConfigMap', 'api', 'data.ORDERS_READ_ADDRESS')).toBe('orders-ro:5432');
  });

  test('Kafka has the brokers and topics of the design, and always three controllers', async () => {
    const kafka = await exported(
      'message_queue k { replicas: 2 } message_queue t { in: k  partitions: 6  retention: 1d } app_server a a -> t: publish',
    );
    const specs = (kind: string): unknown[] => kafka.objects.filter((each) => each.kind === kind).map(({ spec }) => spec);
    expect(specs('KafkaNodePool')).toMatchObject([
      { roles: ['controller'], replicas: 3 },
      { roles: ['broker'], replicas: 2 },
    ]);
    expect(specs('KafkaTopic')).toMatchObject([{ partitions: 6, replicas: 2, config: { 'retention.ms': '86400000' } }]);
    expect(at(specs('Kafka'), '0.kafka.listeners.0.networkPolicyPeers.1.podSelector.matchLabels')).toEqual({
      'app.kubernetes.io/name': 'a',
    });
  });

  test('a managed store is external', async () => {
    const { files } = await exported('sql_database d { managed: on } app_server a a -> d');
    expect(files.get('secrets.env.example')).toBe('D_ADDRESS=\nD_USER=\nD_PASSWORD=\nD_DATABASE=\n');
  });
});

describe('In Compose', () => {
  const { services } = parse(compose.get('docker-compose.yml') ?? '') as { services: Record<string, ComposeService> };

  test.each([...STORES.keys(), 'watch', 'spans', 'alarms'])('%s has a volume, a fixed host name and a versioned image', (name) => {
    expect(services[name]?.hostname).toBe(name);
    expect(services[name]?.volumes?.at(-1)).toMatch(`${name}:/`);
    expect(services[name]?.image).toMatch(/:v?\d/);
  });

  test('Prometheus discovers services of the project, at the ports of their metrics', () => {
    const jobs = at(parse(compose.get('monitoring/prometheus.yml') ?? ''), 'scrape_configs') as unknown[];
    const targets = jobs.map((job) => [at(job, 'dns_sd_configs.0.names.0'), at(job, 'dns_sd_configs.0.port')]);
    expect(targets).toEqual(
      expect.arrayContaining([
        ['api', 9090],
        ['mypostgres--exporter', 9187],
        ['myrabbitmq', 15692],
      ]),
    );
    for (const [host] of targets) expect(Object.keys(services)).toContain(host);
    expect(compose.get('README.md')).toMatch(/\bmysolr\b[\w, ]*: It is not scraped/);
  });
});
