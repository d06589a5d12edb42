// Finds the calls of all flows to one table, which is a dataset (the `record` option) in one store. The searches for polls, forms and
// reconciliation jobs use it to connect the calls of different requests. A `CallSite` is one call at its position in a flow.
import { selector } from '../../../../catalogue/contracts/selector.js';
import { viewAt } from '../../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../../model/index.js';
import { callChainOf, type CallSite } from '../../call-sites/call-sites.js';
import { dataCallsOf } from '../program-order.js';

function tableOf({ store, call }: CallSite): string {
  return `${store} ${call.options.record ?? ''}`;
}

const callsByTable = selector((architecture) => Map.groupBy(dataCallsOf(architecture), tableOf));

/** The calls with the store and the `record` of a call. None without a `record`. */
export function tableCallsOf(site: CallSite, architecture: Architecture): readonly CallSite[] {
  return site.call.options.record === undefined ? [] : (callsByTable(architecture).get(tableOf(site)) ?? []);
}

/** True when a schedule starts the flow of a call. */
export function isScheduledCall({ flow }: CallSite, architecture: Architecture): boolean {
  return viewAt(architecture, flow.origin, 'schedule') !== null;
}

/** True when a call, or one that leads to it, sends batches. */
export function isInBatch(site: CallSite): boolean {
  return callChainOf(site).some(({ call }) => (call.options.batch ?? 1) > 1);
}
