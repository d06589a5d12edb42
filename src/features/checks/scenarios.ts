import { disruptionsOf, experimentOf } from '../../analysis/scenarios/experiment.js';
import { see, wholeRule, type Rule, type RuleContext } from '../../catalogue/contracts/rule.js';
import { formatQuantity, property, type Component, type Scenario } from '../../model/index.js';
import { atDailyPeak, sourceRates, visits, type Effect, type Network, type Station } from '../../queueing/network/index.js';
import { withDoubt } from './capacity-doubts.js';
import { capacityText, loadText, capacityFixes, stationName, type Loaded } from './load.js';

export const scenarioRules: readonly Rule[] = [
  wholeRule(
    'scenario/no-effect',
    {
      severity: 'warning',
      solved: true,
      title: 'A fault has no effect',
      doc: 'The fault is not simulated for this component, or names a part that does not exist. The scenario runs as if the line were missing, and the expectations that the fault could affect are not known.',
      sources: [{ text: 'The Arch language: scenarios and expectations', url: 'reference/language.md#scenarios-and-expectations' }],
    },
    (found, { architecture, compiled }) => {
      for (const scenario of architecture.scenarios) {
        for (const event of scenario.events) {
          const outcome = disruptionsOf(event, compiled);
          if (typeof outcome === 'string') found(event.source, `${scenario.name}: ${outcome}`);
        }
      }
    },
  ),
  wholeRule(
    'scenario/overload',
    {
      severity: 'info',
      solved: true,
      title: 'A scenario overloads a component',
      doc: 'The design carries its normal load, but not the load of this scenario. Meanwhile a queue grows, and must be processed afterwards. The rule counts the load and the surges of the scenario, machines that fail or slow down, and clients that DNS redirects; components that scale count with their maximum. The fix sets the number that keeps utilisation at or below 70% meanwhile.',
      sources: [
        {
          text: 'Kleinrock, “Queueing Systems, Volume 1: Theory”, Wiley 1975, chapter 3: a queue has a steady state only while less is offered than its servers can do',
        },
      ],
      fixable: true,
      safe: false,
    },
    (found, context) => {
      for (const scenario of context.architecture.scenarios) {
        const reported = new Set<string>();
        for (const { loaded, moment, allReplicas } of overloads(scenario, context)) {
          const { component, station, rate, load } = loaded;
          if (reported.has(component.id)) continue;
          reported.add(component.id);
          found(
            scenario.nameSource,
            ...withDoubt(
              loaded,
              `in ${scenario.name}${moment === 0 ? '' : `, from ${formatQuantity(moment, 'duration')} on`}, ${stationName(loaded)} gets ${formatQuantity(rate, 'rate')} and can serve ${formatQuantity(rate / load, 'rate')} with ${capacityText(loaded)}: ${loadText(load)} its capacity`,
              property(component, 'scaling') === undefined
                ? capacityFixes({ ...loaded, station: { ...station, replicas: allReplicas } }, context.architecture)
                : [],
              context,
            ),
            see(component, `${component.name} is overloaded`),
          );
        }
      }
    },
  ),
  wholeRule(
    'scenario/nothing-happens',
    {
      severity: 'info',
      title: 'A scenario changes nothing',
      doc: 'A scenario without events and without `load` repeats the results of the design without it.',
      sources: [{ text: 'The Arch language: scenarios and expectations', url: 'reference/language.md#scenarios-and-expectations' }],
    },
    (found, { architecture }) => {
      for (const scenario of architecture.scenarios) {
        if (scenario.events.length > 0 || scenario.load.some(({ factor }) => factor !== 1)) continue;
        found(scenario.nameSource, `${scenario.name} has no events and does not change the load`);
      }
    },
  ),
];

interface Overload {
  readonly loaded: Loaded;
  /** Start of the overload, in seconds after the start of the scenario. */
  readonly moment: number;
  /** Number of machines, including failed ones. */
  readonly allReplicas: number;
}

/**
 * Stations that a scenario overloads, checked at each moment at which an event begins. Stations that are overloaded without the scenario
 * are left out.
 */
function overloads(scenario: Scenario, context: RuleContext): Overload[] {
  const { compiled } = context;
  const { network } = compiled;
  if (network.sources.every(({ load }) => load.type === 'closed')) return [];
  const { experiment } = experimentOf(scenario, compiled);
  const plain = context.offered().stations;
  const base = sourceRates(network, atDailyPeak(network, experiment));
  const found: Overload[] = [];
  for (const moment of new Set([0, ...experiment.disruptions.map(({ at }) => at)])) {
    const effects = experiment.disruptions
      .filter(({ at, duration }) => at <= moment && (duration === null || moment < at + duration))
      .flatMap((disruption) => disruption.effects);
    if (effects.length === 0 && scenario.load.every(({ factor }) => factor <= 1)) continue;
    const changed = changesOf(effects, network);
    const rates = base.map((rate, source) => rate * (changed.surge.get(source) ?? 1));
    const { stations } = visits(network, rates, (store) => context.hitRatio(store), changed.shifted);
    network.stations.forEach((station, index) => {
      const component = context.component(station.owner);
      const demand = stations[index];
      const now = plain[index];
      if (!component || !demand || !now || property(component, 'managed') === true) return;
      const allReplicas = maxReplicas(component, station);
      const replicas = allReplicas - (changed.down.get(index) ?? 0);
      // A station without machines is unavailable, not overloaded.
      if (replicas <= 0 || now.work >= allReplicas * station.servers) return;
      const slow = changed.slow.get(index) ?? 1;
      const load = (demand.work * slow) / (replicas * station.servers);
      if (load >= 1) found.push({ loaded: { component, station: { ...station, replicas }, rate: demand.rate, load }, moment, allReplicas });
    });
  }
  return found;
}

/** Maximum number of machines of a station after scaling. */
function maxReplicas(component: Component, { replicas }: Station): number {
  const scaling = property(component, 'scaling');
  if (typeof scaling !== 'object' || !('max' in scaling)) return scaling === undefined ? replicas : Infinity;
  return Math.max(replicas, Number(scaling.max));
}

interface Changes {
  /** Number of failed machines by station. Infinity when all failed. */
  readonly down: ReadonlyMap<number, number>;
  /** Factors of service times by station, and of rates by source. */
  readonly slow: ReadonlyMap<number, number>;
  readonly surge: ReadonlyMap<number, number>;
  /** Probabilities of each traffic split, by its index. */
  readonly shifted: ReadonlyMap<number, readonly number[]>;
}

function changesOf(effects: readonly Effect[], network: Network): Changes {
  const failed = new Map<number, Set<number>>();
  const [slow, surge] = [new Map<number, number>(), new Map<number, number>()];
  const shifted = new Map<number, readonly number[]>();
  for (const each of effects) {
    if (each.effect === 'slow') slow.set(each.station, (slow.get(each.station) ?? 1) * slowdownOf(each, network));
    else if (each.effect === 'surge') surge.set(each.source, (surge.get(each.source) ?? 1) * each.factor);
    else if (each.effect === 'shift') shifted.set(each.split, each.from);
    else if (each.effect === 'down' || each.effect === 'away') {
      const own = failed.get(each.station) ?? new Set();
      for (const replica of each.replicas ?? [Infinity]) own.add(replica);
      failed.set(each.station, own);
    }
  }
  const down = new Map([...failed].map(([station, own]) => [station, own.has(Infinity) ? Infinity : own.size]));
  return { down, slow, surge, shifted };
}

/** Factor on the load of a station. The others relieve a slow replica when they share its queue, or when a router looks at their load. */
function slowdownOf({ station, replicas, factor }: Extract<Effect, { effect: 'slow' }>, { stations, routers }: Network): number {
  const { replicas: all = 1, queueing } = stations[station] ?? {};
  const isRelieved = queueing === 'central' || routers.some((router) => router.station === station && router.policy.startsWith('least'));
  return replicas && isRelieved ? all / (all - replicas.length + replicas.length / factor) : factor;
}
