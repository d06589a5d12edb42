import { isBalanced, merged, oneOf, type Formula } from '../queue.js';
import { ROUGH, type Waits } from '../waiting.js';
import { partly } from './batches.js';

/** Batches at several queues. Balanced queues fill together, and any other router spreads each batch over them at random. */
export const splitBatches: Formula = {
  source: 'Whitt 1983',
  domain: [{ scv: 8, arrivals: 4 }],
  applies: ({ queues, batches }) => Boolean(batches) && (queues > 1 || (batches?.size ?? 0) < 2),
  solve(of, solveQueue) {
    if (!of.batches) return null;
    const queues = isBalanced(of) ? 1 : of.queues;
    const others = (of.batches.size - 1) / queues;
    // A batch has at least two requests, so fewer of them arrive in batches when the mean is smaller.
    const share = Math.min(1, others);
    const batches = { ...of.batches, rate: (of.batches.rate * share) / queues, size: Math.max(2, 1 + others) };
    const found = solveQueue({ ...(queues === 1 ? merged(of) : oneOf(of)), batches });
    if (!found.batches) return found;
    // Separate queues are less efficient than a shared one.
    const alone = isBalanced(of) ? solveQueue({ ...of, batches: null }) : null;
    const longer = <Found extends Waits>(waits: Found): Found =>
      alone && waits.meanWait < alone.meanWait ? { ...waits, wait: alone.wait, meanWait: alone.meanWait } : waits;
    const { single, batched } = found.batches;
    return {
      ...longer(found),
      ...(of.queues > 1 && ROUGH),
      batches: { single: longer(single), batched: longer(partly(batched, share, single)) },
    };
  },
};
