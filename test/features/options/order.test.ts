import { expect, test } from 'vitest';
import { orderOf, type Contender } from '../../../src/features/options/order.js';

type Given = Partial<Contender> & { value: number };

function order(...values: Given[]) {
  const usual = { unit: 's', accuracy: 'exact', ci: null, sensitivity: { usual: null, responses: [] } } as const;
  return orderOf(
    'mean',
    values.map((each, option) => ({ ...usual, option, ...each })),
    ({ key, at }, ahead, other) => ({ type: 'depends', ahead, other, measure: { component: key, value: 1, options: [], turnsAt: at } }),
  );
}

/** A constant plus inputs, each of which is 1 and can be 0.25 to 4. */
function sum(constant: number, ...keys: string[]): Given {
  const value = constant + keys.length;
  const samples = [0.25, 4].map((input) => [input, value - 1 + input] as const);
  return { value, sensitivity: { usual: value, responses: keys.map((key) => ({ key, input: 1, samples })) } };
}

test('a shared guess keeps an order that separate guesses turn', () => {
  expect(order(sum(1, 'a', 'b', 'c'), sum(2, 'a', 'b', 'c'))).toEqual({ type: 'leads', best: [0] });
  expect(order(sum(1, 'a'), sum(2, 'b'))).toMatchObject({ ahead: 0, other: 1, measure: { component: 'a', turnsAt: 2 } });
});

test('guesses can turn an order only together', () => {
  expect(order(sum(0, 'a', 'b'), sum(5.5))).toMatchObject({ type: 'depends', measure: { turnsAt: null } });
  expect(order(sum(0, 'a', 'b'), sum(9))).toEqual({ type: 'leads', best: [0] });
});

test('noise is no difference, and a rough formula proves no equality', () => {
  expect(order({ value: 1, ci: [0.5, 1.6] }, { value: 2, ci: [1.5, 2.5] })).toEqual({ type: 'same' });
  expect(order({ value: 1, accuracy: 'rough' }, { value: 1.4 })).toEqual({ type: 'open', reason: 'unknown' });
});

test.each(['unpriced', 'uncounted', 'defers'] as const)('a value that is %s can only lose', (handicap) => {
  expect(order({ value: 1, handicap }, { value: 2 }, { value: 3 })).toEqual({ type: 'open', reason: handicap });
  expect(order({ value: 3, handicap }, { value: 2 })).toEqual({ type: 'leads', best: [1] });
});

test('the others are ranked without a failing option', () => {
  expect(order({ value: 1, handicap: 'fails' }, { value: 3 }, { value: 2 })).toEqual({ type: 'leads', best: [2] });
});
