import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { simulateArchitecture, simulateArchitectureShare } from '../../../../src/analysis/probe/simulation/simulate.js';
import { prepareRun } from '../../../../src/analysis/measure/scenarios/prepared-run.js';
import { joinedResults, sharesOfShard } from '../../../../src/features/shards/simulation.js';
import { childSteps, type ProgramStep } from '../../../../src/queueing/network/index.js';
import { simulateNetwork } from '../../../../src/queueing/simulator/index.js';
import { design, figure, simulated } from '../../../catalogue/kinds/design.js';
import { BASE } from './run.js';

const ALL = `${BASE} users u { rate: 200/s } load_balancer lb external_service psp { time: 100ms }
  sql_database db { holds: rows  replicas: 2  read_from: replicas  lag: 300ms  failover: { detect: 1s, promote: 1s } }
  wide_column_database ring { holds: rows  consistency: one  lag: 1s } cache c { content: rows  ttl: 5s  consistency: invalidate } cache carts
  message_queue q { engine: sqs } message_queue log worker w { time: 1ms  replicas: 2 }
  flow look { u -> lb -> api  repeat 2 { api -> c: read on miss -> db: read }  api -> carts: write }
  flow edit { u -> lb -> api -> db: read { record: rows }  api -> db: write { record: rows }  api -> c: write
    api -> q: publish ~> w -> db: read { record: rows } }
  flow pay { u -> lb -> api  transaction db { api -> db: read { record: rows, lock: on }
    api -> psp: write { timeout: 200ms, retries: 1 }  api -> db: write { record: rows } } }
  flow swap { u -> api -> ring: read { record: rows }  api -> ring: write { record: rows, conditional: on }
    api -> log: publish ~> w -> psp: write { retries: 1 } }
  scenario s { duration: 20s  at 3s: fail q for 2s  at 6s: partition db.primary from db for 5s  at 12s: fail carts for 1s  at 14s: fail w for 1s }`;
const SETTINGS = { scenario: 's', seed: 3, replications: 4, explains: false };

test('both kernels count every anomaly alike, bit for bit', { tags: 'release' }, async () => {
  const architecture = await design(ALL);
  const { compiled, experiment, options } = prepareRun(architecture, SETTINGS)!;
  expect(simulateNetwork(compiled.network, experiment, { ...options, compiled: false })).toEqual(
    simulateNetwork(compiled.network, experiment, options),
  );
  const seen = simulateArchitecture(architecture, SETTINGS).anomalies?.filter(({ example }) => example);
  expect(new Set(seen?.map(({ metric }) => metric)).size).toBe(6);
});

test('both kernels run the repairs alike through crashes and pauses', { tags: 'release' }, async () => {
  const architecture =
    await design(`${BASE} users u { rate: 100/s } cache locks external_service psp { time: 100ms } sql_database db sql_database copy
    flow f { u -> api -> locks: write { record: rows, lock: 200ms, timeout: 150ms }  api -> db: read { record: rows }  api -> psp: write { record: rows }
      transaction db { api -> db: write { record: rows, conditional: fenced } on failure -> psp: write { record: rows }
        api -> copy: write { record: rows, conditional: newer, outbox: db } } }
    scenario s { duration: 8s  at 2s: fail api for 1s  at 4s: pause api for 1s  at 6s: flush locks }`);
  const { compiled, experiment, options } = prepareRun(architecture, SETTINGS)!;
  expect(simulateNetwork(compiled.network, experiment, { ...options, compiled: false })).toEqual(
    simulateNetwork(compiled.network, experiment, options),
  );
});

test('two shards with two threads each give the results of one run', async () => {
  const architecture = await design(ALL);
  const shares = await Promise.all(
    [1, 0].map((first) => sharesOfShard(architecture, SETTINGS, { first, every: 2 }, 2, () => Promise.resolve())),
  );
  const parts = shares.flat().map((share) => structuredClone(simulateArchitectureShare(architecture, SETTINGS, share)));
  expect(joinedResults(architecture, SETTINGS, parts)).toEqual(simulateArchitecture(architecture, SETTINGS));
});

test.each([ALL, ...['shop', 'social_network', 'data', 'continents'].map((name) => readFileSync(`examples/${name}.arch`, 'utf8'))])(
  'every followed call of design %# reports to the ledger',
  async (text) => {
    const { network } = prepareRun(await design(text), { scenario: null, seed: 1, records: true })!.compiled;
    const reported = (step: ProgramStep): number[] => (step.do === 'record' ? [step.access] : childSteps(step).flatMap(reported));
    expect(new Set(network.flows.flatMap(({ body }) => reported(body))).size).toBe(network.ledger?.accesses.length);
  },
);

const RETRIED = `${BASE} users u { rate: 100/s } sql_database db { holds: rows } flow f { u -> api -> db: write { timeout: 5ms, retries: 1 } }`;

test('only a run that asks follows the records, and its requests stay the same', async () => {
  const plain = await simulated(RETRIED, { duration: 20 });
  const asked = await simulated(`${RETRIED} expect duplicate_effects(db) < 1%`, { duration: 20 });
  expect(plain.anomalies).toBeUndefined();
  expect(figure(plain, 'components.db.duplicate_effects')).toMatchObject({ value: null, lacks: 'simulation' });
  expect(asked.expectations[0]?.passed).toBe(false);
  expect(asked.flows).toEqual(plain.flows);
});

test('a shortcut counts no anomaly, and none applies to contended locks', { tags: 'release' }, async () => {
  const LONG = 'scenario s { duration: 300d  at 1d: slow db by 2x for 1s  expect duplicate_effects(db) < 1% }';
  const results = await simulated(`${RETRIED.replace('5ms', '1s')} ${LONG}`, SETTINGS);
  expect(results.run?.shortcut).toBeDefined();
  expect([results.anomalies, results.expectations[0]?.passed]).toEqual([undefined, null]);
  const locked = await simulated(ALL.replace(/scenario.*/, LONG), SETTINGS);
  expect(locked.flows.pay.availability.method).toContain('the competition for the records of db');
});
