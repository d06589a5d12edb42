import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import { scorecardHtml, scorecardMarkdown, scorecardText } from '../../../../src/features/risks/scorecard/index.js';
import { sectionLines } from '../../../../src/features/risks/scorecard/view/short-text.js';
import { design, findings, repaired, simulated, solved, value } from '../../../catalogue/kinds/design.js';

const FIVE_NINES = `users visitors { rate: 20/s }
app_server api { time: 5ms }
sql_database db { time: 1ms }
flow buy { visitors -> api -> db: write }
expect availability(buy) > 99.999%`;
const CLINIC = `region eu "eu-west-1"
users patients { rate: 120/s  from: { europe: 100% } }
load_balancer lb { in: eu }
app_server api { in: eu  replicas: 3  time: 20ms }
cache slots { in: eu }
sql_database db { in: eu }
message_queue reminders { in: eu }
worker sender { in: eu  time: 15ms }
external_service sms { time: 300ms }
flow browse {
  share: 90%
  patients -> lb -> api
  api -> slots: read
  api -> db: read
}
flow book {
  share: 10%
  patients -> lb -> api
  api -> db: write
  api -> reminders: publish
  reminders -> sender -> sms
}
expect p99(browse) < 300ms
expect availability(book) > 99.9%`;

const YEAR = 365 * 86_400;
const USERS = 'users u { rate: 20/s }';
const isWarning = ({ code }: { code: string }) => code === 'expectation/no-failures';
const cardOf = async (text: string, budget = 1e6) => scorecard(solve(await design(text)), { search: false }, { budget });
const budgetOf = async (text: string, budget?: number) => (await cardOf(`${USERS}\n${text}`, budget)).errorBudget[0]!;
const verdictOf = async (text: string, limit = '1%') =>
  (await solved(`${USERS}\n${text}\nexpect yearly_availability(f) >= ${limit}`)).expectations[0]!;
const expectNear = (found: number | null, wanted: number, error = 0.01) => expect(Math.abs(found! / wanted - 1)).toBeLessThan(error);

describe('one server and one database', () => {
  const lost = (2 * 1200) / 1.8;

  test('hold five nines with a warning, whose fix makes them fail in both engines', async () => {
    expect((await solved(FIVE_NINES)).expectations).toMatchObject([{ passed: true, value: 1, faultless: true }]);
    const fixed = await repaired(FIVE_NINES, (all) => all.find(isWarning)?.fixes[0]);
    expect(fixed).toContain('expect yearly_availability(buy) > 99.999%');
    for (const simulate of ['never', 'all'] as const) {
      const [verdict] = verdictsOf(await design(fixed), { simulate, events: 1e6 }).expectations;
      expect(verdict).toMatchObject({ passed: false, why: expect.stringContaining('22 min a year, and the limit allows 5.3 min') });
      expectNear(1 - verdict!.value!, lost / YEAR);
    }
  });

  test.each(['> 99.99%', '== 100%'])('get no warning for %s', async (limit) => {
    expect((await findings(FIVE_NINES.replace('> 99.999%', limit))).filter(isWarning)).toEqual([]);
  });

  test('have their budget in every format', async () => {
    const card = await cardOf(FIVE_NINES);
    expectNear(card.errorBudget[0]!.secondsPerYear, lost);
    expect(card.lines.find(({ aspect }) => aspect === 'availability')?.verdict.grade).toBe('warning');
    // Each of two machines fails every 0.5 to 25 years, for 20 minutes.
    for (const text of [
      sectionLines(card).join(' '),
      ...[scorecardText, scorecardMarkdown, scorecardHtml].map((print) => print(card, String)),
    ])
      expect(text.replaceAll(/\s+/g, ' ')).toMatch(
        /may miss its objective, and is down 1\.6 to 80 min a year.*Assumed a year: 0\.08 to 4 lost machines.*holds if no machine, zone or region fails/s,
      );
  });

  test('have trials that are valid scenarios with a yearly objective', async () => {
    const text = FIVE_NINES.replace('availability(buy) > 99.999%', 'yearly_availability(buy) > 99%');
    const { scenarios } = await design(`${text}\n${(await cardOf(text)).faults[0]!.scenario}`);
    expect(scenarios[0]?.expectations[0]?.text).toMatch(/^availability\(buy\)/);
  });
});

test(
  'the clinic loses most with the zone of its database, and nothing with the provider behind its queue',
  { tags: 'release' },
  async () => {
    expect((await findings(CLINIC)).filter(isWarning)).toHaveLength(1);
    const { flow, risks } = (await cardOf(CLINIC, 2e6)).errorBudget[0]!;
    expect([flow, risks[0]]).toMatchObject(['book', { type: 'zone', zone: 1, faults: ['fail eu.zone(1)'] }]);
    expectNear(risks[0]!.secondsPerYear, 2 * 4 * 3600);
    expect(risks.map(({ subject }) => subject)).not.toContain('sms');
  },
);

const RATES = 'mtbf: 999h  mttr: 1h';
const q = 0.001;
const provider = (name: string, share: string) => `external_service ${name} { time: 5ms  availability: ${share} }`;

test.each([
  ['in series', `app_server a { time: 1ms  ${RATES} } app_server b { time: 1ms  ${RATES} } flow f { u -> a -> b }`, 1 - (1 - q) ** 2],
  [
    'a quorum of two in three',
    `wide_column_database w { replicas: 3  replication_factor: 3  consistency: quorum  ${RATES} } flow f { u -> w: write }`,
    3 * q ** 2 * (1 - q) + q ** 3,
  ],
  // AWS Well-Architected Framework, Reliability Pillar, "Availability".
  ['in parallel (AWS: 99.9999%)', `app_server a { time: 1ms  replicas: 2  ${RATES} } flow f { u -> a }`, q ** 2],
  [
    'hard dependencies (AWS: 99.97%)',
    `app_server a { time: 1ms  mtbf: 9999h  mttr: 1h } ${provider('b', '99.99%')} ${provider('c', '99.99%')} flow f { u -> a  a -> b  a -> c }`,
    0.0003,
  ],
  ['an hour in 150 days (AWS: 99.97%)', 'app_server a { time: 1ms  mtbf: 150d  mttr: 1h } flow f { u -> a }', 1 / 3601],
  // Microsoft, "Composite SLAs".
  [
    'a queue as a fallback (Microsoft: 99.95%)',
    `app_server a { time: 1ms  mtbf: 1999h  mttr: 1h } ${provider('b', '99.99%')} ${provider('c', '99.9%')} flow f { u -> a  a -> b on failure -> c }`,
    0.0005,
  ],
])('the budget and the verdict have the closed form: %s', async (_, text, loss) => {
  expectNear(1 - (await budgetOf(text)).ceiling, loss);
  expectNear(1 - (await verdictOf(text)).value!, loss);
});

test('the budget agrees with a long simulation of random failures', { tags: 'release' }, async () => {
  const text = `users u { rate: 1/s }  load_balancer lb { managed: on  health_check: { interval: 10s, failures: 3 } }
    app_server a { replicas: 3  time: 5ms  mtbf: 2h  mttr: 3m }  sql_database d { mtbf: 2h  mttr: 30s }  flow f { u -> lb -> a -> d: write }`;
  const run = await simulated(text, { duration: 500_000, replications: 3 });
  expect(run.flows.f?.availability?.method).not.toContain('failure rates');
  // About 800 failures give a standard error of 6%.
  expectNear(1 - (await cardOf(text)).errorBudget[0]!.ceiling, 1 - value(run, 'flows.f.availability'), 0.15);
});

describe('zones and regions', () => {
  const REGION = 'region r { zone_mtbf: 8759h  mtbf: 87599h  mttr: 1h }';
  const STABLE = 'in: r  mtbf: 10000y';

  test.each([
    ['one machine', `app_server a { ${STABLE}  time: 5ms }`, 3600],
    ['two machines', `app_server a { ${STABLE}  time: 5ms  replicas: 2 }`, 0],
    ['two machines that are both needed', `app_server a { ${STABLE}  time: 60ms  replicas: 2  concurrency: 1 }`, 7200],
    ['a function', 'function a { in: r  time: 5ms }', 0],
  ])('%s', async (_, server, zones) => {
    const text = `${REGION} ${server} flow f { u -> a }`;
    expectNear((await budgetOf(text)).secondsPerYear, zones + 360);
    expectNear((1 - (await verdictOf(text)).value!) * YEAR, zones + 360);
  });

  test('a risk without a trial stays, with the value of the formula', async () => {
    const { risks } = await budgetOf(`${REGION} app_server a { ${STABLE} } flow f { u -> a }`, 1);
    expect(risks[0]).toMatchObject({ type: 'zone', method: 'formula', secondsEach: 3600, problem: expect.any(String) });
  });
});

describe('scenarios and providers', () => {
  const SYSTEM = 'app_server a { time: 5ms  replicas: 2 } flow f { u -> a }';
  const WEEKLY = `${SYSTEM} scenario weekly { mtbf: 7d  at 10s: fail a for 60s }`;

  test('a scenario counts with its frequency, and stays visible without one', async () => {
    const card = await cardOf(`users u { rate: 150/s } ${WEEKLY} scenario once { at 10s: fail a for 30s  expect errors(f) < 90% }`, 2e6);
    const { risks } = card.errorBudget[0]!;
    expect(risks).toMatchObject([{ subject: 'weekly' }, { subject: 'once', secondsPerYear: null }]);
    expectNear(risks[0]!.secondsPerYear, (365 / 7) * 60, 0.03);
    expectNear(risks[1]!.secondsEach, 30, 0.03);
  });

  test('a verdict is open while a scenario can break it', async () => {
    expect([(await verdictOf(WEEKLY, '99.9%')).passed, (await verdictOf(WEEKLY, '99.995%')).passed]).toEqual([true, null]);
  });

  test('a provider without an availability stays visible, and opens the verdict', async () => {
    const text = 'external_service p { time: 5ms } flow f { u -> p }';
    expect((await budgetOf(text)).risks).toMatchObject([{ type: 'provider', secondsPerYear: null, lastingShare: 1 }]);
    expect((await verdictOf(text)).passed).toBeNull();
  });

  test.each([
    'scenario s { expect yearly_availability(f) > 9% }',
    'expect yearly_availability(f) < 9%',
    'alert x { when: yearly_availability(f) > 9% }',
  ])('%s is an error', (text) => expect(design(`${USERS} ${SYSTEM}\n${text}`)).rejects.toThrow('outside of scenarios'));
});
