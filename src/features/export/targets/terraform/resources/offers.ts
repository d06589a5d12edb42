// The outputs for the components that have users beyond the border of the export.
import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, OfferedPlan, RegionPlan, RegionResource } from '../../../../../catalogue/aws-resources/plan.js';
import { listSecrets } from '../../../programs/application/aws-secrets.js';
import { isSharded, type Value } from '../../../programs/application/aws-values.js';
import { listAddresses } from '../../../programs/application/aws-variables.js';
import { GROUP, KEY, LOGINS } from '../../../programs/application/connection-fields.js';
import { variableName } from '../../../programs/application/contract.js';
import { hasFirstStep, outputFields } from '../../aws-parts/connections/outputs.js';
import { shardsOf } from '../references/databases.js';
import { accessPoint, arnsOf } from '../references/managed.js';
import { groupId, keyArn } from '../references/network.js';
import { printValue } from '../references/values.js';
import type { Root } from '../root/root.js';
import { access, call, expression, forEach, object, ref, template, type Expression } from '../syntax/hcl.js';
import { connectionName } from '../variables/connections.js';

export const FIRST_STEP = 'first_step';

/** One output for each component. Terraform orders single outputs, so two modules can take each other's. */
export function addOffers(root: Root, region: RegionPlan): void {
  const early: [string, Expression][] = [];
  const before: Expression[] = [];
  for (const offer of region.offered ?? []) {
    const { as, plan } = offer.resource;
    const { key, component } = plan.origin;
    const fields = object(listFields(root, region, offer.resource));
    root.output(connectionName(key), `The way to ${component}, for components outside this module.`, fields, readyAfter(root, offer));
    // A function has the inputs in its variables, so it cannot exist before them.
    if (as !== 'managed' || plan.is !== 'function') early.push([connectionName(key), fields]);
    if (as !== 'service') before.push(...readyAfter(root, offer));
  }
  if (hasFirstStep(root.plan)) addFirstStep(root, region, object(early), before);
}

function listFields(root: Root, region: RegionPlan, resource: RegionResource): [string, Expression | string][] {
  const { as, plan } = resource;
  const { key, variablePrefix } = plan.origin;
  const caller = as === 'managed' ? { calls: [], uses: [{ key, actions: [] }] } : { calls: [{ on: as, key }], uses: [] };
  const others: Readonly<Record<string, Expression>> = {
    [GROUP]: groupId(root, region, key),
    [KEY]: keyArn(root, region),
    ...(as === 'database' && { [LOGINS]: resourceIds(root, plan) }),
    ...(as === 'managed' &&
      plan.is === 'files' && {
        file_system_id: root.module(key, 'id'),
        access_point_id: accessPoint(root, plan, 'id'),
        access_point_arn: accessPoint(root, plan, 'arn'),
      }),
  };
  const found = <T>(value: T | undefined): T => {
    if (value === undefined) throw new Error(`the output of ${key} lacks a value`);
    return value;
  };
  const print = (value: Value | undefined): Expression => expression(printValue({ root, region, key }, found(value)));
  return outputFields(region, resource, {
    variable: (end) => print(listAddresses(region, caller).find(({ name }) => name === variableName(variablePrefix, end))?.value),
    secret: (index) => print(listSecrets(root.plan, region, caller)[index]?.arn),
    arn: (index, end) => withoutEnd(found(as === 'managed' ? arnsOf(root, region, plan)[index] : undefined), end),
    targetGroup: ({ service }) => root.module(key, `targets.${service}.arn`),
    other: (field) => found(others[field]),
  });
}

/** Tasks resolve only the services that exist when they are deployed. ECS needs a target group with a listener, and a mount target. */
function readyAfter(root: Root, { resource: { as, plan }, startsFirst }: OfferedPlan): Expression[] {
  const { key } = plan.origin;
  if (as === 'balancer') return plan.targets.length > 0 ? [root.module(key, 'targets')] : [];
  if (as === 'managed' && plan.is === 'files') return [root.module(key, 'mount_target_ids')];
  return startsFirst ? [root.module(key, 'service_name')] : [];
}

function withoutEnd(arn: Expression, end: string): Expression {
  if (end === '') return arn;
  if (arn.is !== 'template' || arn.parts.at(-1) !== end) return call('trimsuffix', arn, end);
  const [first = '', ...rest] = arn.parts.slice(0, -1);
  return rest.length === 0 ? expression(first) : template(first, ...rest);
}

function resourceIds(root: Root, database: DatabasePlan): Expression {
  const id = isAurora(database) ? 'cluster_resource_id' : 'resource_id';
  const each = (instances: Expression): Expression => forEach(['instance'], instances, ref(`instance.${id}`));
  const shards = shardsOf(root, database);
  const replicas = database.replicas > 0 && !isAurora(database) ? [each(root.module(database.origin.key, 'replicas'))] : [];
  return call('join', ',', isSharded(database) ? each(shards) : [access(shards, id)], ...replicas);
}

/** A target for the resources that other systems need. They depend on no input of another system. */
function addFirstStep(root: Root, region: RegionPlan, values: Expression, after: readonly Expression[]): void {
  const label = root.label(region, FIRST_STEP);
  root.resource({ file: 'security.tf', region, origin: null }, 'terraform_data', label, [
    ['input', values],
    after.length > 0 && ['depends_on', after],
  ]);
  root.output(label, 'The connections that exist before those of other systems.', ref(`terraform_data.${label}.input`));
}
