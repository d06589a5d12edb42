import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { tutorialSteps } from '../../.config/scripts/docs/tutorial-steps.js';
import { workspace } from '../hosts/cli/run.js';
import { withoutThreads } from '../features/optimize/threads.js';
import { GIT, needs } from '../support/platform.js';
import { shareRuns } from '../support/shared-runs.js';
import { patternOf } from './output-pattern.js';
import { pageRenewal } from './renewal.js';

shareRuns();

const AUTHOR = ['-c', 'user.name=Reader', '-c', 'user.email=reader@example.com'];
const GIT_ENVIRONMENT = { PATH: process.env['PATH'], GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };

test('each command of the tutorial prints the output on the page', { tags: 'release' }, async () => {
  const steps = tutorialSteps();
  expect([...new Set(steps.map(({ section }) => section))]).toEqual([1, 2, 3, 4, 5, 6, 7]);
  await follow('start/tutorial.md', 'start.arch');
});

test('the design of the README has the capacity, the outage, the fix and the export that it shows', async () => {
  const steps = tutorialSteps('../README.md');
  expect(steps.map(({ command }) => command.split(' ')[1])).toEqual(['solve', 'explain', 'export']);
  await follow('../README.md', 'start.arch');
});

const DOCS = new URL('../../docs/', import.meta.url);
const pagesIn = (folder: string): string[] => readdirSync(new URL(folder, DOCS)).map((file) => `${folder}/${file}`);
const hasSteps = (page: string): boolean => tutorialSteps(page).length > 0;
const PAGES = ['start/your-own-system.md', 'concepts/how-a-text-is-read.md', 'reference/capacity.md', ...pagesIn('kinds')];

test.each(PAGES.filter(hasSteps))('each command of %s prints the output on the page', followPage);

const LONG_PAGES = ['concepts/guesses.md', ...pagesIn('guides')];

test.each(LONG_PAGES.filter(hasSteps))('each command of %s prints the output on the page', { tags: 'release' }, followPage);

async function followPage(page: string): Promise<void> {
  needs(GIT);
  const text = readFileSync(new URL(page, DOCS), 'utf8').replaceAll('\r\n', '\n');
  const inputs = [...text.matchAll(/`(?!design\.arch)([\w.]+)`:\n\n```(?:arch|csv|json|yaml)\n([^`]*)/g)];
  await follow(page, 'design.arch', Object.fromEntries(inputs.map(([, name = '', content = '']) => [name, content])));
}

/** Runs the steps of a page in a new folder with the files, and compares each output and exit code. `SPANDREL_RENEW=1` writes those that differ. */
async function follow(page: string, designFile: string, files: Record<string, string> = {}): Promise<void> {
  const { cwd, spandrel } = workspace(files);
  const renew = process.env['SPANDREL_RENEW'] === '1' ? pageRenewal(page) : null;
  let written = '';
  let exit = 0;
  for (const { design, command, output } of tutorialSteps(page)) {
    if (design !== written) writeFileSync(path.join(cwd, designFile), (written = design));
    if (command === 'echo $?') {
      if (!renew) expect(`${exit}\n`, 'the exit code on the page').toBe(output);
      exit = 0;
      continue;
    }
    expect(exit, `the page omits the exit code of the command before "${command}"`).toBe(0);
    const [program, ...args] = [...command.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    if (program === 'git') {
      expect(execFileSync('git', [...AUTHOR, ...args], { cwd, env: GIT_ENVIRONMENT, encoding: 'utf8' })).toBe(output);
      continue;
    }
    expect(program).toBe('spandrel');
    const outcome = await withoutThreads(() => spandrel(args));
    const printed = outcome.out + outcome.err;
    expect(printed, command).toMatch(patternOf(renew?.(command, output, printed, outcome.exit) ?? output));
    // A renewal has written the exit code.
    exit = renew ? 0 : outcome.exit;
  }
  expect(exit, 'the page omits the exit code of its last command').toBe(0);
}
