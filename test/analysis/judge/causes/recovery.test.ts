import { expect, test } from 'vitest';
import { suggest } from '../../../../src/api/suggest.js';
import { fixSummaryOf } from '../../../../src/features/fixes/record/wording.js';
import { simulated, solved } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

const system = (rate: string): string => `region east "us-east-1"  region west "us-west-2"  dataset d { size: 120GB }
  users u { rate: ${rate} } dns site { ttl: 30s  health_check: { interval: 10s, failures: 3 } }
  app_server api { in: east  time: 1ms } sql_database db { in: east  holds: d  time: 1ms } flow f { u -> site -> api -> db: write }\n`;
const plan = (strategy: string): string =>
  `disaster_recovery plan { primary: east  secondary: west  strategy: ${strategy}  decide: 5m  start: 7m }\n`;
const RESTORED = `${system('1/s')}${plan('backup_restore')}backup b { of: [db]  every: 24h  copy_to: west }\n`;
const LOSS = 'scenario s { duration: 20s  at 10s: fail east  expect lost_writes(db) == 0 }';
const afterLoss = async (text: string) => (await simulated(text + LOSS, { scenario: 's', replications: 2, seed: 1 })).expectations[0];

test('a recovery time names its steps, the longest first', async () => {
  // 120 GB at 200 MB/s.
  const { expectations } = await solved(`${RESTORED}expect rto(plan) < 15m`);
  expect(expectations[0]?.why).toBe(
    'restoring data takes 10m, starting 7m and deciding 5m; the restore of db moves 112GiB at 200MB/s, limited by the bandwidth of b; ' +
      'that speed is a guess, because b states no `bandwidth`',
  );
});

test.each(
  sampled(
    'fixes of a recovery plan',
    [
      ['rto(plan) < 15m', RESTORED, '`strategy: pilot_light` on plan'],
      ['rto(plan) < 7m', system('1/s') + plan('pilot_light'), '`strategy: warm_standby` on plan'],
      ['rpo(plan) < 1m', RESTORED, '`strategy: pilot_light` on plan'],
      ['rpo(plan) < 1ms', system('1/s') + plan('pilot_light'), 'acks: all` on west.db'],
    ],
    1,
  ),
)('%s has a fix', async (expectation, text, fix) => {
  const source = { uri: 'file:///design.arch', text: `${text}expect ${expectation}` };
  const { problems } = await suggest(source, { read: () => undefined, list: () => [] }, {});
  expect(fixSummaryOf(problems[0]!.fixes[0]!)).toContain(`${fix}: holds`);
});

test.each([
  ['an asynchronous standby', plan('warm_standby'), null],
  ['a follower without a plan', 'sql_database far { in: west  follows: db }\n', null],
  ['a synchronous follower', 'sql_database far { in: west  follows: db  replication: sync }\n', true],
  ['a plan without a copy', plan('backup_restore'), false],
])('a store proves no zero by luck when its region is lost: %s', async (_, standby, passed) => {
  expect((await afterLoss(system('0.5/s') + standby))?.passed).toBe(passed);
});

test('writes that are lost with a region name the replication', async () => {
  expect((await afterLoss(system('100/s') + plan('warm_standby')))?.why).toMatch(/^db replicates asynchronously/);
});
