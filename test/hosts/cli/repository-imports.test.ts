import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { readableRootOf } from '../../../src/platform/files/repository.js';
import { symlink } from '../../support/platform.js';
import { spandrelIn, workspace } from './run.js';

// `service` is a word for `app_server`, and `order_db` resembles `orders_db`.
const SHOP = `import "../../shared/platform.arch"
users buyers { rate: 5/s }
service shop
sql_database order_db
flow buy { buyers -> shop -> orders_db: write }
`;
const PLATFORM = 'kind service extends app_server { replicas: 2 }\nsql_database orders_db\n';

function monorepo(files = {}) {
  const { cwd } = workspace({ 'repo/shared/platform.arch': PLATFORM, 'repo/teams/shop/shop.arch': SHOP, ...files });
  const [root, team] = [path.join(cwd, 'repo'), path.join(cwd, 'repo', 'teams', 'shop')];
  return { root, team, spandrel: spandrelIn(team), text: () => readFileSync(path.join(team, 'shop.arch'), 'utf8') };
}

const errorsOf = (json) => json.findings.filter(({ severity }) => severity === 'error').map(({ code }) => code);

describe('a design in the folder of a team', () => {
  test.each([
    ['a clone', (git) => mkdirSync(git)],
    ['a linked working tree', (git) => writeFileSync(git, 'gitdir: elsewhere\n')],
  ])('imports from anywhere in %s', async (_, create) => {
    const { root, spandrel, text } = monorepo();
    create(path.join(root, '.git'));
    const own = await spandrel('solve shop.arch --format json');
    expect(own.exit).toBe(0);
    expect(own.json.components.orders_db.metrics.throughput.value).toBeCloseTo(5);
    expect(own.json.components).toEqual((await spandrelIn(root)('solve teams/shop/shop.arch --format json')).json.components);
    await spandrel('check --fix shop.arch');
    expect(text()).toContain('service shop');
    expect(text()).toContain('-> orders_db: write');
  });

  test('has the settings of its repository', async () => {
    const { root, spandrel } = monorepo({ 'repo/.archrc.json': '{ "checks": { "severity": { "component/unused": "error" } } }' });
    mkdirSync(path.join(root, '.git'));
    expect(errorsOf((await spandrel('check shop.arch --format json')).json)).toEqual(['component/unused']);
  });

  test('reads nothing above its repository, not even through a link', async () => {
    const { root, team, spandrel } = monorepo({ 'private.arch': 'cache private_thing' });
    mkdirSync(path.join(root, '.git'));
    symlink(path.join(root, '..', 'private.arch'), path.join(root, 'shared', 'link.arch'));
    writeFileSync(path.join(team, 'shop.arch'), 'import "../../../private.arch"\nimport "../../shared/link.arch"\n');
    const { json, out } = await spandrel('check shop.arch --format json');
    expect(errorsOf(json)).toEqual(['missing-import', 'missing-import']);
    expect(out).not.toContain('private_thing');
  });

  test('is compared with the imports of the base commit', async () => {
    const { root, spandrel } = monorepo();
    const git = (...args) => execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], { cwd: root });
    git('init', '--quiet');
    git('add', '.');
    git('commit', '--quiet', '--no-gpg-sign', '-m', 'Start');
    writeFileSync(path.join(root, 'shared', 'platform.arch'), PLATFORM.replace('replicas: 2', 'replicas: 3'));
    expect((await spandrel('diff shop.arch --base HEAD')).out).toMatch(/replicas\D+2\D+3/);
  });

  test.each([
    ['is outside of a repository', () => undefined],
    ['lacks the imported file', (root) => [mkdirSync(path.join(root, '.git')), rmSync(path.join(root, 'shared'), { recursive: true })]],
  ])('keeps its text and gets one error when it %s', async (_, prepare) => {
    const { root, spandrel, text } = monorepo();
    prepare(root);
    for (const flag of ['--fix', '--fix-all']) {
      const { exit, json } = await spandrel(`check ${flag} shop.arch --format json`);
      expect([exit, json.findings.map(({ code }) => code), text()]).toEqual([1, ['missing-import'], SHOP]);
    }
  });
});

test('a repository that contains the home folder gives no access', () => {
  const { cwd } = workspace({ '.git/HEAD': '', 'home/downloads/a.arch': '', 'home/code/.git/HEAD': '', 'home/code/team/a.arch': '' });
  const [home, downloads] = [path.join(cwd, 'home'), path.join(cwd, 'home', 'downloads')];
  expect(readableRootOf(downloads, home)).toBe(downloads);
  mkdirSync(path.join(home, '.git'));
  expect(readableRootOf(downloads, home)).toBe(downloads);
  expect(readableRootOf(path.join(home, 'code', 'team'), home)).toBe(path.join(home, 'code'));
});
