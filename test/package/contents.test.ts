// The files of the npm package, without an installation. `install.release.test.ts` installs it.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { ensureNpmPackage } from '../../.config/scripts/release/npm-package.mjs';
import { workspace } from '../hosts/cli/run.js';
import { build } from '../support/built.js';
import { ROOT } from '../support/bundle.js';

let files: readonly string[] = [];

beforeAll(async () => {
  await build();
  files = await ensureNpmPackage();
});

test.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', 'docs/README.md', 'docs/reference/editor.md', 'examples/README.md'])(
  'the package holds every file that %s links to',
  (page) => {
    const text = readFileSync(path.join(ROOT, page), 'utf8');
    const links = [...text.matchAll(/\]\((?!https:|mailto:|#)([^)#\s]+)/g)].map(([, link = '']) =>
      path.posix.join(path.posix.dirname(page), link),
    );
    expect(links.filter((link) => !files.includes(link))).toEqual([]);
  },
);

test('the package holds the pages of the rules, and neither sources nor tests', () => {
  expect(files).toContain('docs/rules/sql/no-backup.md');
  expect(files.filter((file) => /^(?:src|test|language|\.config)\/|\.tsx?$/.test(file))).toEqual([]);
});

test('the command, the library and the plugin run from these files alone', () => {
  const { cwd } = workspace({ 'a.arch': 'users u  web_server w  u -> w' });
  for (const file of files.filter((each) => /^dist\/|^package\.json$/.test(each)))
    cpSync(path.join(ROOT, file), path.join(cwd, 'node_modules/spandrel', file));
  const node = (...args: string[]): string => execFileSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const program = `import { load, solve } from 'spandrel';
    import { archDiagrams } from 'spandrel/markdown-it';
    import manifest from 'spandrel/package.json' with { type: 'json' };
    console.log(solve(await load('users u  web_server w  u -> w')).engine, typeof archDiagrams, manifest.name, import.meta.resolve('spandrel/dist/cli.js'));`;
  expect(node('--input-type=module', '--eval', program)).toMatch(/^solver function spandrel file:.*cli\.js$/m);
  expect(JSON.parse(node('node_modules/spandrel/dist/cli.js', 'solve', 'a.arch', '--format', 'json'))).toMatchObject({ engine: 'solver' });
});
