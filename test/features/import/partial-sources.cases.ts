import { describe, expect, test } from 'vitest';
import { dutyOf } from '../../../src/features/import/roles.js';
import { newSchedule } from '../../../src/features/import/schedules.js';
import { imported, type Files } from './imported.js';

const object = (kind: string, name: string, spec: string): string =>
  `---\napiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: ${spec}\n`;
const workload = (name: string, rest = ''): string =>
  object('Deployment', name, `{ template: { spec: { containers: [{ image: ${name}, ${rest} }] } } }`);
const shop = (others = '', variables = ''): Files => ({
  Dockerfile: 'FROM python',
  'shop/settings.py': '',
  'k8s/kustomization.yaml': 'resources: [all.yaml]\nsecretGenerator: [{ name: keys, envs: [.env] }]',
  'k8s/all.yaml': workload('shop', `envFrom: [{ secretRef: { name: keys } }], env: [${variables}]`) + others,
});

describe('sources that show a part of production', () => {
  test('a key that Kustomize copies between Secrets has its value', async () => {
    const { text } = await imported({
      '.env': 'STOCK_URL=http://stock',
      'all.yaml':
        workload('shop', 'envFrom: [{ secretRef: { name: one } }]') +
        workload('stock').replace('template: {', 'template: { metadata: { labels: { app: stock } },') +
        object('Service', 'stock', '{ selector: { app: stock } }'),
      'kustomization.yaml':
        'resources: [all.yaml]\nsecretGenerator: [{ name: keys, envs: [.env] }, { name: one, literals: [STOCK_URL=] }]\nreplacements: [{ path: keys.yml }]',
      'keys.yml':
        '- source: { name: keys, fieldPath: data.STOCK_URL }\n  targets: [{ select: { kind: Secret, name: one }, fieldPaths: [data.STOCK_URL] }]',
    });
    expect(text).toMatch(/(?<!assumed )shop -> stock/);
    expect(text).not.toContain('`replacements`');
  });

  test.each([
    ['shop/settings.py', 'DATABASES = {"default": dj_database_url.config()}', 'database'],
    ['shop/settings.py', 'HOST = env("DATABASES_HOST")', 'database'],
    ['shop/settings.py', 'BROKER = env("BROKER_URL", "amqp://localhost")', 'rabbitmq'],
    ['config/database.yml', 'production:\n  adapter: mysql2', 'mysql'],
    ['config/cable.yml', 'production:\n  url: <%= ENV["REDIS_URL"] %>', 'redis'],
  ])('a missing env file hides the store of %s: %s', async (path, content, store) => {
    expect((await imported({ ...shop(), [path]: content })).text).toContain(`assumed shop -> ${store}`);
  });

  test('an optional variable reaches a deployed store, and adds none', async () => {
    const { text } = await imported({
      ...shop(workload('elasticsearch') + workload('rabbitmq'), '{ name: BROKER_URL, value: "amqp://u:hunter2@old" }'),
      'shop/settings.py': 'A = env("ELASTICSEARCH_HOST")\nB = env("REDIS_URL")',
    });
    expect(text).toContain('assumed shop -> elasticsearch');
    expect(text).toContain('assumed shop -> rabbitmq');
    expect(text).not.toContain('redis');
  });

  test('what the design lacks is a question', async () => {
    const { notes } = await imported({
      ...shop(
        object(
          'HorizontalPodAutoscaler',
          'shop',
          '{ scaleTargetRef: { name: shop }, maxReplicas: 4, targetCPUUtilizationPercentage: 300 }',
        ),
      ),
      'shop/settings.py': 'FILES = "storages.backends.s3.S3Storage"\nDB = env("DB_HOST")',
      'compose.dev.yaml': 'services:\n  shop: { build: ., volumes: [".:/app"] }\n  orders: { image: mysql }\n  stock: { image: mysql }',
      'edge/wrangler.toml': 'name = "edge"',
    });
    for (const part of ['object storage?', '300%', 'in place of orders, stock', 'Cloudflare Workers']) expect(notes).toContain(part);
  });

  test.each([
    ['0.0.0.0/0', 'https://shop.test.org', 'tls: none'],
    ['0.0.0.0/0', 'See https://shop.test.', 'tls: assumed none'],
    ['192.0.2.0/24', '', 'tls: assumed none'],
  ])('an Ingress for %s with the README "%s" has %s', async (range, readme, expected) => {
    const entry = object('Ingress', `door, annotations: { allowlist-source-range: ${range} }`, '{ rules: [{ host: shop.test }] }');
    expect((await imported({ ...shop(entry), 'README.md': readme })).text).toContain(expected);
  });

  test('a chart has its unconditional stores, and not the calls of its subcharts', async () => {
    const store = 'apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata:\n  name: {{ .Release.Name }}\nspec: { instances: 3 }\n';
    const { text } = await imported({
      'Chart.yaml': 'name: shop\ndependencies: [{ name: hook, alias: announce }]',
      'values-prod.yaml': 'image: { repository: shop }\nannounce: { chatEndpoint: "https://api.chatter.io" }',
      'templates/orders.yaml': store,
      'templates/spare.yaml': `{{ if .Values.spare }}\n${store}{{ end }}`,
    });
    expect(text).toMatch(/sql_database shop_orders[^}]*replication_factor: assumed 3/);
    expect(text).not.toMatch(/spare|chatter/);
  });

  test('a server can have the name of a job library', () => {
    expect(['bull-api', 'api-bull'].map((name) => dutyOf({ name })?.role)).toEqual([undefined, 'consumer']);
  });

  test('the interval of a job in office hours is assumed', () => {
    expect(newSchedule('report', 'CronJob', '0 8-17 * * *').properties.get('every')?.isAssumed).toBe(true);
  });
});
