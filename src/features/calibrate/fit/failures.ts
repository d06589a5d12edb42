// Failed requests that a design does not explain. They count in the measured rate, but may have taken no service.
import { isKind, type Architecture } from '../../../model/index.js';
import type { Level, Observation } from '../levels.js';
import { subjectOf, type Case } from './predict.js';
import type { Difference, Failures } from './result.js';

/** A smaller share of failed requests changes a fit less than the error of the solver. */
const FEW = 0.01;
/** The design has no failures below this share. */
const NONE = 0.001;

export interface Excess {
  readonly level: Level;
  readonly observation: Observation;
  /** The share of the requests that failed for a cause outside of the design. */
  readonly share: number;
  /** The share of the other requests that fails in the design. */
  readonly designed: number;
}

export function excessFailures(differences: readonly Difference[]): Excess[] {
  return differences.flatMap(({ level, observation, value, explained }) => {
    const [measured, designed] = [observation.figure.value, value ?? 0];
    const isExcess = observation.metric === 'errors' && measured - designed > FEW && measured < 1 && (designed < NONE || !explained);
    return isExcess ? [{ level, observation, designed, share: (measured - designed) / (1 - designed) }] : [];
  });
}

/** The failures that the users see. A source without their requests has only those of components. */
function decisive(excess: readonly Excess[]): Excess[] {
  const isOfUsers = ({ of, metric }: Observation): boolean => metric === 'errors' && of.type !== 'component';
  return excess.filter(({ level, observation }) => {
    const errors = level.observations.filter(({ metric }) => metric === 'errors');
    if (errors.some(isOfUsers)) return isOfUsers(observation);
    return errors.every((each) => each.figure.value >= observation.figure.value);
  });
}

export function failuresOf(excess: readonly Excess[]): Failures | null {
  const own = decisive(excess);
  if (own.length === 0) return null;
  return { share: Math.max(...own.map(({ share }) => share)), areFast: own.every(({ observation }) => observation.isFast) };
}

/** The cases without the excess failures. Fast ones leave the load. The others leave it too, or with `areServed` count as answers. */
export function withoutFailures(cases: readonly Case[], excess: readonly Excess[], areServed: boolean): Case[] {
  return cases.map(({ level, architecture }) => {
    const own = excess.filter((each) => each.level === level);
    const unserved = decisive(own).filter(({ observation }) => !areServed || observation.isFast);
    const shareOf = (flow: string): number =>
      unserved.find(({ observation: { of } }) => of.type !== 'flow' || of.name === flow)?.share ?? 0;
    const observations = level.observations.map((observation) => {
      const { of, metric, figure } = observation;
      const found = own.find((each) => subjectOf(each.observation.of) === subjectOf(of));
      if (found && metric === 'errors') return { of, metric, figure: { ...figure, value: found.designed } };
      if (!found || metric !== 'throughput' || !areServed || found.observation.isFast) return observation;
      return { of, metric, figure: { ...figure, value: figure.value / (1 - found.share) } };
    });
    const rates = Object.fromEntries(Object.entries(level.rates).map(([flow, rate]) => [flow, rate * (1 - shareOf(flow))]));
    const hasMean = level.observations.some(({ of, metric }) => of.type !== 'component' && metric === 'mean');
    const pauses = level.users !== undefined && unserved.length > 0 && hasMean;
    return { level, architecture: pauses ? withMeasuredPause(architecture) : architecture, served: { ...level, rates, observations } };
  });
}

/** A closed user also pauses after a failure, so the time between two served requests is longer than the written `think`. */
function withMeasuredPause(architecture: Architecture): Architecture {
  const components = architecture.components.map((each) =>
    isKind(each, 'users') ? { ...each, written: each.written.filter(({ name }) => name !== 'think') } : each,
  );
  return { ...architecture, components };
}
