// The contract with the application, read from the files of each target.
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ComposeService } from '../../../../src/features/export/targets/compose/services.js';
import { exportArchitecture, type Exported, type ExportTarget } from '../../../../src/features/export/index.js';
import { exported, find } from '../targets/kubernetes/cluster.js';
import { composeService, composeVariables, kubernetesVariables } from '../targets/compose/containers.js';
import { built } from '../built/index.js';
import { design } from '../design.js';
import { STORES } from '../stores.js';
import { manifestOf } from '../manifest.js';

const IMAGE = 'image: "shop/app:1"';
const TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes'] as const;
const textOf = ({ files }: Exported, paths = /\.(?:ts|ya?ml)$/): string =>
  files.some(({ path }) => path === 'terraform.tf')
    ? built({ files }).text()
    : files.flatMap(({ path, text }) => (paths.test(path) ? text : [])).join('\n');

async function variablesIn(text: string, target: ExportTarget): Promise<string[]> {
  if (target === 'compose') return Object.keys(await composeVariables(text, 'api'));
  if (target === 'kubernetes') return Object.keys(await kubernetesVariables(text, 'api'));
  const code = textOf(exportArchitecture(await design(text), target));
  // A construct of the CDK adds its links when a caller is connected to it.
  return [...code.matchAll(/(?:\bIT_|links\.)([A-Z_]+)/g)].map(([, end]) => `IT_${end}`);
}

const API = ['ENDPOINT', 'REGION'];
/** The variables beside the address, as in the manual. */
const RESOURCES: Readonly<Record<string, readonly string[]>> = {
  mydynamodb: [...API, 'TABLE'],
  mysqs: [...API, 'QUEUE_URL'],
  mykinesis: [...API, 'STREAM'],
  files: [...API, 'BUCKET'],
  mykafka: ['TOPIC'],
  myrabbitmq: ['QUEUE'],
  jobs: ['QUEUE'],
  mycassandra: ['KEYSPACE'],
  myscylladb: ['KEYSPACE'],
};
/** AWS has no service with the protocol of these. */
const NOT_ON_AWS = ['myconsul', 'myzookeeper', 'myetcd', 'myinfluxdb', 'mytimescaledb', 'myvictoriametrics', 'myclickhouse', 'mysolr'];

test.each([...STORES])('A caller of %s has the same variables in all targets', async (name, store) => {
  const text = `app_server api { ${IMAGE} }  ${store.replace(` ${name}`, ' it')}  api -> it`;
  for (const target of TARGETS.slice(NOT_ON_AWS.includes(name) ? 2 : 0)) {
    const ends = RESOURCES[name === 'mykinesis' && target === 'compose' ? 'mykafka' : name] ?? [];
    expect(await variablesIn(text, target), target).toEqual(expect.arrayContaining(['ADDRESS', ...ends].map((end) => `IT_${end}`)));
  }
});

test.each(TARGETS)('In %s, a program reaches the store of its `outbox`', async (target) => {
  const text = `users u { rate: 1/s }  app_server api { ${IMAGE} }  sql_database it  message_queue q  flow f { u -> api ~> q { outbox: it } }`;
  expect(await variablesIn(text, target)).toContain('IT_ADDRESS');
});

const SHOP = `users people { rate: 1/s }  load_balancer entry  schedule nightly { every: 1d  at: 02:30  count: 2 }
  app_server api { ${IMAGE} }  worker mailer { ${IMAGE} }  worker report { ${IMAGE} }
  message_queue mails { engine: sqs  ordered: on }  key_value_store albums { engine: dynamodb  partition_key: "it's $a" }
  message_queue brokers  message_queue order_events { in: brokers  partitions: 6 }
  flow buy { people -> entry -> api ~> mails ~> mailer  api ~> order_events }
  flow close { nightly -> report -> albums }`;
const withApi = (properties: string): string => SHOP.replace('api {', `api { ${properties}`);
const CONTAINER = 'spec.template.spec.containers.0';

test.each(TARGETS)('In %s, `env` replaces the name of a topic', async (target) => {
  expect(textOf(exportArchitecture(await design(SHOP), target))).toMatch(/ORDER_EVENTS_TOPIC\W+(?:value\W+)?order-events/);
  const own = exportArchitecture(await design(withApi('env: { ORDER_EVENTS_TOPIC: "mine" }')), target);
  expect(textOf(own)).toMatch(/ORDER_EVENTS_TOPIC\W+(?:value\W+)?mine/);
  expect(textOf(own)).not.toMatch(/ORDER_EVENTS_TOPIC\W+(?:value\W+)?order-events/);
});

test('Compose creates the resources of its variables before the programs start', async () => {
  const files = exportArchitecture(await design(SHOP), 'compose');
  const { services } = parse(textOf(files, /^docker-compose/)) as { services: Record<string, ComposeService> };
  for (const [program, store, variable] of [
    ['mailer', 'mails', 'MAILS_QUEUE_URL'],
    ['report', 'albums', 'ALBUMS_TABLE'],
    ['api', 'brokers', 'ORDER_EVENTS_TOPIC'],
  ] as const) {
    const { environment, depends_on: first } = services[program]!;
    expect(services[`${store}--setup`]?.entrypoint?.at(-1)).toContain(environment![variable]!.split('/').at(-1));
    expect(first?.[`${store}--setup`]).toEqual({ condition: 'service_completed_successfully' });
  }
  expect(services['albums--setup']?.entrypoint?.at(-1)).toContain(String.raw`"it'\''s $$a"`);
});

test('A consumer needs no port, unless it has one', async () => {
  const cluster = await exported(SHOP);
  expect(cluster.files.get('mailer.yaml')).not.toMatch(/Probe|kind: Service\n/);
  expect((await exported(SHOP.replace('mailer {', 'mailer { port: 81'))).files.get('mailer.yaml')).toContain('livenessProbe');
});

test('A worker that only a schedule calls runs its image for each run', async () => {
  const cluster = await exported(SHOP);
  const pod = { restartPolicy: 'Never', containers: [{ image: 'report' }] };
  expect(find(cluster, 'CronJob', 'report--nightly', 'spec')).toMatchObject({
    schedule: '30 2 * * *',
    jobTemplate: { spec: { backoffLimit: 0, template: { spec: pod } } },
  });
  expect(cluster.files.get('report.yaml')).not.toMatch(/Probe|Deployment/);
  expect(await composeService(SHOP, 'report')).toHaveProperty('profiles');
  expect(
    textOf(exportArchitecture(await design(SHOP), 'compose'), /nightly\.sh/).match(/compose run --rm -T -e RUN_COUNT=2 .*? report/g),
  ).toHaveLength(1);
  for (const target of TARGETS)
    expect(exportArchitecture(await design(SHOP), target).notes.join()).toContain('without a request and then exit');
});

describe('The file system', () => {
  test.each([
    ['"/var/run/"', true],
    ['"/var/run", "/"', false],
  ])('with `writable: [%s]` is the same in all targets', async (paths, isReadOnly) => {
    const text = `app_server api { ${IMAGE}  writable: [${paths}] }`;
    expect(find(await exported(text), 'Deployment', 'api', CONTAINER)).toMatchObject({
      securityContext: { readOnlyRootFilesystem: isReadOnly },
      volumeMounts: [{ mountPath: '/tmp' }, { mountPath: '/var/run' }],
    });
    const { read_only: readOnly = false, tmpfs = [] } = await composeService(text, 'api');
    expect([readOnly, tmpfs.map((each) => each.split(':')[0])]).toEqual([isReadOnly, isReadOnly ? ['/tmp', '/var/run'] : []]);
    expect(textOf(exportArchitecture(await design(text), 'terraform'))).toMatch(
      new RegExp(`"/var/run".*readonlyRootFilesystem += ${isReadOnly}`, 's'),
    );
    for (const target of ['terraform', 'cdk'] as const)
      expect(textOf(exportArchitecture(await design(text), target)), target).toContain('/var/run');
  });

  test('is read-only in Compose only with `writable`', async () => {
    expect(await composeService(`app_server api { ${IMAGE} }`, 'api')).not.toHaveProperty('read_only');
    expect(await composeService(`app_server api { ${IMAGE}  writable: [] }`, 'api')).toHaveProperty('read_only', true);
  });

  test.each(['run', '', '/a/../etc', '/a:ro', '/proc/1', '/$HOME'])('has no folder %j', async (path) => {
    const { notes, files } = await exported(`app_server api { writable: ["${path}"] }`);
    expect(notes).toContain('Entry 1 of `writable` is not exported');
    expect(files.get('api.yaml')).not.toContain('writable-1');
  });
});

test.each([
  ['terraform', /MAILS_REGION/],
  ['cdk', /MAILS_REGION/],
  ['compose', /profiles/],
  ['kubernetes', /MAILS_REGION[\s\S]*report--nightly|report--nightly[\s\S]*MAILS_REGION/],
] as const)('A second export to %s has the same contract', async (target, term) => {
  const architecture = await design(SHOP);
  const first = exportArchitecture(architecture, target);
  expect(textOf(first)).toMatch(term);
  expect(textOf(exportArchitecture(architecture, target, manifestOf(first)))).toBe(textOf(first));
});
