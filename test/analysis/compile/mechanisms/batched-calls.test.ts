import { describe, expect, test } from 'vitest';
import { graphOf } from '../../../../src/features/diagram/graph/graph-of.js';
import { design, figure, findings, repaired, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { simulatorOf, expectNear, expectSameKernels, run } from '../../measure/scenarios/run.js';
import { FLUID_SHORTCUT } from '../../../../src/queueing/simulator/index.js';
import { sampled } from '../../../support/sample.js';

/** One buffer before a callee without a queue, item by item. It shares no code with the engines. */
function reference(rate: number, size: number, linger: number, timeOf: (items: number) => number) {
  let seed = 7;
  const gap = (): number => -Math.log((seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647) / rate;
  const latencies: number[] = [];
  let [now, batches, waited] = [0, 0, 0];
  for (; latencies.length < 200_000; batches++) {
    const arrivals = [now];
    for (now += gap(); arrivals.length < size && now < arrivals[0] + linger; now += gap()) arrivals.push(now);
    const sent = arrivals.length === size ? arrivals[size - 1] : arrivals[0] + linger;
    for (const arrival of arrivals) {
      waited += sent - arrival;
      latencies.push(sent - arrival + timeOf(arrivals.length));
    }
  }
  const sorted = Float64Array.from(latencies).sort();
  const at = (share: number): number => sorted[Math.floor(share * sorted.length)];
  const mean = sorted.reduce((sum, each) => sum + each) / sorted.length;
  return { size: sorted.length / batches, wait: waited / sorted.length, mean, p50: at(0.5), p99: at(0.99) };
}

const serving = (rate: number, call: string): string => `users u { rate: ${rate}/s }
  app_server api { replicas: 2  concurrency: 50  time: 0ms }  app_server model { concurrency: 100  time: constant(10ms) }
  flow f { u -> api ${call} }`;

describe('a request that waits for its batch', () => {
  test.each(
    sampled(
      'computed batches',
      [
        ['rarely a second item', 10, 32, 0.05],
        ['the linger', 400, 100, 0.1],
        ['both limits', 400, 10, 0.05],
        ['the size', 1000, 20, 5],
        ['pairs without a linger', 100, 2, Infinity],
      ],
      2,
    ),
  )('agrees with an independent computation: %s', async (_, rate, size, linger) => {
    const text = serving(rate, `-> model { batch: ${size}, item_time: 1ms${linger < Infinity ? `, linger: ${linger}s` : ''} }`);
    const expected = reference(rate / 2, size, linger, (items) => 0.009 + 0.001 * items);
    for (const results of [await solved(text), await simulated(text, { duration: 40_000 / rate, replications: 2 })]) {
      const near = (metric: string, wanted: number, ratio: number): void => expectNear(results, metric, wanted, ratio * wanted);
      near('components.api.batch_size', expected.size, 0.015);
      near('components.api.batch_wait', expected.wait, 0.015);
      near('components.model.throughput', rate / expected.size, 0.015);
      near('components.model.utilisation', (rate * (0.009 / expected.size + 0.001)) / 100, 0.015);
      near('flows.f.mean', expected.mean, 0.015);
      if (size > 2) near('flows.f.p50', expected.p50, 0.04);
      near('flows.f.p99', expected.p99, 0.08);
    }
  });

  test('fails with it', async () => {
    const text = serving(400, '-> model { batch: 10, linger: 1s, errors: 20% }');
    expectNear(await solved(text), 'flows.f.errors', 0.2, 1e-6);
    const results = await run(text, 100);
    expectNear(results, 'flows.f.errors', 0.2, 0.02);
    expect(value(results, 'components.api.lost_items')).toBe(0);
  });
});

describe('a batch in the background', () => {
  const text = serving(200, '~> model { batch: 1000, linger: 2s, item_time: 0s }');

  test('grows in a surge, while the calls stay', async () => {
    const results = await run(text, 100, 'at 0s: surge u to 3x');
    expectNear(results, 'components.api.batch_size', 601, 8);
    expectNear(results, 'components.model.throughput', 1, 0.03);
    expect(value(results, 'flows.f.p99')).toBeLessThan(0.001);
  });

  test('is lost with its replica', async () => {
    const crash = `${text}\nscenario x { duration: 12s  at 10s: fail api.replica(1) }`;
    // A buffer holds half of the 200 items of a linger on average.
    expectNear(await simulated(crash, { scenario: 'x', replications: 60 }), 'components.api.lost_items', 100, 20);
  });

  test('is lost with a failed call, and not in a release', async () => {
    expectNear(await run(text, 60, 'at 10s: fail model for 20s'), 'components.api.lost_items', 4000, 250);
    expect(value(await run(text, 100, 'at 10s: deploy api'), 'components.api.lost_items')).toBe(0);
  });
});

const loading = (queue: string, options = 'batch: 100, linger: 2s, item_time: 100us'): string => `users u { rate: 400/s }
  message_queue q { ${queue} }  worker w { replicas: 4  concurrency: 1  time: constant(10us) }
  app_server db { concurrency: 8  time: constant(10ms) }
  flow f { u -> q: publish\n q ~> w -> db { ${options} } }`;

describe.each(sampled('batching consumers', ['engine: kafka  partitions: 4', 'engine: sqs', 'engine: rabbitmq'], 1))(
  'a consumer with %s',
  (queue) => {
    test('acknowledges after its batch', async () => {
      const results = await simulated(loading(queue), { duration: 100, replications: 2 });
      // An item waits for 49.5 others at 100 a second, and then for a call of 19.9 ms.
      expectNear(results, 'components.q.end_to_end', 0.515, 0.015);
      expectNear(await solved(loading(queue)), 'components.q.end_to_end', 0.515, 0.015);
      expectNear(results, 'components.q.lag', 400 * 0.515, 6);
      expectNear(results, 'components.db.throughput', 4, 0.1);
    });

    test('stops during an outage of its callee, and loses nothing', async () => {
      const results = await run(loading(queue), 200, 'at 10s: fail db for 20s');
      expect(value(results, 'components.q.oldest_age')).toBeGreaterThan(20);
      expect(['q.lost_messages', 'q.dead_letters', 'w.lost_items'].map((each) => value(results, `components.${each}`))).toEqual([0, 0, 0]);
      expectNear(results, 'components.db.throughput', 4, 0.1);
    });

    test('replays its buffer after a crash, or loses it with `at_most_once`', async () => {
      const replayed = await run(loading(queue), 100, 'at 10s: fail w.replica(1)');
      const lost = await run(loading(`${queue}  delivery: at_most_once`), 100, 'at 10s: fail w.replica(1)');
      expect(value(replayed, 'components.q.lost_messages')).toBe(0);
      expectNear(replayed, 'components.q.duplicates', 50.5, 50);
      expectNear(lost, 'components.w.lost_items', value(replayed, 'components.q.duplicates'), 1);
      expectNear(lost, 'components.q.lost_messages', value(lost, 'components.w.lost_items'), 1);
    });

    test('runs alike in both kernels', () =>
      expectSameKernels(loading(queue).replace('400/s', '60/s'), 'at 5s: fail db for 9s', 'at 8s: fail w for 20s', 'at 40s: deploy w'));
  },
);

test.each([
  // The messages of 20 s wait for 30 s, or until the end of the run.
  ['at 10s', (20 * 30) / 100],
  ['at 80s', (20 * 10) / 100],
])('the messages of a batch that fails %s wait for their visibility timeout', async (start, seconds) => {
  expectNear(await run(loading('engine: sqs'), 100, `${start}: fail db for 20s`), 'components.q.lag_time', seconds, 0.25);
});

test('messages wait for the rest of a call of their consumer', async () => {
  // Calls of 0.505 s take 50.5 % of the time.
  const text = loading('partitions: 4', 'batch: 100, linger: 2s, item_time: 5ms');
  for (const results of [await solved(text), await run(text, 100)]) expectNear(results, 'components.q.lag_time', 0.505 ** 2 / 2, 0.01);
});

test('the buffers of a sink are no growth of the lag', async () => {
  const results = await run(loading('partitions: 4', 'batch: 9000, linger: 10s, item_time: 100us').replace('w -> ', ''), 100);
  expectNear(results, 'components.db.throughput', 0.4, 0.02);
  expect(value(results, 'components.q.lag_slope')).toBe(0);
});

test('a batched write is not counted as a missing one', async () => {
  const steps = '-> a: write { record: rows }\n api -> b: write { record: rows, batch: 5, linger: 1s }';
  const results = await run(`dataset rows { objects: 1k }  sql_database a  sql_database b\n${serving(50, steps)}`, 20);
  expect(results.anomalies).toEqual([expect.objectContaining({ count: 0, uncounted: expect.stringContaining('batches') })]);
  expect(figure(results, 'components.b.diverged_writes').value).toBeNull();
});

test('consumers with slow batches fall behind', async () => {
  // Each of four consumers sends 100 messages in 1.991 s.
  const text = loading('partitions: 4', 'batch: 100, linger: 2s, item_time: 20ms');
  for (const results of [await solved(text), await run(text, 100)]) expectNear(results, 'components.q.lag_slope', 400 - 400 / 1.991, 8);
});

test.each([
  ['at 10s: fail w.replica(1)', 'batch: 50, linger: 2s'],
  ['at 10s: fail db for 20s', 'batch: 500, linger: 200ms'],
])('the fluid model agrees with a full run: %s', { tags: 'release' }, async (event, options) => {
  const simulate = await simulatorOf(
    loading('partitions: 4', `${options}, item_time: 100us`).replace('worker w {', '$& batch: 500 '),
    event,
  );
  const [full, fluid] = [{}, { shortcut: FLUID_SHORTCUT }].map((way) => {
    const { logs, buffers, run: facts } = simulate({ duration: 100, replications: 2, ...way });
    expect(facts?.shortcut?.omitted).toBeUndefined();
    const { latency, lag, oldestAge } = logs![0].groups[0];
    return [latency.mean, lag, oldestAge, buffers![0].size].map((each) => each.value ?? NaN);
  });
  expect(fluid.map((each, at) => each / full[at])).toEqual(full.map(() => expect.closeTo(1, 1)));
});

describe('the bill', () => {
  const writing = (store: string, options: string): string => `users u { rate: 400/s }
    region r "us-east-1" { app_server api { replicas: 2  time: 1ms }  ${store} }
    flow f { u -> api ~> s: write { size: 40B${options} } }`;
  const saving = async (store: string, options: string): Promise<number> =>
    value(await solved(writing(store, '')), 'components.s.cost') - value(await solved(writing(store, options)), 'components.s.cost');
  const MONTH = 730 * 3600;

  test('has one request of S3 for a batch', async () => {
    expect(await saving('object_storage s', ', batch: 1000, linger: 1m')).toBeCloseTo(((400 - 0.4) * MONTH * 0.005) / 1000, 0);
  });

  test('has the units of DynamoDB for each item', async () => {
    expect(await saving('key_value_store s { engine: dynamodb }', ', batch: 25, linger: 50ms')).toBeCloseTo(0, 2);
    const limited = writing('key_value_store s { engine: dynamodb  write_capacity: 300/s }', ', batch: 25, linger: 1s');
    expectNear(await solved(limited), 'components.s.throttled', 0.25, 0.005);
  });

  test('has the units of an external service for each item, and one request', async () => {
    const text = `${serving(400, '~> x { batch: 10, linger: 1s }')}\nexternal_service x { time: 1ms  units: { tokens: 5 } }`;
    const results = await solved(text);
    expectNear(results, 'components.x.unit_rate', 2000, 0.1);
    expectNear(results, 'components.x.throughput', 40, 0.01);
  });
});

test.each([
  ['time_series_database s', 's.points', ''],
  ['search_engine s', 's.indexing_rate', ''],
  ['sql_database s', 'model.throughput', '~> model'],
])('%s counts items in %s', async (store, metric, rest) => {
  expectNear(
    await solved(`${store}\n${serving(400, `~> s: write { batch: 50, linger: 100ms } ${rest}`)}`),
    `components.${metric}`,
    400,
    0.1,
  );
});

test('the solver leaves the bursts of a schedule to the simulator', async () => {
  const text = serving(1, '-> model { batch: 100, linger: 1s }').replace(/users u.*/, 'schedule u { every: 1m  count: 500 }');
  expect(JSON.stringify(figure(await solved(text), 'components.api.batch_wait'))).toContain('uneven_items');
});

test('a fix replaces 106 consumers with a batch, and only a person applies it', async () => {
  const text = `users clients { rate: 20k/s }
    region r "us-east-1" {
      message_queue events { partitions: 12  message_size: 100B }
      worker loader { replicas: 6  concurrency: 2  time: 20us  batch: 500  idempotent: on }
      sql_database db { replicas: 1 }
    }
    flow load { clients -> events: publish\n events ~> loader -> db: write }`;
  const batched = await repaired(text, (all) => all.find(({ code }) => code === 'queue/lag-grows')?.fixes.find((fix) => fix.interactive));
  expect(batched).toContain('db: write { batch: 500, linger: 1s }');
  expect((await findings(batched)).filter(({ severity }) => severity === 'error')).toEqual([]);
  const results = await solved(batched);
  expectNear(results, 'components.db.throughput', 40, 1e-6);
  // 3 ms and 499 rows of 10 µs, on four servers.
  expectNear(results, 'components.db.utilisation', (40 * 0.00799) / 4, 1e-6);
  const edge = graphOf(await design(batched), { results, findings: [], view: null }).edges.find(({ to }) => to === 'db');
  expect(edge).toMatchObject({ label: 'write [batch 500]', rate: expect.closeTo(40) });
});

test.each([
  [`key_value_store s { engine: dynamodb }\n${serving(9, '~> s: write { batch: 26, linger: 1s }')}`, 'on items of a write is 25'],
  [`function x\n${loading('engine: sqs').replace('w -> db', 'x')}`, 'write `consumers` on q'],
  [loading('engine: rabbitmq  prefetch: 20'), 'gives each consumer 20'],
  [loading('engine: sqs  visibility_timeout: 2s'), 'no shorter `linger`'],
])('a batch beyond a real limit is reported: %#', async (text, message) => {
  expect((await findings(text)).find(({ code }) => code === 'load/beyond-real-limit')?.message).toContain(message);
});
