// Counts the long-lived connections (sockets, such as WebSockets) at each component, and applies the connection limits of load balancers
// and servers. The result is the share of callers that each limit rejects.
//
// The holder of a connection is the component that opens it. The connection passes a chain of components, each of which is one hop. A hop
// gets the connections that the previous hop has accepted. A full component rejects the same ratio of all its hops. A connection stays open
// only when the later hops accept it too.
import { sumBy } from '../../../base/index.js';
import { isKind, property, type Architecture, type CallStep, type Component, type Flow } from '../../../model/index.js';
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { heldConnectionsOf, declaresConnections, headcountOf, parentCallOf } from './senders.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { forwardingOf, userLocationSharesOf } from '../forwarding.js';
import { protocolOf } from '../../../catalogue/contracts/connection-protocol.js';

/** The connections of one holder at one component. Flows that pass the same chain of components (a way) share the hop. */
interface Hop {
  readonly holder: string;
  readonly component: string;
  readonly previous: Hop | null;
  /** At the first hop, the number of connections. At a later hop, the share of the previous hop's connections that continue to it. */
  readonly amount: number;
  readonly isWebSocket: boolean;
}

/** The hops of all long-lived connections of a design. */
const hopsOf = selector((architecture): readonly Hop[] => {
  if (!declaresConnections(architecture)) return [];
  const byWay = new Map<string, Hop>();
  const ways = new Map<CallStep, string>();
  for (const flow of architecture.flows) {
    for (const call of callsIn(flow)) {
      const held = heldConnectionsOf(call, architecture);
      if (!held) continue;
      const parent = call.from === held.holder.id ? null : parentCallOf(call, architecture);
      const before = parent ? ways.get(parent) : undefined;
      const previous = byWay.get(before ?? '') ?? null;
      const way = `${before ?? held.holder.id} ${call.to}`;
      const amount = parent && previous ? shareOf(call, parent, flow, architecture) : held.count;
      ways.set(call, way);
      const isWebSocket = held.isSocket && protocolOf(held.declaredAt.options.protocol) !== 'sse';
      if (!byWay.has(way)) byWay.set(way, { holder: held.holder.id, component: call.to, previous, amount, isWebSocket });
    }
  }
  return [...byWay.values()];
});

/** The share of the connections that DNS or a traffic split sends to one of its targets. */
function shareOf(call: CallStep, parent: CallStep, flow: Flow, architecture: Architecture): number {
  const target = parent.then.indexOf(call);
  return userLocationSharesOf(flow, architecture).reduce((sum, { location, share }) => {
    const forwarding = forwardingOf(parent, flow.origin, location, architecture);
    return sum + share * (forwarding.does === 'one' ? (forwarding.shares[target] ?? 0) : 1);
  }, 0);
}

/** The limit of a component on its long-lived connections. */
export interface SocketLimit {
  readonly property: 'connection_limit' | 'socket_limit';
  /** The connections that one replica accepts, or the whole component when `replicas` is null. */
  readonly each: number;
  /** Null when the limit is that of the whole component. */
  readonly replicas: number | null;
}

export function socketLimitOf(component: Component, architecture: Architecture): SocketLimit | null {
  const isBalancer = isKind(component, 'load_balancer');
  if (!isBalancer && !isKind(component, 'app_server') && !isKind(component, 'web_server')) return null;
  const name = isBalancer ? 'connection_limit' : 'socket_limit';
  const each = property(component, name);
  return typeof each === 'number' ? { property: name, each, replicas: isBalancer ? null : headcountOf(component.id, architecture) } : null;
}

/** The long-lived connections at a component. */
export interface ComponentSockets {
  readonly holders: readonly string[];
  /** Number of connections that reach it, and of those that stay open because no component on their way rejects them. */
  readonly wanted: number;
  readonly open: number;
  /** Ratio of `wanted` that its own limit rejects. */
  readonly rejected: number;
  /** The part of `open` that carries messages in both directions. */
  readonly webSockets: number;
  /** Number of connections that its running replicas accept. Infinity without a limit. */
  readonly room: number;
}

export type SocketsById = ReadonlyMap<string, ComponentSockets>;

/** The changes that a scenario makes to the users and the replicas. */
export interface SocketConditions {
  /** Factor on the number of a holder's users. */
  load(holder: string): number;
  /** Number of a component's replicas that are out of service. */
  down(component: string, replicas: number): number;
}

/** The sockets of every component that has any, by its id. */
export function socketsUnder(conditions: SocketConditions, architecture: Architecture): SocketsById {
  const hops = hopsOf(architecture);
  const byComponent = Map.groupBy(hops, ({ component }) => component);
  const following = Map.groupBy(hops, ({ previous }) => previous);
  const ratios = new Map<string, number>();
  const arriving = ({ holder, previous, amount }: Hop): number => amount * (previous ? accepted(previous) : conditions.load(holder));
  const accepted = (hop: Hop): number => arriving(hop) * acceptedRatio(hop.component);
  const roomOf = (id: string): number => {
    const component = componentAt(architecture, id);
    const limit = component && socketLimitOf(component, architecture);
    if (!limit) return Infinity;
    return limit.replicas === null ? limit.each : limit.each * Math.max(0, limit.replicas - conditions.down(id, limit.replicas));
  };
  const acceptedRatio = (id: string): number => {
    if (!ratios.has(id)) {
      // The preliminary value ends the recursion when a chain passes this component twice.
      ratios.set(id, 1);
      const room = roomOf(id);
      const wanted = sumBy(byComponent.get(id) ?? [], arriving);
      // A component without a running replica rejects no connection, because its calls already fail as unavailable.
      if (room > 0 && wanted > 0) ratios.set(id, Math.min(1, room / wanted));
    }
    return ratios.get(id) ?? 1;
  };
  const open = (hop: Hop): number => Math.min(accepted(hop), following.has(hop) ? sumBy(following.get(hop) ?? [], open) : Infinity);
  return new Map(
    [...byComponent].map(([id, own]) => {
      const holders = [...new Set(own.map(({ holder }) => holder))];
      const webSockets = sumBy(own, (hop) => (hop.isWebSocket ? open(hop) : 0));
      return [
        id,
        { holders, rejected: 1 - acceptedRatio(id), wanted: sumBy(own, arriving), open: sumBy(own, open), webSockets, room: roomOf(id) },
      ];
    }),
  );
}

/** The sockets of the design without a scenario. */
export const socketsOf = selector((architecture) => socketsUnder({ load: () => 1, down: () => 0 }, architecture));
