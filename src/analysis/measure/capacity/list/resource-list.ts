// The list of resources: each demand of a design beside its limit, at each time. It joins the resources of the queueing network with those
// of the sources. An entry of a source replaces that of the network with the same name.
import { statedQuotasOf } from '../../../../catalogue/contracts/quotas/stated.js';
import { isBeyondLimit, usedShareOf, type TimedResourceUse } from '../../../../catalogue/contracts/capacity/resource-use.js';
import { RESOURCE_SOURCES } from '../../../../catalogue/kinds/resource-sources.js';
import { withScenarioConstants, type Scenario } from '../../../../model/index.js';
import { worstLoadsOf } from '../worst-moment.js';
import { batchUsesOf } from './batch-uses.js';
import { designUnderLoad } from './design-under-load.js';
import { scenarioStatesOf, usualStatesOf, type ListedDesign, type LoadState } from './load-states.js';
import { networkUsesOf } from './network-uses.js';
import { withProvenLimit } from './proven-limits.js';
import { changedDesignIn } from './scenario-design.js';
import { testedUsesOf } from './tested-uses.js';

export function keyOfUse({ component, name }: Pick<TimedResourceUse, 'component' | 'name'>): string {
  return `${component} ${name}`;
}

/** The entries of the sources in some states. */
export function sourceUsesIn(design: ListedDesign, states: readonly LoadState[]): TimedResourceUse[] {
  return states.flatMap((state) => {
    const loaded = designUnderLoad(design, state);
    return [...RESOURCE_SOURCES, testedUsesOf]
      .flatMap((source) => source(loaded))
      .map((use) => ({ ...withProvenLimit(use, loaded), when: state.when }));
  });
}

/** The same for the states of a scenario. Sources list stored amounts only in normal operation, and constants change these too. */
export function scenarioSourceUsesIn(design: ListedDesign, scenario: Scenario, states: readonly LoadState[]): TimedResourceUse[] {
  const uses = sourceUsesIn(design, states);
  if (!scenario.constants) return uses;
  const listed = new Set(uses.map(keyOfUse));
  const amounts = sourceUsesIn(design, usualStatesOf(design).slice(0, 1)).filter((use) => !listed.has(keyOfUse(use)));
  return [...uses, ...amounts.map((use): TimedResourceUse => ({ ...use, when: { type: 'scenario', name: scenario.name, at: 0 } }))];
}

/** Relative difference within which the earlier of two times counts as the fuller one. */
const TIE_TOLERANCE = 1e-9;

/** Relative difference within which the steps of a load shape add up to its mean. */
const SHAPE_TOLERANCE = 1e-6;

/** An allowance for whole days has the same demand at the peak as at the mean load, and its busy hours use it up sooner. */
export function withTimeAtPeak(usual: TimedResourceUse, other: TimedResourceUse): TimedResourceUse {
  const { when, fullIn = Infinity } = other;
  const isSame = when.type === 'peak' && Math.abs(usedShareOf(other) / usedShareOf(usual) - 1) < SHAPE_TOLERANCE;
  return isSame && fullIn < (usual.fullIn ?? Infinity) ? { ...usual, fullIn } : usual;
}

/** Each resource at the time that fills it most, or soonest. An excess outranks a backlog, and one in normal operation keeps that time. */
export function fullestUses(uses: readonly TimedResourceUse[]): TimedResourceUse[] {
  return [...Map.groupBy(uses, keyOfUse).values()].map((same) =>
    same.reduce((fullest, each) => {
      if (isBeyondLimit(fullest) !== isBeyondLimit(each)) return isBeyondLimit(each) ? each : fullest;
      if (isBeyondLimit(fullest) && fullest.when.type === 'normal') return withTimeAtPeak(fullest, each);
      const isFuller = usedShareOf(each) > usedShareOf(fullest) * (1 + TIE_TOLERANCE);
      return isFuller || (!(usedShareOf(each) < usedShareOf(fullest)) && (each.fullIn ?? Infinity) < (fullest.fullIn ?? Infinity))
        ? each
        : fullest;
    }),
  );
}

/**
 * The entries of the sources at all times, each at its fullest. The rules read them, and describe them with the written properties. So
 * scenarios that change those give only their exceeded quotas, whose entries have all figures.
 */
export function fullestSourceUsesOf(design: ListedDesign): TimedResourceUse[] {
  const { design: written } = design.compiled;
  const scenarios = design.compiled.architecture.scenarios.filter(
    ({ name, constants }) => !constants || withScenarioConstants(written, name) === written,
  );
  const changed =
    statedQuotasOf(written).length > 0 ? written.scenarios.filter(({ name }) => !scenarios.some((each) => each.name === name)) : [];
  const quotas = changed.flatMap((each) =>
    fullestSourceUsesIn(listedDesignIn(each, design), each).filter((use) => use.statedBy && use.type === 'quota' && isBeyondLimit(use)),
  );
  const states = [...usualStatesOf(design), ...scenarios.flatMap((each) => scenarioStatesOf(design, each))];
  return fullestUses([...sourceUsesIn(design, states), ...quotas]);
}

/** The entries of the sources in a scenario, each at its fullest. `design` has the constants of that scenario. */
export function fullestSourceUsesIn(design: ListedDesign, scenario: Scenario): TimedResourceUse[] {
  return fullestUses(scenarioSourceUsesIn(design, scenario, scenarioStatesOf(design, scenario)));
}

function listedDesignIn(scenario: Scenario, design: ListedDesign): ListedDesign {
  return changedDesignIn(scenario, { architecture: design.compiled.design, results: design.results }) ?? design;
}

function joined(ofNetwork: readonly TimedResourceUse[], ofSources: readonly TimedResourceUse[]): TimedResourceUse[] {
  const network = new Map(ofNetwork.map((use) => [keyOfUse(use), use]));
  const replaced = new Set(ofSources.map(keyOfUse));
  const withBacklog = (use: TimedResourceUse): TimedResourceUse => {
    const { drainsIn } = network.get(keyOfUse(use)) ?? {};
    return use.excess === 'waits' && drainsIn !== undefined ? { drainsIn, ...use } : use;
  };
  return [...ofNetwork.filter((use) => !replaced.has(keyOfUse(use))), ...ofSources.map(withBacklog)];
}

function usesIn(design: ListedDesign, state: LoadState): TimedResourceUse[] {
  const ofNetwork = networkUsesOf(design, state).map((use) => ({ ...use, when: state.when }));
  return joined(ofNetwork, sourceUsesIn(design, [state]));
}

/** The entries in normal operation, or at the peak load. */
export function usualUsesAt(design: ListedDesign, type: 'normal' | 'peak'): TimedResourceUse[] {
  return usualStatesOf(design).flatMap((state) => (state.when.type === type ? usesIn(design, state) : []));
}

/** All entries outside of scenarios: in normal operation, at the peak load, and during each run. */
export function usualUsesOf(design: ListedDesign): TimedResourceUse[] {
  const [normal, ...others] = usualStatesOf(design);
  if (!normal) return [];
  const uses = usesIn(design, normal);
  return [...uses, ...others.flatMap((state) => usesIn(design, state)), ...batchUsesOf(design, normal, uses)];
}

/** All entries of a scenario, each at its fullest moment. Without a run, the network has the loads that the rules and the sizer read. */
export function scenarioUsesOf(written: ListedDesign, scenario: Scenario): TimedResourceUse[] {
  const design = listedDesignIn(scenario, written);
  const states = scenarioStatesOf(design, scenario);
  const worst = Map.groupBy(worstLoadsOf(design, scenario, 'lasting'), ({ moment }) =>
    states.findLast(({ when }) => when.type === 'scenario' && when.at <= moment),
  );
  const ofNetwork = states.flatMap((state) => {
    const loads = state.runs.length > 0 ? state.resources() : (worst.get(state) ?? []);
    return networkUsesOf(design, state, loads).map((use) => ({ ...use, when: state.when }));
  });
  return joined(fullestUses(ofNetwork), fullestUses(scenarioSourceUsesIn(design, scenario, states)));
}
