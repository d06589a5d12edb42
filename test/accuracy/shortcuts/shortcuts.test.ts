import { expect, test } from 'vitest';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { design } from '../../features/export/design.js';
import { compareShortcut, compareShortcuts, fullRun, METRICS } from './compare.js';
import { largeDesign } from './large-design.js';
import { randomScenario } from './random-scenario.js';

async function expectAgreement(seed: number) {
  const architecture = await design(randomScenario(seed));
  const { values, verdicts } = compareShortcut(architecture, fullRun(architecture)) ?? expect.fail('no shortcut');
  expect(values.filter(({ isWithin }) => isWithin)).toHaveLength(2 * METRICS.length);
  expect(verdicts.filter(({ isWrong }) => isWrong)).toEqual([]);
  expect(verdicts.filter(({ passed }) => passed !== null).length).toBeGreaterThan(verdicts.length / 4);
}

test('the shortcut agrees with the full run when consumers near their limit prolong the recovery', { tags: 'release' }, () =>
  expectAgreement(26),
);

test.each([2, 3])('the shortcut of random scenario %d agrees with the full run', { tags: 'release' }, expectAgreement);

test('random scenario 1 has no shortcut, because its retries outlast the partition', async () => {
  const runs = compareShortcuts(await design(randomScenario(1)), { values: [], events: 0, seconds: 0 });
  expect(runs.next().value).toBe('the calls to db are near a retry collapse');
});

const LARGE_SCENARIOS = [
  // Two failed health checks and the failover each take up to a minute.
  ['zone', 60],
  // One of 64 shards is down for a minute.
  ['day', 1 - 60 / 64 / 86_400],
] as const;

test.each(LARGE_SCENARIOS)('the scenario %s is decided at a million requests per second', { tags: 'release' }, async (scenario, exact) => {
  const [{ passed, ci }] = verdictsOf(await design(largeDesign(1e6)), { simulate: 'all', scenario }).expectations;
  expect(passed).toBe(true);
  expect(ci?.[0]).toBeLessThan(exact);
  expect(ci?.[1]).toBeGreaterThan(exact);
});
