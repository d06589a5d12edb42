// The lines of latency over load.
import { memoiseByObject } from '../../../base/index.js';
import type { Architecture } from '../../../model/index.js';
import type { Curve, CurvePoint } from '../calibration.js';
import { predict, type Prediction } from '../fit/index.js';
import type { Level, Observation } from '../levels.js';
import type { LevelCase, MetricPair } from './metrics.js';

/** The most subjects with a chart. */
const MAX_SUBJECTS = 6;
const STEPS = 16;
/** The lines reach this multiple of the highest measured load. */
const BEYOND = 1.2;

export interface FittedDesign {
  /** The fitted design as it ran at a level. Null when only the measured points are known. */
  architectureAt(level: LevelCase): Architecture | null;
  readonly values: ReadonlyMap<Observation, number | null>;
}

/** The predictions at a multiple of the load of a level. */
type Solve = (architecture: Architecture, level: Level, factor: number) => readonly Prediction[];

/** For each subject the mean or the median, and its highest measured percentile. */
export function curvesOf(pairs: readonly MetricPair[], fitted: FittedDesign | null): Curve[] {
  const times = pairs.filter(({ pair }) => pair.unit === 's' && pair.load);
  const subjects = Map.groupBy(times, ({ pair, of }) => JSON.stringify([pair.source, pair.subject, pair.load?.unit, of.level.settings]));
  // One solve has the points of all lines at a load.
  const known = memoiseByObject((_design: Architecture) => memoiseByObject((_level: Level) => new Map<number, Prediction[]>()));
  const solve: Solve = (architecture, level, factor) => {
    const own = known(architecture)(level);
    const rates = Object.fromEntries(Object.entries(level.rates).map(([flow, rate]) => [flow, rate * factor]));
    const found = own.get(factor) ?? predict(architecture, { ...level, rates });
    own.set(factor, found);
    return found;
  };
  return [...subjects.values()].slice(0, MAX_SUBJECTS).flatMap((own) => {
    const byMetric = Map.groupBy(own, ({ observation }) => observation.metric);
    const centre = byMetric.get('mean') ?? byMetric.get('p50');
    const tail = byMetric.get('p99') ?? byMetric.get('p95') ?? byMetric.get('p90');
    return [centre, tail].flatMap((points) => (points ? curveOf(points, fitted, solve) : []));
  });
}

function curveOf(unsorted: readonly MetricPair[], fitted: FittedDesign | null, solve: Solve): Curve[] {
  const loadOf = ({ pair }: MetricPair): number => pair.load?.value ?? 0;
  const points = unsorted.toSorted((a, b) => loadOf(a) - loadOf(b));
  const highest = points.at(-1);
  if (!highest) return [];
  const { of, observation, pair } = highest;
  const through = (valueOf: (each: MetricPair) => number | null | undefined): CurvePoint[] =>
    finite(points.map((each) => ({ load: loadOf(each), value: valueOf(each) })));
  // Formulas give one line only where they hold, and for one number of replicas.
  const isSmooth = points.every((each) => !each.isSimulated && String([...each.of.replicas]) === String([...of.replicas]));
  const line = (architecture: Architecture | null): CurvePoint[] | null =>
    architecture && isSmooth ? swept(architecture, of, observation, solve) : null;
  const settings = Object.entries(of.level.settings ?? {}).map(([name, text]) => `${name} ${text}`);
  return [
    {
      source: pair.source,
      subject: [pair.subject, ...settings].join(', '),
      metric: observation.metric,
      unit: pair.load?.unit ?? 'rate',
      measured: points.map((each) => ({ load: loadOf(each), value: each.pair.measured, noise: each.pair.noise })),
      designed: line(of.architecture) ?? through((each) => each.pair.designed),
      fitted: fitted ? (line(fitted.architectureAt(of)) ?? through((each) => fitted.values.get(each.observation))) : [],
    },
  ];
}

function swept(architecture: Architecture, { level, load }: LevelCase, observation: Observation, solve: Solve): CurvePoint[] | null {
  // The pause of closed users follows from the measurements of each level.
  if (level.users !== undefined) return null;
  const pointAt = (factor: number): { factor: number; value: number | null | undefined } => ({
    factor,
    value: solve(architecture, level, factor).find((each) => each.observation === observation)?.value,
  });
  const points = Array.from({ length: STEPS + 1 }, (_, step) => pointAt((BEYOND * Math.max(step, 0.1)) / STEPS));
  // The latency rises most in the last step before the capacity.
  const overload = points.findIndex(({ value }) => value === Infinity);
  let [low, high] = [points[overload - 1]?.factor, points[overload]?.factor];
  for (let step = 0; step < 5 && low !== undefined && high !== undefined; step++) {
    const middle = pointAt((low + high) / 2);
    points.push(middle);
    if (middle.value === Infinity) high = middle.factor;
    else low = middle.factor;
  }
  return finite(points.sort((a, b) => a.factor - b.factor).map(({ factor, value }) => ({ load: factor * (load?.value ?? 0), value })));
}

function finite(points: readonly { readonly load: number; readonly value: number | null | undefined }[]): CurvePoint[] {
  return points.flatMap(({ load, value }) => (typeof value === 'number' && Number.isFinite(value) ? { load, value } : []));
}
