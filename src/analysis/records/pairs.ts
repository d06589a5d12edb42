// The pairs of writes that a run compares.
import { selector } from '../../catalogue/contracts/selector.js';
import type { CallStep } from '../../model/index.js';
import { writePairsOf, type WritePair } from '../hazards/diverged-writes.js';
import { deliveryOf } from '../sites/repetitions.js';
import { pathOf, type Site } from '../sites/sites.js';

/** By their second write. A pair without a gap counts behind a queue, because a fault can take its message. */
export const countedPairs = selector((architecture): ReadonlyMap<CallStep, WritePair> => {
  const pairs = writePairsOf(architecture).filter(({ first, write, sameRecord, gap }) => {
    if (sameRecord === 'presumed') return gap === 'handler';
    return gap !== null || (runTogether(first, write) && pathOf(write).some((each) => deliveryOf(each) !== null));
  });
  return new Map(pairs.map((pair) => [pair.write.call, pair]));
});

/** True when a request without a failure makes both calls or neither. */
export function runTogether(a: Site, b: Site): boolean {
  const fallbackOf = ({ branches }: Site): object | undefined =>
    branches.findLast(({ type, index }) => type === 'exclusive' && index > 0)?.of;
  return a.chances.at(-1) === b.chances.at(-1) && a.fills.at(-1) === b.fills.at(-1) && fallbackOf(a) === fallbackOf(b);
}

/** The calls that lead to a write whose order a run checks. */
export const callsBeforeOvertaking = selector(
  (architecture) =>
    new Set(
      [...countedPairs(architecture).values()].flatMap(({ write, isOrdered }) => (isOrdered ? [] : pathOf(write).map(({ call }) => call))),
    ),
);
