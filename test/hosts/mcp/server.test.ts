import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { Tiktoken } from 'js-tiktoken/lite';
import ranks from 'js-tiktoken/ranks/cl100k_base';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { REQUEST_VERSIONS } from '../../../src/hosts/mcp/message-filter.js';
import { estate } from '../../bench/estate.mjs';
import { RETRY_STORM } from '../../features/risks/weaknesses/designs.js';
import { build, CLI } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';
import { applied, connect, connectInProcess, PATIENT, type Session } from './client.js';

/** An M/M/1 queue at 80%: the mean is 1 / (100 − 80) s, and p99 is ln(100) times that. */
const QUEUE = 'users u { rate: 80/s }\napp_server a { time: 10ms }\nu -> a\nexpect mean(default) < 40ms\n';
const ENDLESS = 'users u { rate: 10k/s }\nweb_server w { replicas: 200 }\nu -> w\nscenario day { duration: 24h }\n';
const WITHOUT_STORE = { ...process.env, SPANDREL_STORE: 'off' };
const FIRST = readFileSync(path.join(ROOT, 'examples/first.arch'), 'utf8');

let temporary: string;
let workspace: string;
let outside: string;
let mcp: Session;

beforeAll(async () => {
  await build();
  temporary = realpathSync(mkdtempSync(path.join(tmpdir(), 'spandrel-')));
  [workspace, outside] = [path.join(temporary, 'work'), path.join(temporary, 'work-outside')];
  mkdirSync(path.join(workspace, 'parts'), { recursive: true });
  mkdirSync(outside);
  writeFileSync(path.join(workspace, 'queue.arch'), QUEUE);
  writeFileSync(path.join(workspace, 'parts/db.arch'), 'sql_database db { replicas: 1 }\n');
  writeFileSync(path.join(outside, 'other.arch'), 'private_word x\n');
  writeFileSync(path.join(outside, 'times.csv'), 'private_word\n');
  symlinkSync(outside, path.join(workspace, 'linked'), 'junction');
  mcp = await connectInProcess(workspace);
});

afterAll(async () => {
  await mcp.client.close();
  rmSync(temporary, { recursive: true, force: true });
});

test('every tool has valid schemas for its input and output', async () => {
  const { tools } = await mcp.client.listTools();
  expect(tools.map(({ name }) => name)).toEqual(['check', 'what_if', 'simulate', 'explain', 'compare', 'export', 'calibrate', 'describe']);
  const ajv = new Ajv2020({ strict: true, allowUnionTypes: true });
  for (const { inputSchema, outputSchema } of tools)
    for (const schema of [inputSchema, outputSchema ?? {}]) expect(ajv.compile(schema)('a text')).toBe(false);
  expect(tools.filter(({ annotations }) => annotations?.readOnlyHint !== true).map(({ name }) => name)).toEqual(['export']);
  expect(tools.filter(({ annotations }) => annotations?.destructiveHint !== false).map(({ name }) => name)).toEqual(['export']);
});

describe('check', () => {
  test('answers with the metrics of queueing theory, the verdicts and the assumptions', async () => {
    const answer = await mcp.call('check', { file: 'queue.arch' });
    expect(answer.expectations).toMatchObject([{ expect: 'mean(default) < 40ms', verdict: 'fails', value: '50ms' }]);
    expect(answer.components[0]).toMatchObject({ name: 'a', utilisation: '80%', p99: expect.stringMatching(/^230(?:\.3)?ms$/) as string });
    expect(answer.assumed).toContain('a: default replicas: 1, concurrency: 1');
  });

  test('lists each demand beside its limit, also in an environment', { tags: 'release' }, async () => {
    const { capacity } = await mcp.call('check', { text: `${QUEUE}environment busy { u { rate: 90/s } }\n` });
    expect(capacity).toMatchObject([
      { resource: 'a cpu', when: 'busy', use: '90%', state: 'tight' },
      { resource: 'a cpu', when: 'normal', demand: expect.stringContaining('80/s × 10ms = 0.8'), use: '80%', full_at: '100/s' },
    ]);
  });

  test('gives the answers to a question apart from the fixes, and each ends it', async () => {
    const text = 'users u { rate: 50/s }\napp_server s { cores: 1 }\nu -> s\nexpect utilisation(s) < 75%\n';
    const asked = async (own: string) =>
      (await mcp.call('check', { text: own })).findings.find(({ code }) => code === 'expectation/condition');
    const { answers = [], fix } = (await asked(text)) ?? {};
    expect(fix).toBeUndefined();
    expect(answers.length).toBeGreaterThan(1);
    for (const { edits } of answers) expect(await asked(applied(text, edits))).toBeUndefined();
  });

  test('gives edits that remove their findings', { tags: 'release' }, async () => {
    let text = FIRST.replaceAll('\n', '\r\n').replace('replicas', 'replicsa');
    for (let round = 0; round < 5; round++) {
      const [finding] = (await mcp.call('check', { text })).findings;
      text = applied(text, finding?.fix?.edits ?? []);
    }
    expect(await mcp.call('check', { text })).toMatchObject({ valid: true, findings: [] });
  });

  test('gives edits for an exact synonym, and none for a related word', async () => {
    const { findings } = await mcp.call('check', { text: 'sql_database d { vcpus: 4  cpu_time: 180ms }' });
    expect(findings.map(({ fix }) => fix?.title)).toEqual(['Replace with `cores`', undefined]);
  });

  test('sizes an overloaded design in one fix, with its table', async () => {
    const text = 'users u { rate: 100/s }\napp_server a { replicas: 2  time: 70ms }\nu -> a\n';
    const [finding] = (await mcp.call('check', { text })).findings;
    expect(finding?.fix?.table).toContain('100/s × 70ms = 7 of 10');
    expect(applied(text, finding?.fix?.edits ?? [])).toContain('replicas: 10');
  });

  test('sizes the draft of a large design', { tags: 'release' }, async () => {
    const draft = readFileSync(path.join(ROOT, 'test/corpus/designs/ordinary/adclicks.arch'), 'utf8').replaceAll(
      /(?:replicas|threads): \d+/g,
      '',
    );
    const { findings } = await mcp.call('check', { text: draft, simulate: 'never' });
    expect(findings.some(({ fix }) => fix?.table !== undefined)).toBe(true);
  });

  test('names the imported file of a finding and its edit', async () => {
    const { findings } = await mcp.call('check', { text: `import "parts/db.arch"\n${QUEUE}a -> db\n`, only: ['db'] });
    expect(findings).toContainEqual(
      expect.objectContaining({
        file: 'parts/db.arch',
        fix: {
          title: expect.stringMatching(/^Add `backup: on` for \w+/) as string,
          edits: [expect.objectContaining({ file: 'parts/db.arch' })],
        },
      }),
    );
  });

  test('answers about a large design in less than 2,000 tokens, and counts what it leaves out', { tags: 'release' }, async () => {
    const tokens = new Tiktoken(ranks);
    const application = readFileSync(path.join(ROOT, 'examples/web_application.arch'), 'utf8');
    const lists = ['findings', 'components', 'assumed'] as const;
    for (const text of [estate(60), application, application.replaceAll('replicas', 'instances')]) {
      const answer = await mcp.call('check', { text });
      expect(tokens.encode(JSON.stringify(answer)).length).toBeLessThan(2000);
      for (const list of lists) if (answer.omitted?.[list]) expect(answer[list], list).not.toEqual([]);
      // parts.test.ts checks the counts for many constructed lists.
      if (text !== application) continue;
      const whole = await mcp.call('check', { text, max_tokens: 100_000 });
      for (const list of lists) {
        expect(answer[list]).toEqual(whole[list].slice(0, answer[list].length));
        expect(answer[list].length + (answer.omitted?.[list] ?? 0)).toBe(whole[list].length);
      }
    }
  });
});

test('check keeps equal findings apart when the configuration makes them errors', async () => {
  mkdirSync(path.join(workspace, 'strict'));
  writeFileSync(path.join(workspace, 'strict/.archrc.json'), JSON.stringify({ checks: { severity: { 'cache/no-ttl': 'error' } } }));
  writeFileSync(path.join(workspace, 'strict/a.arch'), 'defaults: assumed\ncache first\ncache second\n');
  const { findings } = await mcp.call('check', { file: 'strict/a.arch' });
  expect(findings.filter(({ code }) => code === 'cache/no-ttl')).toMatchObject([
    { severity: 'error', line: 2 },
    { severity: 'error', line: 3 },
  ]);
});

describe('what_if and compare', () => {
  test('what_if returns the effect of changes and the edits that make them, and writes nothing', async () => {
    const answer = await mcp.call('what_if', { file: 'queue.arch', set: [{ component: 'a', property: 'time', value: '5ms' }], load: 1.25 });
    // 1 / (200 − 100) s.
    expect(answer.expectations).toEqual([
      { expect: 'mean(default) < 40ms', before: 'fails (50ms) on a guess', after: 'holds (10ms)', engine: 'solver' },
    ]);
    expect(applied(QUEUE, answer.edits)).toBe(QUEUE.replace('80/s', '100/s').replace('10ms', '5ms'));
    expect(readFileSync(path.join(workspace, 'queue.arch'), 'utf8')).toBe(QUEUE);
  });

  test.each([
    ['rate: orders * peak', 'rate: (orders * peak) * 2'],
    ['rate: 600/min', 'rate: 1200/min'],
    ['count: staff', 'count: ceil(staff * 2)'],
  ])('what_if doubles `%s` as the load slider does', async (written, doubled) => {
    const text = `let orders = 20/s\nlet peak = 2x\nlet staff = 5\nusers u { ${written} }\napp_server api { replicas: 2  time: 10ms }\nu -> api\n`;
    const answer = await mcp.call('what_if', { text, load: 2, simulate: 'never' });
    expect(applied(text, answer.edits)).toBe(text.replace(written, doubled));
  });

  test('what_if replaces and adds text, and reports new findings with their fixes', async () => {
    const answer = await mcp.call('what_if', { text: QUEUE, replace: [{ old: 'u -> a', new: 'u -> a -> db' }], add: 'sql_database db' });
    expect(answer.new_findings).toContainEqual(
      expect.objectContaining({ code: 'sql/no-backup', line: 5, fix: expect.anything() as unknown }),
    );
  });

  test('what_if sets flags and single fields of records', { tags: 'release' }, async () => {
    const text = `${QUEUE}sql_database db\napp_server b { scaling: { min: 2  max: 9 } }\na -> db\na -> b\n`;
    const set = [
      { component: 'db', property: 'backup', value: true },
      { component: 'db', property: 'failover.detect', value: '5s' },
      { component: 'b', property: 'scaling.max', value: 4 },
      { component: 'b', property: 'scaling.target', value: '50%' },
    ];
    const changed = applied(text, (await mcp.call('what_if', { text, set })).edits);
    for (const part of ['backup: on', 'failover: { detect: 5s, promote: 30s }', 'scaling: { min: 2, max: 4, target: 50% }'])
      expect(changed).toContain(part);
  });

  test('what_if replaces lines of a file with CRLF, and text of an import', { tags: 'release' }, async () => {
    const text = `import "parts/db.arch"\n${QUEUE}a -> db\n`.replaceAll('\n', '\r\n');
    const replace = [
      { old: 'a -> db\n', new: 'a -> db\nexpect cost() < $1/mo\n' },
      { old: 'sql_database', new: 'document_database' },
    ];
    const { edits } = await mcp.call('what_if', { text, replace });
    const own = edits.filter(({ file }) => file === undefined);
    expect(applied(text, own)).toBe(`${text}expect cost() < $1/mo\r\n`);
    expect(edits).toContainEqual(expect.objectContaining({ file: 'parts/db.arch', new: 'document_database' }));
  });

  test('what_if tells that it does not judge scenarios, and names the scenario of an expectation', async () => {
    const text = `${QUEUE}scenario crash { at 5s: fail a\nexpect availability(default) > 90% }\n`;
    const answer = await mcp.call('what_if', { text, replace: [{ old: '90%', new: '50%' }] });
    expect(answer.summary).toContain('Only `simulate` judges the expectations of scenarios: `crash`.');
    expect(answer.expectations).toMatchObject([{ scenario: 'crash', before: 'not known', after: 'not known' }]);
    expect(answer.changes).toEqual([expect.stringContaining('→ `availability(default) > 50%`')]);
  });

  test('what_if names a scenario that the change breaks', async () => {
    const text = `users u { rate: 20/s } app_server a { replicas: 2 } flow f { u -> a }
      scenario crash { duration: 20s  at 5s: fail a.replica(1)\nexpect availability(f) > 90% }`;
    const answer = await mcp.call('what_if', { text, set: [{ component: 'a', property: 'replicas', value: 1 }] });
    expect(answer.summary).toMatch(/^The change breaks the scenario `crash`\./);
    expect(answer.effects[0]).toEqual({ effect: 'breaking', text: expect.stringContaining('fails in scenario `crash`') as string });
  });

  test('compare names a broken expectation', async () => {
    const answer = await mcp.call('compare', { before: { text: QUEUE.replace('80/s', '50/s') }, after: { file: 'queue.arch' } });
    expect(answer.effects[0]).toEqual({ effect: 'breaking', text: expect.stringContaining('mean(default)') as string });
    expect(answer.metrics).toContainEqual({ metric: 'utilisation(a)', before: '50%', after: '80%' });
  });
});

test('a failing expectation has the sentence of its cause', async () => {
  const { expectations } = await mcp.call('check', { text: QUEUE.replace('mean(default) < 40ms', 'utilisation(a) < 50%') });
  expect(expectations).toMatchObject([{ verdict: 'fails', why: 'flow default causes 100% of the work of a (80/s × 10ms), on 1 replica' }]);
});

test('explain names the largest part of the latency with its line', async () => {
  const asked = await mcp.call('explain', { file: 'queue.arch', duration: '20s' });
  expect(asked.questions).toMatchObject([{ question: 'How many vCPUs does each replica of a have?' }]);
  expect(JSON.stringify(asked.suggestions)).not.toContain('replicas');
  const text = QUEUE.replace('time: 10ms', 'cores: 1  time: exponential(10ms)');
  const { flows, parts, traces, suggestions } = await mcp.call('explain', { text, duration: '20s' });
  expect(suggestions[0]).toMatchObject({
    expect: 'mean(default) < 40ms',
    title: expect.stringMatching(/^Set `replicas: 2` on a: holds, \S+ from \S+ to 11.9ms, \+\$/) as string,
    edits: [{ line: 2, new: expect.stringContaining('replicas: 2') as string }],
  });
  expect(flows).toMatchObject([{ name: 'default', tail: expect.stringMatching(/ms, waiting 9\d%, processing \d%$/) as string }]);
  expect(parts[0]).toMatchObject({ kind: 'waiting', part: 'the queue of a', line: 3 });
  expect(traces.map(({ name }) => name)).toEqual(['typical', 'slow']);
  expect(traces[1]?.spans[1]).toMatch(/^ {2}a \(line 3\): .* the queue of a /);
});

describe('simulate', () => {
  test('gives a guess its value and its likely range', async () => {
    const text = 'users u { rate: 50/s } app_server a { workload: page  replicas: 50 } u -> a';
    const { components } = await mcp.call('simulate', { text, duration: '20s', replications: 2 });
    expect(components[0]?.p99).toMatch(/^\d.*, likely \S+ to /);
  });

  test('runs a scenario that the call adds', async () => {
    const add = 'scenario crash { duration: 100s  at 50s: fail a for 25s\nexpect availability(default) > 90% }';
    const { expectations, faults, story } = await mcp.call('simulate', { file: 'queue.arch', scenario: 'crash', add });
    expect(faults).toEqual(['at 50s: fail a for 25s']);
    expect(story).toEqual(['at 50s: fail a', 'at 1m 15s: End of fail a', 'at 1m 15s: default has recovered']);
    expect(expectations[0]?.verdict).toBe('fails');
    // The server is down for a quarter of the time. 48,000 requests give a standard error of 0.2 points.
    expect(Math.abs(parseFloat(expectations[0]?.value ?? '') - 75)).toBeLessThan(1);
  });

  test('check lists weaknesses on request, each with a scenario that fails', { tags: 'release' }, async () => {
    const { weaknesses: [storm] = [], risks, summary } = await mcp.call('check', { text: RETRY_STORM, weaknesses: true });
    expect(risks?.find(({ text }) => text.startsWith('Spreads or does not end: '))?.fix?.edits).toEqual(storm?.fix?.edits);
    expect(summary).toMatch(/Tried \d+ faults/);
    expect(storm?.fix?.edits[0]?.new).toContain('retry_budget');
    const { expectations } = await mcp.call('simulate', { text: RETRY_STORM, add: storm?.scenario, scenario: 'retry_storm_api' });
    expect(expectations).toMatchObject([{ verdict: 'fails' }]);
  });

  test('check judges the scenarios of the design with its weaknesses', async () => {
    const text = `users u { rate: 5/s }  app_server api { replicas: 2 }  flow f { u -> api }
      scenario dies { duration: 20s  at 5s: fail api  expect availability(f) >= 99% }`;
    expect(await mcp.call('check', { text, weaknesses: true })).toMatchObject({
      summary: expect.stringContaining('The design fails the scenario `dies`'),
      scenario_verdicts: [expect.stringMatching(/^dies: .*fail at api/)],
    });
  });
});

describe('export', () => {
  test('lists the files and returns one, without writing', { tags: 'release' }, async () => {
    const before = readdirSync(workspace);
    const { files, text } = await mcp.call('export', {
      text: FIRST,
      target: 'terraform',
      show: 'modules/sql_database/main.tf',
      max_tokens: 10_000,
    });
    expect(files).toContain('main.tf');
    expect(text).toContain('resource "aws_');
    expect(readdirSync(workspace)).toEqual(before);
    expect((await mcp.call('export', { text: FIRST, target: 'mermaid' })).text).toContain('flowchart');
    const oneCall = 'users u { rate: 1/s }\napp_server a\nflow f { u -> a }';
    expect((await mcp.call('export', { text: oneCall, target: 'mermaid', flow: 'f', sequence: true })).text).toContain('sequenceDiagram');
  });

  test('writes into a folder, and neither overwrites an edit nor accepts the loss of data', async () => {
    const input = { text: FIRST, target: 'terraform', folder: 'infra/aws' } as const;
    await mcp.call('export', input);
    expect(await mcp.refusal('export', { ...input, text: FIRST.replaceAll('sql_database', 'cache') })).toContain('Data loss: db');
    const file = path.join(workspace, 'infra/aws/main.tf');
    writeFileSync(file, '# Mine\n');
    expect(await mcp.refusal('export', { ...input, text: FIRST.replace('replicas: 2', 'replicas: 3') })).toContain('main.tf was edited');
    expect(readFileSync(file, 'utf8')).toBe('# Mine\n');
  });
});

test('the guide, the kinds and the rules are resources', async () => {
  const textOf = async (uri: string): Promise<string> => JSON.stringify((await mcp.client.readResource({ uri }, PATIENT)).contents);
  const { resources } = await mcp.client.listResources();
  expect(resources.map(({ name }) => name)).toEqual(['guide', 'language', 'kinds', 'rules']);
  for (const { uri } of resources) expect(await textOf(uri)).toContain('cache');
  expect(await textOf('spandrel://kinds/cache')).toContain('`capacity: size = 1GiB`');
  expect(await textOf('spandrel://rules/sql/no-backup')).toContain('backup: on');
  await expect(textOf('spandrel://kinds/cahce')).rejects.toThrow('did you mean `cache`?');
  expect((await mcp.call('describe', { topic: 'guide' })).markdown).toMatch(/^# Spandrel/);
});

test('check lists the open questions in their order, and a topic says how to answer them', async () => {
  const text = '// arch-question: Which?\n//   See a.tf:3\n// arch-question: Who?\ndefaults: assumed\nusers u { rate: 1/s }';
  expect((await mcp.call('check', { text })).questions).toEqual(['line 1: Which? See a.tf:3', 'line 3: Who?']);
  expect((await mcp.call('describe', { topic: 'import' })).markdown).toContain('arch-question');
});

test('calibrate returns the differences, and edits that write the service time and not the latency', async () => {
  // M/M/1 with a service time of 5 ms.
  writeFileSync(path.join(workspace, 'load.csv'), 'rate,mean (ms)\n40,6.25\n100,10\n160,25\n');
  const answer = await mcp.call('calibrate', { file: 'queue.arch', from: ['load.csv'] });
  expect(answer.comparisons).toContainEqual(expect.objectContaining({ value: 'mean of default at 40/s', designed: '16.7ms' }));
  expect(applied(QUEUE, answer.edits)).toMatch(/\/\/ calibrated a\.time: load\.csv.*time: (?:exponential\()?5ms/s);
});

test('calibrate accounts for the requests of each source', async () => {
  const scrape = 'http_requests_total{env="prod",path="/metrics"} 30\nhttp_requests_total{env="dev"} 5\n';
  writeFileSync(path.join(workspace, 'a.prom'), scrape);
  const { requests } = await mcp.call('calibrate', { file: 'queue.arch', from: ['a.prom'], ignore: ['env=dev'] });
  expect(requests).toEqual(['a.prom: 35 requests: 0 matched, 30 monitoring, 0 refused, 5 dropped (5 ignored)']);
});

describe('refusals', () => {
  test.each([
    ['check', {}, 'Pass the design as `file` or as `text`'],
    ['check', { design: QUEUE }, 'the keys are file, text'],
    ['check', { file: 'none.arch' }, 'none.arch does not exist'],
    ['check', { file: 'notes.txt' }, 'notes.txt is not an .arch file'],
    ['check', { text: QUEUE, only: ['b'] }, 'no component or flow b'],
    ['simulate', { text: 'cache {' }, 'The design has errors:\ndesign.arch:1:'],
    ['simulate', { text: ENDLESS, scenario: 'dya' }, 'did you mean day?'],
    ['simulate', { text: QUEUE, duration: '5' }, 'a time such as 30s'],
    ['explain', { text: QUEUE, flow: 'defalt' }, 'has no flow defalt'],
    ['what_if', { text: QUEUE }, 'Pass a change'],
    ['what_if', { text: QUEUE, set: [{ component: 'a', property: 'replica', value: 2 }] }, 'did you mean `replicas'],
    ['what_if', { text: QUEUE, replace: [{ old: 'a', new: 'b' }] }, 'it must occur once'],
    ['calibrate', { text: QUEUE, from: ['linked/times.csv'] }, 'linked/times.csv is outside the workspace'],
    ['calibrate', { text: QUEUE, from: ['.'] }, '. is not a file'],
    ['calibrate', { text: QUEUE, from: ['queue.arch'], keep: ['a.tme'] }, 'did you mean a.time?'],
    ['describe', { topic: 'postgres' }, 'did you mean `sql_database'],
    ['describe', { topic: '../../package' }, 'There is no topic'],
  ] as const)('%s with %j says: %s', async (tool, input, message) => {
    expect(await mcp.refusal(tool, input)).toContain(message);
  });

  test('a file outside of the workspace is refused, whether it exists or not', async () => {
    const files = ['../work-outside/other.arch', path.join(outside, 'other.arch'), 'linked/other.arch', 'linked/none.arch', '../none.arch'];
    for (const file of files) expect(await mcp.refusal('check', { file })).toBe(`${file} is outside the workspace (${workspace})`);
    expect(await mcp.refusal('check', { file: 'linked/new.arch', text: 'import "other.arch"' })).toContain('outside the workspace');
  });

  test.each([
    'import "../work-outside/other.arch"',
    'import "linked/other.arch"',
    'import "linked"',
    'app_server a { time: empirical("linked/times.csv") }',
  ])('`%s` reads nothing outside of the workspace', async (text) => {
    const answer = JSON.stringify(await mcp.call('check', { text }));
    expect(answer).toContain('outside the workspace');
    expect(answer).not.toContain('private_word');
  });

  test('an export writes nothing outside of the workspace', async () => {
    mkdirSync(path.join(workspace, 'out'));
    symlinkSync(outside, path.join(workspace, 'out/tests'), 'junction');
    symlinkSync(path.join(temporary, 'absent'), path.join(workspace, 'broken'), 'junction');
    for (const folder of ['../work-outside', 'linked/new', 'broken', 'out'])
      expect(await mcp.refusal('export', { text: FIRST, target: 'terraform', folder })).toContain('outside the workspace');
    expect(readdirSync(outside)).toEqual(['other.arch', 'times.csv']);
    expect(existsSync(path.join(temporary, 'absent'))).toBe(false);
  });
});

describe('the program', () => {
  let program: Session;
  beforeAll(async () => {
    program = await connect(workspace, {}, WITHOUT_STORE);
  });
  afterAll(() => program.client.close());

  test('serves its working directory only, and finds the manual', async () => {
    expect((await program.call('check', { file: 'queue.arch' })).valid).toBe(true);
    expect(await program.refusal('check', { file: '../work-outside/other.arch' })).toContain('outside the workspace');
    expect((await program.call('describe', { topic: 'guide' })).markdown).toMatch(/^# Spandrel/);
  });

  test('a text above the limit is refused with the limit, and the server goes on', { tags: 'release' }, async () => {
    expect(await program.refusal('check', { text: ' '.repeat(6e6) })).toContain('The text is larger than 5 MiB');
    await expect(program.call('check', { text: ' '.repeat(50e6) })).rejects.toThrow(
      'The limit is 16 MiB for a request and 5 MiB for a design',
    );
    expect((await program.call('check', { text: QUEUE })).valid).toBe(true);
  });

  test('reports progress, and cancelled calls free their threads', { tags: 'release' }, async () => {
    // Both threads are taken, so the next call is answered only if a cancellation ends one.
    const calls = [1, 2].map(async () => {
      const cancel = new AbortController();
      const onprogress = (): void => {
        cancel.abort('enough');
      };
      const call = { name: 'simulate', arguments: { text: ENDLESS, scenario: 'day', replications: 1 } };
      await expect(program.client.callTool(call, { ...PATIENT, signal: cancel.signal, onprogress })).rejects.toThrow('enough');
    });
    await Promise.all(calls);
    expect((await program.call('check', { text: QUEUE })).valid).toBe(true);
  });
});

test('a client of the protocol version 2026-07-28 is served as well', { tags: 'release' }, async () => {
  const modern = await connect(workspace, { versionNegotiation: { mode: { pin: '2026-07-28' } } });
  onTestFinished(() => modern.client.close());
  expect(modern.client.getNegotiatedProtocolVersion()).toBe('2026-07-28');
  expect((await modern.call('check', { file: 'queue.arch' })).valid).toBe(true);
});

test('an unknown version in a later request and invalid JSON get errors, and the server goes on', async () => {
  const server = spawn(process.execPath, [CLI, 'mcp'], { cwd: workspace, stdio: ['pipe', 'pipe', 'ignore'] });
  onTestFinished(() => void server.kill());
  const answers = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
  const send = async (line: string): Promise<any> => {
    server.stdin.write(`${line}\n`);
    return JSON.parse((await answers.next()).value);
  };
  const ask = (method: string, version: string): Promise<any> => {
    const _meta = { 'io.modelcontextprotocol/protocolVersion': version, 'io.modelcontextprotocol/clientCapabilities': {} };
    return send(JSON.stringify({ jsonrpc: '2.0', id: method, method, params: { _meta } }));
  };
  expect((await ask('server/discover', '2026-07-28')).result.supportedVersions).toEqual(REQUEST_VERSIONS);
  expect(await ask('tools/list', '2026-07-28')).toHaveProperty('result.tools');
  expect(await ask('tools/list', '2099-01-01')).toMatchObject({
    id: 'tools/list',
    error: { code: -32022, data: { supported: ['2026-07-28'], requested: '2099-01-01' } },
  });
  expect(await send('{not json')).toEqual({ jsonrpc: '2.0', error: { code: -32700, message: 'The message is not valid JSON.' } });
  expect(await ask('tools/list', '2026-07-28')).toHaveProperty('result.tools');
});

test.each([
  ['2025-06-18', -32002],
  ['2026-07-28', -32602],
])('a missing resource has the error code of version %s', { tags: 'release' }, async (protocolVersion, code) => {
  const server = spawn(process.execPath, [CLI, 'mcp'], { cwd: workspace, stdio: ['pipe', 'pipe', 'ignore'] });
  onTestFinished(() => void server.kill());
  const answers = createInterface({ input: server.stdout })[Symbol.asyncIterator]();
  const isModern = REQUEST_VERSIONS.includes(protocolVersion);
  const _meta = { 'io.modelcontextprotocol/protocolVersion': protocolVersion, 'io.modelcontextprotocol/clientCapabilities': {} };
  let id = 0;
  const ask = async (method: string, params: object): Promise<unknown> => {
    server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: ++id, method, params: { ...params, ...(isModern && { _meta }) } })}\n`);
    return JSON.parse((await answers.next()).value);
  };
  if (!isModern) await ask('initialize', { protocolVersion, capabilities: {}, clientInfo: { name: 'test', version: '1' } });
  for (const uri of ['spandrel://absent', 'spandrel://kinds/absent'])
    expect(await ask('resources/read', { uri })).toMatchObject({ error: { code, data: { uri } } });
  expect(await ask('tools/call', { name: 'absent' })).toMatchObject({ error: { code: -32602 } });
});

test('the server ends with its input, also during a simulation', async () => {
  const server = spawn(process.execPath, [CLI, 'mcp'], { cwd: workspace, env: WITHOUT_STORE, stdio: ['pipe', 'pipe', 'inherit'] });
  onTestFinished(() => void server.kill());
  const params = { name: 'simulate', arguments: { text: ENDLESS, scenario: 'day' }, _meta: { progressToken: 1 } };
  server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params })}\n`);
  expect(String(await once(server.stdout, 'data'))).toContain('notifications/progress');
  server.stdin.end();
  expect(await once(server, 'exit')).toEqual([0, null]);
});
