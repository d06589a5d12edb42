import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { verdicts } from '../../../src/api/verdicts.js';
import { callsIn } from '../../../src/catalogue/contracts/call-graph.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { value } from '../../catalogue/kinds/design.js';
import { architecture, messages, problems } from '../reading.js';

describe('a cutover', () => {
  const TEXT = `region eu "eu-west-1" {
    load_balancer lb { targets: [blue, green] }
    app_server blue { replicas: 4  cores: 2  threads: 50  time: 5ms }
    app_server green { replicas: 4  cores: 2  threads: 50  time: 5ms }
    sql_database db { time: 50ms  concurrency: 2 }
  }
  users u { rate: 100/s }
  flow buy { u -> lb -> blue -> db: write }
  environment only_blue { without green }
  environment only_green { without blue }
  expect p99(buy) < 300ms`;

  test.each(['only_blue', 'only_green'])('overloads the database in %s', async (environment) => {
    const design = await architecture(TEXT, {}, { environment });
    // 100 writes a second of 50 ms need 5 of its 2 workers.
    expect(value(solveArchitecture(design), 'components.db.saturation')).toBeCloseTo(2.5, 2);
    expect(verdicts(design, { explains: false, events: 2e5 }).expectations[0].passed).toBe(false);
  });

  test('gives the remaining server the address and the login of the database', async () => {
    const linesOf = async (environment: string, server: string): Promise<string[]> =>
      exportArchitecture(await architecture(TEXT, {}, { environment }), 'terraform')
        .files.flatMap(({ path, text }) => (path.endsWith('.tf') ? text.split('\n') : []))
        .filter((line) => /\bDB_[A-Z]+/.test(line))
        .map((line) => line.replaceAll(server, 'server'));
    const green = await linesOf('only_green', 'green');
    expect(green.join('\n')).toMatch(/DB_(HOST|URL).*DB_PASSWORD/s);
    expect(green).toEqual(await linesOf('only_blue', 'blue'));
  });
});

describe('the calls of an environment', () => {
  const PARTS = 'users u  app_server a  app_server b  sql_database db';
  const [BALANCER, WRITE] = ['load_balancer x { targets: [a, b] }', 'flow f { u -> x -> a -> db: write }'];

  test.each([
    ['skip an absent balancer to the written target', `${BALANCER}  ${WRITE}`, 'x', 'u a, a db'],
    ['skip it to the remaining target', `${BALANCER}  ${WRITE}`, 'x, a', 'u b, b db'],
    ['skip an absent name to its primary', `dns x { routing: failover  primary: a  secondary: b }  ${WRITE}`, 'x', 'u a, a db'],
    [
      'skip an absent balancer to a target without an arrow',
      'load_balancer x { targets: [a] }  flow f { u -> x }  a -> db',
      'x',
      'u a, a db',
    ],
    ['keep the work of the origin of an absent CDN', 'cdn x { origin: a }  flow f { u -> x }  a -> db', 'x', 'u a, a db'],
    ['go to the origin of a CDN without its callee', 'cdn x { origin: b }  flow f { u -> x -> a }  b -> db', 'a', 'u x, x b, b db'],
    ['follow a lookup', 'dns x { targets: [a, b] }  flow f { u -> x  u -> a -> db: write }', 'a', 'u x, x b, b db'],
    ['go to the other record of a name', `dns x { targets: [a, b] }  ${WRITE}  flow g { u -> x -> b }`, 'a', 'u x, x b, b db, u x, x b'],
    [
      'keep the work that a target has in an absent flow',
      `${BALANCER}  flow f { u -> x }  flow g { u -> b -> db }`,
      'g',
      'u x, x a, x b, b db',
    ],
    [
      'keep the work that a consumer has in an absent flow',
      'message_queue x { consumers: { b: 1 } }  flow f { u -> a -> x }  flow g { u -> b -> db }',
      'g',
      'u a, a x, x b, b db',
    ],
  ])('%s', async (_, text, without, expected) => {
    const { flows } = await architecture(`${PARTS}  ${text}  environment e { without ${without} }`, {}, { environment: 'e' });
    expect(flows.flatMap(callsIn).map(({ from, to }) => `${from} ${to}`)).toEqual(expected.split(', '));
  });
});

describe('tiers of three targets', () => {
  const tiers = (depth: number): string => {
    const all = Array.from({ length: depth }, (_, tier) => tier);
    const parts = all.map(
      (i) => `load_balancer lb${i} { targets: [a${i}, b${i}, c${i}] }  app_server a${i}  app_server b${i}  app_server c${i}`,
    );
    return `users u  ${parts.join('\n')}\nflow f { u${all.map((i) => ` -> lb${i} -> a${i}`).join('')} }`;
  };

  test('are resolved within the limit', async () => {
    // Tier i has 3^i calls of its balancer, and three times as many of its servers.
    expect(callsIn((await architecture(tiers(7))).flows[0])).toHaveLength((4 * (3 ** 7 - 1)) / 2);
  });

  test.each([10, 40])('are refused at a depth of %i', async (depth) => {
    expect(await problems(tiers(depth))).toEqual([expect.stringContaining('too-many')]);
    expect(await messages(tiers(depth))).toEqual([expect.stringContaining('more than 10000 calls')]);
  });
});
