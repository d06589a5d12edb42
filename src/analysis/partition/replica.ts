import type { Step, Store } from '../../queueing/network/index.js';
import { NOTHING, sequence, spawn } from '../../catalogue/contracts/primitives/steps.js';
import { client, member, message, serve, type Side } from './messages.js';
import type { CachedCopy } from '../../catalogue/contracts/replication-protocol.js';

/** The copy is on the near side, its original on the far side. */
const COPY = 0;
const ORIGINAL = 1;
/** The index of the store that holds the record. */
const RECORD = 0;

/** A store with one record and the time to live of the copy. */
export function copyStore({ ttl, invalidated }: CachedCopy): Store {
  const record = { keys: 1, entries: 1, popularity: { type: 'uniform' } } as const;
  return { owner: 'store', eviction: 'lru', ttl, consistency: invalidated ? 'invalidate' : 'ttl', ...record };
}

/** Clients on the near side read from the copy, the others from the original. */
export function readCopy({ complete }: CachedCopy, side: Side): Step {
  if (side === 'far') return message(client('far'), member(ORIGINAL), serve(member(ORIGINAL)));
  const load = message(member(COPY), member(ORIGINAL), serve(member(ORIGINAL)));
  const lookup: Step = complete ? NOTHING : { do: 'lookup', store: RECORD, hit: NOTHING, miss: load };
  return message(client('near'), member(COPY), sequence(serve(member(COPY)), lookup));
}

export function writeCopy({ write, invalidated }: CachedCopy, side: Side): Step {
  const put = (mode: 'put' | 'invalidate'): Step => ({ do: 'put', store: RECORD, mode });
  const stored = (from: number): Step => message(from, member(ORIGINAL), serve(member(ORIGINAL)));
  const dropped = (from: number): Step => message(from, member(COPY), sequence(serve(member(COPY)), put('invalidate')));
  if (side === 'near' && write === 'back')
    return message(client('near'), member(COPY), sequence(serve(member(COPY)), put('put'), spawn(stored(member(COPY)))));
  if (side === 'near' && write === 'through')
    return message(client('near'), member(COPY), sequence(serve(member(COPY)), stored(member(COPY)), put('put')));
  // A writer that cannot reach the copy does not undo its write.
  return sequence(stored(client(side)), invalidated ? spawn(dropped(client(side))) : null);
}
