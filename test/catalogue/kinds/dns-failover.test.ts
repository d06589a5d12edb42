import { describe, expect, test } from 'vitest';
import { simulated, solved, value } from './design.js';

const NAMES = (dns: string, fault: string): string =>
  `users u { rate: 100/s } dns n { routing: failover  primary: a  secondary: b  targets: [a, b]  resolvers: 1000 ${dns} }
  load_balancer a { redundancy: active_active } load_balancer b { redundancy: active_active } app_server one { time: 1ms } app_server two { time: 1ms }
  flow f { u -> n  n -> a -> one  n -> b -> two } scenario z { duration: 10m  ${fault} }`;

const CHECK = 'health_check: { interval: 10s, failures: 3 }';
const run = (dns: string, fault: string): ReturnType<typeof simulated> => simulated(NAMES(dns, fault), { scenario: 'z', replications: 1 });

/** Seconds in which no request was answered, over all clients. */
const lost = async (dns: string, fault: string): Promise<number> => 600 * value(await run(dns, fault), 'flows.f.unavailable');

test('clients use a failed target until it is detected and their cached answer expires: interval × failures + half of the TTL', async () => {
  expect(Math.abs((await lost(`ttl: 60s ${CHECK}`, 'at 60s: fail a')) - 60)).toBeLessThan(4);
  expect(Math.abs((await lost(`ttl: 240s ${CHECK}`, 'at 60s: fail a')) - 150)).toBeLessThan(8);
  expect(value(await solved(NAMES(`ttl: 60s ${CHECK}`, 'at 60s: fail a')), 'components.n.failover_time')).toBe(90);
});

test('a load balancer without backends counts as failed, and without a health check there is no failover', async () => {
  expect(Math.abs((await lost(`ttl: 60s ${CHECK}`, 'at 60s: fail one')) - 60)).toBeLessThan(4);
  expect(Math.abs((await lost('ttl: 60s', 'at 60s: fail a')) - 540)).toBeLessThan(10);
});

test('clients return to the primary after its repair', async () => {
  const { timeline } = await run(`ttl: 16s ${CHECK}`, 'at 60s: fail a for 2m');
  const step = timeline?.step ?? 1;
  const busy = (id: string, from: number, to: number): number => {
    const course = timeline?.series[`components.${id}.utilisation`] ?? [];
    const part = course.slice(Math.ceil(from / step), Math.floor(to / step));
    return part.reduce<number>((sum, each) => sum + (each ?? 0), 0) / part.length;
  };
  // Clients move away between 90 s and 106 s, and back between 210 s and 226 s.
  expect(busy('two', 110, 205)).toBeGreaterThan(0.05);
  expect(busy('one', 110, 205)).toBe(0);
  expect(busy('one', 240, 590)).toBeGreaterThan(0.05);
  expect(busy('two', 240, 590)).toBe(0);
});

/** Servers in three regions, of which clients use one, at 100 requests per second. */
const THREE = (routing: string, fault: string, own = ''): string => `
  region ohio "us-east-2" region ireland "eu-west-1" region tokyo "ap-northeast-1"
  users u { rate: 100/s  from: { europe: 100% } }
  dns n { ${routing}  targets: [a, b, c]  ttl: 60s  resolvers: 1000  ${CHECK} }
  kind origin extends app_server { public: on  time: constant(1ms)  concurrency: 99 ${own} }
  origin a { in: ireland } origin b { in: ohio } origin c { in: tokyo }
  flow f { u -> n -> a  n -> b  n -> c } scenario z { duration: 10m  ${fault} }`;

/** Seconds in which each of the three servers got all requests, and seconds of unanswered requests. */
const shares = async (routing: string, fault: string, own = ''): Promise<readonly number[]> => {
  const results = await simulated(THREE(routing, fault, own), { scenario: 'z', replications: 2 });
  const sent = ['a', 'b', 'c'].map((id) => value(results, `components.${id}.throughput`) * 6);
  return [...sent, 600 * value(results, 'flows.f.unavailable'), value(results, 'components.n.dead_requests') * 6];
};

/** Four standard deviations of the 120,000 requests in two runs are 1.2 % of the 600 s. */
const near = (seconds: readonly number[], expected: readonly number[]): void => {
  expect(seconds).toHaveLength(expected.length);
  seconds.forEach((each, index) => {
    expect(Math.abs(each - (expected[index] ?? NaN))).toBeLessThan(7);
  });
};

// A target fails after 60 s, is detected after 3 × 10 s, and expires from the caches evenly within a TTL of 60 s. It gets its share of the
// requests for 60 s while up and for 30 + 60 / 2 s while down.
describe('after a failure, the share of the target goes', () => {
  test('to the others by their weights (weighted routing)', async () => {
    const weighted = 'routing: weighted  weights: { a: 2, b: 1, c: 1 }';
    // The failed target gets half of all requests, for 60 s while up and for 60 s while down. The other half of 540 s, and the remaining
    // 480 s of the failed target, are divided equally between the others.
    near(await shares(weighted, 'at 60s: fail a'), [30, 270, 270, 30, 30]);
  });

  test('to targets of weight 0 when no other is left (weighted routing)', async () => {
    near(await shares('routing: weighted  weights: { a: 1, b: 0, c: 0 }', 'at 60s: fail a'), [60, 240, 240, 60, 60]);
  });

  test('to the next nearest target (latency routing)', async () => {
    near(await shares('routing: latency', 'at 60s: fail a'), [60, 480, 0, 60, 60]);
  });

  test('to the default target (geolocation routing)', async () => {
    near(await shares('routing: geolocation  locations: { europe: a, default: c }', 'at 60s: fail ireland'), [60, 0, 480, 60, 60]);
  });

  test('equally to all others (multivalue routing)', async () => {
    near(await shares('routing: multivalue', 'at 60s: fail a'), [20, 280, 280, 20, 20]);
  });

  test('to no other target (simple routing)', async () => {
    near(await shares('routing: simple', 'at 60s: fail a'), [20, 200, 200, 180, 180]);
  });
});

test('when all targets have failed, DNS answers as if none had', async () => {
  // Ireland gets requests for 60 s while up and for 60 s while down. Then Ohio gets them until it fails at 300 s. It is detected at 330 s
  // and expires by 390 s, when all targets have failed.
  const fault = 'at 60s: fail a  at 300s: fail b  at 300s: fail c';
  const [a = 0, b = 0, c = 0, lost = 0] = await shares('routing: latency', fault);
  near([a, b, c, lost], [60, 180, 0, 360]);
});

test('a target fails with a zone that has all its machines', async () => {
  near(await shares('routing: latency', 'at 60s: fail ireland.zone(1)', 'zone: 1  replicas: 2'), [60, 480, 0, 60, 60]);
  near(await shares('routing: latency', 'at 60s: fail ireland.zone(1)', 'zones: 2  replicas: 2'), [600, 0, 0, 0, 0]);
});

test('a fault that ends before its detection causes no failover', async () => {
  const results = await run(`ttl: 60s ${CHECK}`, 'at 60s: fail a for 20s');
  expect(value(results, 'components.two.utilisation')).toBe(0);
  // 20 s of 100 requests per second in 600 s.
  expect(Math.abs(value(results, 'components.n.dead_requests') - 20 / 6)).toBeLessThan(0.4);
});
