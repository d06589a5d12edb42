import { expect, test } from 'vitest';
import { align, keepApart, positionAt, whileTied } from '../../../../src/features/diagram/layout/spacing.js';

test('two positions meet in the middle, and push a neighbour aside', () => {
  const [one, other, neighbour] = [0, 40, 10].map(positionAt);
  keepApart(one, neighbour, 10);
  align(one, other);
  expect([one.at, other.at, neighbour.at]).toEqual([20, 20, 30]);
});

test('nothing moves when a third position must stay between them', () => {
  const [one, between, other] = [0, 20, 40].map(positionAt);
  keepApart(one, between, 5);
  keepApart(between, other, 5);
  align(one, other);
  expect([one.at, between.at, other.at]).toEqual([0, 20, 40]);
});

test('tied positions meet only after their release', () => {
  const [anchor, one, other] = [0, 20, 40].map(positionAt);
  whileTied(anchor, [one, other], () => align(one, other));
  expect([one.at, other.at]).toEqual([20, 40]);
  align(one, other);
  expect([anchor.at, one.at, other.at]).toEqual([0, 30, 30]);
});
