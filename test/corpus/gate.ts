import { expect, test } from 'vitest';
import { isExhaustive, sampled } from '../support/sample.js';
import type { CorpusCase } from './case.js';
import { runCommand } from './command.js';
import { corpusTexts, isCostlyDesign } from './designs.js';
import { deviations, knownMisses } from './known-misses.js';
import { firstFixSuite, PROMISES } from './promises.js';
import { questionedDesigns, questionSuite } from './questions.js';
import { answerSuites } from './suites.js';

/** The sizes of the samples outside of the release tier. Every other suite runs whole, as do the steady states and the scenarios of small designs. */
const SAMPLES: Readonly<Record<string, number>> = {
  steady: 16,
  scenarios: 6,
  remedies: 3,
  reports: 1,
  sizing: 1,
  exports: 1,
  faults: 2,
  'dead-ends': 1,
  questions: 4,
  promises: 3,
  'first-fix': 2,
};
/** The designs of `aimed` that simulate for seconds. */
const LONG_AIMED = ['aimed/reserved', 'aimed/open-beside-closed'];

const titleOf = ({ design, name }: CorpusCase): string => `${design} [${name}]`;

/** CI also has the solved steady states of all sets, in solved-answers.test.ts. */
function isInCi(suite: string, { group, design }: CorpusCase): boolean {
  return suite === 'fixes' || (['steady', 'scenarios'].includes(suite) && group === 'aimed' && !LONG_AIMED.includes(design));
}

/** Declares a test for every second case, so that two workers share the corpus. */
export async function corpusGate(half: 0 | 1): Promise<void> {
  const designs = corpusTexts();
  let count = 0;
  const questions = questionSuite(runCommand, isExhaustive ? 'all' : 'solved');
  const laws = [questions, PROMISES, firstFixSuite(runCommand)];
  for (const suite of [...answerSuites(runCommand), ...laws]) {
    const known = laws.includes(suite) ? questionedDesigns() : knownMisses(suite.name);
    const cases: CorpusCase[] = [];
    for (const design of designs.filter(({ name }) => known.has(name))) cases.push(...(await suite.casesOf(design)));
    const always = cases.filter(({ design }) => ['steady', 'scenarios'].includes(suite.name) && !isCostlyDesign(design));
    const others = cases.filter((each) => !always.includes(each));
    const chosen = [...always, ...sampled(`corpus ${suite.name}`, others, SAMPLES[suite.name] ?? Infinity, titleOf)];
    for (const each of chosen) {
      if (count++ % 2 !== half) continue;
      test(`${suite.name}: ${titleOf(each)}`, { tags: isInCi(suite.name, each) ? [] : ['release'] }, async () => {
        expect(deviations(known, each, await each.run()), `The list is test/corpus/misses/${suite.name}.txt`).toEqual([]);
      });
    }
  }
}
