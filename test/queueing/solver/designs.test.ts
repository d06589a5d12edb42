import { describe, expect, test } from 'vitest';
import { figure, solved } from '../../catalogue/kinds/design.js';
import { designs } from './designs.js';

describe('the solver matches results that were computed by hand', () => {
  test.each(designs)('$name', async ({ text, figures, within = 1e-4 }) => {
    const results = await solved(text);
    for (const [place, expected] of Object.entries(figures)) {
      const { value } = figure(results, place);
      expect(Math.abs((value ?? NaN) / expected - 1), `${place}: ${value} instead of ${expected}`).toBeLessThan(within);
    }
  });
});
