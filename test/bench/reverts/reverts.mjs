// Reverts each fix of sample.json in the source alone, and reports whether a test of CI then fails. docs/internals/testing.md has the result.
//   node test/bench/reverts/reverts.mjs --draw          prints the commits that can be reverted, in the order of the seed
//   node test/bench/reverts/reverts.mjs [COMMIT...]     runs the tests that sample.json lists for each fix, as CI runs them
//   --tests PATH   runs the tests of this path instead; repeat it for more
//   --types        first checks the types of the reverted source
// Later changes can overlap a fix, which then cannot be reverted. The result is that of commit 6c1d0d79b.
// Run it in a clone without changes. It edits that clone, and restores it after each fix.
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { parseArgs } from 'node:util';
import sample from './sample.json' with { type: 'json' };

const SOURCE = ['src', 'language', ':!*.md'];

const { values: options, positionals } = parseArgs({
  options: { draw: { type: 'boolean' }, types: { type: 'boolean' }, tests: { type: 'string', multiple: true } },
  allowPositionals: true,
});

const run = (program, args, input) => spawnSync(program, args, { input, encoding: 'utf8', maxBuffer: 1e9 });
const npm = (script, ...args) => run('npm', ['run', '--silent', script, '--', ...args]);
const patchOf = (commit) => run('git', ['show', '--format=', '--binary', '--diff-merges=off', commit, '--', ...SOURCE]).stdout;
const apply = (patch, ...flags) => run('git', ['apply', ...flags], patch).status === 0;

function printDraw() {
  const commits = run('git', ['rev-list', `-${sample.commits}`, sample.base])
    .stdout.trim()
    .split('\n');
  const ranked = commits.map((commit) => `${hash('sha256', `${sample.seed}\n${commit}`)} ${commit}`).sort();
  for (const commit of ranked.map((line) => line.split(' ')[1])) {
    if (apply(patchOf(commit), '--reverse', '--check')) console.log(run('git', ['log', '-1', '--format=%h %s', commit]).stdout.trim());
  }
}

/** The first test of CI that fails among those of some paths. */
function firstFailure(paths) {
  const all = fs.globSync('test/**/*.test.ts', { exclude: ['**/node_modules', 'test/vscode/**', '**/*.release.test.ts'] });
  const files = all.filter((file) => paths.some((start) => file.startsWith(`test/${start}`)));
  const byScript = Map.groupBy(files, (file) => (file.startsWith('test/export-tools/') ? 'test:exports' : 'unit'));
  for (const [script, own] of [...byScript].sort(([a], [b]) => b.localeCompare(a))) {
    const { status, stdout, stderr } = npm(script, '--tags-filter=!release', '--bail=1', '--reporter=dot', '--no-color', ...own);
    if (status === 0) continue;
    const failure = /FAIL +(.*)/.exec(stdout + stderr)?.[1];
    if (failure === undefined) throw new Error(`The tests did not run:\n${stdout}${stderr}`);
    return failure;
  }
  return undefined;
}

function judgeRevert(commit, paths) {
  const patch = patchOf(commit);
  if (!apply(patch, '--reverse')) return 'cannot be reverted';
  try {
    if (npm('generate').status !== 0 || (options.types && npm('types').status !== 0)) return 'does not compile';
    const failure = firstFailure(paths);
    return failure === undefined ? 'missed' : `caught by ${failure}`;
  } finally {
    apply(patch);
  }
}

function printOutcomes() {
  const fixes = Object.entries(sample.fixes).filter(([commit]) => positionals.length === 0 || positionals.includes(commit));
  let caught = 0;
  for (const [commit, paths] of fixes) {
    const outcome = judgeRevert(commit, options.tests ?? paths);
    if (outcome.startsWith('caught')) caught++;
    console.log(`${commit} ${outcome}`);
  }
  npm('generate');
  console.log(`${caught} of ${fixes.length} caught`);
}

if (options.draw) printDraw();
else printOutcomes();
