import type { Leader } from './leader-replication.js';

/** A managed cluster whose instances share one volume, which is replicated over three zones. */
export interface SharedStorage {
  /** Seconds until a replica is the primary. */
  readonly failover: Leader['failover'];
}

/**
 * The replication of instances with shared storage. A commit waits for one write to another zone, which a replica stands for, and never for
 * an unavailable replica. The service promotes a replica without a vote. `written` is the failover time of the design.
 */
export function onSharedStorage(
  storage: SharedStorage,
  followers: number,
  written: Leader['failover'] | null,
): Pick<Leader, 'acknowledgements' | 'vote' | 'patience' | 'failover'> {
  return { acknowledgements: Math.min(1, followers), vote: null, patience: 0, failover: written ?? storage.failover };
}
