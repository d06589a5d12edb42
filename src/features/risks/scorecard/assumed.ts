// A scorecard gives no grade on an assumption.
import { countName, isKind, type Architecture, type Component } from '../../../model/index.js';
import { callGraph } from '../../../catalogue/contracts/call-graph.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { LOSS_SCOPES, lossDiagnosisOf } from '../../../analysis/probe/index.js';
import { regionOf } from '../../../catalogue/contracts/primitives/network-distance.js';
import { assumptionsBehind, assumptionsOf, assumptionsText } from '../../../analysis/measure/index.js';
import { contextOf } from '../../checks/context.js';
import { verdictOf } from '../../report/verdict.js';
import type { Aspect, FaultTrial, ScoreLine } from './card.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { machineCountOf } from '../../../catalogue/contracts/deployment/scaling.js';
import { rejudgeTrial } from '../../../analysis/judge/index.js';
import { scopeOf } from './faults.js';
import { structuralAssumptionsOf } from './structural-assumptions.js';
import { failuresIn, survives } from './wording.js';

/** The aspects whose poor grades follow from the structure, whatever the load is. */
const STRUCTURAL: ReadonlySet<Aspect> = new Set(['consistency', 'fault tolerance', 'security']);

export function unlessAssumed(line: ScoreLine, architecture: Architecture): ScoreLine {
  const assumptions = assumptionsOf(architecture);
  if (assumptions.length === 0 || (line.verdict.grade !== 'good' && STRUCTURAL.has(line.aspect))) return line;
  // The idle capacity of assumed machines under an assumed load is no reason to act.
  const heldBackBy = line.aspect === 'efficiency' ? [] : line.heldBackBy;
  return {
    ...line,
    heldBackBy,
    verdict: verdictOf('unrated', 'not known', `The metrics rest on assumptions: ${assumptionsText(assumptions)}.`),
  };
}

export function withoutAssumedVerdicts(trial: FaultTrial, architecture: Architecture, solved: RunResults): FaultTrial {
  if (assumptionsOf(architecture).length === 0) return trial;
  const effect = hasAssumedRedundancy(trial, architecture) || failsOnAssumptions(trial, architecture, solved) ? 'opens' : 'opens-pass';
  return { ...trial, objectives: trial.objectives.map((each) => rejudgeTrial(each, { effect })) };
}

/** True when each reason for the outage after the loss of a machine or a zone rests on an assumption. */
function failsOnAssumptions(trial: FaultTrial, architecture: Architecture, results: RunResults): boolean {
  const loss = LOSS_SCOPES.find((each) => each === scopeOf(architecture, trial));
  if (!loss || survives(trial) !== false) return false;
  const solved = contextOf(architecture, results);
  const { stopped } = failuresIn(trial);
  const reasons = lostComponentsOf(trial.component, loss, architecture).flatMap((component) => {
    const diagnosis = lossDiagnosisOf(solved, component, loss);
    // A zone has many components, and only those with a diagnosis are reasons.
    if (!diagnosis && loss === 'zone') return [];
    const isOverload = diagnosis?.cause === 'overload';
    return [isOverload ? assumptionsBehind(architecture, component.id) : structuralAssumptionsOf([component], stopped, architecture)];
  });
  return reasons.length > 0 && reasons.every(({ length }) => length > 0);
}

/** The components that can lose a machine in a fault. For a zone, `subject` is its region. */
export function lostComponentsOf(subject: string, loss: (typeof LOSS_SCOPES)[number], architecture: Architecture): Component[] {
  return architecture.components.filter((each) =>
    loss === 'zone' ? isKind(each, 'placed') && regionOf(architecture, each)?.id === subject : each.id === subject,
  );
}

/** True when the design does not state the machines that remain after a fault, or whether a balancer notices the lost ones. */
export function hasAssumedRedundancy(
  { component: id, fault }: Pick<FaultTrial, 'component' | 'fault'>,
  architecture: Architecture,
): boolean {
  const component = componentAt(architecture, id);
  if (!component) return false;
  if (component.written.some(({ name, assumed }) => assumed && [countName(component), 'nodes', 'redundancy'].includes(name))) return true;
  const isBlind = (balancer: Component): boolean =>
    isKind(balancer, 'load_balancer') &&
    balancer.assumesDefaults === true &&
    !balancer.written.some(({ name }) => name === 'health_check') &&
    (isKind(component, 'region') || (machineCountOf(component) > 1 && callGraph(architecture).callers(id).includes(balancer.id)));
  return fault !== `fail ${id}` && architecture.components.some(isBlind);
}

/** The aspects whose figures follow from the capacities or from the bill of the whole design. */
const SIZED: ReadonlySet<Aspect> = new Set(['scalability', 'concurrency', 'efficiency']);

/** A figure that is computed from solved metrics rests on what they rest on. */
export function withOrigins(line: ScoreLine, { components, whole }: RunResults): ScoreLine {
  if (!SIZED.has(line.aspect)) return line;
  const origins = Object.values(components).flatMap(({ metrics }) => metrics.utilisation?.restsOn ?? []);
  const ofLoad = origins.includes('assumptions') ? 'assumptions' : origins[0];
  const figures = line.figures.map(({ name, figure }) => {
    const restsOn = figure.restsOn ?? (figure.unit.startsWith('USD') ? whole.cost?.restsOn : ofLoad);
    return { name, figure: restsOn && figure.value !== null ? { ...figure, restsOn } : figure };
  });
  return { ...line, figures };
}
