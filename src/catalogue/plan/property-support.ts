// Applies the export support of a kind to a component: the notes of an export, and the values that its deployment lacks.
import {
  engineDefaultsOf,
  HOST_PROPERTY,
  isInherited,
  parseQuantity,
  type Architecture,
  type Component,
  type Value,
} from '../../model/index.js';
import { isExisting } from '../contracts/existing.js';
import { chooseTable, DESCRIBED, entriesOf, isUnbuilt, OUTSIDE, type DeployingTarget, type Support } from '../export-support/tables.js';
import { isSetDirectly } from '../contracts/measurement.js';
import { standardKindNamed } from '../contracts/metrics/units.js';
import { viewOf } from '../contracts/view.js';
import { exportSupportOf } from '../kinds/registry.js';
import type { PlanNote } from '../plan-parts/note.js';
import { isSameValue, type Values } from './deployed-design.js';

/** The support of a target for a property of a component, with its present values. */
export function supportOf(component: Component, target: DeployingTarget, property: string): Support {
  const support = exportSupportOf(component)?.[target];
  if (!support) return OUTSIDE;
  const view = viewOf(component);
  const table = chooseTable(support, view);
  const entries = entriesOf(table);
  // A kind of the design has declared the property, so only that design's own expressions read it.
  if (!Object.hasOwn(entries, property) || component.redeclared?.includes(property)) return isUnbuilt(table) ? OUTSIDE : DESCRIBED;
  const entry = entries[property] ?? DESCRIBED;
  return typeof entry === 'function' ? entry(view) : entry;
}

/** True when the kind of a component, with its engine, has a counterpart in a target. */
export function hasCounterpart(component: Component, target: DeployingTarget): boolean {
  const support = exportSupportOf(component)?.[target];
  return support !== undefined && !isUnbuilt(chooseTable(support, viewOf(component)));
}

/** A sentence on a property that a target lacks, or that something else sets. */
export interface PropertyRemark {
  readonly property: string;
  readonly message: string;
  readonly isUnsupported: boolean;
}

/** The remarks on the stated properties of a component, and on its engine. `nameOf` gives the name of a property in a message. */
export function listPropertyRemarks(
  design: Architecture,
  component: Component,
  target: DeployingTarget,
  nameOf = (property: string): string => property,
): PropertyRemark[] {
  // Compose runs its own copy of a component that exists already.
  if (target !== 'compose' && isExisting(design, component)) return [];
  const names = new Set([...('engine' in component.properties ? ['engine'] : []), ...statedNamesOf(component)]);
  return [...names].flatMap((property): PropertyRemark | [] => {
    const support = supportOf(component, target, property);
    if (support.type === 'unsupported value') return { property, message: support.message, isUnsupported: true };
    if (!isSetDirectly(component, property)) return [];
    const sentence = (end: string): string => `\`${nameOf(property)}\` ${end}.`;
    if (support.type === 'unsupported')
      return isDeployedAnyway(design, component, property, support.deployed)
        ? []
        : { property, message: sentence(support.reason), isUnsupported: true };
    return 'note' in support ? { property, message: sentence(support.note), isUnsupported: false } : [];
  });
}

/** The remarks as notes of an export. A component that is left out as a whole is one omission, which its own note reports. */
export function listPropertyNotes(design: Architecture, component: Component, target: DeployingTarget): PlanNote[] {
  return listPropertyRemarks(design, component, target).map(({ property, message, isUnsupported }) => ({
    component: component.id,
    message,
    properties: [property],
    ...(isUnsupported && hasCounterpart(component, target) && { isOmission: true }),
  }));
}

/**
 * The stated properties that a target lacks, each with the value that its deployment has instead. The `notes` of the export add those that
 * it lacks because of other components, such as a rate limit behind a proxy.
 */
export function droppedValuesOf(design: Architecture, component: Component, target: DeployingTarget, notes: readonly PlanNote[]): Values {
  if (!hasCounterpart(component, target)) return {};
  const isOmitted = (property: string): boolean => {
    // `withoutNodesValues` has the deployment of a guest.
    if (property === HOST_PROPERTY) return false;
    const id = isInherited(component, property) ? component.standby?.of : component.id;
    return notes.some((note) => note.isOmission && note.component === id && note.properties?.includes(property));
  };
  const dropped = statedNamesOf(component).flatMap((property) => {
    const support = supportOf(component, target, property);
    if (support.type === 'unsupported value' && support.isReplaced) return [];
    const isLacking = support.type === 'unsupported' || support.type === 'unsupported value' || support.type === 'unprotected';
    if (!isLacking && !isOmitted(property)) return [];
    return [[property, (isLacking ? support.deployed : undefined) ?? standardValueOf(design, component, property)] as const];
  });
  return Object.fromEntries(dropped);
}

function statedNamesOf({ written, setByKind = [] }: Component): string[] {
  return [...new Set([...written.map(({ name }) => name), ...setByKind])];
}

function isDeployedAnyway(design: Architecture, component: Component, property: string, deployed: Value | undefined): boolean {
  const value = component.properties[property];
  const instead = deployed ?? standardValueOf(design, component, property);
  // An empty list or record asks for nothing.
  if (instead === undefined && typeof value === 'object') return Object.keys(value).length === 0;
  return isSameValue(value, instead) || (instead === undefined && value === false);
}

/** The value of a property in a component of the same standard kind and engine that does not write it. */
export function standardValueOf(design: Architecture, { lineage, properties }: Component, property: string): Value | undefined {
  const ofEngine = engineDefaultsOf(lineage, properties.engine);
  if (Object.hasOwn(ofEngine, property)) return ofEngine[property];
  const standard = lineage.map((name) => standardKindNamed(design, name)).find((kind) => kind !== null);
  const text = standard?.properties.find(({ name }) => name === property)?.default;
  return typeof text === 'string' ? parseDefault(text) : undefined;
}

/** Reads a flag, a quantity, a word, or a record of these. An entry states its `deployed` value for any other default. */
function parseDefault(text: string): Value {
  if (text === 'on' || text === 'off') return text === 'on';
  if (text.startsWith('{'))
    return Object.fromEntries([...text.matchAll(/(\w+): ([^,\s}]+)/g)].map(([, name = '', value = '']) => [name, parseDefault(value)]));
  const quantity = parseQuantity(text);
  return 'value' in quantity ? quantity.value : text;
}
