import { isKind, type Architecture, type Component } from '../../model/index.js';
import { callGraph } from '../contracts/call-graph.js';
import { isExisting } from '../contracts/existing.js';
import { hasTrait } from '../contracts/traits.js';
import { componentAt } from '../contracts/view.js';
import { sharedBrokers } from '../kinds/messaging/message_queue/brokers.js';
import { isOwnProgram } from '../kinds/registry.js';
import { storesOf } from './stores.js';
import { trafficOf, type Traffic } from './traffic.js';
import type { NeutralPlan, Part } from './types.js';
import { workloadOf } from './workloads.js';

/** `names` has the stable name of each component by its ID. */
export function neutralPlan(architecture: Architecture, names: ReadonlyMap<string, string>): NeutralPlan {
  const traffic = trafficOf(architecture);
  const all = partsOf(architecture, traffic, names);
  const plan = {
    architecture,
    traffic,
    parts: byId(all),
    stores: byId(storesOf(all, traffic)),
    entries: byId(all.filter(({ component }) => isKind(component, 'load_balancer') || isKind(component, 'api_gateway'))),
    schedules: byId(all.filter(({ component }) => isKind(component, 'schedule'))),
  };
  return { ...plan, workloads: byId(all.filter(({ component }) => isOwnProgram(component)).map((part) => workloadOf(part, plan))) };
}

/** True for a component that is only a place, a load, a fact or the sum of its parts. */
export function runsNothing({ architecture }: NeutralPlan, { id, component }: Part): boolean {
  return ['place', 'source', 'fact'].some((kind) => isKind(component, kind)) || architecture.components.some(({ parent }) => parent === id);
}

function byId<T extends Part>(all: readonly T[]): Map<string, T> {
  return new Map(all.map((each) => [each.id, each]));
}

function partsOf(architecture: Architecture, { edges }: Traffic, names: ReadonlyMap<string, string>): Part[] {
  const graph = callGraph(architecture);
  const find = (id: string): Component | null => componentAt(architecture, id);
  const incoming = Map.groupBy(edges, ({ to }) => to);
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const neighbours = (id: string, side: 'callers' | 'callees', seen = new Set<string>()): Component[] =>
    graph[side](id).flatMap((next) => {
      const component = find(next);
      if (!component || seen.has(next)) return [];
      return hasTrait(component, 'transparent') ? neighbours(next, side, seen.add(next)) : component;
    });
  return architecture.components.map((component) => {
    const { id } = component;
    return {
      id,
      component,
      name: names.get(id) ?? '',
      isExisting: isExisting(architecture, component),
      brokers: sharedBrokers(component, find)?.id ?? null,
      hasUsers: neighbours(id, 'callers').some((caller) => isKind(caller, 'users')),
      targets: [...new Set(neighbours(id, 'callees').map((callee) => (sharedBrokers(callee, find) ?? callee).id))],
      incoming: incoming.get(id) ?? [],
      outgoing: outgoing.get(id) ?? [],
    };
  });
}
