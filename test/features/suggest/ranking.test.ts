import { expect, test } from 'vitest';
import { ledBy, type Judged } from '../../../src/features/suggest/ranking.js';

function judged(properties: readonly string[], rank: number, isEnough = true): Judged {
  const changes = properties.map((property) => ({ component: 'api', property, value: '10' }));
  return { edit: { changes, breaks: [], sideEffects: [] }, isEnough, rank: [rank, 0] } as unknown as Judged;
}

test('a combination is offered only when no better part of it holds alone', () => {
  const both = judged(['queue', 'replicas'], 1);
  expect(ledBy(null, [judged(['queue'], 0), both])).not.toContain(both);
  for (const other of [judged(['queue'], 0, false), judged(['queue'], 2), judged(['threads'], 0)])
    expect(ledBy(null, [other, both])).toContain(both);
});
