import type { Served } from '../stations/offered-load.js';
import { RARE_LOSS, type Omission } from '../stations/waiting.js';
import { errorOf } from './labels.js';

/** Adds the effects that a formula omits to its result. They are an error of the wait, and a doubt where `rough` does not cover them. */
export function withOmissions(served: Served, omissions: readonly Omission[], service: number): Served {
  const { meanWait, loss } = served;
  const omitted = omissions.reduce((sum, { seconds }) => sum + (Math.abs(seconds) || 0), 0);
  if (omitted === 0 || meanWait === Infinity) return served;
  const isBeyondLabel = ({ seconds }: Omission): boolean => {
    // The probability of a full queue is a power of its mean length.
    const power = loss > RARE_LOSS ? Math.max(1, -Math.log(loss)) : 1;
    const isVisible = loss > RARE_LOSS || Math.abs(seconds) > errorOf('fair') * (service + meanWait);
    return isVisible && Math.abs(Math.log(Math.max(0, 1 + seconds / meanWait))) * power > Math.LN2;
  };
  return { ...served, omitted: Math.min(omitted, service + meanWait), doubt: omissions.find(isBeyondLabel)?.cause };
}
