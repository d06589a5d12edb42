// Builds the table that shows the arithmetic behind the sizes of a design, as an engineer would on a whiteboard. Each component gets one
// row with its requests, bytes, storage, fullest resource, machines and cost. The values are those of the peak, or of the surge that has
// decided its size. The draft is the design with the sizer's changes.
import { deploymentOf } from '../../../catalogue/contracts/deployment/index.js';
import { saturationOf, type ResourceType } from '../../../catalogue/contracts/metrics/resource.js';
import { isKind } from '../../../model/index.js';
import { fullestResourceOf } from '../../measure/capacity/bottleneck.js';
import { resourceNeedsOf } from '../../measure/capacity/needs.js';
import { draftContextAtPeak, type RuleContextOf } from './demand.js';
import type { SizingDraft } from './draft.js';
import { defaultTimeNamesOf } from './guessed-times.js';
import { saturationWithoutZone, type ResourceLoad } from './steps.js';
import { bytesAfterOneYear } from './storage-steps.js';
import { demandedRates } from '../../compile/first-try-rates.js';
import { pushTrafficAt } from '../../compile/pushes/route.js';

/** One component at the peak. */
export interface WhiteboardRow {
  readonly component: string;
  /** The scenario whose surge decides its size. Requests, bytes and `limit` are then those of the surge. */
  readonly scenario?: string;
  /** Calls per second that the component gets. */
  readonly requests: number;
  /** Bytes per second of those calls, their answers and the pushes of the component. */
  readonly bytes: number;
  /** Bytes after a year of growth, without replicas. */
  readonly storage: number;
  /** Its fullest resource, on its fullest shard. Null without machines. */
  readonly limit: {
    readonly type: ResourceType;
    /** Arrivals per second. */
    readonly rate: number;
    /** The servers, places or consumers that the arrivals would keep busy. */
    readonly demand: number;
    /** The number of servers, places or consumers. */
    readonly size: number;
    /** The demand divided by the capacity. */
    readonly saturation: number;
    /** The saturation after the loss of a zone. Null for a surge, and when no other machines take over the load. */
    readonly withoutZone: number | null;
  } | null;
  /** With autoscaling, the maximum. */
  readonly machines: {
    readonly count: number;
    /** True when the component has autoscaling. */
    readonly scales: boolean;
    /** The provider's name of the machine type. Null without one, as for a container. */
    readonly type: string | null;
    /** The vCPUs of each machine. Null when they are not known. */
    readonly cores: number | null;
    /** Requests that each one serves at once. */
    readonly slots: number;
    /** The part of `count` that serves nothing before a failover. */
    readonly standbys: number;
  } | null;
  /** Dollars a month. Null without a price. */
  readonly cost: number | null;
  /** The default times on which its machines rest. */
  readonly guesses: readonly string[];
}

export function whiteboardOf(draft: SizingDraft, contextOf: RuleContextOf, deciding: readonly ResourceLoad[] = []): WhiteboardRow[] {
  const { design } = draft;
  const context = draftContextAtPeak(draft, contextOf);
  const needs = Map.groupBy(resourceNeedsOf(context), ({ component }) => component);
  const transfers = Map.groupBy(context.demanded().transfers, ({ to }) => context.compiled.network.owners[to]);
  const callRates = demandedRates(context.compiled, context.demanded());
  return design.components.flatMap((component): WhiteboardRow[] => {
    const { id } = component;
    const sum = (field: 'calls' | 'bytes' | 'responseBytes'): number =>
      (transfers.get(id) ?? []).reduce((total, each) => total + each[field], 0);
    const { cost } = draft.solved().components[id]?.metrics ?? {};
    if (!cost?.value && (sum('calls') === 0 || isKind(component, 'source'))) return [];
    const { machines, machine, scaling, shards, roles } = deploymentOf(design, component);
    const { type, cores, slots } = machine;
    // A CDN answers with its objects, whose size the calls do not have.
    const egress = isKind(component, 'cdn') ? context.results?.components[id]?.metrics.egress?.value : null;
    const usual = machines
      ? fullestResourceOf((needs.get(id) ?? []).filter((need) => need.type !== 'rate limit' && need.rate > 0))
      : undefined;
    const surge = deciding.find((each) => each.component === id && each.scenario !== undefined);
    const stated = needs.get(id)?.find(({ name }) => name === surge?.name)?.rate ?? 0;
    const factor = surge && stated > 0 ? surge.rate / stated : 1;
    const load = surge ?? usual;
    const limit = load && { type: load.type, rate: load.rate, demand: load.demand, size: load.size, saturation: saturationOf(load) };
    return [
      {
        component: id,
        ...(surge?.scenario !== undefined && { scenario: surge.scenario }),
        requests: factor * sum('calls'),
        bytes: factor * (sum('bytes') + (egress ? egress - sum('responseBytes') : 0) + pushTrafficAt(id, design, callRates).bytes),
        storage: bytesAfterOneYear(component, context),
        limit:
          limit && Number.isFinite(limit.saturation)
            ? { ...limit, withoutZone: surge ? null : saturationWithoutZone(load, context) }
            : null,
        machines: machines
          ? { count: scaling?.max ?? machines, scales: scaling !== null, type, cores, slots, standbys: shards * roles.standbys }
          : null,
        cost: cost ? cost.value : 0,
        guesses: machines ? defaultTimeNamesOf(component, design) : [],
      },
    ];
  });
}
