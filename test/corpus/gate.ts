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
/** The number of these cases that CI runs, beside those of the set `aimed`. solved-answers.test.ts has the solved steady states. */
const IN_CI: Readonly<Record<string, number>> = { scenarios: 16, fixes: Infinity, remedies: 1, sizing: 1, exports: 1, questions: 2 };
/** This design of `aimed` simulates for longer than all others together. */
const LONG_AIMED = 'aimed/reserved';

const titleOf = ({ design, name }: CorpusCase): string => `${design} [${name}]`;

function casesOfCi(suite: string, cases: readonly CorpusCase[]): CorpusCase[] {
  if (suite !== 'steady' && suite !== 'scenarios') return sampled(`corpus ${suite}`, cases, IN_CI[suite] ?? 0, titleOf);
  const aimed = cases.filter(({ group, design }) => group === 'aimed' && design !== LONG_AIMED);
  const small = cases.filter(({ group, design }) => group !== 'aimed' && !isCostlyDesign(design));
  return [...aimed, ...sampled(`corpus ${suite}`, small, IN_CI[suite] ?? 0, titleOf)];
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
    const ofCi = casesOfCi(suite.name, chosen);
    for (const each of chosen) {
      if (count++ % 2 !== half) continue;
      test(`${suite.name}: ${titleOf(each)}`, { tags: ofCi.includes(each) ? [] : ['release'] }, async () => {
        expect(deviations(known, each, await each.run()), `The list is test/corpus/misses/${suite.name}.txt`).toEqual([]);
      });
    }
  }
}
