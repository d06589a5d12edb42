import { isKind, type Component } from '../../model/index.js';
import { isInNetwork, type ManagedPlan } from '../aws-resources/managed-services.js';
import type { AccessRule, Origin, Plan, RegionPlan } from '../aws-resources/plan.js';
import type { StoreType } from '../plan-parts/exported-stores.js';
import { disrupting, type NoteText } from '../plan-parts/note.js';
import type { PreviousExport } from '../plan-parts/previous-export.js';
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

interface Design {
  readonly name: string;
  /** The components that a function calls, and that get no resources. */
  readonly leftOutCallees: (caller: Origin) => readonly Component[];
  readonly note: (component: string, message: NoteText) => void;
}

/** The stores that are outside of every VPC. */
const WITHOUT_VPC: readonly StoreType[] = [
  'table',
  'bucket',
  'volume',
  'queue',
  'fifo_queue',
  'stream',
  'keyspace',
  'backup',
  'copies',
  'users',
  'metrics',
  'boards',
];

const LEAVES_VPC =
  'It leaves the VPC, because it calls nothing there. It no longer reaches private addresses, and loses the fixed outgoing addresses of the NAT gateways. Check the allow lists of its callees.';
const LOSES_VPC = 'Its VPC is deleted, because no component needs it. Move your own resources out of it first.';

/** Decides which functions run in a VPC, and which regions have a VPC and NAT gateways. The loss of a VPC that the last export had needs consent. */
export class NetworkNeeds {
  private readonly listed = new Set<string>();
  /** The IDs of the functions outside a VPC, by their keys. */
  private readonly outside = new Map<string, string>();

  constructor(
    private readonly previous: PreviousExport,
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
    const hasNat = services.length > 0 || functions.length > outside.size;
    const isNeeded = hasNat || balancers.length + caches.length + databases.length > 0 || managed.some(isInNetwork);
    if (isNeeded || this.holdsStores(region)) {
      this.listed.add(key);
      return { ...region, managed, access, hasNat, vpc: 'optional' };
    }
    const isOwn = this.previous.system === undefined && !this.previous.hasGivenVpc;
    if (isOwn && this.had(key)) this.design.note(name, disrupting(LOSES_VPC));
    return { ...region, managed, access, hasNat, vpc: 'none' };
  }

  /** Notes the functions that leave their VPC, and returns the entries for the next manifest. */
  finish(): string[] {
    for (const [key, component] of this.outside)
      if (this.had(key) && !this.listed.has(key)) this.design.note(component, disrupting(LEAVES_VPC));
    return [...this.listed].map((key) => `${key}=vpc`).sort();
  }

  private runsInVpc(origin: Origin, access: readonly AccessRule[]): boolean {
    const { component, key, variablePrefix } = origin;
    const isInside =
      access.some(({ from, to }) => from.party === 'component' && from.key === key && to.party !== 'internet') ||
      !this.design.leftOutCallees(origin).every(hasPublicEndpoint);
    // The replica of a function in a standby region has the entry of that function.
    if (isInside) this.listed.add(variablePrefix);
    else if (key === variablePrefix) this.outside.set(key, component);
    return isInside;
  }

  /** A store that has left the design is retained, and blocks the deletion of its VPC. */
  private holdsStores({ key, code }: RegionPlan): boolean {
    return this.had(key) && (this.previous.stores ?? []).some(({ region, type }) => region === code && !WITHOUT_VPC.includes(type));
  }

  private had(key: string): boolean {
    return this.previous.networks?.includes(`${key}=vpc`) ?? false;
  }
}
