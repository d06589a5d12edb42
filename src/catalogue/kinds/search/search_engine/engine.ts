import type { Usage } from '../../../aws-resources/bill-builder.js';
import type { View } from '../../../contracts/behaviour.js';
import type { Bill } from '../../../contracts/bill.js';
import type { Engine, EngineOnAws } from '../../define-engine.js';

export interface SearchEngine extends Engine<'search_engine'> {
  /** The shard requests that can wait at a node, unless the design sets `queue`. Absent without a limit. */
  readonly queues?: { readonly search: number; readonly write: number };
  readonly aws: EngineOnAws & {
    /** The bill of its managed service, with nodes like the machine type `instance`. Without one, its nodes are virtual machines. */
    readonly bill?: (view: View<'search_engine'>, usage: Usage, instance: string) => Bill;
  };
}
