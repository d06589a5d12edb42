import type { Keys } from '../plan-parts/names.js';
import { RULES_PER_GROUP, type AccessRule, type Party, type RegionPlan, type SharedGroup } from '../aws-resources/plan.js';

/**
 * Number of rules from which a group is shared. It is below the quota, so that the members have the shared group before one of them loses its own
 * rule.
 */
const CROWDED = 50;

/** Default quota of security groups of a network interface, besides its own (docs.aws.amazon.com/vpc/latest/userguide/amazon-vpc-limits.html). */
const MAX_SHARED = 4;

const SIDES = [
  { hub: 'to', member: 'from', name: 'callers' },
  { hub: 'from', member: 'to', name: 'targets' },
] as const;

/**
 * Keeps security groups within their quota of rules. The services and functions that call a crowded component, or that it calls, get one more group.
 * One rule for that group allows the same connections as their own rules.
 */
export function withSharedGroups(region: RegionPlan, keys: Keys): RegionPlan {
  const functions = region.managed.filter(({ is }) => is === 'function');
  const eligible = new Set([...region.services, ...functions].map(({ origin }) => origin.key));
  const origins = [region.balancers, region.services, region.caches, region.databases, region.managed].flat().map(({ origin }) => origin);
  const sharedGroups: SharedGroup[] = [];
  let { access } = region;
  for (const { hub, member, name } of SIDES) {
    const byHub = Map.groupBy(access, (rule) => keyOf(rule[hub]));
    for (const origin of origins) {
      const rules = byHub.get(origin.key) ?? [];
      if (rules.length <= CROWDED) continue;
      const hasRoom = (key: string): boolean =>
        eligible.has(key) && sharedGroups.filter(({ members }) => members.includes(key)).length < MAX_SHARED;
      const candidates = rules.filter((rule) => hasRoom(keyOf(rule[member])));
      const [first] = candidates;
      if (!first) continue;
      const shared = candidates.filter(({ port }) => port === first.port);
      const group = { ...origin, key: keys.take(`${origin.key}_${name}`) };
      sharedGroups.push({ origin: group, members: shared.map((rule) => keyOf(rule[member])) });
      const replaced = new Set(shared.slice(Math.max(0, shared.length - (rules.length + 1 - RULES_PER_GROUP))));
      const rule: AccessRule = { ...first, [member]: { party: 'component', key: group.key }, reason: `${name} of ${origin.key}` };
      access = [...access.filter((each) => !replaced.has(each)), rule];
    }
  }
  return sharedGroups.length > 0 ? { ...region, access, sharedGroups } : region;
}

function keyOf(party: Party): string {
  return party.party === 'component' ? party.key : '';
}
