import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { applyEdits } from '../../../language/index.js';
import { ANSWER } from '../../../src/protocol/answers.js';
import { CHOOSE_ENVIRONMENT } from '../../../src/protocol/environments.js';
import { FINDING_FIXES, ROWS, type DesignRows } from '../../../src/protocol/list.js';
import type { RepairsResult } from '../../../src/protocol/repairs.js';
import { serverInProcess, useFakeTimers } from './in-process.js';

const folder = mkdtempSync(path.join(tmpdir(), 'answers-'));
const [uri, part] = ['main.arch', 'part.arch'].map((name) => pathToFileURL(path.join(folder, name)).href) as [string, string];
const WEB = 'app_server web { workload: api_call  cores: 1 }\n';
const REST = 'users u { rate: 20/s }\nflow f { u -> web }\nexpect mean(f) < 60ms\n';
const fact = { component: 'web', property: 'time' };

useFakeTimers();

let server: Awaited<ReturnType<typeof serverInProcess>>;
beforeAll(async () => {
  server = await serverInProcess({});
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function answered(text: string, answer: string, file = uri): Promise<string> {
  const result = await server.connection.sendRequest<RepairsResult>(ANSWER, { uri, fact, answer });
  return result.ok ? applyEdits(text, result.repairs[0]?.edit.changes?.[file] ?? []) : result.error;
}

test('a question has a field with its threshold, and an answer removes its row', async () => {
  const questions = async () =>
    (await server.connection.sendRequest<DesignRows>(ROWS, { uri })).findings.filter(({ field }) => field?.fact.property === 'time');
  await server.write(uri, WEB + REST);
  (await server.afterPause(uri))?.run();
  const threshold = expect.stringMatching(/^holds up to 2\dms$/) as string;
  expect(await questions()).toMatchObject([
    { field: { fact, threshold, examples: expect.arrayContaining(['21ms', '40% CPU at 150/s']) as string[] } },
  ]);
  expect(await answered(WEB + REST, 'slow')).toBe('`slow` is not a known word.');
  const after = await answered(WEB + REST, '12 ms');
  expect(after).toBe(`app_server web { cores: 1  time: 12ms }\n${REST}`);
  await server.write(uri, after);
  expect(await questions()).toEqual([]);
});

test('an answer edits the imported file that declares the component', async () => {
  writeFileSync(new URL(part), WEB);
  await server.write(uri, `import "./part.arch"\n${REST}`);
  expect(await answered(WEB, '12ms', part)).toBe('app_server web { cores: 1  time: 12ms }\n');
});

test.each([
  [
    'in an environment leaves the base design as it is',
    'staging',
    'web { cores: 2 }',
    WEB,
    'web { cores: 2  time: 12ms  without workload }',
  ],
  ['in an environment replaces its `workload`', 'staging', 'web { workload: page }', WEB, 'web { without workload  time: 12ms }'],
  [
    'keeps the `workload` of an environment in effect',
    null,
    'web { workload: page }',
    'app_server web { cores: 1  time: 12ms }\n',
    'web { workload: page  without time }',
  ],
  [
    'leaves no `without` of a removed `workload`',
    null,
    'web { without workload }',
    'app_server web { cores: 1  time: 12ms }\n',
    'web { without time }',
  ],
])('an answer %s', async (_, environment, override, base, changed) => {
  const text = `${WEB}${REST}environment staging { ${override} }\n`;
  await server.write(uri, text);
  await server.connection.sendRequest(CHOOSE_ENVIRONMENT, { environment });
  expect(await answered(text, '12ms')).toBe(`${base}${REST}environment staging { ${changed} }\n`);
});

test('the values that snippets leave open are questions, and their answers decide the verdicts', async () => {
  let text = `users u { rate: assumed 20/s }
cdn edge
app_server api { time: constant(5ms)  cores: 1 }
external_service pay
flow f { u -> edge -> api -> pay }
expect mean(f) < 2s
expect availability(f) > 99%
`;
  const rows = async (): Promise<DesignRows> => {
    await server.write(uri, text);
    return server.connection.sendRequest<DesignRows>(ROWS, { uri });
  };
  const questions = (await rows()).findings.filter(({ type }) => type === 'question');
  const typed: Record<string, string> = {
    'How many requests do u send?': '2,000,000 per day',
    'How long does pay take to answer?': '300',
    'What share of the time is pay available?': '99,95',
  };
  expect(questions.map(({ title }) => title).sort()).toEqual(
    ['Are the responses behind edge the same for all users?', ...Object.keys(typed)].sort(),
  );
  for (const { id, title, field } of questions) {
    const result = await server.connection.sendRequest<RepairsResult>(field ? ANSWER : FINDING_FIXES, {
      uri,
      finding: id,
      fact: field?.fact,
      answer: typed[title],
    });
    if (!result.ok) throw new Error(result.error);
    text = applyEdits(text, result.repairs[0]?.edit.changes?.[uri] ?? []);
    await rows();
  }
  for (const part of ['{ rate: 2000000/d }', 'pay { time: 300ms  availability: 99.95% }', 'u -> edge: read']) expect(text).toContain(part);
  const after = await rows();
  expect(after.findings.filter(({ type }) => type === 'question')).toEqual([]);
  expect(after.expectations.map(({ state }) => state)).not.toContain('not known');
});

test('the question for the timeout of users has a field', async () => {
  server = await serverInProcess({});
  await server.write(
    uri,
    'users u { rate: 1/s }\nexternal_service e { time: 5s  availability: 100% }\nflow f { u -> e }\nexpect errors(f) < 1%\n',
  );
  (await server.afterPause(uri))?.run();
  const { findings } = await server.connection.sendRequest<DesignRows>(ROWS, { uri });
  expect(findings.flatMap(({ field }) => field?.fact ?? [])).toEqual([{ component: 'u', property: 'timeout' }]);
});

test('each provider gets its question, although their reminders share a row', async () => {
  await server.write(
    uri,
    'users u { rate: 1/s }\napp_server a\nexternal_service mail\nexternal_service push\nflow f { u -> a  a -> mail  a -> push }\nexpect mean(f) < 2s\n',
  );
  const { findings } = await server.connection.sendRequest<DesignRows>(ROWS, { uri });
  expect(findings.flatMap(({ field }) => field?.fact ?? [])).toEqual(
    ['mail', 'push'].map((component) => ({ component, property: 'time' })),
  );
});

const BANK = 'users u { rate: 1/s }\napp_server web\nflow f { u -> web -> bank { timeout: 1s } }\n';
const BUDGET = 'expect cost() < $500/mo\n';

test.each([
  ['', '0.002', 'time: 5ms  price: $0.002 per request'],
  ['', '$3 / million', 'time: 5ms  price: $3 per million'],
  ['  price: assumed $0.01 per request', '$0.10 per thousand', 'time: 5ms  price: $0.10 per thousand'],
  ['  price: assumed $0.01 per request', '$49/mo', 'time: 5ms  subscription: $49/mo'],
])('a budget asks for the price of a provider with "%s", and takes %s', async (price, answer, written) => {
  const own = `file:///price-${answer.replaceAll(/\W/g, '')}/main.arch`;
  const assumed = 'app_server a { time: assumed 1ms }  app_server b { time: assumed 1ms }  app_server c { time: assumed 1ms }\n';
  const design = (properties: string): string => `external_service bank { ${properties} }\n${assumed}${BANK}`;
  const asked = async (text: string) => {
    await server.write(own, text);
    const { findings } = await server.connection.sendRequest<DesignRows>(ROWS, { uri: own });
    return findings.filter(({ field }) => field?.fact.property === 'price').map(({ title }) => title);
  };
  expect(await asked(design(`time: 5ms${price}`))).toEqual([]);
  const text = design(`time: 5ms${price}`) + BUDGET;
  expect(await asked(text)).toEqual(['What does bank charge?']);
  const result = await server.connection.sendRequest<RepairsResult>(ANSWER, {
    uri: own,
    fact: { component: 'bank', property: 'price' },
    answer,
  });
  const after = result.ok ? applyEdits(text, result.repairs[0]?.edit.changes?.[own] ?? []) : result.error;
  expect(after).toBe(design(written) + BUDGET);
  expect(await asked(after)).toEqual([]);
});
