import { isKind, type Component } from '../../model/index.js';
import { isInNetwork, type ManagedPlan } from '../aws-resources/managed-services.js';
import type { AccessRule, Origin, Plan, RegionPlan } from '../aws-resources/plan.js';
import type { PreviousExport } from '../plan-parts/previous-export.js';
import type { KeptExtras } from './kept-extras.js';
import { engineOfComponent } from '../kinds/engine-registry.js';
import { providerOf } from '../../model/index.js';

const PUBLIC_KINDS = ['api_gateway', 'cdn', 'external_service', 'function', 'identity_provider', 'object_storage'] as const;

/** True if a caller needs no VPC to reach a component: it is an API of AWS, or on the internet. */
export function hasPublicEndpoint(component: Component): boolean {
  if (providerOf(component) !== 'aws' || PUBLIC_KINDS.some((kind) => isKind(component, kind))) return true;
  const endpoint = engineOfComponent(component)?.aws.endpoint;
  return endpoint === 'public' || endpoint === 'gateway';
}

/** A plan that creates no VPC, NAT gateway or peering connection. The VPC of each region that needs one is a required input. */
export function inGivenNetwork(plan: Plan): Plan {
  const regions = plan.regions.map((region): RegionPlan => ({ ...region, vpc: region.vpc === 'none' ? 'none' : 'given', hasNat: false }));
  const placements = plan.placements.map((placement) => {
    const region = regions.find(({ origin, vpc }) => vpc === 'given' && origin?.key === placement.origin.key);
    return region ? { ...placement, built: `Your VPC in ${region.code}, with ${region.network.zones.length} zones` } : placement;
  });
  return { ...plan, regions, placements, peerings: [] };
}

/** False for a folder of version 0.2 or earlier. Its owner may have added the settings of an account by hand, and new ones would conflict with them. */
export function hasAccountInputs({ regions }: Plan): boolean {
  return regions.every(({ vpc }) => vpc !== 'own');
}

interface Design {
  readonly name: string;
  /** The components that a function calls, and that get no resources. */
  readonly leftOutCallees: (caller: Origin) => readonly Component[];
  readonly note: (component: string, message: string) => void;
}

/**
 * Decides which functions run in a VPC, and which regions have a VPC and NAT gateways. Those of an earlier export stay: allow lists can have the
 * addresses of the NAT gateways, and retained stores block the deletion of a VPC.
 */
export class NetworkNeeds {
  private readonly listed = new Set<string>();

  constructor(
    private readonly previous: PreviousExport,
    private readonly extras: KeptExtras,
    private readonly design: Design,
  ) {}

  /** The region with the network that it needs. Its access rules must be complete. */
  of(region: RegionPlan): RegionPlan {
    const { key, services, balancers, caches, databases } = region;
    const name = region.origin?.component ?? this.design.name;
    const functions = region.managed.filter(({ is }) => is === 'function').map(({ origin }) => origin);
    const outside = new Set(functions.filter((origin) => !this.runsInVpc(origin, region.access)).map((origin) => origin.key));
    const managed = region.managed.map((each): ManagedPlan =>
      each.is === 'function' && outside.has(each.origin.key) ? { ...each, outsideVpc: true, zones: region.network.zones } : each,
    );
    const access = region.access.filter(({ from }) => from.party !== 'component' || !outside.has(from.key));
    // Only containers and functions open connections to the internet.
    const hasNat = services.length > 0 || functions.length > outside.size || this.extras.keeps(name, key, 'nat');
    const isNeeded = hasNat || balancers.length + caches.length + databases.length > 0 || managed.some(isInNetwork);
    if (!isNeeded && !this.keeps(name, key, 'It keeps its VPC from an earlier export.'))
      return { ...region, managed, access, hasNat, vpc: 'none' };
    const isOwn = this.had(key, 'own');
    this.listed.add(`${key}=vpc`);
    if (isOwn) this.listed.add(`${key}=own`);
    return { ...region, managed, access, hasNat, vpc: isOwn ? 'own' : 'optional' };
  }

  /** The entries for the next manifest. */
  entries(): string[] {
    return [...this.listed].sort();
  }

  private runsInVpc(origin: Origin, access: readonly AccessRule[]): boolean {
    const { component, key, variablePrefix } = origin;
    const isInside =
      access.some(({ from, to }) => from.party === 'component' && from.key === key && to.party !== 'internet') ||
      !this.design.leftOutCallees(origin).every(hasPublicEndpoint) ||
      // The replica of a function in a standby region has the entry of that function.
      this.keeps(component, variablePrefix, 'It stays in the VPC of an earlier export, behind NAT gateways.');
    if (isInside) this.listed.add(`${variablePrefix}=vpc`);
    return isInside;
  }

  private keeps(component: string, key: string, what: string): boolean {
    if (!this.had(key, 'vpc')) return false;
    this.design.note(
      component,
      `${what} The design does not need that. To change it, delete \`${key}=vpc\` from .spandrel.json and export again.`,
    );
    return true;
  }

  private had(key: string, what: 'vpc' | 'own'): boolean {
    const { networks, components, home } = this.previous;
    // A manifest without the list is from a version that ran everything in its own VPC.
    return networks?.includes(`${key}=${what}`) ?? (key === home || components.some((each) => each.key === key));
  }
}
