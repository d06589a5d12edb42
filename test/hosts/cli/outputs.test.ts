import { existsSync, linkSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { publicName } from '../../../src/features/calibrate/edits/comments.js';
import { exportDesign } from '../../../src/hosts/mcp/tools/export.js';
import { Workspace } from '../../../src/hosts/mcp/workspace.js';
import { tooManyPixels } from '../../../src/features/diagram/index.js';
import { withoutFolders } from '../../../src/features/report/share-page.js';
import { withoutThreads } from '../../features/optimize/threads.js';
import { symlink } from '../../support/platform.js';
import { workspace } from './run.js';

const DESIGN = `import "db.arch"
users u { rate: 1/s }
app_server api { icon: "logo.svg"  time: empirical("times.csv") }
flow f { u -> api -> db: read }
view public { pins: [pin(db, right: 10, down: 10)] }
`;
const FILES = {
  'a.arch': DESIGN,
  'b.arch': `${DESIGN}cache c`,
  'db.arch': 'sql_database db',
  'logo.svg': '<svg xmlns="http://www.w3.org/2000/svg"></svg>',
  'times.csv': '4ms\n5ms\n',
  '.archrc.json': '{}',
  'logs/load.csv': 'rate,mean (ms),p99 (ms)\n1,20,40\n',
  'logs/old.svg': '<svg/>',
  'compose.yaml': 'services:\n  c:\n    image: redis\n',
};

function project() {
  const { cwd, spandrel } = workspace(FILES);
  const at = (name: string): string => path.join(cwd, name);
  const changed = (): string[] => Object.entries(FILES).flatMap(([name, text]) => (readFileSync(at(name), 'utf8') === text ? [] : name));
  return { cwd, at, changed, spandrel: (args: string | string[]) => withoutThreads(() => spandrel(args)) };
}

describe('an output that is an input', () => {
  test.each([
    'simulate a.arch --traces a.arch',
    'simulate a.arch --traces db.arch',
    'simulate a.arch --traces .archrc.json',
    'simulate a.arch --shard 1/2 -o times.csv',
    'sweep a.arch --vary api.replicas=1,2 -o times.csv',
    'diagram a.arch -o logo.svg',
    'diagram a.arch --flow f --sequence -o logo.svg',
    'explain a.arch -o logo.svg',
    'diff a.arch b.arch --picture logo.svg',
    'check a.arch --update-baseline --baseline a.arch',
    'optimize a.arch -o times.csv',
    'calibrate a.arch logs --chart logo.svg',
    'calibrate db.arch logs -o logs/load.csv',
  ])('is refused by %s', async (args) => {
    const { spandrel, changed } = project();
    const { exit, err } = await spandrel(args);
    expect([exit, err, changed()]).toEqual([64, expect.stringContaining(`${args.split(' ').at(-1)} is an input`), []]);
  });

  test('is found through a link to its folder, and in another case', async () => {
    const { spandrel, at, changed } = project();
    symlink(at('logs'), at('linked'), 'junction');
    // Where case counts, a hard link gives the file its second name.
    if (!existsSync(at('logs/LOAD.csv'))) linkSync(at('logs/load.csv'), at('logs/LOAD.csv'));
    const { err } = await spandrel('calibrate db.arch logs/load.csv -o linked/LOAD.csv');
    expect([err, changed()]).toEqual([expect.stringContaining('is the same file as the input load.csv'), []]);
  });

  test('stops an export before it writes, also with --force and in the MCP server', async () => {
    const { spandrel, at, cwd } = project();
    mkdirSync(at('out'));
    linkSync(at('db.arch'), at('out/architecture.mmd'));
    expect((await spandrel('export mermaid a.arch -o out --force')).exit).toBe(3);
    const input = { file: 'a.arch', target: 'mermaid', folder: 'out' } as const;
    await expect(exportDesign(input, new Workspace([cwd]))).rejects.toThrow('the input db.arch');
    expect(readdirSync(at('out'))).toEqual(['architecture.mmd']);
  });

  test('is not replaced by the record of an import', async () => {
    const { spandrel, at } = project();
    linkSync(at('compose.yaml'), at('new.import.json'));
    expect((await spandrel('import compose.yaml -o new.arch')).err).toContain('the input compose.yaml');
    expect(existsSync(at('new.arch'))).toBe(false);
  });
});

test('an earlier chart in the folder of the measurements is replaced', async () => {
  const { spandrel, changed } = project();
  await spandrel('calibrate a.arch logs --check --chart logs/old.svg');
  expect(changed()).toEqual(['logs/old.svg']);
});

describe('an output that is passed on', () => {
  test.each([
    'explain --duration 20s -o out.svg',
    'explain --duration 20s --format svg',
    'simulate --duration 20s --traces out.json',
    'simulate --duration 20s --shard 1/1 -o out.json',
    'report --format html --budget 1',
    'diff b.arch --format html',
    'diff b.arch --format markdown',
  ])('has no absolute path: %s', async (args) => {
    const { spandrel, at } = project();
    const elsewhere = project();
    const { out } = await spandrel([...args.split(' '), elsewhere.at('a.arch')]);
    const file = /out\.\w+/.exec(args)?.[0];
    const text = file === undefined ? out : readFileSync(at(file), 'utf8');
    expect(text).toContain('a.arch');
    expect(text).not.toContain(path.basename(elsewhere.cwd));
  });

  test('has no folder of Windows', () => {
    expect(withoutFolders('file', 'C:\\Users\\ann\\a.arch')).toBe('a.arch');
  });

  test('identifies a design with an icon in any folder', async () => {
    const [one, other] = [project(), project()];
    await one.spandrel('sweep a.arch --vary api.replicas=1,2 --shard 1/2 -o part.json');
    await other.spandrel('sweep a.arch --vary api.replicas=1,2 --shard 2/2 -o part.json');
    expect(await one.spandrel(['merge', 'part.json', other.at('part.json')])).toMatchObject({ exit: 0 });
  });

  test.each(['--view public -o out.svg', '-o -', '--flow f --sequence -o out.svg'])('says that it has the text: %s', async (args) => {
    const { spandrel } = project();
    expect((await spandrel(`diagram a.arch ${args} --source`)).err).toContain('The SVG contains the whole text of a.arch');
    expect((await spandrel(`diagram a.arch ${args}`)).err).not.toContain('contains');
  });

  test.each([
    ['ann.lee+x@example.co.uk.log.1.gz', '….log.1.gz'],
    ['run ann%40example.org.csv, b.csv', 'run ….csv, b.csv'],
    ['jörg@example.de', '…'],
  ])('has no e-mail address of the source %s', (name, shown) => {
    expect(publicName(name)).toBe(shown);
  });
});

test('a PNG has at most 100 million pixels', async () => {
  expect([10_000, 10_001].map((width) => tooManyPixels({ width, height: 10_000 }) === null)).toEqual([true, false]);
  const { spandrel, cwd } = workspace({
    'a.arch':
      'app_server api\nsql_database db\napi -> db\nview layout { arranges: components  pins: [pin(db, right: 100000, down: 100000)] }',
  });
  const { exit, err } = await spandrel('diagram a.arch -o a.png');
  expect([exit, err, readdirSync(cwd)]).toEqual([64, expect.stringContaining('a PNG holds at most 100 million'), ['a.arch']]);
});
