// Turns the points of a fit into values with intervals, and into the property `fitted`.
import { groupBy, type Architecture, type Fitted, type ValueName } from '../../model/index.js';
import { withValues } from '../../modelling/fitted-values.js';
import type { Candidate } from './candidates.js';
import { valuesAt, type LevelModel, type Point } from './objective.js';
import type { Fit, FittedValue } from './result.js';

/** A value with the logarithm of its factor in each alternative. */
export interface Spread {
  readonly candidate: Candidate;
  readonly shifts: readonly number[];
}

/** A smaller change of a logarithm is no part of an alternative. */
const NEGLIGIBLE = 0.002;
const WELL = 1.15;
const ROUGHLY = 2;
/** The correlation from which two values compensate each other. */
const INSEPARABLE = 0.85;

const numberAt = (point: Point, { slot, start }: Candidate): number =>
  [...point].reduce((value, [each, x]) => (each.slot === slot ? Math.exp(x) : value), start);

/** The chosen values, then the others that an alternative changes. */
export function spreadsOf(point: Point, alternatives: readonly Point[]): Spread[] {
  const all = [
    ...groupBy(
      [point, ...alternatives].flatMap((each) => [...each.keys()]),
      ({ slot }) => slot,
    ).values(),
  ].flatMap(([first]) => first ?? []);
  // The variance of a constant time has no factor.
  const values = all.filter((each) => point.has(each) || each.designed > 0);
  const rows = alternatives
    .map((other) =>
      values
        .map((each) => Math.log(numberAt(other, each) / numberAt(point, each)))
        .map((shift) => (Math.abs(shift) < NEGLIGIBLE ? 0 : shift)),
    )
    .filter((row) => row.some((shift) => shift !== 0));
  return values
    .map((candidate, index) => ({ candidate, shifts: rows.map((row) => row[index] ?? 0) }))
    .filter(({ candidate, shifts }) => point.has(candidate) || shifts.some((shift) => shift !== 0));
}

const nameOf = ({ component, name, operation }: ValueName): ValueName => ({
  component,
  name,
  ...(operation !== undefined && { operation }),
});

const reach = (shifts: readonly number[], side: number): number => Math.exp(Math.hypot(...shifts.filter((shift) => shift * side > 0)));

export function fittedValue({ candidate, shifts }: Spread, point: Point): FittedValue {
  const rounded = (value: number): number => (candidate.isInteger ? Math.round(value) : value);
  const value = numberAt(point, candidate);
  const [down, up] = [reach(shifts, -1), reach(shifts, 1)];
  const width = Math.max(down, up);
  return {
    ...nameOf(candidate),
    before: candidate.designed,
    value: rounded(value),
    changed: point.has(candidate),
    interval: [rounded(Math.max(candidate.min, value / down)), rounded(Math.min(candidate.max, value * up))],
    determined: width <= WELL ? 'well' : width <= ROUGHLY ? 'roughly' : 'not',
  };
}

/** The pairs with a changed value, in which both values are uncertain and follow each other. */
export function inseparableOf(spreads: readonly Spread[], point: Point): Fit['inseparable'] {
  const wide = spreads.filter((each) => fittedValue(each, point).determined !== 'well');
  return wide.flatMap((one, index) =>
    wide.slice(index + 1).flatMap((other) => {
      const product = one.shifts.reduce((sum, shift, at) => sum + shift * (other.shifts[at] ?? 0), 0);
      const isLinked = Math.abs(product) > INSEPARABLE * Math.hypot(...one.shifts) * Math.hypot(...other.shifts);
      return isLinked && point.has(one.candidate) ? [[nameOf(one.candidate), nameOf(other.candidate)] as const] : [];
    }),
  );
}

/** The design with the values of a point, and with `fitted` in each component of the `spreads`. */
export function fittedDesign(design: Architecture, point: Point, spreads: readonly Spread[], models: readonly LevelModel[]): Architecture {
  const [last] = models.slice(-1);
  const dates = models.flatMap(({ level }) => level.date ?? []).sort();
  const source = [last?.level.source ?? '', ...dates.slice(-1)].join(', ');
  const results = models.map((model) => model.solved(point).results());
  const byComponent = groupBy(spreads, ({ candidate }) => candidate.component);
  const fitted = withValues(design, valuesAt(point));
  const components = fitted.components.map((component) => {
    const own = byComponent.get(component.id);
    if (!own) return component;
    const highest = (metric: string): number =>
      Math.max(0, ...results.map((each) => each.components[component.id]?.metrics[metric]?.value ?? 0));
    const [load, utilisation] = [highest('throughput'), Math.min(1, highest('utilisation'))];
    const values = own.flatMap(({ candidate: { name, operation }, shifts }): Fitted['values'] => {
      const factors = shifts.slice(0, shifts.findLastIndex((shift) => shift !== 0) + 1).map(Math.exp);
      return factors.length > 0 ? [{ name, ...(operation !== undefined && { operation }), factors }] : [];
    });
    return { ...component, fitted: { source, ...(load > 0 && { load }), ...(utilisation > 0 && { utilisation }), values } };
  });
  return { ...fitted, components };
}
