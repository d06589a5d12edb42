import { expect, test } from 'vitest';
import { bisect, firstIndex, student95, student99To95, studentBound } from '../../src/base/index.js';

test.each([2, 4, 6, 8, 10])("the tables of Student's t agree with its distribution for %i degrees of freedom", (degrees) => {
  expect(student95(degrees)).toBeCloseTo(studentBound(0.05, degrees), 3);
  expect(student99To95(degrees)).toBeCloseTo(studentBound(0.01, degrees) / studentBound(0.05, degrees), 2);
});

test("Student's t continues beyond its tables, and two values have no 99% interval", () => {
  expect(student95(60)).toBeCloseTo(studentBound(0.05, 60), 3);
  expect(student99To95(60)).toBe(student99To95(10));
  expect(student99To95(1)).toBeUndefined();
});

test('a bisection halves its interval in each round', () => {
  expect(bisect(0, 2, 4, (x) => x * x < 2)).toEqual({ low: 1.375, high: 1.5 });
});

test('the first index stays within its range', () => {
  expect([0, 5, 20].map((first) => firstIndex(2, 9, (index) => index >= first))).toEqual([2, 5, 9]);
});
