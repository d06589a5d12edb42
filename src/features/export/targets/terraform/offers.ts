import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, OfferedPlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { variableName } from '../../programs/application/contract.js';
import { hasFirstStep, outputFields } from '../aws-parts/connections/outputs.js';
import { GROUP, KEY, LOGINS } from '../../programs/application/connection-fields.js';
import { connectionName } from './connections.js';
import { instancesAddress, shardsAddress } from './database-addresses.js';
import { forwarderOf } from './edge.js';
import { call, expression, forEach, list, object, ref, template, type Expression } from './syntax/hcl.js';
import { environmentOf, isSharded, secretsOf } from './links.js';
import { arnsOf } from './managed-links.js';
import type { Scope } from './scope.js';
import { keyArn } from './security.js';
import { printFirstStep } from './system.js';

/** One output for each component with users beyond the border. Terraform orders single outputs, so two modules can take each other's. */
export function printOffers(scope: Scope, region: RegionPlan): void {
  const early: [string, Expression][] = [];
  const before: Expression[] = [];
  for (const offer of region.offered ?? []) {
    const { as, plan } = offer.resource;
    const { key, component, variablePrefix } = plan.origin;
    const caller = as === 'managed' ? { calls: [], uses: [{ key, actions: [] }] } : { calls: [{ on: as, key }], uses: [] };
    const others: Readonly<Record<string, Expression>> = {
      [GROUP]: ref(`aws_security_group.${key}.id`),
      [KEY]: keyArn(scope, region, 'data'),
      ...(as === 'database' && { [LOGINS]: resourceIds(plan) }),
      file_system_id: ref(`aws_efs_file_system.${key}.id`),
      access_point_id: ref(`aws_efs_access_point.${key}.id`),
      access_point_arn: ref(`aws_efs_access_point.${key}.arn`),
    };
    const found = (value: Expression | string | undefined): Expression => {
      if (value === undefined) throw new Error(`the output of ${key} lacks a value`);
      return expression(value);
    };
    const fields = outputFields(region, offer.resource, {
      variable: (end) => found(environmentOf(region, caller).find(({ name }) => name === variableName(variablePrefix, end))?.value),
      secret: (index) => found(secretsOf(scope, region, caller)[index]?.arn),
      arn: (index, end) => withoutEnd(found(as === 'managed' ? arnsOf(region, plan)[index] : undefined), end),
      targetGroup: (target) => ref(`aws_lb_target_group.${target.key}.arn`),
      other: (field) => found(others[field]),
    });
    scope.output(
      connectionName(key),
      `The way to ${component}, for components outside this module.`,
      object(fields),
      readyAfter(region, offer),
    );
    // A function has the inputs in its variables, so it cannot exist before them.
    if (as !== 'managed' || plan.is !== 'function') early.push([connectionName(key), object(fields)]);
    if (as !== 'service') before.push(...readyAfter(region, offer));
  }
  if (hasFirstStep(scope.plan)) printFirstStep(scope, region, object(early), before);
}

/** Tasks resolve only the services that exist when they are deployed. ECS needs a target group with a listener, and a mount target. */
function readyAfter({ balancers }: RegionPlan, { resource: { as, plan }, startsFirst }: OfferedPlan): Expression[] {
  if (as === 'balancer')
    return plan.targets.map((target) => forwarderOf(balancers.find(({ targets }) => targets.includes(target)) ?? plan, target));
  if (as === 'managed' && plan.is === 'files') return [ref(`aws_efs_mount_target.${plan.origin.key}`)];
  return startsFirst ? [ref(`aws_ecs_service.${plan.origin.key}`)] : [];
}

function withoutEnd(arn: Expression, end: string): Expression {
  if (end === '') return arn;
  if (arn.is !== 'template' || arn.parts.at(-1) !== end) return call('trimsuffix', arn, end);
  const [first = '', ...rest] = arn.parts.slice(0, -1);
  return rest.length === 0 ? expression(first) : template(first, ...rest);
}

function resourceIds(database: DatabasePlan): Expression {
  const id = isAurora(database) ? 'cluster_resource_id' : 'resource_id';
  const each = (instances: string): Expression => forEach(['instance'], ref(instances), ref(`instance.${id}`));
  const primaries = isSharded(database) ? each(shardsAddress(database)) : list([ref(`${shardsAddress(database)}.${id}`)]);
  return call(
    'join',
    ',',
    primaries,
    ...(database.replicas > 0 && !isAurora(database) ? [each(instancesAddress(database, 'replica'))] : []),
  );
}
