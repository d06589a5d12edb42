import { isInNetwork } from '../aws-resources/managed-services.js';
import type { Origin, Plan, RegionPlan } from '../aws-resources/plan.js';

/** The security groups of a region: one for each component that runs in its network, and the shared ones. */
export function securityGroupMembers({
  balancers,
  services,
  caches,
  databases,
  managed,
  sharedGroups = [],
}: RegionPlan): readonly Origin[] {
  return [...balancers, ...services, ...caches, ...databases, ...managed.filter(isInNetwork), ...sharedGroups].map(({ origin }) => origin);
}

/** The keys of the security groups of a service or a function, its own first. */
export function groupsOf({ sharedGroups = [] }: RegionPlan, key: string): string[] {
  return [key, ...sharedGroups.filter(({ members }) => members.includes(key)).map(({ origin }) => origin.key)];
}

/** The buckets of a region that CloudFront distributions read: the key of each bucket with the keys of its distributions. */
export function cdnReadersOf({ regions }: Pick<Plan, 'regions'>, here: RegionPlan): ReadonlyMap<string, readonly string[]> {
  const served = new Map<string, string[]>();
  for (const region of regions) {
    for (const plan of region.managed) {
      if (plan.is !== 'cdn') continue;
      for (const { to, on, spare, region: elsewhere } of plan.origins) {
        const read = [
          ...(on === 'bucket' && (elsewhere ?? region.key) === here.key ? [to] : []),
          ...(spare?.region === here.key ? [spare.key] : []),
        ];
        for (const bucket of read) served.set(bucket, [...(served.get(bucket) ?? []), plan.origin.key]);
      }
    }
  }
  return served;
}

/** The components with resources, each once. Their tags go onto the resources. */
export function originsOf(plan: Plan): Origin[] {
  const built = plan.regions.flatMap((region) => [
    ...(region.origin ? [region.origin] : []),
    ...[...region.balancers, ...region.services, ...region.caches, ...region.databases, ...region.managed, ...region.alarms].map(
      ({ origin }) => origin,
    ),
    ...(region.sharedGroups ?? []).map(({ origin }) => origin),
  ]);
  const byKey = new Map([...built, ...plan.domains.map(({ origin }) => origin)].map((origin) => [origin.key, origin] as const));
  return [...byKey.values()];
}
