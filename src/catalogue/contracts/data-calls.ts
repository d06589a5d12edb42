// The writes and reads of flows. A request carries no record from one call to the next, so no engine knows that two calls share one.
import type { Architecture, CallStep } from '../../model/index.js';
import type { Estimate } from '../../queueing/network/index.js';
import { callsByCallee, callsIn, callsOf, type CallIn } from './call-graph.js';
import { primaryOf } from './followers.js';
import { notModelled } from './metrics/estimate.js';
import { transactionsOn } from './transactions.js';
import { viewAt } from './view.js';

const CHANGES: ReadonlySet<string | null> = new Set(['write', 'put', 'set', 'delete', 'append', 'index', 'publish']);

/** True for a call that changes the data of its callee. */
export function isChange({ operation }: CallStep): boolean {
  return CHANGES.has(operation);
}

/** The calls that change the data of a store, with their flows. Those of a follower go to its primary. */
export function changesOf(store: string, architecture: Architecture): readonly CallIn[] {
  const database = viewAt(architecture, store, 'sql_database');
  const owner = (database && primaryOf(database, architecture)?.id) ?? store;
  return (callsByCallee(architecture).get(owner) ?? []).filter(({ call }) => isChange(call));
}

/** The stale reads of a store with lagging replicas. `independent` is their share when reads and writes choose their records independently. */
export function withOwnWrites(independent: Estimate, store: string, architecture: Architecture): Estimate {
  // A transaction reads from the primary.
  const atPrimary = new Set(transactionsOn(architecture, store).flatMap(({ steps }) => [...callsOf(steps)]));
  const isRead = (call: CallStep): boolean => call.to === store && !isChange(call) && !atPrimary.has(call);
  const found = changesOf(store, architecture).find(({ flow, call }) => callsIn(flow).slice(callsIn(flow).indexOf(call)).some(isRead));
  return found ? notModelled(`reads of a record that the same request wrote, as ${found.flow.name} may do`, independent) : independent;
}
