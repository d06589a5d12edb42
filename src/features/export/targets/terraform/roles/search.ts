import type { SearchPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { record } from '../syntax/blocks.js';

export function callSearch(root: Root, region: RegionPlan, plan: SearchPlan): void {
  const { key, component } = plan.origin;
  const search = new Call(root, 'search', region, plan.origin);
  if (plan.mapsRoles) search.nameRole('administrators');
  search.name('domain', key, 28);
  search.guard('aws_opensearch_domain.this');
  search.pass({
    engine_version: plan.version,
    instance: plan.instance,
    nodes: plan.nodes,
    storage_gib: plan.storage,
    zones: search.zones(plan.zones),
    masters: plan.masters > 0 ? record({ instance: plan.masterType, nodes: plan.masters }) : undefined,
    maps_roles: plan.mapsRoles,
  });
  root.output(`${key}_endpoint`, `Endpoint of ${component} inside the network.`, root.module(key, 'host'));
}
