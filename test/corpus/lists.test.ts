import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { GIT, needs } from '../support/platform.js';
import { knownFailures, parseAnswers } from './answers.js';
import { runCommand } from './command.js';
import { corpusDesign, corpusDesigns, corpusTexts } from './designs.js';
import { knownMisses, MISSES_FOLDER } from './known-misses.js';
import { grownMisses } from './miss-history.js';
import { answerSuites } from './suites.js';
import { requireValidAnswers } from './valid-answers.js';

/** The suites that every design with such answers must join. */
const COMPLETE = ['steady', 'scenarios', 'fixes', 'reports', 'faults'];

test('the answers fit their designs', { tags: 'release' }, async () => {
  for (const each of corpusDesigns()) await expect(requireValidAnswers(each)).resolves.toBeUndefined();
});

test.each([
  ['', 'lacks the verdict'],
  ['[stedy]\nerrors(default) < 1% | holds | Idle.', 'has no [stedy]'],
  ['[steady]\nutilization(web) | ..1 | Idle.', 'is not a metric'],
])('the answers %j are refused', async (values, message) => {
  const text = 'users u  app_server web  u -> web  expect errors(default) < 1%';
  await expect(requireValidAnswers({ name: 'a', file: 'a.arch', text, ...parseAnswers(values) })).rejects.toThrow(message);
});

test('a design that is named as a remedy should meet the failed expectations', () => {
  for (const { name, answers } of corpusDesigns()) {
    for (const { twin, section } of answers.filter((each) => each.type === 'twin')) {
      const repaired = corpusDesign(`${path.posix.dirname(name)}/${twin}`).answers;
      for (const failure of knownFailures(answers, section))
        expect(repaired, name).toContainEqual(expect.objectContaining({ section, name: failure.name, verdict: 'holds' }));
    }
  }
});

test.each(answerSuites(runCommand))('the list of $name agrees with its cases', async (suite) => {
  const known = knownMisses(suite.name);
  const cases = new Map<string, string[]>();
  for (const each of corpusTexts())
    for (const { name } of await suite.casesOf(each)) cases.set(each.name, [...(cases.get(each.name) ?? []), name]);
  for (const [name, misses] of known)
    expect(cases.get(name) ?? null, name).toSatisfy((own) => own && misses.every((each) => own.includes(each.case)));
  const unlisted = COMPLETE.includes(suite.name) ? [...cases.keys()].filter((name) => !known.has(name)) : [];
  expect(unlisted, 'Run these designs, and give each a heading in the list').toEqual([]);
});

test('the lists of known misses have grown only with new designs', () => {
  const grown = grownMisses(MISSES_FOLDER);
  needs({ what: 'a Git repository', isMet: grown !== null });
  expect(grown).toEqual([]);
});

test('a further or worse miss of a listed design is found, also after its commit and in a shallow clone', { tags: 'release' }, () => {
  needs(GIT);
  const cwd = mkdtempSync(path.join(tmpdir(), 'spandrel-misses-'));
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false'].flatMap((each) => ['-c', each]);
  const git = (...args: string[]) => execFileSync('git', [...settings, ...args], { cwd, stdio: 'pipe' });
  const grownWith = (text: string, folder = 'misses') => {
    writeFileSync(path.join(cwd, folder, 'list.txt'), text);
    return grownMisses(path.join(cwd, folder));
  };
  const first = '[a]\nsteady | x | wrong failure\n[b]\n';
  const further = `${first}steady | y | open verdict | A cause.`;
  mkdirSync(path.join(cwd, 'misses'));
  git('init');
  expect(grownWith(first)).toBeNull();
  git('add', '.');
  git('commit', '-m', 'First');
  git('clone', '--depth=1', pathToFileURL(cwd).href, 'shallow');
  expect(grownWith('[a]\r\n[b]\r\n[new]\r\nsteady | x | wrong pass')).toEqual([]);
  expect(grownWith(first.replace('wrong failure', 'open verdict'))).toEqual([]);
  expect(grownWith(first.replace('wrong failure', 'wrong pass'))).toEqual(['list.txt: [a] has gained steady | x | wrong pass']);
  expect(grownWith('[a]')).toEqual(['list.txt: [b] has left the list']);
  expect(grownWith(further, 'shallow/misses')).toHaveLength(1);
  expect(grownWith(further)).toHaveLength(1);
  git('commit', '-am', 'Second');
  expect(grownWith(further)).toEqual(['list.txt: [b] has gained steady | y | open verdict']);

  // A mended wrong pass gives Omit its first cases in that section.
  const omit = (...lines: string[]) => writeFileSync(path.join(cwd, 'misses/omit.txt'), ['[c]', ...lines].join('\n'));
  const [wrong, mended] = [`${first}[c]\nsteady | z | wrong pass`, `${first}[c]`];
  const [time, iops] = ['s.time, steady | verdict | not named', 's.iops, steady | verdict | not named'];
  omit();
  grownWith(wrong);
  git('add', 'misses');
  git('commit', '-m', 'Third');
  omit(time);
  expect([grownWith(wrong), grownWith(mended)]).toEqual([[`omit.txt: [c] has gained ${time}`], []]);
  git('commit', '-am', 'Fourth');
  omit(time, iops);
  expect(grownWith(mended)).toEqual([`omit.txt: [c] has gained ${iops}`]);

  // A named fact cannot fall silent again.
  omit(time);
  expect(grownWith(mended.replace('wrong failure', 'named'))).toEqual([]);
  git('commit', '-am', 'Fifth');
  expect(grownWith(mended)).toEqual(['list.txt: [a] has gained steady | x | wrong failure']);
  rmSync(cwd, { recursive: true });
});
