import { describe, expect, test } from 'vitest';
import { figure, ms, simulated, solved, value } from './design.js';

describe('load_balancer', () => {
  const LB = (balancer: string, flow = 'u -> b -> s', rest = ''): string => `
    users u { rate: 300/s }
    load_balancer b { time: constant(0ms)  ${balancer} }
    app_server s { replicas: 4  time: 10ms }
    flow f { ${flow} } ${rest}`;

  test('algorithms that know more about the backends have shorter waits', async () => {
    const mean = async (algorithm: string): Promise<number> => value(await solved(LB(`algorithm: ${algorithm}`)), 'flows.f.mean');
    const [random, round, two, least] = [
      await mean('random'),
      await mean('round_robin'),
      await mean('power_of_two'),
      await mean('least_connections'),
    ];
    expect(random).toBeCloseTo(ms(40), 4);
    expect(round).toBeLessThan(random);
    expect(two).toBeLessThan(round);
    expect(least).toBeLessThan(two);
  });

  test('`added_latency` is the wait and the work of the load balancer, without its backends: M/M/1 at 80 %, 5 × 10 ms', async () => {
    const text = LB('time: 10ms  concurrency: 1').replace('time: constant(0ms)', '').replace('300/s', '80/s');
    expect(value(await solved(text), 'components.b.added_latency')).toBeCloseTo(ms(50), 6);
    const run = await simulated(text, { duration: 2000, warmup: 100 });
    expect(Math.abs(value(run, 'components.b.added_latency') / ms(50) - 1)).toBeLessThan(0.05);
  });

  test('a rate limit for all clients lets exactly that rate pass', async () => {
    const results = await solved(LB('rate_limit: 100/s'));
    expect(value(results, 'components.b.limited')).toBeCloseTo(2 / 3, 2);
    expect(value(results, 'components.b.refused')).toBeCloseTo(2 / 3, 2);
    expect(value(results, 'components.s.throughput')).toBeCloseTo(100, 0);
  });

  test('a rate limit per client applies to each client', async () => {
    expect(value(await solved(LB('rate_limit: 10/s per client')), 'components.b.limited')).toBeLessThan(1e-6);
  });

  test('a health check removes a failed replica; without one, the replica keeps getting requests', async () => {
    const dead = 'scenario dead { duration: 100s  at 0s: fail s.replica(1) }';
    const slow = { scenario: 'dead' } as const;
    const without = await simulated(LB('algorithm: round_robin', undefined, dead), slow);
    const withCheck = await simulated(LB('algorithm: round_robin  health_check: { interval: 5s, failures: 2 }', undefined, dead), slow);
    expect(value(without, 'flows.f.unavailable')).toBeCloseTo(0.25, 2);
    // The second failed check comes after 7.5 s on average.
    expect(value(withCheck, 'flows.f.unavailable')).toBeCloseTo(0.25 * 0.075, 2);
    expect(value(withCheck, 'components.b.healthy_backends')).toBeCloseTo(3.075, 1);
  });

  test('after the loss of one balancer, active_passive fails over, active_active goes on, and none fails all requests', async () => {
    const lost = 'scenario lost { duration: 36s  at 0s: fail b.replica(1) }';
    const run = async (redundancy: string): Promise<number> =>
      value(await simulated(LB(`redundancy: ${redundancy}`, undefined, lost), { scenario: 'lost' }), 'flows.f.availability');
    expect(await run('active_passive')).toBeCloseTo(0.9, 1);
    expect(await run('active_active')).toBeCloseTo(1, 2);
    expect(await run('none')).toBe(0);
  });
});

describe('web_server', () => {
  const WEB = (properties: string): string =>
    `users u { rate: 100/s } web_server w { time: 1ms  ${properties} } sql_database d flow f { u -> w -> d: read }`;

  test('validation rejects malformed requests before they reach the database', async () => {
    const results = await solved(WEB('invalid: 20%  validate_requests: on'));
    expect(value(results, 'components.w.invalid_rejected')).toBeCloseTo(0.2, 9);
    expect(value(results, 'components.w.refused')).toBeCloseTo(0.2, 9);
    expect(value(results, 'components.d.throughput')).toBeCloseTo(80, 6);
  });

  test('without validation, malformed requests reach the database', async () => {
    const results = await solved(WEB('invalid: 20%'));
    expect(value(results, 'components.w.invalid_rejected')).toBe(0);
    expect(value(results, 'components.d.throughput')).toBeCloseTo(100, 6);
  });
});

describe('dns', () => {
  test('resolver caches: each of R resolvers sends a query after the TTL, the next lookup and the time of the query (Jung et al.)', async () => {
    const results = await solved(
      'users u { rate: 500/s } dns n { ttl: 60s  resolvers: 10k  time: constant(2ms) } app_server s { time: constant(1ms)  concurrency: 99 } flow f { u -> n -> s }',
    );
    // 500 lookups per second at 10,000 resolvers are one in 20 s at each of them.
    const queries = 10_000 / (60 + 20 + ms(2));
    expect(value(results, 'components.n.queries')).toBeCloseTo(queries, 3);
    expect(value(results, 'components.n.lookup')).toBeCloseTo((queries / 500) * ms(2), 6);
    // The client makes the next call itself, so DNS does not include the time of the server.
    expect(value(results, 'flows.f.mean')).toBeCloseTo((queries / 500) * ms(2) + ms(1), 5);
  });

  test('the resolvers of a busy name do not make the results rough', async () => {
    const results = await solved('users u { rate: 12k/s } dns n app_server s { time: 1ms  concurrency: 99 } flow f { u -> n -> s }');
    expect(['exact', 'close']).toContain(figure(results, 'flows.f.p99').accuracy);
    expect(figure(results, 'flows.f.errors').accuracy).toBe('exact');
    expect(results.notes.join()).not.toContain('wait while');
  });

  test('clients leave a failed target after the detection time and the TTL', async () => {
    const results = await solved('dns n { routing: multivalue  ttl: 60s  health_check: { interval: 10s, failures: 3 } }');
    expect(value(results, 'components.n.failover_time')).toBe(90);
    expect(figure(await solved('dns n { routing: multivalue  ttl: 60s }'), 'components.n.failover_time').method).toMatch(/no health check/);
    const simple = await solved('dns n { ttl: 60s  health_check: { interval: 10s, failures: 3 } }');
    expect(figure(simple, 'components.n.failover_time')).toMatchObject({
      value: null,
      method: '`simple` routing has no failover',
    });
  });

  const TWO = (routing: string): string => `
    region virginia "us-east-1" region ireland "eu-west-1"
    users u { rate: 100/s  from: { north_america: 75%, europe: 25% } }
    dns n { ${routing}  targets: [east, west] }
    app_server east { in: virginia  public: on  time: constant(1ms)  concurrency: 99 }
    app_server west { in: ireland  public: on  time: constant(1ms)  concurrency: 99 }
    flow f { u -> n -> east  n -> west }`;

  test.each([
    ['routing: simple', 50],
    ['routing: weighted  weights: { east: 9, west: 1 }', 90],
    ['routing: failover  primary: west  secondary: east', 0],
    ['routing: latency', 75],
    ['routing: geolocation  locations: { europe: west, default: east }', 75],
  ])('%s', async (routing, east) => {
    const results = await solved(TWO(routing));
    expect(figure(results, 'components.east.throughput').value ?? 0).toBeCloseTo(east, 6);
    expect(figure(results, 'components.west.throughput').value ?? 0).toBeCloseTo(100 - east, 6);
    expect(value(results, 'components.n.largest_share')).toBeCloseTo(Math.max(east, 100 - east) / 100, 8);
  });

  test('latency routing sends every user to the nearest target', async () => {
    expect(value(await solved(TWO('routing: latency')), 'flows.f.mean')).toBeLessThan(
      value(await solved(TWO('routing: simple')), 'flows.f.mean'),
    );
  });
});

test('the managed API gateways of a region share its quota', async () => {
  const errors = async (region: string, gateway: string): Promise<number> =>
    value(
      await solved(`users u { rate: 16000/s } region r "us-east-1" { ${region} } api_gateway a { in: r } api_gateway b { in: r  ${gateway} }
        flow f { u -> a } flow g { u -> b }`),
      'flows.f.errors',
    );
  expect(await errors('', '')).toBeCloseTo(1 - 10 / 16, 3);
  expect(await errors('gateway_requests: 20000/s', '')).toBeCloseTo(0, 6);
  expect(await errors('', 'managed: off')).toBeCloseTo(0, 6);
});
