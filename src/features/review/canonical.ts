/** Canonical forms: parts of two designs that mean the same have the same text, whatever their names, order and spelling. */
import { resolveRegion } from '../../catalogue/contracts/primitives/network-distance.js';
import { infrastructureOf } from '../../catalogue/providers/infrastructure.js';
import { isDeepEqual, memoiseByObject } from '../../base/index.js';
import { isKind, table, assignmentTexts } from '../../model/index.js';
import type {
  Architecture,
  Component,
  Expectation,
  FaultEvent,
  Fields,
  PropertyDeclaration,
  Scenario,
  Target,
  Value,
} from '../../model/index.js';
import { standardKindNamed, kindNamed } from '../../catalogue/contracts/metrics/units.js';

/** Translates the names of a design. */
export interface Names {
  readonly component: (id: string) => string;
  readonly flow: (name: string) => string;
  readonly scenario: (name: string) => string;
}

const same = (name: string): string => name;
export const SAME_NAMES: Names = { component: same, flow: same, scenario: same };

/** Properties that describe a component to people and change no behaviour. */
const DESCRIPTIVE = new Set(['owner', 'tags', 'runbook']);

/** The nearest kind of the standard library. A kind of the user only gives other defaults to it. */
export function standardKind(architecture: Architecture, { kind, lineage }: Component): string {
  return lineage.find((each) => standardKindNamed(architecture, each) !== null) ?? kind;
}

/** The values that determine the behaviour of a component, with translated references. */
export function settingsOf(architecture: Architecture, component: Component, names: Names): Fields {
  const settings = table<Value>();
  const kind = standardKind(architecture, component);
  settings.kind = kind;
  if (component.container !== null) settings.in = names.component(component.container);
  const region = isKind(component, 'region') ? resolveRegion(component) : null;
  // A written `location` replaces it below.
  if (region && 'code' in region) settings.location = region.code;
  if (region?.is === 'unknown' && infrastructureOf(component).isRegionName(region.text)) settings.location = region.text;
  // A composite counts as a plain `component`. Its own properties take effect in its parts.
  for (const declaration of kindNamed(architecture, kind)?.properties ?? []) {
    const { name } = declaration;
    const value = component.properties[name];
    if (value === undefined || name === 'in' || DESCRIPTIVE.has(name)) continue;
    const translated = withNames(value, declaration, architecture, names);
    // Without `primary`, failover routing prefers the first target.
    const isOrdered = name === 'targets' && component.properties.routing === 'failover' && component.properties.primary === undefined;
    // `backup.kind` is a property, too.
    settings[name === 'kind' ? 'kind of backup' : name] = isOrdered ? translated : normalised(translated);
  }
  return settings;
}

/** True when two components have the same settings under the same names. It is much cheaper than `settingsOf`, and false for other spellings. */
export function isUnedited(old: Component, current: Component): boolean {
  const basis = ({ name, title, lineage, container, properties }: Component): unknown => [name, title, lineage, container, properties];
  return old === current || isDeepEqual(basis(old), basis(current));
}

/** The components that the properties of a component name. */
export function referencesOf(architecture: Architecture, component: Component): string[] {
  const found: string[] = [];
  const record = (id: string): string => {
    found.push(id);
    return id;
  };
  settingsOf(architecture, component, { ...SAME_NAMES, component: record });
  return found;
}

const kindNames = memoiseByObject(({ kinds }: Architecture['catalogue']) => new Set(kinds.map(({ name }) => name)));

function withNames(value: Value, { type }: PropertyDeclaration, { catalogue }: Architecture, names: Names): Value {
  if (type === 'condition' && isRecord(value)) return conditionText(value as unknown as Expectation, names);
  const refers = (text: string): boolean => (text.match(/\w+/g) ?? []).some((word) => kindNames(catalogue).has(word));
  if (!refers(type)) return value;
  const translate = (each: Value): Value => (typeof each === 'string' ? names.component(each) : each);
  if (isList(value)) return value.map(translate);
  if (!isRecord(value)) return translate(value);
  const [keys = '', values = ''] = type.split(':');
  return recordOf(value, (key, each) => [refers(keys) ? names.component(key) : key, refers(values) ? translate(each) : each]);
}

/** One spelling of each value: a plain duration for its exponential distribution, and lists of words as sorted sets. */
function normalised(value: Value): Value {
  if (isList(value)) return value.every((each) => typeof each === 'string') ? [...new Set(value)].sort() : value.map(normalised);
  if (!isRecord(value)) return value;
  if (value.call === 'exponential' && value.mean !== undefined) return value.mean;
  return recordOf(value, (key, each) => [key, normalised(each)]);
}

function recordOf(fields: Fields, map: (key: string, value: Value) => readonly [string, Value]): Fields {
  const result = table<Value>();
  for (const [key, value] of Object.entries(fields)) {
    if (value === undefined) continue;
    const [name, mapped] = map(key, value);
    result[name] = mapped;
  }
  return result;
}

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function isRecord(value: Value | undefined): value is Fields {
  return typeof value === 'object' && !Array.isArray(value);
}

/** Digits that count. `0.3s` and `300ms` can differ in the last bit. */
const DIGITS = 12;

/** The text of plain data, with sorted keys and rounded numbers. */
export function canonical(value: unknown): string {
  if (typeof value === 'number') return String(Number(value.toPrecision(DIGITS)));
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const entries = Object.entries(value).flatMap(([key, each]) => (each === undefined ? [] : `${JSON.stringify(key)}:${canonical(each)}`));
  return `{${entries.sort().join(',')}}`;
}

export function subjectOf({ subject, subjectKind }: Pick<Expectation, 'subject' | 'subjectKind'>, names: Names): string | null {
  return subject === null ? null : subjectKind === 'flow' ? names.flow(subject) : names.component(subject);
}

/** An expectation as a bound. One on `availability` is the same as one on `errors`. */
export interface Bound {
  /** The metric and its subject. */
  readonly key: string;
  readonly side: 'upper' | 'lower' | 'exact';
  readonly limit: number;
  readonly isStrict: boolean;
}

export function boundOf(expectation: Expectation, names: Names): Bound {
  const { metric, comparison, limit, subjectKind, endpoint, period, window } = expectation;
  const isInverse = metric === 'availability';
  return {
    key: canonical([
      isInverse ? 'errors' : metric,
      subjectKind,
      subjectOf(expectation, names),
      ...[endpoint, period, window, expectation.isYearly].filter(Boolean),
    ]),
    side: comparison === '==' ? 'exact' : comparison.startsWith('<') === isInverse ? 'lower' : 'upper',
    limit: isInverse ? Number((1 - limit).toFixed(DIGITS)) : limit,
    isStrict: comparison.length === 1,
  };
}

export function conditionText(expectation: Expectation, names: Names): string {
  return canonical(boundOf(expectation, names));
}

export function eventText({ at, duration, fault, target, other, amount, flaw, level, flow }: FaultEvent, names: Names): string {
  const end = (each: Target | null): string => canonical(each && { ...each, component: names.component(each.component) });
  const ends = [flow === undefined ? end(target) : names.flow(flow), end(other)];
  return canonical([at, duration, flaw ?? fault, level === undefined ? amount : { level }, fault === 'partition' ? ends.sort() : ends]);
}

/** The load and the faults of a scenario. */
export function experimentText(scenario: Scenario, names: Names): string {
  const { load, events, properties } = scenario;
  return canonical([
    properties.duration,
    load.flatMap(({ users, factor }) => (factor === 1 ? [] : canonical([names.component(users), factor]))).sort(),
    events.map((event) => eventText(event, names)).sort(),
    ...assignmentTexts(scenario).sort(),
  ]);
}
