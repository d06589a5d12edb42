import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import {
  exportArchitecture,
  reconcile,
  type Decisions,
  type Exported,
  type ExportTarget,
} from '../../../../../src/features/export/index.js';
import { textsIn } from '../../../../../src/features/export/folder/manifest.js';
import { exported, find } from './cluster.js';
import { design } from '../../design.js';

const DAY2 = `architecture day2
users buyers { rate: 900/s }
load_balancer entry { tls: terminate }
app_server api { replicas: 12  time: 8ms  concurrency: 1 }
cache sessions { engine: redis  replicas: 2 }
key_value_store flags { engine: etcd  storage: 2GiB }
sql_database orders
message_queue jobs { engine: sqs }
worker mailer { replicas: 2  concurrency: 4 }
external_service post { url: "https://post.example" }
flow buy { buyers -> entry -> api -> sessions: read
  api -> flags: read
  10% { api -> orders: write }
  1% { api ~> jobs ~> mailer -> post } }`;

const SLOW = `region eu "eu-west-1" {
  load_balancer entry { tls: terminate  health_check: { path: "/ready", interval: 10s, failures: 3 } }
  app_server api {
    replicas: 8
    startup: 6m
    liveness: { interval: 30s, failures: 10 }
    rollout: { batch: 1 }
  }
}
users buyers { rate: 50/s }
flow look { buyers -> entry -> api }`;

type Result = Exported & { readonly text: (name: string) => string; readonly warned: string; readonly lost: string[] };

/** Returns a function that exports into one folder. Outdated files stay in it. */
function folder(
  target: ExportTarget = 'kubernetes',
  first: string | null = null,
): (text: string, decisions?: Decisions) => Promise<Result> {
  let manifest = first;
  return async (text, decisions) => {
    const result = exportArchitecture(await design(text), target, manifest, decisions);
    manifest = reconcile(result.files, manifest, textsIn(manifest), { kept: result.kept }).manifest.text;
    return {
      ...result,
      text: (name) => result.files.find((file) => file.path === name)?.text ?? '',
      warned: result.warnings.map(({ component, message }) => `${component}: ${message}`).join('\n'),
      lost: result.losses.map(({ component }) => component),
    };
  };
}

/** The folder of an export after its owner has deleted the entries of `fixed`. */
function withoutEntries({ files, kept }: Exported): ReturnType<typeof folder> {
  return folder('kubernetes', reconcile(files, null, new Map(), { kept: kept && { ...kept, fixed: [] } }).manifest.text);
}

describe('A Deployment', () => {
  const CONTAINER = 'spec.template.spec.containers.0';

  test('has the start, the liveness probe and the batches of its design', async () => {
    const cluster = await exported(SLOW.replace('batch: 1', 'batch: 1, pause: 20m').replace('failures: 3', 'successes: 2'));
    const httpGet = { path: '/ready' };
    expect(find(cluster, 'Deployment', 'api', CONTAINER)).toMatchObject({
      startupProbe: { httpGet, periodSeconds: 5, failureThreshold: (2 * 360) / 5 },
      livenessProbe: { httpGet, periodSeconds: 30, failureThreshold: 10, timeoutSeconds: 1 },
      readinessProbe: { httpGet, successThreshold: 2 },
    });
    expect(find(cluster, 'Deployment', 'api', 'spec')).toMatchObject({
      strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
      minReadySeconds: 1200,
    });
    expect(find(cluster, 'Deployment', 'api', 'spec.progressDeadlineSeconds')).toBeGreaterThan(720 + 1200);
  });

  test('names the values that it cannot have', async () => {
    const { notes } = await exported(
      'worker w { liveness: { timeout: 200ms }  rollout: { rollback_after: 1m }  restart_backoff: { max: 1m } }',
    );
    for (const part of ['only opens its port', '1 s for `liveness.timeout`', '`rollback_after`', '`restart_backoff`'])
      expect(notes).toContain(part);
  });
});

test.each(['sql_database', 'cache'])('One of the four shards of a %s is a broken flow', async (kind) => {
  expect((await exported(`${kind} orders { shards: 4 }`)).warnings).toMatchObject([{ component: 'orders', warning: 'broken' }]);
});

test('Each key of secrets.env is copied into the Secret that its pods read', async () => {
  const { text } = await folder()(DAY2);
  const secretsIn = (name: string): string[] => [...new Set(text(name).match(/secret--[\w-]+|passwords/g))];
  expect(secretsIn('sessions.yaml')).toEqual(['secret--sessions-password']);
  expect(secretsIn('flags.yaml')).toEqual(['secret--flags-password']);
  expect(secretsIn('mailer.yaml')).toContain('secret--post-api-key');
  expect(secretsIn('api.yaml')).not.toContain('secret--post-api-key');
  expect(secretsIn('kustomization.yaml')).toEqual(secretsIn('secret-keys.yml'));
  expect(parse(text('secret-keys.yml'))).toContainEqual({
    source: { kind: 'Secret', name: 'passwords', fieldPath: 'data.POST_API_KEY' },
    targets: [{ select: { kind: 'Secret', name: 'secret--post-api-key' }, fieldPaths: ['data.POST_API_KEY'] }],
  });
});

describe('A second export to Kubernetes', () => {
  const SCALED = DAY2.replace('replicas: 12', 'scaling: { min: 12, max: 30, target: 60% }');

  test('keeps the names of renamed components, and the namespace', async () => {
    const into = folder();
    const first = await into(DAY2);
    const renamed = DAY2.replace(/\b(day2|orders|mailer|flags|entry)\b/g, 'new_$1');
    for (const next of [await into(renamed), await into(renamed)]) {
      for (const name of ['kustomization', 'orders', 'flags', 'mailer', 'entry'])
        expect(next.text(`${name}.yaml`)).toBe(first.text(`${name}.yaml`));
      expect(next.text('api.yaml')).toMatch(/ NEW_ORDERS_ADDRESS: orders-rw.* ORDERS_ADDRESS: orders-rw/s);
      expect([next.lost, next.warned]).toEqual([[], first.warned]);
    }
  });

  test.each([
    ['sql_database s', ''],
    ['sql_database s', 'sql_database t { storage: 5GiB }'],
    ['sql_database s', 'sql_database s { managed: on }'],
    ['message_queue s { engine: kafka }', 'message_queue s { engine: rabbitmq }'],
    ['key_value_store s { engine: etcd }', 'key_value_store s { engine: redis }'],
    ['search_engine s { engine: solr }', ''],
    ['file_storage s  api -> s', ''],
    ['loki s', ''],
    ['sql_database s { in: a }', 'sql_database s { in: b }'],
  ])('reports a loss from `%s` to `%s` until it is accepted', async (before, after) => {
    const rest = before.includes('in: a') ? 'region a "eu-west-1" region b "us-east-1" app_server api { in: a }\n' : 'app_server api\n';
    const into = folder();
    await into(rest + before);
    const first = await into(rest + after);
    expect(first.warned).not.toMatch(/^s: .*(?:kubectl delete|helm uninstall)/m);
    expect([first.lost, (await into(rest + after)).lost]).toEqual([['s'], ['s']]);
    const accepted = await into(rest + after, { acceptLoss: ['s'] });
    expect(accepted.warned).toMatch(/^s: .*(?:kubectl delete|helm uninstall) -n design/m);
    expect([accepted.lost, (await into(rest + after)).lost]).toEqual([[], []]);
  });

  test('gives a store that returns its data, also after a rename and an empty export', async () => {
    const into = folder();
    await into('sql_database a');
    await into('sql_database b');
    expect((await into('users u')).lost).toEqual(['b']);
    const back = await into('sql_database b');
    expect([back.lost, back.text('a.yaml')]).toEqual([[], expect.stringContaining('kind: Cluster')]);
  });

  test('forgets only the last state of a store that was not deployed', async () => {
    const into = folder();
    for (const engine of ['kafka', 'rabbitmq']) await into(`app_server api message_queue q { engine: ${engine} }`);
    const { losses } = await into('app_server api', { notDeployed: ['q'] });
    expect(losses.map(({ message }) => message)).toEqual([expect.stringContaining('Kafka cluster')]);
    await expect(into('app_server api', { acceptLoss: ['typo'] })).rejects.toThrow('has a component typo');
  });

  test('deletes nothing when a region is added or removed around a store, or when it exists already', async () => {
    const one = 'region a "eu-west-1" sql_database s { in: a } app_server api { in: a }';
    const into = folder();
    for (const text of [one, `${one} region b "us-east-1" app_server far { in: b }`, one, one.replace('{', '{ existing: on')]) {
      const { lost, warned } = await into(text);
      expect(lost).toEqual([]);
      expect(warned).not.toMatch(/\/(?:s|api)\b[^.]/);
    }
  });

  test('keeps `replicas` beside a new autoscaler until the field is handed over', async () => {
    const into = folder();
    await into(DAY2);
    for (const held of [await into(SCALED), await into(SCALED)]) {
      expect(held.text('api.yaml')).toContain('  replicas: 12');
      expect(held.warned).toContain('kubectl annotate -n day2 deployment/api');
      expect((await withoutEntries(held)(SCALED)).text('api.yaml')).not.toContain('  replicas:');
    }
  });

  test('names the new keys of secrets.env', async () => {
    const into = folder();
    await into(DAY2);
    expect((await into(`${DAY2} cache pages`)).notes).toContain(
      'day2: Set these new keys in `secrets.env` before you apply: PAGES_PASSWORD.',
    );
  });

  test('prints the deletion of a removed autoscaler and a removed worker', async () => {
    const into = folder();
    await into(`${SCALED} worker old`);
    const { warned, lost } = await into(DAY2);
    expect(warned).toContain('`kubectl delete -n day2 --ignore-not-found horizontalpodautoscaler.autoscaling/api`');
    expect(warned).toMatch(/^old: .* deployment\.apps\/old /m);
    expect(lost).toEqual([]);
  });
});

test('Compose keeps the volume of a renamed store, and reports its loss until that is accepted', async () => {
  const into = folder('compose');
  await into('sql_database store');
  for (const name of ['new_store', 'third_store'])
    expect((await into(`sql_database ${name}`)).text('docker-compose.yml')).toContain('- store:/var');
  expect((await into('sql_database third_store { engine: mysql }')).losses[0]?.message).toContain('has the files of other software');
  expect((await into('app_server api')).losses).toMatchObject([
    { component: 'third_store', message: expect.stringContaining('No service') },
  ]);
  expect((await into('app_server api')).lost).toEqual(['store']);
  expect((await into('app_server api', { acceptLoss: ['store'] })).lost).toEqual([]);
});

test.each([
  ['sql_database it { storage: #GiB }', 80, 40, 'size: 80Gi'],
  ['sql_database it { version: "#" }', 18, 16, 'postgresql:18-'],
  ['message_queue it { storage: #GiB }', 80, 40, 'size: 80Gi'],
  ['message_queue it { partitions: # }', 8, 4, 'partitions: 8'],
  ['message_queue it { engine: rabbitmq  replicas: # }', 5, 3, 'replicas: 5'],
  ['search_engine it { engine: solr  storage: #GiB }', 40, 80, 'storage: 40Gi'],
  ['key_value_store it { storage: #GiB }', 2, 16, 'storage: 20Gi'],
  ['block_storage it { disk_size: #GiB }  worker w  w -> it', 80, 40, 'storage: 80Gi'],
  ['block_storage it  worker w { replicas: # }  w -> it', 1, 2, 'ReadWriteOnce'],
])('`%s` keeps the field that cannot go from %d to %d, unless it was not deployed', async (text, before, after, field) => {
  const into = folder();
  const edited = text.replace('#', String(after));
  await into(text.replace('#', String(before)));
  for (const result of [await into(edited), await into(edited)]) {
    expect(result.text('it.yaml')).toContain(field);
    expect(result.warned).toMatch(/^it: It (?:keeps|stays)/);
  }
  expect((await into(edited, { notDeployed: ['it'] })).text('it.yaml')).not.toContain(field);
});

test.each([
  ['worker it { scaling: { min: 6, max: 9 } }', 'worker it', /leaves it 1 pod, while its autoscaler runs up to 9/],
  ['cache it', 'cache it { capacity: 2GiB }', /starts empty/],
  ['sql_database it', 'sql_database it { storage: 1TiB }', /^$/],
])('The edit of `%s` to `%s` warns of the pods that it stops', async (before, after, warning) => {
  const into = folder();
  await into(before);
  expect((await into(after)).warned).toMatch(warning);
  expect((await into(after)).warned).toBe('');
});
