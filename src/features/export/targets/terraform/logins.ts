import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import { LOGINS } from '../../programs/application/connection-fields.js';
import { given } from './connections.js';
import { connectedAt, withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { DatabasePlan, Dependency, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { instancesAddress, shardsAddress } from './database-addresses.js';
import { forEach, list, ref, template, type Expression, call } from './syntax/hcl.js';
import { isSharded } from './links.js';
import { statement } from './policy.js';

/**
 * Lets a caller log in to databases with an IAM token, as the database user with its own name. The operator creates that user and grants its
 * permissions.
 */
export function loginsOf(
  region: RegionPlan,
  { calls, origin }: { readonly calls: readonly Dependency[]; readonly origin: Origin },
): Expression[] {
  const { databases, code } = withConnected(region);
  const called = (database: DatabasePlan): boolean => calls.some(({ on, key }) => on === 'database' && key === database.origin.key);
  const arn = (id: string): Expression =>
    template(`arn:aws:rds-db:${code}:`, ref('data.aws_caller_identity.current.account_id'), ':dbuser:', ref(id), `/${origin.key}`);
  const each = (instances: string, id: string): Expression => forEach(['instance'], ref(instances), arn(`instance.${id}`));
  return databases
    .filter((database) => database.iamAuthentication && called(database))
    .flatMap((database) => {
      const { key } = database.origin;
      if (connectedAt(region, key))
        return [statement(['rds-db:connect'], forEach(['id'], call('split', ',', given(key, LOGINS)), arn('id')))];
      const id = isAurora(database) ? 'cluster_resource_id' : 'resource_id';
      const primary = shardsAddress(database);
      return [
        statement(['rds-db:connect'], isSharded(database) ? each(primary, id) : list([arn(`${primary}.${id}`)])),
        ...(database.replicas > 0 && !isAurora(database)
          ? [statement(['rds-db:connect'], each(instancesAddress(database, 'replica'), id))]
          : []),
      ];
    });
}
