// A harm or a pass that rests on a value marked `assumed` is no fact.
import { describe, expect, test } from 'vitest';
import { solve } from '../../../../src/api/solve.js';
import { withoutAssumedVerdicts } from '../../../../src/features/risks/scorecard/assumed.js';
import { survives } from '../../../../src/features/risks/scorecard/wording.js';
import { withWeaknesses } from '../../../../src/features/risks/scorecard/with-weaknesses.js';
import { verdictOf } from '../../../../src/features/report/verdict.js';
import type { Scorecard } from '../../../../src/features/risks/scorecard/card.js';
import { reportView } from '../../../../src/features/risks/scorecard/view/index.js';
import { sectionLines } from '../../../../src/features/risks/scorecard/view/short-text.js';
import { design } from '../../../catalogue/kinds/design.js';
import { faultTrial, weakness } from '../../../support/constructed.js';
import { budget, rankedCard, risk, tableOf, type CellOutcome } from './ranked-card.js';

const QUESTION = 'Do the assumptions hold (`rate` of u)?';
const MARK = 'That rests on assumptions (`rate` of u)';
/** Each replica serves 100 requests a second. */
const service = (rate: string, more = ''): string => `users u { rate: ${rate} }
  app_server api { replicas: 2  cores: 2  time: 20ms }  flow f { u -> api } ${more}`;

const cardOf = async (text: string, rows: Record<string, CellOutcome[]>, fields?: Partial<Scorecard>): Promise<Scorecard> =>
  rankedCard(await design(text), { table: tableOf(['f'], rows), ...fields });
const rowOf = ({ risks }: Scorecard, id: string) => risks.find((row) => row.id === id);
const cellsOf = (card: Scorecard): Record<string, string> => {
  const { rows, unharmed } = reportView(card).sections.find(({ id }) => id === 'faults')!.table!;
  return Object.fromEntries([...rows, ...unharmed].map(({ trial, cells }) => [trial.id, cells[0].text]));
};

describe('a lost machine', () => {
  test('is a question when it overloads the others at an assumed rate', async () => {
    const card = await cardOf(service('assumed 150/s'), { 'machine/api': [null] });
    expect(card.risks.filter(({ section }) => section !== 'advice')).toMatchObject([
      { id: 'machine/api', section: 'questions', statement: `${QUESTION} If so, a lost machine of \`api\` stops \`f\`` },
    ]);
    expect(cellsOf(card)).toEqual({ 'machine/api': 'down?' });
  });

  test.each([
    ['at a stated rate', service('150/s')],
    ['beside an assumed price', service('150/s').replace('cores: 2', 'cores: 2  cost: assumed $9/mo')],
    ['beside an assumed limit', service('150/s', 'expect p99(f) < assumed 1s')],
    ['beside an unconnected assumption', service('150/s', 'users v { rate: assumed 1/s }  app_server b  flow g { v -> b }')],
    ['when it is the only one', service('assumed 10/s').replace('replicas: 2', 'replicas: 1')],
  ])('is a fact %s', async (_, text) => {
    const card = await cardOf(text, { 'machine/api': [null] });
    expect([rowOf(card, 'machine/api')?.section, cellsOf(card)]).toEqual(['faults', { 'machine/api': 'down' }]);
  });
});

test('the harm that needs a load has a mark, and that of a failover or a hang has none', async () => {
  const text = `users u { rate: assumed 10/s }  app_server api { replicas: 2  time: 1ms }  cache c { replicas: 2 }
    sql_database db { replication_factor: 2 }  external_service pay  flow f { u -> api -> c  api -> db: read  api -> pay }`;
  const rows = {
    'machine/db': [60],
    'machine/api': [null],
    'hang/db': [60],
    'hang/pay': [{ seconds: 60, spreads: true }],
    'flush/c': [30],
  };
  expect(cellsOf(await cardOf(text, rows as Record<string, CellOutcome[]>))).toEqual({
    'machine/db': 'down 1m',
    'machine/api': 'down?',
    'hang/db': 'down 1m',
    'hang/pay': 'down 1m?',
    'flush/c': 'down 30s?',
  });
});

describe('an assumed structure', () => {
  const USERS = 'users u { rate: 10/s }';
  const CACHED = 'app_server api { replicas: 2 }  cache c { hit_ratio: % 95% }  sql_database db { replication_factor: 2 }';
  /** The design, with `%` before the value, then the trial, its cell and the assumption. */
  const CASES: [string, string, CellOutcome, string][] = [
    ['region r "us-east-1"  app_server api { in: r  replicas: % 1 }  flow f { u -> api }', 'zone/r/1', null, '`replicas` of api'],
    [
      'app_server api { replicas: 2 }  app_server old { replicas: 1 }  flow f { u -> api\n % api -> old }',
      'machine/old',
      null,
      'the call api -> old',
    ],
    [
      'sql_database db { replication_factor: 2  failover: % { detect: 5m } }  flow f { u -> db: read }',
      'machine/db',
      330,
      '`failover` of db',
    ],
    [`${CACHED}  flow f { u -> api -> c: read on miss -> db: read }`, 'machine/db', { seconds: 60, share: 0.05 }, '`hit_ratio` of c'],
  ];
  const rowWith = async (word: string, text: string, id: string, fields: Partial<Scorecard>) =>
    rowOf(rankedCard(await design(`${USERS}  ${text.replace(' % ', ` ${word} `)}`), fields), id)!;

  test.each(CASES)('marks its trial: %s', async (text, id, cell, name) => {
    const fields = { table: tableOf(['f'], { [id]: [cell] }) };
    expect((await rowWith('assumed', text, id, fields)).guess).toBe(`That rests on assumptions (${name})`);
    expect((await rowWith('', text, id, fields)).guess).toBeUndefined();
  });

  const losing = { ...faultTrial('db.primary', true), losses: [{ component: 'db', lostWrites: { value: 38 } as never }] };
  const provider = { ...risk('provider', 'pay', 5256), frequency: 'stated' } as const;
  test.each<[string, string, Partial<Scorecard>, string]>([
    [
      'sql_database db { replication_factor: 2  acks: % 1 }  flow f { u -> db: write }',
      'data/lost_writes/db',
      { faults: [losing] },
      'data',
    ],
    ['external_service pay { availability: % 99% }  flow f { u -> pay }', 'provider/pay', { errorBudget: [budget([provider])] }, 'faults'],
    [
      'dataset d { size: 50GB  growth: % 200MB/d }  sql_database db { holds: d  storage: 100GB }  flow f { u -> db: read }',
      'full-storage/db',
      {},
      'faultless',
    ],
  ])('makes its harm a question: %s', async (text, id, fields, section) => {
    expect(await rowWith('assumed', text, id, fields)).toMatchObject({
      section: 'questions',
      statement: expect.not.stringContaining('stated'),
    });
    expect((await rowWith('', text, id, fields)).section).toBe(section);
  });
});

test.each([
  ['an overload at an assumed rate', service('assumed 150/s'), null],
  ['an overload at a stated rate', service('150/s'), false],
  ['the only machine at an assumed rate', service('assumed 10/s').replace('replicas: 2', 'replicas: 1'), false],
])('the grade of a failed trial agrees with its row: %s', async (_, text, survived) => {
  const architecture = await design(text);
  const trial = { ...faultTrial('api.replica(1)', false), component: 'api' };
  expect(survives(withoutAssumedVerdicts(trial, architecture, solve(architecture).results))).toBe(survived);
});

test('a weakness gives no grade to an aspect that assumptions leave unrated', () => {
  const lines = [{ aspect: 'scalability', verdict: verdictOf('unrated', 'not known', ''), figures: [], heldBackBy: [] } as const];
  const card = { anomalies: [], lines, scenarios: [{ name: 'busy', passed: null, expectations: [], file: '', line: 1 }] };
  const found = { weaknesses: [weakness({ mechanism: 'peak-overload', harm: 'overload' })] } as never;
  expect([true, false].map((isAssumed) => withWeaknesses(card, found, isAssumed).lines[0].verdict.grade)).toEqual(['unrated', 'warning']);
});

test('a shortened spread still names its assumption', async () => {
  const text = `${'The pool of `api` is full for a long time, and all of its flows wait. '.repeat(5)}That is all.`;
  const spread = weakness({ id: 'spread/api/pay', mechanism: 'spread', harm: 'spreads', component: 'api', trials: ['hang/api'], text });
  const card = await cardOf(service('assumed 10/s'), { 'hang/api': [60] }, { weaknesses: [spread] });
  expect(rowOf(card, 'weakness/spread/api/pay')?.statement).toMatch(new RegExp(`${RegExp.escape(MARK)}\\.$`));
  expect(reportView(card).headline.text).toBe('The design may let harm spread or last.');
  expect(sectionLines(card).join(' ').replaceAll(/\s+/g, ' ')).toContain('flows wait. That rests on assumptions (rate of u).');
});

test('errors without a fault are a question at an assumed rate, and a failure at a stated one', async () => {
  const errorBudget = [budget([{ ...risk('steady', 'f', 262_800), component: 'api', why: '50% of the requests get no answer' }])];
  const assumed = await cardOf(service('assumed 400/s'), {}, { errorBudget });
  expect(rowOf(assumed, 'steady/f')).toMatchObject({
    section: 'questions',
    statement: `${QUESTION} They lead to this result. 50% of the requests get no answer.`,
  });
  expect(reportView(assumed).headline.grade).toBe('unrated');
  expect(reportView(await cardOf(service('400/s'), {}, { errorBudget })).headline.text).toBe(
    'The design fails without a fault and misses its availability.',
  );
});

test.each([
  ['assumed 10/s', /^`f` may miss its objective, .* That rests on assumptions\./, 'unrated'],
  ['10/s', /^`f` misses its objective, (?!.*assumptions)/, 'bad'],
])('the year at a rate of %s agrees with the verdict of its objective', async (rate, text, grade) => {
  const written = service(rate, 'expect yearly_availability(f) >= 99.9%');
  const { expectations } = solve(await design(written)).results;
  const view = reportView(await cardOf(written, {}, { expectations, errorBudget: [budget([risk('machine', 'api', 5000)])] }));
  expect([view.sections.find(({ id }) => id === 'faults')?.notes, view.headline.grade]).toEqual([[expect.stringMatching(text)], grade]);
});

test('no trial is passed on an assumption', async () => {
  const assumed = await cardOf(service('assumed 10/s'), { 'machine/api': ['ok'] });
  expect([cellsOf(assumed), reportView(assumed).headline]).toEqual([
    { 'machine/api': 'ok?' },
    { grade: 'unrated', text: 'The result depends on 1 open question.' },
  ]);
  const stated = await cardOf(service('10/s'), { 'machine/api': ['ok'] });
  expect([cellsOf(stated), reportView(stated).headline.grade]).toEqual([{ 'machine/api': 'ok' }, 'good']);
});
