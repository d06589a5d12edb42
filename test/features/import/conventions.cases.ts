import { describe, expect, test } from 'vitest';
import { imported, importFiles, type Files } from './imported.js';

const pod = (name: string, container = ''): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec: { template: { metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: main, image: ${name}, ${container} }] } } }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} } }
`;
const namesIn = (files: Files): string[] =>
  importFiles(files)
    .components.map(({ name }) => name)
    .sort();

describe('conventions of repositories', () => {
  test('an ARN with pseudo parameters names a resource of the service, also one that a later event creates', async () => {
    const arn = (service: string, name: string): string => `"arn:aws:${service}:#{AWS::Region}:#{AWS::AccountId}:${name}"`;
    const { calls } = await imported({
      'serverless.yml': `service: shop
provider: { name: aws }
functions:
  take:
    events: [{ http: POST / }]
    iamRoleStatements: [{ Effect: Allow, Action: "kinesis:putrecord", Resource: ${arn('kinesis', 'stream/sales')} }]
  bill:
    events: [{ stream: ${arn('kinesis', 'stream/sales')} }]
    environment: { TOPIC: ${arn('sns', 'unpaid')} }
  remind:
    events: [{ sns: unpaid }]
resources:
  Resources:
    Orders: { Type: "AWS::Kinesis::Stream", Properties: { Name: sales } }
`,
    });
    expect(calls).toEqual(['api -> take', 'bill -> remind', 'orders -> bill', 'take -> orders']);
  });

  test('a variable names a bucket by the same expression as the bucket itself', async () => {
    const lambda = (name: string): object => ({
      Type: 'AWS::Lambda::Function',
      Properties: { Environment: { Variables: { BUCKET: { 'Fn::Sub': name } } } },
    });
    const { calls } = await imported({
      'template.json': {
        Resources: {
          Files: { Type: 'AWS::S3::Bucket', Properties: { BucketName: { 'Fn::Sub': '${AWS::StackName}-${AWS::Region}' } } },
          Same: lambda('${AWS::StackName}-${AWS::Region}'),
          Other: lambda('${AWS::StackName}-${AWS::AccountId}'),
        },
      },
    });
    expect(calls).toEqual(['same -> files']);
  });

  test('a dataset of BigQuery is called by its name or through a table', async () => {
    const { calls } = await imported({
      'main.tf': `resource "google_bigquery_dataset" "sales" {
  dataset_id = "sales"
}
resource "google_bigquery_table" "days" {
  dataset_id = google_bigquery_dataset.sales.dataset_id
}
resource "google_cloudfunctions_function" "report" {
  environment_variables = { TABLE = google_bigquery_table.days.id }
}
resource "google_cloudfunctions_function" "load" {
  environment_variables = { DATASET = google_bigquery_dataset.sales.dataset_id }
}
`,
    });
    expect(calls).toEqual(['load -> sales', 'report -> sales']);
  });

  test('a proxy with the variables of a server calls the server, and not its stores', async () => {
    const { calls } = await imported({
      'compose.yaml': `x-app: &app
  image: shop
  environment: { DB_HOST: db, REDIS_URL: "redis://cache", LOCALE: en }
services:
  shop-nginx: { <<: *app, ports: ["80:80"], depends_on: [rails] }
  rails: { <<: *app }
  db: { image: postgres }
  cache: { image: redis }
`,
    });
    expect(calls).toEqual(['rails -> cache', 'rails -> db', 'shop_nginx -> rails']);
  });

  test('the manifests of a workshop are not the system', () => {
    expect(namesIn({ 'workshop/a.yaml': pod('a') + pod('b'), 'deploy/k8s/a.yaml': pod('a') + pod('c') })).toEqual(['a', 'c']);
  });

  test.each([
    ['plain', 'debugged', 'deploy/plain'],
    ['base', 'debugged', 'deploy/debugged'],
    ['plain', 'prod', 'deploy/prod'],
  ])('among the kustomization %s and its overlays traced and %s, the main one is %s', (base, overlay, main) => {
    const { deployments } = importFiles({
      [`deploy/${base}/kustomization.yaml`]: 'resources: [a.yaml]',
      [`deploy/${base}/a.yaml`]: pod('a'),
      [`deploy/${overlay}/kustomization.yaml`]: `resources: [../${base}]`,
      'deploy/traced/kustomization.yaml': `resources: [../${base}]`,
    });
    expect(deployments).toEqual([main]);
  });

  test('an all-in-one program is an alternative to the programs of its product', () => {
    const files = { 'all.yaml': pod('shop-all'), 'auth.yaml': pod('shop-auth'), 'web.yaml': pod('shop-web') };
    expect(namesIn(files)).toEqual(['shop_auth', 'shop_web']);
    expect(importFiles(files).otherDeployments.map(({ paths }) => paths)).toEqual([['all.yaml']]);
    expect(namesIn({ ...files, 'all.yaml': pod('sync-all') })).toEqual(['shop_auth', 'shop_web', 'sync_all']);
  });

  test('a Spring program reads the ConfigMap and the Secret with its name', async () => {
    const stored = (kind: string, name: string, data: string): string =>
      `---\napiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name} }\n${data}\n`;
    const { calls } = await imported({
      'all.yaml': [
        ...['front', 'orders', 'other', 'mongo'].map((name) => pod(name)),
        stored('ConfigMap', 'front', 'data: { application.yml: "routes:\\n  - uri: lb://orders" }'),
        stored('Secret', 'orders', 'stringData: { spring.data.mongodb.uri: "mongodb://me:hunter2@mongo/shop" }'),
        stored('ConfigMap', 'other', 'data: { DB_HOST: mongo }'),
      ].join(''),
    });
    expect(calls).toEqual(['front -> orders', 'orders -> mongo']);
  });
});
