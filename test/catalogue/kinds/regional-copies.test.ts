import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { figure, findings, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const WARM = `
  region east "us-east-1"
  region west "us-west-2"
  users people { rate: 20/s }
  dataset orders { size: 500GB }
  dataset scans { objects: 10M  object_size: 1MB }
  dns site "shop.example.org" { ttl: 60s  health_check: { interval: 10s, failures: 3 } }
  load_balancer front { in: east  tls: terminate }
  app_server api { in: east  replicas: 4 }
  key_value_store table { in: east  engine: dynamodb  holds: orders  backup: on }
  object_storage files { in: east  holds: scans  versioning: on }
  flow buy { people -> site -> front -> api  api -> table: write  api -> files: read }
  disaster_recovery plan { strategy: warm_standby  primary: east  secondary: west  scale: 50%  promise: { rpo: 15m, rto: 30m } }
  expect rpo(plan) <= 15m
  expect rto(plan) <= 30m
`;

const RINGS = `
  region east "us-east-1"
  region west "eu-west-1"
  dataset carts { objects: 1M  record_size: 1KB }
  users us { rate: 100/s }
  users eu { rate: 100/s }
  app_server api_east { in: east  replicas: 3  time: 1ms }
  app_server api_west { in: west  replicas: 3  time: 1ms }
  wide_column_database ring_east { in: east  holds: carts  replicas: 3  replication_factor: 3  consistency: quorum }
  wide_column_database ring_west { in: west  holds: carts  replicas: 3  replication_factor: 3  consistency: quorum  follows: ring_east }
  flow save_us { us -> api_east -> ring_east: write }
  flow save_eu { eu -> api_west -> ring_west: write }
`;

const RESTORE = `
  region east "us-east-1"
  region west "us-west-2"
  users people { rate: 5/s }
  dataset orders { size: 10GB }
  dns site { health_check: { interval: 10s, failures: 3 } }
  load_balancer front { in: east }
  app_server api { in: east  replicas: 2  time: 5ms }
  sql_database db { in: east  holds: orders }
  backup copies { of: [db]  every: 1h  copy_to: west }
  disaster_recovery plan { strategy: backup_restore  primary: east  secondary: west  decide: 1m }
  flow buy { people -> site -> front -> api -> db: write }
  expect rto(plan) < 10m
  scenario gone { duration: 30m  at 1m: fail east  expect rto(plan) < 10m  expect recovery_time(buy) < 10m }
`;

const REGIONS = 'region east "us-east-1" region west "eu-west-1"';
const MONTH = 730 * 3600;
const ROUND_TRIP = 0.0806;

const errorsOf = async (text: string) => (await findings(text)).filter(({ severity }) => severity === 'error').map(({ code }) => code);
const during = (text: string, faults: string, duration = 10) =>
  simulated(`${text} scenario s { duration: ${duration}s  ${faults} }`, { scenario: 's', replications: 1 });

describe('a warm standby with a table and a bucket', () => {
  test('has the recovery point of the bucket, and the recovery time of DNS', async () => {
    const run = await solved(WARM);
    expect(value(run, 'components.plan.rpo')).toBe(900);
    expect(value(run, 'components.plan.rto')).toBe(3 * 10 + 60);
    expect(run.expectations.map(({ passed }) => passed)).toEqual([true, true]);
    expect(await errorsOf(WARM)).not.toContain('recovery/no-copy');
    const measured = await solved(WARM.replace('scale: 50%', 'west.files { lag: 20s }'));
    expect(value(measured, 'components.plan.rpo')).toBeCloseTo(20, 0);
  });

  test('pays for each write again, and for the traffic of the objects', async () => {
    const text = WARM.replace('files: read', 'files: write');
    const [writing, reading] = [await solved(text), await solved(text.replaceAll(': write', ': read'))];
    const added = (id: string) => value(writing, `components.west.${id}.cost`) - value(reading, `components.west.${id}.cost`);
    expect(added('table')).toBeCloseTo(20 * MONTH * 0.625e-6, 2);
    expect(added('files')).toBeCloseTo(20 * MONTH * (5e-6 + (0.02 * 1e6) / 2 ** 30), 2);
  });

  test.each([
    ['dynamodb', 'write_capacity: 5/s'],
    ['redis', 'time: 100ms'],
  ])('has no known recovery point when a copy of %s has `%s`', async (engine, limit) => {
    const run = await solved(WARM.replace('dynamodb', engine).replace('500GB', '1GB').replace('scale: 50%', `west.table { ${limit} }`));
    expect(run.expectations[0]?.passed).not.toBe(true);
    expect(figure(run, 'components.plan.rpo').method).toContain('west.table does not keep up');
  });
});

describe('two data centres with three replicas each', () => {
  const LOCAL = RINGS.replaceAll(': quorum', ': local_quorum');

  test.each([
    ['quorum', RINGS, ROUND_TRIP],
    ['local_quorum', LOCAL, 0],
  ])('apply all writes, and `%s` decides on the round trip', async (_, text, trip) => {
    for (const run of [await solved(text), await simulated(text, { duration: 10, replications: 1 })])
      for (const ring of ['ring_east', 'ring_west']) {
        expect(value(run, `components.${ring}.p50`)).toBeCloseTo(trip, 2);
        // Each node writes 200 rows a second, in 250 µs on one of two cores.
        expect(value(run, `components.${ring}.utilisation`)).toBeCloseTo(0.025, 2);
      }
  });

  test.each([
    [['partition east from west'], 0, 1],
    [['fail west'], 0, 1],
    [['fail ring_east.replica(1)', 'fail ring_east.replica(2)'], 1, 0],
    [['fail ring_east.replica(1)', 'fail ring_west.replica(1)'], 1, 1],
    [['fail ring_east.replica(1)', 'fail ring_west.replica(1)', 'fail ring_west.replica(2)'], 0, 1],
  ])('after %j, 4 of 6 serve a share of %d, and 2 of 3 one of %d', async (faults, global, local) => {
    const events = faults.map((each) => `at 0s: ${each}`).join('  ');
    expect(value(await during(RINGS, events), 'flows.save_us.availability')).toBeCloseTo(global, 1);
    expect(value(await during(LOCAL, events), 'flows.save_us.availability')).toBeCloseTo(local, 1);
  });

  test('keep a quorum of 5 of 9 with a third one', async () => {
    const third = `${RINGS} region far "ap-northeast-1" wide_column_database ring_far { in: far  follows: ring_east }`;
    const run = await during(third, 'at 0s: partition east from west');
    expect(value(run, 'flows.save_us.availability')).toBeCloseTo(1, 2);
    expect(value(run, 'components.ring_east.p50')).toBeGreaterThan(1.5 * ROUND_TRIP);
  });

  test('use `local_quorum` when a plan derives one of them, unless the design states a level', async () => {
    const text = WARM.replace('key_value_store', 'wide_column_database');
    expect(value(await solved(text.replace('engine: dynamodb', '')), 'components.plan.rto')).toBe(90);
    expect(figure(await solved(text.replace('engine: dynamodb', 'consistency: quorum')), 'components.plan.rto').unbounded).toBe(true);
  });

  test('lose no write with `quorum`, and cannot recover', async () => {
    const run = await solved(`${RINGS} disaster_recovery plan { strategy: active_active  primary: east  secondary: west }`);
    expect(value(run, 'components.plan.rpo')).toBe(0);
    expect(figure(run, 'components.plan.rto')).toMatchObject({ unbounded: true, method: expect.stringContaining('4 of 6') });
  });
});

describe('a global table', () => {
  const TABLES = `${REGIONS} dataset d { objects: 100  popularity: uniform } users u { rate: 100/s } users v { rate: 100/s }
    app_server a { in: east  time: 1ms } app_server b { in: west  time: 1ms }
    key_value_store x { in: east  engine: dynamodb  holds: d } key_value_store y { in: west  engine: dynamodb  follows: x }`;

  test('shows a write of the other region after a second', async () => {
    const text = `${TABLES} flow w { u -> b -> y: write } flow r { v -> a -> x: read } expect stale_reads(x) < 1%`;
    for (const run of [await solved(text), await simulated(text, { duration: 30, replications: 1 })])
      expect(value(run, 'components.x.stale_reads')).toBeCloseTo(1 - Math.exp(-1), 1);
  });

  test.each([
    ['x', 0],
    ['y', 1],
  ])('misses a write to %s in a read of x with a share of %d', async (store, share) => {
    const flows = `flow f { u -> a  a -> ${store}: write { record: d }  a -> x: read { record: d } } flow g { v -> b -> y: write }`;
    const run = await simulated(`${TABLES} ${flows}`.replaceAll('100/s', '5/s'), { duration: 30, replications: 1, records: true });
    expect(value(run, 'components.x.missed_own_writes')).toBeCloseTo(share, 1);
  });
});

test('`backup_restore` serves again after its steps, and adds nothing to the design', async () => {
  const [theory, run] = [await solved(RESTORE), await simulated(RESTORE, { scenario: 'gone', replications: 1 })];
  expect(value(theory, 'components.plan.rto')).toBe(60 + 120 + 50);
  expect(Object.keys(theory.components)).not.toContain('west.api');
  expect(Math.abs(value(run, 'components.plan.rto') - 230)).toBeLessThanOrEqual(15);
  expect(value(run, 'components.west.db.cost')).toBe(0);
  expect(run.expectations.map(({ passed }) => passed)).toEqual([true, true]);
});

test('a kind of a design keeps its own `follows` and `lag`', async () => {
  const own = 'kind feed extends object_storage { property follows: number = 3  property lag: text = "none" }';
  const run = await solved(`${own} ${WARM.replace('object_storage files {', 'feed files { follows: 7  lag: "some" ')}`);
  expect(value(run, 'components.plan.rpo')).toBe(900);
});

const STORES = (await standardCatalogue(LIBRARY)).kinds
  .filter(({ abstract, lineage }) => !abstract && lineage.includes('data_store'))
  .flatMap(({ name, properties }) => {
    const holds = properties.some((each) => each.name === 'holds') ? 'holds: d' : '';
    const engines = properties.find((each) => each.name === 'engine')?.type.split(' | ');
    return (
      engines?.map((engine) => [
        engine,
        name,
        `engine: ${engine} ${holds} ${name === 'wide_column_database' ? 'consistency: local_quorum' : ''}`,
      ]) ?? [[name, name, holds]]
    );
  });
const WITHOUT_COPIES = ['etcd', 'consul', 'zookeeper', 'solr', 'influxdb', 'victoriametrics', 'clickhouse', 'block_storage'];

describe.each(sampled('stores with regional copies', STORES, 8, ([engine]) => engine))('%s', (engine, kind, properties) => {
  const canCopy = !WITHOUT_COPIES.includes(engine);
  const planned = (
    strategy: string,
    more = '',
  ) => `${REGIONS} users u { rate: 4/s } dataset d { size: 1GB  record_size: 1KB  object_size: 1KB }
    dns site { ttl: 5s  health_check: { interval: 5s, failures: 2 } } app_server api { in: east  time: 1ms  concurrency: 20 }
    ${kind} x { in: east  ${properties} } flow f { u -> site -> api -> x: write } ${more}
    disaster_recovery plan { strategy: ${strategy}  primary: east  secondary: west  decide: 10s  start: 15s }`;

  test.each(sampled(`strategies of ${kind} ${engine}`, ['backup_restore', 'pilot_light', 'warm_standby', 'active_active'], 1))(
    'recovers with `%s` when the solver says so',
    async (strategy) => {
      const isRestored = strategy === 'backup_restore';
      const text = planned(strategy, isRestored ? 'backup b { of: [x]  every: 1h  copy_to: west }' : '');
      const rto = figure(await solved(text), 'components.plan.rto');
      const recovery = figure(await during(text, 'at 10s: fail east', 160), 'flows.f.recovery_time');
      expect(rto.unbounded === true).toBe(!canCopy && !isRestored);
      // A time series has no dataset, so the time of its restore is only a lower bound.
      if (rto.unbounded) expect(recovery.value).toBeNull();
      else expect(Math.abs((recovery.value ?? NaN) - (rto.value ?? rto.atLeast ?? NaN))).toBeLessThanOrEqual(5);
    },
  );

  test('has the same recovery point with a written copy as with a derived one', { tags: 'release' }, async () => {
    const text = planned('warm_standby', `${kind} y { in: west  follows: x  ${properties} }`);
    const [written, derived] = [await solved(text), await solved(planned('warm_standby'))];
    // Written members of MongoDB vote, so a majority of 3 + 3 includes one of them.
    expect(figure(written, 'components.plan.rpo').value).toBe(engine === 'mongodb' ? 0 : figure(derived, 'components.plan.rpo').value);
    expect((await errorsOf(text)).includes('data/cannot-follow')).toBe(!canCopy);
  });
});
