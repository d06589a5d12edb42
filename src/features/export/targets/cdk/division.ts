import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import { sum } from '../../../../base/index.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { AlarmPlan, DatabasePlan, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { securityGroupMembers } from '../../../../catalogue/aws-plan/security-group-members.js';
import { functionsOf, isReader, storesOf } from './managed.js';
import type { Division } from './scope.js';

/** Quantities that CloudFormation limits for each stack. */
interface Size {
  readonly resources: number;
  readonly outputs: number;
}

/** CloudFormation limits for one stack (docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/cloudformation-limits.html). */
const LIMITS: Size = { resources: 500, outputs: 200 };
/** Limits for new components, which go to another stack above them. The rest is reserved for changes to existing components. */
const LIMITS_FOR_NEW: Size = { resources: 450, outputs: 170 };

/**
 * Resources of each component. A service has 7: the service, its task definition, two roles with their policies, and its log group. Functions have about as
 * many, load balancers more.
 */
const PER_COMPONENT = { service: 7, scaling: 2, signals: 2, function: 7, balancer: 9 };
/** Resources that exist once: the cluster, SNS topics and log buckets. */
const SHARED_APP_RESOURCES = 20;
/** Subnets, routes and NAT gateways of a zone, and its exported subnets. */
const PER_ZONE: Size = { resources: 14, outputs: 3 };
/** Shared resources: keys, roles and logs of a network; subnet groups, roles, logs and cross-region references of the data stores. */
const SHARED_RESOURCES = { network: { resources: 20, outputs: 12 }, data: { resources: 15, outputs: 0 } };
/** A cache with its token and parameters, and the maximum of any other managed service. */
const PER_STORE = { cache: { resources: 3, outputs: 3 }, managed: { resources: 12, outputs: 5 } };
const EMPTY: Size = { resources: 0, outputs: 0 };

const add = (a: Size, b: Size): Size => ({ resources: a.resources + b.resources, outputs: a.outputs + b.outputs });
const isWithin = (size: Size, limits: Size): boolean => size.resources <= limits.resources && size.outputs <= limits.outputs;

/** Components that can have a nested stack, with their resources in the stack `app`. A component can have several entries. */
function nestable(region: RegionPlan): readonly (readonly [key: string, resources: number])[] {
  const alarms = (alarm: AlarmPlan): number => alarm.parts?.length ?? 1;
  return [
    ...region.services.map(
      ({ origin, scaling }) =>
        [
          origin.key,
          PER_COMPONENT.service + (scaling ? PER_COMPONENT.scaling + (scaling.signals ? PER_COMPONENT.signals : 0) : 0),
        ] as const,
    ),
    ...functionsOf(region).map(({ origin }) => [origin.key, PER_COMPONENT.function] as const),
    ...region.alarms.map((alarm) => [alarm.watches, alarms(alarm)] as const),
  ];
}

/** Number of resources in the stack `app` of a region when some components have nested stacks. */
function appResources(region: RegionPlan, nested: ReadonlySet<string>): number {
  const all = nestable(region);
  const stacks = new Set(all.flatMap(([key]) => (nested.has(key) ? [key] : [])));
  return (
    SHARED_APP_RESOURCES +
    region.balancers.length * PER_COMPONENT.balancer +
    stacks.size +
    sum(all.map(([key, resources]) => (nested.has(key) ? 0 : resources)))
  );
}

/** Each instance exports its address and its resource ID, each shard its secret and its ARN. */
function databaseSize({ engine, shards, replicas, logs }: DatabasePlan): Size {
  const instances = shards.length * (1 + replicas);
  if (isAurora({ engine })) return { resources: 1 + shards.length * (3 + logs.length) + instances, outputs: 5 * shards.length };
  return { resources: 1 + 2 * shards.length + instances * (1 + logs.length), outputs: 2 * shards.length + 2 * instances };
}

/** The network and data stacks of a region, filled one component at a time. */
class Stacks {
  private readonly sizes = new Map<string, Size>();
  private readonly parts = new Map<string, number>();
  private readonly data: ReadonlyMap<string, Size>;
  private readonly groups: ReadonlySet<string>;
  /** Components with common security group rules. A component appears once for each rule. */
  private readonly ruleParties = new Map<string, string[]>();
  /** Number of the last stacks. */
  last = 1;

  constructor(readonly region: RegionPlan) {
    this.data = new Map([
      ...region.caches.map(({ origin }) => [origin.key, PER_STORE.cache] as const),
      ...region.databases.map((database) => [database.origin.key, databaseSize(database)] as const),
      ...storesOf(region).map(({ origin }) => [origin.key, PER_STORE.managed] as const),
    ]);
    this.groups = new Set(securityGroupMembers(region).map(({ key }) => key));
    for (const { from, to } of region.access) {
      if (from.party !== 'component' || to.party !== 'component') continue;
      this.ruleParties.set(from.key, [...(this.ruleParties.get(from.key) ?? []), to.key]);
      this.ruleParties.set(to.key, [...(this.ruleParties.get(to.key) ?? []), from.key]);
    }
  }

  /** Resources that a component adds to the network stack with a number. The later stack of two components has both sides of their rule. */
  private added(key: string, part: number): Size {
    const rules = (this.ruleParties.get(key) ?? []).filter((peer) => (this.parts.get(peer) ?? Infinity) <= part).length;
    const group = this.groups.has(key) ? 1 : 0;
    return { resources: group + 2 * rules, outputs: group };
  }

  private sizeOf(stack: 'network' | 'data', part: number): Size {
    const size = this.sizes.get(`${stack} ${part}`);
    if (size) return size;
    if (stack === 'data') return SHARED_RESOURCES.data;
    const zones = this.region.network.zones.map(() => PER_ZONE);
    return part === 1 ? [SHARED_RESOURCES.network, ...zones].reduce(add) : EMPTY;
  }

  has(key: string): boolean {
    return this.groups.has(key) || this.data.has(key);
  }

  hasRoom(key: string, part: number): boolean {
    return (
      isWithin(add(this.sizeOf('network', part), this.added(key, part)), LIMITS_FOR_NEW) &&
      isWithin(add(this.sizeOf('data', part), this.data.get(key) ?? EMPTY), LIMITS_FOR_NEW)
    );
  }

  put(key: string, part: number): void {
    this.sizes.set(`network ${part}`, add(this.sizeOf('network', part), this.added(key, part)));
    for (const peer of this.ruleParties.get(key) ?? []) {
      const later = this.parts.get(peer) ?? 0;
      if (later > part) this.sizes.set(`network ${later}`, add(this.sizeOf('network', later), { resources: 2, outputs: 0 }));
    }
    this.sizes.set(`data ${part}`, add(this.sizeOf('data', part), this.data.get(key) ?? EMPTY));
    this.parts.set(key, part);
    this.last = Math.max(this.last, part);
  }

  /** Stacks above the CloudFormation limits. */
  aboveLimits(): readonly (readonly [stack: string, size: Size])[] {
    return [...this.sizes].flatMap(([name, size]) => (isWithin(size, LIMITS) ? [] : [[name.split(' ')[0] ?? '', size] as const]));
  }
}

/** A resource of a component in a region. A replica in a standby region goes to the same stack as its original. */
interface Resource {
  readonly key: string;
  readonly original: string;
  readonly region: RegionPlan;
}

/** All resources, in the order of the design. */
function resourcesOf(plan: Plan): Resource[] {
  const keys = new Map(plan.kept.components.map(({ id, key }) => [id, key]));
  const order = new Map(plan.kept.components.map(({ key }, index) => [key, index]));
  const all = plan.regions.flatMap((region) =>
    [region.balancers, region.services, region.caches, region.databases, region.managed]
      .flatMap((each) => each.map(({ origin }) => origin))
      .map(({ key, component }) => ({ key, region, original: keys.get(component.split('@')[0] ?? '') ?? key })),
  );
  return all.sort((a, b) => (order.get(a.original) ?? 0) - (order.get(b.original) ?? 0));
}

/**
 * Divides a plan above the CloudFormation limits into several stacks. Components of an earlier export stay in their stacks. Only new components without
 * room go to further stacks, and stay there.
 */
export function divide(plan: Plan, earlier: PreviousExport): Division {
  const resources = resourcesOf(plan);
  const known = new Map(earlier.components.map((each) => [each.key, each]));
  return { nested: nestedOf(plan, resources, known), parts: partsOf(plan, resources, known) };
}

/** Components of the previous export by key. */
type Earlier = ReadonlyMap<string, PreviousExport['components'][number]>;

function nestedOf(plan: Plan, resources: readonly Resource[], earlier: Earlier): ReadonlySet<string> {
  const full = new Set(plan.regions.filter((region) => appResources(region, new Set()) > LIMITS_FOR_NEW.resources));
  const keys = new Set(plan.regions.flatMap((region) => nestable(region).map(([key]) => key)));
  const candidates = resources.filter(({ key }) => keys.has(key));
  const crowded = new Set(candidates.filter(({ region }) => full.has(region)).map(({ original }) => original));
  const isNested = (original: string): boolean => {
    const previous = earlier.get(original);
    return previous ? previous.apart === true : crowded.has(original);
  };
  return new Set(candidates.filter(({ original }) => isNested(original)).map(({ key }) => key));
}

function partsOf(plan: Plan, resources: readonly Resource[], earlier: Earlier): ReadonlyMap<string, number> {
  const regions = new Map(plan.regions.map((region) => [region, new Stacks(region)]));
  const readers = new Set(plan.regions.flatMap(({ managed }) => managed.filter(isReader).map(({ origin }) => origin.key)));
  const places = new Map<string, { key: string; stacks: Stacks }[]>();
  for (const { key, original, region } of resources) {
    const stacks = regions.get(region);
    if (stacks?.has(key)) places.set(original, [...(places.get(original) ?? []), { key, stacks }]);
  }
  const parts = new Map<string, number>();
  const deadLetterQueues = deadLetterQueuesOf(plan);
  const placed = new Set<string>();
  const put = (original: string, part: number): void => {
    placed.add(original);
    for (const { key, stacks } of places.get(original) ?? []) {
      stacks.put(key, part);
      if (part > 1) parts.set(key, part);
    }
  };
  const added: string[] = [];
  for (const [original, all] of places) {
    if (all.some(({ key }) => readers.has(key))) put(original, 1);
    else if (earlier.has(original)) put(original, earlier.get(original)?.part ?? 1);
    else added.push(original);
  }
  for (const original of added) {
    const all = places.get(original) ?? [];
    const last = Math.max(...all.map(({ stacks }) => stacks.last));
    const deadLetterQueue = deadLetterQueues.get(original);
    // A data stack refers only to those with higher numbers, so a queue cannot have a higher number than its dead-letter queue.
    if (deadLetterQueue !== undefined && placed.has(deadLetterQueue)) put(original, parts.get(deadLetterQueue) ?? 1);
    else put(original, all.every(({ key, stacks }) => stacks.hasRoom(key, last)) ? last : last + 1);
  }
  return parts;
}

/** The dead-letter queue of each queue, where the design has one. */
function deadLetterQueuesOf({ regions }: Plan): ReadonlyMap<string, string> {
  return new Map(
    regions.flatMap(({ managed }) =>
      managed.flatMap((each) =>
        each.is === 'queue' && each.deadLetterQueue !== null ? [[each.origin.key, each.deadLetterQueue] as const] : [],
      ),
    ),
  );
}

/** Adds the division to the state for the next export. */
export function withDivision(kept: PreviousExport, { nested, parts }: Division): PreviousExport {
  return {
    ...kept,
    components: kept.components.map((each) => {
      const part = parts.get(each.key);
      return { ...each, ...(nested.has(each.key) ? { apart: true } : {}), ...(part === undefined ? {} : { part }) };
    }),
  };
}

/** Notes on stacks that are above the limits despite the division, which the CDK rejects, and on dead-letter queues that the stacks cannot refer to. */
export function divisionNotes(plan: Plan, { nested, parts }: Division): PlanNote[] {
  const separateQueues = plan.regions.flatMap(({ managed }) =>
    managed.flatMap((each): PlanNote[] => {
      if (
        each.is !== 'queue' ||
        each.deadLetterQueue === null ||
        (parts.get(each.deadLetterQueue) ?? 1) >= (parts.get(each.origin.key) ?? 1)
      )
        return [];
      const message = 'Its dead letters go to a separate queue, because its stack is deployed before the stack of `dead_letter`.';
      return [{ component: each.origin.component, message }];
    }),
  );
  const aboveLimits = plan.regions.flatMap((region) => {
    const stacks = new Stacks(region);
    for (const { key } of resourcesOf(plan).filter((each) => each.region === region && stacks.has(each.key)))
      stacks.put(key, parts.get(key) ?? 1);
    const application: Size = { resources: appResources(region, nested), outputs: 0 };
    const all = [...(isWithin(application, LIMITS) ? [] : [['application', application] as const]), ...stacks.aboveLimits()];
    return all.map(([stack, size]): PlanNote => {
      const what = size.resources > LIMITS.resources ? 'resources' : 'outputs';
      return {
        component: region.origin?.component ?? plan.name,
        message: `Its ${stack} stack has about ${size[what]} ${what}, and the CloudFormation limit is ${LIMITS[what]}. Divide the stack, or export to Terraform, which has no such limit.`,
      };
    });
  });
  return [...separateQueues, ...aboveLimits];
}
