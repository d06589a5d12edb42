// A store whose data is in the memory of a primary.
import type { Architecture } from '../../../../model/index.js';
import type { Estimate, Step } from '../../../../queueing/network/index.js';
import type { View } from '../../../contracts/behaviour.js';
import { failoverOf, isInMemory, memoryLimitOf } from '../../../contracts/deployment/in-memory.js';
import { known, derive } from '../../../contracts/metrics/estimate.js';
import { recordsOf } from '../../../contracts/metrics/records.js';
import { datasetSize, storageUse, type Loaded } from '../../../contracts/metrics/storage-use.js';
import { withBytes } from '../../../contracts/primitives/data-times.js';
import type { Leader } from '../../../contracts/primitives/leader-replication.js';
import { serviceTime } from '../../../contracts/primitives/service-time.js';
import { entryMemory, PER_BYTE } from '../../../contracts/redis.js';
import { recordSize } from '../../../contracts/record-size.js';
import { keyValueTopologyOf } from '../../../contracts/deployment/store-topology.js';

type Store = View<'key_value_store'>;

/** Bytes of a key: the default of `key_size` of a cache. */
const KEY = 24;
const DAY = 86_400;

/** The differences from a Raft group: a write waits for no disk, and a system beside the members detects a loss. */
export function asynchronousLeader(view: Store): Pick<Leader, 'flush' | 'failover' | 'time'> {
  return {
    flush: { type: 'constant', value: 0 },
    failover: { detect: failoverOf(view.component), promote: 0 },
    time: (call, architecture) => withBytes(serviceTime(view, call), view, recordSize(view.component, architecture) ?? 0, PER_BYTE),
  };
}

/** Bytes of memory for the dataset. Keys and headers count when the number of records is known. */
export function datasetMemory({ holds }: Store, architecture: Architecture): number {
  const size = datasetSize(architecture, holds) ?? 0;
  const count = recordsOf(architecture, holds)?.count;
  return count === undefined || size === 0 ? size : count * entryMemory({ key: KEY, value: Math.round(size / count), expires: false });
}

/** The step that refuses a write when the dataset fills the memory. */
export function outOfMemory(view: Store, architecture: Architecture): Step | null {
  const isFull = isInMemory(view.component) && datasetMemory(view, architecture) >= memoryLimitOf(view.component);
  return isFull ? { do: 'refuse', probability: 1 } : null;
}

/** The metrics that differ from those of a Raft group. */
export function memoryMetrics(view: Store, design: Loaded): Readonly<Record<string, Estimate>> {
  const { architecture } = design;
  const size = datasetSize(architecture, view.holds);
  const memory = datasetMemory(view, architecture);
  const { replicas } = keyValueTopologyOf(view);
  const overhead = size ? memory / size : 1;
  const use = storageUse(design, view, memoryLimitOf(view.component), overhead);
  return {
    ...use,
    ...(overhead > 1 && {
      storage_used: derive('records × (value + key + headers)', [use.storage_used], (bytes) => memory * (bytes / (size ?? 1))),
    }),
    ...(replicas === 0 && view.backup && { rpo: known(DAY, 'no replica: restored from a daily snapshot') }),
    tolerated_losses: known(replicas, 'one member must remain'),
  };
}
