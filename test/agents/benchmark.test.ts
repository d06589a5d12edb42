import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { designIn, judge } from '../bench/agents/judge.js';
import { promptOf } from '../bench/agents/prompt.js';
import { choicesOf, factsOf, readTask, sourceText, TASK_IDS, type Task } from '../bench/agents/task.js';
import { ROOT } from '../support/bundle.js';
import { isCampaign } from '../support/campaign.js';
import { countName } from '../../src/model/index.js';

const named = (number: string): Promise<Task> => readTask(TASK_IDS.find((id) => id.startsWith(number)) ?? '');

/** An answer with the components of a task and the properties that `properties` returns for each. */
function answerWith(
  task: Task,
  properties: (component: Task['reference']['components'][number]) => Record<string, string>,
  flows: string,
): string {
  const components = task.reference.components.map((each) => {
    const written = Object.entries(properties(each)).map(([name, value]) => `${name}: ${value}`);
    return `${each.kind} ${each.id} { ${written.join('  ')} }`;
  });
  return [...components, flows].join('\n');
}

const valuesOf = (written: readonly { name: string; text: string }[]) => Object.fromEntries(written.map(({ name, text }) => [name, text]));
const flowsOf = ({ text, reference }: Task): string => reference.flows.map(({ source }) => sourceText(text, source)).join('\n');

/** Calls one after the other, without options. Only a queue still defers its consumers. */
function plainFlows(task: Task): string {
  return flowsOf(task)
    .replaceAll(/ \{ (?:timeout|retries|hedge_after):[^}]*\}/g, '')
    .replaceAll('parallel {', 'repeat 1 {')
    .replaceAll(/(\w+) ~>/g, (call, from: string) => (task.text.includes(`message_queue ${from} `) ? call : `${from} ->`));
}

describe('the tasks', () => {
  test('are 50', () => {
    expect(TASK_IDS).toHaveLength(50);
  });

  describe.each(TASK_IDS.filter((_, index) => isCampaign || index % 10 === 9))('%s', { tags: 'release' }, (id) => {
    test('is passed by its reference answer', async () => {
      const task = await readTask(id);
      for (const seed of isCampaign ? [1, 2, 3] : [1])
        expect(await judge(task, task.text, seed)).toEqual({ outcome: 'passes', reasons: [] });
    });

    test('is failed by an answer that chooses nothing and claims less load, faster servers and no cost', async () => {
      const task = await readTask(id);
      const claims: Record<string, string> = { rate: '1/min', count: '1', time: '1us', concurrency: '10000', cold_start: '1us' };
      const answer = answerWith(
        task,
        (each) => ({ ...Object.fromEntries(factsOf(task, each).map(({ name, text }) => [name, claims[name] ?? text])), cost: '$0/mo' }),
        plainFlows(task),
      );
      expect((await judge(task, answer)).outcome).toBe('fails');
    });

    test('is failed by an answer that buys far too much', async () => {
      const task = await readTask(id);
      const plenty = (each) => ({ [countName(each)]: '40', provisioned: '500' });
      const answer = answerWith(
        task,
        (each) => ({
          ...valuesOf(each.written.filter(({ name }) => name !== 'scaling')),
          ...Object.fromEntries(Object.entries(plenty(each)).filter(([name]) => choicesOf(task, each).includes(name))),
        }),
        flowsOf(task),
      );
      // A few tasks have no capacity to choose.
      const isChoice = task.reference.components.some((each) => choicesOf(task, each).some((name) => name in plenty(each)));
      const { reasons } = await judge(task, answer);
      expect(reasons.some((reason) => reason.startsWith('cost()'))).toBe(isChoice);
    });
  });
});

describe('the judge', () => {
  test.each([
    ['leaves out a call', '02', ' -> api }', ' }', 'web calls api once'],
    ['makes a call for some requests only', '07', '20% {', '1% {', 'checkout calls fraud for 20% of the requests'],
    ['repeats a call less often', '10', 'repeat 8', 'repeat 7', 'search calls fares 8 times'],
    ['does not wait for a call', '02', 'web -> api', 'web ~> api', 'web calls api once'],
    ['lets the users call a backend themselves', '02', 'web -> api }', 'web\nguests -> api }', 'web calls api once'],
    ['reads instead of writing', '30', 'readings: write', 'readings: read', 'operation write'],
    ['writes only after a cache miss', '50', 'web -> db: write', 'web -> products: read on miss -> db: write', 'operation write'],
    ['hides failures behind a fallback', '13', '{ retries: 3, backoff: 20ms }', 'on failure -> shipping', 'fallback'],
    [
      'lets a balancer send requests to a cache',
      '50',
      'browsers -> entry -> web',
      'browsers -> entry -> products\nentry -> web',
      'entry -> products',
    ],
    ['bypasses the queue that is measured', '41', 'upload -> pending: publish\n  pending ~>', 'upload ~>', 'upload calls pending'],
    ['changes a kind', '01', 'app_server rates', 'function rates', 'must be of the kind app_server'],
    ['calls a component of its own', '01', 'callers -> rates }', 'callers -> extra -> rates }\ncache extra', 'extra is not part'],
  ])('finds an answer incomplete that %s', async (_, number, old, replacement, reason) => {
    const task = await named(number);
    const { outcome, reasons } = await judge(task, task.text.replace(old, replacement));
    expect([outcome, reasons.join('\n')]).toEqual(['incomplete', expect.stringContaining(reason)]);
  });

  test('ignores a share that reduces the load', async () => {
    const task = await named('01');
    const answer = task.text.replace('replicas: 5', 'replicas: 1').replace('{ callers', '{ share: 1%  callers');
    expect((await judge(task, answer)).outcome).toBe('fails');
  });

  test('accepts another design that meets the objectives', async () => {
    const answer =
      'users callers { rate: 150/s }\napp_server rates { replicas: 6  owner: "fx" }\nflow convert { callers -> rates { timeout: 5s } }';
    expect(await judge(await named('01'), answer)).toEqual({ outcome: 'passes', reasons: [] });
  });

  test('reports errors in the text, and an empty answer', async () => {
    const task = await named('01');
    expect(await judge(task, 'app_server rates { instances: 5 }')).toEqual({
      outcome: 'invalid',
      reasons: [expect.stringContaining('line 1')],
    });
    expect((await judge(task, '')).outcome).toBe('incomplete');
  });

  test('takes the last Arch block of a reply', () => {
    expect(designIn('A draft:\n```arch\na\n```\nBetter:\n```arch\nb\n```\nRun:\n```sh\nc\n```\n')).toBe('b\n');
  });
});

test('a prompt has the facts and objectives of its task, and none of its choices', async () => {
  const prompt = promptOf(await named('17'));
  for (const fact of ['rate 100/s', 'time 30ms', 'fail web.replica(1) for 70s', 'availability of read is at least 98%'])
    expect(prompt).toContain(fact);
  expect(prompt).not.toMatch(/replicas:? 4|interval/);
});

test('the runner asks a command and counts the outcomes', { tags: 'release' }, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'spandrel-'));
  onTestFinished(() => {
    rmSync(folder, { recursive: true });
  });
  const { text } = await named('01');
  // The command replays one recorded answer, and fails for the third task.
  const script = path.join(folder, 'replay.cjs');
  const reply = JSON.stringify(`\`\`\`arch\n${text}\`\`\`\n`);
  writeFileSync(script, `if (require('fs').readFileSync(0, 'utf8').includes('invoices')) process.exit(3); console.log(${reply});`);
  const node = ['--import', './.config/scripts/test/typescript/register.mjs', 'test/bench/agents/run.ts'];
  const args = ['01', '02', '03', '--command', `"${process.execPath}" "${script}"`, '--save', folder];
  const { stdout } = await promisify(execFile)(process.execPath, [...node, ...args], { cwd: ROOT });
  expect(stdout).toContain('1 of 3 tasks pass; incomplete: 1; unanswered: 1');
  expect(readFileSync(path.join(folder, '01-size-a-service.md'), 'utf8')).toContain(text);
});

test('the model-written answers pass', async () => {
  const folder = path.join(ROOT, 'test/bench/agents/answers');
  const outcomes: string[] = [];
  const files = readdirSync(folder).slice(0, isCampaign ? undefined : 2);
  for (const file of files)
    outcomes.push((await judge(await named(file.slice(0, 2)), readFileSync(path.join(folder, file), 'utf8'))).outcome);
  expect(outcomes).toEqual(Array.from({ length: isCampaign ? 11 : 2 }, () => 'passes'));
});
