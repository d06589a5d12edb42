import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { instancesAddress } from '../database-addresses.js';
import { stackLabel } from '../database-users.js';
import { ref } from '../syntax/hcl.js';
import { userLabel } from '../links.js';
import { Call, type Calls } from './call.js';
import { at, entriesOf } from './printed.js';
import { secretCopies } from './sql-database.js';

export function callDatabaseUsers(calls: Calls, region: RegionPlan, plan: DatabasePlan): void {
  const { origin, users } = plan;
  if (!users) return;
  const call = new Call(calls, 'database_users', region, origin, '-users');
  const [secret] = users.map((name) => {
    const [label, instance] = [userLabel(origin.key, name), `["${name}"]`];
    call.take(`ephemeral.aws_secretsmanager_random_password.${label}`, '');
    call.take(`aws_secretsmanager_secret_version.${label}`, `user${instance}`, { '': 'secret_arns', secret_id: `secret_arns${instance}` });
    return call.take(`aws_secretsmanager_secret.${label}`, `user${instance}`, { arn: `secret_arns${instance}` });
  });
  const stack = call.take(`aws_cloudformation_stack.${stackLabel(origin.key)}`, 'this', { '': 'stack_id' });
  const parameters = new Map(entriesOf(at(stack, 'parameters')));
  call.name('stack', at(stack, 'name'), `${origin.key}_users`);
  call.pass({
    users,
    template: at(stack, 'template_body'),
    image: parameters.get('Image'),
    client: parameters.get('Client'),
    hosts: parameters.get('Hosts'),
    master_secrets: parameters.get('MasterSecrets'),
    port: plan.port,
    database_name: plan.databaseName,
    security_group_id: parameters.get('DatabaseGroup'),
    secret_copies: secretCopies(secret),
    // The address of a cluster is known before it has an instance.
    after: isAurora(plan) ? [ref(instancesAddress(plan, 'primary'))] : undefined,
  });
}
