import { describe, expect, test } from 'vitest';
import { remedyOf } from '../../../../src/features/fixes/record/report-views.js';
import type { Scorecard } from '../../../../src/features/risks/scorecard/card.js';
import { scorecardText } from '../../../../src/features/risks/scorecard/print.js';
import { RISK_SECTIONS } from '../../../../src/features/risks/scorecard/rows/ranked-risk.js';
import { reportView } from '../../../../src/features/risks/scorecard/view/index.js';
import { foldedText } from '../../../../src/features/risks/scorecard/view/short-table.js';
import { firstFixRows, fixLines, sectionLines } from '../../../../src/features/risks/scorecard/view/short-text.js';
import { design } from '../../../catalogue/kinds/design.js';
import { expectationResult, testedFix, weakness } from '../../../support/constructed.js';
import { rankedCard, tableOf, type CellOutcome } from './ranked-card.js';

const names = (stem: string, count: number): string[] => Array.from({ length: count }, (_, at) => `${stem}_${at}`);
const [SERVERS, FLOWS] = [names('service', 24), names('request_type', 12)];
const architecture = await design(`users u { rate: 12/s }
  ${SERVERS.map((name, at) => `app_server ${name} { replicas: 2  concurrency: 1  time: ${at === 0 ? '3s' : '1ms'} }`).join('\n')}
  ${FLOWS.map((name, at) => `flow ${name} { u -> ${SERVERS[at]} -> ${SERVERS[at + 12]} }`).join('\n')}`);
const cardOf = (rows: Record<string, CellOutcome[]>, flows = ['f', 'g'], fields: Partial<Scorecard> = {}): Scorecard =>
  rankedCard(architecture, { table: tableOf(flows, rows), ...fields });
const textOf = (card: Scorecard): string => sectionLines(card).join('\n');

function wholeText(card: Scorecard, title: string, remarks: readonly string[] = []): string[] {
  const rows = firstFixRows(card);
  const fix = { ...remedyOf(testedFix({ title })), remarks, isTested: true } as const;
  const fixed = { ...card, risks: card.risks.map((row) => (rows.some((each) => each.row === row) ? { ...row, fix } : row)) };
  return [...sectionLines(card), ...fixLines(fixed, rows, sectionLines(card))];
}

test('an edit that fixes two rows is printed and priced once', () => {
  const card = cardOf({ 'machine/service_0': [null, 'ok'], 'machine/service_1': ['ok', null] });
  const rows = firstFixRows(card).slice(0, 2);
  const [first, second] = rows.map(({ number }) => number);
  const start = { line: 0, character: 0 };
  const fixesWith = (texts: string[], before: string[] = []): string[] => {
    const risks = card.risks.map((row) => {
      const newText = texts[rows.findIndex((each) => each.row === row)];
      const fix = { ...remedyOf(testedFix({ title: newText })), price: 70, replacements: [{ range: { start, end: start }, newText }] };
      return { ...row, fix: { ...fix, outcome: 'less downtime', isTested: true as const } };
    });
    return fixLines({ ...card, risks }, rows, before).slice(0, 2);
  };
  const priced = `Fix ${first}: One (less downtime; +$70/mo).`;
  expect(fixesWith(['One', 'One'])).toEqual([priced, `Fix ${second}: The same edit as fix ${first} (less downtime).`]);
  expect(fixesWith(['One', 'Other'])).toEqual([priced, `Fix ${second}: Other (less downtime; +$70/mo).`]);
  const long = 'A long title. '.repeat(20);
  const full = Array<string>(38).fill('line');
  expect(fixesWith([long, long], full)).toEqual([expect.stringMatching(`^--fix prints the fix of rows ${first}\\D+${second}\\.$`)]);
});

describe('a design with many problems', () => {
  const cellsOf = (at: number): CellOutcome[] => FLOWS.map((_, flow) => (flow === at % 12 ? (at < 16 ? null : 5 + at) : 'ok'));
  const rows = Object.fromEntries(['machine', 'hang'].flatMap((type) => SERVERS.map((name, at) => [`${type}/${name}`, cellsOf(at)])));
  const text = `A hang fills the thread pool, which stops ${'a flow that does not need it, '.repeat(4)}and more.`;
  const fields = {
    expectations: FLOWS.flatMap((name) =>
      [false, null].map((passed) => expectationResult({ text: `p99(${name}) < 1s`, passed, reason: name })),
    ),
    weaknesses: SERVERS.map((component) =>
      weakness({
        id: component,
        harm: 'spreads',
        component,
        text: `${text} ${component}.`,
        trials: [`hang/${component}`],
        scenario: 'scenario s {}',
      }),
    ),
  };
  const card = cardOf(rows, FLOWS, fields);

  test.each([1, 3, 12])('fits 40 lines of 100 columns with fixes of %i edits', (edits) => {
    const lines = wholeText(card, names('Set `replicas: 3` on service', edits).join(', and '), ['only if the data can be split']);
    expect(lines.length).toBeLessThanOrEqual(40);
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(100);
    expect(lines.join(' ')).toMatch(edits === 12 ? /--fix prints the fix of rows/ : /Fix \d+: .*(?:only if|has 1\s+caution)/);
  });

  test('has every section, and counts what it leaves out', () => {
    const short = textOf(card);
    expect(short).toMatch(
      /\nWithout a fault\n.*more rows of this section.*\nFaults.*\nSpreads or does not end \(\d of 24\).*\nQuestions \(\d of 12\)/s,
    );
    for (const name of SERVERS.slice(0, 16))
      expect(short.split('Recovered within')[0]).toMatch(new RegExp(`machine lost.*${name}\\b`, 's'));
    expect(short.replaceAll(/\s+/g, ' ')).toContain('Recovered within 28s: 8 faults.');
  });

  test('shows the harm of a flow without a column', () => {
    const rowsOfTable = sectionLines(card).filter((line) => line.includes('machine lost: '));
    expect(textOf(card)).toMatch(/ \d+ more$/m);
    for (const line of rowsOfTable) expect(line).toMatch(/down|1 harmed/);
  });

  test('starts with the lines of each earlier card', () => {
    const whole = sectionLines(card);
    const solved = sectionLines(rankedCard(architecture, { pending: RISK_SECTIONS }));
    const simulated = sectionLines(rankedCard(architecture, { expectations: fields.expectations, pending: RISK_SECTIONS.slice(1) }));
    expect(solved.join('\n')).toContain('service_0');
    expect(simulated.length).toBeGreaterThan(solved.length);
    for (const start of [solved, simulated]) expect(whole.slice(0, start.length)).toEqual(start);
  });

  test('has all rows among the details', () => {
    const details = scorecardText(card, String);
    for (const name of SERVERS) expect(details).toMatch(new RegExp(`machine lost: ${name} .*and more\\. ${name}\\.`, 's'));
  });
});

test('equal rows share a line, and those without harm are one sentence', () => {
  const lost = { 'machine/service_1': [null], 'machine/service_2': [60, 60], 'machine/service_3': [null] };
  const text = textOf(cardOf({ ...lost, 'machine/service_4': [], 'flush/service_5': [], 'machine/service_6': ['not-measured'] }));
  expect(text.split('\n').filter((line) => line.includes('lost: '))).toEqual([
    expect.stringMatching(/^ +2-3 +machine lost: service_1, service_3 +down +ok$/),
    expect.stringMatching(/^ +4 +machine lost: service_2 +down 1m +down 1m$/),
  ]);
  expect(text.replaceAll(/\s+/g, ' ')).toMatch(/Not measured for \w+: machine lost \(service_6\)\. All flows ok: /);
});

test('a hang has a row only when it harms another flow, and no line says so', () => {
  const rows = { 'hang/service_1': [60], 'hang/service_2': [60, { seconds: 60, spreads: true as const }] };
  expect(textOf(cardOf(rows)).match(/hang for 1m: \w+/g)).toEqual(['hang for 1m: service_2']);
  expect(textOf(cardOf(rows, undefined, { weaknesses: [weakness({ trials: ['hang/service_2'] })] }))).not.toContain('hang for 1m:');
});

test('the fixes are those of the first row of each section, and a failover comes last', () => {
  const card = cardOf({ 'machine/service_1': [5], 'machine/service_2': [null], 'machine/service_3': [9] });
  expect(firstFixRows(card).map(({ row }) => row.component)).toEqual(['service_0', 'service_2', 'service_3']);
  expect(fixLines(card, firstFixRows(card), [])).toEqual(['--fix searches further for rows 1, 2 and 3.']);
});

test('a printed hang leaves no gap in the numbers', () => {
  const rows = { 'machine/service_1': [null], 'hang/service_1': [60], 'hang/service_2': [60, { seconds: 60, spreads: true as const }] };
  const text = textOf(cardOf(rows, undefined, { weaknesses: [weakness({ trials: ['hang/service_1'] })] }));
  expect(text.match(/^ +\d+(?= {2})/gm)?.map(Number)).toEqual([1, 2, 3, 4]);
});

test('lasting faults without room have their names', () => {
  const rows = Object.fromEntries(SERVERS.map((name, at) => [`machine/${name}`, [null, 5 + at]]));
  const table = reportView(cardOf(rows)).sections.find(({ id }) => id === 'faults')!.table!;
  expect(foldedText(table, [], 0)).toMatch(/^Lasting harm too: machine lost \((?:`service_\d+`(?:, )?){4}\) and 20 more\.$/);
});

test('a flow that fills a resource below 2.5 times its load has a note', () => {
  const textWith = (factor: number): string => {
    const { flows, rows } = tableOf(['f'], { 'surge/f': [20] });
    const fills = { component: 'service_1', resource: 'the hot row of service_1', factor };
    return textOf(rankedCard(architecture, { table: { flows, rows: rows.map((row) => ({ ...row, fills })) } }));
  };
  expect(textWith(1.92)).toContain('f fills the hot row of service_1 at 1.9× its load.');
  expect(textWith(4)).not.toContain('hot row');
});

test('the first limit has a note when a line names a later one', () => {
  const { flows, rows } = tableOf(['f', 'g'], { 'surge/f': [20], 'surge/g': [20, 20] });
  const textWith = (...factors: number[]): string => {
    const filling = rows.map((row, at) => ({ ...row, fills: { component: 'service_1', resource: `pool ${at}`, factor: factors[at] } }));
    return textOf(rankedCard(architecture, { table: { flows, rows: filling }, weaknesses: [weakness({ trials: ['surge/g'] })] }));
  };
  expect(textWith(3.3, 9)).toContain('f fills pool 0 at 3.3× its load.');
  expect(textWith(9, 3.3)).not.toContain('its load.');
});

test('a note explains each mark of a guess', async () => {
  const hasty = await design(
    'users u { rate: 1/s }  app_server a  app_server b  app_server c { replicas: 1 }  flow f { u -> a -> b -> c }',
  );
  const assumedStructure = [{ components: ['a', 'b'], text: 'have one machine each', properties: ['replicas'] }];
  const table = tableOf(['f'], { 'machine/a': [null], 'machine/b': [null], 'machine/c': [null] });
  expect(textOf(rankedCard(hasty, { table, assumedStructure }))).toContain(
    '? in rows 1 and 2: The design does not state the number of machines.',
  );
});

test('a fix that only helps is printed with its cautions, or not at all', () => {
  const card = cardOf({ 'machine/service_1': [null] });
  const fix = { ...remedyOf(testedFix({ effect: 'helps' })), remarks: names('a long caution', 12), isTested: true } as const;
  const fixed = { ...card, risks: card.risks.map((row) => ({ ...row, fix })) };
  expect(fixLines(fixed, firstFixRows(card).slice(0, 1), names('line', 38))).toEqual(['--fix prints the fix of row 1.']);
});
