// The story, the cause and the weakness of one fault name one mechanism.
import { describe, expect, test } from 'vitest';
import { aftermathsOf } from '../../../../src/analysis/judge/diagnosis/index.js';
import { explainLatency } from '../../../../src/analysis/judge/explain/index.js';
import { causeText } from '../../../../src/analysis/judge/causes/cause-text.js';
import { adviceForCause } from '../../../../src/features/fixes/search/advice.js';
import type { Weakness } from '../../../../src/features/risks/weaknesses/weakness.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';
import { foundBy } from '../../../features/risks/weaknesses/searched.js';
import { RETRY_STORM } from '../../../features/risks/weaknesses/designs.js';
import { BUSY_DATABASE, FILE_SERVERS, LOCK_SERVICE, MAIL_QUOTA, MISSED_WEBHOOK, PAGER, TWO_FAULTS } from './designs.js';
import { runOf } from './run.js';
import { sampled } from '../../../support/sample.js';

const weaknessesOf = (text: string, fault: string): Promise<readonly Weakness[]> => foundBy(text, new RegExp(`^${fault}`));

async function whyOf(text: string, scenario: string | null = null): Promise<string | undefined> {
  const [result] = (await simulated(text, { scenario, replications: 1, ...(scenario === null && { duration: 300 }) })).expectations;
  expect(result?.passed).toBe(false);
  return result?.why;
}

test.each(
  sampled(
    'only weaknesses',
    [
      [
        'spread/notifier/telecom',
        'pause telecom for 60s',
        /messages for telecom block the others at notifier, so mobile_push gets/i,
        PAGER,
      ],
      ['liveness-restarts/nodes', 'pause locks for 60s', /the liveness probe of nodes kills its replicas/i, LOCK_SERVICE],
      ['liveness-restarts/nodes', 'pause locks for 60s', /the liveness probe of nodes kills/i, LOCK_SERVICE.replace('zookeeper', 'etcd')],
    ],
    1,
    ([id, , , text]) => id + text,
  ),
)('%s is the only weakness of `%s`, and its scenario fails with the same cause', async (id, fault, sentence, text) => {
  const found = await weaknessesOf(text, fault);
  expect(found.map((each) => each.id)).toEqual([id]);
  const { why = '', scenario = '' } = found[0] ?? {};
  expect(why.replaceAll('`', '')).toMatch(sentence);
  expect(await whyOf(text + scenario, scenario.split(' ')[1])).toMatch(sentence);
});

test('the cause and the weakness of a retry storm have one diagnosis', async () => {
  const [entry] = await weaknessesOf(RETRY_STORM, 'pause api for 60s');
  expect(entry?.why).toContain('Retries keep `api` overloaded');
  const { expectations } = await simulated(RETRY_STORM + (entry?.scenario ?? ''), { scenario: 'retry_storm_api', replications: 1 });
  expect(expectations[0]?.cause?.diagnosis).toEqual({ type: 'retry_storm', component: 'api' });
  expect(expectations[0]?.why?.match(/retries/g)).toHaveLength(1);
});

test('a backlog that drains at the caller of a full database is a slow recovery, and no lasting outage', async () => {
  const surge = 'at 15s: surge members to 3x for 30s';
  const [aftermath] = aftermathsOf(await runOf(BUSY_DATABASE, `duration: 2m  ${surge}`), 'open');
  const end = (await runOf(BUSY_DATABASE, `duration: 200s  ${surge}`)).outages?.open?.at(-1)?.until ?? Infinity;
  expect(aftermath).toMatchObject({ type: 'draining', component: 'db', seconds: expect.closeTo(end - 120, -1.3) as number });
  expect(await weaknessesOf(BUSY_DATABASE, 'surge')).not.toContainEqual(expect.objectContaining({ harm: 'lasts' }));
});

test('a backlog that grows at the caller is no recovery', async () => {
  const run = await runOf(BUSY_DATABASE, 'duration: 1m  at 15s: surge members to 2x');
  expect(aftermathsOf(run, 'open').map(({ type }) => type)).toEqual(['backlog_stays']);
});

test('a probe that kills all replicas is the cause, and not the loss of a zone beside it', async () => {
  const sentence = /"slow locks", \d+% of the requests fail because the liveness probe of nodes kills its replicas$/;
  expect(await whyOf(TWO_FAULTS, 'both')).toMatch(sentence);
  const incident = 'duration: 2m  at 30s: fail east.zone(1)  at 30s: slow locks by 30x for 80s  expect availability(item) >= 99%';
  expect((await runOf(LOCK_SERVICE, incident)).expectations[0]?.why).toMatch(sentence);
});

test('the loss of a store outlasts the retries of a webhook', async () => {
  // Three retries wait for up to 30 s + 60 s + 120 s.
  expect(await weaknessesOf(MISSED_WEBHOOK, 'fail db for 420s')).toMatchObject([{ id: 'wrong-data/db/diverged_writes' }]);
  expect(adviceForCause({ type: 'anomaly', component: 'db', ways: [] })).not.toContain('spandrel check');
});

test('an explanation names a fault that is simulated only in part', async () => {
  const architecture = await design(`${FILE_SERVERS} scenario s { duration: 20s  at 5s: partition dc.zone(1) from dc.zone(2) for 10s }`);
  expect(explainLatency(architecture, { scenario: 's', replications: 1 }).notes.join()).toContain('is simulated only in part');
});

describe('late messages', () => {
  const UNLIMITED = MAIL_QUOTA.replace('rate_limit: 14/s', 'availability: 100%');

  test('wait for the visibility timeout after a quota has refused them', async () => {
    expect(await whyOf(MAIL_QUOTA)).toMatch(/refused by the rate limit of mail.*visibility timeout of 30s$/);
  });

  test('are due to a quota, also when their repetitions fill the processors', async () => {
    const text = MAIL_QUOTA.replace('threads: 20  time: 5ms', 'threads: 20  time: 45ms');
    const { expectations } = await runOf(text, 'duration: 3m  at 10s: surge clerks to 3x  expect oldest_age(jobs) < 1m');
    expect(expectations[0]?.why).toMatch(/"surge clerks", \d+% of the attempts of mailer are refused by the rate limit of mail/);
  });

  test('are not due to the capacity of idle consumers', async () => {
    expect(await whyOf(UNLIMITED.replace('< 20s', '< 50ms'))).toMatch(/^mailer takes 1\d\dms for a message on average, mostly in mail$/);
    const bursts = UNLIMITED.replace('users clerks { rate: 12/s }', 'schedule clerks { every: 1m  count: 100 }');
    expect((await whyOf(bursts.replace('threads: 20', 'threads: 1').replace('< 20s', '< 1s'))) ?? '').not.toContain('can process');
  });
});

test('338 ms are not called 87 % of a p99 of 340 ms', () => {
  const delays = [{ component: 'api', in: 'queue', seconds: 0.338 }] as const;
  expect(causeText({ type: 'latency', percentile: 'p99', total: 0.388, delays }, 0.34)).toMatch(/takes 87% of the time$/);
});
