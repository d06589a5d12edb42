import { describe, expect, test } from 'vitest';
import { figure, findings, repaired, simulated, solved, value } from './design.js';

const SERVERS = 'app_server a { concurrency: 8  time: 10ms } app_server b { concurrency: 8  time: 10ms }';
const BOTH = 'targets: [a, b]';
const SPLIT = 'split: { a: 50%, b: 50% }';
const CHECK = 'health_check: { interval: 1s, failures: 3, timeout: 500ms }';

const text = (balancer: string, servers = SERVERS, call = ''): string =>
  `users u { rate: 100/s } load_balancer lb { ${balancer} } ${servers} flow f { u -> lb  lb -> a ${call}  lb -> b ${call} }`;
const isWarned = async (design: string): Promise<boolean> => (await findings(design)).some(({ code }) => code === 'lb/targets-in-sequence');

describe('connections from a balancer', () => {
  const ARROWS =
    'users u { rate: 120/s } load_balancer lb app_server a { time: 10ms } app_server b { time: 10ms }\nu -> lb\nlb -> a\nlb -> b\n';

  test('divide the requests between equal servers', async () => {
    expect(value(await solved(ARROWS), 'components.a.utilisation')).toBeCloseTo(0.6, 6);
    expect(await isWarned(ARROWS)).toBe(false);
  });

  test('reach the callees of a common callee from each server', async () => {
    const results = await solved(`${ARROWS} app_server api { time: 1ms } app_server last { time: 1ms }\na -> api\nb -> api\napi -> last`);
    expect(value(results, 'components.last.utilisation')).toBeCloseTo(0.12, 6);
  });

  test('do so behind unequal `targets` too', async () => {
    const servers = ['near', 'api', 'last'].map((name) => `app_server ${name} { time: 1ms }`).join(' ');
    const results = await solved(
      `${ARROWS.replace('load_balancer lb', `$& { ${BOTH} }`)} ${servers}\na -> api\nb -> near\nnear -> api\napi -> last`,
    );
    expect(value(results, 'components.last.utilisation')).toBeCloseTo(0.12, 6);
  });

  test('need a health check, also for single replicas', async () => {
    const found = await findings(`${ARROWS} expect availability(default) > 99%`);
    expect(found.find(({ code }) => code === 'lb/no-health-check')?.message).toContain('one of the 2 replicas of a and b dies, 50%');
  });

  test.each([
    ['servers with different callees', `${ARROWS.replace('120/s', '100/s').replaceAll('10ms', '1ms')} sql_database d\nb -> d`],
    ['a flow', text('algorithm: round_robin')],
  ])('stay a sequence for %s, with a warning', async (_, design) => {
    expect(value(await solved(design), 'components.b.throughput')).toBeCloseTo(100, 3);
    expect(await isWarned(design)).toBe(true);
  });
});

describe('the algorithm', () => {
  const THREE_AND_ONE = 'app_server a { replicas: 3  time: 10ms } app_server b { time: 10ms }';

  test.each([
    ['round_robin', 0.75],
    ['random', 0.75],
    ['ip_hash', 0.75],
    ['least_connections', 0.75],
    ['power_of_two', 0.75],
    ['weighted_round_robin  weights: [1, 1, 1, 2]', 0.6],
  ])('%s treats all replicas as one list', async (algorithm, share) => {
    const design = text(`${BOTH}  algorithm: ${algorithm}`, THREE_AND_ONE);
    expect(value(await solved(design), 'components.a.throughput')).toBeCloseTo(100 * share, 3);
    const run = await simulated(design, { duration: 60, replications: 2 });
    expect(Math.abs(value(run, 'components.a.throughput') / value(run, 'flows.f.throughput') - share)).toBeLessThan(0.02);
  });

  describe('with weights that do not match the replicas', () => {
    const CODE = 'lb/weights-per-replica';
    const weighted = (weights: string, replicas = 2, targets = BOTH): string =>
      `users u { rate: 100/s }  load_balancer lb { ${targets}  algorithm: weighted_round_robin  weights: [${weights}] }
      app_server a { time: 5ms  scaling: { min: 2, max: 8 } }  app_server b { time: 5ms  replicas: ${replicas} }  flow f { u -> lb -> a }`;
    const messagesOf = async (design: string): Promise<string[]> =>
      (await findings(design)).flatMap(({ code, message }) => (code === CODE ? message : []));

    test('names the shares', async () => {
      // The replicas have the weights 3, 1, 1 and 1.
      expect(await messagesOf(weighted('3, 1'))).toEqual([
        'lb has 2 weights for the 4 replicas of a and b, so a gets 66.7% and b gets 33.3%',
      ]);
    });

    test.each([1, 2, 3])('has a fix that gives two targets their ratio, when the second has %i replicas', async (replicas) => {
      const fixed = await repaired(weighted('3, 1', replicas), (all) => all.find(({ code }) => code === CODE)?.fixes[0]);
      expect(value(await solved(fixed), 'components.a.throughput')).toBeCloseTo(75, 3);
      expect(await messagesOf(fixed)).toEqual([]);
    });

    test('reports the weights of a target that is no longer in the list', async () => {
      expect(await messagesOf(weighted('3, 2, 1, 1', 2, 'targets: [a]'))).toEqual([expect.stringContaining('uses the first 2')]);
    });

    test.each(['1, 1', '3, 3, 1, 1', '5, 5, 5, 5, 5'])('accepts [%s]', async (weights) => {
      expect(await messagesOf(weighted(weights))).toEqual([]);
    });
  });

  test('round robin gives each server the waits of E2/M/1', async () => {
    const run = await simulated(text(BOTH, 'app_server a { time: 10ms } app_server b { time: 10ms }', '{ network: constant(1us) }'), {
      duration: 300,
    });
    // σ = 1 / (2 − σ)² has the root (3 − √5) / 2. A random choice gives 20 ms.
    expect(value(run, 'components.a.mean')).toBeCloseTo(0.01 / (1 - (3 - Math.sqrt(5)) / 2), 3);
  });

  test.each(['least_connections', 'least_response_time'])(
    '%s does not overload a server that takes a quarter of the load',
    async (algorithm) => {
      const design = text(`${BOTH}  algorithm: ${algorithm}`, 'app_server a { time: 5ms } app_server b { time: 40ms }');
      const solution = figure(await solved(design), 'components.b.utilisation');
      expect(solution.value).toBeCloseTo(100 / (200 + 25), 6);
      expect(solution.doubt?.cause).toBe('target_shares');
      expect(value(await simulated(design, { duration: 60, replications: 2 }), 'components.b.utilisation')).toBeLessThan(0.9);
    },
  );
});

describe('a target that is lost for 20 s', () => {
  /** Seconds for which its half of the requests fails. */
  async function failingFor(design: string, fault = 'fail a'): Promise<number> {
    const run = await simulated(`${design} scenario s { duration: 30s  at 5s: ${fault} for 20s }`, { scenario: 's', replications: 8 });
    return 2 * 30 * value(run, 'flows.f.errors');
  }

  test.each([
    [BOTH, 20],
    [`${BOTH}  ${CHECK}`, 2.5],
    [`${BOTH}  ${CHECK}  engine: alb`, 2.5],
    [`${BOTH}  ${CHECK}  engine: envoy`, 2.5],
    [`${BOTH}  ${CHECK}  engine: haproxy`, 2.5],
    [`${BOTH}  engine: haproxy  retry: { replica: next }`, 0],
    [`${BOTH}  engine: envoy  retry: {}`, 0],
    [`${BOTH}  engine: nginx`, 0],
    [`${BOTH}  passive_check: {}`, 0],
    [SPLIT, 20],
    [`${SPLIT}  ${CHECK}`, 2.5],
    [`${SPLIT}  engine: nginx`, 0],
    [`${SPLIT}  ${CHECK}  engine: alb`, 20],
    [`${SPLIT}  ${CHECK}  engine: envoy`, 20],
  ])('with `%s` loses its requests for %d s', async (balancer, seconds) => {
    expect(await failingFor(text(balancer))).toBeCloseTo(seconds, 0);
  });

  test('gets half of the retries of a call', async () => {
    expect(await failingFor(text(`${BOTH}  algorithm: random`, SERVERS, '{ retries: 1 }'))).toBeCloseTo(20 / 2, 0);
  });

  test('behind a partition is removed after the timeouts of its checks', async () => {
    const design = text(`${BOTH}  ${CHECK}`, SERVERS, '{ timeout: 1s }');
    expect(await failingFor(design, 'partition lb from a')).toBeCloseTo(0.5 + 3 * 0.5 + 2 * 1, 0);
  });
});

test('with a retry, random failures stop a flow only when both targets are down', async () => {
  const results = await solved(text(`${BOTH}  retry: {}`, SERVERS.replaceAll('10ms', '10ms  mtbf: 99h  mttr: 1h')));
  expect(value(results, 'flows.f.availability')).toBeCloseTo(1 - 0.01 ** 2, 5);
});
