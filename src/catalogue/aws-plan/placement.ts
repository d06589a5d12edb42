import type { Component } from '../../model/index.js';
import type { PlannedResource } from '../aws-resources/cloud-kind.js';
import type { Origin, Placement, Plan } from '../aws-resources/plan.js';
import type { Sites } from '../aws-resources/regions.js';
import { cloudKindOf } from '../kinds/registry.js';

/** The row of a component in the table of an export. */
export function placementOf(
  component: Component,
  origin: Origin,
  built: PlannedResource,
  sites: Sites,
  { peerings, regions }: Pick<Plan, 'peerings' | 'regions'>,
): Placement {
  const kind = cloudKindOf(component);
  if (kind?.kind === 'region') {
    const site = sites.all.find((each) => each.component === component);
    if (!site) return { origin, built: null };
    if (regions.some(({ key, vpc }) => key === site.key && vpc === 'none'))
      return { origin, built: `KMS keys in ${site.code}, and no VPC` };
    const peers = sites.all.filter(({ key }) =>
      peerings.some(({ from, to }) => (from === site.key && to === key) || (to === site.key && from === key)),
    );
    const peering = peers.length > 0 ? `, peered with ${peers.map(({ code }) => code).join(' and ')}` : '';
    return { origin, built: `VPC ${site.network.cidr} in ${site.code}, with ${site.network.zones.length} zones${peering}` };
  }
  if (kind?.kind === 'alert' && !regions.some(({ alarms }) => alarms.some((alarm) => alarm.origin.key === origin.key)))
    return { origin, built: null };
  return { origin, built: kind?.describe(built) ?? null };
}
