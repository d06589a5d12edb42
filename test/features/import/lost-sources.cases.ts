import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { proposeImport } from '../../../src/platform/files/import-design.js';
import { updateWithRecord } from '../../../src/platform/files/import-write.js';
import { workspace } from '../../hosts/cli/run.js';
import { symlink } from '../../support/platform.js';
import { sourcesOf, SYSTEMS } from './every-format.js';

const pod = (name: string, image: string): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec: { template: { spec: { containers: [{ image: ${image} }] } } }\n`;
const FILES = { 'k8s/api.yaml': pod('api', 'api'), 'k8s/db.yaml': pod('db', 'postgres'), 'k8s/package.json': '{ "name": "shop" }' };
const FORBIDDEN = 'Error from server (Forbidden): deployments.apps is forbidden\n';

/** A folder with an imported design. */
async function project(files: Readonly<Record<string, string>>, sources: string) {
  const { cwd, spandrel } = workspace(files);
  const read = (name: string): string => readFileSync(path.join(cwd, name), 'utf8');
  const write = (name: string, text: string): void => writeFileSync(path.join(cwd, name), text);
  const remove = (name: string): void => rmSync(path.join(cwd, name));
  expect((await spandrel(`import ${sources} -o a.arch`)).exit).toBe(0);
  /** The refusal of an update, as the command line and the editor get it. */
  const refusal = (paths: string[] = []): string | undefined => {
    const proposal = proposeImport({ folder: cwd, paths, design: 'a.arch', existing: read('a.arch') });
    return 'error' in proposal ? proposal.error : undefined;
  };
  return { cwd, spandrel, read, write, remove, refusal };
}

describe('an update with a lost source', () => {
  test.each([
    ['k8s', 'delete it'],
    ['k8s/api.yaml ./k8s/db.yaml', 'name the other sources: spandrel import --update a.arch k8s/api.yaml'],
  ])('of %s names the file and changes nothing', async (sources, advice) => {
    const { spandrel, read, write, remove, refusal } = await project(FILES, sources);
    const before = [read('a.arch'), read('a.import.json')];
    for (const [text, problem] of [
      ['', 'is empty'],
      ['---\n# Source: db.yaml\n', 'is empty'],
      ['apiVersion: v1\nitems: []\nkind: List\n', 'is empty'],
      ['Error: no chart\n', 'is in no supported format'],
      [FORBIDDEN, 'is in no supported format'],
    ]) {
      write('k8s/db.yaml', text!);
      expect(refusal()).toBe(`k8s/db.yaml ${problem}. a.arch was not changed. To drop this source on purpose, ${advice}`);
      expect(refusal(sources.split(' '))).toContain(`k8s/db.yaml ${problem}`);
    }
    expect(await spandrel('import --update a.arch')).toMatchObject({ exit: 64, out: '', err: expect.stringContaining('k8s/db.yaml') });
    expect([read('a.arch'), read('a.import.json')]).toEqual(before);

    remove('k8s/db.yaml');
    if (sources !== 'k8s')
      expect(refusal()).toBe(`k8s/db.yaml does not exist. a.arch was not changed. To drop this source on purpose, ${advice}`);
    expect((await spandrel(`import --update a.arch ${sources.split(' ')[0]!} --yes`)).exit).toBe(0);
    expect(read('a.arch')).not.toMatch(/\bdb\b/);
  });

  test('refuses a folder that lost all its files, and empty standard input', async () => {
    const { spandrel, remove, refusal } = await project({ ...FILES, 'other/a.yaml': pod('other', 'redis') }, 'k8s other');
    remove('other/a.yaml');
    expect(refusal()).toMatch(/^other contains no source.* a\.arch k8s$/);
    expect(await spandrel('import --update a.arch k8s -', '')).toMatchObject({
      exit: 64,
      err: expect.stringContaining('<stdin> is empty'),
    });
  });

  test('asks before it removes a component, if the record lists no files', async () => {
    const { spandrel, read, write } = await project(FILES, 'k8s');
    write('a.import.json', JSON.stringify({ ...JSON.parse(read('a.import.json')), files: undefined, referenced: undefined }));
    write('k8s/db.yaml', '');
    const before = read('a.arch');
    expect([(await spandrel('import --update a.arch')).exit, read('a.arch')]).toEqual([3, before]);
  });

  test('accepts a file that was always empty', async () => {
    const { write, refusal } = await project({ ...FILES, 'empty.yaml': '', 'k8s/empty.yaml': '' }, 'k8s empty.yaml');
    write('k8s/db.yaml', `${pod('db', 'postgres')}---\n${pod('pages', 'redis')}`);
    expect(refusal()).toBeUndefined();
  });
});

describe('an update', () => {
  test.each(Object.entries(SYSTEMS))('refuses each emptied or unreadable file of %s', async (_, files) => {
    const { write, refusal } = await project(files, sourcesOf(files).join(' '));
    expect(refusal()).toBeUndefined();
    for (const [name, text] of Object.entries(files)) {
      for (const damaged of ['\n', 'PK\0\0']) {
        write(name, damaged);
        expect(refusal()).toContain(name);
      }
      write(name, text);
    }
  });

  test.each([
    ['state', '{ "version": 4, "terraform_version": "1.9.0", "resources": [] }'],
    ['otlp', '{ "resourceSpans": [] }'],
    ['metrics', '# TYPE up gauge\nup 1\n'],
    ['otherMetrics', '{ "data": { "resultType": "vector", "result": [] } }'],
  ])('refuses a valid file of %s without items', async (system, text) => {
    const sources = sourcesOf(SYSTEMS[system]!);
    const { write, refusal } = await project(SYSTEMS[system]!, sources.join(' '));
    write(sources[0]!, text);
    expect(refusal()).toContain(`${sources[0]!} is empty`);
  });

  test('refuses the answer of the Kubernetes API to a failed request', async () => {
    const { write, refusal } = await project(FILES, 'k8s');
    write('k8s/db.yaml', '{ "kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 403 }');
    expect(refusal()).toMatch(/^k8s\/db\.yaml is in no supported format/);
  });

  test('refuses a link that lost its target', async () => {
    const { cwd, remove, refusal } = await project(FILES, 'k8s');
    remove('k8s/db.yaml');
    symlink('../build/db.yaml', path.join(cwd, 'k8s/db.yaml'));
    expect(refusal()).toMatch(/^k8s\/db\.yaml is a link to a file that does not exist/);
    expect(refusal(['k8s/api.yaml'])).toBeUndefined();
  });

  test('refuses an included file with an error message, and accepts an env file with only a comment', async () => {
    const { write, refusal } = await project(SYSTEMS.compose!, 'compose.yaml');
    write('.env', '# Not needed.\n');
    expect(refusal()).toBeUndefined();
    write('more.yaml', FORBIDDEN);
    expect(refusal()).toContain('more.yaml is in no supported format');
  });
});

describe('a design and its record', () => {
  test('a new design is not written without its record', async () => {
    const { cwd, spandrel } = workspace(FILES);
    mkdirSync(path.join(cwd, 'a.import.json'));
    expect(await spandrel('import k8s -o a.arch')).toMatchObject({
      exit: 64,
      err: expect.stringContaining('a.import.json is a directory'),
    });
    expect(readdirSync(cwd)).toEqual(['a.import.json', 'k8s']);
  });

  test('a design is not updated without its record', async () => {
    const { cwd, spandrel, read, write, remove } = await project(FILES, 'k8s');
    const before = read('a.arch');
    remove('a.import.json');
    symlink('missing/record.json', path.join(cwd, 'a.import.json'));
    write('k8s/pages.yaml', pod('pages', 'redis'));
    expect((await spandrel('import --update a.arch k8s')).exit).toBe(64);
    expect(read('a.arch')).toBe(before);
  });

  test('a record is not updated without its design', async () => {
    const { cwd } = workspace({ record: 'old' });
    const error = Object.assign(new Error('read-only'), { code: 'EACCES' });
    const record = { path: path.join(cwd, 'record'), name: 'record', text: 'new', inputs: [] };
    await expect(updateWithRecord(() => Promise.reject(error), record)).rejects.toBe(error);
    expect([readdirSync(cwd), readFileSync(record.path, 'utf8')]).toEqual([['record'], 'old']);
  });

  test('the messages lead from a missing record to a new one', async () => {
    const { spandrel, read, remove } = await project(FILES, 'k8s');
    const before = [read('a.arch'), read('a.import.json')];
    remove('a.import.json');
    expect((await spandrel('import --update a.arch')).err).toContain('name the sources: spandrel import --update a.arch SOURCE');
    const { exit, err } = await spandrel('import k8s -o a.arch');
    expect(exit).toBe(3);
    expect((await spandrel(/run spandrel (.*)/.exec(err)![1]!)).exit).toBe(0);
    expect([read('a.arch'), read('a.import.json')]).toEqual(before);
  });
});
