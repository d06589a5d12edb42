import { beforeAll, expect, test } from 'vitest';
import { applyEdits } from '../../../language/index.js';
import { byRowId } from '../../../src/hosts/language-server/list/rows.js';
import type { Finding } from '../../../src/model/index.js';
import { FINDING_FIXES, ROWS, TEXT_ERRORS, TRIAL, type DesignRows, type FindingRow, type TrialResult } from '../../../src/protocol/list.js';
import type { RepairsResult } from '../../../src/protocol/repairs.js';
import { serverInProcess, useFakeTimers } from './in-process.js';

const uri = 'file:///list.arch';
const TEXT = `users u { rate: 10/s }
app_server api { time: constant(10ms) }
sql_database db
flow f { u -> api -> db }
expect mean(f) < 1ms
scenario dead { duration: 20s  at 5s: fail db for 5s  expect errors(f) < 1% }
`;

useFakeTimers();

let server: Awaited<ReturnType<typeof serverInProcess>>;
const rows = (): Promise<DesignRows | null> => server.connection.sendRequest(ROWS, { uri });
beforeAll(async () => {
  server = await serverInProcess({});
});

test('the rows have the verdicts of the solver, then those of the background, and none while the text has errors', async () => {
  await server.write(uri, TEXT);
  expect(await rows()).toMatchObject({
    expectations: [{ text: 'mean(f) < 1ms', state: 'fails' }],
    scenarios: [{ name: 'dead', expectations: [{ state: 'pending', value: null }] }],
    assumedStructure: [{ components: ['db'], text: 'is PostgreSQL with one machine' }, { components: ['api'] }],
  });
  (await server.afterPause(uri))?.run();
  // The database is down for a quarter of the run.
  expect((await rows())?.scenarios[0]?.expectations).toMatchObject([{ state: 'fails', value: expect.stringMatching(/^2\d/) as string }]);
  await server.write(uri, `${TEXT}cache {`);
  expect(await rows()).toBeNull();
});

test('a reminder keeps its id when it moves, and its fix has a price and removes its row', async () => {
  await server.write(uri, TEXT);
  const replica = async () => (await rows())?.findings.find(({ title }) => title.includes('no replica'));
  const finding = (await replica())?.id;
  const moved = `// A comment\n${TEXT}`;
  await server.write(uri, moved);
  const result = await server.connection.sendRequest<RepairsResult>(FINDING_FIXES, { uri, finding });
  const [fix] = result.ok ? result.repairs : [];
  expect(fix?.price).toMatch(/^\+\$\d/);
  await server.write(uri, applyEdits(moved, fix?.edit.changes?.[uri] ?? []));
  expect(await replica()).toBeUndefined();
});

test('a trial simulates an edit and an added scenario, and leaves the design as it is', async () => {
  await server.write(uri, TEXT);
  const edit = { changes: { [uri]: [{ range: { start: { line: 0, character: 16 }, end: { line: 0, character: 18 } }, newText: '40' }] } };
  const params = { uri, edit, scenario: 'calm', added: 'scenario calm { duration: 100s }', seed: 1, replications: 1, duration: null };
  const result = await server.connection.sendRequest<TrialResult>(TRIAL, params);
  expect(result.ok && result.results.flows.f?.throughput?.value).toBeCloseTo(40, -0.7);
  expect((await rows())?.scenarios.map(({ name }) => name)).toEqual(['dead']);
});

test('a pass that rests on an omitted fact has a question, whose answer has no price', async () => {
  server = await serverInProcess({});
  await server.write(
    uri,
    'users u { rate: 60/s }\napp_server api { replicas: 4  time: exponential(40ms)  cores: 1 }\nflow f { u -> api }\nexpect mean(f) < 70ms\n',
  );
  // The background tests the omitted facts.
  (await server.afterPause(uri))?.run();
  const questions = (await rows())?.findings.filter(({ type }) => type === 'question');
  expect(questions).toMatchObject([{ code: 'expectation/shared-queue' }]);
  const result = await server.connection.sendRequest<RepairsResult>(FINDING_FIXES, { uri, finding: questions?.[0]?.id });
  expect(result.ok && result.repairs[0]).toMatchObject({ title: expect.stringContaining('routing') as string, price: '' });
});

/** The text after the first fix of a row. */
async function fixed(text: string, finding: string | undefined): Promise<string> {
  const result = await server.connection.sendRequest<RepairsResult>(FINDING_FIXES, { uri, finding });
  return applyEdits(text, (result.ok && result.repairs[0]?.edit.changes?.[uri]) || []);
}

test('each entry of Problems has one row, and the fix of an overload removes its error', async () => {
  const text = `let unused = 1
users u { rate: 120/s }
app_server web { replicas: 2  cores: 1  time: 40ms }
external_service sms { time: 5ms }
flow f { u -> web -> sms }
expect p99(f) < 1s
`;
  await server.write(uri, text);
  const listed = (await rows())?.findings.filter(({ type }) => type !== 'reminder') ?? [];
  const problems = server.diagnostics(uri).filter(({ severity, code }) => severity !== 4 && code !== 'expectation/fails');
  expect(listed.map(({ code }) => code).sort()).toEqual(problems.map(({ code }) => String(code)).sort());
  const errors = listed.filter(({ isError }) => isError);
  expect(errors).toMatchObject([{ type: 'error', component: 'web', title: expect.stringContaining('240%') as string }]);
  await server.write(uri, await fixed(text, errors[0]?.id));
  expect((await rows())?.findings.filter(({ isError }) => isError)).toEqual([]);
});

test('each error of the text has a row with its quick fix, also beside an equal one', async () => {
  let text = 'users u { rate: 1/s }\napp_server a { replcas: 2 }\napp_server b { replcas: 2 }\nflow f { u -> a -> b -> orders: read }\n';
  for (const lines of [[2, 3, 4], [3, 4], [4]]) {
    await server.write(uri, text);
    const errors = await server.connection.sendRequest<FindingRow[]>(TEXT_ERRORS, { uri });
    expect(errors.map(({ line }) => line)).toEqual(lines);
    text = await fixed(text, errors[0]?.id);
  }
  await server.write(uri, text);
  expect(await rows()).not.toBeNull();
  await server.write(uri, `${text}cache {`);
  expect(await server.connection.sendRequest(TEXT_ERRORS, { uri })).toContainEqual(expect.objectContaining({ type: 'error', line: 6 }));
});

test('the example of each next step leads to the following one', async () => {
  const stepOf = async (text: string) => (await server.write(uri, text), (await rows())?.nextStep);
  const titles = [];
  for (let text = '', step = await stepOf(text); step; step = await stepOf((text += `${step.example}\n`))) titles.push(step.title);
  expect(titles).toEqual(['Add the first components', 'Add a flow', 'Add an expectation']);
  expect(await rows()).toMatchObject({ expectations: [{ state: 'holds' }] });
  expect(await stepOf('box a\n')).toMatchObject({ title: 'Add users with a load' });
  const sketch = 'users u\napp_server a\nu -> a\n';
  const step = await stepOf(sketch);
  expect(await stepOf(await fixed(sketch, step?.finding))).toMatchObject({ title: 'Add an expectation' });
});

test('a verdict and an excess that ask for one fact in different words have one row', () => {
  const answers = [{ title: '', changes: [{ change: 'set', component: 'web', property: 'time', value: '2ms' }] }];
  const figure = { fact: { component: 'web', property: 'time' } };
  const questions = [
    { text: 'How busy is web?', answers, figure },
    { text: 'How long does web work?', answers },
    { text: 'Is it public?', answers: [] },
  ];
  const rowsOf = byRowId(questions.map((question) => ({ severity: 'info', question }) as unknown as Finding));
  expect([...rowsOf.values()].map(({ question }) => question?.text)).toEqual(['How busy is web?', 'Is it public?']);
});
