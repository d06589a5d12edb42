import type { Waiting } from './waiting.js';

/** Largest factor between the requests that would arrive without rejections and those that do. */
const MAX_FACTOR = 20;
/** Ratio of rejected requests below which returns change nothing visible. */
const RARE = 1e-9;

/**
 * A limited queue at which a ratio of the arrivals have just left it. These keep their place, so only the first of n visits is rejected,
 * and the queue is that of all visits that the requests would make.
 * `solve` solves it for a multiple of the arrivals. The loss of the result is spread over the visits: n of them succeed as often as the first.
 */
export function withReturns(
  ratio: number,
  solve: (factor: number) => Waiting,
): { readonly waiting: Waiting; readonly firstLoss: number } | null {
  let found = solve(1);
  if (found.loss < RARE) return null;
  // Finds the factor at which both queues carry the same load.
  let low = 1;
  let high = MAX_FACTOR;
  for (let step = 0; step < 30; step++) {
    const factor = Math.sqrt(low * high);
    found = solve(factor);
    if (factor * (1 - found.loss) ** ratio < 1) low = factor;
    else high = factor;
  }
  const loss = Math.max(0, 1 - low * (1 - found.loss));
  return {
    waiting: { ...found, loss, accuracy: 'rough', tail: 'rough', method: `${found.method}, with returning requests` },
    firstLoss: 1 - (1 - loss) ** (1 / (1 - ratio)),
  };
}
