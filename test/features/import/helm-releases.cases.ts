import { describe, expect, test } from 'vitest';
import { imported } from './imported.js';

const release = (name: string, chart: string, values: object, more = {}): object => ({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name, namespace: 'shop' },
  spec: { chart: { spec: { chart } }, values, ...more },
});

describe('Helm releases', () => {
  test.each([
    ['postgresql', { architecture: 'replication', readReplicas: { replicaCount: 2 } }, /sql_database data \{[^}]*replication_factor: 3/],
    ['redis', {}, /cache data \{[^}]*replication_factor: assumed 4/],
    ['redis-cluster', { cluster: { nodes: 9, replicas: 2 } }, /replication_factor: 3\s+shards: 3/],
    ['kafka', { controller: { replicaCount: 5 } }, /message_queue data \{[^}]*engine: kafka\s+replicas: 5\s+(?!replication)/],
    ['elasticsearch', { replicas: 5 }, /search_engine data \{[^}]*nodes: 5\s+(?!master|replica)/],
  ])('the chart %s has the machines of its values', async (chart, values, expected) => {
    expect((await imported({ 'a.json': release('data', chart, values) })).text).toMatch(expected);
  });

  test('an application of Flux has its programs, subcharts, entry and calls', async () => {
    const values = {
      web: { replicas: 3, autoscaling: { enabled: true, minReplicas: 3, maxReplicas: 9 } },
      sidekiq: { replicas: 2 },
      ingress: { enabled: true, hosts: [{ host: 'store.acme.com' }] },
      auth: { url: 'https://store.acme.com' },
      redis: { enabled: true, architecture: 'standalone' },
      postgresql: { enabled: false, host: 'ledger-postgresql' },
      elasticsearch: { enabled: false },
    };
    const valuesFrom = [{ kind: 'Secret', name: 'private' }];
    const { text, calls, notes } = await imported({
      'a.json': release('store', './charts/store', values, { valuesFrom }),
      'b.json': release('ledger', 'postgresql', {}),
      'c.json': release('certificates', 'cert-manager', {}),
      'd.json': {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 'private' },
        stringData: { 'values.yaml': 'env: { MONGO_URL: "mongodb://hunter2.example.com" }' },
      },
    });
    expect(calls).toEqual([
      'store_redis -> store_sidekiq',
      'store_sidekiq -> ledger',
      'store_sidekiq -> mongodb',
      'store_web -> ledger',
      'store_web -> mongodb',
      'store_web -> store_redis',
      'store_web_ingress -> store_web',
    ]);
    expect(text).toMatch(/store_web \{[^}]*replicas: 3\s+scaling: \{ min: 3, max: 9 \}/);
    expect(notes).toContain('certificates: its chart extends the cluster');
    expect(notes).toContain('helm get manifest store');
  });

  test('the controllers of a library chart have their images, and values can name the release', async () => {
    const { calls, kinds } = await imported({
      'a.yaml': `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: wiki }
spec:
  chartRef: { kind: OCIRepository, name: app-template }
  values:
    controllers:
      main: { containers: { app: { image: { repository: acme/wiki }, env: { DB_HOST: "{{ .Release.Name }}-data" } } } }
      data: { containers: { app: { image: { repository: postgres } } } }`,
    });
    expect(kinds).toMatchObject({ wiki: 'app_server', wiki_data: 'sql_database' });
    expect(calls).toEqual(['wiki -> wiki_data']);
  });

  test('a release whose manifests are in the sources adds nothing', async () => {
    const spec = { replicas: 4, template: { spec: { containers: [{ image: 'notes' }] } } };
    const { text } = await imported({
      'a.json': release('notes', 'notes', { replicaCount: 2 }),
      'b.json': { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'notes', namespace: 'shop' }, spec },
    });
    expect(text).toContain('replicas: 4');
  });

  test('a helm_release calls the resources and the releases that its values name', async () => {
    const { text, calls } = await imported({
      'main.tf': `provider "aws" { region = "eu-west-1" }
variable "domain" {}
resource "aws_db_instance" "ledger" { engine = "postgres" }
resource "aws_s3_bucket" "files" {}
resource "kubernetes_secret" "s" {
  metadata { name = "storage" }
  data = { bucket = aws_s3_bucket.files.id }
}
resource "helm_release" "broker" {
  name  = "events"
  chart = "oci://registry.example.com/charts/rabbitmq"
}
resource "helm_release" "shop" {
  name  = "shop"
  chart = "shop"
  values = [<<-END
    replicaCount: 2
    domain: \${var.domain}
    existingSecret: storage
    externalDatabase:
      host: \${aws_db_instance.ledger.address}:5432
    END
  ]
  set {
    name  = "replicaCount"
    value = 5
  }
  set {
    name  = "extraEnv.AMQP_URL"
    value = "amqp://shop:hunter2@\${helm_release.broker.name}-rabbitmq"
  }
  set_sensitive {
    name  = "redisUrl"
    value = "redis://hunter2.example.com"
  }
}`,
    });
    expect(calls).toEqual(['shop -> events', 'shop -> files', 'shop -> ledger']);
    expect(text).toMatch(/app_server shop \{[^}]*replicas: 5/);
  });
});
