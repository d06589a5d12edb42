import type { Architecture } from '../model/index.js';
import { canonical, SAME_NAMES, settingsOf } from './canonical.js';
import type { Comparison, ObjectiveChange } from './comparison.js';
import { consequencesOf } from './consequences.js';
import { costChange } from './cost.js';
import type { Design, Label } from './design.js';
import { aligned, editsOf, type Sides } from './edits.js';
import { findingChanges } from './findings.js';
import { infrastructureChanges } from './infrastructure.js';
import { match, renamesOf } from './matching.js';
import { metricChanges } from './metrics.js';
import { objectiveChanges } from './objectives.js';
import { capacityChange, faultChanges } from './resilience.js';
import { simulateBoth, type Simulate } from './simulation.js';

export interface CompareOptions {
  /** Names the files in the result. Without it, they are URIs. */
  readonly label?: Label;
}

/** Compares two solved designs. */
export function compareDesigns(before: Design, after: Design, { label = (uri) => uri }: CompareOptions = {}): Comparison {
  const sides = sidesOf(before.architecture, after.architecture, label);
  return withConsequences(solvedComparison(before, after, sides), sides);
}

/** Compares two designs as `compareDesigns`, and simulates their scenarios. Rejects when `simulate` does. */
export async function compareSimulated(
  before: Design,
  after: Design,
  simulate: Simulate,
  { label = (uri) => uri }: CompareOptions = {},
): Promise<Comparison> {
  const sides = sidesOf(before.architecture, after.architecture, label);
  return withConsequences(await simulateBoth(solvedComparison(before, after, sides), before, after, sides, simulate), sides);
}

/** Matches two architectures by name, unless they are equal after an exchange of names. */
export function sidesOf(before: Architecture, after: Architecture, label: Label): Sides {
  const byName = { before, after, label, matching: match(before, after) };
  if (!haveSameSettings(before, after) || editsOf(byName).length === 0) return byName;
  const byStructure = { ...byName, matching: match(before, after, false) };
  return editsOf(byStructure).length === 0 && unsolvedObjectives(byStructure).length === 0 ? byStructure : byName;
}

function haveSameSettings(before: Architecture, after: Architecture): boolean {
  const anonymous = { ...SAME_NAMES, component: () => '', flow: () => '' };
  const settings = (architecture: Architecture): string =>
    architecture.components
      .map((component) => canonical(settingsOf(architecture, component, anonymous)))
      .sort()
      .join();
  return before.components.length === after.components.length && settings(before) === settings(after);
}

function unsolvedObjectives(sides: Sides): ObjectiveChange[] {
  const { before, after, matching, label } = sides;
  const steady = objectiveChanges({ ...before, results: null }, { ...after, results: null }, null, matching.names, label);
  return [...steady, ...scenarioObjectives(sides)];
}

/** The edits of the expectations in scenarios that both designs have. */
function scenarioObjectives({ before, after, matching, label }: Sides): ObjectiveChange[] {
  return aligned(before.scenarios, after.scenarios, ({ name }) => name, matching.scenarios).flatMap(({ old, current }) =>
    old && current ? objectiveChanges({ ...old, results: null }, { ...current, results: null }, current.name, matching.names, label) : [],
  );
}

function solvedComparison(before: Design, after: Design, sides: Sides): Comparison {
  const { matching, label } = sides;
  const edits = editsOf(sides);
  const steady = objectiveChanges(
    { expectations: before.architecture.expectations, results: before.results },
    { expectations: after.architecture.expectations, results: after.results },
    null,
    matching.names,
    label,
  );
  const objectives = [...steady, ...scenarioObjectives(sides)];
  const metrics = metricChanges(before.results, after.results, matching, null);
  const isSameSystem = metrics.length === 0 && edits.every(({ subject }) => subject === 'scenario');
  // A rule that reports one of several equal components can name another one after a reordering.
  const isSame = isSameSystem && edits.length === 0 && objectives.length === 0;
  const isWithoutLoad = edits.length > 0 && [before, after].every(({ architecture }) => architecture.flows.length === 0);
  const isDeleted = after.architecture.components.length === 0 && after.findings.length === 0;
  return {
    architecture: after.architecture.name,
    consequences: [],
    edits,
    renames: renamesOf(matching),
    objectives,
    metrics,
    findings: isSame || isDeleted ? { added: [], resolved: [] } : findingChanges(before, after, matching, label),
    cost: costChange(before.results, after.results, matching),
    capacity: isSameSystem ? null : capacityChange(before, after, matching),
    faults: faultChanges(before, after, matching),
    infrastructure: infrastructureChanges(sides),
    simulated: null,
    notes: isWithoutLoad ? ['The design has no flows, so it has no load. Compare the designs that import it.'] : [],
  };
}

function withConsequences(comparison: Comparison, sides: Sides): Comparison {
  return { ...comparison, consequences: consequencesOf(comparison, sides) };
}
