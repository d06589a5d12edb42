// The fault, the cause and the harm of a row follow from the design.
import { expect, test } from 'vitest';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import type { RankedRisk } from '../../../../src/features/risks/scorecard/rows/ranked-risk.js';
import { design } from '../../../catalogue/kinds/design.js';

const USERS = 'users u { rate: 10/s }';
/** The link carries 80 % of its bandwidth, and 240 % with all retries. */
const LINKED = `app_server web { replicas: 2  threads: 8  time: 5ms }  sql_database db { replication_factor: 2 }
  network_link line { between: [web, db]  bandwidth: 4Mbps }
  flow f { u -> web { timeout: 3s, retries: 2, backoff: 5s }  web -> db: read { response: 40KB } }`;

async function measured(text: string, budget = 3e6): Promise<Map<string, RankedRisk>> {
  const { risks } = await scorecard(solve(await design(`${USERS} ${text}`)), { extent: 'summary' }, { budget });
  return new Map(risks.map((row) => [row.id, row]));
}

test('the removal of an ignored count is no fix of a lost machine', async () => {
  const rows = await measured('app_server a { replicas: 2 }  block_storage b { replicas: 1 }  flow f { u -> a -> b: read }', 1);
  const row = rows.get('machine/b');
  expect(row?.title).toBe('A lost machine of `b`');
  expect(row?.fix?.title ?? '').not.toContain('Remove');
});

test('the size and the recovery point of one backup fail in separate rows', async () => {
  const rows = await measured(`dataset d { size: 10GiB }  region r "us-east-1" { block_storage v { holds: d } }
    backup b { of: [v]  every: 24h  keep: 3d }  expect storage_used(b) < 1GiB  expect rpo(b) < 12h`);
  expect([...rows.values()].map(({ expectations }) => expectations).filter(({ length }) => length > 0)).toEqual([
    ['storage_used(b) < 1GiB'],
    ['rpo(b) < 12h'],
  ]);
});

test('a disk that fills up has one row, apart from the overload of its store', async () => {
  const rows =
    await measured(`dataset d { size: 90GB  growth: 1GB/d }  sql_database db { holds: d  storage: 120GB  time: 200ms  concurrency: 1 }
    app_server a  flow f { u -> a -> db: read }  expect days_to_full(db) > 90d`);
  const about = (words: RegExp): RankedRisk[] => [...rows.values()].filter(({ title }) => words.test(title));
  expect(about(/overloaded/).map(({ expectations }) => expectations)).toEqual([[]]);
  expect(about(/days_to_full|out of storage/).map(({ expectations }) => expectations)).toEqual([['days_to_full(db) > 90d']]);
});

const PROVIDERS = `app_server a  external_service sure { time: 5ms  availability: 100% }
  external_service usual { time: 5ms  availability: 99.9% }  flow f { u -> a -> sure  a -> usual }`;

test('a provider that is always available has no row without a trial', async () => {
  expect([...(await measured(PROVIDERS, 1)).keys()].filter((id) => id.startsWith('provider/'))).toEqual(['provider/usual']);
});

test('a link has no machines, and a failover starts a storm', async () => {
  const rows = await measured(LINKED);
  expect(rows.get('machine/line')?.title).toBe('The loss of `line`');
  expect(rows.get('machine/db')).toMatchObject({ harm: 'lasting outage' });
  const { replay } = rows.get('machine/line')!;
  expect((await design(`${USERS} ${LINKED}\n${replay!.text}`)).scenarios).toHaveLength(1);
});

test('an overload that has failed no request by the end of its trial is not called 0% fail', async () => {
  const text = `region eu "eu-west-1"  users fans { rate: 100/s }  load_balancer lb { in: eu  engine: alb }
    app_server api { in: eu  replicas: 2  cores: 2  time: 20ms  connection_pool: 10  threads: 20 }
    cache c { in: eu  hit_ratio: 90%  replicas: 1 }  sql_database db { in: eu  time: 25ms  replicas: 1  cores: 2 }
    flow browse { fans -> lb -> api -> db: read }  flow pay { fans -> lb -> api -> db: write }  flow home { fans -> lb -> api -> c }`;
  const { table, risks } = await scorecard(solve(await design(text)), { extent: 'summary' });
  const { cells } = table!.rows.find(({ id }) => id === 'zone/eu/1')!;
  expect(cells[0]).toMatchObject({ flow: 'browse', share: 0, isOverloaded: true });
  expect(risks.find(({ id }) => id === 'zone/eu/1')).toMatchObject({
    statement: 'An outage of zone 1 of `eu` stops `home`, and overloads `browse` and `pay`',
    basis: expect.stringMatching(/^`browse` is overloaded, and it does not recover\./),
  });
});

test('a load limit of 1.25 is a risk of an outage, and one of 2 has no row', async () => {
  const rowWith = async (time: string) => (await measured(`app_server a { time: ${time} }  flow f { u -> a }`)).get('aspect/scalability');
  expect(await rowWith('80ms')).toMatchObject({ section: 'faultless', title: 'Little headroom at `a`', basis: null });
  expect((await rowWith('80ms'))?.statement).toMatch(/^Little headroom\. .*`a` is saturated/);
  expect(await rowWith('50ms')).toBeUndefined();
});
