import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { judgeDeployed } from '../../../../src/api/export-judgement.js';
import { exportDesign } from '../../../../src/api/export.js';
import { addedCostOf } from '../../../../src/catalogue/aws-plan/fixed-cost.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { gapsOf } from '../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { designWith } from '../../../../src/catalogue/plan/deployed-design.js';
import { blockingOf } from '../../../../src/features/export/judgement/differences/consequence.js';
import { design } from '../design.js';

const twoRegions = (store: string, strategy: string, way = 'site', calls = 'x: write'): string => `
  users u { rate: 10/s  from: { europe: 50%, asia: 50% } }
  ${way.includes('site') ? 'dns site { health_check: { interval: 10s, failures: 3 } }' : ''}  ${way.includes('edge') ? 'cdn edge' : ''}
  region home "eu-west-1" {
    load_balancer entry { tls: terminate }
    app_server api { replicas: 2  time: 10ms  image: "ghcr.io/example/api:1" }
    ${store}
  }
  region far "ap-southeast-1"
  flow save { route: "POST /orders"  u -> ${way && `${way} ->`} entry -> api -> ${calls} }
  disaster_recovery plan { primary: home  secondary: far  strategy: ${strategy}  decide: 5m }
`;

const POSTGRES = 'sql_database x { time: 3ms  backup: on }';
const AURORA = 'sql_database x { engine: aurora_mysql  replication_factor: 2  time: 3ms  backup: on }';
const VALKEY = 'key_value_store x { engine: redis  replication_factor: 2 }';
const RECOVERS = 'expect rpo(plan) < 20m  expect rto(plan) < 30m  expect availability(save) > 99%';
const BUDGET = 'expect cost() < $5000/mo';
const ONLY_COPY = 'fail: `far.api` has no way to `x`, because it gets only the address of a copy';

async function gaps(text: string): Promise<string[]> {
  const architecture = await design(text);
  return [...new Set(gapsOf(architecture, plan(architecture)).map(({ effect, cause }) => `${effect}: ${cause}`))];
}

async function judged(text: string) {
  const architecture = await design(text);
  const result = await judgeDeployed(architecture, plan(architecture), {}, true);
  return { ...result, passed: result.verdicts.map(({ passed }) => passed), blocking: blockingOf(result).map(({ message }) => message) };
}

describe.each([
  [POSTGRES, []],
  ['key_value_store x { engine: dynamodb }', []],
  ['wide_column_database x { engine: keyspaces }', []],
  [VALKEY, [ONLY_COPY]],
  ['file_storage x', [ONLY_COPY]],
  ['document_database x { engine: documentdb }', [ONLY_COPY]],
  ['graph_database x { engine: neptune }', [ONLY_COPY]],
  ['object_storage x', ['unknown: `far.api` writes to the copy `far.x`, and nothing replicates these objects to its source']],
])('%s', (store, lacking) => {
  test('takes the writes of an active second region only if they reach the source', async () => {
    expect(await gaps(twoRegions(store, 'active_active'))).toEqual(lacking);
  });

  test('serves reads there, and writes after a failover', async () => {
    expect(await gaps(twoRegions(store, 'active_active', 'site', 'x: read'))).toEqual([]);
    expect(await gaps(twoRegions(store, 'warm_standby'))).toEqual([]);
  });
});

test('writes to a secondary Valkey pass no availability', async () => {
  const { passed, blocking } = await judged(
    `${twoRegions(VALKEY, 'active_active')} expect availability(save) > 99.9%  expect errors(u) < 1%  ${BUDGET}`,
  );
  expect(passed).toEqual([false, null, true]);
  expect(blocking).toEqual([expect.stringContaining('The flow `save` does not run as designed')]);
});

test.each([
  ['y: write', ['fail: `api` writes to `y`, which is a read-only copy']],
  ['x: write on failure -> y: write', []],
])('a written replica with `%s`', async (calls, lacking) => {
  expect(await gaps(`${twoRegions(POSTGRES, 'backup_restore', 'site', calls)} sql_database y { in: far  follows: x }`)).toEqual(lacking);
});

describe.each([
  ['site', ''],
  ['', ''],
  ['edge: write', 'dns backend { targets: [entry] }'],
])('a standby behind "%s"', (way, name) => {
  test('passes when it is built', async () => {
    const result = await judged(`${twoRegions(POSTGRES, 'pilot_light', way)} ${name} ${RECOVERS} ${BUDGET}`);
    expect(result).toMatchObject({ passed: [true, true, true, true], blocking: [] });
  });

  test('passes no recovery without its database', async () => {
    expect(await judged(`${twoRegions(AURORA, 'warm_standby', way)} ${name} ${RECOVERS}  expect p50(save) < 9s  ${BUDGET}`)).toMatchObject({
      passed: [null, null, null, true, true],
      blocking: ['A recovery does not run as designed: the export leaves out `far.x`.'],
    });
  });
});

test('a standby with a table, a bucket, a Valkey store and a MySQL replica passes', async () => {
  const stores = `${VALKEY}  key_value_store orders { engine: dynamodb }  object_storage covers  sql_database posts { engine: mysql }`;
  const calls = 'x: write  api -> orders: write  api -> covers: write  api -> posts: write';
  expect((await judged(twoRegions(stores, 'warm_standby', 'site', calls) + RECOVERS)).passed).toEqual([true, true, true]);
});

test('a derived server is not connected to a written relational replica', async () => {
  expect(await gaps(`${twoRegions(POSTGRES, 'warm_standby')} sql_database y { in: far  follows: x }`)).toEqual([
    'failover: `far.api` has no way to `y`, because the export connects it to a replica that the design does not have',
  ]);
});

test('a CDN without a name for its origin does not reach the standby', async () => {
  expect((await judged(twoRegions(POSTGRES, 'warm_standby', 'edge: write') + RECOVERS)).passed).toEqual([true, null, null]);
  expect((await judged(twoRegions(AURORA, 'warm_standby', 'edge: write') + RECOVERS)).passed).toEqual([null, null, null]);
});

test('a scenario passes nothing beside an unbuilt copy', async () => {
  const lost = 'scenario lost { duration: 12m  at 10s: fail home  expect rpo(plan) < 1m  expect availability(save) > 5% }';
  expect(await judged(`${twoRegions(POSTGRES, 'warm_standby')} ${lost} ${BUDGET}`)).toMatchObject({ blocking: [], unaffected: ['lost'] });
  expect((await judged(twoRegions(AURORA, 'warm_standby') + lost)).passed).toEqual([null, null]);
});

test('the deployed bill has no unbuilt database', async () => {
  const text = twoRegions(AURORA, 'warm_standby') + BUDGET;
  const architecture = await design(text);
  const { whole, components } = solveArchitecture(architecture);
  const missing = components['far.x']!.metrics.cost!.value!;
  expect(missing).toBeGreaterThan(100);
  expect((await judged(text)).verdicts[0]?.value).toBeCloseTo(
    whole.cost!.value! + addedCostOf(plan(architecture), architecture).usd - missing,
  );
});

test.each([
  ['message_queue x { engine: kafka }  function fn', 'x ~> fn', []],
  ['message_queue x { engine: sqs }  worker a  worker b', 'x ~> a  x ~> b', []],
  ['object_storage x  function fn', 'x: write  x ~> fn', ['failover: `far.x` has no way to `far.fn`, because it sends no event there']],
  ['cache c  sql_database x', 'c on miss -> x: read', []],
  ['cache c { runs_in: api }  sql_database x', 'c on miss -> x: read', []],
  ['cache c  message_queue x { runs_in: c }  worker a', 'x ~> a', []],
  ['external_service x', 'x', []],
  ['sql_database x { existing: on }', 'x: write', []],
  ['identity_provider x', 'x', ['failover: `far.api` has no way to `x`, because it gets no permission']],
  ['search_engine x', 'x', ['failover: the export does not replicate `x` to `far.x`']],
])('the derived calls to %s are traced', async (store, calls, lacking) => {
  expect(await gaps(twoRegions(store, 'warm_standby', 'site', calls))).toEqual(lacking);
});

test('a standby needs the network rules of its own region', async () => {
  const architecture = await design(twoRegions(POSTGRES, 'warm_standby'));
  const built = plan(architecture);
  const regions = built.regions.map((region) => (region.key === 'far' ? { ...region, access: [] } : region));
  expect(gapsOf(architecture, { ...built, regions }).map(({ component }) => component)).toEqual(['u', 'far.entry', 'far.api']);
});

test('a backup that AWS does not copy meets no recovery point', async () => {
  const text = (store: string): string =>
    `${twoRegions(store, 'backup_restore')} backup daily { of: [x]  copy_to: far }  expect rpo(plan) < 2d  expect availability(save) > 99%`;
  expect((await judged(text(POSTGRES))).passed).toEqual([true, true]);
  expect((await judged(text(VALKEY))).passed).toEqual([null, true]);
});

test('no note restores a user pool or a schedule from backups', async () => {
  const text = `${twoRegions('identity_provider x  schedule tick { every: 1h }  function fn', 'warm_standby', 'site', 'x')} flow job { tick -> fn }`;
  const notes = plan(await design(text)).notes.flatMap(({ message }) => (message.includes('has no replica') ? message : []));
  expect(notes).toEqual([expect.stringContaining('no backup of a user pool'), expect.stringContaining('Start its runs there')]);
});

describe.each(['kubernetes', 'compose'] as const)('%s', (target) => {
  test.each([
    [twoRegions(POSTGRES, 'warm_standby'), 'leaves out the standby region of `plan`'],
    [`${twoRegions(VALKEY, 'backup_restore')} key_value_store y { in: far  engine: redis  follows: x }`, 'does not replicate `x` to `y`'],
  ])('blocks a copy that it does not build, %#', async (text, cause) => {
    const architecture = await design(`${text} expect availability(save) > 99%`);
    const result = await exportDesign({ architecture }, { target, previous: null, strict: true });
    expect(blockingOf(result).map(({ message }) => message)).toContain(`A recovery does not run as designed: the export ${cause}.`);
    expect(result.verdict).toContain('`availability(save) > 99%` cannot hold');
  });
});

test('a flow that Kubernetes does not connect passes nothing', async () => {
  const architecture = await design('users u { rate: 1/s }  app_server api  flow f { u -> api }  expect p50(f) < 9s');
  expect((await exportDesign({ architecture }, { target: 'kubernetes', previous: null })).verdict).toContain('`p50(f) < 9s` cannot hold');
});

describe('The load of a deployed design', () => {
  const text = 'users u { rate: 9/s }  schedule s { every: 1m  count: 50  concurrency: 5  jitter: 9s }';

  test.each([{ rate: 1 }, { count: 10 }, { every: 120 }, { every: undefined }, { concurrency: 1 }, { jitter: 60 }, { overlap: 'skip' }])(
    'is not lowered by %o',
    async (values) => {
      const written = await design(text);
      expect(designWith(written, () => values).architecture.components).toEqual(written.components);
    },
  );

  test('can rise', async () => {
    const values = { every: 30, jitter: 0, concurrency: 9 };
    expect(designWith(await design(text), () => values).architecture.components[1]?.properties).toMatchObject(values);
  });

  test('has no known throughput when the export runs less often', async () => {
    const { verdicts } = await judged('schedule s { every: 10s }  function fn  flow f { s -> fn }  expect throughput(f) > 0.05/s');
    expect(verdicts).toMatchObject([{ passed: null, reason: 'the export gives `s` a lower load' }]);
  });
});

test('the hits of a CDN that is left out pass nothing', async () => {
  // The servers can take a tenth of this load.
  const text = `users u { rate: 1000/s }  cdn edge { hit_ratio: 99% }  dns site
    region home "eu-west-1" { load_balancer entry  app_server api { replicas: 2  time: 20ms } }
    flow f { u -> edge -> site -> entry -> api }
    expect p95(f) < 1s  expect utilisation(api) < 70%`;
  expect(await gaps(text)).toEqual(['unknown: the export leaves out `edge`']);
  expect((await judged(text)).passed).toEqual([null, null]);
});
