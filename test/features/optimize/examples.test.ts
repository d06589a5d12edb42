import { expect, test } from 'vitest';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { cheapestDesign, spaceOf } from '../../../src/features/optimize/search/cheapest.js';
import { variablesOf } from '../../../src/features/edits/variables.js';
import { design } from '../../catalogue/kinds/design.js';
import { isCampaign, within } from '../../support/campaign.js';
import { finished, optimized } from './designs.js';
import { exampleText as textOf, SMALL_EXAMPLES } from '../../support/examples.js';

const EXAMPLES = isCampaign ? SMALL_EXAMPLES : ['storage.arch'];
/** The search uses seed 1. */
const OTHER_SEED = 977;

function findingsOf(architecture: Architecture): string[] {
  return checkArchitecture(architecture, solveArchitecture(architecture)).map(({ code, component }) => `${code} ${component ?? ''}`);
}

test.each(EXAMPLES)(
  'the proposal for %s adds no finding, and keeps every expectation with a seed that the search did not use',
  async (name) => {
    const duration = isCampaign ? null : 20;
    const { answer, text } = await optimized(textOf(name), {}, duration);
    const [before, after] = [await design(textOf(name)), await design(text)];
    expect(answer.verdict).not.toBe('impossible');
    expect(findingsOf(before)).toEqual(expect.arrayContaining(findingsOf(after)));
    const cost = solveArchitecture(after).whole.cost;
    expect(cost?.value ?? cost?.atLeast).toBeCloseTo(answer.cost.after, 2);
    for (const scenario of answer.edits.length === 0 ? [] : [null, ...before.scenarios.map((each) => each.name)]) {
      const holding = (architecture: Architecture): string[] =>
        simulateArchitecture(architecture, {
          scenario,
          seed: OTHER_SEED,
          duration: scenario === null ? duration : null,
        }).expectations.flatMap((each) => (each.passed === true ? [each.text] : []));
      expect(holding(after), scenario ?? 'no scenario').toEqual(expect.arrayContaining(holding(before)));
    }
  },
  3_600_000,
);

test.each(isCampaign ? ['social_network.arch', 'web_application.arch'] : ['data.arch'])(
  'the search for %s takes less than 30 s of processor time and saves money',
  { tags: 'release' },
  async (name) => {
    const architecture = await design(textOf(name));
    const space = spaceOf(architecture, variablesOf(architecture, solveArchitecture(architecture)), 1.5, {});
    const { best } = await within(30_000, () => finished(cheapestDesign(space)));
    expect(best?.cost).toBeLessThan(space.at(space.written).cost);
  },
);
