import { expect } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';

/** Expects solved metrics within a ratio of the simulated ones, beyond their 95% intervals. */
export async function agrees(text: string, duration: number, tolerances: Readonly<Record<string, number>>): Promise<void> {
  const [formulas, run] = [await solved(text), await simulated(text, { duration, replications: 4 })];
  for (const [place, tolerance] of Object.entries(tolerances)) {
    const [found, measured] = [value(formulas, place), value(run, place)];
    const [low = measured, high = measured] = figure(run, place).ci ?? [];
    expect(Math.abs(found - measured), `${place}: solved ${found}, simulated ${measured}`).toBeLessThan(
      (high - low) / 2 + tolerance * measured,
    );
  }
}
