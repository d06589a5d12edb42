import type { Architecture, Component } from '../../model/index.js';
import type { ComponentView } from '../contracts/behaviour.js';
import type { KindName } from '../contracts/generated/kinds.js';
import type { ManagedPlan } from './managed-services.js';
import type { BalancerPlan, DomainPlan, Origin, RegionResource } from './plan.js';
import { explaining, type PlanNote, type NoteText } from '../plan-parts/note.js';
import type { Edge } from '../plan-parts/traffic-edge.js';
import type { StoreSettings, StoreType } from '../plan-parts/exported-stores.js';

/** The AWS resources of a component. Null when it has none. */
export type PlannedResource =
  | RegionResource
  /** A part of the resources of another component. */
  | { readonly as: 'part'; readonly plan: { readonly origin: Origin; readonly text: string } }
  | { readonly as: 'domain'; readonly plan: DomainPlan }
  | null;

/** The resources of a kind on AWS. Its `exportSupport` says what becomes of each property. */
export interface CloudKind<K extends KindName = KindName> {
  readonly kind: K;
  /** The phase in which the kind is planned. Default: `resources`. */
  readonly phase?: Phase;
  /** The service as the start of a sentence, such as `A managed database`, if it opens no connections. Calls from it get a note. */
  readonly opensNoConnections?: string;
  plan(view: ComponentView<K>, context: PlanContext): PlannedResource;
  /** Describes the resources, for the table of components in the README. */
  describe(built: PlannedResource): string | null;
}

/** Phases of the plan, in order. A kind can look up what earlier phases have planned. */
export const PHASES = [
  'resources',
  'analytics',
  'dashboards',
  'gateways',
  'schedules',
  'distributions',
  'names',
  'backups',
  'recovery',
] as const;
export type Phase = (typeof PHASES)[number];

/** The region and the zones of a component. */
export interface Place {
  readonly key: string;
  readonly code: string;
  /** All zones of the region's network. */
  readonly network: readonly string[];
  /** The zones that the component runs in. */
  readonly zones: readonly string[];
}

/** The rest of the design, for the `plan` function of a kind. */
export interface PlanContext {
  originOf(component: Component): Origin;
  /** The region of a component, with the zones that its property `zones` selects. */
  placeOf(component: Component): Place;
  /** The settings of a store in the last export; empty for a new one. */
  previous(component: Component, type: StoreType): StoreSettings;
  /** True if an earlier export has this store. */
  hadStore(component: Component, type: StoreType): boolean;
  /** The whole design, for its load. */
  readonly design: Architecture;
  /** The keys of the other queues whose messages a component stores. */
  queuesOn(host: Component): string[];
  /** Creates a unique key for a part of a component. */
  newKey(name: string): string;
  /** Adds a note on a difference between the design and AWS. */
  note(component: Component, message: NoteText, warning?: PlanNote['warning'], harm?: PlanNote['harm']): void;
  readonly find: (id: string | undefined) => Component | null;
  /** Connections to a component, and from it. */
  callsTo(id: string): readonly Edge[];
  callsFrom(id: string): readonly Edge[];
  /** True if a flow or a connection calls the component itself. */
  isCalled(id: string): boolean;
  /** True if the component must not be reachable from the internet. */
  isPrivate(id: string): boolean;
  /** Keys of the public domains that point to a component. */
  domainsOf(id: string): readonly string[];
  /** The components that a domain points to, from the flows and from its own properties. */
  targetsOfDomain(domain: string): readonly string[];
  /** The managed service of a component; null if it has none. Only for components that were planned before. */
  managed(component: Component): ManagedPlan | null;
  /** The load balancer of a component. */
  balancer(component: Component): BalancerPlan | null;
  /** All components, in the order of the design. */
  readonly components: readonly Component[];
  /** The AWS code of a region. */
  regionCode(region: Component): string;
  /** The WAFs in front of a component, and the components behind a WAF. */
  wafsBefore(id: string): readonly string[];
  targetsOfWaf(id: string): readonly string[];
  /** The origins of a `cdn`. */
  originsOfCdn(id: string): readonly string[];
  /** The callers of a component that are in the internet. */
  outsideCallersOf(id: string): readonly string[];
  /** False for a component that exists already, or belongs to another system. */
  isInExport(id: string): boolean;
  /** True if a component has resources of this type. Domains are planned after all other components. */
  isBuilt(component: Component, as: NonNullable<PlannedResource>['as']): boolean;
}

/** True if the design sets the property, as opposed to a default. */
export function isWritten(component: Component, name: string): boolean {
  return component.written.some((written) => written.name === name);
}

/** Declares how a kind is exported to AWS. */
export function cloudKind<K extends KindName>(kind: CloudKind<K>): CloudKind & { readonly kind: K } {
  // The registry finds a kind by name, so its method `plan` always gets a view of this kind.
  return kind;
}

/** Adds a note that AWS chooses the zone of a single-zone service, so `zone` has no effect. */
export function noteZone(component: Component, service: string, context: PlanContext): void {
  if (typeof component.properties.zone === 'number')
    context.note(component, explaining(['zone'], `It runs in one zone. ${service} chooses it, so \`zone\` has no effect.`));
}

/** The zones of a service that needs at least two: its own, or all of the network if the design has fewer. */
export function severalZones(component: Component, service: string, context: PlanContext): readonly string[] {
  const { zones, network } = context.placeOf(component);
  if (zones.length > 1) return zones;
  if (typeof component.properties.zones === 'number' || typeof component.properties.zone === 'number')
    context.note(component, `${service} needs at least two zones, so it uses all ${network.length} zones of the network.`);
  return network;
}
