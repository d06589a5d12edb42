import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { expectationConditions } from '../../../src/features/optimize/search/conditions.js';
import { design } from '../../catalogue/kinds/design.js';
import { optimized } from './designs.js';

test.each([
  [0.1, 'the solver cannot confirm'],
  [0.29, 'too near to the limit'],
])('an undecided p99 of %f s with a limit of 0.3 s says "%s"', async (value, words) => {
  const architecture = await design('users u { rate: 1/s }  app_server api  flow f { u -> api }  expect p99(f) < 300ms');
  const solved = solveArchitecture(architecture);
  const open = { ...solved, expectations: solved.expectations.map((each) => ({ ...each, value, passed: null })) };
  expect(expectationConditions(architecture.expectations, open, { words: '', type: 'objective' })[0]?.text).toContain(words);
});

test('a flow that only shares a cache with a worker does not limit its size', { tags: 'release' }, async () => {
  const text = `users u { rate: 20/s }  app_server api { time: 1ms }  message_queue q { partitions: 48 }  cache board
    worker w { replicas: 6  threads: 8  time: 192ms }
    flow upload { u -> api -> q: publish  q ~> w  w -> board: write }  flow ranks { u -> api -> board: read }
    expect p99(ranks) < 300ms`;
  const { edits } = (await optimized(text, {}, 60, true)).answer;
  // 1.5 × 10/s × 192ms are 2.88 processors.
  expect(edits.find(({ component }) => component === 'w')?.sizes).toMatchObject([{ to: '3', limit: expect.not.stringContaining('ranks') }]);
});

test('the latency of an overloaded component is named as in the other outputs', async () => {
  const { edits } = (await optimized('users u { rate: 15/s }  app_server api { time: 100ms }  u -> api')).answer;
  expect(edits[0]?.effects[0]).toContain('p99 overloaded → ');
});
