import { expect, test } from 'vitest';
import { work } from '../../../../src/base/work.js';
import { fitSentences, type Fit } from '../../../../src/features/calibrate/fit/index.js';
import type { Level, Observation } from '../../../../src/features/calibrate/levels.js';
import { design } from '../../../catalogue/kinds/design.js';
import { fitTo, simulatedLevel } from './simulated.js';

/** The true times in milliseconds. */
const ROUTES = [
  { name: 'look', app: 10, db: 2 },
  { name: 'page', app: 40, db: 5 },
  { name: 'find', app: 70, db: 14 },
];

const record = (timeOf: (route: (typeof ROUTES)[number]) => string): string =>
  `{ ${ROUTES.map((each) => `${each.name}: ${timeOf(each)}`).join(', ')} }`;
const application = (app: string, db: string): string => `users u { rate: 1/s } app_server app { ${app} }
sql_database db { concurrency: 1  time: ${db} } ${ROUTES.map(({ name }) => `flow ${name} { u -> app: ${name}\n app -> db: ${name} }`).join('\n')}`;
const SHARED = 'workers: 16  concurrency: 1';
const guessed = (server = SHARED): string =>
  application(`${server}  time: assumed ${record(() => '10ms')}`, `assumed ${record(() => 'read 1ms')}`);
const known = (server = SHARED): string =>
  application(
    `${server}  time: ${record(({ app }) => `${app}ms`)}`,
    record(({ db }) => `read ${db}ms`),
  );

/** Processor sharing, and M/G/1 with exponential queries. Each route has the rate, and waits for a multiple of its work. */
function levelAt(rate: number, waiting = 0): Level {
  const busy = { app: 0.12 * rate, db: 0.021 * rate };
  const queueing = (rate * (4 + 25 + 196)) / 1000 / (1 - busy.db);
  const observed = (of: Observation['of'], metric: Observation['metric'], value: number): Observation => ({
    of,
    metric,
    figure: { value, noise: 0.03 * value },
  });
  const observations = [
    ...ROUTES.map(({ name, app, db }) =>
      observed({ type: 'flow', name }, 'mean', (app / (1 - busy.app) + waiting * app + db + queueing) / 1000),
    ),
    ...Object.entries(busy).map(([name, value]) => observed({ type: 'component', name }, 'utilisation', value)),
  ];
  return { source: 'test.csv', rates: { look: rate, page: rate, find: rate }, observations };
}

/** Fits a design, and expects few solves and the true times. */
async function recovered(text: string, levels: readonly Level[]): Promise<Fit> {
  const start = await design(text);
  const before = work.solves;
  const fit = fitTo(start, levels);
  expect(work.solves - before).toBeLessThan(150);
  for (const route of ROUTES)
    for (const id of ['app', 'db'] as const) {
      const { value, interval } = fit.values.find(
        (each) => each.component === id && each.name === 'time' && each.operation === route.name,
      )!;
      const truth = route[id] / 1000;
      expect([interval[0] < truth, truth < interval[1]], `${id} ${route.name}: ${interval.join()}`).toEqual([true, true]);
      expect(Math.abs(value / truth - 1), `${id} ${route.name}`).toBeLessThan(id === 'app' ? 0.15 : 0.5);
    }
  return fit;
}

test('utilisations divide the latency of each route between server and database', async () => {
  const fit = await recovered(guessed(), [levelAt(2), levelAt(4)]);
  expect([fit.outcome, fit.test?.passed, fit.values.some(({ name }) => name === 'wait')]).toEqual(['fitted', true, false]);
  expect(fitSentences(fit).join()).toMatch(/do not separate .*db under each route alone/);
});

test('latency that no utilisation explains is a wait', async () => {
  const { values } = await recovered(guessed(), [levelAt(2, 1), levelAt(4, 1)]);
  expect(values.find(({ name, operation }) => name === 'wait' && operation === 'page')?.value).toBeCloseTo(0.04, 2);
});

test('right written times stay', async () => {
  expect(fitTo(await design(known()), [levelAt(2), levelAt(4)]).outcome).toBe('agrees');
});

const BUSY = { app: ['utilisation'], db: ['utilisation'] } as const;

test('an unwritten concurrency is found with the times', { tags: 'release' }, async () => {
  const truth = await design(known('concurrency: 4'));
  const levels = [10, 24].map((rate) => simulatedLevel(truth, levelAt(rate), 1, BUSY));
  expect((await recovered(guessed(''), levels)).values.find(({ name }) => name === 'concurrency')?.value).toBe(4);
});

test('the throughput of closed users is their load', { tags: 'release' }, async () => {
  const closed = (text: string): string => text.replace('rate: 1/s', 'count: 1  think: 1s');
  const truth = await design(closed(known()));
  await recovered(
    closed(guessed()),
    [7, 14].map((users) => simulatedLevel(truth, { rates: {}, users }, 1, BUSY)),
  );
});
