import type { Component } from '../../src/model/index.js';
import { PLACE_PROPERTY } from '../references/placement.js';
import { replacementFix } from '../validation/report.js';
import type { Components } from './components.js';
import type { LoweringContext } from './lowering-context.js';
import { targetOf } from './targets.js';
import { ZONE } from './zones.js';

/** Maximum depth of nested containers. */
const MAX_PLACES_DEEP = 100;

/** Reports places that do not exist, and components that are placed in themselves. */
export function checkPlaces(lowered: readonly Component[], context: LoweringContext, components: Components): void {
  if (lowered.some((component) => isTooDeep(component, components))) checkNesting(lowered, context);
  for (const path of components.zones) targetOf(path, context, components);
  for (const component of lowered) checkZone(component, context, components);
}

/** Also true inside a cycle of containers. */
function isTooDeep(component: Component, components: Components): boolean {
  let place: Component | undefined = component;
  for (let depth = 0; place && depth < MAX_PLACES_DEEP; depth++) place = components.placeOf(place);
  return place !== undefined;
}

/** Reports a component that is placed in itself, directly or not, and containers that are nested too deeply. */
function checkNesting(lowered: readonly Component[], { report }: LoweringContext): void {
  const byId = new Map(lowered.map((component) => [component.id, component]));
  const depths = new Map<string, number>();
  for (const component of lowered) {
    const path: Component[] = [];
    const seen = new Set<Component>();
    let place: Component | undefined = component;
    while (place && !seen.has(place) && !depths.has(place.id)) {
      seen.add(place);
      path.push(place);
      place = byId.get(place.container ?? '');
    }
    let depth = place ? (depths.get(place.id) ?? 0) : 0;
    for (const each of path.toReversed()) depths.set(each.id, ++depth);
    const where = component.written.find(({ name }) => name === PLACE_PROPERTY)?.source ?? component.nameSource;
    if (place && seen.has(place)) report.error('placement-cycle', `\`${place.id}\` is placed in itself`, where);
    else if (depth > MAX_PLACES_DEEP)
      report.error('too-deep', `\`${component.id}\` is nested in more than ${MAX_PLACES_DEEP} containers`, where);
  }
}

/** Reports `zone: 9` in a region with three zones. */
function checkZone({ container, properties, written }: Component, { report }: LoweringContext, components: Components): void {
  const zone = properties[ZONE];
  const own = typeof zone === 'number' ? written.find(({ name }) => name === ZONE) : undefined;
  const zones = own && container !== null ? components.valueOf(container, 'zones') : undefined;
  if (!own || typeof zone !== 'number' || typeof zones !== 'number' || zone <= zones) return;
  const nearest = zones > 0 ? [replacementFix(own.valueSource, String(zones))] : [];
  report.error('unknown-part', `\`${container ?? ''}\` has ${zones} zones: there is no zone ${zone}`, own.valueSource, ...nearest);
}
