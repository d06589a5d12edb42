// The cells of the table, against arithmetic and against `solve`.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Runtime } from '../../../src/api/runtime.js';
import { scorecard } from '../../../src/api/scorecard.js';
import { solve } from '../../../src/api/solve.js';
import { verdicts } from '../../../src/api/verdicts.js';
import type { Scorecard } from '../../../src/features/risks/scorecard/card.js';
import { isHarmfulCell, type FaultCell, type FaultRow } from '../../../src/features/risks/table/fault-table.js';
import { listedLossesOf, triggersOf } from '../../../src/features/risks/weaknesses/trial-list.js';
import { design } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';
import { withStore } from '../../support/store.js';
import { outOfOrder } from './out-of-order.js';

/** `send` needs 0.18 of the two processors of `db`, and `broadcast` 0.4. */
const SHARED = `users u { rate: 20/s }  load_balancer lb { engine: alb  health_check: { interval: 5s } }
  app_server api { replicas: 2  event_loop: on  time: 2ms }
  sql_database db { replication_factor: 2  concurrency: 2  time: { read: 10ms, audience: query 200ms } }
  message_queue outbox { engine: sqs }  worker gateway { threads: 4  time: 5ms }
  flow send { share: 90%  u -> lb { timeout: 10s }  lb -> api -> db: read  api -> outbox: publish ~> gateway }
  flow broadcast { u -> lb { timeout: 10s }  lb -> api -> db: audience }`;
/** The standby serves 10 of 12 requests a second. */
const STANDBY = `region first "us-east-1" { app_server shop { replicas: 3  time: 100ms } }
  region second "us-west-2" { app_server spare { time: 100ms } }
  users u { rate: 12/s }  dns names { routing: failover  ttl: 10s  health_check: { interval: 10s } }
  flow browse { u -> names { timeout: 30s }  names -> shop  names -> spare }`;
const STARTUP = `users u { rate: 20/s }  app_server web { replicas: 2  startup: 10s  startup_calls: [flags] }  app_server flags
  cache memo { ttl: 1d  keys: 2000 }  sql_database db { concurrency: 2  time: 200ms }
  flow page { u -> web { timeout: 5s }  web -> memo: read on miss -> db: read }`;
const SCHEDULED = `users u { rate: 5/s }  schedule clock { every: 1h  count: 50 }  app_server api { time: 5ms }
  message_queue jobs { engine: sqs }  worker pdf { time: 100ms }  sql_database db
  flow page { u -> api }  flow invoice { clock -> jobs: publish ~> pdf -> db: write }`;
const START = readFileSync(new URL('../../../examples/start/start.arch', import.meta.url), 'utf8');

const cards = new Map<string, Promise<Scorecard>>();
async function measured(text: string, options = {}, runtime: Runtime = {}): Promise<Scorecard> {
  return scorecard(solve(await design(text)), { extent: 'summary', ...options }, runtime);
}
function summary(text: string): Promise<Scorecard> {
  if (!cards.has(text)) cards.set(text, measured(text));
  return cards.get(text)!;
}
async function rowOf(text: string, id: string): Promise<FaultRow | undefined> {
  return (await summary(text)).table?.rows.find((each) => each.id === id);
}
async function cellOf(text: string, id: string, flow: string): Promise<FaultCell | undefined> {
  return (await rowOf(text, id))?.cells.find((each) => each.flow === flow);
}
const near = (value: number, digits: number): number => expect.closeTo(value, digits) as number;

const REPLAYED = sampled('replayed tables', Object.entries({ SHARED, STANDBY, STARTUP, SCHEDULED, START }), 1, ([name]) => name);

test.each(REPLAYED)('each harmful cell of %s fails in `solve`', async (_, text) => {
  const cells = (await summary(text)).table!.rows.flatMap((row) => [...row.cells.filter(isHarmfulCell), ...(row.losses ?? [])]);
  expect(cells.length).toBeGreaterThan(1);
  for (const { scenario } of cells) {
    const { expectations } = verdicts(await design(`${text}\n${scenario}`), { scenario: scenario.split(' ')[1], seed: 7, explains: false });
    expect(
      expectations.map(({ passed }) => passed),
      scenario,
    ).toEqual([false]);
  }
});

test('the list has one row for each role, dependency and flow', async () => {
  expect((await summary(SHARED)).table?.rows.map(({ id }) => id)).toEqual([
    ...['machine/api', 'machine/db', 'machine/db/replica', 'machine/gateway'],
    ...['hang/db', 'hang/outbox', 'hang/gateway', 'surge/send', 'surge/broadcast'],
  ]);
  expect((await summary(STARTUP)).table?.rows.map(({ id }) => id)).toEqual(expect.arrayContaining(['flush/memo', 'restart/web/flags']));
});

test.each([
  ['an unconnected flow', 'other -> reports', []],
  ['a flow to the same database', 'other -> reports -> db', ['hang/web', 'hang/reports']],
])('the hang of an entry beside %s', async (_, flow, entries) => {
  const { architecture, results } = solve(
    await design(`users u { rate: 5/s }  users other { rate: 1/s }  app_server web  app_server reports  sql_database db
      flow page { u -> web -> db }  flow report { ${flow} }`),
  );
  const hangs = triggersOf({ architecture, results }, 'summary').flatMap(({ row }) => (row?.type === 'hang' ? row.id : []));
  expect(hangs).toEqual([...entries, 'hang/db']);
});

test('a flow surges alone until it fills its first resource', async () => {
  const row = await rowOf(SHARED, 'surge/broadcast');
  expect(row?.fills).toMatchObject({ component: 'db', factor: near((2 - 0.18) / 0.4, 0) });
  expect(row?.fault).toMatch(/^surge broadcast to (7|6\.\d|7\.\d)x/);
  expect(row?.cells).toMatchObject([
    { flow: 'send', outcome: 'down', spreads: true },
    { flow: 'broadcast', outcome: 'down' },
  ]);
  expect(row?.cells[1]).not.toHaveProperty('spreads');
});

test('users whose arrivals do not divide into flows surge as a whole', async () => {
  const solved = solve(await design(SHARED.replace('20/s', '20/s  arrivals: bursty(scv: 2)')));
  const rows = triggersOf(solved).flatMap(({ row }) => (row?.type === 'surge' ? row : []));
  expect(rows).toMatchObject([{ id: 'surge/u', fills: { factor: near(2 / 0.58, 0) } }]);
});

test('a failover takes its time, and a hanging consumer delays only its own flow', async () => {
  expect(await cellOf(SHARED, 'machine/db', 'send')).toMatchObject({ outcome: 'down', seconds: near(60, -1), share: near(1, 1) });
  expect((await rowOf(SHARED, 'hang/gateway'))?.cells).toMatchObject([{ outcome: 'late', delay: near(60, -1) }, { outcome: 'ok' }]);
});

test('an overloaded standby and a retry storm are lasting outages', async () => {
  expect(await cellOf(STANDBY, 'region/first', 'browse')).toMatchObject({ outcome: 'down', seconds: null });
  expect(await cellOf(START, 'hang/stock', 'buy')).toMatchObject({ outcome: 'down', seconds: null });
  expect((await summary(START)).weaknesses).toMatchObject([{ id: 'retry-storm/stock', trigger: { seconds: 8 } }]);
});

test('a schedule runs in the trials of its components', async () => {
  expect((await rowOf(SCHEDULED, 'hang/pdf'))?.cells).toMatchObject([
    { flow: 'page', outcome: 'ok' },
    { flow: 'invoice', outcome: 'late' },
  ]);
  expect(await cellOf(SCHEDULED, 'machine/api', 'invoice')).toEqual({ flow: 'invoice', outcome: 'ok' });
});

test('a rare flow is not measured where the fault can reach it', async () => {
  const text = `users u { rate: 5/s }  users staff { rate: 1/h }  message_queue q { engine: sqs }  worker w  app_server api { replicas: 2 }
    flow page { u -> api { retries: 1 } }  flow note { staff -> q: publish ~> w }`;
  expect(await cellOf(text, 'hang/w', 'note')).toMatchObject({ outcome: 'not-measured' });
  expect(await cellOf(text, 'hang/api', 'note')).toMatchObject({ outcome: 'ok' });
  // The failover meets three requests, and the whole run has twenty.
  const failover = 'users u { rate: 3/min }  sql_database db { replication_factor: 2 }  flow f { u -> db: write }';
  expect((await cellOf(failover, 'machine/db', 'f'))?.outcome).not.toBe('ok');
});

test('only a whole report loses an external service and the only region', async () => {
  const architecture = await design('region r "us-east-1" { app_server a }  external_service x  users u  flow f { u -> a -> x }');
  const lost = (extent: 'summary' | 'whole'): string[] =>
    listedLossesOf(architecture, extent).flatMap(({ event: { target } }) => (target.part === null ? target.component : []));
  expect([lost('summary'), lost('whole').sort()]).toEqual([[], ['r', 'x']]);
});

test('without the search, the table has the same losses and nothing else', async () => {
  const { table, weaknesses } = await measured(SHARED, { search: false });
  expect(table?.rows).toEqual((await summary(SHARED)).table?.rows.filter(({ type }) => type === 'machine'));
  expect(weaknesses).toBeUndefined();
});

test('the threads change no result, and no trial runs before the first section', () =>
  withStore(async () => {
    const jobs: (string | null)[] = [];
    let before: typeof jobs | undefined;
    const shuffled = outOfOrder();
    const simulate: Runtime['simulate'] = (job, ...rest) => {
      jobs.push(job.settings.scenario);
      return shuffled(job, ...rest);
    };
    const onPartial = ({ pending }: Scorecard): void => {
      if (!pending?.includes('faultless')) before ??= [...jobs];
    };
    expect(await measured(SHARED, { onPartial }, { simulate, threadsFor: () => 4 })).toEqual(await summary(SHARED));
    // The run without a fault has a surge that changes nothing.
    expect(before).toEqual([null, 'surge_u']);
  }, null));

test('ten times the components take at most fifteen times the events', { tags: 'release' }, async () => {
  const teams = (count: number): string =>
    Array.from(
      { length: count },
      (_, n) => `users u${n} { rate: 2/s }  app_server a${n} { replicas: 2  time: 100ms }  sql_database d${n} { time: 100ms }
        flow f${n} { u${n} -> a${n} -> d${n}: read }`,
    ).join('\n');
  const [one, ten] = [await measured(teams(1)), await measured(teams(10))];
  expect(ten.budget.spent / one.budget.spent).toBeLessThan(15);
});

test('a failover that outlasts its trial has a lower bound, and is no lasting outage', async () => {
  const slow = `users u { rate: 2/s }  sql_database db { replication_factor: 2  failover: { detect: 5m, promote: 10m } }  flow f { u -> db: write }`;
  expect((await rowOf(slow, 'machine/db'))?.cells).toMatchObject([{ outcome: 'down', seconds: expect.any(Number), isAtLeast: true }]);
});
