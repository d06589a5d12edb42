import { createHash } from 'node:crypto';
import { existsSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, vi } from 'vitest';
import type { Review } from '../../../src/features/review/index.js';
import { workspace, type Outcome } from '../../hosts/cli/run.js';
import { symlink } from '../../support/platform.js';
import { ci } from './pull-request.js';
import { git, repository, SHOP, SMALLER_SHOP } from './repository.js';

const MAIN = 'import "lib/api.arch"\nusers visitors { rate: 100/s }\nvisitors -> api\nexpect utilisation(api) < 40%\n';
const WITH_STORE = `${MAIN}sql_database db { backup: on }\n`;
const part = (replicas: number): string => `app_server api { replicas: ${replicas}  time: 10ms }\n`;

const DIFF = 'diff --base HEAD --fail-on breaking --format json';
const result = ({ exit, json }: Outcome): unknown[] => [
  exit,
  ...(json as { files: Review[] }).files.map(({ file, status }) => `${status} ${file.replaceAll(path.sep, '/')}`),
];
const refusal = (reason: string): object => ({ exit: 64, out: '', err: expect.stringMatching(new RegExp(`^spandrel: .*${reason}.*\n$`)) });

describe('a base that cannot be read', () => {
  it('is refused when a submodule lacks its commit, and ci fetches the commit', async () => {
    const library = repository({ 'api.arch': part(3), 'shop.arch': SHOP });
    const origin = repository({ 'main.arch': WITH_STORE });
    git(origin.cwd, 'submodule', 'add', '--quiet', pathToFileURL(library.cwd).href, 'lib');
    const base = origin.commit();
    library.write('shop.arch', null);
    library.commit();
    git(origin.cwd, 'submodule', 'update', '--quiet', '--remote');
    origin.write('main.arch', MAIN);
    origin.commit();
    const { cwd, spandrel } = workspace();
    git(cwd, 'clone', '--quiet', pathToFileURL(origin.cwd).href, '.');
    expect(await spandrel(`diff --base ${base}`)).toMatchObject(refusal('the submodule lib is not checked out'));
    git(cwd, 'submodule', 'update', '--quiet', '--init', '--depth=1');
    expect(await spandrel(`diff --base ${base} main.arch`)).toMatchObject(refusal(`the submodule lib lacks a commit.*${library.first}`));
    const { exit, log } = await ci({ cwd, env: {} }, {}, '--base', base);
    expect(exit).toBe(2);
    expect(log).toMatch(/^✗ main\.arch: .*the data of db/m);
    expect(log).toMatch(/^✗ lib.shop\.arch.* deleted/m);
  });

  it.each([
    ['main.arch', 'main.arch cannot be read'],
    ['lib/api.arch', 'lib/api.arch cannot be read'],
    ['lib', 'cannot be read'],
  ])('is refused when the object of %s is missing', async (name, reason) => {
    const { cwd, spandrel, write } = repository({ 'main.arch': WITH_STORE, 'lib/api.arch': part(3) });
    write('main.arch', MAIN);
    const id = git(cwd, 'rev-parse', `HEAD:${name}`);
    rmSync(path.join(cwd, '.git', 'objects', id.slice(0, 2), id.slice(2)));
    expect(await spandrel(DIFF)).toMatchObject(refusal(reason));
  });

  it('is refused when a partial clone cannot fetch a file', async () => {
    const origin = repository({ 'shop.arch': SHOP });
    origin.write('shop.arch', SMALLER_SHOP);
    origin.commit();
    git(origin.cwd, 'config', 'uploadpack.allowFilter', 'true');
    const { cwd, spandrel } = workspace();
    git(cwd, 'clone', '--quiet', '--filter=blob:none', pathToFileURL(origin.cwd).href, '.');
    rmSync(origin.cwd, { recursive: true });
    expect(await spandrel('diff --base HEAD~1')).toMatchObject(refusal('shop.arch cannot be read'));
  });

  it('is refused for a pointer of Git LFS, until its object is downloaded', async () => {
    const old = '9ms\n11ms\n';
    const id = createHash('sha256').update(old).digest('hex');
    const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${id}\nsize ${old.length}\n`;
    const { spandrel, write } = repository({ 'shop.arch': SHOP.replace('10ms', 'empirical("t.csv")'), 't.csv': pointer });
    write('t.csv', '19ms\n21ms\n');
    expect(await spandrel(DIFF)).toMatchObject(refusal('t.csv is in Git LFS and was not downloaded'));
    write(`.git/lfs/objects/${id.slice(0, 2)}/${id.slice(2, 4)}/${id}`, old);
    expect(result(await spandrel(DIFF))).toEqual([2, 'compared shop.arch']);
  });

  it.each([
    ['U2FsdGVk\n', 'lib/api.arch is stored through the filter crypt'],
    ['\0CRYPT', 'lib/api.arch is not a text file'],
  ])('is refused for the encrypted import %j', async (stored, reason) => {
    const { spandrel, write } = repository({ 'main.arch': WITH_STORE, 'lib/api.arch': stored, '.gitattributes': 'lib/* filter=crypt\n' });
    write('main.arch', MAIN);
    write('lib/api.arch', part(3));
    expect(await spandrel(`${DIFF} main.arch`)).toMatchObject(refusal(reason));
  });

  it('is refused for a link that leaves the repository', async () => {
    const { cwd, spandrel, commit } = repository({});
    symlink(path.join(workspace({ 'shop.arch': SHOP }).cwd, 'shop.arch'), path.join(cwd, 'shop.arch'));
    commit();
    expect(await spandrel(DIFF)).toMatchObject(refusal('shop.arch is a link to a file that Git does not store'));
  });
});

describe('Git decides what is tracked', () => {
  it('a tracked design is compared and checked although .gitignore matches it', async () => {
    const { cwd, spandrel, write } = repository({ 'out/a/shop.arch': SHOP, 'gen.arch': SHOP });
    write('.gitignore', 'out\ngen.arch\n');
    write('out/a/shop.arch', SMALLER_SHOP);
    write('out/a/untracked.arch', '{');
    write('gen.arch', SMALLER_SHOP);
    expect(result(await spandrel(DIFF))).toEqual([2, 'compared gen.arch', 'compared out/a/shop.arch']);
    expect((await spandrel('check .')).err).toContain(' 2 files: ');
    git(cwd, 'rm', '--quiet', '--cached', 'gen.arch');
    expect(result(await spandrel(DIFF))).toEqual([2, 'compared out/a/shop.arch', 'deleted gen.arch']);
  });

  it('a tracked design is compared in a folder whose name starts with a dot', async () => {
    const { spandrel, write } = repository({
      '.github/shop.arch': SHOP,
      '.github/same.arch': SHOP,
      '.old/gone.arch': WITH_STORE.replace(/^import.*/, part(3)),
    });
    write('.github/shop.arch', SMALLER_SHOP);
    write('.github/untracked.arch', '{');
    write('.old/gone.arch', null);
    expect(result(await spandrel(DIFF))).toEqual([2, 'compared .github/shop.arch', 'deleted .old/gone.arch']);
  });

  it('a named design that became unreadable is not left out', async () => {
    const { spandrel, write } = repository({ 'shop.arch': SHOP });
    write('shop.arch', '\0');
    expect(await spandrel(`${DIFF} shop.arch`)).toMatchObject(refusal('shop.arch is not a text file'));
  });

  it('a design that moved into an import is compared with the file that imports it', async () => {
    const { spandrel, write } = repository({ 'shop.arch': SHOP });
    write('shop.arch', null);
    write('main.arch', 'import "part.arch"\nexpect utilisation(api) < 40%\n');
    write('part.arch', 'users visitors { rate: 100/s }\napp_server api { replicas: 3  time: 10ms }\n');
    expect((await spandrel('diff --base HEAD')).out).toMatch(/^✗ main\.arch \(was shop\.arch\): the change destroys the data of db/);
  });

  it('a design that is imported for the first time is also compared on its own', async () => {
    const { spandrel, write, commit } = repository({ 'lib/api.arch': `${part(3)}sql_database db\n` });
    write('lib/api.arch', part(3));
    write('main.arch', MAIN);
    expect(result(await spandrel(DIFF))).toEqual([2, 'added main.arch', 'compared lib/api.arch']);
    commit();
    write('lib/api.arch', part(4));
    expect(result(await spandrel(DIFF))).toEqual([0, 'compared main.arch']);
  });

  it('a design is deleted when its folder becomes a link', async () => {
    const { cwd, spandrel, commit } = repository({ 'a/shop.arch': SHOP });
    renameSync(path.join(cwd, 'a'), path.join(cwd, 'node_modules'));
    symlink('node_modules', path.join(cwd, 'a'));
    commit();
    expect(result(await spandrel(DIFF.replace('HEAD', 'HEAD~1')))).toEqual([2, 'deleted a/shop.arch']);
  });

  it('a design outside of a sparse checkout is not deleted, and its committed changes count', async () => {
    const files = { 'a/shop.arch': SHOP, 'b/main.arch': MAIN.replace('lib/api.arch', 'lib'), 'b/lib/api.arch': part(3) };
    const { cwd, spandrel, write, commit } = repository(files);
    write('b/lib/api.arch', part(2));
    commit();
    git(cwd, 'sparse-checkout', 'set', 'a');
    expect(existsSync(path.join(cwd, 'b'))).toBe(false);
    expect(result(await spandrel(DIFF))).toEqual([0]);
    expect(result(await spandrel(`${DIFF.replace('HEAD', 'HEAD~1')} b`))).toEqual([2, 'compared b/main.arch']);
    git(cwd, 'reset', '--soft', 'HEAD~1');
    expect(await spandrel(DIFF)).toMatchObject(refusal('b/lib/api.arch has staged changes'));
  });

  it('converted line ends are no change', async () => {
    const { cwd, spandrel, write } = repository({ 'main.arch': MAIN, 'lib/api.arch': part(3) });
    write('main.arch', null);
    write('lib/api.arch', null);
    git(cwd, '-c', 'core.autocrlf=true', 'checkout', '--', '.');
    expect(result(await spandrel(DIFF))).toEqual([0]);
  });

  it('a committed folder that looks like a repository is a folder', async () => {
    const config = '[core]\nrepositoryformatversion = 0\nbare = false\nworktree = .\n';
    const lookalike = { 'a/HEAD': 'ref: refs/heads/main\n', 'a/config': config, 'a/objects/keep': '', 'a/refs/keep': '' };
    const { spandrel, write } = repository({ 'a/shop.arch': SHOP, ...lookalike });
    write('a/shop.arch', SMALLER_SHOP);
    expect(result(await spandrel(`${DIFF} a`))).toEqual([2, 'compared a/shop.arch']);
  });

  it('the variables of a hook do not lead to another repository', async () => {
    const [{ spandrel }, other] = [repository({ 'shop.arch': SHOP }), repository({})];
    vi.stubEnv('GIT_DIR', path.join(other.cwd, '.git'));
    const outcome = await spandrel(DIFF).finally(() => vi.unstubAllEnvs());
    expect(result(outcome)).toEqual([0]);
  });
});
