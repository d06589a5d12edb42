// Finds the route of a push, a message that a server sends to users over their open connections. The route is that of the connections in
// reverse, through the same proxies. The file also sums the messages and bytes that pushes add to a component on such a route.
import { sumBy } from '../../../base/index.js';
import type { CallTraffic } from '../../../catalogue/contracts/bill.js';
import { callsByCallee, itemsPerSecond } from '../../../catalogue/contracts/call-graph.js';
import { callPathTo, type RateTable } from '../../../catalogue/contracts/call-table.js';
import { fanOutOf, pushesIn, pushSize } from '../../../catalogue/contracts/pushes.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { isKind, type Architecture, type CallStep, type Component } from '../../../model/index.js';
import { heldConnectionsOf } from '../callers/senders.js';

export interface PushRoute {
  /** The sender, and the proxies from it to the users. */
  readonly components: readonly Component[];
  /** Number of connections of the users. 0 when they hold none to the sender. */
  readonly connections: number;
}

/** A push goes back along the first call whose connections its recipients hold to its sender. */
export function pushRouteOf({ from, to }: CallStep, architecture: Architecture): PushRoute {
  const row = callsByCallee(architecture)
    .get(from)
    ?.find(({ call }) => heldConnectionsOf(call, architecture)?.holder.id === to);
  const ids = row ? callPathTo(row, 'parent').map(({ call }) => call.to) : [from];
  return {
    components: ids
      .toReversed()
      .flatMap((id) => componentAt(architecture, id) ?? [])
      // DNS and a WAF see only the request that opens a connection.
      .filter((each) => !isKind(each, 'dns') && !isKind(each, 'waf')),
    connections: (row && heldConnectionsOf(row.call, architecture)?.count) ?? 0,
  };
}

/** By holder of long-lived connections, the last component of the design that can push over them. */
export function pushingServersOf(architecture: Architecture): ReadonlyMap<string, string> {
  const servers = new Map<string, string>();
  for (const { id } of architecture.components)
    for (const { call } of callsByCallee(architecture).get(id) ?? []) {
      const held = heldConnectionsOf(call, architecture);
      if (held && held.count > 0) servers.set(held.holder.id, id);
    }
  return servers;
}

/** The pushes through a component, per second. */
export interface PushTraffic {
  readonly messages: number;
  readonly bytes: number;
  /** Its bytes as responses on the connections from and to the component. */
  readonly calls: readonly Omit<CallTraffic, 'crossZoneShare'>[];
}

export function pushTrafficAt(id: string, architecture: Architecture, rates: RateTable): PushTraffic {
  const all = pushesIn(architecture).flatMap(({ call }): PushTraffic | [] => {
    const way = pushRouteOf(call, architecture).components;
    const users = componentAt(architecture, call.to);
    if (!users || !way.some((each) => each.id === id)) return [];
    const messages = itemsPerSecond(call.to, architecture, rates, (row) => (row.call === call ? fanOutOf(call) : 0));
    const bytes = messages * pushSize(call, architecture);
    const calls = way.map((callee, at) => ({ caller: way[at + 1] ?? users, callee, bytes, responseBytes: bytes }));
    return { messages, bytes, calls: calls.filter(({ caller, callee }) => caller.id === id || callee.id === id) };
  });
  return {
    messages: sumBy(all, ({ messages }) => messages),
    bytes: sumBy(all, ({ bytes }) => bytes),
    calls: all.flatMap(({ calls }) => calls),
  };
}
