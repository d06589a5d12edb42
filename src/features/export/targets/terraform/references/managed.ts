// The addresses and ARNs of managed services.
import type { FileSystemPlan, FunctionPlan, ManagedPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { Root } from '../root/root.js';
import { call, template, type Expression } from '../syntax/hcl.js';

/** Length limit of the names of backup plans and vaults. */
export const VAULT_LENGTH = 50;

/** The ARN that callers of a function use: that of the function, or of its alias with provisioned concurrency. */
export function functionArn(root: Root, { origin, provisioned }: FunctionPlan): Expression {
  return root.module(origin.key, provisioned > 0 ? 'alias.arn' : 'arn');
}

export function gatewayHost(root: Root, key: string): Expression {
  return call('trimprefix', root.module(key, 'url'), 'https://');
}

/** The access point of a file system. That of the module has the default owner, so one with another owner is in the root. */
export function accessPoint(root: Root, { origin: { key }, fileOwner }: FileSystemPlan, attribute: 'id' | 'arn'): Expression {
  return fileOwner === undefined ? root.module(key, `access_point.${attribute}`) : root.ref(`aws_efs_access_point.${key}`, attribute);
}

/** The output for each variable of `linksOf`, by the end of its name. */
const LINK_OUTPUTS: Readonly<Record<string, string>> = {
  application_id: 'id',
  bucket: 'name',
  client_id: 'client_id',
  cluster_arn: 'arn',
  distribution_id: 'id',
  host: 'host',
  job_role_arn: 'role.arn',
  keyspace: 'name',
  queue_url: 'url',
  reader_host: 'reader_host',
  stream: 'name',
  table: 'name',
  topic_arn: 'arn',
  url: 'url',
  user_pool_id: 'id',
};

/** The value of a variable for the callers of a managed service. */
export function linkValue(root: Root, plan: ManagedPlan, end: string): Expression {
  const output = (name: string): Expression => root.module(keyOfCall(plan), name);
  if (plan.is === 'function') return functionArn(root, plan);
  if (plan.is === 'metrics') return template(output('url'), 'api/v1/remote_write');
  if (plan.is === 'broker') return call('trimprefix', output('url'), 'amqps://');
  if (plan.is === 'kafka' && end === 'address') return output('brokers');
  if (plan.is === 'search' || (plan.is === 'cdn' && end === 'url')) return template('https://', output('host'));
  const name = LINK_OUTPUTS[end];
  if (name === undefined) throw new Error(`no output of ${plan.origin.key} has its ${end}`);
  return output(name);
}

/** The copy of a table or a keyspace is part of the call of the one that it follows. */
export function keyOfCall(plan: ManagedPlan): string {
  return (plan.is === 'table' || plan.is === 'keyspace' ? plan.follows?.key : undefined) ?? plan.origin.key;
}

/** The ARNs for permissions on a managed service. */
export function arnsOf(root: Root, region: RegionPlan, plan: ManagedPlan): readonly Expression[] {
  const output = (name: string): Expression => root.module(keyOfCall(plan), name);
  const arn = output('arn');
  const arnOf = (service: string, code: string, ...path: readonly (string | Expression)[]): Expression =>
    template(`arn:aws:${service}:${code}:`, root.account(), ...path);
  switch (plan.is) {
    case 'table':
      return [plan.follows ? arnOf('dynamodb', region.code, ':table/', output('name')) : arn];
    case 'bucket':
      return [arn, template(arn, '/*')];
    case 'kafka':
      return [arn, ...['topic', 'group'].map((what) => arnOf('kafka', region.code, `:${what}/`, output('name'), '/*'))];
    case 'graph':
      return [arnOf('neptune-db', region.code, ':', output('resource_id'), '/*')];
    case 'keyspace': {
      const other = plan.follows ?? plan.copy;
      const tables = [region, ...(other ? [other] : [])].map(({ code }) =>
        arnOf('cassandra', code, ':/keyspace/', output('name'), '/', '*'),
      );
      // Drivers read nodes and tables from several system keyspaces.
      return [...tables, arnOf('cassandra', region.code, ':/keyspace/system', '*')];
    }
    case 'search':
      return [template(arn, '/*')];
    case 'spark':
      return [arn, template(arn, '/jobruns/*')];
    case 'function':
      return [functionArn(root, plan)];
    case 'gateway':
      return [template(output('execution_arn'), '/*')];
    case 'files':
    case 'queue':
    case 'topic':
    case 'stream':
    case 'broker':
    case 'metrics':
    case 'users':
    case 'cdn':
      return [arn];
    case 'documents':
    case 'backup':
    case 'schedule':
    case 'volume':
    case 'boards':
      return [];
  }
}
