import { isKind, type Architecture, type Component } from '../../model/index.js';
import { regionsIn } from '../aws-resources/regions.js';
import { isService } from '../aws-resources/container-service.js';
import type { Edge } from '../plan-parts/traffic-edge.js';
import type { Traffic } from '../plan/traffic.js';

/** The properties of an added internal load balancer. */
const INTERNAL_BALANCER = {
  type: 'software',
  public: false,
  layer: 'l7',
  algorithm: 'round_robin',
  redundancy: 'none',
  tls: 'none',
  authentication: 'none',
  drain: 30,
  sticky: false,
};

interface DesignWithEntries {
  readonly architecture: Architecture;
  readonly traffic: Traffic;
  /** The gateways with an added load balancer, and its ID. */
  readonly entries: ReadonlyMap<Component, string>;
}

/**
 * Adds an internal load balancer between an API gateway and its services, where the design has none, because API Gateway needs one to reach
 * containers. It is planned, listed and monitored like those of the design.
 */
export function withEntries(architecture: Architecture, traffic: Traffic): DesignWithEntries {
  const byId = new Map(architecture.components.map((component) => [component.id, component]));
  const regionOf = regionsIn(byId);
  const entries = new Map<Component, string>();
  const edges = traffic.edges.flatMap((edge): Edge[] => {
    const gateway = byId.get(edge.from ?? '');
    const service = byId.get(edge.to);
    if (!gateway || !service || !isKind(gateway, 'api_gateway') || !isService(service) || regionOf(gateway) !== regionOf(service))
      return [edge];
    const entry = entries.get(gateway) ?? freeId(`${gateway.id}_entry`, byId);
    entries.set(gateway, entry);
    return [
      { ...edge, to: entry },
      { ...edge, from: entry },
    ];
  });
  if (entries.size === 0) return { architecture, traffic, entries };
  const balancers = [...entries].map(([gateway, id]): Component => ({
    ...gateway,
    id,
    name: id.split('.').pop() ?? id,
    title: null,
    kind: 'load_balancer',
    lineage: lineageOf(architecture),
    properties: INTERNAL_BALANCER,
    written: [],
  }));
  return {
    architecture: { ...architecture, components: [...architecture.components, ...balancers] },
    traffic: { ...traffic, edges: merged(edges) },
    entries,
  };
}

function freeId(wanted: string, taken: ReadonlyMap<string, Component>): string {
  return taken.has(wanted) ? freeId(`${wanted}_`, taken) : wanted;
}

function lineageOf({ catalogue }: Architecture): readonly string[] {
  return catalogue.kinds.find(({ name, builtin }) => builtin && name === 'load_balancer')?.lineage ?? ['load_balancer'];
}

/** Merges edges between the same components. */
function merged(edges: readonly Edge[]): Edge[] {
  const byEnds = new Map<string, Edge>();
  for (const edge of edges) {
    const key = `${edge.from ?? ''} ${edge.to}`;
    const previous = byEnds.get(key);
    const union = <T>(of: (each: Edge) => readonly T[]): T[] => [...new Set([...(previous ? of(previous) : []), ...of(edge)])];
    byEnds.set(key, {
      ...edge,
      flows: union(({ flows }) => flows),
      operations: union(({ operations }) => operations),
      calls: union(({ calls }) => calls),
    });
  }
  return [...byEnds.values()];
}
