import { describe, expect, test, vi } from 'vitest';
import { consumerOf } from '../../../../../src/features/export/programs/stand-in/program/consumer.js';
import { drawKey } from '../../../../../src/features/export/programs/stand-in/program/keys.js';
import { playEvent } from '../../../../../src/features/export/programs/stand-in/program/lambda-events.js';
import { sample } from '../../../../../src/features/export/programs/stand-in/program/random.js';
import { runOnTimer } from '../../../../../src/features/export/programs/stand-in/program/schedules.js';
import { now, sleep } from '../../../../../src/features/export/programs/stand-in/program/time.js';
import { finished } from './clock.js';
import { mean, stage, useSeed } from './stage.js';

useSeed();

const API = 'app_server api { time: 0ms }';
const DB = 'sql_database db { time: constant(10ms)  concurrency: 100 }';
const statuses = (answers) => answers.map(({ status }) => status);
const failing = (answers) => mean(answers.map(({ status }) => Number(status !== 200)));
/** Within four standard errors of a share. */
const expectShare = (found: number, share: number, count: number) =>
  expect(Math.abs(found - share)).toBeLessThan(4 * Math.sqrt((share * (1 - share)) / count));

describe('Random values', () => {
  test.each([
    [{ type: 'exponential', mean: 1 }, Math.exp(-2)],
    [{ type: 'uniform', min: 1, max: 5 }, 0.75],
    [{ type: 'lognormal', mu: Math.log(2) - 0.5, sigma: 0.5 }, 0.1587],
    [{ type: 'pareto', min: 1, shape: 3 }, 1 / 8],
    [{ type: 'erlang', stages: 2, mean: 2 }, 3 * Math.exp(-2)],
    [{ type: 'hyperexponential', mean: 1, scv: 41 / 9 }, 0.9 * Math.exp(-3.6) + 0.1 * Math.exp(-0.4)],
    [{ type: 'empirical', values: [1, 1, 3] }, 1 / 3],
  ] as const)('%o has its tail', (time, above) => {
    expectShare(mean(Array.from({ length: 20_000 }, () => Number(sample(time) > 2))), above, 20_000);
  });

  test.each([0, 0.9, 1, 1.4])('keys follow the law of Zipf with the exponent %d', (exponent) => {
    const weight = (count: number) => count * mean(Array.from({ length: count }, (_, index) => (index + 1) ** -exponent));
    const ranks = Array.from({ length: 5000 }, (_, seed) => drawKey({ name: 'a', count: 1000, exponent, perRequest: true }, seed).rank);
    for (const top of [1, 20, 400]) expectShare(mean(ranks.map((rank) => Number(rank <= top))), weight(top) / weight(1000), 5000);
  });
});

describe('A replica', () => {
  test.each([
    ['concurrency: 2  time: constant(10ms)', [10, 10, 20]],
    ['time: constant(10ms)  wait: constant(50ms)', [60, 70, 80]],
    ['workers: 1  time: constant(10ms)  wait: constant(50ms)', [60, 120, 180]],
    ['threads: 3  concurrency: 1  time: constant(6ms)', [12, 15, 18]],
    ['cpu_share: 0.5  time: constant(10ms)', [20, 40, 60]],
    ['queue: 1  time: constant(10ms)', [10, 20, 0]],
    ['queue_timeout: 15ms  time: constant(10ms)', [10, 20, 15]],
  ])('with %s answers three requests after %j ms', async (properties, expected) => {
    expect(await (await stage(`app_server api { ${properties} }\npeople -> api`)).times(3)).toEqual(expected);
  });

  test.each(['', 'workers: 1'])('has its capacity with work below the step of a timer %s', async (properties) => {
    const { times } = await stage(`app_server api { time: constant(300us)  ${properties} }\npeople -> api`);
    expect((await times(500)).at(-1)).toBe(150);
  });

  test('waits for its startup', async () => {
    await stage('app_server api { startup: 20s }\npeople -> api');
    expect(now()).toBe(20);
  });

  test('of a function has cold starts and a limit', async () => {
    const { burst, times } = await stage('function api { time: constant(10ms)  concurrency_limit: 2 }\npeople -> api');
    expect(await times(1)).toEqual([410]);
    expect(await burst(3)).toMatchObject([{ ms: 10 }, { ms: 410 }, { status: 503 }]);
  });

  test('selects the most specific route, and serves a real caller at any path', async () => {
    const { one } = await stage(`
      app_server api { time: { a: constant(1ms), b: constant(2ms), c: constant(3ms), d: constant(4ms) } }
      app_server inner { time: { quote: constant(20ms), book: constant(40ms) } }
      flow any { route: "GET /{code}"  people -> api: a }
      flow fresh { route: "GET /new"  people -> api: b }
      flow files { route: "PUT /files/*"  people -> api: c }
      flow twice {
        people -> api: d -> inner: quote
        api -> inner: book
      }`);
    const paths = { '/x': 1, '/new': 2, '/flows/twice': 64, '/healthz': 0, '/': 0 };
    for (const [path, ms] of Object.entries(paths)) expect(await one(path)).toEqual({ status: 200, ms });
    expect(await one('/files/a/b', { method: 'PUT' })).toEqual({ status: 200, ms: 3 });
    expect((await one('/files/%')).status).toBe(404);
    expect((await one('/v1/book', { to: 'inner' })).ms).toBe(40);
    expect([20, 40]).toContain((await one('/other', { to: 'inner', headers: { baggage: 'stand_in=x.1:1:1:999', traceparent: '?' } })).ms);
  });

  test('fails with the `errors` of the calls that lead to it', async () => {
    const { burst } = await stage(`${API}\nload_balancer lb\nflow f {\npeople -> lb { errors: 20% }\nlb -> api { errors: 50% }\n}`);
    expectShare(failing(await burst(1000)), 0.6, 1000);
  });
});

describe('The steps of a flow', () => {
  const flow = (steps: string, components = `${API}\n${DB}`, own = {}) => stage(`${components}\nflow f {\npeople -> api\n${steps}\n}`, own);

  test.each([
    ['repeat 3 { api -> db: read }', 30, 3],
    ['parallel { repeat 3 { api -> db: read } }', 10, 3],
    ['api ~> db: write', 0, 1],
    ['api -> db: read { network: constant(5ms) }', 15, 1],
    ['api -> db: read { timeout: 4ms, retries: 2 }\non failure -> db: write', 22, 4],
  ])('%s takes %d ms and %d queries', async (steps, ms, queries) => {
    const { one, log } = await flow(steps);
    expect(await one()).toEqual({ status: 200, ms });
    expect(log).toHaveLength(queries);
  });

  test('a branch runs for its share', async () => {
    const { burst, log } = await flow('30% { api -> db: read }');
    await burst(1000);
    expectShare(log.length / 1000, 0.3, 1000);
  });

  test('a transaction holds a connection of the pool over its other calls', async () => {
    const components = `app_server api { time: 0ms  connection_pool: 1 }\n${DB}\nexternal_service psp { time: constant(100ms) }`;
    expect(await (await flow('transaction db {\napi -> db: write\napi -> psp\n}', components)).times(2)).toEqual([110, 220]);
    expect(await (await flow('api -> db: write\napi -> psp', components)).times(2)).toEqual([110, 120]);
  });

  describe('a call with one connection', () => {
    const components = `app_server api { time: 0ms  connection_pool: 1 }\n${DB}`;

    test('holds it on the network', async () => {
      expect(await (await flow('api -> db: read { network: constant(40ms) }', components)).times(3)).toEqual([50, 100, 150]);
    });

    test('frees it at a timeout on the network, and does not arrive', async () => {
      const steps = 'api -> db: write { network: constant(500ms), timeout: 20ms } on failure -> db: read';
      const { times, log } = await flow(steps, components);
      expect([await times(1), log]).toEqual([[30], ['db read']]);
    });
  });

  test.each([
    ['0%', ['db COMMIT', 'q publish', 'db delete']],
    ['100%', ['db ROLLBACK']],
  ])('an outbox sends only after the commit, with %s errors', async (errors, end) => {
    const steps = `transaction db {\napi -> q: publish { outbox: db }\napi -> db: write { errors: ${errors} }\n}`;
    const { one, log, values } = await flow(steps, `${API}\n${DB}\nmessage_queue q`);
    await one();
    expect(log).toEqual(['db BEGIN', 'db write 1', 'db write 1', ...end]);
    for (const key of values.keys()) expect(key).toMatch(/^stand_in\./);
  });

  test('a batch leaves when it is full, or after its linger', async () => {
    const { times, log } = await flow('api -> db: write { batch: 3, linger: 100ms, item_time: 1ms }');
    expect(await times(4)).toEqual([12, 12, 12, 110]);
    expect(log).toEqual(['db write 3', 'db write 1']);
  });

  test('the replicas of a caller meet the one queue of their database', async () => {
    const { load } = await flow(
      'api -> db: read',
      'app_server api { time: 0ms  replicas: 4 }\nsql_database db { time: 100ms  concurrency: 2 }',
    );
    // M/M/2 at half of its capacity has 4/3 of the service time. The standard error is 4 ms.
    expect(Math.abs(mean((await load(5000)).map(({ ms }) => ms)) - 133.3)).toBeLessThan(12);
  });

  test.each([
    // Each key has three lookups within a TTL.
    ['ttl: 30000s', 1 / 4],
    ['capacity: 30MB  entry_size: 1KB  key_size: 0B  entry_overhead: 0B', 0.7],
  ])('a cache with %s starts warm, and is cold after a flush', async (properties, share) => {
    const { burst, log, values } = await flow(
      'api -> c: read\non miss -> db: read',
      `${API}\n${DB}\ncache c { keys: 100k  popularity: uniform  ${properties} }`,
    );
    const misses = () => burst(1000).then(() => log.splice(0).filter((each) => each === 'db read').length / 1000);
    expectShare(await misses(), share, 1000);
    values.clear();
    expect(await misses()).toBe(1);
  });

  test('a miss fills the cache once with a lock, and a write invalidates the entry', async () => {
    const { one, burst, log } = await stage(`${API}\n${DB}\ncache c { keys: 1  stampede: lock  consistency: invalidate }
      flow get { people -> api -> c: read -> db: read }
      flow put { people -> api -> c: write -> db: write }`);
    await one('/flows/put');
    await burst(5);
    await burst(5);
    expect(log.filter((each) => each.startsWith('db'))).toEqual(['db write 1', 'db read']);
  });

  test('the cache of a web server answers its share', async () => {
    const { burst, log } = await flow('api -> db: read', `web_server api { time: 0ms  cache: { objects: 1, ttl: 300ms } }\n${DB}`);
    await burst(1000);
    expectShare(log.length / 1000, 1 / (1 + 10 * 0.3), 1000);
  });

  test('a provider has its quota, and its outage outlasts the retries', async () => {
    const limited = await flow('api -> psp', `${API}\nexternal_service psp { rate_limit: 1/s  burst: 2 }`);
    expect(statuses(await limited.burst(3))).toEqual([200, 200, 429]);
    const { burst } = await flow('api -> psp { retries: 3 }', `${API}\nexternal_service psp { time: 0ms  availability: 80% }`);
    expectShare(failing(await burst(1000)), 0.2, 1000);
  });

  describe('with guards', () => {
    const guarded = (options: string, request) =>
      flow(`api -> real { ${options} }`, `${API}\napp_server real { image: "a:1" }`, { real: { request } });

    test('a backoff doubles, with full jitter', async () => {
      const { times } = await guarded('retries: 2, backoff: 100ms', async () => 500);
      // The standard error is 3.2 ms.
      expect(Math.abs(mean(await times(400)) - 150)).toBeLessThan(13);
    });

    test('an optional call is retried, and its failure is caught', async () => {
      const request = vi.fn(async () => 500);
      expect(statuses(await (await guarded('retries: 1, optional: on', request)).burst(1))).toEqual([200]);
      expect(request).toHaveBeenCalledTimes(2);
    });

    test('a hedge takes the first answer, and is not sent after one', async () => {
      const delays = [1, 0.01, 0.01, 5];
      const { times } = await guarded('hedge_after: 50ms', () => sleep(delays.shift()).then(() => 200));
      expect([await times(1), await times(1), delays]).toEqual([[60], [10], [5]]);
    });

    test('a breaker opens after 20 failures, and closes after its trial', async () => {
      const request = vi.fn(async () => 500);
      const { one, burst } = await guarded('circuit_breaker: { open_for: 5s, half_open: 1 }', request);
      for (let sent = 0; sent < 30; sent++) await one();
      expect(request).toHaveBeenCalledTimes(20);
      request.mockResolvedValue(200);
      await finished(sleep(5));
      expect(statuses([...(await burst(2)), ...(await burst(2))])).toEqual([200, 503, 200, 200]);
    });

    test('each worker has its own breaker', async () => {
      const request = vi.fn(async () => 500);
      const components = 'app_server api { workers: 3  time: 0ms }\napp_server real { image: "a:1" }';
      const { one } = await flow('api -> real { circuit_breaker: { min_calls: 2 } }', components, { real: { request } });
      for (let sent = 0; sent < 80; sent++) await one();
      expect(request).toHaveBeenCalledTimes(3 * 2);
    });

    test('a budget bounds the retries, and a limit the calls in progress', async () => {
      const request = vi.fn(() => sleep(0.01).then(() => 500));
      await (await guarded('retries: 5, retry_budget: 10%, concurrency_limit: 20', request)).burst(50);
      expect(request).toHaveBeenCalledTimes(20 + 10);
    });
  });
});

describe('A consumer', () => {
  async function consumed(steps: string, bodies?: string[]) {
    const { burst, messages, players, log } = await stage(`${API}\n${DB}
      message_queue q { engine: rabbitmq  max_receives: 3  time: 0ms }
      worker w { time: constant(10ms) }
      flow f {\npeople -> api -> q: publish\n${steps}\n}`);
    await burst(2);
    const { take } = consumerOf(players.w[0], 'q', players.w[0].callees.get('q').link.queue.consumer, new AbortController().signal);
    const settled = [];
    await finished(
      Promise.all((bodies ?? messages).map((body) => take(body, (succeeded) => settled.push(`${succeeded} ${performance.now()}`)))),
    );
    return [...settled, ...log.slice(2)];
  }

  test('takes the next message after its calls, also those of a real publisher', async () => {
    for (const bodies of [undefined, ['<order/>', 'null']])
      expect(await consumed('q ~> w -> db: read', bodies)).toEqual(['true 20', 'true 40', 'db read', 'db read']);
  });

  test('acknowledges after the batch', async () => {
    expect(await consumed('q ~> w -> db: write { batch: 5, linger: 100ms, item_time: 0ms }')).toEqual([
      'true 120',
      'true 120',
      'db write 2',
    ]);
  });

  test('gives up after `max_receives`', async () => {
    expect(await consumed('q ~> w { errors: 100% }', [''])).toEqual(['false 2030']);
  });
});

test('A schedule runs by a request, or on a timer', async () => {
  const { players, log, one } = await stage(
    `${API}\n${DB}\nschedule tick { every: 1m  count: 4  jitter: 8s }\nflow f { tick -> api -> db: read }`,
  );
  const [player] = players.api;
  await one('/', { method: 'POST', headers: { 'x-schedule': 'tick' } });
  expect(log).toHaveLength(1);
  const stop = new AbortController();
  setTimeout(() => stop.abort(), 150_000);
  await finished(runOnTimer(player, player.service.schedules[0], 0.5, stop.signal));
  expect(log).toHaveLength(1 + 2 * 2);
});

test('A function answers the events of Lambda', async () => {
  const { players } = await stage(`function api\nmessage_queue q { engine: sqs }
    flow get { route: "GET /a"  people -> api }
    flow put { people -> q: publish ~> api { errors: 100% } }`);
  const play = (event) => finished(playEvent(players.api[0], event).catch(String));
  expect(await play({ rawPath: '/a', requestContext: { http: { method: 'GET' } } })).toMatchObject({ statusCode: 200 });
  expect(await play({ path: '/a', httpMethod: 'GET', headers: null })).toMatchObject({ statusCode: 200 });
  expect(await play({ Records: [{ messageId: 'm', body: '' }] })).toEqual({ batchItemFailures: [{ itemIdentifier: 'm' }] });
  expect(await play({ records: { 'q-0': [{ value: '' }] } })).toBe('Error: A message has failed');
  expect(await play({ source: 'aws.s3' })).toEqual({});
});
