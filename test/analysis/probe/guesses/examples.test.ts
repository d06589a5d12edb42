import { expect, test } from 'vitest';
import { allQuestionsOf } from '../../../../src/api/questions.js';
import { solve } from '../../../../src/api/solve.js';
import { CLASSIC_SYSTEMS } from '../../../support/examples.js';
import { sampled } from '../../../support/sample.js';
import { SHIPPED_DESIGNS, shippedDesign } from '../../../support/shipped-designs.js';

const LARGE = [...CLASSIC_SYSTEMS, 'shop.arch', 'social_network.arch', 'web_application.arch'];
const FIRST = ['first.arch', 'new-first.arch', 'start/start.arch'];
const OTHERS = SHIPPED_DESIGNS.filter((name) => !LARGE.includes(name) && !FIRST.includes(name));

test.each([...FIRST, ...sampled('answered examples', OTHERS, 1), ...sampled('answered large examples', LARGE, 0)])(
  '%s states every fact that its verdicts and scenarios rest on',
  async (name) => {
    const { environments = [] } = await shippedDesign(name);
    for (const environment of [undefined, ...environments.map((each) => each.name)]) {
      const questions = await allQuestionsOf(solve(await shippedDesign(name, environment)));
      expect(
        questions.map(({ condition }) => condition.question),
        environment,
      ).toEqual([]);
    }
  },
);
