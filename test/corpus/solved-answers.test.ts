// The known answers of every steady state that formulas settle. The gate also has those that need a simulation.
import { expect, test } from 'vitest';
import { needsTraces, wantsSimulation } from '../../src/analysis/judge/index.js';
import { solved } from '../catalogue/kinds/design.js';
import { STEADY } from './answers.js';
import { corpusDesign } from './designs.js';
import { deviations, knownMisses } from './known-misses.js';
import { isWrongVerdict, runOutcomes } from './outcomes.js';

/** Below this share of compared designs, too many have begun to need a simulation. */
const LEAST_SHARE = 0.5;

test('the solved steady states have only their listed misses', async () => {
  const known = knownMisses('steady');
  const compared: string[][] = [];
  for (const name of known.keys()) {
    const { text, answers: all } = corpusDesign(name);
    const results = await solved(text);
    if (results.expectations.some((each) => wantsSimulation(each, 'undecided') || needsTraces(each))) continue;
    const answers = all.filter(({ section }) => section === STEADY);
    const outcomes = runOutcomes(results, answers);
    // Only the whole command has the conditions that can name a fact.
    if (answers.some(({ type }) => type === 'fact') && outcomes.some(isWrongVerdict)) continue;
    compared.push(deviations(known, { design: name, name: STEADY }, outcomes));
  }
  expect(compared.flat(), 'The list is test/corpus/misses/steady.txt').toEqual([]);
  expect(compared.length).toBeGreaterThan(LEAST_SHARE * known.size);
});
