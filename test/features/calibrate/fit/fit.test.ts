import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { fitSentences, predict, type Fit, type FittedValue } from '../../../../src/features/calibrate/fit/index.js';
import type { Level, ObservedMetric } from '../../../../src/features/calibrate/levels.js';
import { changesOf, withDesignText } from '../../../../src/features/edits/design-text.js';
import { design } from '../../../catalogue/kinds/design.js';
import { runs } from '../../../support/campaign.js';
import { fitTo, STUDIES, trial } from './simulated.js';

const one = (api: string, users = 'rate: 10/s'): string => `users u { ${users} }\napp_server api { ${api} }\nflow f { u -> api }`;

function levelOf(rate: number, values: Partial<Record<ObservedMetric, number>>): Level {
  const observations = Object.entries(values).map(([metric, value]) => ({
    of: { type: 'flow' as const, name: 'f' },
    metric: metric as ObservedMetric,
    figure: { value, noise: 0.02 * value },
  }));
  return { source: 'test.csv', date: '2026-03-01', rates: { f: rate }, observations };
}

/** M/M/1 with a service time of 10 ms: the latency is exponential with the mean 1 / (100 - rate). */
const queue = (rate: number): Level =>
  levelOf(rate, { mean: 1 / (100 - rate), p50: Math.LN2 / (100 - rate), p99: Math.log(100) / (100 - rate) });

/** Levels with the solved metrics of a design. */
async function solvedLevels(text: string, ...rates: number[]): Promise<Level[]> {
  const truth = await design(text);
  return rates.map((rate) => {
    const found = predict(truth, levelOf(rate, { mean: 1, p50: 1, p99: 1 }));
    return levelOf(rate, Object.fromEntries(found.map(({ observation, value }) => [observation.metric, value])));
  });
}

const fitted = async (text: string, levels: readonly Level[]): Promise<Fit> => fitTo(await design(text), levels);
const changed = ({ values }: Fit): string[] => values.filter((each) => each.changed).map(({ component, name }) => `${component}.${name}`);
const valueOf = ({ values }: Fit, name: string): FittedValue => values.find((each) => each.name === name)!;

function written(text: string, levels: readonly Level[]): Promise<string> {
  return withDesignText(
    { uri: 'file:///design.arch', text },
    { read: () => undefined, list: () => [] },
    (own) => Promise.resolve(own.edited(changesOf(fitTo(own.architecture, levels).assignments))),
    (errors) => errors.map(({ message }) => message).join(),
  );
}

describe('the prediction of a level', () => {
  test('has the rate of the level, and no load shape', async () => {
    const architecture = await design(one('time: 10ms', 'rate: 5/s  shape: diurnal(peak: 20:00, ratio: 3)'));
    expect(predict(architecture, queue(80))[0]?.value).toBeCloseTo(0.05, 6);
    expect(predict(architecture, levelOf(120, { mean: 1 }))[0]?.value).toBe(Infinity);
  });

  test('keeps the designed rate of a flow that the level does not name', async () => {
    const architecture = await design(`${one('time: 10ms', 'rate: 60/s')} flow g { u -> api }`);
    expect(predict(architecture, queue(50))[0]?.value).toBeCloseTo(1 / (100 - 50 - 30), 6);
  });

  test("takes the pause of closed users from Little's law", async () => {
    const level = { ...levelOf(0, { throughput: 10, mean: 0.01 }), rates: {}, users: 1 };
    expect(predict(await design(one('time: 10ms')), level)[0]?.value).toBeCloseTo(10, 3);
  });
});

describe('a fit', () => {
  test.each(['assumed 1ms', 'assumed 10ms', '200ms'])('finds the service time behind a latency under load, from %s', async (time) => {
    const result = await fitted(one(`time: ${time}  concurrency: 1`), [queue(40), queue(80)]);
    expect(changed(result)).toEqual(['api.time']);
    expect(valueOf(result, 'time').value).toBeCloseTo(0.01, 4);
    expect(valueOf(result, 'time').determined).toBe('well');
    expect(result.test).toMatchObject({ passed: true, level: { rates: { f: 80 } } });
  });

  test('changes nothing in a design that agrees', async () => {
    expect(await fitted(one('time: 10ms'), [queue(40), queue(80)])).toMatchObject({ outcome: 'agrees', assignments: [] });
  });

  test('changes an assumed value before a written one', async () => {
    const chain = (a: string, b: string): string =>
      `users u { rate: 1/s } app_server a { concurrency: 500  time: ${a} } app_server b { concurrency: 500  time: ${b} } flow f { u -> a -> b }`;
    const level = levelOf(10, { mean: 0.05 });
    expect(changed(await fitted(chain('20ms', 'assumed 20ms'), [level]))).toEqual(['b.time']);
    expect(changed(await fitted(chain('assumed 20ms', '20ms'), [level]))).toEqual(['a.time']);
  });

  test('replaces an assumed time that is too short to be well determined, when the data bounds it', async () => {
    const text = (api: string, db: string): string =>
      `users u { rate: 1/s } app_server api { concurrency: 500  time: ${api} } sql_database db { concurrency: 1  time: ${db} } flow f { u -> api -> db: read }`;
    const result = await fitted(text('assumed 1ms', 'assumed 3ms'), await solvedLevels(text('1ms', '10ms'), 20, 80));
    expect(changed(result)).toEqual(['api.time', 'db.time']);
    expect(valueOf(result, 'time').determined).toBe('roughly');
  });

  test('separates the time from the concurrency with several loads, and says that one load cannot', async () => {
    const levels = await solvedLevels(one('time: 40ms  concurrency: 4'), 20, 60, 85);
    const all = await fitted(one(''), levels);
    expect(valueOf(all, 'concurrency').interval).toEqual([4, 4]);
    expect(all.inseparable).toEqual([]);
    const single = await fitted(one(''), [levelOf(60, { mean: levels[1]!.observations[0]!.figure.value })]);
    const [low, high] = valueOf(single, 'time').interval;
    expect([low < 0.04, high > 0.04]).toEqual([true, true]);
    expect(fitSentences(single).join()).toContain('One load level cannot separate the mean time of api from the concurrency of api');
  });

  test('covers every split of a sum between two assumed times', async () => {
    const chain = (a: string, b: string): string =>
      `users u { rate: 1/s } app_server a { concurrency: 1000  time: ${a} } app_server b { concurrency: 1000  time: ${b} } flow f { u -> a -> b }`;
    const levels = await solvedLevels(chain('constant(5ms)', 'lognormal(median: 85ms, p99: 250ms)'), 20);
    const result = await fitted(chain('assumed 50ms', 'assumed 40ms'), levels);
    const [a, b] = ['a', 'b'].map((id) => result.values.find(({ component, name }) => component === id && name === 'time')!.interval);
    expect([a![0] < 0.005, b![1] > 0.095]).toEqual([true, true]);
    expect(Math.max(a![1], b![1])).toBeLessThan(1.06 * levels[0]!.observations[0]!.figure.value);
    expect(result.inseparable).toHaveLength(1);
    const { value, fitRange } = solveArchitecture(result.architecture).flows.f!.mean!;
    expect([fitRange![0] < 0.99 * value!, fitRange![1]! > 1.01 * value!]).toEqual([true, true]);
  });

  test('finds the number of workers that wait for a call', async () => {
    const text = (workers: string): string =>
      `users u { rate: 1/s } app_server api { workers: ${workers}  time: 1ms } app_server b { concurrency: 1000  time: 200ms } flow f { u -> api -> b }`;
    const result = await fitted(text('assumed 20'), await solvedLevels(text('4'), 16));
    expect(valueOf(result, 'workers').value).toBe(4);
  });

  test('offers its best values when the latency falls with the load, with ranges that reach both measurements', async () => {
    const result = await fitted(one('time: assumed 5ms  concurrency: 1'), [levelOf(5, { mean: 0.1 }), levelOf(50, { mean: 0.01 })]);
    expect(result.outcome).toBe('unexplained');
    expect(result.assignments.map(({ property }) => property)).toContain('fitted');
    const [low, high] = solveArchitecture(result.architecture).flows.f!.mean!.fitRange!;
    expect([low <= 0.01, (high ?? Infinity) >= 0.1]).toEqual([true, true]);
    expect(fitSentences(result)[1]).toMatch(/^With the best values, mean of f is \S+ against \S+ measured at \S+\/s\.$/);
  });

  test('separates waiting from work by a rising load', async () => {
    // M/M/1 with 10 ms of work, and a wait of 40 ms.
    const levels = [10, 50, 80].map((rate) => levelOf(rate, { mean: 0.04 + 1 / (100 - rate) }));
    const result = await fitted(one('time: assumed 3ms  instance: "m7g.medium"'), levels);
    expect([result.outcome, result.test?.passed]).toEqual(['fitted', true]);
    expect(valueOf(result, 'wait').value).toBeCloseTo(0.04, 2);
  });

  test('divides the elapsed time of an import by the processor use, and not without it', async () => {
    const start = one('concurrency: 1  time: assumed { get: 1ms }  wait: { get: 50ms }').replace('-> api', '-> api: get');
    const level = levelOf(5, { mean: 0.04 + 1 / 95 });
    const busy = { of: { type: 'component', name: 'api' }, metric: 'utilisation', figure: { value: 0.05, noise: 0.001 } } as const;
    const text = await written(start, [{ ...level, observations: [...level.observations, busy] }]);
    expect(text).toMatch(/time: \{ get: (?:10|9\.9\d)ms \}\s+wait: \{ get: (?:40|39\.9|40\.1)ms \}/);
    expect(solveArchitecture(await design(text)).flows.f?.mean?.fitRange).toBeDefined();
    expect((await fitted(start, [level])).assignments.filter(({ property, isAssumed }) => property === 'time' && !isAssumed)).toEqual([]);
  });

  test('finds the work of each route of a MediaWiki whose workers share one processor', async () => {
    // Milliseconds in the log of nginx at 13.1/s, and for one client alone.
    const routes = [
      { name: 'page', rate: 7.9, alone: 39, loaded: { mean: 66, p99: 186 } },
      { name: 'suggest', rate: 3.9, alone: 19, loaded: { mean: 29, p99: 76 } },
      { name: 'search', rate: 1.3, alone: 86, loaded: { mean: 138, p99: 257 } },
    ];
    const observations = routes.flatMap(({ name, loaded }) =>
      (['mean', 'p99'] as const).map((metric) => ({
        of: { type: 'flow' as const, name },
        metric,
        figure: { value: loaded[metric] / 1000, noise: loaded[metric] / (metric === 'mean' ? 10_000 : 5000) },
      })),
    );
    const text = `users u { rate: 1/s } app_server php { workers: 8  concurrency: 1  time: { page: 10ms, suggest: 10ms, search: 10ms } }
${routes.map(({ name }) => `flow ${name} { u -> php: ${name} }`).join('\n')}`;
    const rates = Object.fromEntries(routes.map(({ name, rate }) => [name, rate]));
    const { outcome, values } = await fitted(text, [{ source: 'access.log', rates, observations }]);
    expect(outcome).toBe('fitted');
    for (const { name, alone } of routes) {
      const time = values.find((each) => each.name === 'time' && each.operation === name)!;
      expect(Math.abs((1000 * time.value) / alone - 1), name).toBeLessThan(0.2);
    }
  });

  test('keeps a missed test in its ranges', async () => {
    const result = await fitted(one('time: assumed 3ms  concurrency: 1', 'rate: 80/s'), [queue(20), levelOf(80, { mean: 0.08 })]);
    // The lower load predicts 50 ms for the measured 80 ms.
    const { value, fitRange } = solveArchitecture(result.architecture).flows.f!.mean!;
    expect(fitRange![1] ?? Infinity).toBeGreaterThan(1.59 * value!);
  });

  test('ignores the latencies of a measured overload', async () => {
    const result = await fitted(one('time: assumed 3ms  concurrency: 1'), [levelOf(150, { throughput: 100, mean: 20 })]);
    expect(valueOf(result, 'time').value).toBeCloseTo(0.01, 4);
  });

  test('keeps the test level out of its prediction', async () => {
    const { test: held } = await fitted(one('time: assumed 3ms  concurrency: 1'), [queue(20), levelOf(80, { mean: 0.08 })]);
    expect(held?.differences[0]?.value).toBeCloseTo(0.05, 3);
    expect(held?.passed).toBe(false);
  });
});

describe('failures in a fit', () => {
  const start = one('time: assumed 3ms  concurrency: 1');
  const failing = (level: Level, share: number, rate: number, isFast = false): Level => ({
    ...level,
    rates: { f: rate },
    observations: [...level.observations, { ...levelOf(0, { errors: share }).observations[0]!, ...(isFast && { isFast }) }],
  });

  test.each([60, 80])('of unknown work leave the true time in the interval, when %d of 80 requests are served', async (served) => {
    const { observations } = levelOf(0, { mean: 1 / (100 - served) });
    const result = await fitted(start, [failing({ ...queue(served), observations }, 0.25, 80)]);
    const [low, high] = valueOf(result, 'time').interval;
    expect([low < 0.00995, high > 0.01005]).toEqual([true, true]);
    expect(fitSentences(result).join()).toContain('Their work is not known');
  });

  test('stay in the load when the design rejects them', async () => {
    const text = (time: string): string => one(`time: ${time}  concurrency: 1  queue: 2`);
    const [mean, errors] = predict(await design(text('10ms')), levelOf(90, { mean: 1, errors: 1 })).map(({ value }) => value!);
    const result = await fitted(text('assumed 3ms'), [failing(levelOf(90, { mean: mean! }), errors!, 90, true)]);
    expect(result.failures).toBeNull();
    expect(valueOf(result, 'time').value).toBeCloseTo(0.01, 3);
  });

  test('do not fail the test level', async () => {
    expect((await fitted(start, [queue(20), failing(queue(40), 0.009, 40)])).test?.passed).toBe(true);
  });
});

describe('the balancing in a fit', () => {
  const start = one('replicas: 2  concurrency: 1  time: assumed 3ms');

  test('is named and covered when the replicas have no load balancer', async () => {
    // A random choice makes each replica an M/M/1 queue with half of the load.
    const result = await fitted(start, [{ ...queue(70), rates: { f: 140 } }]);
    const [low, high] = valueOf(result, 'time').interval;
    expect([low < 0.01, high > 0.011]).toEqual([true, true]);
    expect(fitSentences(result).join()).toContain('`routing: random`');
  });

  test('is not named without waiting', async () => {
    expect((await fitted(start, [queue(1)])).unbalanced).toEqual([]);
  });
});

describe('the edits of a fit', () => {
  test('replace the assumption, and give the written design the ranges of the fit', async () => {
    const levels = [queue(40), queue(80)];
    const start = one('time: assumed 3ms  concurrency: 1', 'rate: 90/s');
    const text = await written(start, levels);
    expect(text).not.toContain('assumed');
    expect(text).toContain('fitted: { source: "test.csv, 2026-03-01", load: 80/s, utilisation: 80%, time: {');
    const [low, high] = solveArchitecture(await design(text)).flows.f!.mean!.fitRange!;
    const wanted = solveArchitecture((await fitted(start, levels)).architecture).flows.f!.mean!.fitRange!;
    expect([low < 0.1, high! > 0.1]).toEqual([true, true]);
    expect(low / wanted[0]).toBeCloseTo(1, 1);
    expect(high! / wanted[1]!).toBeCloseTo(1, 1);
    expect(await written(text, levels)).toBe(text);
  });

  test('extend the measured load when a higher one confirms the values', async () => {
    const first = await written(one('time: assumed 3ms  concurrency: 1'), [queue(30)]);
    expect(await written(first, [queue(80)])).toContain('load: 80/s');
  });

  test('keep the times of the other operations', async () => {
    const store = (time: string): string => `users u { rate: 1/s } sql_database db { ${time} } flow f { u -> db: write }`;
    const text = await written(store(''), await solvedLevels(store('time: { write: 20ms }'), 100));
    expect(text).toMatch(/time: \{ read: 1ms, write: (?:20|19\.\d)ms, query: 5ms, scan: 500ms \}/);
    expect(solveArchitecture(await design(text)).flows.f?.mean?.fitRange).toBeDefined();
  });
});

test('the true values of simulated designs lie within the stated intervals', { tags: 'release', timeout: 900_000 }, async () => {
  const count = runs(2, 100);
  const misses: string[] = [];
  for (let seed = 1; seed <= count; seed++) {
    const found = await trial(STUDIES[seed % STUDIES.length]!, seed);
    if (found.misses.length > 0) misses.push(`seed ${seed}: ${found.misses.join('; ')}`);
  }
  expect(misses.length, misses.join('\n')).toBeLessThanOrEqual(count / 10);
});
