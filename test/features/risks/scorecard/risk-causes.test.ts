// Each risk has the cause that its replay fails with.
import { describe, expect, test } from 'vitest';
import type { BudgetRisk } from '../../../../src/analysis/probe/error-budget/flow-budget.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import { design, solved } from '../../../catalogue/kinds/design.js';

const YEAR = 365 * 86_400;
const USERS = 'users u { rate: 20/s }';

async function risksOf(text: string, budget = 2e6): Promise<readonly BudgetRisk[]> {
  return (await scorecard(solve(await design(`${USERS} ${text}`)), { search: false }, { budget })).errorBudget[0]!.risks;
}

/** Returns the bad seconds of the replay. */
async function expectReplayed(text: string, { why, replay }: BudgetRisk): Promise<number> {
  const architecture = await design(`${USERS} ${text}\n${replay}`);
  const { expectations, run } = verdictsOf(architecture, { simulate: 'all', scenario: architecture.scenarios[0]!.name, explains: true });
  expect(expectations).toMatchObject([{ passed: false, why: expect.stringContaining(why!.replaceAll('`', '')) }]);
  return expectations[0]!.value! * run!.simulatedSeconds;
}

test.each<[string, string, [type: string, component: string, why: string][]]>([
  [
    'single parts',
    `region r  app_server a { in: r  replicas: 3 }  sql_database d { in: r }  external_service p { time: 5ms  availability: 99.9% }
     flow f { u -> a -> d: write  a -> p }`,
    [
      ['zone', 'd', '`d` has no machine in another zone'],
      ['machine', 'd', '`d` has one machine'],
      ['region', 'd', '`d` and `a` have no replacement in another region'],
      ['provider', 'p', '`p` has no fallback'],
    ],
  ],
  [
    'a copy that nobody promotes',
    `region r  region s  app_server a { in: s  replicas: 2 }  sql_database d { in: r  replication_factor: 2 }
     sql_database copy { in: s  follows: d }  flow f { u -> a -> d: write }`,
    [['region', 'd', '`d` has a copy in another region, but no recovery plan that promotes it']],
  ],
  [
    'one machine with a follower',
    `app_server a { replicas: 2 }  sql_database d { managed: off  replication_factor: 1 }  sql_database copy { managed: off  follows: d }
     flow f { u -> a -> d: write }`,
    [['machine', 'd', '`d` has one machine']],
  ],
  [
    'reactions',
    `load_balancer lb { managed: on  health_check: { interval: 5s, failures: 3 } }  app_server a { replicas: 2 }
     sql_database d { replication_factor: 2 }  flow f { u -> lb -> a -> d: write }`,
    [
      ['machine', 'd', 'until its failover is done'],
      ['machine', 'lb', 'until its health check removes it'],
    ],
  ],
  [
    'no headroom',
    'app_server a { replicas: 2  time: 70ms }  flow f { u -> a { timeout: 3s } }',
    [['machine', 'a', 'the remaining capacity of `a` is too small']],
  ],
  [
    'a recovery plan',
    `region r  region s  app_server a { in: r  replicas: 2 }  sql_database d { in: r  replication_factor: 2 }  flow f { u -> a -> d: write }
     disaster_recovery plan { strategy: warm_standby  primary: r  secondary: s  decide: 2m }`,
    [['region', 'plan', 'until the recovery steps of `plan` are done']],
  ],
])('risks and their replays have one cause: %s', async (_, text, wanted) => {
  const risks = await risksOf(text);
  for (const [type, component, why] of wanted) {
    const risk = risks.find((each) => each.type === type && each.component === component);
    expect(risk?.why).toContain(why);
    await expectReplayed(text, risk!);
  }
});

test('a failover counts with its length at each loss of the primary', async () => {
  const text = 'sql_database d { replication_factor: 2  failover: { detect: 10s, promote: 30s }  mtbf: 1y }  flow f { u -> d: write }';
  const [risk] = await risksOf(text);
  const { expectations } = await solved(`${USERS} ${text} expect yearly_availability(f) > 1%`);
  expect(risk!.secondsPerYear! / 40).toBeCloseTo(1, 1);
  expect(((1 - expectations[0]!.value!) * YEAR) / 40).toBeCloseTo(1, 1);
});

test('a stopped component and errors without a fault have their causes without a run', async () => {
  expect(await risksOf('app_server a  flow f { u -> a { errors: 1% } }', 1)).toMatchObject([
    { type: 'steady', component: 'a', why: expect.stringContaining('get an error from a') },
    { type: 'machine', component: 'a', why: expect.stringContaining('has one machine') },
  ]);
});

describe('deployments', () => {
  const IN_PLACE = 'deployments: { in_place: on }';
  const server = (body: string, rest = 'flow f { u -> a { timeout: 3s } }') => `app_server a { mtbf: 10000y  ${body} } ${rest}`;
  const deploymentIn = async (text: string, budget = 1) => (await risksOf(text, budget)).find(({ type }) => type === 'deployment');
  const verdictOf = async (text: string, limit = '1%') =>
    (await solved(`${USERS} ${text} expect yearly_availability(f) > ${limit}`)).expectations[0]!;

  test.each([
    ['one replica in place', server(IN_PLACE), 30, 7, 'no replica of `a` serves'],
    ['a stated frequency', server('startup: 10s  deployments: { every: 1d, in_place: on }'), 10, 1, 'no replica of `a` serves'],
    ['one replica with a disk', server('', 'block_storage b { mtbf: 10000y }  flow f { u -> a -> b: read }'), 30, 7, 'no replica'],
    ['no readiness probe', server('replicas: 3  readiness: off  startup: 20s'), 20, 7, 'no readiness probe'],
  ])('stop a flow for the start-up time with %s', async (_, text, seconds, days, why) => {
    const risk = (await deploymentIn(text))!;
    expect(risk).toMatchObject({ secondsEach: seconds, frequency: days === 7 ? 'typical' : 'stated', why: expect.stringContaining(why) });
    expect(risk.secondsPerYear! / ((365 / days) * seconds)).toBeCloseTo(1, 2);
    expect(((1 - (await verdictOf(text)).value!) * YEAR) / risk.secondsPerYear!).toBeCloseTo(1, 2);
    expect((await expectReplayed(text, risk)) / seconds).toBeCloseTo(1, 0.7);
  });

  test.each([
    ['one replica whose replacement starts first', server('')],
    ['busy replicas whose replacements start first', server('replicas: 2  time: 70ms')],
    ['headroom', server(`replicas: 2  ${IN_PLACE}`)],
    ['a queue in front', server(IN_PLACE, 'message_queue q { engine: sqs }  flow f { u -> q: publish ~> a }')],
    ['a scenario that counts them', `${server(IN_PLACE)} scenario s { mtbf: 7d  at 5s: deploy a }`],
  ])('have no row with %s', async (_, text) => {
    expect(await deploymentIn(text)).toBeUndefined();
  });

  test('get a trial without headroom, and open a verdict that they can break', async () => {
    const text = server(`replicas: 2  time: 70ms  ${IN_PLACE}`);
    const risk = (await deploymentIn(text, 2e6))!;
    expect(risk).toMatchObject({ method: 'simulation', why: expect.stringContaining('remaining capacity') });
    expect(risk.secondsEach).toBeGreaterThan(45);
    await expectReplayed(text, risk);
    expect([(await verdictOf(text, '99.9%')).passed, (await verdictOf(text, '99.99%')).passed]).toEqual([true, null]);
  });

  test('cut off the requests that outlast the drain', async () => {
    const text = server('replicas: 2  wait: constant(8s)', 'load_balancer lb { managed: on  drain: 5s }  flow f { u -> lb -> a }');
    expect(await deploymentIn(text)).toMatchObject({ component: 'lb', secondsEach: expect.closeTo(3, 1) });
  });
});

test('the replay of a lost database holds with a standby', async () => {
  const textWith = (copies: number): string => `sql_database d { replication_factor: ${copies} }  flow f { u -> d: write }`;
  const [risk] = await risksOf(textWith(1));
  const fixed = await design(`${USERS} ${textWith(2)}\n${risk!.replay}`);
  expect(verdictsOf(fixed, { simulate: 'all', scenario: fixed.scenarios[0]!.name }).expectations).toMatchObject([{ passed: true }]);
});
