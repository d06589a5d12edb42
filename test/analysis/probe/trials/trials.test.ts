import { describe, expect, test } from 'vitest';
import type { TrialOutcome } from '../../../../src/analysis/probe/trials/outcome.js';
import { singleFaults } from '../../../../src/analysis/measure/downtime/single-faults.js';
import { plannedTrialOf, trialText, type FaultlessBaseline } from '../../../../src/analysis/probe/trials/trial.js';
import { worstLoadAfterLoss, lossDiagnosisOf } from '../../../../src/analysis/probe/trials/loss-diagnosis.js';
import { simulateJob } from '../../../../src/api/simulate-in-process.js';
import { solve } from '../../../../src/api/solve.js';
import { verdicts } from '../../../../src/api/verdicts.js';
import { Budget } from '../../../../src/base/budget.js';
import { trialTasks } from '../../../../src/features/risks/scorecard/trials.js';
import { contextOf } from '../../../../src/features/checks/context.js';
import type { Component } from '../../../../src/model/index.js';
import { design } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

async function baselineOf(text: string): Promise<FaultlessBaseline> {
  const { architecture, results } = solve(await design(text));
  return { ...contextOf(architecture, results), results, verdicts: results.expectations };
}

async function tried(text: string, fault: string, events = Infinity): Promise<TrialOutcome> {
  const baseline = await baselineOf(text);
  const event = singleFaults(baseline.architecture).find((each) => plannedTrialOf(baseline, each, 0).fault === `fail ${fault}`);
  if (!event) throw new Error(`${fault} is not tried`);
  const simulate = (run) => {
    // The tolerances of the measured values are those of three replications.
    const settings = {
      ...run,
      replications: run.replications && 3,
      select: { ...run.select, components: 'all' },
      seed: 1,
      explains: false,
    };
    return Promise.resolve(simulateJob({ ...run, settings }, () => undefined));
  };
  const tasks = trialTasks(baseline, [event], simulate, { events });
  return (await new Budget(Infinity).share(tasks))[0]!;
}

/** The verdicts that do not hold. */
function missed(outcome: TrialOutcome): Record<string, boolean | null> {
  return Object.fromEntries(outcome.verdicts.filter(({ holds }) => !holds).map(({ text, holds }) => [text, holds]));
}

const QUEUE = `users u { rate: 20/s } message_queue q { min_in_sync: 2 } worker w { time: 5ms }
  flow f { u -> q: publish  q ~> w } expect lag_time(q) < 5s  expect p99(f) < 1s`;
const STANDBY = `region eu "eu-west-1" users u { rate: 20/s } sql_database x { in: eu  replicas: 1  replication: sync }
  flow f { u -> x: write } expect availability(f) >= 99.9%`;
const REGIONAL = `region us "us-east-1" users u { rate: 20/s } api_gateway gate { in: us } function accept { in: us  time: 10ms }
  message_queue q { in: us  engine: sqs } function tally { in: us  time: 15ms }
  flow f { u -> gate -> accept -> q: publish  q ~> tally } expect errors(f) < 0.1%`;

describe('a trial', () => {
  test.each(
    sampled(
      'trials',
      [
        ['the only consumer', QUEUE, 'w.replica(1)', null, { 'lag_time(q) < 5s': false, 'f is served': false }],
        ['a broker', QUEUE, 'q.replica(1)', 9, {}],
        ['a managed standby', STANDBY, 'x.replica(1)', 10, {}],
        ['the zone of a primary', STANDBY, 'eu.zone(1)', 60, {}],
        ['the only region', STANDBY, 'eu', null, { 'availability(f) >= 99.9%': false }],
        ['a zone of regional services', REGIONAL, 'us.zone(1)', 0, {}],
      ],
      2,
    ),
  )('that loses %s has the outage and the verdicts of its text in the design', async (_, text, fault, outage, broken) => {
    const outcome = await tried(text, fault);
    expect(missed(outcome)).toEqual(broken);
    expect(outcome.outage).toEqual(outage === null ? null : expect.closeTo(outage, -0.5));
    const pasted = verdicts(await design(`${text}\n${trialText(outcome.trial)}`), {
      scenario: outcome.trial.scenario.name,
      explains: false,
    });
    expect(pasted.expectations.map(({ passed }) => passed)).toEqual([
      ...outcome.run.expectations.map(({ passed }) => passed),
      outage !== null,
    ]);
  });

  test.each([59, 60, 61])('measures a failover of 30 s + 30 s at %d requests per second', async (rate) => {
    const { outage } = await tried(`users u { rate: ${rate}/s } sql_database db { replicas: 1 } flow f { u -> db: write }`, 'db.primary');
    expect(outage).toBeCloseTo(60, -0.5);
  });

  test('waits for the backlog of a rebalance', async () => {
    // The consumer that is left processes 25 of 20 messages per second.
    const text = QUEUE.replace('5ms', '40ms  replicas: 2').replace('min_in_sync: 2', 'partitions: 2');
    const outcome = await tried(text, 'w.replica(1)');
    expect(missed(outcome)).toEqual({});
    expect(outcome.outage).toBeGreaterThan(100);
  });

  test('waits for that backlog at a high load too', { tags: 'release' }, async () => {
    // The two consumers that are left read the 48 s of the lost one at 25,000 messages a second, while 20,000 arrive.
    const text = `users u { rate: 20k/s }  message_queue q { partitions: 6  message_size: 100B }
      worker w { replicas: 3  concurrency: 1  time: 80us }  flow f { u -> q: publish  q ~> w }`;
    const outcome = await tried(text, 'w.replica(1)', 5_000_000);
    expect(missed(outcome)).toEqual({});
    expect(outcome.outage).toBeGreaterThan(100);
  });

  test('decides the percentile of a rare flow beside a frequent one', async () => {
    const text = `users u { rate: 1k/s } users v { rate: 5/s } app_server s { time: 0.1ms  replicas: 2 }
      flow f { u -> s  u -> s  u -> s } flow g { v -> s } expect p99(g) < 1s`;
    expect(missed(await tried(text, 's.replica(1)'))).toEqual({});
  });

  test('waits for autoscaling', async () => {
    const text =
      'users u { rate: 12/s } app_server s { time: 100ms  scaling: { min: 2, max: 6, target: 70% } } flow f { u -> s } expect p95(f) < 2s';
    expect(missed(await tried(text, 's.replica(1)'))).toEqual({});
  });

  test('does not blame a spike on the fault', async () => {
    const text =
      'users u { rate: 5/s  shape: spike(to: 9x, at: 2m, lasts: 2m) } app_server s { time: 50ms  replicas: 2 } flow f { u -> s }';
    expect((await tried(text, 's.replica(1)')).outage).toBe(0);
  });
});

describe('the quick estimate', () => {
  const subjectOf = ({ architecture }: FaultlessBaseline): Component => architecture.components.find(({ id }) => id === 'x') as Component;
  const READERS = 'sql_database x { replicas: 2  read_from: replicas  concurrency: 1  time: 60ms } flow f { u -> x: read }';
  const SLOW = 'external_service y { time: 1s  availability: 100% }';

  // By Little's law, 20 requests per second keep 20 × time servers busy.
  test.each([
    ['processors', 'app_server x { replicas: 2  time: 60ms } flow f { u -> x }', 1.2],
    ['processors with a reserve', 'app_server x { replicas: 3  time: 60ms } flow f { u -> x }', 0.6],
    ['threads', `app_server x { replicas: 3  workers: 8  time: 1ms } ${SLOW} flow f { u -> x -> y }`, 20 / 16],
    [
      'connections',
      'app_server x { replicas: 2  connection_pool: 1  time: 1ms } sql_database y { time: 60ms  concurrency: 8 } flow f { u -> x -> y: read }',
      1.2,
    ],
    ['autoscaling', 'app_server x { scaling: { min: 2, max: 3 }  time: 60ms } flow f { u -> x }', 0.6],
    ['autoscaling at its maximum', 'app_server x { scaling: { min: 2, max: 3 }  time: 120ms } flow f { u -> x }', 1.2],
    ['readers', READERS, 1.2],
    ['readers beside a primary', READERS.replace('from: replicas', 'from: any').replace('60ms', '120ms'), 1.2],
    ['consumers', 'message_queue q { engine: sqs } worker x { replicas: 2  time: 60ms } flow f { u -> q: publish  q ~> x }', 1.2],
    ['partitions', 'message_queue q { partitions: 4 } worker x { replicas: 4  time: 120ms } flow f { u -> q: publish  q ~> x }', 1.2],
    ['nodes', 'search_engine x { nodes: 3  replicas: 1  concurrency: 1  time: 120ms } flow f { u -> x: read }', 1.2],
  ])('of %s agrees with theory and with the trial', async (name, parts, saturation) => {
    const text = `users u { rate: 20/s } ${parts} expect mean(f) < 1h`;
    const baseline = await baselineOf(text);
    expect(worstLoadAfterLoss(baseline, subjectOf(baseline), 'machine')?.saturation).toBeCloseTo(saturation, 1);
    expect(lossDiagnosisOf(baseline, subjectOf(baseline), 'machine')?.cause).toBe(saturation > 1 ? 'overload' : undefined);
    const outcome = await tried(text, name === 'nodes' ? 'x.node(1)' : 'x.replica(1)');
    expect(outcome.run.periods?.[0]?.components.x?.metrics.saturation?.value).toBeCloseTo(saturation, 0.7);
    expect(Object.values(missed(outcome)).includes(false)).toBe(saturation > 1);
  });

  test.each([
    ['no-standby', STANDBY.replace('replicas', 'managed: off  replicas')],
    ['no-majority', 'users u { rate: 20/s } key_value_store x { engine: etcd  replicas: 2 } flow f { u -> x: write }'],
    ['one-machine', 'users u { rate: 20/s } app_server x flow f { u -> x }'],
    [
      'overload',
      'users u { rate: 20/s  shape: diurnal(peak: 12:00, ratio: 3) } app_server x { replicas: 2  time: 40ms } flow f { u -> x }',
    ],
  ])('finds %s where the trial does not recover', async (cause, text) => {
    const baseline = await baselineOf(text);
    expect(lossDiagnosisOf(baseline, subjectOf(baseline), 'machine')?.cause).toBe(cause);
    expect((await tried(text, 'x.replica(1)')).outage).toBeNull();
  });
});

describe('a cache that hides the loss of its source', () => {
  const SOURCE = 'users u { rate: 20/s } app_server x { time: 5ms }';
  const cdn = (settings: string): string => `${SOURCE} cdn edge { objects: 1  ${settings} } flow f { u -> edge -> x }`;

  // The entries expire evenly, so a tenth of the requests fail after a tenth of the TTL.
  test.each([
    ['a CDN', cdn('ttl: 20min')],
    [
      'a cache',
      `${SOURCE} app_server a dataset d { objects: 20  popularity: uniform } cache c { holds: d  ttl: 20min }
      flow f { u -> a  a -> c: read  on miss -> x }`,
    ],
  ])('%s stops serving its flow when the entries expire', async (_, text) => {
    const outcome = await tried(text, 'x.replica(1)');
    expect(outcome.trial.duration - outcome.trial.from).toBe(120);
    expect(missed(outcome)).toEqual({ 'f is served': false });
  });

  test('a run in which no entry expires does not show that the flow is served', async () => {
    expect(missed(await tried(cdn('ttl: 8h  points_of_presence: 1'), 'x.replica(1)'))).toEqual({ 'f is served': null });
  });

  test('a CDN that may serve expired objects survives', async () => {
    expect(missed(await tried(cdn('ttl: 20min  stale_if_error: 1d'), 'x.replica(1)'))).toEqual({});
  });
});
