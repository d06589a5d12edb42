// Writes the resources of the queueing network as entries of the list: processors, disks, pools, locks, consumers, rate limits and sockets.
// The demand is a rate times a time, plus the peak of each active run. The numbers are those that the rules and the sizer read.
import { lazy, sumBy } from '../../../../base/index.js';
import { calculatedValue, figureOf, plus, times, WRITTEN_ORIGIN } from '../../../../catalogue/contracts/capacity/calculation.js';
import type { Calculation, FigureOrigin } from '../../../../catalogue/contracts/capacity/calculation.js';
import { queuedExcessOf } from '../../../../catalogue/contracts/capacity/queued-excess.js';
import type { ExcessEffect, ResourceUse } from '../../../../catalogue/contracts/capacity/resource-use.js';
import { isOverloaded } from '../../../../catalogue/contracts/metrics/resource.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { isKind, property } from '../../../../model/index.js';
import type { Network } from '../../../../queueing/network/index.js';
import { demandedRates } from '../../../compile/first-try-rates.js';
import { demandedAt } from '../../call-rates.js';
import { fullestResourceOf } from '../bottleneck.js';
import type { MeasuredResource } from '../measured-resource.js';
import { placesOfOneReplica } from '../pinned-replica.js';
import { resourceSuppliesOf } from '../supplies.js';
import { withoutPacedByGroups } from '../worst-moment.js';
import type { ActiveRun } from './active-run.js';
import {
  originOfHeldTime,
  originOfOwnTime,
  originOfRate,
  originOfTransferTime,
  withLeastGuessedTimes,
  type OriginOfTime,
} from './figure-origins.js';
import type { ListedDesign, LoadState } from './load-states.js';
import { drainTimeIn } from './drain-time.js';
import { isElastic, networkLimitOf } from './network-limit.js';
import { resourceLabelOf } from './resource-label.js';
import { keyOfPart, pinnedStationOf } from './run-wave.js';
import { isQuotaLimiter } from '../../../../catalogue/contracts/limits/quota-limiters.js';

/** A resource without running machines is unavailable and not overloaded, so it has no entry. */
export function networkUsesOf(design: ListedDesign, state: LoadState, resources = state.resources()): ResourceUse[] {
  const { compiled } = design;
  const { architecture, network } = compiled;
  const rates = lazy(() => demandedRates(compiled, state.steady()));
  const certain = lazy(() => {
    const load = demandedAt(withLeastGuessedTimes(architecture, state.steady().network), state.steady().sources, design.hitRatio);
    return new Map(resourceSuppliesOf(compiled, load).map(({ slot, offered }) => [slot, offered.rate && offered.work / offered.rate]));
  });
  const originOfTime = ({ component, part, type }: MeasuredResource): OriginOfTime => {
    if (part.primitive !== 'station') return originOfHeldTime(component, architecture);
    const owner = componentAt(architecture, component);
    if (owner && type === 'network' && isKind(owner, 'message_queue')) return originOfTransferTime(component, 0, architecture);
    if (owner && type === 'disk' && isKind(owner, 'storage'))
      return originOfTransferTime(component, 1 / Number(property(owner, 'iops') ?? Infinity), architecture);
    return type === 'disk' || type === 'network' ? () => WRITTEN_ORIGIN : originOfOwnTime(component, architecture);
  };
  const own = resources.filter(({ part, component }) => part.primitive !== 'limiter' || !isQuotaLimiter(compiled, component, part.index));
  const distinct = [...Map.groupBy(own, ({ component, name }) => `${component} ${name}`).values()].flatMap(
    (same) => fullestResourceOf(same) ?? [],
  );
  // Functions that share the instances of their account have one entry, that of the first.
  const isShared = ({ type, slot }: MeasuredResource, index: number): boolean => type === 'instances' && distinct[index - 1]?.slot === slot;
  const listed = distinct.filter((each, index) => each.size > 0 && each.capacity > 0 && !isShared(each, index));
  const loaded = listed.map((whole) => {
    const resource = atPinnedReplica(whole, state.runs, network);
    const { component, type, rate, demand, part } = resource;
    const excess = excessEffectOf(resource, network);
    const rateFigure = (): Calculation =>
      figureOf(rate, '1/s', { origin: originOfRate(component, rate, rates()[component] ?? [], architecture), growsWith: 'load' });
    if (type === 'sockets') return { resource, excess, usual: figureOf(demand, '1', { growsWith: 'load' }), ofRuns: [] };
    if (type === 'rate limit') return { resource, excess, usual: rateFigure(), ofRuns: state.runs.map((run) => run.rate(keyOfPart(part))) };
    const originOf = originOfTime(resource);
    const origin = (): FigureOrigin => originOf(demand / rate, () => certain().get(resource.slot) ?? 0);
    const usual = rate > 0 ? times(rateFigure(), figureOf(demand / rate, 's', { origin: origin() })) : figureOf(demand, '1');
    const ofRuns = state.runs.map((run) => run.occupied(keyOfPart(part), excess !== 'fails', originOf));
    return { resource, excess, usual, ofRuns };
  });
  const totals = loaded.map((each) => {
    const demand = plus(...each.ofRuns, each.usual);
    const rate = each.resource.rate + sumBy(state.runs, (run) => calculatedValue(run.rate(keyOfPart(each.resource.part)) ?? plus()));
    return { ...each.resource, rate, demand: calculatedValue(demand), entry: { ...each, demand } };
  });
  // A server with one thread for each of its places is full only when its threads are.
  const isCoveredByThreads = ({ part, capacity }: MeasuredResource): boolean =>
    state.runs.length > 0 &&
    part.primitive === 'station' &&
    totals.some(
      (each) => each.type === 'threads' && each.capacity <= capacity && network.pools?.[each.part.index]?.replicas?.station === part.index,
    );
  return withoutPacedByGroups(totals, design)
    .filter((each) => !isCoveredByThreads(each))
    .flatMap((total): ResourceUse[] => {
      const { resource, excess, demand } = total.entry;
      if (!(total.demand > 0 && total.demand < Infinity) || (isElastic(resource, compiled) && !isOverloaded(total))) return [];
      const { component, type, name } = resource;
      const { limit, share, property: stating } = networkLimitOf(resource, compiled, totals);
      const drainsIn = excess !== 'fails' && isOverloaded(total) ? drainTimeIn(design, state, resource) : undefined;
      return [
        {
          component,
          type,
          name,
          label: resourceLabelOf(resource, network),
          unit: type === 'rate limit' ? '1/s' : '1',
          demand: Math.abs(share - 1) < 1e-9 ? demand : times(demand, figureOf(share, 'ratio', { label: 'at the busiest' })),
          limit,
          excess,
          isModelled: true,
          ...(stating !== undefined && { property: stating }),
          ...(drainsIn !== undefined && { drainsIn }),
        },
      ];
    });
}

/** The part of a resource at the one replica that gets a whole run, with its share of the usual load. The whole for other resources. */
function atPinnedReplica(resource: MeasuredResource, runs: readonly ActiveRun[], network: Network): MeasuredResource {
  const [places] = runs.flatMap((run) => placesOfOneReplica(resource.part, network, pinnedStationOf(network, run.solved.source)) ?? []);
  if (places === undefined) return resource;
  const share = places / resource.capacity;
  return { ...resource, size: places, capacity: places, rate: share * resource.rate, demand: share * resource.demand };
}

function excessEffectOf({ part, type }: MeasuredResource, network: Network): ExcessEffect {
  const { stations, pools, limiters } = network;
  if (type === 'sockets') return 'fails';
  if (type === 'rate limit') return part.primitive === 'limiter' && limiters[part.index]?.delays ? 'waits' : 'fails';
  if (part.primitive === 'pool' && pools?.[part.index]?.waiting === 0) return 'fails';
  const station = part.primitive === 'station' ? stations[part.index] : undefined;
  if (station && type === 'instances' && station.capacity === 0) return 'fails';
  return queuedExcessOf(network);
}
