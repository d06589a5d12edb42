// Derives the standby region of a recovery plan from its primary region.
import { isKind, type Architecture, type Component, type Standby } from '../architecture.js';
import { canFollow } from './replication.js';
import { withCalls } from '../map-calls.js';
import { copyTable, type Fields, type Value } from '../value.js';
import { shareInStandby, sizesInStandby, standbyId, withChanged, withPropertiesOf } from './copies.js';
import { withStandbyRoutes } from './routes.js';
import { isTemplate } from '../attributes.js';

/** The original with the overrides of its copy in a region, and the properties that they change. Null without overrides. */
export type OverridesOf = (original: Component, region: string) => { readonly values: Component; readonly names: readonly string[] } | null;

/** The design with the standby regions of its recovery plans. */
export function withStandbys(design: Architecture, overridesOf: OverridesOf): Architecture {
  return plansOf(design)
    .filter((plan) => obstacleToStandby(plan, design) === null)
    .reduce((all, plan) => withStandby(all, plan, overridesOf), withFollowedData(design));
}

/** A copy without `holds` has the dataset of its source. A relational one states its own size. */
function withFollowedData(design: Architecture): Architecture {
  const components = design.components.map((copy) => {
    if (copy.properties.follows === undefined || isKind(copy, 'sql_database')) return copy;
    const chain = new Set([copy]);
    // The loop also visits the sources that it adds.
    for (const { properties } of chain) {
      if (properties.holds !== undefined) return chain.size > 1 ? withChanged(copy, { holds: properties.holds }) : copy;
      const source = design.components.find(({ id }) => id === properties.follows);
      if (source && canFollow(copy, source)) chain.add(source);
    }
    return copy;
  });
  return components.every((each, at) => each === design.components[at]) ? design : { ...design, components };
}

/** The design with the region that a `backup_restore` plan builds after a loss. Null when it builds none. */
export function withRebuiltRegion(design: Architecture, plan: Component): Architecture | null {
  const { strategy, primary, secondary } = plan.properties;
  if (strategy !== 'backup_restore' || typeof primary !== 'string' || typeof secondary !== 'string' || primary === secondary) return null;
  if (obstacleInRegion(plan, secondary, design) !== null) return null;
  return { ...withStandby(design, plan, () => null), beforeRebuild: design.beforeRebuild ?? design };
}

function plansOf({ components }: Architecture): Component[] {
  return components.filter((each) => isKind(each, 'disaster_recovery'));
}

/** The reason why a plan derives no standby from a design as written. Null when it derives one. */
export function obstacleToStandby(plan: Component, design: Architecture): string | null {
  const { strategy, primary, secondary } = plan.properties;
  if (typeof primary !== 'string' || typeof secondary !== 'string' || primary === secondary)
    return 'It needs a `primary` and another region as `secondary`.';
  if (strategy === 'backup_restore') return 'The strategy `backup_restore` runs nothing there.';
  return obstacleInRegion(plan, secondary, design);
}

function obstacleInRegion(plan: Component, secondary: string, design: Architecture): string | null {
  const serving = regionalIn(secondary, design).find((each) => isKind(each, 'placed') && !STORES.some((kind) => isKind(each, kind)));
  return serving ? `The design writes that region itself, with \`${serving.id}\`.` : conflictOfPlans(plan, design);
}

/** The reason why another plan prevents the standby of a plan. Null without one. */
export function conflictOfPlans({ id, properties }: Component, design: Architecture): string | null {
  const [primary, secondary] = [properties.primary as string, properties.secondary as string];
  const all = plansOf(design).filter((each) => each.properties.strategy !== 'backup_restore');
  if (all.some((each) => each.id !== id && each.properties.primary === secondary))
    return `\`${secondary}\` has a standby region itself, and two regions that are standbys of each other are not supported.`;
  const first = all.find((each) => each.properties.primary === primary);
  return first && first.id !== id
    ? `\`${first.id}\` already has a standby region for \`${primary}\`, and a second one is not supported.`
    : null;
}

const STORES = ['data_store', 'cache', 'message_queue'];
/** Both regions use the same components of these kinds, and the same telemetry. */
const SHARED = ['dns', 'cdn', 'identity_provider'];

/** The components of a region that a standby needs too, with the composites around them. */
function regionalIn(region: string, { components, catalogue }: Architecture): Component[] {
  const families = new Map(catalogue.kinds.toReversed().map(({ name, family }) => [name, family]));
  const composites = new Set(components.map(({ parent }) => parent));
  const candidates = components.filter(
    (each) =>
      (isKind(each, 'placed') || composites.has(each.id)) &&
      families.get(each.kind) !== 'observability' &&
      !SHARED.some((kind) => isKind(each, kind)),
  );
  const inside = new Set<string | null>([region]);
  // A component can come before its place.
  for (let count = 0; count !== inside.size;) {
    count = inside.size;
    for (const { id, container } of candidates) if (inside.has(container)) inside.add(id);
  }
  return candidates.filter(({ container }) => inside.has(container));
}

/** The components of a region, and the firewalls without a region that are in front of them. */
function originalsIn(region: string, design: Architecture): Component[] {
  const regional = new Set(regionalIn(region, design).map(({ id }) => id));
  const callers = new Set<string>();
  withCalls(design, (call) => {
    if (regional.has(call.to)) callers.add(call.from);
    return call;
  });
  return design.components.filter(
    (each) => regional.has(each.id) || (isKind(each, 'waf') && each.container === null && callers.has(each.id)),
  );
}

/** The written store that takes the place of a copy. Without a dataset, only a kind with one original tells which. */
function writtenFor(
  { id, kind, properties }: Component,
  written: readonly Component[],
  originals: readonly Component[],
): Component | undefined {
  const replica = written.find((store) => store.properties.follows === id || properties.follows === store.id);
  const twin = written.find(
    (store) => store.kind === kind && store.properties.follows === undefined && store.properties.holds === properties.holds,
  );
  return (
    replica ??
    (twin && (properties.holds !== undefined || originals.every((each) => each.kind !== kind || each.id === id)) ? twin : undefined)
  );
}

/** For each component of the primary region, the id of the written or derived one that takes its place. The design can lack that one. */
export function counterpartsOf(primary: string, secondary: string, design: Architecture): Map<string, string> {
  const written = regionalIn(secondary, design).filter(({ standby }) => !standby);
  const originals = originalsIn(primary, design);
  return new Map(originals.map((each) => [each.id, writtenFor(each, written, originals)?.id ?? standbyId(secondary, each.id)]));
}

function withStandby(design: Architecture, plan: Component, overridesOf: OverridesOf): Architecture {
  const { strategy, primary, secondary, scale } = plan.properties;
  const region = design.components.find(({ id }) => id === secondary);
  if (!region || typeof primary !== 'string') return design;
  const counterparts = counterpartsOf(primary, region.id, design);
  const originals = design.components.filter(({ id }) => counterparts.has(id));
  counterparts.set(primary, region.id);
  const taken = new Set(design.components.map(({ id }) => id));
  const copies = originals
    .filter(({ id }) => !taken.has(counterparts.get(id) ?? ''))
    .map((original) => {
      const { values = original, names = [] } = overridesOf(original, region.id) ?? {};
      const share = shareInStandby({ scale: Number(scale), strategy }, names);
      const standby: Standby = {
        of: original.id,
        plan: plan.id,
        share,
        overrides: names,
        ...(strategy === 'backup_restore' && { isRebuilt: true }),
      };
      const own = {
        ...withPropertiesOf(original, values, names),
        ...(values.about && { about: values.about }),
        ...(values.tagged && { tagged: values.tagged }),
      };
      return copyOf(own, standby, region, counterparts, design);
    });
  const systems = design.systems?.map((system) => ({
    ...system,
    members: [...system.members, ...copies.flatMap(({ id, standby }) => (system.members.includes(standby?.of ?? '') ? id : []))],
  }));
  const whole = { ...design, components: [...design.components, ...copies], ...(systems && { systems }) };
  return withStandbyRoutes(whole, counterparts, strategy === 'active_active');
}

function copyOf(
  original: Component,
  standby: Standby,
  region: Component,
  counterparts: ReadonlyMap<string, string>,
  design: Architecture,
): Component {
  const { zone, zones, follows } = original.properties;
  const available = Number(region.properties.zones);
  const source = design.components.find(({ id }) => id === original.id) ?? original;
  const isCopy = follows === undefined && !standby.isRebuilt && canFollow(original, source);
  const implied: Fields = {
    ...sizesInStandby(original, standby),
    ...(Number(zone) > available && { zone: available }),
    ...(Number(zones) > available && { zones: available }),
    ...(isCopy && { follows: original.id }),
    // `acks` of a follower would make each commit wait for the other region.
    ...(isCopy && isKind(original, 'sql_database') && { acks: undefined }),
  };
  const inherited = Object.entries(implied).filter(([name]) => !standby.overrides.includes(name));
  const { hosting: _, ...copy } = withChanged(
    withReferences(original, (id) => counterparts.get(id) ?? id, design),
    Object.fromEntries(inherited),
  );
  return {
    ...copy,
    id: standbyId(region.id, original.id),
    name: standbyId(region.id, original.name),
    parent: counterparts.get(original.parent ?? '') ?? null,
    container: counterparts.get(original.container ?? '') ?? null,
    ...(region.hosting && { hosting: region.hosting }),
    standby,
  };
}

/** The component with other names in the properties that name components. The declared type tells names from texts. */
export function withReferences(component: Component, renamed: (id: string) => string, { catalogue }: Architecture): Component {
  const { kind, properties } = component;
  const kinds = new Set(catalogue.kinds.map(({ name }) => name));
  const moved = (value: Value | undefined, hasNamedKeys: boolean): Value | undefined => {
    if (typeof value !== 'object') return typeof value === 'string' ? renamed(value) : value;
    if (Array.isArray(value)) return (value as readonly Value[]).map((item) => moved(item, false) ?? item);
    const keyOf = (key: string): string => (hasNamedKeys ? renamed(key) : key);
    return copyTable(Object.fromEntries(Object.entries(value as Fields).map(([key, field]) => [keyOf(key), moved(field, false)])));
  };
  const declared = catalogue.kinds.find(({ name }) => name === kind)?.properties ?? [];
  const references = Object.fromEntries(
    declared
      .filter(({ name, type }) => properties[name] !== undefined && type.split(/\W+/).some((word) => kinds.has(word)))
      .map(({ name, type }) => [name, moved(properties[name], kinds.has(/^\{\s*(\w+)\s*:/.exec(type)?.[1] ?? ''))]),
  );
  const env = Object.entries((properties.env ?? {}) as Fields);
  const referring = (value: Value | undefined): Value | undefined =>
    isTemplate(value) ? value.map((part) => (typeof part === 'string' ? part : { ...part, component: renamed(part.component) })) : value;
  if (env.some(([, value]) => isTemplate(value)))
    references.env = copyTable(Object.fromEntries(env.map(([name, value]) => [name, referring(value)])));
  return withChanged(component, references);
}
