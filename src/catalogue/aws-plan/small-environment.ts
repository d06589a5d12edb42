import { classMemory, SMALL_TYPES } from '../aws-resources/offerings.js';
import type { AlarmPlan, CachePlan, DatabasePlan, Plan, RegionPlan } from '../aws-resources/plan.js';
import { RDS_PRODUCTS } from '../providers/aws/rds-engines.js';

/** True if a small environment would differ from the design: fewer tasks, standbys or replicas, or smaller instances. */
export function canBeSmall({ regions }: Plan): boolean {
  return regions.some(
    ({ services, databases, caches }) =>
      services.some(({ count, scaling, takeOver }) =>
        [count, scaling?.max, takeOver?.count, takeOver?.scaling?.max].some((each) => each !== undefined && each > 1),
      ) ||
      databases.some((each) => each.multiAz || each.replicas > 0 || smallClass(each) !== each.instanceClass) ||
      caches.some((each) => (each.engine === 'valkey' && (each.multiAz || each.replicas > 0)) || smallNode(each) !== each.nodeType),
  );
}

/** Description of the setting `small`, in Terraform and in the CDK. */
export const SMALL =
  'Creates a small test environment: one task per service, small instances for relational databases and caches, no standbys and no read replicas.';

/** Expressions of one tool, Terraform or the CDK. */
interface ExpressionBuilder<Code> {
  /** True if the environment is small. */
  readonly small: Code;
  choice(when: Code, then: Code | number, otherwise: Code | number): Code;
  least(one: Code | number, other: Code | number): Code;
}

/** The number of tasks: `count`, or `grown` when the region takes over; at most one in a small environment. */
export function taskCount<Code>(build: ExpressionBuilder<Code>, takesOver: Code, count: number, grown: number | null): Code | number {
  const designed = grown === null ? count : build.choice(takesOver, grown, count);
  const largest = Math.max(count, grown ?? 0);
  if (largest <= 1) return designed;
  const small = build.choice(build.small, 1, largest);
  return grown === null ? small : build.least(designed, small);
}

/** Burstable instances. They are small already. */
const BURSTABLE = /^(?:db|cache)\.t\d/;

/** The instance class of a relational database in a small environment. The editions of SQL Server with an included license have no class as small. */
export function smallClass({ engine, instanceClass, smallType = SMALL_TYPES.database }: DatabasePlan): string {
  return BURSTABLE.test(instanceClass) || RDS_PRODUCTS[engine].isLicensed ? instanceClass : smallType;
}

/** The node type of a cache in a small environment. A global datastore has no burstable nodes. */
export function smallNode({ nodeType, follows, copy, smallType = SMALL_TYPES.cache }: CachePlan): string {
  return BURSTABLE.test(nodeType) || follows || copy ? nodeType : smallType;
}

/** The threshold of an alarm in a small environment. The alarm on free memory depends on the memory of the instance. */
export function smallThreshold({ databases }: RegionPlan, { reading, watches, threshold }: AlarmPlan): number {
  const database = databases.find(({ origin }) => origin.key === watches);
  if (!database || reading.is !== 'metric' || reading.name !== 'FreeableMemory') return threshold;
  const [designed, small] = [classMemory(database.instanceClass), classMemory(smallClass(database))];
  return designed === null || small === null ? threshold : Number(((threshold * small) / designed).toPrecision(6));
}
