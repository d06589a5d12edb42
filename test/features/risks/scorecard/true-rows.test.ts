// The fault, the cause and the harm of a row follow from the design.
import { expect, test } from 'vitest';
import { reportedFix } from '../../../../src/features/fixes/record/report-views.js';
import { probeRunner } from '../../../../src/api/probe-runner.js';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import { riskRow, type RankedRisk } from '../../../../src/features/risks/scorecard/rows/ranked-risk.js';
import { searchedRows } from '../../../../src/features/risks/scorecard/rows/searched-rows.js';
import { triggerCode } from '../../../../src/features/risks/weaknesses/probe.js';
import { reportOf } from '../../../../src/features/risks/weaknesses/report.js';
import { searchWeaknesses } from '../../../../src/features/risks/weaknesses/search.js';
import { triggersOf } from '../../../../src/features/risks/weaknesses/triggers.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';
import { testedFix } from '../../../support/constructed.js';

const USERS = 'users u { rate: 10/s }';
/** The link carries 80 % of its bandwidth, and 240 % with all retries. */
const LINKED = `app_server web { replicas: 2  threads: 8  time: 5ms }  sql_database db { replication_factor: 2 }
  network_link line { between: [web, db]  bandwidth: 4Mbps }
  flow f { u -> web { timeout: 3s, retries: 2, backoff: 5s }  web -> db: read { response: 40KB } }`;

async function measured(text: string, budget = 3e6): Promise<Map<string, RankedRisk>> {
  const { risks } = await scorecard(solve(await design(`${USERS} ${text}`)), {}, { budget });
  return new Map(risks.map((row) => [row.id, row]));
}

async function searched(text: string, fault: string): Promise<RankedRisk[]> {
  const solved = solve(await design(`${USERS} ${text}`));
  const triggers = triggersOf(solved).filter((each) => triggerCode(each).startsWith(fault));
  return searchedRows([], reportOf(await searchWeaknesses(solved, { ...probeRunner(solved.architecture, 1, {}), triggers })));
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

test('a provider that is always available has the last row of the faults that the design does not survive', async () => {
  const rows = [...(await measured(PROVIDERS)).values()].filter((row) => row.class === 'outage');
  expect(rows.map(({ id }) => id)).toEqual(['provider/usual', 'machine/a', 'provider/sure']);
  expect(rows[2]).toMatchObject({ priority: 'low', secondsPerYear: null, cause: expect.stringContaining('`availability` of 100%') });
});

test('a link has no machines, and a failover starts a storm', async () => {
  const rows = await measured(LINKED);
  expect(rows.get('machine/line')?.title).toBe('An outage of the link `line`');
  expect(rows.get('machine/db')?.cause).toContain('retries keep `web` overloaded');
  expect(rows.get('machine/db')?.basis).toContain('min on average');
  const { replay } = rows.get('machine/line')!;
  expect((await design(`${USERS} ${LINKED}\n${replay!.text}`)).scenarios).toHaveLength(1);
});

test('a storm after a failover names its full link, and is no lack of reserve', async () => {
  expect(await searched(LINKED, 'fail db.primary')).toMatchObject([
    { title: 'Retry storm at `web`', harm: 'lasting outage', cause: expect.stringContaining('the link `line`, which is saturated') },
  ]);
});

test('a backlog that shrinks at the end of the run is no lasting outage', async () => {
  const text = `message_queue q { engine: kafka  partitions: 6 }  worker w { replicas: 6  time: constant(480ms) }
    flow f { u -> q: publish ~> w }`;
  const [row] = await searched(text, 'deploy w');
  expect(row).toMatchObject({ lastingShare: 0, cause: expect.stringContaining('the backlog of `q` shrinks') });
});

test('a load limit of 1.25 is a risk of an outage, and one of 2 has no row', async () => {
  const rowWith = async (time: string) => (await measured(`app_server a { time: ${time} }  flow f { u -> a }`)).get('aspect/scalability');
  expect(await rowWith('80ms')).toMatchObject({ class: 'outage', title: 'Little headroom at `a`', basis: null });
  expect(await rowWith('50ms')).toBeUndefined();
});

test('a third asynchronous replica does not save the writes of an isolated primary', async () => {
  const textWith = (copies: number) => `key_value_store r { engine: redis  replication_factor: ${copies} }  flow f { u -> r: write }`;
  const [row] = await searched(textWith(2), 'partition');
  const { expectations } = await simulated(`${USERS} ${textWith(3)}\n${row!.replay!.text}`, { scenario: row!.replay!.scenario! });
  expect(expectations).toMatchObject([{ metric: 'lost_writes', passed: false }]);
});

test('a fix that helps only another flow says so, and claims no minutes', () => {
  const row = riskRow({ id: 'machine/db', class: 'outage', title: '', harm: '', file: '', line: 1, flows: ['write', 'read'] });
  const saved = [
    { flow: 'write', secondsPerYear: -0.01, secondsEach: 0 },
    { flow: 'read', secondsPerYear: 33, secondsEach: 20 },
  ];
  const riskFixes = [{ ...reportedFix(testedFix()), risks: [{ type: 'machine', subject: 'db' } as const], saved }];
  const [fixed] = searchedRows([row], { weaknesses: [], search: { load: 1, tried: [], leftOut: [], events: 0 }, riskFixes });
  expect(fixed?.fix?.remarks).toEqual(['helps `read`, but not `write`']);
  expect(fixed?.fix?.saved).toBeUndefined();
});
