// Turns the points of a fit into values with intervals, and into the property `fitted`.
import type { Architecture, FittedFactors, ValueName } from '../../../model/index.js';
import { withFittedNumbers } from '../../../catalogue/contracts/fitted-values.js';
import type { Uncertainty } from './alternatives.js';
import type { Candidate } from './candidates.js';
import { ceilingOf } from './ceiling.js';
import { withLatencies } from './loads.js';
import { positionOf, valuesAt, type LevelModel, type Point } from './objective.js';
import type { Fit, FittedValue } from './result.js';
import type { Tie } from './search.js';

/** A value with the logarithm of its factor in each alternative. */
export interface Spread {
  readonly candidate: Candidate;
  readonly shifts: readonly number[];
  /** The highest number that the measurements allow, where the shifts together exceed it. */
  readonly ceiling?: number;
}

/** A smaller change of a logarithm is no part of an alternative. */
const NEGLIGIBLE = 0.002;
/** The same for a change of less than this share of its interval, and of a well determined one, beside a larger change. */
const MINOR = 0.12;
const WELL = 1.15;
const ROUGHLY = 2;
/** The correlation from which two values compensate each other. */
const INSEPARABLE = 0.7;

const numberAt = (point: Point, { slot, start }: Candidate): number =>
  [...point].reduce((value, [each, x]) => (each.slot === slot ? Math.exp(x) : value), start);

/** The chosen values, then the others that an alternative changes. */
export function spreadsOf(point: Point, { alternatives, examined }: Uncertainty): Spread[] {
  const all = [
    ...Map.groupBy([...[point, ...alternatives].flatMap((each) => [...each.keys()]), ...examined], ({ slot }) => slot).values(),
  ].flatMap(([first]) => first ?? []);
  // The variance of a constant time has no factor.
  const values = all.filter((each) => point.has(each) || each.designed > 0);
  const exact = values.map((each) => alternatives.map((other) => Math.log(numberAt(other, each) / numberAt(point, each))));
  const isMinor = (shifts: readonly number[], shift = 0): boolean =>
    Math.abs(shift) <= MINOR * Math.log(Math.min(WELL, reach(shifts, shift)));
  // An alternative with only minor changes can be all the uncertainty of a sum whose parts are not determined.
  const hasMajor = alternatives.map((_, index) => exact.some((shifts) => !isMinor(shifts, shifts[index])));
  const columns = exact.map((shifts) =>
    shifts.map((shift, index) => (Math.abs(shift) < NEGLIGIBLE || (hasMajor[index] && isMinor(shifts, shift)) ? 0 : shift)),
  );
  const isUsed = (_: number, index: number): boolean => columns.some((shifts) => shifts[index] !== 0);
  return values
    .map((candidate, index) => ({ candidate, shifts: columns[index]?.filter(isUsed) ?? [] }))
    .filter(
      ({ candidate, shifts }) =>
        point.has(candidate) || shifts.some((shift) => shift !== 0) || (candidate.origin === 'fitted' && examined.includes(candidate)),
    );
}

const nameOf = ({ component, name, operation }: ValueName): ValueName => ({
  component,
  name,
  ...(operation !== undefined && { operation }),
});

const reach = (shifts: readonly number[], side: number): number => Math.exp(Math.hypot(...shifts.filter((shift) => shift * side > 0)));

export function fittedValue({ candidate, shifts, ceiling = Infinity }: Spread, point: Point): FittedValue {
  const rounded = (value: number): number => (candidate.isInteger ? Math.round(value) : value);
  const value = numberAt(point, candidate);
  const [down, up] = [reach(shifts, -1), Math.min(ceiling / value, reach(shifts, 1))];
  const width = Math.max(down, up);
  return {
    ...nameOf(candidate),
    before: candidate.designed,
    value: rounded(value),
    // A value that is not determined and keeps its number needs no edit.
    changed:
      point.has(candidate) && (width <= ROUGHLY || candidate.reshapes || positionOf(point, candidate) !== Math.log(candidate.designed)),
    interval: [
      rounded(candidate.name === 'scv' ? value / down : Math.max(candidate.min, value / down)),
      rounded(Math.min(candidate.max, value * up)),
    ],
    determined: width <= WELL ? 'well' : width <= ROUGHLY ? 'roughly' : 'not',
  };
}

/** Limits the times that are not determined to what the latencies allow. A hit ratio would change their part of a latency. */
export function withCeilings(
  spreads: readonly Spread[],
  point: Point,
  candidates: readonly Candidate[],
  models: readonly LevelModel[],
): Spread[] {
  const hasHitRatio = spreads.some(({ candidate: { name } }) => ['popularity', 'keys', 'objects'].includes(name));
  return spreads.map((spread) => {
    const { candidate, shifts } = spread;
    const { value, interval, determined } = fittedValue(spread, point);
    if (candidate.name !== 'time' || determined !== 'not' || hasHitRatio) return spread;
    const ceiling = ceilingOf(candidate, interval[1], point, candidates, models);
    return { candidate, ceiling, shifts: shifts.map((shift) => Math.min(shift, Math.log(ceiling / value))) };
  });
}

/** The point of another fit, with each value at the end of its interval that is farther from `point`. Wide intervals count as 15 %. */
export function farEnd(other: Point, spreads: readonly Spread[], point: Point): Point {
  return new Map(
    [...other].map(([candidate, x]) => {
      const side = Math.sign(x - Math.log(numberAt(point, candidate)));
      const { shifts = [] } = spreads.find((each) => each.candidate === candidate) ?? {};
      return [candidate, candidate.isInteger ? x : x + side * Math.log(Math.min(WELL, reach(shifts, side)))];
    }),
  );
}

/** The pairs with a changed value that follow each other, and of which at least one is uncertain. Variances are left out. */
export function inseparableOf(spreads: readonly Spread[], point: Point, tied: readonly Tie[] = []): Fit['inseparable'] {
  const all = spreads.filter(({ candidate }) => candidate.name !== 'scv');
  const isWide = (each: Spread): boolean => fittedValue(each, point).determined !== 'well';
  const follows = (first: Spread, second: Spread): boolean =>
    tied.some(({ endpoint, own }) => endpoint === first.candidate && own === second.candidate) &&
    fittedValue(second, point).determined === 'not';
  return all.flatMap((one, index) =>
    all.slice(index + 1).flatMap((other) => {
      // Two times with a fixed sum follow each other linearly, and not in their logarithms.
      const [a, b] = [one.shifts.map(Math.expm1), other.shifts.map(Math.expm1)];
      const product = a.reduce((sum, change, at) => sum + change * (b[at] ?? 0), 0);
      const isLinked = Math.abs(product) > INSEPARABLE * Math.hypot(...a) * Math.hypot(...b);
      const isAssumed = follows(one, other) || follows(other, one);
      return (isLinked || isAssumed) && point.has(one.candidate) && (isWide(one) || isWide(other))
        ? [[nameOf(one.candidate), nameOf(other.candidate)] as const]
        : [];
    }),
  );
}

/** `a` to `z`, then `a1` and so on. */
const labelOf = (index: number): string => `${String.fromCharCode(97 + (index % 26))}${index < 26 ? '' : Math.floor(index / 26)}`;

/** The design with the values of a point, and with `fitted` in each component of the `spreads`. */
export function fittedDesign(design: Architecture, point: Point, spreads: readonly Spread[], models: readonly LevelModel[]): Architecture {
  const last = withLatencies(models).at(-1);
  const dates = models.flatMap(({ level }) => level.date ?? []).sort();
  const source = [last?.level.source ?? '', ...dates.slice(-1)].join(', ');
  const results = models.map((model) => model.solved(point).results());
  const byComponent = Map.groupBy(spreads, ({ candidate }) => candidate.component);
  const fitted = withFittedNumbers(design, valuesAt(point));
  const components = fitted.components.map((component) => {
    const own = byComponent.get(component.id);
    if (!own) return component;
    // A level that observes only other components says nothing about this one.
    const seen = results.filter((_, index) =>
      models[index]?.observations.some(({ of }) => of.type !== 'component' || of.name === component.id),
    );
    const highest = (metric: string): number =>
      Math.max(0, ...(seen.length > 0 ? seen : results).map((each) => each.components[component.id]?.metrics[metric]?.value ?? 0));
    const [load, utilisation] = [highest('throughput'), Math.min(1, highest('utilisation'))];
    const values = own.flatMap(({ candidate: { name, operation }, shifts }): FittedFactors[] => {
      const factors = shifts.flatMap((shift, index) => (shift === 0 ? [] : [[labelOf(index), Math.exp(shift)] as const]));
      return factors.length > 0 ? [{ name, ...(operation !== undefined && { operation }), factors }] : [];
    });
    // A value about which these measurements say nothing keeps the uncertainty of its earlier fit.
    const earlier = (component.fitted?.values ?? [])
      .filter(({ name, operation }) => !own.some(({ candidate }) => candidate.name === name && candidate.operation === operation))
      .map((each) => ({ ...each, factors: each.factors.map(([label, factor]) => [`old_${label.replace(/\W/g, '_')}`, factor] as const) }));
    values.push(...earlier);
    return { ...component, fitted: { source, ...(load > 0 && { load }), ...(utilisation > 0 && { utilisation }), values } };
  });
  return { ...fitted, components };
}
