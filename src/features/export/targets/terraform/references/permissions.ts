// The entries of the input `permissions`, which modules turn into statements of a policy.
import { streamReadersOf, type StreamReader } from '../../../../../catalogue/aws-plan/stream-leases.js';
import { connectedAt, withConnected } from '../../../../../catalogue/aws-resources/connected.js';
import type { RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { ProgramPlan } from '../../../programs/application/aws-endpoints.js';
import type { Caller } from '../../../programs/application/aws-values.js';
import { connectedCallees, filled, KEY, keyUse, LOGINS, wayTo } from '../../../programs/application/connection-fields.js';
import { apiGrantsOf } from '../../../programs/application/external-services.js';
import type { Root } from '../root/root.js';
import { mapOf, record } from '../syntax/blocks.js';
import { call, forEach, ref, template, type Expression, type Given } from '../syntax/hcl.js';
import { connectedOr, connectionField } from '../variables/connections.js';
import { arnsOf } from './managed.js';
import { keyArn } from './network.js';

export function permission(actions: readonly string[], resources: Given, condition?: Expression): Expression {
  return record({ actions, resources, condition });
}

function equals(key: string, values: readonly Given[]): Expression {
  return record({ StringEquals: mapOf([[key, values]]) });
}

/** The ARNs for permissions on a component that the export only connects to; undefined for a built one. */
export function connectedArns(region: RegionPlan, key: string): (Expression | string)[] | undefined {
  const callee = connectedAt(region, key);
  if (!callee) return undefined;
  return wayTo(callee).arns.map((text) => {
    const [first = '', ...rest] = filled(text, (field) => connectionField(key, field));
    return rest.length === 0 ? first : template(first, ...rest);
  });
}

/** The KMS keys for the secrets of a caller or for the data of its callees. Undefined if that is only the key of the region. */
export function connectedKeys(root: Root, region: RegionPlan, caller: Caller, use: 'secrets' | 'data'): Expression | undefined {
  const others = connectedCallees(region, caller).filter((callee) => keyUse(wayTo(callee)) === use);
  if (others.length === 0) return undefined;
  return call('compact', [keyArn(root, region), ...others.map(({ origin }) => connectionField(origin.key, KEY))]);
}

/** Services whose data is encrypted with the KMS key of the region. Their callers need permission on the key. */
const ENCRYPTED_WITH_REGION_KEY = new Set(['table', 'bucket', 'queue', 'topic', 'stream']);

/** The permissions of a caller on managed services: one for each service, and one for the KMS key. */
export function listGrants(root: Root, region: RegionPlan, caller: Caller): Expression[] {
  const { managed } = withConnected(region);
  const granted = caller.uses.flatMap(({ key, actions }) => {
    const used = managed.find(({ origin }) => origin.key === key);
    return used && actions.length > 0 ? [{ key, used, actions }] : [];
  });
  const jobRoles = granted
    .filter(({ used, actions }) => used.is === 'spark' && actions.includes('emr-serverless:StartJobRun'))
    .map(({ key }) => connectedOr(region, key, 'job_role_arn', root.module(key, 'role.arn')));
  const keys = connectedKeys(root, region, caller, 'data') ?? [keyArn(root, region)];
  return [
    ...granted.map(({ key, used, actions }) => permission(actions, connectedArns(region, key) ?? arnsOf(root, region, used))),
    ...jobRoles.map((role) => permission(['iam:PassRole'], [role], equals('iam:PassedToService', ['emr-serverless.amazonaws.com']))),
    ...(granted.some(({ used }) => ENCRYPTED_WITH_REGION_KEY.has(used.is))
      ? [permission(['kms:Decrypt', 'kms:GenerateDataKey'], keys)]
      : []),
    ...apiGrantsOf(caller).map(({ actions, resources }) => permission(actions, resources)),
  ];
}

/**
 * Lets a caller log in to databases with an IAM token, as the database user with its own name. The operator creates that user. `logins` is the input
 * `database_logins` for built databases, and `permissions` are for connected ones.
 */
export function listLogins(
  root: Root,
  region: RegionPlan,
  { calls, origin }: ProgramPlan,
): { logins: Expression | undefined; permissions: Expression[] } {
  const keys = withConnected(region)
    .databases.filter(({ iamAuthentication }) => iamAuthentication)
    .map((database) => database.origin.key)
    .filter((key) => calls.some((each) => each.on === 'database' && each.key === key));
  const built = keys.filter((key) => !connectedAt(region, key)).map((key) => root.module(key, 'resource_ids'));
  const permissions = keys
    .filter((key) => connectedAt(region, key))
    .map((key) => {
      const arn = template(`arn:aws:rds-db:${region.code}:`, root.account(), ':dbuser:', ref('id'), `/${origin.key}`);
      return permission(['rds-db:connect'], forEach(['id'], call('split', ',', connectionField(key, LOGINS)), arn));
    });
  return { logins: built.length > 1 ? call('concat', ...built) : built[0], permissions };
}

const LEASE_ACTIONS = ['CreateTable', 'DeleteItem', 'DescribeTable', 'GetItem', 'PutItem', 'Query', 'Scan', 'UpdateItem', 'UpdateTable'];
const LEASE_TABLES = ['', '/index/*', '-CoordinatorState', '-WorkerMetricStats'];

/** Lets the Kinesis Client Library keep its tables, publish its metrics, and subscribe to shards. */
export function listLeaseGrants(root: Root, region: RegionPlan, service: ServicePlan): Expression[] {
  const readers = streamReadersOf(region, service);
  if (readers.length === 0) return [];
  const nameOf = ({ nameEnd }: StreamReader): Expression => template(ref('local.name'), nameEnd);
  const arn = (of: string, ...path: readonly (string | Expression)[]): Expression =>
    template(`arn:aws:${of}:${region.code}:`, root.account(), ...path);
  const tables = readers.flatMap((reader) => LEASE_TABLES.map((end) => arn('dynamodb', ':table/', nameOf(reader), end)));
  const consumers = readers
    .filter(({ stream }) => stream.enhancedFanOut)
    .map((reader) => arn('kinesis', ':stream/*/consumer/', nameOf(reader), '*'));
  const actions = LEASE_ACTIONS.map((action) => `dynamodb:${action}`);
  return [
    permission(actions, tables),
    permission(['cloudwatch:PutMetricData'], ['*'], equals('cloudwatch:namespace', readers.map(nameOf))),
    ...(consumers.length > 0 ? [permission(['kinesis:DescribeStreamConsumer', 'kinesis:SubscribeToShard'], consumers)] : []),
  ];
}
