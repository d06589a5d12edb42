import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { TEMPLATES } from '../../../src/hosts/cli/templates.js';
import { ROOT } from '../../support/bundle.js';
import { symlink } from '../../support/platform.js';
import { workspace } from './run.js';
import { shareRuns } from '../../support/shared-runs.js';
import { sampled } from '../../support/sample.js';

shareRuns();

const SHOP = readFileSync(path.join(ROOT, 'examples/shop.arch'), 'utf8');
const QUEUE = 'users u { rate: 80/s }\napp_server a { time: exponential(10ms) }\nu -> a\n';
const NO_TTL = 'users u { rate: 80/s }\ncache c { engine: redis }\napp_server a { time: exponential(10ms) }\nu -> a -> c\n';

describe('check', () => {
  test('finds nothing in shop.arch', async () => {
    const { spandrel } = workspace({ 'shop.arch': SHOP });
    const { exit, out, err } = await spandrel('check shop.arch');
    expect([exit, out]).toEqual([0, '']);
    expect(err).toBe('✓ shop.arch: no errors, no warnings\n');
  });

  test('prints place, severity, code and fix of each finding, and succeeds with warnings', async () => {
    const { spandrel } = workspace({ 'main.arch': NO_TTL });
    const { exit, out } = await spandrel('check main.arch --details');
    expect(exit).toBe(0);
    expect(out).toMatch(/^main\.arch:2:7 +warning .*c .*cache\/no-ttl$/m);
    expect(out).toMatch(/^ {4}fix: .*`ttl: /m);
  });

  test('applies the severities of the nearest .archrc.json', async () => {
    const { spandrel } = workspace({
      'main.arch': NO_TTL,
      'strict/main.arch': NO_TTL,
      'bad/main.arch': NO_TTL,
      '.archrc.json': '{ "checks": { "severity": { "cache/no-ttl": "off" } } }',
      'strict/.archrc.json': '{ "checks": { "severity": { "cache/no-ttl": "error" } } }',
      'bad/.archrc.json': '{ "checks": { "severity": { "cache/no-ttl": "loud" } } }',
    });
    expect((await spandrel('check main.arch')).out).not.toContain('cache/no-ttl');
    expect((await spandrel('check strict/main.arch')).exit).toBe(1);
    const bad = await spandrel('check bad/main.arch');
    expect(bad.exit).toBe(0);
    expect(bad.out).toMatch(/\.archrc\.json:1:45 +warning .*loud/);
  });

  test('fails with an error, and with more warnings than --max-warnings', async () => {
    const { spandrel } = workspace({ 'bad.arch': 'cache c { ttl: 250mz }', 'main.arch': NO_TTL });
    expect((await spandrel('check bad.arch')).exit).toBe(1);
    expect((await spandrel('check main.arch --max-warnings 100')).exit).toBe(0);
    const strict = await spandrel('check main.arch --max-warnings 0');
    expect(strict.exit).toBe(1);
    expect(strict.err).toContain('0 allowed');
  });

  test('writes findings as JSON', async () => {
    const { spandrel } = workspace({ 'main.arch': NO_TTL });
    const { findings } = (await spandrel('check main.arch --format json')).json as { findings: Record<string, unknown>[] };
    const finding = findings.find(({ code }) => code === 'cache/no-ttl');
    expect(finding).toMatchObject({
      severity: 'warning',
      file: 'main.arch',
      range: { start: { line: 1, character: 6 }, end: { line: 1, character: 7 } },
    });
    expect(finding?.fixes).toEqual([expect.stringMatching(/ttl/)]);
    expect(finding?.docs).not.toBe('');
    expect(Object.keys(finding ?? {})).toEqual(['code', 'severity', 'message', 'file', 'range', 'fixes', 'docs', 'related']);
  });

  test('writes findings as SARIF', async () => {
    const { spandrel } = workspace({ 'main.arch': NO_TTL });
    const log = (await spandrel('check main.arch --format sarif')).json as { version: string; runs: { results: { ruleId: string }[] }[] };
    expect(log.version).toBe('2.1.0');
    expect(log.runs[0]?.results.map(({ ruleId }) => ruleId)).toContain('cache/no-ttl');
  });

  test('checks several files, and each import once', async () => {
    const { spandrel } = workspace({
      'a.arch': 'import "./shared/parts.arch"\ncache a { ttl: 5m }',
      'b.arch': 'import "./shared/parts.arch"\ncache b { ttl: 5m }',
      'shared/parts.arch': 'cache c { ttk: 5m }',
    });
    const { exit, json } = await spandrel('check a.arch b.arch --format json');
    expect(exit).toBe(1);
    expect((json as { findings: { file: string; code: string }[] }).findings.map(({ file, code }) => [file, code])).toEqual([
      [path.join('shared', 'parts.arch'), 'unknown-property'],
    ]);
  });

  test('reports the findings of a file once when it is both named and imported', async () => {
    const { spandrel } = workspace({
      'a.arch': 'import "./b.arch"\nusers u { rate: 10/s }\napp_server s { ttk: 5m }\nu -> c',
      'b.arch': NO_TTL,
    });
    for (const files of ['a.arch b.arch', 'b.arch a.arch', './a.arch ./b.arch', 'a.arch ./b.arch b.arch']) {
      const { json } = await spandrel(`check ${files} --format json`);
      const found = (json as { findings: { file: string; code: string }[] }).findings;
      expect(found.filter(({ code }) => code === 'cache/no-ttl')).toHaveLength(1);
      expect(found.filter(({ code }) => code === 'unknown-property')).toHaveLength(1);
    }
  });

  test('reads imported folders only below the folder of the file and the working directory', async () => {
    const { spandrel, cwd } = workspace({
      'design/main.arch': 'import "./parts"\nimport "../../secret"\n',
      'design/parts/c d.arch': 'cache c { ttk: 5m }',
    });
    const { json } = await spandrel('check design/main.arch --format json');
    expect((json as { findings: { file: string; code: string }[] }).findings.map(({ file, code }) => [file, code])).toEqual([
      ['design/main.arch', 'missing-import'],
    ]);
    writeFileSync(path.join(cwd, 'design', 'main.arch'), 'import "./parts"\n');
    expect((await spandrel('check design/main.arch --format json')).json).toMatchObject({
      findings: [{ file: path.join('design', 'parts', 'c d.arch'), code: 'unknown-property' }],
    });
  });

  test('reads standard input', async () => {
    const { exit, out } = await workspace().spandrel('check -', 'cache c { ttl: 250mz }');
    expect(exit).toBe(1);
    expect(out).toMatch(/^<stdin>:1:16 +error/);
  });

  test('prints nothing with --quiet when there are no findings', async () => {
    const { spandrel } = workspace({ 'shop.arch': SHOP });
    expect(await spandrel('check shop.arch --quiet')).toMatchObject({ exit: 0, out: '', err: '' });
  });

  test('supports two files that import each other', async () => {
    const { spandrel } = workspace({ 'a.arch': 'import "./b.arch"\ndataset rows', 'b.arch': 'import "./a.arch"\ndataset others' });
    const { exit, out, err } = await spandrel('check a.arch');
    expect(exit).toBe(0);
    expect(out + err).not.toContain('error ');
  });

  test('reads no import outside of the folder of the file and the working directory, not even through a link', async () => {
    const { spandrel, cwd } = workspace({ 'secret/secret.arch': 'cache secret_thing', 'design/inner/main.arch': '' });
    mkdirSync(path.join(cwd, 'elsewhere'));
    symlink(path.join(cwd, 'secret', 'secret.arch'), path.join(cwd, 'design', 'inner', 'link.arch'));
    const text = 'import "./link.arch"\nimport "../../secret/secret.arch"\nimport "../../../../../../../etc/passwd"\ncache c { ttl: 5m }';
    writeFileSync(path.join(cwd, 'design', 'inner', 'main.arch'), text);
    // Everything below the working directory may be read …
    const near = (await spandrel('check design/inner/main.arch --format json')).json as { findings: { code: string }[] };
    expect(near.findings.filter(({ code }) => code === 'missing-import')).toHaveLength(1);
    // … but from another directory, only files below the folder of the file.
    const far = await runIn(path.join(cwd, 'elsewhere'), 'check ../design/inner/main.arch --format json');
    expect(far.findings.filter(({ code }) => code === 'missing-import')).toHaveLength(3);
    expect(JSON.stringify(far)).not.toContain('secret_thing');
  });
});

async function runIn(cwd: string, args: string): Promise<{ findings: { code: string }[] }> {
  const { run } = await import('../../../src/hosts/cli/program.js');
  let out = '';
  await run(args.split(' '), {
    cwd,
    env: {},
    terminal: { out: false, err: false },
    manual: null,
    columns: 100,
    out: (text) => (out += text),
    err: () => undefined,
    stdin: () => Promise.resolve(new Uint8Array()),
    onInterrupt: () => () => undefined,
  });
  return JSON.parse(out) as { findings: { code: string }[] };
}

describe('solve', () => {
  test('prints the results of an estimate, also without components', async () => {
    const { spandrel } = workspace({ 'e.arch': 'let daily = 864k\nlet load = daily / 1d\nlet stored = load * 2KB * 1y\n' });
    const { exit, out } = await spandrel('solve e.arch');
    expect(exit).toBe(0);
    expect(out).toMatch(/load +10\/s +daily \/ 1d\n *stored +631GB +load \* 2KB \* 1y/);
    expect(out).not.toMatch(/daily +864k/);
    expect((await spandrel('solve e.arch --details')).out).toMatch(/daily +864k/);
    expect((await spandrel('solve e.arch --format json')).json).toMatchObject({
      constants: [{ name: 'daily' }, { name: 'load', value: 10, dimension: 'rate', text: 'daily / 1d', shown: '10/s' }, { name: 'stored' }],
    });
  });

  interface Answer {
    engine: string;
    scenario: null;
    flows: Record<string, Record<string, { value: number; ci: null; unit: string; method: string }>>;
    components: Record<string, { kind: string; metrics: Record<string, { value: number; unit: string; method: string }> }>;
    expectations: Record<string, unknown>[];
  }

  test('gives the textbook metrics of a single queue', async () => {
    const { spandrel } = workspace({ 'main.arch': QUEUE });
    const answer = (await spandrel('solve main.arch --format json')).json as Answer;
    // M/M/1 at 80 %: the mean response time is the service time / (1 - 0.8).
    expect(answer.flows.default?.mean?.value).toBeCloseTo(0.05, 6);
    expect(answer.components.a).toMatchObject({ kind: 'app_server', metrics: { utilisation: { unit: 'ratio' } } });
    expect(answer.components.a?.metrics.utilisation?.value).toBeCloseTo(0.8, 9);
    expect(answer.components.a?.metrics.mean?.method).not.toBe('');
    expect(answer).toMatchObject({ architecture: 'main', engine: 'solver', scenario: null, seed: null });
  });

  test('evaluates expectations and prints their places', async () => {
    const { spandrel } = workspace({ 'main.arch': `${QUEUE}expect utilisation(a) < 70%\n` });
    const { expectations } = (await spandrel('solve main.arch --format json')).json as Answer;
    expect(expectations).toEqual([
      expect.objectContaining({ text: 'utilisation(a) < 70%', limit: 0.7, passed: false, line: 4, file: 'main.arch' }),
    ]);
    expect(await spandrel('solve main.arch')).toMatchObject({ exit: 2, err: '? 1 expectation fails on a guess\n' });
    expect((await spandrel('solve main.arch --no-fail')).exit).toBe(0);
  });

  test('exits with 2 for an undecided expectation', async () => {
    const { spandrel } = workspace({ 'main.arch': `${QUEUE}cache c { ttl: 5m }\nexpect hit_ratio(c) > 90%\n` });
    const { exit, json } = await spandrel('solve main.arch --format json');
    expect((json as Answer).expectations).toEqual([expect.objectContaining({ passed: null })]);
    expect(exit).toBe(2);
  });

  test('prints the verdicts, the capacity and one table of metrics, and counts the warnings', async () => {
    const { spandrel } = workspace({ 'main.arch': `${NO_TTL}expect utilisation(a) < 90%\n` });
    const { out } = await spandrel('solve main.arch');
    expect(out.match(/^[A-Z]\w+$/gm)).toEqual(['Expectations', 'Capacity', 'Metrics']);
    expect(out).toMatch(/^ {2}a +80\/s +cpu 80% .*\$\d+\/mo$/m);
    expect(out).toMatch(/\n--details adds \d+ warnings?, 2 capacity rows, all metrics, the bill and notes\.\n$/);
  });

  test('prints flows, components and warnings with --details', async () => {
    const { spandrel } = workspace({ 'main.arch': `${NO_TTL}expect utilisation(a) < 90%\n` });
    const { out } = await spandrel('solve main.arch --details');
    expect(out.match(/^[A-Z]\w+$/gm)).toEqual(['Expectations', 'Capacity', 'Flows', 'Components', 'Assumed', 'Warnings', 'Cost', 'Notes']);
    expect(out).not.toContain('--details');
    expect(out).toMatch(/^ {2}main\.arch:2 .*cache\/no-ttl$/m);
    expect(out).toMatch(/^ {2}a +80\/s +cpu 80% +80% .*\$\d+\/mo$/m);
  });

  test('lists the errors of the design apart from its warnings', async () => {
    const { spandrel } = workspace({ 'main.arch': `${NO_TTL.replace('80/s', '200/s')}app_server idle { replicas: 0 }\n` });
    expect((await spandrel('solve main.arch')).out).toMatch(
      /\nCapacity\n.*error {2}load\/overload.*\nErrors\n.*load\/no-replicas.*\nMetrics\n/s,
    );
    const { out } = await spandrel('solve main.arch --details');
    expect(out).toMatch(/\nCapacity\n.*load\/overload.*\nErrors\n.*load\/no-replicas.*\nWarnings\n.*cache\/no-ttl/s);
  });

  test('prints tables with units, outcomes and the source of each value', async () => {
    const { spandrel } = workspace({ 'main.arch': `${QUEUE}expect utilisation(a) < 70%\nexpect utilisation(a) < 90%\n` });
    const { out } = await spandrel('solve main.arch --details');
    expect(out).toMatch(/\? +utilisation\(a\) < 70% +80% +solver +fails unless each replica of a has at least 2 vCPUs/);
    expect(out).toMatch(/✓ +utilisation\(a\) < 90% +80% +solver +holds/);
    expect(out).toMatch(/^ {2}default +80\/s +50ms/m);
    expect(out).toContain('servers / mean service time');
    expect(out).not.toMatch(/ $/m);
  });

  test('prints the errors of an invalid file instead, and fails', async () => {
    const { spandrel } = workspace({ 'bad.arch': 'cache c { ttl: 250mz }' });
    const { exit, out, err } = await spandrel('solve bad.arch');
    expect([exit, out]).toEqual([1, '']);
    expect(err).toContain('bad.arch:1:16');
    expect(err.trimEnd().split('\n').at(-1)).toBe('spandrel: bad.arch has an error');
  });
});

test('writes a single run to an HTML report', async () => {
  const { spandrel } = workspace({ 'main.arch': QUEUE });
  expect(await spandrel('simulate main.arch --all --format html')).toMatchObject({
    exit: 64,
    err: 'spandrel: --format html shows one run; use --scenario instead of --all\n',
  });
});

describe('format', () => {
  const UGLY = 'cache    c {ttl:5m}\n';
  const PRETTY = 'cache c { ttl: 5m }\n';

  test('writes the canonical format, and keeps files that already have it', async () => {
    const { spandrel, cwd } = workspace({ 'a.arch': UGLY, 'b.arch': PRETTY });
    const { exit, err } = await spandrel('format a.arch b.arch');
    expect(exit).toBe(0);
    expect(err).toBe('✓ a.arch formatted\n✓ b.arch is in canonical form\n');
    expect(readFileSync(path.join(cwd, 'a.arch'), 'utf8')).toBe(PRETTY);
  });

  test('with --check writes nothing, and fails when a file is not formatted', async () => {
    const { spandrel, cwd } = workspace({ 'a.arch': UGLY });
    expect((await spandrel('format --check a.arch')).exit).toBe(1);
    expect(readFileSync(path.join(cwd, 'a.arch'), 'utf8')).toBe(UGLY);
    expect((await workspace({ 'a.arch': PRETTY }).spandrel('format --check a.arch')).exit).toBe(0);
  });

  test('formats standard input to standard output', async () => {
    expect((await workspace().spandrel('format -', UGLY)).out).toBe(PRETTY);
    expect((await workspace().spandrel('format -', UGLY.replaceAll('\n', '\r\n'))).out).toBe(PRETTY.replaceAll('\n', '\r\n'));
    const broken = await workspace().spandrel('format -', 'cache   c {');
    expect(broken).toMatchObject({ exit: 1, out: 'cache   c {' });
  });
});

describe('kinds and rules', () => {
  test('list every kind with its properties and metrics', async () => {
    const { kinds } = (await workspace().spandrel('kinds --format json')).json as {
      kinds: {
        name: string;
        family: string;
        doc: string;
        properties: { name: string; type: string; default: string | null }[];
        metrics: { name: string; unit: string }[];
      }[];
    };
    expect(kinds.length).toBeGreaterThan(40);
    expect(kinds.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['cdn', 'message_queue', 'prometheus', 'disaster_recovery', 'search_engine']),
    );
    const cache = kinds.find(({ name }) => name === 'cache');
    expect(cache).toMatchObject({ extends: 'placed', family: 'data' });
    expect(cache?.properties.find(({ name }) => name === 'eviction')).toMatchObject({ default: 'lru' });
    expect(cache?.metrics.find(({ name }) => name === 'hit_ratio')).toMatchObject({ unit: 'ratio' });
    expect(kinds.every(({ doc }) => doc !== '')).toBe(true);
  });

  test('describe a single kind', async () => {
    const { out } = await workspace().spandrel('kinds cache');
    expect(out.indexOf('  ttl: ')).toBeLessThan(out.indexOf('  owner: '));
    expect(out).toContain('eviction: lru | lfu | fifo | random | ttl_only | none = lru');
    expect(out).toContain('hit_ratio');
    // The source of the value follows the description of the property.
    expect(out).toMatch(/time: .* = 10us\n +Service time[\s\S]*?\n +10us: Service time of one operation: redis-benchmark/);
  });

  test('describe every rule', async () => {
    const { rules } = (await workspace().spandrel('rules --format json')).json as { rules: Record<string, unknown>[] };
    expect(rules.length).toBeGreaterThanOrEqual(10);
    expect(rules.find(({ code }) => code === 'cache/no-ttl')).toMatchObject({ severity: 'warning', kinds: ['cache'], fixable: true });
    expect((await workspace().spandrel('rules cache/no-ttl')).out).toContain('Cached values never expire');
    expect((await workspace().spandrel('rules cache/no-ttl')).out).toMatch(/Source: AWS, “Caching Best Practices”\n +https:/);
    // Links to the manual are relative to its address.
    expect(rules.find(({ code }) => code === 'flows/shares')).toMatchObject({
      sources: [{ text: 'Definition of `share`', url: 'file:///manual/reference/language.md#flows' }],
    });
  });

  test('suggest the nearest name after a typo', async () => {
    expect(await workspace().spandrel('kinds cahce')).toMatchObject({
      exit: 64,
      err: 'spandrel: there is no kind cahce; did you mean cache?\n',
    });
    expect(await workspace().spandrel('rules cache/no-tll')).toMatchObject({
      exit: 64,
      err: expect.stringContaining('did you mean cache/no-ttl?') as string,
    });
  });
});

describe('new', () => {
  const names = TEMPLATES.map(({ name }) => name);
  test.each(sampled('templates', names, 2))('%s creates a formatted file without errors', async (name) => {
    const { spandrel } = workspace();
    const { file } = (await spandrel(`new ${name} --format json`)).json as { file: string };
    const { findings } = (await spandrel(`check ${file} --format json`)).json as {
      findings: { severity: string; code: string; fixes: string[] }[];
    };
    // The only findings of a new file have quick fixes.
    expect(findings.filter(({ severity, fixes }) => severity === 'error' || fixes.length === 0)).toEqual([]);
    if (name === 'storm') expect(findings.map(({ code }) => code)).toContain('flows/retry-storm');
    else if (name !== 'first') expect(findings).toEqual([]);
    expect((await spandrel('format --check .')).exit).toBe(0);
    const { expectations } = (await spandrel(`solve ${file} --format json`)).json as { expectations: { passed: boolean | null }[] };
    expect(expectations.map(({ passed }) => passed)).not.toContain(false);
  });

  test('names a missing folder', async () => {
    const { exit, err } = await workspace({}).spandrel('new -o team/new.arch');
    expect(exit).toBe(64);
    expect(err).toContain('team/new.arch cannot be written: its folder does not exist');
  });

  test('overwrites no file', async () => {
    const { spandrel, cwd } = workspace({ 'first.arch': 'precious' });
    expect((await spandrel('new')).exit).toBe(3);
    expect(readFileSync(path.join(cwd, 'first.arch'), 'utf8')).toBe('precious');
    expect((await spandrel('new -o -')).out).toContain('users visitors');
    expect((await spandrel('new cached -o it.arch')).out).toContain('it.arch');
  });

  test('writes a template with several files into a new folder only', async () => {
    const { spandrel, cwd } = workspace({ 'marketplace/checkout.arch': 'precious' });
    expect((await spandrel('new marketplace')).exit).toBe(3);
    expect(readFileSync(path.join(cwd, 'marketplace', 'checkout.arch'), 'utf8')).toBe('precious');
    expect((await spandrel('new marketplace -o -')).exit).toBe(64);
    expect((await spandrel('new marketplace -o shop')).exit).toBe(0);
    expect((await spandrel('check shop')).exit).toBe(0);
  });
});
