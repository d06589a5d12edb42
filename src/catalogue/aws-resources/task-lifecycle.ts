// The settings of ECS for `startup`, `liveness` and `rollout`.
import type { Process } from '../plan-parts/process.js';
import { withConnected } from './connected.js';
import type { RegionPlan, ServicePlan, TargetHealth } from './plan.js';

/** The health check of a container, in seconds. */
export type TaskHealth = Readonly<Record<'interval' | 'timeout' | 'retries' | 'startPeriod', number>>;

export interface Lifecycle {
  /** Seconds after a start in which ECS ignores failed health checks. */
  readonly grace: number | null;
  /** Null for a container without a health check of its own. */
  readonly health: TaskHealth | null;
  /** Null for the default of ECS, which starts all new tasks at once. */
  readonly maximumPercent: number | null;
  /** Seconds of a deployment, by our estimate. Null when the design states neither a start nor a batch. */
  readonly deployment: number | null;
}

/** The defaults of ECS, after a start period of one minute (docs.aws.amazon.com/AmazonECS/latest/APIReference/API_HealthCheck.html). */
export const TASK_HEALTH: TaskHealth = { interval: 30, timeout: 5, retries: 3, startPeriod: 60 };
const LEAST = { interval: 5, timeout: 2 };
const MOST: TaskHealth = { interval: 300, timeout: 60, retries: 10, startPeriod: 300 };

/** Seconds that a start may take beyond `startup`, and in which ECS places a task and pulls its image. Our estimates. */
const MARGIN = 60;
const PLACEMENT = 60;

/** Seconds after which a task without any health check counts as healthy (API of ECS, `minimumHealthyPercent`). */
export const UNCHECKED_START = 40;
export const DEFAULT_MAXIMUM_PERCENT = 200;

export function lifecycleOf(region: RegionPlan, service: ServicePlan): Lifecycle {
  const { startup, liveness, rollout } = service.process ?? {};
  const targets = targetsOf(region, service);
  const ready = Math.ceil(startup ?? 0) + MARGIN;
  const hasHealth = liveness !== undefined || isCalledOnlyByName(region, service);
  // A target that has failed its checks during the start needs several successes.
  const admitted = ready + Math.max(0, ...targets.map(({ health }) => health.healthy * health.interval));
  const needsGrace = targets.length > 0 || (hasHealth && ready > MOST.startPeriod);
  const maximumPercent = rollout?.batch === undefined ? null : maximumPercentOf(service, rollout.batch);
  const rounds = Math.max(1, ...countsOf(service).map((count) => Math.ceil(count / batchOf(count, maximumPercent))));
  const stop = service.stopTimeout + Math.max(0, ...targets.map(({ drain }) => drain));
  const grace = startup === undefined ? service.grace : Math.max(service.grace ?? 0, admitted);
  return {
    grace: needsGrace ? grace : null,
    health: hasHealth ? { ...(liveness ? probeOf(liveness) : TASK_HEALTH), startPeriod: Math.min(MOST.startPeriod, ready) } : null,
    maximumPercent,
    deployment: (startup ?? maximumPercent) === null ? null : rounds * (PLACEMENT + admitted + stop),
  };
}

/** True if other services call it by name, and no load balancer checks it. */
export function isCalledOnlyByName(region: RegionPlan, service: ServicePlan): boolean {
  return service.discoverable && targetsOf(region, service).length === 0;
}

/** The target groups of a service, with the ids of their load balancers. */
export function targetsOf(region: RegionPlan, { origin }: ServicePlan): { balancer: string; health: TargetHealth; drain: number }[] {
  return withConnected(region).balancers.flatMap(({ origin: { component }, targets }) =>
    targets.flatMap(({ service, health, drain }) => (service === origin.key ? { balancer: component, health, drain } : [])),
  );
}

/** A longer interval makes up for failures beyond the limit, so that a task is not killed sooner than designed. */
function probeOf({ interval, failures, timeout }: NonNullable<Process['liveness']>): Omit<TaskHealth, 'startPeriod'> {
  const retries = Math.min(MOST.retries, failures);
  const wait = Math.min(MOST.timeout, Math.max(LEAST.timeout, Math.ceil(timeout)));
  // The CDK rejects an interval below the timeout.
  const period = Math.max(LEAST.interval, wait, Math.ceil((interval * failures) / retries));
  return { interval: Math.min(MOST.interval, period), timeout: wait, retries };
}

function countsOf({ count, scaling, takeOver }: ServicePlan): number[] {
  const ranges = [scaling, takeOver?.scaling].flatMap((range) => (range ? [Math.max(1, range.min), range.max] : []));
  return [count, takeOver?.count ?? 0, ...ranges].filter((each) => each > 0);
}

/** ECS rounds down, and a deployment never ends unless the smallest service has room for one more task. */
function maximumPercentOf(service: ServicePlan, batch: number): number | null {
  const designed = Math.max(1, service.count, service.takeOver?.count ?? 0);
  const percent = 100 + Math.ceil(Math.max((100 * batch) / designed, 100 / Math.min(...countsOf(service))));
  return percent < DEFAULT_MAXIMUM_PERCENT ? percent : null;
}

/** The number of tasks that a deployment replaces at a time. */
export function batchOf(count: number, maximumPercent: number | null): number {
  return Math.max(1, Math.floor((count * (maximumPercent ?? DEFAULT_MAXIMUM_PERCENT)) / 100) - count);
}
