// Fits few values of a design to measured levels. The result depends on its input only.
import type { Architecture, Component } from '../../model/index.js';
import { componentAt } from '../../modelling/view.js';
import { doubtText } from '../../network/index.js';
import { uncertaintyOf } from './alternatives.js';
import { assignmentsOf } from './assignments.js';
import { candidatesOf, type Candidate } from './candidates.js';
import { linearLoss, minimise, WEAK } from './least-squares.js';
import { LevelModel, moved, positionOf, type Point } from './objective.js';
import type { Case } from './predict.js';
import { isExplained, isWithin } from './residuals.js';
import type { Difference, Fit } from './result.js';
import { continuous } from './score.js';
import { Search, type SearchContext, type Selection } from './search.js';
import { fittedDesign, fittedValue, inseparableOf, spreadsOf } from './values.js';

export { atLevel, casesOf, predict, type Case, type Prediction } from './predict.js';
export type { Difference, Fit, FitAssignment, FittedValue } from './result.js';
export { fitSentences } from './text.js';

export interface FitOptions {
  /** False for a property that the edits cannot change, such as one in an imported file. By default, for those of parts of composites. */
  readonly canEdit?: (component: Component, property: string) => boolean;
}

/** The most levels that the fit uses. The differences cover all. */
const MAX_LEVELS = 6;
/** The solves after which a search takes no further value, times the components of the design. */
const EFFORT = 30_000;
/** The events of one round of simulations, and the most rounds. */
const EVENTS = 3_000_000;
const CORRECTIONS = 3;
/** The change of a logarithm below which a correction still applies. */
const SETTLED = 0.03;
/** The share of the observations that a fit may leave unexplained. */
const OUTLIERS = 0.1;
/** Loads within this factor are one load. */
const SAME_LOAD = 1.1;

export function fit(architecture: Architecture, cases: readonly Case[], options: FitOptions = {}): Fit {
  const { canEdit = ({ parent }: Component): boolean => parent === null } = options;
  const all = byLoad(cases.map((each) => new LevelModel(each)).filter(({ observations }) => observations.length > 0));
  const models = spread(all);
  const candidates = candidatesOf(architecture, [...new Set(cases.map((each) => each.architecture))], canEdit);
  const loads = all.filter((model, index) => index === 0 || !isSameLoad(model, all[index - 1] ?? model)).length;
  const nothing = { values: [], assignments: [], inseparable: [], loads, test: null, differences: [], doubts: [], architecture };
  if (models.length === 0 || candidates.length === 0) return { ...nothing, outcome: 'no_data' };

  const effort = EFFORT / Math.max(10, architecture.components.length);
  const context: SearchContext = { candidates, runnersUp: new Map() };
  const search = (levels: readonly LevelModel[], start: Point): Selection => selectionFor(levels, context, start, effort);
  // The test level has no influence on its own prediction, not even on the choice of the values.
  const highest = models.at(-1);
  const lower = models.filter((model) => highest && !isSameLoad(model, highest));
  const trained = lower.length > 0 ? search(lower, new Map()).point : null;
  if (trained) highest?.correctAt(trained, EVENTS / models.length);
  const tested = highest && trained ? differencesAt([highest], trained) : [];
  const test = highest && trained ? { level: highest.level, differences: tested, passed: tested.every((each) => isWithin(each)) } : null;
  const selection = withConfirmed(search(models, trained ?? new Map()), unconfirmed(architecture, models, candidates));

  const { point } = selection;
  const differences = differencesAt(all, point);
  const doubts = [...new Set(differences.flatMap(({ doubt }) => (doubt ? doubtText(doubt) : [])))];
  const common = { ...nothing, differences, doubts };
  // Errors often have causes outside of any design.
  const decisive = differences.filter(({ observation }) => observation.metric !== 'errors');
  if (decisive.filter(({ explained }) => !explained).length > OUTLIERS * decisive.length) return { ...common, outcome: 'unexplained' };
  if (point.size === 0) return { ...common, outcome: 'agrees' };
  const spreads = spreadsOf(point, uncertaintyOf(selection, candidates));
  const values = spreads.map((each) => fittedValue(each, point));
  const fitted = fittedDesign(architecture, point, spreads, models);
  const assignments = assignmentsOf(architecture, fitted, values);
  return { ...common, outcome: 'fitted', values, assignments, inseparable: inseparableOf(spreads, point), test, architecture: fitted };
}

/** Searches with the solver, and again after each correction by the simulator, until the values stay. */
function selectionFor(models: readonly LevelModel[], context: SearchContext, start: Point, effort: number): Selection {
  const solves = (): number => models.reduce((sum, model) => sum + model.solves, 0);
  const limit = solves() + effort;
  let selection = new Search(models, context, start, () => solves() > limit).run();
  for (let round = 0; round < CORRECTIONS; round++) {
    const { point } = selection;
    const rough = models.filter((model) => model.isRoughAt(point)).length;
    if (rough === 0 && !models.some(({ isCorrected }) => isCorrected)) break;
    for (const model of models) model.correctAt(point, EVENTS / Math.max(2, rough));
    selection = new Search(models, context, point, () => solves() > limit).run();
    const all = [...point.keys(), ...selection.point.keys()];
    const { point: next } = selection;
    if (
      rough === 0 ||
      all.every((each) => Math.abs(positionOf(point, each) - positionOf(next, each)) < (each.name === 'scv' ? 4 : 1) * SETTLED)
    )
      break;
  }
  return selection;
}

function differencesAt(models: readonly LevelModel[], point: Point): Difference[] {
  return models.flatMap((model) => model.predictions(point).map((each) => ({ ...each, level: model.level, explained: isExplained(each) })));
}

/** The rate of an open level, or the measured throughput of a closed one. */
function loadOf({ level: { rates, users, observations } }: LevelModel): number {
  if (users === undefined) return Object.values(rates).reduce((sum, rate) => sum + rate, 0);
  return Math.max(0, ...observations.map(({ metric, figure }) => (metric === 'throughput' ? figure.value : 0)));
}

const isNear = (a: number, b: number): boolean => Math.max(a, b) <= SAME_LOAD * Math.min(a, b);

function isSameLoad(one: LevelModel, other: LevelModel): boolean {
  return isNear(loadOf(one), loadOf(other)) && isNear(one.level.users ?? 0, other.level.users ?? 0);
}

/** The throughput of a saturated system does not grow with its users. */
function byLoad(models: readonly LevelModel[]): LevelModel[] {
  const users = ({ level }: LevelModel): number => level.users ?? 0;
  return models.toSorted((a, b) => users(a) - users(b) || loadOf(a) - loadOf(b));
}

/** Levels at even distances, with the lowest and the highest. Each source keeps its highest, because it may be the only one of a component. */
function spread(models: readonly LevelModel[]): LevelModel[] {
  const places = Array.from({ length: MAX_LEVELS }, (_, index) => Math.round((index * (models.length - 1)) / (MAX_LEVELS - 1)));
  const lastOfSource = [...new Map(models.map(({ level }, index) => [level.source, index])).values()].slice(-MAX_LEVELS);
  return models.filter((_, index) => places.includes(index) || lastOfSource.includes(index));
}

/** The change of the loss from which the data confirms a time: that of a step by a quarter, when the other values follow. */
const CONFIRMED = 4;

/** The times that a measurement replaces even when they are right: guesses, and fitted ones that are now measured under a higher load. */
function unconfirmed(architecture: Architecture, models: readonly LevelModel[], candidates: readonly Candidate[]): Candidate[] {
  const isExceeded = (id: string): boolean => {
    const { load = Infinity } = componentAt(architecture, id)?.fitted ?? {};
    return models.some((model) => (model.solved(new Map()).results().components[id]?.metrics.throughput?.value ?? 0) > SAME_LOAD * load);
  };
  return candidates.filter(
    ({ name, origin, component }) => name === 'time' && (origin === 'guess' || (origin === 'fitted' && isExceeded(component))),
  );
}

/** Adds the `guesses` that the data determines. */
function withConfirmed(selection: Selection, guesses: readonly Candidate[]): Selection {
  const { objective } = selection;
  const point = guesses.reduce((known, guess) => {
    if (known.has(guess)) return known;
    const others = [...new Set([...continuous(known), ...guesses])].filter((each) => each !== guess);
    const step = objective.slopes(known, guess).map((slope) => slope * Math.log(1.25));
    const columns = others.map((each) => objective.slopes(known, each));
    return linearLoss(objective, step, columns, others.map(WEAK)) > CONFIRMED ? moved(known, guess, positionOf(known, guess)) : known;
  }, selection.point);
  return point === selection.point ? selection : { ...selection, point: minimise(objective, point, continuous(point)) };
}
