import { loadText } from './controls.js';
import type { Solved } from './evaluation.js';
import { FACTORS, type LoadLimit } from './values.js';

/**
 * Bisects the positions of the load slider for the first one at which an objective fails or a component is overloaded. It solves the same
 * texts as the slider, so the mark and the verdicts agree. An objective that also fails at the lowest load does not limit the load.
 *
 * @param solve - Null when the design cannot be solved at that load, or when the search is cancelled. The result is then null too.
 */
export async function loadLimitOf(solve: (load: number) => Promise<Solved | null>): Promise<LoadLimit | null> {
  const lowest = await solve(FACTORS[0] ?? 1);
  if (!lowest) return null;
  const failureOf = ({ summary, overloaded }: Solved): string | null => {
    const failing = summary.objectives.find(
      ({ verdict }, index) => verdict === 'fails' && lowest.summary.objectives[index]?.verdict !== 'fails',
    );
    return failing ? `${failing.text} fails` : overloaded === null ? null : `${overloaded} is overloaded`;
  };
  let failure = failureOf(lowest);
  let [carried, failing] = [0, failure === null ? FACTORS.length : 0];
  while (failing - carried > 1) {
    const middle = Math.floor((carried + failing) / 2);
    const solved = await solve(FACTORS[middle] ?? 1);
    if (!solved) return null;
    const found = failureOf(solved);
    if (found === null) carried = middle;
    else [failing, failure] = [middle, found];
  }
  const load = FACTORS[failing];
  if (load !== undefined && failure !== null) return { load, text: `From ${loadText(load)}, ${failure} (solved).` };
  const other = lowest.summary.objectives.some(({ verdict }) => verdict === 'fails') ? 'other ' : '';
  return { load: null, text: `The solver finds no ${other}failure up to ${loadText(FACTORS.at(-1) ?? 1)}.` };
}
