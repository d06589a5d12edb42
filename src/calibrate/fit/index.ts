// Fits few values of a design to measured levels. The result depends on its input only.
import type { Architecture, Component } from '../../model/index.js';
import { doubtText } from '../../network/index.js';
import { uncertaintyOf } from './alternatives.js';
import { assignmentsOf } from './assignments.js';
import { candidatesOf } from './candidates.js';
import { unconfirmed, withConfirmed } from './confirmation.js';
import { byLoad, countLoads, isSameLoad, spread, withLatencies } from './loads.js';
import { LevelModel, positionOf, type Point } from './objective.js';
import type { Case } from './predict.js';
import { isExplained, isWithin } from './residuals.js';
import type { Difference, Fit } from './result.js';
import { Search, type SearchContext, type Selection } from './search.js';
import { fittedDesign, fittedValue, inseparableOf, spreadsOf, type Spread } from './values.js';

export { atLevel, casesOf, predict, type Case, type Prediction } from './predict.js';
export type { Difference, Fit, FitAssignment, FittedValue } from './result.js';
export { fitSentences } from './text.js';

export interface FitOptions {
  /** False for a property that the edits cannot change, such as one in an imported file. By default, for those of parts of composites. */
  readonly canEdit?: (component: Component, property: string) => boolean;
}

/** The solves after which a search takes no further value, times the components of the design. */
const EFFORT = 30_000;
/** The events of one round of simulations, and the most rounds. */
const EVENTS = 3_000_000;
const CORRECTIONS = 3;
/** The change of a logarithm below which a correction still applies. */
const SETTLED = 0.03;
/** The share of the observations that a fit may leave unexplained. */
const OUTLIERS = 0.1;

export function fit(architecture: Architecture, cases: readonly Case[], options: FitOptions = {}): Fit {
  const { canEdit = ({ parent }: Component): boolean => parent === null } = options;
  const all = byLoad(cases.map((each) => new LevelModel(each)).filter(({ observations }) => observations.length > 0));
  const models = spread(all);
  const candidates = candidatesOf(architecture, [...new Set(cases.map((each) => each.architecture))], canEdit);
  const loads = countLoads(withLatencies(all));
  const nothing = { values: [], assignments: [], inseparable: [], loads, test: null, differences: [], doubts: [], architecture };
  if (models.length === 0 || candidates.length === 0) return { ...nothing, outcome: 'no_data' };

  const effort = EFFORT / Math.max(10, architecture.components.length);
  const context: SearchContext = { candidates, runnersUp: new Map() };
  const search = (levels: readonly LevelModel[], start: Point): Selection => selectionFor(levels, context, start, effort);
  // The test level has no influence on its own prediction, not even on the choice of the values.
  const highest = withLatencies(models).at(-1);
  const hidden = withLatencies(models).filter((model) => highest && isSameLoad(model, highest));
  const lower = models.filter((model) => !hidden.includes(model));
  const trained = hidden.length < withLatencies(models).length ? search(lower, new Map()).point : null;
  if (trained) highest?.correctAt(trained, EVENTS / models.length);
  const tested = highest && trained ? differencesAt([highest], trained) : [];
  const test = highest && trained ? { level: highest.level, differences: tested, passed: tested.every((each) => isWithin(each)) } : null;
  const explains = ({ point: found }: Selection): boolean => isExplanation(differencesAt(all, found));
  const first = search(models, trained ?? new Map());
  // A value that was freed early can hold the part of another one. A second search frees all guessed times at once.
  const guesses = candidates.filter(({ name, origin }) => name === 'time' && origin === 'guess');
  const isStuck = guesses.length > 1 && !explains(first);
  const second = isStuck ? search(models, new Map(guesses.map((each) => [each, Math.log(each.start)]))) : null;
  const selection = withConfirmed(second && explains(second) ? second : first, unconfirmed(architecture, models, candidates));

  const { point } = selection;
  const differences = differencesAt(all, point);
  const doubts = [...new Set(differences.flatMap(({ doubt }) => (doubt ? doubtText(doubt) : [])))];
  const common = { ...nothing, differences, doubts };
  if (!isExplanation(differences)) return { ...common, outcome: 'unexplained' };
  if (point.size === 0) return { ...common, outcome: 'agrees' };
  const rank = ({ candidate }: Spread): number =>
    candidates.findIndex(({ slot }) => slot === candidate.slot) - (point.has(candidate) ? candidates.length : 0);
  const spreads = spreadsOf(point, uncertaintyOf(selection, candidates)).sort((a, b) => rank(a) - rank(b));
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

/** Errors do not count, because they often have causes outside of any design. */
function isExplanation(differences: readonly Difference[]): boolean {
  const decisive = differences.filter(({ observation }) => observation.metric !== 'errors');
  return decisive.filter(({ explained }) => !explained).length <= OUTLIERS * decisive.length;
}

function differencesAt(models: readonly LevelModel[], point: Point): Difference[] {
  return models.flatMap((model) => model.predictions(point).map((each) => ({ ...each, level: model.level, explained: isExplained(each) })));
}
