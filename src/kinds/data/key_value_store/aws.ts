import type { View } from '../../../modelling/behaviour.js';
import {
  cloudKind,
  OPERATIONS_PROPERTIES,
  isWritten,
  type PlannedResource,
  type PlanContext,
} from '../../../clouds/aws/resources/cloud-kind.js';

export const keyValueStoreOnAws = cloudKind<'key_value_store'>({
  kind: 'key_value_store',
  opensNoConnections: 'A managed database',
  exported: ['engine', 'in', 'read_capacity', 'write_capacity', 'backup', 'holds', 'public', 'encryption', 'owner', 'tags'],
  // DynamoDB has no instances: its size is unlimited, and it uses three zones.
  modelOnly: ['cost', 'time', 'concurrency', 'queue', 'zones', 'zone', 'lag', 'fsync', 'key_skew', 'storage', ...OPERATIONS_PROPERTIES],
  external: {
    consistency: 'is chosen by the application with each read (`ConsistentRead`)',
  },
  unsupported: {
    replicas: 'is up to DynamoDB, which has three replicas in three zones',
    partitions: 'is up to DynamoDB, which splits partitions automatically',
    election_timeout: 'is up to DynamoDB',
    instance: 'is not exported: DynamoDB has no instances',
    scaling: 'is not exported: capacity is provisioned by `read_capacity` and `write_capacity`, or billed per request',
  },
  unsupportedValues: {
    engine: ({ engine }) =>
      engine === 'dynamodb'
        ? null
        : `AWS has no managed \`${engine}\`, and containers would lose the disks of its members, so it is not exported. Use \`engine: dynamodb\`, or run it yourself.`,
  },
  plan: planTable,
  describe: (built) => {
    if (built?.as !== 'managed' || built.plan.is !== 'table') return null;
    const { capacity } = built.plan;
    return `DynamoDB table: ${capacity ? `${capacity.read} read and ${capacity.write} write units` : 'on demand'}`;
  },
});

/** Quota of read units, and of write units, for a table in a new account (docs.aws.amazon.com/amazondynamodb/latest/developerguide/ServiceQuotas.html). */
const UNIT_QUOTA = 40_000;

function planTable(view: View<'key_value_store'>, context: PlanContext): PlannedResource {
  const { component } = view;
  if (view.engine !== 'dynamodb') return null;
  if (view.public && isWritten(component, 'public'))
    context.note(component, 'DynamoDB is a public AWS endpoint, and only callers with IAM permissions can use it.');
  if (!view.backup && isWritten(component, 'backup'))
    context.note(
      component,
      'Point-in-time recovery covers the last 35 days although `backup` is `off`, because nothing else can restore lost data.',
    );
  const { read_capacity: read, write_capacity: write } = view;
  const provisioned = read !== undefined || write !== undefined;
  if (provisioned && (read === undefined || write === undefined))
    context.note(component, 'DynamoDB provisions read and write capacity together. The missing one is 5 units.');
  const units = (wanted: number | undefined): number => Math.min(UNIT_QUOTA, Math.max(1, Math.ceil(wanted ?? 5)));
  if (Math.max(read ?? 0, write ?? 0) > UNIT_QUOTA)
    context.note(
      component,
      `The quota of a DynamoDB table is ${UNIT_QUOTA} read units and ${UNIT_QUOTA} write units, unless AWS raises it.`,
    );
  return {
    as: 'managed',
    plan: {
      is: 'table',
      origin: context.originOf(component),
      port: null,
      capacity: provisioned ? { read: units(read), write: units(write) } : null,
      follows: null,
      replicatesTo: [],
    },
  };
}
