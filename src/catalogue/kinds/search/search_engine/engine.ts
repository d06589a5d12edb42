import type { Engine } from '../../define-engine.js';

export interface SearchEngine extends Engine<'search_engine'> {
  /** True when a separate service, such as ZooKeeper, elects its leaders. */
  readonly hasCoordinator?: true;
  /** The shard requests that can wait at a node, unless the design sets `queue`. Absent without a limit. */
  readonly queues?: { readonly search: number; readonly write: number };
}
