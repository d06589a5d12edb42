import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Results } from '../../src/modelling/metrics/results.js';
import { simulateArchitecture, solveArchitecture } from '../../src/analysis/index.js';
import { comparePlans, measureStrategies, strategiesMarkdown, strategiesText, type Run } from '../../src/report/index.js';
import { design } from '../kinds/design.js';

const EXAMPLE = readFileSync('examples/recovery.arch', 'utf8');

test('recovery strategies are measured in a scenario that loses the region, or else in a separate run', async () => {
  const architecture = await design(EXAMPLE);
  const solved = solveArchitecture(architecture);
  const runs: Run[] = [];
  const simulate = (run: Run): Promise<Results> => {
    runs.push(run);
    return Promise.resolve(simulateArchitecture(run.architecture, { ...run, seed: 1 }));
  };
  const strategies = await measureStrategies(architecture, solved, [], simulate);
  expect(runs).toHaveLength(1);
  expect(strategies.map(({ strategy }) => strategy)).toEqual(['backup_restore', 'pilot_light', 'warm_standby', 'active_active']);
  const [restore, pilot, warm, active] = strategies.map(({ rto }) => rto);
  // Health checks of 3 × 10 s and a TTL of 30 s, then five minutes to decide.
  expect(Math.abs((active?.value ?? NaN) - 60)).toBeLessThanOrEqual(6);
  expect((warm?.value ?? NaN) - (active?.value ?? NaN)).toBeCloseTo(300, 6);
  expect(pilot?.value ?? NaN).toBeGreaterThan(warm?.value ?? NaN);
  expect(restore?.value ?? NaN).toBeGreaterThan(pilot?.value ?? NaN);

  const lost = simulateArchitecture(architecture, { scenario: 'virginia_lost', seed: 1, replications: 1 });
  const again = await measureStrategies(architecture, solved, [lost], simulate);
  expect(runs).toHaveLength(1);
  expect(again).toEqual(lost.strategies);

  const table = strategiesText('recovery', strategies);
  // The lag of 200 ms and half of the round trip. Five minutes to decide, and one for the DNS failover.
  expect(table).toMatch(/plan +warm_standby +[\d.]+m?s +240ms +[\d.]+ +(?:5m 5\ds|6m(?: \ds)?) +6m +\$/);
  expect(strategiesMarkdown('recovery', strategies)).toContain('| plan | active\\_active |');
});

test('without a recovery plan the table is empty and a note gives the reason', async () => {
  const architecture = await design('users u { rate: 5/s } app_server a { time: 10ms } flow f { u -> a }');
  const none = await measureStrategies(architecture, solveArchitecture(architecture), [], () =>
    Promise.reject(new Error('nothing is run')),
  );
  expect(none).toEqual([]);
  expect(strategiesText('a', none)).toContain('no recovery plan');
});

test('strategies are rated against the promise of the plan, and the cheapest one that keeps it is named', async () => {
  const compared = async (text: string) => {
    const architecture = await design(text);
    return comparePlans(architecture, solveArchitecture(architecture).strategies ?? [])[0];
  };
  const plan = await compared(EXAMPLE);
  // Hourly backups lose more than a minute. A pilot light needs 5 + 2 + 1 minutes of the 15.
  expect(plan?.strategies.map(({ grade }) => grade)).toEqual(['bad', 'good', 'good', 'good']);
  expect(plan?.sentence).toMatch(/^`warm_standby` meets the objectives\. `pilot_light` also meets them for \$\d+\/mo less\.$/);
  const strict = await compared(EXAMPLE.replace('rto: 15m', 'rto: 2m'));
  expect(strict).toMatchObject({ grade: 'bad', cheapest: 'active_active' });
  expect(strict?.strategies[2]?.sentence).toBe('It takes 6m to recover instead of 2m.');
  expect(await compared(EXAMPLE.replace('rto: 15m', 'rto: 1s'))).toMatchObject({ grade: 'bad', cheapest: null });
  // A plan without a promise is rated against the defaults of its fields.
  const [none, empty] = [await compared(EXAMPLE.replace(/promise: .*/, '')), await compared(EXAMPLE.replace(/promise: .*/, 'promise: {}'))];
  expect(none).toEqual({ ...empty, hasPromise: false });
});
