import { describe, expect, test } from 'vitest';
import { isFull, isOverloaded, saturationOf, type Resource } from '../../../../src/catalogue/contracts/metrics/resource.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { readResults, runText } from '../../../../src/features/report/index.js';
import { simulated, solved } from '../../../catalogue/kinds/design.js';
import { drawingFor, isCalled, loadedAlone, SEEDS, SUBJECTS } from './designs.js';
import { sampled } from '../../../support/sample.js';

const resourcesOf = ({ components }: RunResults): Resource[] => Object.values(components).flatMap(({ resources = [] }) => resources);
const fullest = (resources: readonly Resource[]): number => Math.max(0, ...resources.map(saturationOf));

describe.each(SEEDS)('more load removes no overload, seed %i', (seed) => {
  test.each(
    sampled(
      'overloaded kinds',
      SUBJECTS.filter(({ kind }) => isCalled(kind)),
      3,
      ({ title }) => title,
    ),
  )('$title', async (subject) => {
    const draw = drawingFor(subject.title, seed);
    const { at, addedFlow } = loadedAlone(subject, draw);
    let rate = 1;
    let before = resourcesOf(await solved(at(rate)));
    // Caches and instances on demand make the load grow slower than the rate.
    for (let round = 0; round < 5 && !before.some(isOverloaded); round++) {
      rate *= draw.between(1.2, 2) / fullest(before);
      before = resourcesOf(await solved(at(rate)));
    }
    expect(fullest(before)).toBeGreaterThan(1);
    for (const text of [at(rate * draw.scale(1.1, 10)), at(rate) + addedFlow(Math.min(1e6, rate * draw.scale(10, 100)))]) {
      const after = resourcesOf(await solved(text));
      const remaining = new Set(after.filter(isOverloaded).map(({ component }) => component));
      // A full component can hold back the requests of those behind it, and `x` is the first.
      const isHeldBack = (id: string): boolean => id !== 'x' && after.some((each) => each.component === 'x' && isFull(each));
      const removed = before.filter((each) => isOverloaded(each) && !remaining.has(each.component) && !isHeldBack(each.component));
      expect(removed, text).toEqual([]);
    }
  });
});

describe('a longer run hides no overload', () => {
  const run = (system: string, body: string, seed = 1): Promise<RunResults> =>
    simulated(`${system} scenario x { ${body} }`, { scenario: 'x', replications: 2, seed, explains: false });

  test('patient users are unanswered after 2 minutes, and answered late after 5', async () => {
    const lasting = (duration: string): Promise<RunResults> =>
      run(
        'users readers { rate: 100/s } app_server web { replicas: 2  time: 8ms } flow read { readers -> web { timeout: 10m } }',
        `duration: ${duration}  at 30s: surge readers to 5x for 60s  expect availability(read) >= 99.9%  expect p50(read) < 1s until 30s`,
      );
    // Of 36,000 requests, 60 s × 250/s pile up, and 30 s × 150/s of these are answered.
    expect((await lasting('2m')).expectations[0]).toMatchObject({ passed: false, value: expect.closeTo(1 - 10_500 / 36_000, 1) });
    const long = await lasting('5m');
    expect(long.expectations.map(({ passed, overload }) => [passed, overload])).toEqual([
      [true, { component: 'web', from: 30, until: 90, saturation: expect.closeTo(2, 1) }],
      [true, undefined],
    ]);
    const text = runText(readResults(JSON.parse(JSON.stringify(long)))!);
    expect(text.replace(/\s+/g, ' ')).toContain('web is overloaded from 30s to 1m 30s');
  });

  // Each serves about 20 requests a second.
  describe.each([
    'app_server s { time: 50ms }',
    'app_server s { time: 50ms  queue: 20 }',
    'app_server s { time: 100ms  concurrency: 50  threads: 2 }',
    'function s { time: 500ms  cold_start: 1ms  concurrency_limit: 10 }',
    'sql_database s { time: 100ms  concurrency: 2 }',
  ])('of %s', (component) => {
    const limits = 'expect availability(f) > 90%  expect p50(u) < 1s  expect saturation(s) < 100%';
    const system = (users: string): string => `users u { ${users} } ${component} flow f { u -> s }`;

    test.each(SEEDS)('seed %i', async (seed) => {
      const draw = drawingFor(component, seed);
      const [factor, seconds] = [draw.whole(8, 12), draw.whole(15, 25)];
      for (const [shape, fault] of [
        ['flat', `at 10s: surge u to ${factor}x for ${seconds}s`],
        [`spike(to: ${factor}x, at: 10s, lasts: ${seconds}s)`, ''],
      ])
        for (const duration of [10 + seconds, draw.whole(600, 1200)]) {
          const { expectations } = await run(system(`rate: 5/s  shape: ${shape}`), `duration: ${duration}s  ${fault}  ${limits}`, seed);
          expect(expectations.filter(({ passed, overload }) => passed && overload?.component !== 's')).toEqual([]);
          // Under a shape, a saturation is judged at the peak.
          expect(expectations[2]?.passed).toBe(duration > 60 && shape === 'flat');
        }
    });

    test.each(SEEDS)('and chance makes none, seed %i', async (seed) => {
      const { expectations } = await run(system('rate: 17/s'), 'duration: 5m  expect saturation(s) < 100%', seed);
      expect(expectations.map(({ passed, overload }) => [passed, overload])).toEqual([[true, undefined]]);
    });
  });
});
