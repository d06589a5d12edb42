/** The limit of twelve lines for the text of `spandrel export`, and the places that have the rest. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { markdownSentence } from '../../../src/features/export/output/markdown.js';
import { EXPORT_TARGETS } from '../../../src/features/export/output/target-names.js';
import { recordOf } from '../../compatibility/upgrades/folders.js';
import { ALL_EXAMPLES, examplePath } from '../../support/examples.js';
import { sampled } from '../../support/sample.js';
import { shareRuns } from '../../support/shared-runs.js';
import { workspace, type Outcome } from './run.js';

shareRuns();

/** The rows in a terminal of 100 columns. These outputs have no wide characters. */
function rowsOf({ out, err }: Outcome): number {
  const lines = (out + err).trimEnd().split('\n');
  return lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(Array.from(line).length / 100)), 0);
}

interface Result {
  readonly notes: string[];
  readonly warnings: { message: string }[];
  readonly refusals: { component: string; message: string }[];
}

const times = (count: number, text: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => text(index)).join('\n');

/** The notes that summarise a table of the README. */
const TABLES = [
  [/^(?:Your programs|Components outside this export) must provide these protections/, '## Protections'],
  [/^These settings are not exported/, '## Settings that are not exported'],
] as const;

/** The messages that a README lacks. */
function listLacking(readme: string, { notes, warnings }: Result): string[] {
  const messages = [...notes.map((note) => note.slice(note.indexOf(': ') + 2)), ...warnings.map(({ message }) => message)];
  const forms = (message: string): string[] => [markdownSentence(message), markdownSentence(message).replaceAll('|', '\\|')];
  const isInTable = (message: string): boolean => TABLES.some(([start, heading]) => start.test(message) && readme.includes(heading));
  return messages.filter((message) => !isInTable(message) && !forms(message).some((form) => readme.includes(form)));
}

const CASES = ALL_EXAMPLES.flatMap((example) => [...EXPORT_TARGETS, 'mermaid'].map((target) => ({ example, target })));

test.each(sampled('lines of an export', CASES, 8, ({ example, target }) => `${example} ${target}`))(
  '$example to $target fits, and its README has every note and warning',
  async ({ example, target }) => {
    const { spandrel, cwd } = workspace();
    const command = ['export', target, examplePath(example), '--no-simulate', '-o'];
    const printed = await spandrel([...command, 'text']);
    expect(rowsOf(printed), printed.err).toBeLessThanOrEqual(12);
    if (!printed.err.includes('Next: read')) return;
    const result = (await spandrel([...command, 'json', '--format', 'json'])).json as Result;
    expect(listLacking(readFileSync(path.join(cwd, 'text/README.md'), 'utf8'), result)).toEqual([]);
  },
);

const service = (name: string): string => `app_server ${name} { image: "registry.example/${name}:1"  port: 80 }`;

test('equal warnings are one line with their components, on the console and in the README', async () => {
  const { spandrel, cwd } = workspace({ 'a.arch': ['a', 'b', 'c'].map(service).join('\n') });
  const { err } = await spandrel('export terraform a.arch -o out');
  expect(err.match(/^.*can write only to/gm)).toEqual(['warning: a, b, c: Its container can write only to']);
  expect(err).toMatch(/up to date; 2 warnings\n/);
  expect(err.match(/^warning: /gm)).toHaveLength(2);
  expect(err).toMatch(/\nNext: read out.README\.md.*, then run `terraform init` there\.\n$/);
  const readme = readFileSync(path.join(cwd, 'out/README.md'), 'utf8');
  expect(readme.match(/^.*can write only to/gm)).toEqual(['| `a`, `b`, `c` | Its container can write only to']);
});

test('equal reasons of a refusal are one line, and so are the exposures after their acceptance', async () => {
  const site = (at: number): string =>
    `users u${at} { rate: 1/s } api_gateway g${at} { authentication: session } app_server s${at} u${at} -> g${at} -> s${at}`;
  const { spandrel } = workspace({ 'a.arch': times(2, site) });
  expect((await spandrel('export kubernetes a.arch -o out')).err).toMatch(
    /^✗ g0, g1: `authentication: session` is not exported.*\nNothing/,
  );
  const { err } = await spandrel('export kubernetes a.arch -o out --no-simulate --accept-missing g0,g1');
  expect(err).toMatch(/^warning: `g0` and `g1`: `authentication: session` is not exported.* This is accepted\.\n/);
});

test('warnings that differ only in the names of variables are one line, and the README has each', async () => {
  const pair = (at: number): string => `function f${at} { handler: "a.b"  runtime: "nodejs24.x" } object_storage s${at} f${at} -> s${at}`;
  const { spandrel, cwd } = workspace({ 'a.arch': times(3, pair) });
  const { err } = await spandrel('export cdk a.arch -o out --no-simulate');
  expect(err).toContain('warning: f0, f1, f2: The export names their tables');
  expect(readFileSync(path.join(cwd, 'out/README.md'), 'utf8').match(/It finds `s\d`/g)).toHaveLength(3);
});

test('a risk to data stays first among many warnings, also with a long folder name', async () => {
  const queue = 'cache redis  message_queue jobs { engine: redis  runs_in: redis }  worker w  jobs ~> w';
  const flows = times(12, (at) => `users u${at} { rate: 1/s } app_server s${at} flow f${at} { u${at} -> s${at} }`);
  const { spandrel } = workspace({ 'a.arch': `${flows}\n${queue}` });
  const printed = await spandrel(`export terraform a.arch -o ${'long/'.repeat(40)}out`);
  expect(rowsOf(printed), printed.err).toBeLessThanOrEqual(12);
  expect(/^warning: .*/m.exec(printed.err)?.[0]).toContain('evicts keys');
  expect(printed.err).toMatch(/README\.md \(\d+ more warnings/);
});

test('a refusal counts the reasons that do not fit, and JSON has all', async () => {
  const stores = (engine: string): string =>
    times(9, (at) => `region r${at} "${REGIONS[at]}" sql_database d${at} { in: r${at}  engine: ${engine} }`);
  const { spandrel, cwd } = workspace({ 'a.arch': stores('postgres') });
  await spandrel('export cdk a.arch -o out --no-simulate');
  writeFileSync(path.join(cwd, 'a.arch'), stores('mysql'));
  const printed = await spandrel('export cdk a.arch -o out');
  expect([printed.exit, rowsOf(printed) <= 12], printed.err).toEqual([3, true]);
  const shown = printed.err.match(/^data loss: /gm)!.length;
  expect(printed.err).toContain(`No room for ${9 - shown} more reasons: see --format json`);
  expect(printed.err).toContain(`--accept-loss ${times(shown, (at) => `d${at}`).replaceAll('\n', ',')}\n`);
  expect(((await spandrel('export cdk a.arch -o out --format json')).json as Result).refusals).toHaveLength(9);
});

const REGIONS = 'us-east-1 us-east-2 us-west-2 eu-west-1 eu-west-2 eu-west-3 eu-central-1 eu-north-1 ap-south-1'.split(' ');

test('all losses of a component are shown before its name is offered', async () => {
  const bucket = (more: string): string => `object_storage files { ${more} }`;
  const { spandrel, cwd } = workspace({ 'a.arch': `${bucket('')} sql_database d` });
  await spandrel('export cdk a.arch -o out --no-simulate');
  writeFileSync(path.join(cwd, 'a.arch'), `${bucket('retention: 1d')} sql_database d { engine: mysql }`);
  const { refusals } = (await spandrel('export cdk a.arch -o out --format json')).json as Result;
  const { err } = await spandrel('export cdk a.arch -o out');
  const offered = err.match(/--accept-loss (\S+)$/m)![1]!.split(',');
  const count = (name: string): number => refusals.filter(({ component }) => component === name).length;
  expect(offered.map((name) => err.split(`data loss: ${name}:`).length - 1)).toEqual(offered.map(count));
});

test('a loss that is written stands in the README', async () => {
  const { spandrel, cwd } = workspace({ 'a.arch': 'sql_database d' });
  await spandrel('export cdk a.arch -o out --no-simulate');
  writeFileSync(path.join(cwd, 'a.arch'), 'sql_database d { engine: mysql }');
  expect(rowsOf(await spandrel('export cdk a.arch -o out --no-keep-data'))).toBeLessThanOrEqual(12);
  expect(readFileSync(path.join(cwd, 'out/README.md'), 'utf8')).toContain('- d: Its PostgreSQL database');
});

test('many conflicts fit, and so do many errors of a design', async () => {
  const { spandrel, cwd } = workspace({
    'a.arch': 'app_server s sql_database d s -> d',
    'b.arch': times(30, (at) => `cache c${at} { tll: 1s }`),
  });
  const { written } = (await spandrel('export cdk a.arch -o first --no-simulate --format json')).json as { written: string[] };
  const taken = workspace({
    'a.arch': readFileSync(path.join(cwd, 'a.arch')),
    ...Object.fromEntries(written.map((file) => [`out/${file}`, 'mine\n'])),
  });
  const [conflicts, errors] = [await taken.spandrel('export cdk a.arch -o out --no-simulate'), await spandrel('export cdk b.arch -o out')];
  expect([conflicts, errors].map((each) => [each.exit, rowsOf(each) <= 12])).toEqual([
    [3, true],
    [1, true],
  ]);
  expect(conflicts.err).toMatch(/No room for \d+ conflicts/);
  expect(errors.err).toContain('`spandrel check` prints all errors');
});

test('a migration offers no consent for a hidden reason, and its steps stay in the README until the owner deletes them', async () => {
  const { design, cdk } = recordOf('portal/0.2');
  const { spandrel, cwd } = workspace({
    'portal.arch': design,
    ...Object.fromEntries(Object.entries(cdk!).map(([file, text]) => [`out/${file}`, text])),
  });
  const read = (file: string): string => readFileSync(path.join(cwd, 'out', file), 'utf8');
  const command = 'export cdk portal.arch -o out --no-simulate';
  const { refusals } = (await spandrel(`${command} --format json`)).json as Result;
  let options = '';
  let accepted = await spandrel(command);
  while (accepted.exit === 2) {
    const { err } = accepted;
    const offered = err.match(/--accept-change (\S+)$/m)![1]!;
    const covered = refusals.filter(({ component }) => offered.split(',').includes(component));
    expect(
      covered.filter(({ message }) => !err.includes(message)),
      'accepted unseen',
    ).toEqual([]);
    expect(options).not.toContain(` ${offered} `);
    options += ` --accept-change ${offered} `;
    accepted = await spandrel(`${command}${options}`.split(' ').filter(Boolean));
  }
  expect(options.match(/--accept-change/g)!.length).toBeGreaterThan(1);
  expect(rowsOf(accepted), accepted.err).toBeLessThanOrEqual(12);
  expect(accepted.err).toMatch(/\d+ more upgrade steps/);
  const manifest = JSON.parse(read('.spandrel.json'));
  const { steps, ...kept } = manifest.kept;
  expect(steps.join()).toContain('The stacks now call constructs');
  expect((await spandrel(`${command} --format json`)).json).toMatchObject({ written: [] });
  expect(listLacking(read('README.md'), { notes: steps, warnings: [], refusals: [] })).toEqual([]);
  writeFileSync(path.join(cwd, 'out/.spandrel.json'), JSON.stringify({ ...manifest, kept }));
  await spandrel(command);
  expect(read('README.md')).not.toContain('Steps after the upgrade');
});
