// Finds the callers that a load balancer pins to one replica: by their address (`ip_hash`), by a cookie (`sticky`), or by a long-lived
// connection. Few pinned callers load the replicas unevenly, so the balancer's router in the queueing network gets a pin for each such
// caller. A pin has the number of the caller's addresses or connections, and says whether they are assigned to replicas by a hash or in
// turn.
import type { Architecture, CallStep } from '../../../model/index.js';
import type { PinnedConnections, ReplicaRouter } from '../../../queueing/network/index.js';
import { layerOf } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import type { ComponentView } from '../../../catalogue/contracts/behaviour.js';
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { sourceAddressOwnerOf, clientOf, heldConnectionsOf, headcountOf, parentCallOf, type HeldConnections } from './senders.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { getsPinnedRun, RUN_PIN } from '../../../catalogue/contracts/pinned-runs.js';

/** Number of addresses above which a hash spreads one caller like all others. */
const MAX_PINNED_ADDRESSES = 1000;

/** The users or replicas of one caller, each of which stays on a replica behind the balancer. */
export interface PinnedCaller extends PinnedConnections {
  readonly caller: string;
  /** Null when the balancer recognises the caller by its address or a cookie. */
  readonly connections: HeldConnections | null;
  readonly calls: readonly CallStep[];
}

function pinnedCall(balancer: ComponentView<'load_balancer'>, call: CallStep, architecture: Architecture): PinnedCaller | null {
  const { algorithm, sticky } = balancer;
  const layer = layerOf(balancer);
  const received = parentCallOf(call, architecture);
  if (!received) return null;
  if (sticky || algorithm === 'ip_hash') {
    const caller = sticky && layer === 'l7' ? clientOf(received, architecture) : sourceAddressOwnerOf(received, architecture);
    return { calls: [call], caller, count: headcountOf(caller, architecture), placement: 'hashed', connections: null };
  }
  const connections = heldConnectionsOf(call, architecture);
  // A layer-7 balancer ends the connections of its callers, and chooses a replica for each request.
  if (!connections || (layer === 'l7' && !connections.isSocket)) return null;
  const placement = algorithm === 'random' ? 'hashed' : 'in_turn';
  return { calls: [call], caller: connections.holder.id, count: connections.count, placement, connections };
}

/** The pinned callers, by the balancer and its callee. */
const pinnedByPair = selector((architecture) => {
  const calls = architecture.flows.flatMap((flow) =>
    callsIn(flow).flatMap((call) => {
      const balancer = viewAt(architecture, call.from, 'load_balancer');
      return (balancer && pinnedCall(balancer, call, architecture)) ?? [];
    }),
  );
  const merged = (own: readonly PinnedCaller[]): PinnedCaller[] =>
    [...Map.groupBy(own, ({ caller, count }) => `${caller} ${count}`).values()].flatMap((group) =>
      group.slice(0, 1).map((first) => ({ ...first, calls: group.flatMap(({ calls: each }) => each) })),
    );
  return new Map([...Map.groupBy(calls, ({ calls: [call] }) => `${call?.from} ${call?.to}`)].map(([pair, own]) => [pair, merged(own)]));
});

export function pinnedCallersBetween(balancer: string, callee: string, architecture: Architecture): readonly PinnedCaller[] {
  return pinnedByPair(architecture).get(`${balancer} ${callee}`) ?? [];
}

/** The callers that need a pin. The router's own hash spreads a single caller, and those with many addresses. */
function withPins(all: readonly PinnedCaller[]): readonly PinnedCaller[] {
  return all.filter(({ connections, count }) => connections !== null || (all.length > 1 && count <= MAX_PINNED_ADDRESSES));
}

/** The pin of the schedules that reach one replica of a server. It comes before those of other callers. */
function runPinsOf(server: string, architecture: Architecture): PinnedConnections[] {
  return getsPinnedRun(server, architecture) ? [RUN_PIN] : [];
}

/** The fields of a balancer's router: its pins, and the number of the other pinned clients. */
export function routerCallers(balancer: string, callee: string, architecture: Architecture): Pick<ReplicaRouter, 'clients' | 'pins'> {
  const all = pinnedCallersBetween(balancer, callee, architecture);
  const pins = withPins(all);
  const clients = all.reduce((sum, each) => sum + (pins.includes(each) ? 0 : each.count), 0);
  const own = [...runPinsOf(callee, architecture), ...pins.map(({ count, placement }) => ({ count, placement }))];
  return { ...(clients > 0 && { clients }), ...(own.length > 0 && { pins: own }) };
}

/** The index of the router's pin that a call uses, if any. */
export function pinOf(call: CallStep, architecture: Architecture): { readonly pin?: number } {
  const pin = withPins(pinnedCallersBetween(call.from, call.to, architecture)).findIndex(({ calls }) => calls.includes(call));
  return pin < 0 ? {} : { pin: runPinsOf(call.to, architecture).length + pin };
}
