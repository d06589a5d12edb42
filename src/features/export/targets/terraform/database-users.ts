// The secret of each program in a database, and the stack that creates their users.
import { hasAccountInputs } from '../../../../catalogue/aws-plan/network-needs.js';
import type { DatabasePlan, Dependency, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { shardOrder } from '../../../../catalogue/plan-parts/shard-order.js';
import { CLIENTS } from '../../programs/database-users/script.js';
import { USERS_TEMPLATE } from '../../programs/database-users/template.js';
import { instancesAddress } from './database-addresses.js';
import { primaryHosts } from './database-hosts.js';
import { ownNetwork, shared } from './existing.js';
import { binary, call, choice, list, object, ref, template, type Expression } from './syntax/hcl.js';
import { isSharded, userLabel } from './links.js';
import { subnetIds } from './network.js';
import type { Scope } from './scope.js';
import { printSecret } from './secret.js';

export function stackLabel(database: string): string {
  return `${database}__users`;
}

/** The stacks that must have created the users of a program before it starts. */
export function listUserStacks({ calls }: { readonly calls: readonly Dependency[] }): Expression[] {
  const databases = new Set(calls.flatMap(({ user }) => user?.database ?? []));
  return [...databases].map((key) => ref(`aws_cloudformation_stack.${stackLabel(key)}`));
}

/** `copiesTo` are the other regions whose programs read the secrets. */
export function printUsers(scope: Scope, region: RegionPlan, database: DatabasePlan, copiesTo: readonly RegionPlan[]): void {
  const { origin, users } = database;
  const client = CLIENTS[database.engine];
  if (!users || !client) return;
  const { key } = origin;
  scope.heading('data.tf', origin, 'Users');
  for (const name of users)
    printSecret(scope, region, origin, { token: false, username: name, each: null, copiesTo, userLabel: userLabel(key, name) });
  const masters = shardOrder(database.shards.length, database.sortedAsText).map((shard) =>
    ref(`aws_secretsmanager_secret.${key}${isSharded(database) ? `["${shard}"]` : ''}.arn`),
  );
  const boundary = ref('var.permissions_boundary');
  const parameters = object([
    ['Image', client.image],
    ['Client', client.command],
    ['Hosts', primaryHosts(database, key)],
    ['Port', database.port],
    ['Database', database.databaseName],
    ['MasterSecrets', joinAll(masters)],
    ['UserNames', users.join(',')],
    ['UserSecrets', joinAll(users.map((name) => ref(`aws_secretsmanager_secret.${userLabel(key, name)}.arn`)))],
    ['SecretsVersion', ref('var.secrets_version')],
    ['Vpc', shared(scope, region, 'vpc_id')],
    ['Subnets', call('join', ',', subnetIds(scope, region, 'private'))],
    ['DatabaseGroup', ref(`aws_security_group.${key}.id`)],
    ['DataKey', shared(scope, region, 'data_key_arn')],
    ['LogsKey', shared(scope, region, 'logs_key_arn')],
    ['LogRetentionDays', ref('var.log_retention_days')],
    ['PermissionsBoundary', hasAccountInputs(scope.plan) ? choice(binary(boundary, '==', null), '', boundary) : ''],
  ]);
  const layer = scope.label(region, 'private');
  const first = [
    ...ownNetwork(region, `aws_route.${layer}`, `aws_route_table_association.${layer}`),
    ref(instancesAddress(database, 'primary')),
    ...users.map((name) => ref(`aws_secretsmanager_secret_version.${userLabel(key, name)}`)),
  ];
  scope.resource(
    'data.tf',
    'aws_cloudformation_stack',
    stackLabel(key),
    [
      ['name', scope.named(`${key}_users`, 128)],
      ['template_body', call('file', template(ref('path.module'), `/${USERS_TEMPLATE}`))],
      ['capabilities', ['CAPABILITY_IAM']],
      null,
      ['parameters', parameters],
      ['tags', scope.tags(origin)],
      ['depends_on', list(first, true)],
    ],
    region,
  );
}

function joinAll(values: readonly Expression[]): Expression {
  const [first] = values;
  return first && values.length === 1 ? first : call('join', ',', list(values));
}
