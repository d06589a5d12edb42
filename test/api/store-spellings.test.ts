import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { sizePlaceInText } from '../../src/analysis/probe/sizer/draft.js';
import { changesOfWhatIf } from '../../src/api/what-if/changes.js';
import { withValues } from '../../src/features/calibrate/edits/apply.js';
import { propertyIds } from '../../src/features/edits/property-names.js';
import { variablesOf } from '../../src/features/edits/variables.js';
import { updateDesign } from '../../src/features/import/update/update.js';
import { componentCopyChange } from '../../src/features/fixes/candidates/statement-text.js';
import { controlsOf, steppedSizes } from '../../src/features/what-if/controls.js';
import { detailsOf } from '../../src/hosts/language-server/designs/details.js';
import { design } from '../catalogue/kinds/design.js';
import { optimized, withText } from '../features/optimize/designs.js';
import { withoutThreads } from '../features/optimize/threads.js';
import { compare } from '../features/review/designs.js';
import { workspace } from '../hosts/cli/run.js';
import { editor } from '../language/services/editor.js';
import { shareRuns } from '../support/shared-runs.js';

shareRuns();

const store = (body: string): string => `sql_database db { time: 1ms  ${body} }\nusers u { rate: 5/s }\nflow f { u -> db: read }\n`;

describe.each([
  ['replication_factor', 0],
  ['replicas', 1],
])('a database with `%s`', (name, uncounted) => {
  const count = (machines: number): string => String(machines - uncounted);
  const setting = (machines: number): string => `${name}: ${count(machines)}`;

  test('is optimized, and kept by either name', { tags: uncounted ? [] : ['release'] }, async () => {
    const { text, answer } = await optimized(store(setting(6)));
    expect(text).toBe(store('replication_factor: 3'));
    expect(answer.edits[0]?.sizes).toContainEqual(expect.objectContaining({ name: 'replication_factor', from: '6', to: '3' }));
    const { spandrel } = workspace({ 'a.arch': store(setting(6)) });
    for (const pattern of ['db.replicas', '*.replication_factor']) {
      const { exit, out } = await withoutThreads(() => spandrel(['optimize', 'a.arch', '--keep', pattern, '--format', 'json']));
      expect([exit, out]).toEqual([0, expect.not.stringContaining('"name": "replication_factor"')]);
    }
    expect((await withoutThreads(() => spandrel('optimize a.arch --format json'))).out).toContain('"name": "replication_factor"');
  });

  test('is sized through the property of a composite', async () => {
    const composite = (machines: number): string =>
      `kind k { property n: integer ${count(4)}..9 = 5  sql_database db { time: 1ms  ${name}: n } }\nk x { n: ${count(machines)} }\nusers u { rate: 5/s }\nflow f { u -> x.db: read }\n`;
    expect((await optimized(composite(6))).text).toContain(`k x { n: ${count(4)} }`);
    const size = { component: 'x.db', property: 'replication_factor', value: '7' };
    expect(sizePlaceInText(size, await design(composite(6)))).toEqual({ component: 'x', property: 'n', value: count(7) });
  });

  test('keeps the follower that a scenario names', async () => {
    const architecture = await design(`${store(setting(6))}scenario s { at 1s: fail db.replica(4) }`);
    expect(variablesOf(architecture, null).find(({ id }) => id === 'db.replication_factor')?.sizes[0]?.text).toBe('5');
  });

  test('has a numbered replica for each machine but the primary', async () => {
    const failing = (index: string): string => `${store(setting(3))}scenario s { at 1s: fail db.replica(${index}) }`;
    expect((await (await editor(failing('<|>'))).completion()).map(({ label }) => label)).toEqual(['1', '2']);
    await expect(design(failing('3'))).rejects.toThrow('`db` has 2 replicas besides its primary');
  });

  test('has a stepper that writes the number that it shows', async () => {
    await withText(store(setting(4)), async (text) => {
      const sizes = steppedSizes(text.architecture);
      const control = controlsOf(text.architecture, sizes).sizes.find((each) => each.name === 'replication_factor');
      expect([control?.written, control?.stops[0]]).toEqual(['4', '1']);
      for (const machines of [1, 5]) {
        const whatIf = { load: 1, constants: [], faults: [], sizes: [['db.replication_factor', String(machines)] as const] };
        expect(text.edited(changesOfWhatIf(whatIf, text.architecture, sizes))).toBe(store(`replication_factor: ${machines}`));
      }
    });
  });

  test('is calibrated', async () => {
    await withText(store(setting(2)), async (text) => {
      const edited = await withValues(text, [
        { of: { type: 'component', name: 'db' }, property: 'replication_factor', text: '4', evidence: '' },
      ]);
      expect(edited.edits).toMatchObject([{ property: 'replication_factor', before: '2', after: '4' }]);
      expect(edited.text).toContain('{ time: 1ms  replication_factor: 4 }');
      expect(propertyIds(text.architecture, `db.${name}`)).toEqual(['db.replication_factor']);
    });
  });

  test('is reviewed', async () => {
    const { edits } = await compare(store('replicas: 2'), store(setting(2)));
    expect(edits).toMatchObject([{ properties: [{ name: 'replication_factor', before: '3', after: '2' }] }]);
  });

  test('shows and copies its constant', async () => {
    const architecture = await design(`let n = ${count(3)}\n${store(`${name}: n`)}`);
    const database = architecture.components[0]!;
    expect(database.properties.replication_factor).toBe(3);
    expect(database.properties).not.toHaveProperty('replicas');
    const rows = detailsOf(architecture, null, 'db')?.properties.filter((each) => /^replica(?:s|tion_factor)$/.test(each.name));
    expect(rows).toMatchObject([{ name, written: 'n', default: count(1) }]);
    expect(componentCopyChange(database, 'b')).toMatchObject({ text: `sql_database b { time: 1ms  ${name}: n }` });
    expect(componentCopyChange(database, 'b', { replication_factor: '1' })).toMatchObject({
      text: `sql_database b { time: 1ms  replication_factor: 1 }`,
    });
  });

  test('is swept by either name, and follows --set', async () => {
    const { spandrel } = workspace({ 'a.arch': `let n = ${count(2)}\n${store(`${name}: n`)}` });
    const cost = async (...args: string[]): Promise<string | undefined> =>
      /\$[\d,.]+/.exec((await spandrel(['sweep', 'a.arch', '--metric', 'cost(db)', '--vary', ...args])).out)?.[0];
    const expected = await cost('u.rate=5/s', '--set', `n=${count(4)}`);
    expect(expected).not.toBe(await cost('u.rate=5/s'));
    expect([await cost('db.replicas=3'), await cost('db.replication_factor=4')]).toEqual([expected, expected]);
  });

  test('keeps its constant when an import is updated', () => {
    const [before, after] = [store('replication_factor: 2'), store('replication_factor: 3')];
    const own = (machines: number): string => `let n = ${count(machines)}\n${store(`${name}: n`)}`;
    expect(updateDesign(before, own(2), after)).toEqual({ text: own(3), conflicts: [] });
    expect(updateDesign(before, store(setting(2)), after)).toEqual({ text: after, conflicts: [] });
  });
});

test('an update replaces another spelling in the design and its record', async () => {
  const compose = (scale: number): string => JSON.stringify({ services: { db: { image: 'postgres', scale } } });
  const { cwd, spandrel } = workspace({ 'compose.json': compose(1) });
  await spandrel(['import', 'compose.json', '-o', 'a.arch']);
  const read = (file: string): string => readFileSync(path.join(cwd, file), 'utf8');
  expect(read('a.arch')).toMatch(/replication_factor: 1/);
  for (const file of readdirSync(cwd)) writeFileSync(path.join(cwd, file), read(file).replace(/replication_factor: 1/, 'replicas: 0'));
  writeFileSync(path.join(cwd, 'compose.json'), compose(3));
  await spandrel(['import', '--update', 'a.arch']);
  expect(read('a.arch')).toMatch(/replication_factor: 3.*acks: 1/s);
  expect(read('a.arch')).not.toContain('replicas:');
});

test('fewer `acks` are a weaker safeguard', async () => {
  const review = await compare(store('replication_factor: 2  acks: all'), store('replication_factor: 2  acks: 1'));
  expect(JSON.stringify(review.consequences)).toContain('can lose more acknowledged writes');
});

test.each([
  ['sql_database', '', /^(?:replica|acks)/, ['acks', 'replication_factor']],
  ['sql_database', 'replicas: 1  ', /^replica/, []],
  ['app_server', '', /^replica/, ['replicas']],
])('completion in a %s with `%s` offers one spelling', async (kind, body, pattern, expected) => {
  const labels = (await (await editor(`${kind} x { ${body}<|> }`)).completion()).map(({ label }) => label);
  expect(labels.filter((label) => pattern.test(label)).sort()).toEqual(expected);
});

test.each([
  ['replicas', 'replication_factor: '],
  ['sync', 'acks: all'],
])('typing `%s` in a database completes to `%s`', async (word, text) => {
  const item = (await (await editor(`sql_database x { ${word}<|> }`)).completion()).find(({ label }) => label === word);
  expect(item?.textEdit?.newText).toContain(text);
});

test.each([
  ['repli<|>cas: 4', 'replication_factor: 5'],
  ['repli<|>cation: semi_sync', 'acks: 2'],
])('the hover of `%s` has `%s`', async (body, equal) => {
  expect(await (await editor(`sql_database x { ${body} }`)).hover()).toContain(`This equals \`${equal}\``);
});

test.each([
  ['read_replicas: 2', '`replication_factor: 3`'],
  [
    'read_replicas: 2',
    '? The replication factor counts all machines, with the primary. For reads from the replicas, add `read_from: replicas`',
  ],
  [
    'replication_factor: 2  read_replicas: 2',
    'this value equals `replication_factor: 3`. The replication factor counts all machines, with the primary. For reads from the replicas',
  ],
  ['multi_az: true', '`replication_factor: 2`'],
  ['members: 3', '`replication_factor`'],
  ['acks: sync', '`acks: all` is synchronous'],
])('the error for `%s` proposes %s', async (body, advice) => {
  await expect(design(`sql_database x { ${body} }`)).rejects.toThrow(advice);
});

describe('a kind with a `replication_factor` of its own', () => {
  const own = (body: string): string =>
    `kind pg extends sql_database { property replication_factor: integer = 3  shards: replication_factor }\n${store(body).replace('sql_database', 'pg')}`;

  test.each([
    [own(''), []],
    [own('replication_factor: 2'), []],
    [`${own('')}environment e { db { replication_factor: 2 } }`, ['--environment', 'e']],
  ])('is swept by that property: %#', async (text, args) => {
    const { spandrel } = workspace({ 'a.arch': text, 'plain.arch': store('') });
    const cost = async (...more: string[]): Promise<string> =>
      /\$[\d,.]+/.exec((await spandrel(['sweep', '--metric', 'cost(db)', ...more])).out)![0];
    expect(await cost('a.arch', '--vary', 'db.replication_factor=4', ...args)).toBe(await cost('plain.arch', '--vary', 'db.shards=4'));
  });
});
