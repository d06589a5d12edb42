import { describe, expect, test } from 'vitest';
import { summaryOf } from '../../../src/features/import/index.js';
import { filled } from '../../../src/features/import/input/templates.js';
import { updateDesign } from '../../../src/features/import/update/update.js';
import { imported, importFiles, type Files } from './imported.js';

const object = (kind: string, name: string, rest: string): string =>
  `---\napiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name} }\n${rest}\n`;
const service = (name: string): string => object('Service', name, `spec: { selector: { app: ${name.replace(/,.*/, '')} } }`);
const server = (name: string, containers = '{ image: shop/app }', replicas = '3', pod = ''): string =>
  object(
    'Deployment',
    name,
    `spec:\n  replicas: ${replicas}\n  template: { metadata: { labels: { app: ${name} } }, spec: { ${pod}containers: [${containers}] } }`,
  ) + service(name);
const ingress = (name: string, host: string, more = ''): string =>
  object('Ingress', name, `spec: { ${more}rules: [{ host: ${host}, http: { paths: [{ backend: { service: { name: app } } }] } }] }`);
const compose = (app: string): string =>
  `services:\n  app: { image: app, ports: ["80:80"], links: [db], ${app} }\n  db: { image: postgres }\n  a: { image: a }\n  b: { image: b }\n  c: { image: c }`;
const LAPTOP = compose('build: ., volumes: [".:/app"]');
const database = (more = ''): string =>
  `resource "aws_db_instance" "orders" {\n engine = "postgres"\n identifier = "orders"\n ${more}\n}\n`;
const warnings = async (files: Files): Promise<string[]> =>
  (await imported(files)).findings.filter(({ severity }) => severity === 'warning').map(({ code }) => code);

describe('production by content', () => {
  test.each([
    'build: ., volumes: [".:/app"]',
    'build: { target: dev }',
    'environment: [RAILS_ENV=development]',
    'command: uvicorn app --reload',
  ])('a Compose file with %s is development, and gets no warning', async (sign) => {
    const files = { 'compose.yaml': compose(sign) };
    const result = importFiles(files);
    expect(result.development).toBe(true);
    for (const line of [summaryOf(result)[0], result.text.split('\n')[0]]) expect(line).toContain('Only a development set-up');
    expect(await warnings(files)).toEqual([]);
  });

  test('a Compose file of a server keeps its warnings', async () => {
    const files = { 'compose.yaml': compose('build: ., volumes: [".:/app"], environment: [RAILS_ENV=production]') };
    expect(importFiles(files).caveat).toBeNull();
    expect(await warnings(files)).toContain('reliability/spof');
  });

  test.each([
    ['k8s/app.tpl', '3', 'replicas: 3'],
    ['.k8s/app', '${COUNT}', 'replicas: assumed 1'],
    ['k8s/app.yml.j2', '{% if big %}4{% else %}2{% endif %}', 'replicas: assumed 4'],
    ['k8s/app.yaml', '{{ count | default(5) }}', 'replicas: assumed 5'],
    ['k8s/app.erb', '<%= count %>', 'replicas: assumed 1'],
  ])('the template %s beats a larger laptop', async (path, replicas, expected) => {
    const template = server('app', undefined, replicas);
    const { text, notes } = await imported({ 'compose.yaml': LAPTOP, [path]: template });
    expect(text).toContain(expected);
    expect(notes).toContain('in place of db');
    expect(importFiles({ 'compose.yaml': LAPTOP, [path]: template.replaceAll('\n', '\r\n') }).text).toBe(text);
  });

  test('a Template of OpenShift has the defaults of its parameters', () => {
    const pods =
      '{ apiVersion: v1, kind: DeploymentConfig, metadata: { name: "${NAME}" }, spec: { replicas: "${{N}}", template: { spec: { containers: [{ image: x }] } } } }';
    const template = object('Template', 't', `parameters: [{ name: NAME, value: app }, { name: N, value: "2" }]\nobjects: [${pods}]`);
    expect(importFiles({ 'app.yml': template }).text).toContain('app { replicas: 2 }');
  });

  test('any template keeps its lines', () => {
    const pieces = ['{{', '}}', '{%', '%}', '<%', '%>', '{#', '#}', '${', '}', ' if ', ' else ', ' end ', '| default(', 'a', '\n'];
    let seed = 7;
    for (let run = 0; run < 500; run++) {
      const template = Array.from({ length: 60 }, () => pieces[(seed = (seed * 48_271) % 2_147_483_647) % pieces.length]).join('');
      expect(filled(template).content.split('\n')).toHaveLength(template.split('\n').length);
    }
  });

  test.each<[string, Files, string]>([
    ['AWS CDK', { 'compose.yaml': LAPTOP, 'cdk.json': {} }, 'cdk.json'],
    ['without --render', { 'main.tf': database(), 'chart/Chart.yaml': 'name: shop' }, 'chart/Chart.yaml'],
    ['a remote module', { 'main.tf': `module "x" {\n source = "acme/shop/aws"\n size = 2\n}\n${database()}` }, 'main.tf:1'],
    ['heroku_app', { 'compose.yaml': LAPTOP, 'main.tf': 'resource "heroku_app" "x" {}' }, 'main.tf:1'],
    ['cannot be parsed', { 'a.yaml': server('app'), 'b.tpl': server('b', '[') }, 'b.tpl'],
    ['Only staging', { 'staging/app.yaml': server('app') }, 'staging/'],
    ['Only staging', { 'k8s/app.yaml': server('app, namespace: shop-staging') }, 'k8s/'],
    ['a public Service', { 'a.yaml': service('app') + server('b') + ingress('door', 'a.org') }, 'a.yaml:3'],
    ['No application', { 'tf/main.tf': database() }, 'tf/'],
  ])('the first line says "%s", and a question has the file', (words, files, lead) => {
    const result = importFiles(files);
    expect(summaryOf(result)[0]).toContain(words);
    expect(result.openQuestions[0]?.topic).toBe('deployment');
    expect(result.openQuestions[0]?.files).toContain(lead);
  });

  test.each<Files>([
    { 'main.tf': `locals { days = { default = 0, prod = 7 } }\n${database('backup_retention_period = local.days[terraform.workspace]')}` },
    { 'main.tf': `variable "env" { default = "dev" }\n${database('backup_retention_period = var.env == "prod" ? 7 : 0')}` },
    {
      'main.tf': `variable "env" {}\nvariable "days" {}\n${database('backup_retention_period = var.days')}`,
      'a.tfvars': 'env = "dev"\ndays = 0',
      'b.tfvars': 'env = "prod"\ndays = 7',
    },
    {
      'ci/terraform/app/main.tf': `variable "days" { default = 0 }\n${database('backup_retention_period = var.days')}`,
      'ci/terraform/dns/main.tf': 'variable "zone" {}',
      'ci/terraform/vars/prod.tfvars': 'days = 7',
    },
    {
      'stack.yaml': `Parameters: { Stage: { Type: String, Default: dev } }\nConditions: { Big: !Equals [!Ref Stage, prod] }
Resources: { Orders: { Type: "AWS::RDS::DBInstance", Properties: { Engine: postgres, BackupRetentionPeriod: !If [Big, 7, 0] } } }`,
    },
  ])('the workspace, a variable or a parameter is that of production (%#)', (files) => {
    expect(importFiles(files).text.split('\nenvironment')[0]).toContain('backup: on');
  });

  const url = 'postgres://x1.eu-west-1.rds.amazonaws.com/shop';
  const lambda = (host: string): string =>
    `resource "aws_lambda_function" "app" {\n environment { variables = { DB_HOST = ${host} } }\n}\n`;
  test.each<Files>([
    { 'k8s/app.yaml': server('app', `{ image: app, env: [{ name: DATABASE_URL, value: "${url}" }] }`) },
    { 'helm/app/Chart.yaml': 'name: app', 'helm/values-prod.yaml': `image: { repository: app }\nenv: { DATABASE_URL: "${url}" }` },
    { 'prod/app/main.tf': `data "aws_db_instance" "x" { db_instance_identifier = "orders" }\n${lambda('data.aws_db_instance.x.address')}` },
    { 'prod/app/main.tf': `data "terraform_remote_state" "x" {}\n${lambda('data.terraform_remote_state.x.outputs.host')}` },
  ])('a program and the store of another part are one system (%#)', async (files) => {
    const { calls, kinds } = await imported({
      ...files,
      'prod/data/main.tf': `${database()}output "host" { value = aws_db_instance.orders.address }`,
    });
    expect(calls).toEqual(['app -> orders']);
    expect(Object.values(kinds).filter((kind) => kind === 'sql_database')).toHaveLength(1);
  });

  test('the database of the laptop is assumed behind a missing Secret', () => {
    const files = { 'compose.yaml': LAPTOP, 'k8s/a.yaml': server('app', '{ image: app, envFrom: [{ secretRef: { name: all } }] }') };
    expect(importFiles(files).text).toMatch(/db \{ engine: postgres\w* \}[\s\S]*assumed app -> db/);
  });

  test('an update replaces the first line', () => {
    const texts = [{ 'cdk.json': {} }, { Procfile: 'web: x' }, {}].map((more) => importFiles({ 'a.yaml': server('app'), ...more }).text);
    for (const before of texts)
      for (const after of texts) expect(updateDesign(before, `${before}// Mine\n`, after).text.split('\n')[0]).toBe(after.split('\n')[0]);
  });

  test('an autoscaler without a known minimum confirms no number of replicas', () => {
    for (const [replicas, least] of [
      ['$N', ''],
      ['1', 'minReplicas: $MIN,'],
    ]) {
      const scaler = object('HorizontalPodAutoscaler', 'app', `spec: { scaleTargetRef: { name: app }, ${least} maxReplicas: 9 }`);
      expect(importFiles({ 'a.yaml': server('app', undefined, replicas) + scaler }).text).toContain('replicas: assumed 1');
    }
  });

  test('a proxy in the pod of a server is not the server', async () => {
    const containers = '{ image: nginx, volumeMounts: [{ name: c }] }, { image: shop/app, ports: [{ containerPort: 3000 }] }';
    const conf = object('ConfigMap', 'c', 'data: { a.conf: "proxy_pass http://127.0.0.1:3000;" }');
    const { kinds } = await imported({
      'a.yaml': server('app', containers, '3', 'volumes: [{ name: c, configMap: { name: c } }], ') + conf,
    });
    expect(kinds.app).toBe('app_server');
  });

  test('the Ingresses of a controller are one balancer, and share the certificate of a host', () => {
    const read = (host: string, more = ''): string =>
      importFiles({ 'a.yaml': server('app') + ingress('one', 'a.org', `${more}tls: [{}], `) + ingress('two', host, more) }).text;
    expect(read('a.org').match(/tls: .*/g)).toEqual(['tls: terminate']);
    expect(read('b.org').match(/tls: .*/g)).toEqual(['tls: none // only for two']);
    expect(read('a.org', 'ingressClassName: alb, ').match(/^load_balancer/gm)).toHaveLength(2);
  });

  test('tools of the cluster are left out beside an application', () => {
    const tool =
      server('renewer, namespace: tools', undefined, '1', 'serviceAccountName: renewer, ') +
      object('ClusterRole', 'r', 'rules: [{ verbs: [update] }]') +
      object('ClusterRoleBinding', 'r', 'roleRef: { name: r }\nsubjects: [{ name: renewer }]');
    const names = (content: string): string[] => importFiles({ 'a.yaml': content }).components.map(({ name }) => name);
    expect(names(tool + server('app'))).toEqual(['app']);
    expect(names(tool)).toEqual(['renewer']);
  });

  test('a public service of a cloud is an entry also with an inside caller', () => {
    const files = {
      'main.tf': `resource "google_cloud_run_v2_service" "api" { location = "us-east1" }
resource "google_cloud_run_v2_service" "mailer" {\n location = "us-east1"\n template { containers { env {\n name = "API_URL"\n value = google_cloud_run_v2_service.api.uri\n} } }\n}
resource "google_cloud_run_v2_service_iam_member" "all" {\n name = google_cloud_run_v2_service.api.name\n role = "roles/run.invoker"\n member = "allUsers"\n}`,
    };
    expect(importFiles(files).text).toMatch(/ {2}clients -> api[\s\S]*mailer -> api/);
  });

  test('a missing readiness probe is a warning only with proof', async () => {
    expect(await warnings({ 'a.yaml': server('app') })).toContain('app/no-readiness-probe');
    for (const content of [
      server('app', '{ image: app, readinessProbe: { tcpSocket: {} } }'),
      server('app', undefined, '3\n  {% include "x" %}'),
    ])
      expect(importFiles({ 'a.yaml': content }).text).not.toContain('readiness');
  });
});
