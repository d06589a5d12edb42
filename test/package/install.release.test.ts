import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { tutorialSteps } from '../../.config/scripts/docs/tutorial-steps.js';
import { ensureBuilt } from '../../.config/scripts/fresh.mjs';
import { ensureNpmPackage, tgz } from '../../.config/scripts/release/package.mjs';
import { packForRegistry } from '../../.config/scripts/release/npm-package.mjs';
import { invocation } from '../../.config/scripts/processes.mjs';
import { patternOf } from '../docs/output-pattern.js';

// Installs the package in an empty project outside the checkout and uses it there. `npm run test:git-install` does the same with a git URL.

const ROOT = path.resolve(import.meta.dirname, '../..');
const FROM_GIT = process.env.SPANDREL_INSTALL === 'git';
const MINUTE = 60_000;

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

let project = '';

/** Runs a program in the project, without the settings that `npm run` gives its scripts. */
function run(command: string, args: readonly string[], minutes = 5): Ended {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$|^NODE_ENV$/i.test(name)));
  const { status, stdout, stderr } = spawnSync(
    ...invocation(command, args, {
      cwd: project,
      env: { ...env, NO_COLOR: '1' },
      encoding: 'utf8',
      timeout: minutes * MINUTE,
    }),
  );
  return { code: status, stdout, stderr };
}

/** The command as npm has linked it. */
const spandrel = (...args: readonly string[]): Ended => run(path.join(project, 'node_modules', '.bin', 'spandrel'), args);

const json = ({ stdout }: Ended): unknown => JSON.parse(stdout);

beforeAll(async () => {
  project = mkdtempSync(path.join(os.tmpdir(), 'spandrel-install-'));
  writeFileSync(path.join(project, 'package.json'), JSON.stringify({ name: 'empty', private: true }));
  copyFileSync(path.join(ROOT, 'examples', 'first.arch'), path.join(project, 'first.arch'));
  if (!FROM_GIT) {
    await ensureBuilt();
    await ensureNpmPackage();
  }
  const source = FROM_GIT ? `git+file://${ROOT}` : tgz;
  const installed = run('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error', source], 25);
  if (installed.code !== 0) throw new Error(`npm install ${source} failed:\n${installed.stdout}${installed.stderr}`);
}, 30 * MINUTE);

afterAll(() => {
  rmSync(project, { recursive: true, force: true });
});

describe('the installed package', { timeout: 5 * MINUTE }, () => {
  test('brings the rasteriser and no other package', () => {
    const packages = readdirSync(path.join(project, 'node_modules')).filter((name) => !name.startsWith('.'));
    expect(packages).toEqual(['@resvg', 'spandrel']);
  });

  test('checks a design', () => {
    const { code, stdout } = spandrel('check', 'first.arch');
    expect(code).toBe(0);
    expect(stdout).toContain('first.arch:4:14  warning  db has no backup');
  });

  test("prints the outputs of the README's example", () => {
    const steps = tutorialSteps('../README.md');
    expect(steps).not.toEqual([]);
    for (const { design, command, output } of steps) {
      writeFileSync(path.join(project, 'start.arch'), design);
      const { code, stdout, stderr } = spandrel(...command.split(' ').slice(1));
      expect(stdout + stderr, command).toMatch(patternOf(output));
      expect(code, command).toBe(0);
    }
  });

  test('ends with 1 for a design with an error', () => {
    writeFileSync(path.join(project, 'broken.arch'), 'web_server web { replicas: many }\n');
    expect(spandrel('check', 'broken.arch').code).toBe(1);
  });

  test('solves a design', () => {
    const ended = spandrel('solve', 'first.arch', '--format', 'json');
    expect(ended.code).toBe(0);
    expect(json(ended)).toMatchObject({ expectations: [{ passed: true }] });
  });

  test('simulates a design', () => {
    const ended = spandrel('simulate', 'first.arch', '--duration', '20s', '--warmup', '2s', '--replications', '2', '--format', 'json');
    expect(ended.code).toBe(0);
    expect(json(ended)).toMatchObject({ expectations: [{ passed: true }] });
  });

  test('writes simulation results as a web page', () => {
    const ended = spandrel('simulate', 'first.arch', '--duration', '20s', '--warmup', '2s', '--replications', '2', '--format', 'html');
    expect(ended.code).toBe(0);
    expect(ended.stdout).toMatch(/^<!DOCTYPE html>[\s\S]*<\/html>\s*$/i);
  });

  test.each([
    ['shop.svg', '<svg'],
    ['shop.png', 'PNG'],
  ])('draws %s', (picture, signature) => {
    expect(spandrel('diagram', 'first.arch', '-o', picture)).toMatchObject({ code: 0 });
    expect(readFileSync(path.join(project, picture)).subarray(0, 2000).toString('latin1')).toContain(signature);
  });

  test('exports a design', () => {
    expect(spandrel('export', 'terraform', 'first.arch', '-o', 'first')).toMatchObject({ code: 0 });
    expect(existsSync(path.join(project, 'first', 'terraform.tf'))).toBe(true);
  });

  test('has the page of a rule that a finding names', () => {
    expect(existsSync(path.join(project, 'node_modules/spandrel/docs/rules/sql/no-backup.md'))).toBe(true);
  });

  test('is a library with types', () => {
    const program = "import { load, solve } from 'spandrel'; console.log(solve(await load('users u  web_server w  u -> w')).engine)";
    expect(run(process.execPath, ['--input-type=module', '--eval', program])).toMatchObject({ code: 0, stdout: 'solver\n', stderr: '' });
    const types = readFileSync(path.join(project, 'node_modules/spandrel/dist/library/index.d.mts'), 'utf8');
    expect(types).toContain('export declare function load(');
  });

  test('is a markdown-it plugin that draws during `md.render`, and can fail a build', () => {
    const page = ['---', 'title: x', '---', '```arch file=first.arch', '```', '```arch file=../first.arch', '```'];
    writeFileSync(path.join(project, 'page.md'), page.join('\n'));
    const program = `import { archDiagrams } from 'spandrel/markdown-it';
      import MarkdownIt from ${JSON.stringify(import.meta.resolve('markdown-it'))};
      const md = new MarkdownIt().use(archDiagrams, { failOnError: true });
      console.log(md.render(${JSON.stringify(page.slice(3, 5).join('\n'))}));
      md.render(${JSON.stringify(page.slice(3).join('\n'))}, { page: { inputPath: './page.md' } });`;
    const { code, stdout, stderr } = run(process.execPath, ['--input-type=module', '--eval', program]);
    expect(stdout).toMatch(/<img src="data:image\/svg\+xml,[^"]+" alt="Architecture diagram of /);
    expect(stderr).toContain('page.md:6: `../first.arch` is outside the `root` of the plugin');
    expect(code).toBe(1);
  });

  test('lets a program find the command and the manifest by path', () => {
    const find = "for (const file of ['dist/cli.js', 'package.json']) console.log(require.resolve('spandrel/' + file))";
    expect(run(process.execPath, ['--eval', find])).toMatchObject({ code: 0, stderr: '' });
  });
});

describe.skipIf(FROM_GIT)('the npm package', () => {
  test('has another name for the registry, with the same command and library', { timeout: 5 * MINUTE }, async () => {
    const renamed = await packForRegistry('@example/renamed', project);
    const prefix = path.join(project, 'other');
    expect(run('npm', ['install', '--prefix', prefix, '--offline', '--omit=optional', '--no-audit', renamed])).toMatchObject({ code: 0 });
    expect(run(path.join(prefix, 'node_modules/.bin/spandrel'), ['check', 'first.arch'])).toMatchObject({ code: 0 });
    writeFileSync(path.join(prefix, 'use.mjs'), "import { solve } from '@example/renamed';");
    expect(run(process.execPath, ['other/use.mjs'])).toMatchObject({ code: 0 });
    const manifest = (folder: string): unknown => JSON.parse(readFileSync(path.join(project, folder, 'package.json'), 'utf8'));
    expect(manifest('other/node_modules/@example/renamed')).not.toHaveProperty('private');
    expect(manifest('node_modules/spandrel')).toHaveProperty('private', true);
  });
});
