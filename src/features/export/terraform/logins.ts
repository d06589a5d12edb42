import type { DatabasePlan, Dependency, Origin, RegionPlan } from '../../../catalogue/aws-resources/plan.js';
import { forEach, list, ref, template, type Expression } from './hcl.js';
import { isSharded } from './links.js';
import { statement } from './policy.js';

/**
 * Lets a caller log in to databases with an IAM token, as the database user with its own name. The operator creates that user and grants its
 * permissions.
 */
export function loginsOf(
  { databases, code }: RegionPlan,
  { calls, origin }: { readonly calls: readonly Dependency[]; readonly origin: Origin },
): Expression[] {
  const called = (database: DatabasePlan): boolean => calls.some(({ on, key }) => on === 'database' && key === database.origin.key);
  const arn = (instance: string): Expression =>
    template(
      `arn:aws:rds-db:${code}:`,
      ref('data.aws_caller_identity.current.account_id'),
      ':dbuser:',
      ref(`${instance}.resource_id`),
      `/${origin.key}`,
    );
  const each = (instances: string): Expression => forEach(['instance'], ref(instances), arn('instance'));
  return databases
    .filter((database) => database.iamAuthentication && called(database))
    .flatMap((database) => {
      const { key } = database.origin;
      const primary = `aws_db_instance.${key}_primary`;
      return [
        statement(['rds-db:connect'], isSharded(database) ? each(primary) : list([arn(primary)])),
        ...(database.replicas > 0 ? [statement(['rds-db:connect'], each(`aws_db_instance.${key}_replica`))] : []),
      ];
    });
}
