import { expect, test } from 'vitest';
import { evaluate } from '../../../src/features/what-if/evaluation.js';

test.each([
  [90, null],
  [105, 'Orders'],
])('at %i/s of a capacity of 100/s, the overloaded component is %s', async (rate, overloaded) => {
  const text = `users u { rate: ${rate}/s } app_server api "Orders" { time: 10ms } flow f { u -> api }`;
  const job = { texts: [['file:///design.arch', text]], variant: {}, folders: [], simulation: null } as const;
  expect(await evaluate(job, { read: () => undefined, list: () => [] })).toMatchObject({ type: 'solved', overloaded });
});
