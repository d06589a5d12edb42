import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { PublicExplanation } from '../../../src/analysis/judge/explain/source-lines.js';
import { patternOf } from '../../docs/output-pattern.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { ROOT } from '../../support/bundle.js';
import { workspace } from './run.js';

const SHOP = `let slowness = 20ms
users shoppers { rate: 20/s }
app_server web { time: constant(5ms)  concurrency: 100 }
app_server api { time: constant(slowness)  concurrency: 100 }
sql_database db { time: constant(2ms) }
flow order {
  shoppers -> web -> api
  web -> db: write
}
flow browse { shoppers -> web }
scenario outage { duration: 10s  at 5s: fail api for 2s }
environment staging { slowness = 40ms }
`;
const SHORT = '--duration 10s --replications 1';

/** The design before the `explain` command of a chapter, the command, and its printed output. */
function exampleOf(chapter: string) {
  const page = readFileSync(path.join(ROOT, 'docs/reference', chapter), 'utf8').replaceAll('\r\n', '\n');
  const [, design = '', command = '', output = ''] =
    /```arch\n([^`]*)```\n\n```console\n\$ spandrel (explain .*)\n([\s\S]*?)^```$/m.exec(page) ?? [];
  return { design, command, output };
}

describe('spandrel explain', () => {
  const { spandrel, cwd } = workspace({ 'shop.arch': SHOP });

  test('prints the example of the manual', async () => {
    const { design, command, output } = exampleOf('expectations.md');
    expect((await workspace({ 'orders.arch': design }).spandrel(command)).out).toMatch(patternOf(output));
  });

  test('prints the edits of the manual, and gives them as JSON', { tags: 'release' }, async () => {
    const { design, command, output } = exampleOf('report.md');
    const own = workspace({ 'staff.arch': design });
    const words = `${command} ${SHORT}`;
    expect((await own.spandrel(words)).out).toMatch(patternOf(output));
    expect((await own.spandrel(`${words} --format json`)).json).toMatchObject({
      suggestions: [{ file: 'staff.arch', line: 5, passed: false, edits: [{ passed: true, breaks: [], replacements: [{}] }, {}, {}] }],
    });
    expect((await own.spandrel(`${words} --format json --no-edits`)).json).not.toHaveProperty('suggestions');
  });

  test.each([
    ['', 0.02],
    [' --environment staging', 0.04],
    [' --set slowness=70ms', 0.07],
  ])('gives the parts of one flow with their lines as JSON%s', async (variant, seconds) => {
    const { flows } = (await spandrel(`explain shop.arch order ${SHORT} --format json${variant}`)).json as PublicExplanation;
    expect(flows.map(({ flow }) => flow)).toEqual(['order']);
    expect(flows[0]?.mean?.parts[0]).toMatchObject({ kind: 'work', component: 'api', source: { file: 'shop.arch', line: 7 } });
    expect(flows[0]?.mean?.parts[0]?.seconds).toBeCloseTo(seconds, 9);
  });

  test('shows the failed request of a scenario', async () => {
    const { out } = await spandrel('explain shop.arch order --scenario outage --replications 1');
    expect(out).toMatch(/^A failed request: 5ms, sent at [56]\.\d+s\n.*\n.*\n {4}api +0s .* shop\.arch:7 unavailable$/m);
  });

  test('draws bars with their lines, and escapes the name of the file', async () => {
    const own = workspace({ 'a&b.arch': SHOP });
    const { out } = await own.spandrel(`explain a&b.arch order ${SHORT} --format svg`);
    expect(out).toMatch(/<g data-file="a&amp;b.arch" data-line="8">\s+<text[^>]*>db: write</);
    expect(out).toContain('<title>work of api: 20ms</title>');
    await own.spandrel(`explain a&b.arch order ${SHORT} -o why.svg`);
    expect(readFileSync(path.join(own.cwd, 'why.svg'), 'utf8')).toBe(out);
  });

  test('limits a waterfall to the longest calls, unless details are asked for', async () => {
    const own = workspace({ 'a.arch': 'users u { rate: 1/s } app_server a { time: 1ms } flow f { repeat 40 { u -> a } }' });
    expect((await own.spandrel(`explain a.arch ${SHORT}`)).out).toContain('11 shorter or parallel calls left out');
    expect((await own.spandrel(`explain a.arch ${SHORT} --details`)).out).not.toContain('left out');
  });

  test('prints the verdict, the cause and the repairs before the latency, and its progress apart', async () => {
    const own = workspace({
      'a.arch': 'users u { rate: 46/s } app_server a { cores: 1  wait: 0s  time: 20ms } u -> a expect utilisation(a) < 60%',
    });
    const { out, err } = await own.spandrel(`explain a.arch ${SHORT}`);
    expect(out).toMatch(/^✗ util.*\n {2}Cause: .*\n {2}1\. Set `replicas: 2` on a: holds, .*\n {2}2\. [\s\S]*\nLatency of a/);
    expect(err).toContain('Trying fixes');
  });

  // Half a million requests must accumulate, which takes seconds.
  test('names an aborted run in its first line', { tags: 'release' }, async () => {
    const own = workspace({ 'a.arch': 'users u { rate: 50000/s } app_server a { time: 1s } u -> a' });
    const { out } = await own.spandrel('explain a.arch --duration 1m --replications 1 --quiet');
    expect(out).toMatch(/^Aborted by an overload after \S+s\. Latency of a/);
  });

  test.each([
    ['ordr', 'shop.arch has no flow ordr'],
    ['--scenario none', 'shop.arch has no scenario none; it has outage'],
    ['-o why.gif', 'the format of why.gif is not supported'],
  ])('refuses %s', async (args, message) => {
    const { exit, err } = await spandrel(`explain shop.arch ${args}`);
    expect(exit).toBe(64);
    expect(err).toContain(message);
  });

  test('`simulate --traces` writes OTLP JSON that the importer reads', async () => {
    const run = await withoutThreads(() => spandrel('simulate shop.arch --scenario outage --replications 1 --traces traces.json'));
    expect(run.err).toContain('traces.json: 5 traces');
    const { resourceSpans } = JSON.parse(readFileSync(path.join(cwd, 'traces.json'), 'utf8')) as {
      resourceSpans: { scopeSpans: { spans: { traceId: string; spanId: string; parentSpanId?: string; status?: object }[] }[] }[];
    };
    const spans = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans));
    const ids = new Set(spans.map(({ traceId, spanId }) => `${traceId} ${spanId}`));
    expect(ids.size).toBe(spans.length);
    for (const id of ids) expect(id).toMatch(/^[\da-f]{32} [\da-f]{16}$/);
    expect(spans.filter(({ traceId, parentSpanId }) => !ids.has(`${traceId} ${parentSpanId}`))).toHaveLength(5);
    expect(spans.filter(({ status }) => status).length).toBeGreaterThan(0);

    const { out } = await spandrel('import traces.json');
    expect(out).toMatch(/^users shoppers /m);
    expect(out).toMatch(/^\w+ web \{.*\n {2}time: \{ order: constant\(5ms\), browse: constant\(5ms\) \}/m);
    expect(out).toMatch(/flow order .*\n(?:.*\n)*?.*web -> db: write/);
  });
});

test('traces follow the semantic conventions, and the importer reads their engines', async () => {
  const own = workspace({
    'a.arch': `users u { rate: 5/s }  app_server web  app_server inner
      sql_database a { engine: sqlserver }  key_value_store b { engine: dynamodb }  message_queue c { engine: sqs }
      flow order { route: "POST /orders/{id}?x=1"  u -> web  web -> inner  web -> a  web -> b  web -> c }`,
  });
  await withoutThreads(() => own.spandrel('simulate a.arch --duration 30s --replications 1 --traces traces.json'));
  const text = JSON.stringify(JSON.parse(readFileSync(path.join(own.cwd, 'traces.json'), 'utf8')));
  const valuesOf = (key: string): string[] =>
    text
      .split(`"${key}","value":{"stringValue":"`)
      .slice(1)
      .map((rest) => rest.slice(0, rest.indexOf('"')));
  expect(new Set(valuesOf('db.system.name'))).toEqual(new Set(['microsoft.sql_server', 'aws.dynamodb']));
  expect(new Set(valuesOf('messaging.system'))).toEqual(new Set(['aws_sqs']));
  expect(valuesOf('http.route')).toEqual(valuesOf('spandrel.trace').map(() => '/orders/{id}'));
  const { out } = await own.spandrel('import traces.json');
  for (const part of ['engine: sqlserver', 'engine: dynamodb', 'engine: sqs', 'flow order']) expect(out).toContain(part);
});
