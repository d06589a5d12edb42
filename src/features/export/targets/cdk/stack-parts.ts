import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { securityGroupMembers } from '../../../../catalogue/aws-plan/security-group-members.js';
import { storesOf } from './managed.js';
import type { PartName, Scope } from './scope.js';
import { pascal } from '../../output/javascript.js';

export function partName(kind: string, part: number): PartName {
  const [name, stack] = part === 1 ? [kind, kind] : [`${kind}${part}`, `${kind}-${part}`];
  return { name, stack, className: `${pascal(name)}Stack`, module: `./${stack}-stack` };
}

/** Numbers of the network stacks of a region in deployment order. Each stack passes on the resources of those before it. */
export function networkParts(scope: Scope, region: RegionPlan): number[] {
  return sortedUnique([1, ...securityGroupMembers(region).map(({ key }) => scope.partOf(key))]);
}

/** The last network stack of a region, which gives access to the whole network. */
export function lastNetworkStack(scope: Scope, region: RegionPlan): PartName {
  return partName('network', networkParts(scope, region).at(-1) ?? 1);
}

/**
 * Numbers of the data stacks of a region. They are deployed from the highest number to the lowest, and each passes on the resources of those before it.
 * So stack 1 has the services that copy or read other data.
 */
export function dataParts(scope: Scope, region: RegionPlan): number[] {
  return sortedUnique([...region.caches, ...region.databases, ...storesOf(region)].map(({ origin }) => scope.partOf(origin.key)));
}

/** The data stack that gives access to all data stores of a region. */
export function lastDataStack(scope: Scope, region: RegionPlan): PartName {
  return partName('data', dataParts(scope, region)[0] ?? 1);
}

/** A region reduced to the data stores of some stacks. */
export function dataIn(scope: Scope, region: RegionPlan, isHere: (part: number) => boolean): RegionPlan {
  const here = ({ origin }: { readonly origin: { readonly key: string } }): boolean => isHere(scope.partOf(origin.key));
  return {
    ...region,
    caches: region.caches.filter(here),
    databases: region.databases.filter(here),
    managed: storesOf(region).filter(here),
  };
}

function sortedUnique(all: readonly number[]): number[] {
  return [...new Set(all)].sort((a, b) => a - b);
}
