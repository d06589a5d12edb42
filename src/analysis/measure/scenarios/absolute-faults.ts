// Handles faults that state an absolute value (a level) instead of a factor: `slow X to 5s` and `surge X to 500/s`. It converts a stated
// service time into the slowdown factor that the simulator needs. It also cuts earlier faults of the same type and target out of the time
// in which a level holds.
import { isDeepEqual, memoiseByObject, sumBy } from '../../../base/index.js';
import { EMPTY_STEP } from '../../../catalogue/contracts/primitives/steps.js';
import type { FaultEvent } from '../../../model/index.js';
import {
  requestRate,
  mapChildSteps,
  sourceRates,
  type TimedDisruption,
  type DisruptionEffect,
  type Network,
  type ProgramStep,
} from '../../../queueing/network/index.js';
import { demandedAt } from '../call-rates.js';
import { solveOnce } from '../solved-network.js';

/** Removes from a flow's steps the work with which followers apply replicated writes. */
const withoutReplays = memoiseByObject((step: ProgramStep): ProgramStep =>
  step.do === 'serve' && step.isReplay ? EMPTY_STEP : mapChildSteps(step, (child) => withoutReplays(child)),
);

/**
 * Requests per second that stand in for a source without a rate, such as a single run. It sets the mix of calls only where no others
 * arrive.
 */
const NEGLIGIBLE_RATE = 1e-6;

/** Returns the rate and the work of the calls at each station (a queue with servers). A replicated write counts only where it was sent. */
export const stationDemandsOfCalls = memoiseByObject((network: Network) => {
  const usual = { load: [], disruptions: [] };
  const { stores } = solveOnce(network, usual);
  const flows = network.flows.map((flow) => ({ ...flow, body: withoutReplays(flow.body) }));
  const rates = sourceRates(network, usual).map((rate) => rate || NEGLIGIBLE_RATE);
  return demandedAt({ ...network, flows }, rates, (store) => stores[store]?.hitRatio.value ?? 0).stations;
});

/** Gives slowdowns the factor with which the mean service time of each component is `seconds`, for the usual mix of its calls. Null when none has one. */
export function slowedTo(seconds: number, disruptions: readonly TimedDisruption[], network: Network): TimedDisruption[] | null {
  const ownerOf = (station: number): string | undefined => network.stations[station]?.owner;
  const slowed = disruptions.flatMap(({ effects }) => effects.flatMap((each) => (each.effect === 'slow' ? each.station : [])));
  const machines = Map.groupBy(
    slowed.filter((station) => !network.stations[station]?.deviceOf),
    ownerOf,
  );
  const withFactor = (effect: DisruptionEffect): DisruptionEffect[] => {
    if (effect.effect !== 'slow') return [effect];
    const demands = (machines.get(ownerOf(effect.station)) ?? []).flatMap((station) => stationDemandsOfCalls(network)[station] ?? []);
    const work = sumBy(demands, (each) => each.work);
    return work > 0 ? [{ ...effect, factor: (seconds * sumBy(demands, requestRate)) / work }] : [];
  };
  const found = disruptions.map((each) => ({ ...each, effects: each.effects.flatMap(withFactor) }));
  return slowed.length === 0 || found.some(({ effects }) => effects.length > 0) ? found : null;
}

/** Factors multiply, but a level replaces the earlier faults of its type and target while it lasts. Returns the remaining periods of each event. */
export function withoutReplacedFaults(events: readonly FaultEvent[]): FaultEvent[] {
  return events.flatMap((event, index) =>
    events
      .filter(({ level, at }, place) => level !== undefined && (at > event.at || (at === event.at && place > index)))
      .filter(({ fault, flow, target }) => fault === event.fault && flow === event.flow && isDeepEqual(target, event.target))
      .reduce((periods, later) => periods.flatMap((period) => periodsOutside(period, later)), [event]),
  );
}

/** Returns the parts of `event` before and after `other`. */
function periodsOutside(event: FaultEvent, other: FaultEvent): FaultEvent[] {
  const endOf = ({ at, duration }: FaultEvent): number => at + (duration ?? Infinity);
  const period = (at: number, end: number): FaultEvent[] =>
    at < end ? [{ ...event, at, duration: end === Infinity ? null : end - at }] : [];
  return [...period(event.at, Math.min(endOf(event), other.at)), ...period(Math.max(event.at, endOf(other)), endOf(event))];
}
