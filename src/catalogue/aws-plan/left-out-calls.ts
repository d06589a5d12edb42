import { isKind, type Architecture, type Component } from '../../model/index.js';
import { isService } from '../aws-resources/container-service.js';
import type { ConnectedPlan, Origin, RegionPlan } from '../aws-resources/plan.js';
import type { Edge } from '../plan-parts/traffic-edge.js';
import { componentAt } from '../contracts/view.js';

/** Callers pass these on their way to another component, or have other inputs for them. */
const WITHOUT_ADDRESS = ['cdn', 'waf', 'external_service'];

interface Design {
  /** With the components of other providers. */
  readonly architecture: Architecture;
  readonly edges: readonly Edge[];
  readonly isPlanned: (id: string) => boolean;
  readonly originOf: (component: Component) => Origin;
}

/** Connects services and functions to their callees without a counterpart on AWS. */
export function withLeftOutCalls(regions: readonly RegionPlan[], { architecture, edges, isPlanned, originOf }: Design): RegionPlan[] {
  const callees = [...Map.groupBy(edges, ({ to }) => to)].flatMap(([id, calls]) => {
    const callee = componentAt(architecture, id);
    if (!callee || isPlanned(id) || WITHOUT_ADDRESS.some((kind) => isKind(callee, kind))) return [];
    const speaksHttp = isService(callee) || isKind(callee, 'load_balancer') || isKind(callee, 'api_gateway');
    return { origin: { ...originOf(callee), tags: [] }, speaksHttp, ids: new Set(calls.map(({ from }) => from)) };
  });
  return regions.map((region) => {
    const programs = [...region.services, ...region.managed.filter(({ is }) => is === 'function')].map(({ origin }) => origin);
    const added = callees.flatMap(({ origin, speaksHttp, ids }): ConnectedPlan | [] => {
      const callers = programs.filter(({ component }) => ids.has(component.replace(/@.*/, ''))).map(({ key }) => key);
      return callers.length > 0 ? { origin, unbuilt: null, resource: null, callers, hasRules: false, speaksHttp } : [];
    });
    return added.length > 0 ? { ...region, connected: [...(region.connected ?? []), ...added] } : region;
  });
}
