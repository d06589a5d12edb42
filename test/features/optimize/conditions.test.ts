import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/solve.js';
import { expectationConditions } from '../../../src/features/optimize/search/conditions.js';
import { design } from '../../catalogue/kinds/design.js';

test.each([
  [0.1, 'the solver cannot confirm'],
  [0.29, 'too near to the limit'],
])('an undecided p99 of %f s with a limit of 0.3 s says "%s"', async (value, words) => {
  const architecture = await design('users u { rate: 1/s }  app_server api  flow f { u -> api }  expect p99(f) < 300ms');
  const open = solveArchitecture(architecture).expectations.map((each) => ({ ...each, value, passed: null }));
  expect(expectationConditions(architecture.expectations, open, { words: '', type: 'objective' })[0]?.text).toContain(words);
});
