// The repairs by their cause and their approach, in the order in which they are tried. Sizes are not among them.
import { alertLevers } from './alerts.js';
import { evenLoadLevers, capacityWeightLevers } from './balance.js';
import { cacheAsideLevers, largerCacheLevers, staleAnswerLevers, stampedeLockLevers } from './caches.js';
import {
  asynchronousCallLevers,
  batchingLevers,
  hedgingLevers,
  longerBackoffLevers,
  functionTimeoutLevers,
  longerTimeoutLevers,
  moreRetriesLevers,
  optionalCallLevers,
  redispatchLevers,
  retryAfterTimeoutLevers,
  shorterBackoffLevers,
  deadlineTimeoutLevers,
} from './calls.js';
import {
  deadLetterLevers,
  durabilityLevers,
  laterRedeliveryLevers,
  logLimitLevers,
  moreDeliveriesLevers,
  readCapacityLevers,
  redeliveryBackoffLevers,
  requeueLevers,
  backlogSpaceLevers,
  slowerRedeliveryLevers,
  soonerDeadLetterLevers,
  soonerRedeliveryLevers,
  staticMembershipLevers,
  wholeJobTimeoutLevers,
} from './data.js';
import { earlyReleaseLevers } from './early-release.js';
import {
  automaticPromotionLevers,
  fasterFailoverLevers,
  fasterHealthCheckLevers,
  dnsFailoverLevers,
  leastConnectionsLevers,
  replicaReadLevers,
  warmerStandbyLevers,
} from './failovers.js';
import { fallbackLevers, queueInFrontLevers, timeoutWithFallbackLevers } from './fallbacks.js';
import { clientLimitLevers, heavyFlowLimitLevers } from './heavy-flows.js';
import {
  callLimitLevers,
  fairSchedulingLevers,
  fewerConnectionsLevers,
  fewerRetriesLevers,
  isolationLevers,
  missLimitLevers,
  poolByProviderLevers,
  poolBySourceLevers,
  queueLimitLevers,
  loadSheddingLevers,
} from './limits.js';
import { FIX_APPROACHES, withApproach, type FixApproach, type FixLever } from './candidate-edit.js';
import { parallelCallLevers } from './parallel.js';
import { nearerPlacementLevers } from './placement.js';
import {
  autoscalingLevers,
  canaryLevers,
  tolerantHealthCheckLevers,
  tolerantProbeLevers,
  gentlerRolloutLevers,
  independentStartLevers,
  moreMemoryLevers,
  overlappingRolloutLevers,
  scalingSignalLevers,
  threadsWithinMemoryLevers,
} from './processes.js';
import { recordProtectionLevers } from './record-protections.js';
import { throttledScheduleLevers, scheduleTimeoutLevers } from './schedules.js';
import { flowSeparationLevers, queueSeparationLevers, sourceSeparationLevers } from './separation.js';
import {
  cancellationLevers,
  onDemandCapacityLevers,
  fewerInvocationsLevers,
  higherCapacityLevers,
  higherLimitLevers,
  staleOnErrorLevers,
  warmInstanceLevers,
  weakerConsistencyLevers,
} from './settings.js';
import { joinedEdit, type FixContext } from './fix-context.js';
import { standbyRegionLevers } from './regions.js';

type Repair = (site: FixContext) => FixLever[];
type Repairs = Partial<Record<FixApproach, readonly Repair[]>>;

function atSource(repair: Repair): Repair {
  return (site) => repair({ ...site, component: site.source });
}

/** The preferred form of one repair together with each form of others. */
function both(first: Repair, ...others: Repair[]): Repair {
  return (site) => {
    const [one] = first(site).flatMap(({ options }) => options);
    if (!one) return [];
    return others
      .flatMap((repair) => repair(site))
      .map((lever) => ({ ...lever, options: lever.options.map((each) => joinedEdit([one, each])) }));
  };
}

const lastResort = both(fewerRetriesLevers, queueLimitLevers);
/** The first two are one for the callers and one for the callee, which may belong to another team. */
const COLLAPSE = [fewerRetriesLevers, loadSheddingLevers, isolationLevers, cancellationLevers, lastResort];

const CATALOGUE = {
  'retry-storm': { protect: COLLAPSE },
  'no-recovery': { protect: COLLAPSE },
  'health-check-cascade': { protect: [tolerantHealthCheckLevers, ...COLLAPSE] },
  'out-of-memory': {
    protect: [isolationLevers, loadSheddingLevers, atSource(fewerRetriesLevers), fewerRetriesLevers],
    buy: [moreMemoryLevers],
    shed: [lastResort],
  },
  'full-memory': { protect: [threadsWithinMemoryLevers] },
  'liveness-restarts': {
    protect: [
      tolerantProbeLevers,
      both(tolerantProbeLevers, atSource(fewerRetriesLevers), fewerRetriesLevers, isolationLevers),
      atSource(fewerRetriesLevers),
      fewerRetriesLevers,
    ],
    shed: [loadSheddingLevers],
  },
  'startup-dependency': { protect: [independentStartLevers] },
  'bad-release': { protect: [canaryLevers] },
  release: { protect: [gentlerRolloutLevers, overlappingRolloutLevers] },
  rebalances: { tune: [staticMembershipLevers] },
  'cold-cache': {
    protect: [stampedeLockLevers, fewerRetriesLevers],
    isolate: [atSource(flowSeparationLevers)],
    shed: [loadSheddingLevers, missLimitLevers, callLimitLevers, lastResort],
  },
  'evicted-entries': { buy: [largerCacheLevers] },
  stampede: { protect: [stampedeLockLevers] },
  starvation: { protect: [poolByProviderLevers] },
  'held-pool': { protect: [earlyReleaseLevers] },
  spread: {
    protect: [
      poolBySourceLevers,
      isolationLevers,
      both(requeueLevers, poolBySourceLevers, isolationLevers),
      earlyReleaseLevers,
      atSource(fewerRetriesLevers),
    ],
    isolate: [flowSeparationLevers],
    shed: [atSource(loadSheddingLevers)],
  },
  'noisy-client': {
    protect: [clientLimitLevers, fairSchedulingLevers, heavyFlowLimitLevers],
    isolate: [flowSeparationLevers, queueSeparationLevers],
  },
  burst: { protect: [fewerInvocationsLevers], tune: [throttledScheduleLevers, scheduleTimeoutLevers], isolate: [flowSeparationLevers] },
  'full-queue': { buy: [backlogSpaceLevers] },
  'lost-read-replicas': { tune: [readCapacityLevers] },
  'full-disk': { protect: [logLimitLevers] },
  'data-loss': { protect: [durabilityLevers] },
  'old-copy': { protect: [warmerStandbyLevers, durabilityLevers] },
  'no-alert': { protect: [alertLevers] },
  backlog: { protect: [scalingSignalLevers], isolate: [sourceSeparationLevers], shed: [loadSheddingLevers] },
  'scaling-limit': { protect: [fewerConnectionsLevers, fewerInvocationsLevers, scalingSignalLevers] },
  'no-reserve': {},
  'peak-overload': {},
  'wrong-data': { protect: [recordProtectionLevers] },
  surge: { protect: [autoscalingLevers, onDemandCapacityLevers, fewerInvocationsLevers] },
  // Capacity for the surge of another flow follows a limit on that flow.
  'foreign-surge': { protect: [fewerInvocationsLevers], buy: [autoscalingLevers, onDemandCapacityLevers] },
  'stated-limit': { tune: [higherLimitLevers, evenLoadLevers], buy: [higherCapacityLevers] },
  'cold-start': { buy: [warmInstanceLevers] },
  overload: {
    protect: [fewerRetriesLevers, capacityWeightLevers],
    tune: [scalingSignalLevers, batchingLevers, replicaReadLevers],
    buy: [cacheAsideLevers, flowSeparationLevers, queueInFrontLevers],
  },
  'excess-load': { tune: [tolerantHealthCheckLevers], shed: [loadSheddingLevers, isolationLevers, lastResort] },
  outage: {
    protect: [
      longerBackoffLevers,
      staleOnErrorLevers,
      staleAnswerLevers,
      fallbackLevers,
      timeoutWithFallbackLevers,
      optionalCallLevers,
      queueInFrontLevers,
    ],
  },
  'lost-replica': { protect: [fasterHealthCheckLevers, redispatchLevers, moreRetriesLevers, retryAfterTimeoutLevers] },
  'lost-primary': {
    tune: [fasterFailoverLevers, replicaReadLevers, weakerConsistencyLevers],
    buy: [fallbackLevers, timeoutWithFallbackLevers],
  },
  'lost-target': { tune: [dnsFailoverLevers] },
  'lost-region': { tune: [dnsFailoverLevers, automaticPromotionLevers], buy: [warmerStandbyLevers, standbyRegionLevers] },
  'lost-consumer': { tune: [soonerRedeliveryLevers] },
  'failing-consumer': { protect: [deadLetterLevers] },
  'repeated-deliveries': { protect: [slowerRedeliveryLevers] },
  'spent-deliveries': { tune: [moreDeliveriesLevers] },
  'early-redelivery': { tune: [laterRedeliveryLevers] },
  'long-job': { tune: [wholeJobTimeoutLevers] },
  'late-redelivery': { tune: [redeliveryBackoffLevers] },
  'poison-message': { protect: [soonerDeadLetterLevers] },
  'failing-calls': { protect: [moreRetriesLevers, fallbackLevers, optionalCallLevers] },
  'slow-replica': { protect: [leastConnectionsLevers, fasterHealthCheckLevers, hedgingLevers, redispatchLevers, retryAfterTimeoutLevers] },
  'slow-dependency': { protect: [timeoutWithFallbackLevers, optionalCallLevers, queueInFrontLevers], shed: [deadlineTimeoutLevers] },
  'slow-calls': { tune: [fewerRetriesLevers, shorterBackoffLevers, hedgingLevers], buy: [cacheAsideLevers], shed: [deadlineTimeoutLevers] },
  'early-timeout': { tune: [longerTimeoutLevers, functionTimeoutLevers] },
  // A retry against a timeout or a limit pays with more work for a setting that is too low.
  'limited-calls': { buy: [moreRetriesLevers, fallbackLevers, optionalCallLevers] },
  'awaited-work': { tune: [asynchronousCallLevers] },
  'long-path': { tune: [parallelCallLevers, nearerPlacementLevers] },
  'paid-calls': { buy: [cacheAsideLevers] },
} satisfies Record<string, Repairs>;

export type FixableCause = keyof typeof CATALOGUE;

/** The repairs that apply, each once. The first cause that has a repair decides its approach. */
export function leversForCauses(causes: readonly (readonly [FixableCause, FixContext])[]): FixLever[] {
  const leversAt = (repairs: Repairs, site: FixContext): FixLever[] =>
    FIX_APPROACHES.flatMap((approach) => withApproach(approach, repairs[approach]?.flatMap((repair) => repair(site)) ?? []));
  return distinctLevers(causes.flatMap(([cause, site]) => leversAt(CATALOGUE[cause], site)));
}

/** The first of the levers with equal edits, without those that have none. */
export function distinctLevers(levers: readonly FixLever[]): FixLever[] {
  const usable = levers.filter(({ options }) => options.length > 0);
  const same = Map.groupBy(usable, ({ options }) => JSON.stringify(options.map(({ changes }) => changes)));
  return [...same.values()].flatMap((each) => each.slice(0, 1));
}
