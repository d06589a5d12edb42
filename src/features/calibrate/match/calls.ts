// The calls that a design declares.
import { isKind, type Architecture, type Component, type CallStep, type Flow } from '../../../model/index.js';
import { hasTrait } from '../../../catalogue/contracts/traits.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { callColumnOf, callRowsOf } from '../../../catalogue/contracts/call-table.js';

/** The components that each component can call: directly, or through proxies, caches and queues, which traces often do not show. */
export function calleesIn(architecture: Architecture): (caller: string) => ReadonlySet<string> {
  const calls = [...architecture.connections, ...architecture.flows.flatMap((flow) => callsIn([flow]))];
  const byCaller = Map.groupBy(calls, ({ from }) => from);
  return (caller) => {
    const reached = new Set((byCaller.get(caller) ?? []).map(({ to }) => to));
    for (const id of reached) if (passesOn(componentAt(architecture, id))) for (const { to } of byCaller.get(id) ?? []) reached.add(to);
    return reached;
  };
}

export function passesOn(component: Component | null): boolean {
  if (!component) return false;
  return hasTrait(component, 'forwards') || ['cache', 'cdn', 'web_server', 'message_queue'].some((kind) => isKind(component, kind));
}

/** All calls of some flows, those nearest to the users first. */
export function callsIn(flows: readonly Flow[]): CallStep[] {
  const calls = flows.flatMap((flow) => {
    const depths = callColumnOf(flow, 0, ({ outer, blocks }, of) => of(outer) + 1 + blocks.length);
    return callRowsOf(flow).map(({ call, index }) => ({ call, depth: depths[index] ?? 0 }));
  });
  return calls.sort((a, b) => a.depth - b.depth).map(({ call }) => call);
}
