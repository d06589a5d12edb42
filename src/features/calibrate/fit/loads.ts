// Orders the levels of a fit, and chooses those for its search and its test.
import type { LevelModel } from './objective.js';
import { isLatency } from './residuals.js';

/** The most levels that the fit uses. The differences cover all. */
const MAX_LEVELS = 6;
/** Loads within this factor are one load. */
export const SAME_LOAD = 1.1;

/** The rate of an open level, or the measured throughput of a closed one. */
function loadOf({ level: { rates, users, observations } }: LevelModel): number {
  if (users === undefined) return Object.values(rates).reduce((sum, rate) => sum + rate, 0);
  return Math.max(0, ...observations.map(({ metric, figure }) => (metric === 'throughput' ? figure.value : 0)));
}

const isNear = (a: number, b: number): boolean => Math.max(a, b) <= SAME_LOAD * Math.min(a, b);

export function isSameLoad(one: LevelModel, other: LevelModel): boolean {
  return isNear(loadOf(one), loadOf(other)) && isNear(one.level.users ?? 0, other.level.users ?? 0);
}

/** The throughput of a saturated system does not grow with its users. */
export function byLoad(models: readonly LevelModel[]): LevelModel[] {
  const users = ({ level }: LevelModel): number => level.users ?? 0;
  return models.toSorted((a, b) => users(a) - users(b) || loadOf(a) - loadOf(b));
}

/** Levels at even distances, with the lowest and the highest. Each source keeps its highest, because it may be the only one of a component. */
export function spread(models: readonly LevelModel[]): LevelModel[] {
  const places = Array.from({ length: MAX_LEVELS }, (_, index) => Math.round((index * (models.length - 1)) / (MAX_LEVELS - 1)));
  const lastOfSource = [...new Map(models.map(({ level }, index) => [level.source, index])).values()].slice(-MAX_LEVELS);
  return models.filter((_, index) => places.includes(index) || lastOfSource.includes(index));
}

/** The levels that show a queue. A source with only a hit ratio adds no load to them. */
export function withLatencies(models: readonly LevelModel[]): readonly LevelModel[] {
  const found = models.filter(({ observations }) =>
    observations.some(({ of, metric }) => isLatency(metric) || (metric === 'throughput' && of.type !== 'component')),
  );
  return found.length > 0 ? found : models;
}

/** The number of different loads among ordered levels. */
export function countLoads(models: readonly LevelModel[]): number {
  let [count, last]: [number, LevelModel?] = [0];
  for (const model of models) if (!last || !isSameLoad(model, last)) [count, last] = [count + 1, model];
  return count;
}
