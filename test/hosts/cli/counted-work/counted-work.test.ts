// Bounds the work of each verb. Unlike a time, a count does not depend on the machine or its load.
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { run } from '../../../../src/hosts/cli/program.js';
import { design as designOf } from '../../../catalogue/kinds/design.js';
import { withoutThreads } from '../../../features/optimize/threads.js';
import { build, CLI } from '../../../support/built.js';
import { counting, withStore } from '../../../support/store.js';
import { workspace } from '../run.js';
import { isRenewing, missesOf, RENEW, writeBounds } from './bounds.js';
import { DESIGNS, earlier, FILES, ON_DESIGNS, OTHERS, reworded, SWEEP, TINY } from './cases.js';

const COMMANDS = { ...ON_DESIGNS, ...OTHERS };
const BUDGET = 1_000_000;
const ADVICE = `Remove the new work, or renew the bounds: ${RENEW}`;
/** The exit codes of a verb that has done its work. */
const ANSWERS = [0, 1, 2, 4];

/** These verbs search, which takes seconds on any design. */
const SEARCHES = ['report', 'calibrate', 'compare', 'ci'];
/** CI counts the bytes of the most frequent commands. */
const FREQUENT = ['check', 'solve', 'help'];

const inCiIf = (isCheap: boolean) => ({ tags: isCheap ? [] : ['release'] });

/** A folder with the inputs of a command. */
async function folderFor(name: string, text: string): Promise<string> {
  const { cwd, spandrel } = workspace({ ...FILES, 'a.arch': earlier(text), 'earlier.arch': earlier(text), 'empty.arch': '' });
  if (name === 'ci') {
    const env = { PATH: process.env.PATH, HOME: cwd, GIT_CONFIG_NOSYSTEM: '1' };
    for (const args of ['init -q', 'add a.arch', '-c user.name=Test -c user.email=test@example.com commit -qm Base'])
      execFileSync('git', args.split(' '), { cwd, env, stdio: 'ignore' });
  }
  writeFileSync(path.join(cwd, 'a.arch'), text);
  if (name === 'merge') await withoutThreads(() => spandrel(`${SWEEP} --shard 1/1 -o part.json`));
  // The solver keeps the solutions of the last eight networks, and those of an earlier test would lower a count.
  for (let rate = 101; rate <= 108; rate++)
    solveArchitecture(await designOf(`users u { rate: ${rate}/s }  app_server a { time: ${rate}us }  u -> a`));
  await spandrel('check empty.arch');
  return cwd;
}

async function workOf(command: string, cwd: string) {
  let errors = '';
  const { result: exit, ...work } = await counting(() =>
    withoutThreads(() =>
      run(command.split(' '), {
        cwd,
        budget: BUDGET,
        env: {},
        terminal: { out: false, err: false },
        columns: 100,
        manual: null,
        out: () => undefined,
        err: (text) => (errors += text),
        stdin: () => Promise.resolve(new Uint8Array()),
        onInterrupt: () => () => undefined,
      }),
    ),
  );
  expect(ANSWERS, errors).toContain(exit);
  expect(errors).not.toMatch(/^spandrel: /m);
  return work;
}

test('every verb of the program has a command in cases.ts', async () => {
  const { out } = await workspace().spandrel('--help');
  const verbs = out.match(/(?<=^ {2})[a-z][\w-]*/gm);
  expect(new Set(Object.values(COMMANDS).map((command) => command.split(' ')[0]))).toEqual(new Set(verbs));
});

const CASES = Object.entries(ON_DESIGNS).flatMap((command) => Object.entries(DESIGNS).map((design) => [...command, ...design]));

for (const [name, command, design, text] of CASES) {
  const options = inCiIf(design === 'chain' && !SEARCHES.includes(name));
  test(`${name} stays within its bounds on the design ${design}, and simulates nothing twice`, options, async () => {
    const cwd = await folderFor(name, text);
    await withStore(async () => {
      const { solves, events } = await workOf(command, cwd);
      expect.soft(missesOf(name, { [`${design} solves`]: solves, [`${design} events`]: events }), ADVICE).toEqual([]);
      if (events === 0) return;
      expect.soft((await workOf(command, cwd)).events, 'events of a second run').toBe(0);
      writeFileSync(path.join(cwd, 'a.arch'), reworded(text));
      expect.soft((await workOf(command, cwd)).events, 'events after a changed title, owner, image and comment').toBe(0);
    });
  });
}

for (const [name, command] of Object.entries(COMMANDS))
  test(`${name} stays within its bound of loaded bytes`, inCiIf(FREQUENT.includes(name)), async () => {
    await build();
    const args = ['--require', path.join(import.meta.dirname, 'loaded-bytes.cjs'), CLI, ...command.split(' ')];
    // With the real budget, the search takes too long.
    if (name === 'report' || name === 'ci') args.push('--no-search');
    const env = { ...process.env, SPANDREL_STORE: 'off', GITHUB_ACTIONS: '', GITHUB_STEP_SUMMARY: '' };
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: await folderFor(name, TINY), env, input: '', encoding: 'utf8' });
    expect(ANSWERS, stderr).toContain(status);
    const bytes = Number(/^loaded (\d+) bytes$/m.exec(stderr)?.[1]);
    expect(bytes, stderr).toBeGreaterThan(0);
    expect(missesOf(name, { 'loaded KiB': Math.ceil(bytes / 1024) }), ADVICE).toEqual([]);
  });

afterAll(() => {
  const columns = Object.keys(DESIGNS).flatMap((design) => [`${design} solves`, `${design} events`]);
  if (isRenewing) writeBounds(Object.keys(COMMANDS), ['loaded KiB', ...columns]);
});
