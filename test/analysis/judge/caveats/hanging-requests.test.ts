import { expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';

const shop = (load: string): string => `users u { ${load} } system shop { app_server api { time: 2ms } sql_database db }
  flow f { u -> api -> db: read } flow page { share: 50%  u -> api }`;
const CLERKS = shop('count: 4  think: 100ms');
const LIMITS = ['errors(f) < 1%', 'availability(f) > 99%', 'apdex(f) > 0.9', 'p99(f) < 1s', 'p50(f) < 1s', 'mean(f) < 1s'];
const deadlock = (count: number, think: string): string =>
  `users u { count: ${count}  think: ${think} } app_server pool { threads: 5  time: 10ms } flow f { u -> pool -> pool }`;

function run(system: string, faults: string, limits: readonly string[], period = ''): Promise<RunResults> {
  const expectations = limits.map((limit) => `expect ${limit} ${period}`).join('\n');
  return simulated(`${system}\nscenario x { duration: 3m  ${faults}\n${expectations} }`, { scenario: 'x', replications: 3, seed: 1 });
}
const outcomes = ({ expectations }: RunResults): (boolean | null)[] => [...new Set(expectations.map(({ passed }) => passed))];

test.each([
  ['', 67],
  ['until 2m', 50],
  ['after 20s', 75],
])('blocked users leave the limits open that their earlier requests meet: %s', async (period, percent) => {
  const others = ['u', 'api', 'db', 'shop', 'page'].flatMap((subject) => [`errors(${subject}) < 1%`, `p99(${subject}) < 1s`]);
  const results = await run(CLERKS, 'at 59.8s: pause db', [...LIMITS.filter((each) => !each.startsWith('p50')), ...others], period);
  expect(outcomes(results)).toEqual([null]);
  for (const { reason } of results.expectations) expect(reason).toContain(`block the users of u for ${percent}% of the time`);
});

test('the ages of blocked users break the limits of a time without answers', async () => {
  const results = await run(CLERKS, 'at 1m: pause db', LIMITS, 'after 2m');
  expect(outcomes(results)).toEqual([false]);
  expect((results.expectations[3]?.value ?? 0) / 120).toBeCloseTo(1, 1);
});

test('an earlier pause does not hide a longer hang', async () => {
  expect(outcomes(await run(CLERKS, 'at 10s: pause db for 20s  at 70s: pause db', LIMITS))).toEqual([null]);
});

test('a deadlock before the first answer fails, and one user less holds', async () => {
  expect(outcomes(await run(deadlock(5, '1us'), '', LIMITS))).toEqual([false]);
  expect(outcomes(await run(deadlock(4, '1us'), '', LIMITS))).toEqual([true]);
});

test('a late deadlock meets no limit outside of a scenario', { tags: 'release' }, async () => {
  const architecture = await design(`${deadlock(5, '300ms')}\n${LIMITS.map((limit) => `expect ${limit}`).join('\n')}`);
  expect(verdictsOf(architecture, { simulate: 'undecided' }).expectations.filter(({ passed }) => passed)).toEqual([]);
});

test.each([
  ['a slow callee', 'at 1m: slow db to 5s', ['errors(f) < 1%', 'p99(f) < 2m']],
  ['a pause that ends', 'at 1m: pause db for 10s', LIMITS],
  ['a hang within the limits', 'at 175s: pause db', ['errors(f) < 5%', 'p90(f) < 1s']],
])('%s keeps its verdicts', async (_, fault, limits) => {
  expect(outcomes(await run(CLERKS, fault, limits))).toEqual([true]);
});

test('hanging requests that are younger than a limit leave it open', async () => {
  const { expectations } = await run(shop('rate: 20/s'), 'at 162s: pause db', [
    'p99(f) < 1m',
    'p99(u) < 1m',
    'mean(f) < 1m',
    'p50(f) < 1s',
  ]);
  expect(expectations.map(({ passed }) => passed)).toEqual([null, null, null, true]);
});
