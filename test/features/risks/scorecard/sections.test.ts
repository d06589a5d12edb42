// The section of each row, and its words.
import { describe, expect, test } from 'vitest';
import type { BudgetRisk } from '../../../../src/analysis/probe/error-budget/flow-budget.js';
import type { Scorecard } from '../../../../src/features/risks/scorecard/card.js';
import { downtimeReason } from '../../../../src/features/risks/scorecard/downtime-reason.js';
import type { RankedRisk, RiskSection } from '../../../../src/features/risks/scorecard/rows/ranked-risk.js';
import { scenariosOfCells } from '../../../../src/features/risks/scorecard/rows/replay.js';
import { reportView, type ViewSection } from '../../../../src/features/risks/scorecard/view/index.js';
import { advised, reasonFields } from '../../../../src/model/index.js';
import { design } from '../../../catalogue/kinds/design.js';
import { expectationResult, faultTrial, weakness } from '../../../support/constructed.js';
import { budget, rankedCard, risk, tableOf } from './ranked-card.js';

const SOUND = `region r "us-east-1"  users u { rate: 20/s }  app_server api { in: r  replicas: 3  time: 1ms }
  sql_database db { in: r  backup: on  replication_factor: 2  acks: 2 }  cache locks { in: r  replication_factor: 2 }  external_service pay
  message_queue q { engine: sqs }  worker w { replicas: 2 }  flow h { u -> q: publish ~> w }
  flow f { u -> api -> db: write  api -> locks: write }  flow g { u -> api -> pay }  scenario stalls { at 1s: pause db for 9s }`;
const architecture = await design(SOUND);
const FLOWS = ['f', 'g'];

const sectionOf = (card: Scorecard, id: RiskSection): ViewSection => reportView(card).sections.find((each) => each.id === id)!;
const textsOf = (card: Scorecard, id: RiskSection): string[] => sectionOf(card, id).lines.map(({ text }) => text);
const cellsOf = (card: Scorecard): string[][] =>
  sectionOf(card, 'faults').table!.rows.map(({ subject, cells }) => [subject, ...cells.map(({ text }) => text)]);
const shownIn = ({ risks }: Scorecard): string[] => risks.flatMap(({ id, section }) => (section === 'advice' ? [] : id));
const cardOf = async (text: string, fields?: Partial<Scorecard>): Promise<Scorecard> => rankedCard(await design(text), fields);
const losing = (component: string, value: number) => ({
  ...faultTrial('db.primary', true),
  losses: [{ component, lostWrites: { value } as never }],
});

describe('the order', () => {
  const spread = weakness({ id: 'spread/api/pay', mechanism: 'spread', harm: 'spreads', trials: ['hang/pay'] });
  const fields = {
    table: tableOf(FLOWS, { 'machine/api': [5, 5], 'machine/db': [null], 'hang/pay': [{ seconds: 60, spreads: true }, 60] }),
    faults: [losing('db', 3)],
    weaknesses: [spread],
    scenarios: [{ name: 'stalls', passed: false, expectations: [expectationResult({ passed: false })], file: '', line: 1 }],
  };
  const ids = ['scenario/stalls', 'data/lost_writes/db', 'machine/db', 'machine/api', 'weakness/spread/api/pay', 'hang/pay'];

  test('is that of the sections, whatever the minutes of a year are', () => {
    for (const minutes of [0.1, 5000])
      expect(shownIn(rankedCard(architecture, { ...fields, errorBudget: [budget([risk('machine', 'api', minutes)])] }))).toEqual(ids);
  });

  test('keeps the numbers when a further trial adds a row to an earlier section', () => {
    const added = weakness({ id: 'wrong-data/db', mechanism: 'wrong-data', harm: 'wrong-data', component: 'pay', trials: ['partition'] });
    const card = rankedCard(architecture, { ...fields, weaknesses: [added, spread] });
    expect(shownIn(card)).toEqual([...ids, 'weakness/wrong-data/db']);
    expect(sectionOf(card, 'data').lines.map(({ number }) => number)).toEqual([2, 7]);
  });

  test('leaves the minutes of a risk with its first trial', () => {
    const table = tableOf(FLOWS, { 'zone/r/1': [5], 'zone/r/2': [null] });
    const { risks } = rankedCard(architecture, { table, errorBudget: [budget([risk('zone', 'r', 400)])] });
    expect(risks.filter(({ id }) => id.startsWith('zone/'))).toMatchObject([
      { id: 'zone/r/2', secondsPerYear: 24_000, priority: 'normal' },
      { id: 'zone/r/1', secondsPerYear: null, priority: 'low' },
    ]);
  });

  test('has one row for the weaknesses of a shared component', () => {
    const surge = weakness({ id: 'noisy-client/api', harm: 'takes-over', text: '`f` fills `api`.', trials: ['hang/pay'] });
    const { risks } = rankedCard(architecture, { ...fields, weaknesses: [spread, surge] });
    expect(risks.filter(({ section }) => section === 'spreads')).toMatchObject([
      { covers: ['weakness/spread/api/pay', 'weakness/noisy-client/api'], statement: expect.stringContaining('stops `f`. `f` fills') },
    ]);
  });
});

test('an overload, its failing expectation and its weakness are one row', async () => {
  const expectations = [expectationResult({ passed: false, cause: { type: 'overload', resource: { component: 'api' } } as never })];
  const overload = weakness({ harm: 'overload', trigger: { ...weakness().trigger, faults: [] } });
  const text = 'users u { rate: 200/s }  app_server api { concurrency: 1  time: 10ms }  flow f { u -> api }';
  const card = await cardOf(text, { expectations, weaknesses: [overload] });
  expect(card.risks.filter(({ section }) => section === 'faultless')).toMatchObject([
    { title: '`api` is overloaded', expectations: ['p99(f) < 1s'], priority: 'urgent' },
  ]);
  expect(reportView(card).headline).toEqual({ grade: 'bad', text: 'The design fails without a fault.' });
});

describe('a disk', () => {
  const textWith = (storage: string, insert: string): string =>
    `users u { rate: 1000/s }  app_server api { time: 100us }  sql_database db { backup: on  concurrency: 64  ${storage} }
    flow f { u -> api -> db: write { request: 1KB  ${insert} } }`;

  test.each([
    ['storage: 500GB', 'insert: on', 'faultless'],
    ['storage: 500GB', '', 'questions'],
    ['', '', 'advice'],
  ])('with "%s" and "%s" is in the section %s', async (storage, insert, section) => {
    const { risks } = await cardOf(textWith(storage, insert));
    expect(risks.filter(({ title, cause }) => `${title} ${cause}`.includes('is full in'))).toMatchObject([{ section }]);
  });

  test.each([
    ['400GB', [expect.stringMatching(/^`files` is full in about 300 days/)]],
    ['600GB', []],
  ])('of %s for 100GB that grow by 1GB a day has a row only within a year', async (size, texts) => {
    const card = await cardOf(`dataset d { size: 100GB  growth: 1GB/d }  users u { rate: 1/s }  app_server a
      sql_database files { holds: d  storage: ${size} }  flow f { u -> a -> files: read }`);
    expect(textsOf(card, 'faultless')).toEqual(texts);
  });
});

describe('lost data', () => {
  const storeWith = (body: string, more = ''): Promise<Scorecard> =>
    cardOf(`users u { rate: 1/s }  app_server api { replicas: 2 }  sql_database db ${body}  ${more}
      flow f { u -> api -> db: write }  expect availability(f) >= 99.9%`);

  test.each([
    ['', 'data', /no replica and no backup/],
    ['{ replication_factor: 2  backup: off }', 'data', /has no backup/],
    ['{ replication_factor: 2 }', 'questions', /^Does `db` have a backup\?/],
    ['{ backup: on }', 'data', /^`db` has one copy of its data\./],
  ] as const)('of the database "%s" is in the section %s', async (body, section, text) => {
    const card = await storeWith(body);
    expect([...textsOf(card, 'data'), ...textsOf(card, 'questions')]).toEqual([expect.stringMatching(text)]);
    expect(textsOf(card, section)).toHaveLength(1);
  });

  test('of a single copy has the time of its restore', async () => {
    // 720GB at 100MB/s take two hours.
    const card = await cardOf(`dataset d { size: 720GB }  users u { rate: 1/s }  app_server a { replicas: 2 }
      file_storage nfs { holds: d  replication_factor: 1  managed: off  bandwidth: 100MB/s }  backup b { of: [nfs]  every: 24h }
      flow f { u -> a -> nfs: read }`);
    expect(textsOf(card, 'data')).toEqual([expect.stringMatching(/^`nfs` has one copy of its data\. A restore takes 2h.*loses up to 1d/)]);
  });

  test.each([
    ['file_storage files', 'questions', [/^Does `files` have a backup\?/]],
    ['object_storage files', 'questions', [/^Does `files` have a backup\?/]],
    ['object_storage files { versioning: on }', 'questions', []],
    ['file_storage files { replication_factor: 1  managed: off }', 'data', [/no replica and no backup/]],
  ] as const)('of "%s" is in the section %s', async (store, section, texts) => {
    const card = await cardOf(`users u { rate: 1/s }  app_server a { replicas: 2 }  ${store}  flow f { u -> a -> files: write }`);
    expect(textsOf(card, section)).toEqual(texts.map((text): unknown => expect.stringMatching(text)));
  });

  test('has no row for the entries of a cache', () => {
    expect(shownIn(rankedCard(architecture, { faults: [losing('locks', 550)] }))).toEqual([]);
  });

  test('has the largest loss of the queued jobs of a run', () => {
    const { flows, rows } = tableOf(FLOWS, { 'machine/api': [], 'hang/pay': [] });
    const lost = (count: number, flow: string) => [
      { component: 'api', metric: 'lost_requests', count, of: 200, flow, scenario: 'scenario s {}' },
    ];
    const table = { flows, rows: rows.map((row, at) => ({ ...row, losses: [...lost(at === 0 ? 2 : 126, 'h'), ...lost(200, 'g')] })) };
    expect(textsOf(rankedCard(architecture, { table }), 'data')).toEqual([
      '`h` loses 126 of the 200 jobs of a run that starts right after a hang of `pay` for 1m. It loses some after a lost machine of `api`.',
    ]);
  });
});

describe('a guess', () => {
  const table = tableOf(['f'], { 'machine/lb': [null], 'machine/api': [{ share: 0.5 }] });
  const behind = (balancer: string): Promise<Scorecard> =>
    cardOf(`users u { rate: 1/s }  load_balancer lb ${balancer}  app_server api { replicas: 2  time: 1ms }  flow f { u -> lb -> api }`, {
      table,
    });

  test('about a bare balancer is one question, and marks its cells', async () => {
    const card = await behind('');
    expect(textsOf(card, 'questions')).toEqual([
      'Does `lb` have a second machine and a health check? If not, a lost machine of `lb` stops `f`; a lost machine of `api` fails part of `f`.',
    ]);
    expect(cellsOf(card)).toEqual([
      ['lb', 'down?'],
      ['api', '50% fail?'],
    ]);
    expect(reportView(card).headline.grade).toBe('unrated');
  });

  test('is a fact once the design writes it', async () => {
    const card = await behind('{ replicas: 1  health_check: { interval: 10m } }');
    expect(textsOf(card, 'questions')).toEqual([]);
    expect(cellsOf(card).flat()).toEqual(['lb', 'down', 'api', '50% fail']);
  });

  // One machine with one processor serves 40 messages a second up to 25ms each.
  test.each([
    ['', 'questions', /overloads it unless the `time` of jobs is at most 2[45]ms; 30ms is assumed/],
    ['time: 30ms', 'faults', /^A lost machine of `jobs` delays `f`$/],
  ])('about the time in "%s" has its threshold', async (time, section, text) => {
    const { risks } = await cardOf(
      `users u { rate: 40/s }  message_queue q { engine: sqs }  worker jobs { replicas: 2  threads: 10  ${time} }  flow f { u -> q: publish ~> jobs }`,
      { table: tableOf(['f'], { 'machine/jobs': [{ outcome: 'late' }] }) },
    );
    expect(risks.find(({ id }) => id === 'machine/jobs')).toMatchObject({ section, statement: expect.stringMatching(text) });
  });

  // Eight consumers serve 30 messages a second up to 267ms each, of which the worker itself takes 200ms.
  test('about the time of a callee calls its threshold a total', async () => {
    const { risks } = await cardOf(
      `users u { rate: 30/s }  message_queue q { engine: sqs }  worker jobs { replicas: 5  cores: 2  time: 200ms }  object_storage pdfs
      flow f { u -> q: publish ~> jobs -> pdfs: write }`,
      { table: tableOf(['f'], { 'machine/jobs': [{ outcome: 'late' }] }) },
    );
    expect(risks.find(({ id }) => id === 'machine/jobs')?.statement).toMatch(
      /unless the total time is at most 260ms; the guessed `time` of pdfs gives a total of 3\d\dms/,
    );
  });

  test.each([
    ['', ['Does `q` have more than one machine? The table assumes so. A single one has no failover for `f`.'], 'down 15s?'],
    ['replicas: 3', [], 'down 15s'],
    ['replication_factor: 3', [], 'down 15s'],
  ])('about the machines of the queue "%s" is a question', async (machines, texts, cell) => {
    const text = `users u { rate: 1/s }  message_queue q { engine: redis  ${machines} }  worker w { replicas: 2 }  flow f { u -> q: publish ~> w }`;
    const card = await cardOf(text, { table: tableOf(['f'], { 'machine/q': [15] }) });
    expect([textsOf(card, 'questions'), cellsOf(card)]).toEqual([texts, [['q', cell]]]);
  });
});

describe('a year', () => {
  const zone: BudgetRisk = { ...risk('zone', 'r', 480), timesPerYear: 2, range: [2880, 57_600], component: 'db', lastingShare: 1 };
  const year = { ...budget([zone]), range: zone.range! };

  test('is a range with the assumed rates, for a written availability', () => {
    expect(sectionOf(rankedCard(architecture, { errorBudget: [year] }), 'faults').notes).toEqual([
      '`f` is down 48 to 960 min a year; 99.9% allows 526 min. Assumed a year: 0.2 to 4 lost zones.',
    ]);
  });

  test('without a counted fault is left out', () => {
    expect(sectionOf(rankedCard(architecture, { errorBudget: [budget([])] }), 'faults').notes).toEqual([]);
  });

  test('within its objective is left out while that objective is not known', () => {
    const expectations = [expectationResult({ text: year.objective!.text, passed: null, reason: 'the disk fills' })];
    expect(sectionOf(rankedCard(architecture, { errorBudget: [year], expectations }), 'faults').notes).toEqual([]);
  });

  test.each([null, { text: 'errors(f) < 0.1%', allowedSeconds: 31_536 }])('has no minutes for the objective %o', (objective) => {
    const card = rankedCard(architecture, { errorBudget: [{ ...year, objective }] });
    expect(sectionOf(card, 'faults').notes).toEqual([]);
    expect(JSON.stringify(card.lines)).not.toMatch(/ min|nines/);
  });

  const [region, failover] = [risk('region', 'r', 48), risk('machine', 'api', 3)];

  test.each([
    ['an outage of a zone of `r` disrupts `api`', [{ ...zone, component: 'api' }]],
    ['it needs `pay`, and an outage of a zone of `r` disrupts `db`', [risk('provider', 'pay', 526), zone]],
    ['it runs in one region', [region, failover]],
    ['a lost machine of `api` disrupts it', [failover]],
    [null, []],
  ])('has the reason: %s', (reason, risks) => {
    expect(downtimeReason(budget(risks), architecture)).toBe(reason);
  });
});

test.each([
  [{ 'machine/api': [5, 'ok'] }, 'good'],
  [{ 'machine/api': [5, 'not-measured'] }, 'unrated'],
  [{ 'machine/db': [null, 'ok'] }, 'warning'],
] as const)('the headline of %o has the grade %s', (rows, grade) => {
  expect(reportView(rankedCard(architecture, { table: tableOf(FLOWS, rows) })).headline.grade).toBe(grade);
});

test.each([
  [
    { reason: 'it is too large, so shorten the scenario', overBudget: true, value: null },
    'its simulation needs more events than the budget has',
  ],
  [reasonFields(advised('the solver ignores locks', 'simulate the design')), 'the solver ignores locks'],
  [reasonFields(advised('db has no size', 'write `size`')), 'db has no size, so write `size`'],
] as const)('an open verdict has no advice about runs: %o', (fields, reason) => {
  const card = rankedCard(architecture, { expectations: [expectationResult({ passed: null, ...fields })] });
  expect(textsOf(card, 'questions')).toContain(`\`p99(f) < 1s\` is not known: ${reason}.`);
});

test.each([
  ['from 25s on, db is full', 'From 25s on, db is full.'],
  ['db is overloaded', 'db is overloaded.'],
])('the cause "%s" of a failing scenario is a sentence', (why, sentence) => {
  const scenarios = [{ name: 'stalls', passed: false, expectations: [expectationResult({ passed: false, why })], file: '', line: 1 }];
  expect(textsOf(rankedCard(architecture, { scenarios }), 'faultless')[0]).toContain(`. ${sentence}`);
});

test('a queue with one stated copy has no guess about its machines', async () => {
  const text = `users u { rate: 1/s }  message_queue q { engine: rabbitmq  replication_factor: 1 }  worker w  flow f { u -> q: publish ~> w }`;
  expect(cellsOf(await cardOf(text, { table: tableOf(['f'], { 'machine/q': [null] }) }))).toEqual([['q', 'down']]);
});

test('a harm that a trial shows twice has one line', () => {
  const twice = ['40s', '1m'].map((length) => weakness({ id: length, trials: ['hang/pay'], text: `A hang for ${length} lasts.` }));
  const card = rankedCard(architecture, { table: tableOf(FLOWS, { 'hang/pay': [null] }), weaknesses: twice });
  expect(textsOf(card, 'spreads')).toEqual(['A hang for 40s lasts.']);
});

test('a surge rests on the guesses of the resource for which requests wait', async () => {
  const { flows, rows } = tableOf(['f'], { 'surge/f': [20] });
  const table = { flows, rows: rows.map((row) => ({ ...row, fills: { component: 'events', resource: 'events', factor: 3 } })) };
  const card = await cardOf(
    'users u { rate: 120/s }  app_server a { time: 1ms }  time_series_database events { engine: clickhouse }  flow f { u -> a -> events: write }',
    { table },
  );
  expect(card.risks.find(({ id }) => id === 'surge/f')?.guess).toBe('That rests on the assumed `cores` and `time` of `events`');
});

test.each([
  ['event_loop: on', undefined],
  ['event_loop: on  threads: 4', 'That rests on the assumed `cores` of `a`'],
  ['', 'That rests on the assumed `cores` of `a`'],
])('the cores of a server with "%s" are a guess only if it can use more', async (loops, guess) => {
  const { flows, rows } = tableOf(['f'], { 'surge/f': [20] });
  const table = { flows, rows: rows.map((row) => ({ ...row, fills: { component: 'a', resource: 'a', factor: 3 } })) };
  const card = await cardOf(`users u { rate: 30/s }  app_server a { time: 10ms  ${loops} }  flow f { u -> a }`, { table });
  expect(card.risks.find(({ id }) => id === 'surge/f')).toSatisfy((row: RankedRisk) => row.guess === guess);
});

test('the cells of one run replay as one scenario, and a scheduled flow has its own', () => {
  const ofRun = 'scenario run {\n  at 1s: run clock\n  expect lost(h) == 0\n}';
  const [row] = tableOf(['f', 'g', 'h', 'i'], { 'machine/db': [5, null, { scenario: ofRun }] }).rows;
  expect(scenariosOfCells(row!.cells)).toEqual([
    'scenario f_fails {\n  at 1s: fail db.primary\n  expect errors(f) < 1%\n  expect errors(g) < 1%\n}',
    ofRun,
  ]);
});
