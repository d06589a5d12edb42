import { memoiseByObject } from '../../../base/index.js';
import type { Architecture, Component, Dimension, KindDeclaration } from '../../../model/index.js';
import { doubtText, type MeasuredEstimate } from '../../../queueing/network/index.js';
import type { MetricValue, BaseUnit } from './results.js';

/** The unit of a dimension's base values. */
export const UNIT_OF: Readonly<Record<Dimension, BaseUnit>> = {
  number: '1',
  factor: '1',
  duration: 's',
  rate: '1/s',
  size: 'B',
  bandwidth: 'B/s',
  percent: 'ratio',
  money: 'USD',
  price: 'USD/mo',
};

/** The dimension of a unit, for printing: `0.61` of unit `ratio` is written `61%`. */
export const DIMENSION_OF: Readonly<Record<BaseUnit, Dimension>> = {
  '1': 'number',
  s: 'duration',
  '1/s': 'rate',
  B: 'size',
  'B/s': 'bandwidth',
  ratio: 'percent',
  USD: 'money',
  'USD/mo': 'price',
};

/** Significant digits to print, by accuracy. A value that may be off by more than 10% has two. */
export const DIGITS_OF: Readonly<Record<MetricValue['accuracy'], number>> = { exact: 4, close: 3, fair: 3, rough: 2, simulated: 4 };

export function metricValue(estimate: MeasuredEstimate, unit: BaseUnit): MetricValue {
  const { value, ci, accuracy, method, doubt, overloaded, lacks, bounds, withTimeouts, withUnfinished, resource } = estimate;
  if (Number.isNaN(value)) return { value: null, ci: null, unit, accuracy, method: `not computable: ${method}` };
  // Assignments are several times faster than spreads, and a large design has 100,000 metrics.
  const metric: { -readonly [K in keyof MetricValue]: MetricValue[K] } =
    value === Infinity ? { value: null, unbounded: true, ci: null, unit, accuracy, method } : { value, ci, unit, accuracy, method };
  if (estimate.$clauses) metric.$clauses = estimate.$clauses;
  if (estimate.$needsRecords) metric.$needsRecords = true;
  if (estimate.$writtenCost) metric.$writtenCost = estimate.$writtenCost;
  if (bounds) metric.bounds = bounds;
  if (overloaded) metric.overloaded = overloaded;
  if (lacks) metric.lacks = lacks;
  if (withTimeouts) metric.withTimeouts = withTimeouts;
  if (withUnfinished) metric.withUnfinished = withUnfinished;
  if (resource !== undefined) metric.resource = resource;
  if (estimate.unfinished) metric.unfinished = estimate.unfinished;
  if (estimate.atLeast !== undefined) return { ...metric, atLeast: estimate.atLeast };
  if (estimate.limitedBy !== undefined) metric.limitedBy = estimate.limitedBy;
  if (estimate.allRoles !== undefined) metric.allRoles = estimate.allRoles;
  if (doubt) return { ...metric, doubt, ignores: doubtText(doubt) };
  if (estimate.margin !== undefined) metric.margin = estimate.margin;
  return metric;
}

/** The declaration of a component's kind; the nearest known ancestor's when the catalogue lacks the kind itself. */
export function kindDeclarationOf(architecture: Architecture, component: Component): KindDeclaration | null {
  // A lineage lacks an own kind that has the name of a standard one.
  const own = component.lineage[0] === component.kind ? null : kindNamed(architecture, component.kind);
  if (own && !own.builtin) return own;
  for (const kind of component.lineage) {
    const declared = standardKindNamed(architecture, kind) ?? kindNamed(architecture, kind);
    if (declared) return declared;
  }
  return null;
}

/** Kinds by name for each catalogue. Catalogues are immutable, and every component looks up its kind. */
const kindsByName = /* @__PURE__ */ memoiseByObject(
  // When two kinds have the same name, the first one counts.
  ({ kinds }: Architecture['catalogue']) => new Map(kinds.toReversed().map((each) => [each.name, each])),
);

/** A kind of the standard library, also when the design has another one with its name. */
export function standardKindNamed(architecture: Architecture, name: string): KindDeclaration | null {
  const first = kindNamed(architecture, name);
  return !first || first.builtin ? first : (architecture.catalogue.kinds.find((each) => each.builtin && each.name === name) ?? null);
}

export function kindNamed({ catalogue }: Architecture, name: string): KindDeclaration | null {
  return kindsByName(catalogue).get(name) ?? null;
}
