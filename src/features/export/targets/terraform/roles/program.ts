/** The inputs that services and functions share. */
import type { FunctionPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, object, ref, type Block, type Expression, type Given } from '../syntax/hcl.js';
import type { Call } from './call.js';
import { at, entriesOf, fieldOf, itemsOf, mapOf, record, textOf, type Fields } from './printed.js';

/** `image` is the printed one, which prefers a released image. */
export function takeProgram(
  of: Call,
  { program, zones }: ServicePlan | FunctionPlan,
  logGroup: string,
  image: Expression | undefined,
): Fields {
  of.take(`aws_cloudwatch_log_group.${logGroup}`, 'this', { '*': 'log_group' });
  of.take(`data.aws_ssm_parameter.${of.id}_release`, '');
  of.take(`aws_iam_role_policy.${of.id}_own_secrets`, 'own_secrets[0]');
  const [, first, ...others] = image?.is === 'call' ? image.arguments : [];
  return {
    image: first && others.length > 0 ? call('coalesce', first, ...others) : first,
    release_parameter: of.variable(`${of.id}_release_parameter`),
    command: program.command.length > 0 ? program.command : undefined,
    zones: of.zones(zones),
    own_secrets: of.variable(`${of.id}_secrets`),
  };
}

export function environmentInput(of: Call, variables: readonly (readonly [string, Given])[]): Expression {
  return call('merge', object([...new Map(variables)]), ref(`var.${of.id}_env`));
}

/** The inputs for the statements of a policy. */
export function permissionInputs({ calls }: Call, statements: readonly Expression[]): Fields {
  const databaseOf = (statement: Expression): string | undefined =>
    textOf(fieldOf(statement, 'Action')) === '["rds-db:connect"]'
      ? /(?<=aws_db_instance\.)\w+(?=_(?:primary|replica)\b)|(?<=aws_rds_cluster\.)\w+/.exec(textOf(statement))?.[0]
      : undefined;
  const logins = [...new Set(statements.flatMap((each) => databaseOf(each) ?? []))].map((key) =>
    ref(`module.${calls.labelOf(key)}.resource_ids`),
  );
  return {
    database_logins: logins.length > 1 ? call('concat', ...logins) : logins[0],
    permissions: statements
      .filter((each) => databaseOf(each) === undefined)
      .map((each) =>
        record({
          actions: fieldOf(each, 'Action'),
          resources: fieldOf(each, 'Resource'),
          condition: withLists(fieldOf(each, 'Condition')),
        }),
      ),
  };
}

/** IAM takes one value or a list in a condition, and the type of the input only a list. */
function withLists(of: Expression | undefined): Given | undefined {
  if (of?.is === 'object') return mapOf(entriesOf(of).map(([key, value]) => [key, withLists(value)]));
  return of?.is === 'literal' || of?.is === 'template' ? [of] : of;
}

/** The dependencies of a resource that neither its module nor another input gives it. */
export function otherDependencies(of: Block | undefined): Expression[] {
  return itemsOf(at(of, 'depends_on')).filter(
    (each) => !/^aws_(?:route|vpc_security_group_|iam_role_policy\.|lb_|ecs_cluster_)/.test(textOf(each)),
  );
}
