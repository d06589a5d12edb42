import type { Architecture, Flow } from '../../model/index.js';
import { known } from '../../catalogue/contracts/metrics/estimate.js';
import type { Estimate } from '../../queueing/network/index.js';
import { selector } from '../../catalogue/contracts/selector.js';
import { writePairsOf } from '../hazards/diverged-writes.js';
import { earlyReadsOf } from '../hazards/early-reads.js';
import { lostUpdates } from '../hazards/lost-updates.js';
import { sameRecordOf, sitesOf } from '../sites/sites.js';
import { isStore } from './same-records.js';

/** The values of a component whose calls allow no anomaly. `withAnomalies` replaces them where they do. */
export const RULED_OUT: Readonly<Record<string, Estimate>> = {
  stale_age: known(0, 'no read is stale'),
  missed_own_writes: known(0, 'no request reads its own write before its commit, or from a copy that lags'),
  lost_updates: known(0, 'no request reads and then writes a record without a lock or a check of its version'),
  duplicate_effects: known(0, 'no write is repeated, or its repetition has no effect'),
  diverged_writes: known(
    0,
    'no request writes a record to it after another system, or the write follows from a commit or a message, in order and until it succeeds',
  ),
};

const counterexamples = selector((architecture): ReadonlyMap<string, Flow> => {
  const updates = lostUpdates(sitesOf(architecture), (read, write) => isStore(write) && sameRecordOf(read, write) !== null);
  const pairs = writePairsOf(architecture).filter(({ gap }) => gap !== null);
  const reads = earlyReadsOf(architecture).filter(({ read }) => isStore(read));
  return new Map([
    ...updates.map(({ component, flow }) => [`lost_updates ${component}`, flow] as const),
    ...pairs.map(({ holder }) => [`diverged_writes ${holder.call.to}`, holder.flow] as const),
    ...reads.map(({ read }) => [`missed_own_writes ${read.call.to}`, read.flow] as const),
  ]);
});

/** A flow for which the reason in `RULED_OUT` is false if its calls without `record` concern the same one, whichever services make them. */
export function counterexampleOf(id: string, metric: string, architecture: Architecture): Flow | undefined {
  return counterexamples(architecture).get(`${metric} ${id}`);
}
