import { DEFAULT_REGION, isRegionCode } from '../providers/aws/regions.js';
import { resolveRegion } from '../contracts/primitives/network-distance.js';
import { explainRefusedRegion } from './region-refusals.js';
import { isKind, type Architecture, type Component } from '../../model/index.js';
import type { PreviousComponent } from '../plan-parts/previous-export.js';
import type { NetworkPlan } from './plan.js';
import { refusing, type NoteText, type PlanNote } from '../plan-parts/note.js';
import { viewOf } from '../contracts/view.js';
import { zoneNames } from '../providers/aws/zones.js';
import type { Keys } from '../plan-parts/names.js';

/** A region with components, before its resources are planned. */
export interface Site {
  readonly key: string;
  readonly component: Component | null;
  readonly code: string;
  /** The second number of its CIDR block. */
  readonly number: number;
  readonly network: NetworkPlan;
  /** The zones that components run in. It can be one zone, while the network has at least two. */
  readonly usedZones: readonly string[];
}

type Note = (component: Component, message: NoteText, warning?: PlanNote['warning']) => void;

/** Minimum number of zones for load balancers and databases. */
const MIN_ZONES = 2;

/** Numbers for CIDR blocks. Each network has its own, so that networks can be peered later. */
const NETWORK_NUMBERS = Array.from({ length: 256 }, (_, index) => index);

/** Kinds that run at the edge locations of AWS, in no region. */
const GLOBAL_KINDS = ['dns', 'cdn'] as const;

/** The regions of the export, in the order of the design, and the region of each component. */
export interface Sites {
  readonly all: readonly Site[];
  of(component: Component): Site;
  /** The AWS code of a region, with or without components. */
  codeOf(region: Component): string;
}

/** Returns a function that finds the region of a component; null for components without a region. */
export function regionsIn(byId: ReadonlyMap<string, Component>): (component: Component) => Component | null {
  return (component) => {
    const seen = new Set<string>();
    for (let at: Component | undefined = component; at && !seen.has(at.id); at = byId.get(at.container ?? at.parent ?? '')) {
      seen.add(at.id);
      if (isKind(at, 'region')) return at;
    }
    return null;
  };
}

/** Plans the regions. `kept` has the regions of the previous export by their IDs, with their keys and network numbers. */
export function sitesOf(architecture: Architecture, keys: Keys, kept: ReadonlyMap<string, PreviousComponent>, note: Note): Sites {
  const byId = new Map(architecture.components.map((component) => [component.id, component]));
  const regionOf = regionsIn(byId);
  const regional = architecture.components.filter(
    (component) => isKind(component, 'placed') && !GLOBAL_KINDS.some((kind) => isKind(component, kind)),
  );
  const usedRegions = new Set(regional.map(regionOf));
  for (const each of architecture.components) if (isKind(each, 'disaster_recovery')) addSecondaryRegion(each, byId, usedRegions);
  const regions = architecture.components.filter((component) => isKind(component, 'region'));
  for (const region of regions) if (!usedRegions.has(region)) note(region, 'It contains no components, so nothing is exported for it.');
  const withBackups = new Set(architecture.components.map(findCopyRegion));
  notePlaces(
    regions.filter((region) => usedRegions.has(region) || withBackups.has(region.id)),
    note,
  );

  const taken = new Set([...kept.values()].flatMap(({ network }) => (network === undefined ? [] : [network])));
  const numberOf = (region: Component): number => {
    const number = kept.get(region.id)?.network ?? NETWORK_NUMBERS.find((each) => !taken.has(each)) ?? 0;
    taken.add(number);
    return number;
  };
  const sites = regions
    .filter((region) => usedRegions.has(region))
    .map((region) =>
      siteOf(region, numberOf(region), kept.get(region.id)?.key ?? keys.take(region.id), kept.get(region.id)?.zones ?? 0, note),
    );
  const [first] = sites;
  const home = first ?? emptySite(keys);
  for (const component of first ? regional : regional.slice(0, 1)) {
    if (regionOf(component)) continue;
    note(
      component,
      first
        ? `It has no region, so it runs in \`${first.code}\` with the other components.`
        : `The design has no region, so it runs in \`${home.code}\`. Write \`region home "eu-west-1"\` and \`in: home\` for another.`,
    );
  }
  return {
    all: first ? sites : [home],
    codeOf: findBuiltCode,
    of: (component) => sites.find((site) => site.component === regionOf(component)) ?? home,
  };
}

/** Adds the secondary region of a recovery plan, although the design has no components there. The strategy `backup_restore` needs none. */
function addSecondaryRegion(component: Component, byId: ReadonlyMap<string, Component>, usedRegions: Set<Component | null>): void {
  const { strategy, primary, secondary } = viewOf<'disaster_recovery'>(component);
  const [from, to] = [byId.get(primary ?? ''), byId.get(secondary ?? '')];
  if (strategy !== 'backup_restore' && from && to && usedRegions.has(from)) usedRegions.add(to);
}

/** The ID of the region to which a backup or a recovery plan copies data. */
function findCopyRegion(component: Component): string | undefined {
  if (isKind(component, 'backup')) return viewOf<'backup'>(component).copy_to;
  return isKind(component, 'disaster_recovery') ? viewOf<'disaster_recovery'>(component).secondary : undefined;
}

/** Refuses each region that the export cannot build as the design states it. */
function notePlaces(built: readonly Component[], note: Note): void {
  for (const region of built) {
    const sharing = built.find((other) => other !== region && findBuiltCode(other) === findBuiltCode(region));
    const refusal = explainRefusedRegion(region, sharing);
    if (refusal !== null) note(region, refusing({ type: 'region' }, refusal), 'broken');
    else if (resolveRegion(region).is === 'unstated')
      note(region, `It states no place, so it is \`${DEFAULT_REGION}\`. Write \`region ${region.name} "eu-west-1"\` for another.`);
  }
}

/** A refused region gets a code too, because the bill and the other refusals need a plan. */
function findBuiltCode(region: Component): string {
  const resolution = resolveRegion(region);
  if ('code' in resolution) return resolution.code;
  return resolution.is === 'unknown' && isRegionCode(resolution.text) ? resolution.text : DEFAULT_REGION;
}

function emptySite(keys: Keys): Site {
  const zones = zoneNames(DEFAULT_REGION).slice(0, 3);
  return { key: keys.take('home'), component: null, code: DEFAULT_REGION, number: 0, network: networkOf(0, zones), usedZones: zones };
}

function siteOf(component: Component, number: number, key: string, previousZones: number, note: Note): Site {
  const code = findBuiltCode(component);
  const wanted = viewOf<'region'>(component).zones;
  const known = zoneNames(code);
  if (wanted > known.length)
    note(component, `\`${code}\` has ${known.length} zones for every account, so ${known.length} are used instead of ${wanted}.`);
  if (wanted < MIN_ZONES)
    note(
      component,
      `Load balancers and databases on AWS need subnets in ${MIN_ZONES} zones, so the network has ${MIN_ZONES}. Services run in ${wanted}.`,
    );
  const used = known.slice(0, Math.max(1, wanted));
  const zones = known.slice(0, Math.max(MIN_ZONES, used.length, previousZones));
  if (zones.length > Math.max(MIN_ZONES, used.length))
    note(
      component,
      `It keeps its network in ${zones.length} zones, because stores can be in all of them. Services run in ${used.length}.`,
      'kept',
    );
  return { key, component, code, number, network: networkOf(number, zones), usedZones: used };
}

/**
 * The network of a region. Each zone has three types of subnet (public, private, isolated). They fit into the /16 and keep their addresses when zones
 * are added.
 */
function networkOf(number: number, zones: readonly string[]): NetworkPlan {
  return { cidr: `10.${number}.0.0/16`, subnetBits: 5, zones };
}
