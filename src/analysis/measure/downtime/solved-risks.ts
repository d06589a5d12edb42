// Estimates the yearly downtime of each flow from the solver's availability formulas, without a simulation. The result is a list of risks,
// one for each cause: the machines of a component, an external service, a zone, a region, a deployment or a scenario. Harm is in bad
// seconds, which are seconds weighted by the share of requests that fail.
//
// The design is compiled again with typical failure rates where it states none. A risk that the formulas cannot compute gets an upper bound
// (`atMost`) when its frequency is known.
import { lazy, memoiseByObject, sum } from '../../../base/index.js';
import { callsInSteps } from '../../../catalogue/contracts/call-graph.js';
import { currentDependencies, recordReadsInto } from '../../../catalogue/contracts/incremental/computation.js';
import { regionOf } from '../../../catalogue/contracts/primitives/network-distance.js';
import { scenarioDurationOf } from '../../../catalogue/contracts/scenarios/duration.js';
import { componentAt, viewsOf } from '../../../catalogue/contracts/view.js';
import {
  isKind,
  property,
  SECONDS_PER_YEAR,
  type Architecture,
  type Component,
  type FaultEvent,
  type Flow,
  type Scenario,
} from '../../../model/index.js';
import { DowntimeModel } from '../../../queueing/solver/index.js';
import { compileDesign, type DesignCompilation } from '../../compile/compile.js';
import { BASELINE_EXPERIMENT, disruptionsOf } from '../scenarios/experiment.js';
import { solveOnce } from '../solved-network.js';
import { zoneAndRegionFaults } from './single-faults.js';
import { deploymentRisk, riskyDeployments } from './deployments.js';
import { machineOccurrence, zoneOrRegionOccurrence, timesPerYearOf, withTypicalFailures } from './frequencies.js';
import type { DowntimeRisk } from './risk.js';

export interface SolvedRisks {
  readonly risks: readonly DowntimeRisk[];
  /**
   * The ratio of the requests that survive the failures which the design states. The metric `availability` contains these failures already.
   */
  readonly statedUptime: number;
  /** Bad seconds a year that the formulas of the machines cannot rule out, beyond those of `risks`. */
  readonly doubt: number;
}

const NEVER_DOWN = { mtbf: Infinity, mttr: 0 };

export function solvedRisksOf(compiled: DesignCompilation, flow: string | null): SolvedRisks | undefined {
  return flow === null ? undefined : lazyRisksOf(compiled).get(flow)?.();
}

/**
 * The risks of each flow, computed at their first read. The second compilation redirects the tracking of property reads, so this restores
 * it.
 */
const lazyRisksOf = memoiseByObject((compiled: DesignCompilation): ReadonlyMap<string, () => SolvedRisks> => {
  const outer = currentDependencies();
  try {
    return risksByFlow(compiled);
  } finally {
    recordReadsInto(outer);
  }
});

function risksByFlow(compiled: DesignCompilation): Map<string, () => SolvedRisks> {
  const { design } = compiled;
  const { stores } = solveOnce(compiled.network, BASELINE_EXPERIMENT);
  const hitRatio = (store: number): number => stores[store]?.hitRatio.value ?? 0;
  const stated = new DowntimeModel(compiled.network, BASELINE_EXPERIMENT, hitRatio);
  // The compiler adds quorums and alternative routes to the network only for a design with failure rates.
  const typical = compileDesign({ ...design, components: design.components.map((each) => withTypicalFailures(each, compiled)) });
  const stations = typical.network.stations.map((each) => ({ breakdowns: NEVER_DOWN, ...each }));
  const downtimes = new DowntimeModel({ ...typical.network, stations }, BASELINE_EXPERIMENT, hitRatio);
  const places = viewsOf(design, 'region').flatMap(({ component }) =>
    zoneAndRegionFaults(component, typical).map((fault) => placeRisk(component, fault, typical, downtimes)),
  );
  const scenarios = design.scenarios.filter((each) => each.events.length > 0 || timesPerYearOf(each) !== null).map(scenarioRisk);
  const deployments = riskyDeployments(compiled);
  const risksOf = (own: Flow, flow: number): SolvedRisks => {
    // `ratio` is the share of the requests that fail, `most` is its upper bound, and `parts` has the share of each cause.
    const { ratio, most, parts } = downtimes.ofFlow(flow);
    const losses = Map.groupBy([...parts], ([{ owner }]) => owner);
    const awaited = [...callsInSteps(own.steps, 'awaited')].map(({ to }) => to);
    const called = [...new Set([...awaited, ...losses.keys()])].flatMap((id) => componentAt(design, id) ?? []);
    const regions = new Set(called.flatMap((each) => regionOf(design, each)?.id ?? []));
    const risks = [
      ...called.map((each) => componentRisk(each, sum((losses.get(each.id) ?? []).map(([, loss]) => loss)), compiled)),
      ...places.map((riskOf) => riskOf(flow, regions)),
      ...deployments.flatMap((each) => deploymentRisk(each, own, flow, typical, downtimes)),
      ...scenarios,
    ];
    return { risks, statedUptime: 1 - stated.ofFlow(flow).ratio, doubt: (most - ratio) * SECONDS_PER_YEAR };
  };
  return new Map(design.flows.map((flow, index) => [flow.name, lazy(() => risksOf(flow, index))]));
}

/** The risk of one component. `loss` is the ratio of the requests that fail because of its failures. */
export function componentRisk(component: Component, loss: number, compiled: DesignCompilation): DowntimeRisk {
  const secondsPerYear = Math.max(0, loss) * SECONDS_PER_YEAR;
  const known = { subject: component.id, secondsPerYear, method: 'formula' } as const;
  if (isKind(component, 'external_service')) {
    const provider = { ...known, type: 'provider', timesPerYear: null, secondsEach: null } as const;
    const isStated = property(component, 'availability') !== undefined;
    return isStated ? { ...provider, frequency: 'stated' } : { ...provider, frequency: 'unknown', secondsPerYear: null };
  }
  const { timesPerYear, frequency } = machineOccurrence(component, compiled, 'all');
  return { ...known, type: 'machine', timesPerYear, frequency, secondsEach: timesPerYear > 0 ? secondsPerYear / timesPerYear : 0 };
}

/** Returns the risk of a zone or a region for a flow that uses some regions. */
function placeRisk(
  region: Component,
  fault: FaultEvent,
  typical: DesignCompilation,
  downtimes: DowntimeModel,
): (flow: number, regions: ReadonlySet<string>) => DowntimeRisk {
  const { lasts, ...occurrence } = zoneOrRegionOccurrence(region, fault);
  const { index: zone } = fault.target;
  const disruptions = disruptionsOf(fault, typical);
  const secondsIn = downtimes.during(typeof disruptions === 'string' ? [] : disruptions, lasts);
  const place = zone === null ? ({ type: 'region' } as const) : ({ type: 'zone', zone } as const);
  const known = { ...place, ...occurrence, subject: region.id, method: 'formula' } as const;
  const needsRun = zone === null && movesData(typical.design);
  return (flow, regions) => {
    if (needsRun && regions.has(region.id))
      return { ...known, secondsEach: null, secondsPerYear: null, atMost: lasts * known.timesPerYear };
    const secondsEach = secondsIn(flow);
    return { ...known, secondsEach, secondsPerYear: secondsEach * known.timesPerYear };
  };
}

/** True when another region can take over the data. The formulas have neither recovery plans nor the promotion of a copy. */
function movesData({ components }: Architecture): boolean {
  return components.some((each) => isKind(each, 'disaster_recovery') || property(each, 'follows') !== undefined);
}

function scenarioRisk(scenario: Scenario): DowntimeRisk {
  const timesPerYear = timesPerYearOf(scenario);
  const known = {
    type: 'scenario',
    subject: scenario.name,
    timesPerYear,
    secondsEach: null,
    secondsPerYear: null,
    method: 'formula',
  } as const;
  if (timesPerYear === null) return { ...known, frequency: 'unknown' };
  return { ...known, frequency: 'stated', atMost: Math.min(SECONDS_PER_YEAR, timesPerYear * (scenarioDurationOf(scenario) ?? Infinity)) };
}

/** The ratio of the requests that succeed while nothing fails, from the metric `availability`. */
export function faultlessSuccessRatio(availability: number, { statedUptime }: SolvedRisks): number {
  return statedUptime > 0 ? Math.min(1, availability / statedUptime) : 1;
}
