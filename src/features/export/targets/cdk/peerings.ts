import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { DatabasePlan, PeeringPlan, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { quote } from '../../output/javascript.js';
import { camel, pascal } from '../../output/javascript.js';

/** Regions that call databases of this one and need replicas of their secrets, each with the name of the constant for its KMS key. */
export function callingRegions(plan: Plan, { databases }: Pick<RegionPlan, 'databases'>): readonly { region: RegionPlan; key: string }[] {
  // Regions with a replica of the database have replicas of its secrets already.
  const keys = new Set(databases.flatMap(({ calledFrom, replicatesTo }) => calledFrom.filter((key) => !replicatesTo.includes(key))));
  return plan.regions.filter(({ key }) => keys.has(key)).map((region) => ({ region, key: `${camel(region.key)}Key` }));
}

/** Name of the constant for a database of another region in the stack `app`. */
export function remoteDatabaseName({ origin }: Pick<DatabasePlan, 'origin'>): string {
  return `${camel(origin.key)}Database`;
}

/** Lines that connect two networks. `networkOf` returns the name of a region's network stack. */
export function peeringLines(plan: Plan, { from, to, ways }: PeeringPlan, networkOf: (region: RegionPlan) => string): string[] {
  const [requester, accepter] = [from, to].map((key) => plan.regions.find((region) => region.key === key));
  if (!requester || !accepter) return [];
  const subnets = ({ key }: RegionPlan): string => ways.map((way) => quote(way.from === key ? 'private' : 'isolated')).join(', ');
  const stack = (here: RegionPlan, there: RegionPlan, more: readonly string[]): string[] => [
    `    ...target(${quote(here.code)}),`,
    '    crossRegionReferences: true,',
    `    network: ${networkOf(here)}.network,`,
    `    peerCidr: config.cidrs.${camel(there.key)},`,
    `    subnets: [${subnets(here)}],`,
    ...more.map((line) => `    ${line},`),
    '  });',
  ];
  const name = `${camel(from)}To${pascal(to)}`;
  const stacks = [
    `  const ${name} = new PeeringStack(scope, prefix + '-${kebab(from)}-to-${kebab(to)}', {`,
    ...stack(requester, accepter, [`peer: ${networkOf(accepter)}.network`, `peerRegion: ${quote(accepter.code)}`]),
    `  new PeerRoutesStack(scope, prefix + '-${kebab(to)}-to-${kebab(from)}', {`,
    ...stack(accepter, requester, [`connectionId: ${name}.connectionId`]),
  ];
  const isCreated = (key: string): string => `!config.existing.${camel(key)}.vpc`;
  return [
    `  if (${isCreated(from)} !== ${isCreated(to)}) {`,
    `    throw new Error(${quote(`Use existing VPCs that are connected in both ${requester.code} and ${accepter.code}, or in neither`)});`,
    '  }',
    `  if (${isCreated(from)}) {`,
    ...stacks.map((line) => `  ${line}`),
    '  }',
  ];
}
