import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { now, sleep } from '../../../src/features/export/programs/stand-in/program/time.js';
import { faultsOf } from '../../../src/features/rehearsal/faults/index.js';
import { withTaps } from '../../../src/features/rehearsal/own/with-taps.js';
import { postgresReader } from '../../../src/hosts/local-run/taps/postgres-reader.js';
import { redisReader } from '../../../src/hosts/local-run/taps/redis-reader.js';
import { Timer } from '../../../src/hosts/local-run/taps/timer.js';
import { finished, startClock } from '../../features/export/programs/stand-in/clock.js';
import { useSeed } from '../../features/export/programs/stand-in/stage.js';
import { EQUIPPED, planned } from '../../features/rehearsal/setup/planned.js';

function read(readerOf: typeof postgresReader, bytes: Buffer, size = bytes.length): string[] {
  const seen: string[] = [];
  const reader = readerOf({
    begin: () => () => undefined,
    markUnreadable: () => seen.push('unreadable'),
    delay: (isChange) => seen.push(isChange ? 'change' : 'read'),
    countWrite: () => seen.at(-1) === 'read' && seen.push('may write'),
  });
  for (let at = 0; at < bytes.length; at += size) reader.fromCaller(bytes.subarray(at, at + size));
  return seen;
}

describe('the statements of PostgreSQL', () => {
  const word = (value: number) => Buffer.from(new Uint32Array([value]).buffer).reverse();
  const message = (type: string, ...texts: string[]) => {
    const body = Buffer.from(texts.map((text) => `${text}\0`).join(''));
    return Buffer.concat([Buffer.from(type), word(4 + body.length), body]);
  };
  const session = (...messages: Buffer[]) => Buffer.concat([word(8), word(80_877_103), word(9), word(196_608), Buffer.of(0), ...messages]);

  it.each([
    ['SELECT * FROM books', ['read']],
    ['/* update */ (select 1 from "a") union (select 2)', ['read']],
    ["WITH x AS (SELECT 'delete from' FROM a) SELECT * FROM x", ['read']],
    ['with x as (update a set b = 1 returning b) select * from x', ['change']],
    ['BEGIN; INSERT INTO a VALUES (1)', ['change']],
    [`SELECT ${'a, '.repeat(9000)} b FROM wide`, ['read']],
    ['SELECT place_order($1)', ['read', 'may write']],
    ['SELECT * FROM api.place_order($1)', ['read', 'may write']],
    ['SELECT count(*) FROM a FOR UPDATE', ['read']],
    ['SELECT version()', []],
    ['SELECT 1', []],
    ['SELECT oid FROM pg_catalog.pg_type', []],
    ['COMMIT', []],
    ["SET TIME ZONE 'UTC'", []],
  ])('count statement %# by its verb and its tables', (sql, expected) => {
    expect(read(postgresReader, session(message('Q', sql)))).toEqual(expected);
  });

  it.each([1, 7, 1000])('count each run of a prepared one, in chunks of %i bytes', (size) => {
    const run = (name: string) => [message('B', '', name), message('E', ''), message('S')];
    const prepared = [message('P', 'a', 'DELETE FROM a'), message('P', '', 'SELECT x FROM b')];
    const bytes = session(message('p', 'select from'), ...prepared, ...run('a'), ...run(''), message('E', ''), ...run('a'));
    expect(read(postgresReader, bytes, size)).toEqual(['change', 'read', 'change']);
  });

  it('are unreadable in another protocol, and any bytes give the same result in any chunks', async () => {
    expect(read(postgresReader, Buffer.from('GET / HTTP/1.1\r\n\r\n'), 3)).toEqual(['unreadable']);
    const property = fc.property(fc.nat(), fc.nat(255), fc.integer({ min: 1, max: 9 }), (at, value, size) => {
      const bytes = session(message('Q', 'select a from b'), message('P', '', 'delete from b'), message('B', '', ''), message('E', ''));
      bytes[at % bytes.length] = value;
      expect(read(postgresReader, bytes, size)).toEqual(read(postgresReader, bytes));
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });
});

it.each([
  [['GET a'], ['read']],
  [['get a', 'SETEX a 1 b'], ['change']],
  [['MULTI', 'HGETALL a', 'EXEC'], ['read']],
  [['PING', 'BRPOP jobs 1'], []],
])('the commands %j of Redis count as %j', (commands, expected) => {
  const encoded = commands
    .map((each) => each.split(' '))
    .map((all) => `*${all.length}\r\n${all.map((each) => `$${each.length}\r\n${each}\r\n`).join('')}`);
  expect(read(redisReader, Buffer.from(encoded.join('')))).toEqual(expected);
});

describe('the time of a real store', () => {
  useSeed();

  async function timed(events = '', more = '') {
    const { architecture, setup } = await planned(
      `app_server shop\napp_server reports
      sql_database db { concurrency: 1  queue: 0  time: { read: constant(100ms), write: constant(30ms), query: constant(400ms) }  ${more} }
      flow f { people -> shop -> db: read\nshop -> db: write }\nflow g { people -> reports -> db: query }\nscenario s { duration: 1m\n${events} }`,
      EQUIPPED,
      ['shop'],
    );
    const { actions } = faultsOf(architecture, architecture.scenarios[0], setup.roles, EQUIPPED);
    const { timing } = withTaps(setup, actions).taps.find((tap) => tap.timing);
    startClock();
    const timer = new Timer(timing, now);
    const end = async ([at, caller, isChange = false]: readonly [number, string, boolean?]) => {
      await sleep(at);
      await timer.play(caller, isChange);
      return Math.round(1000 * now());
    };
    return (...calls: Parameters<typeof end>[0][]) => finished(Promise.all(calls.map(end)));
  }

  it('is that of the designed call, after the work of all other callers', async () => {
    expect(await (await timed())([0, 'reports'], [0.01, 'shop'], [0.02, 'shop', true])).toEqual([400, 500, 530]);
  });

  it('follows `slow`', async () => {
    expect(await (await timed('at 10s: slow db by 5x for 10s'))([9, 'shop'], [11, 'shop'], [21, 'shop'])).toEqual([9100, 11_500, 21_100]);
  });

  it('starts after a pause', async () => {
    expect(await (await timed('at 10s: pause db for 5s'))([11, 'shop'], [12, 'shop'])).toEqual([15_100, 15_200]);
  });

  it('includes the wait for a synchronous replica', async () => {
    const workAt = async (acks: string) => {
      const text = `app_server api\nsql_database db { replication_factor: 2  acks: ${acks} }\nflow f { people -> api -> db: write }`;
      return (await planned(text, EQUIPPED, ['api'])).setup.timings[0].calls[0].work.map((step) => step.do);
    };
    expect(await workAt('all')).toContain('delay');
    expect(await workAt('1')).not.toContain('delay');
  });
});
