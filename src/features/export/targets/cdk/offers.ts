// The values of the components with users beyond the border.
import type { RegionPlan, RegionResource } from '../../../../catalogue/aws-resources/plan.js';
import { outputFields } from '../aws-parts/connections/outputs.js';
import { GROUP, KEY, LOGINS } from '../../programs/application/connection-fields.js';
import { balancerName } from './balancer.js';
import { calledAddress } from './certificate.js';
import { assign, call, GAP, method, object, path, sum, type Code, type Statement } from './code.js';
import { isRunning, managedName } from './managed.js';
import { camel, pascal } from '../../output/javascript.js';

/** The names of the stacks of a region, where the code stands. */
interface Stacks {
  readonly network: string;
  readonly data: string;
}

const IN_APP: Stacks = { network: 'props.network', data: 'props.data' };

/** True if the values come from the stack `app`. A service has only a name and a security group. */
export function isInApp({ as, plan }: RegionResource): boolean {
  return as === 'balancer' || (as === 'managed' && isRunning(plan));
}

function constructOf({ as, plan }: RegionResource, { data }: Stacks): string {
  if (as === 'balancer') return balancerName(plan);
  if (as === 'managed' && isRunning(plan)) return managedName(plan);
  return `${data}.${as === 'managed' ? as : `${as}s`}.${camel(plan.origin.key)}`;
}

function valuesOf(region: RegionPlan, resource: RegionResource, stacks: Stacks): [string, Code | string][] {
  const { as, plan } = resource;
  const at = constructOf(resource, stacks);
  const joined = (field: string): Code => method(path(`${at}.${camel(field)}`), 'join', ',');
  const fields = outputFields<Code>(region, resource, {
    variable: (end) => {
      if (as === 'balancer') return calledAddress(plan, at);
      if (as === 'cache') return sum(path(`${at}.address`), `:${plan.port}`);
      if (as !== 'database') return call(`${at}.link`, end.toUpperCase());
      if (end === 'database') return plan.databaseName ?? '';
      return joined(plan.replicas > 0 ? end : 'hosts');
    },
    secret: (index) => {
      if (as === 'managed') return path(`${at}.credentialsArn`);
      return { is: 'member', of: path(as === 'cache' ? `${at}.token` : `${at}.secrets[${index}]!`), name: 'secretArn' };
    },
    arn: (index, end) => call(`${at}.arnAt`, index, end),
    targetGroup: ({ key }) => path(`${camel(key)}Targets.targetGroupArn`),
    other: (field) => {
      if (field === GROUP) return path(`${stacks.network}.groups.${camel(plan.origin.key)}.securityGroupId`);
      if (field === KEY) return path(`${stacks.network}.network.dataKey.keyArn`);
      return field === LOGINS ? joined(field) : path(`${at}.${camel(field)}`);
    },
  });
  return fields.map(([name, value]) => [camel(name), value]);
}

function offerOf(region: RegionPlan, resource: RegionResource, stack: string, stacks: Stacks): [string, Code] {
  const { key } = resource.plan.origin;
  return [camel(key), call('offer', path(stack), pascal(key), object(valuesOf(region, resource, stacks)))];
}

function offered({ offered: all = [] }: RegionPlan, inApp: boolean): RegionResource[] {
  return all.map(({ resource }) => resource).filter((resource) => isInApp(resource) === inApp);
}

/** The outputs of the stacks `network` and `data`, by name. */
export function earlyOffers(region: RegionPlan, stacks: Stacks): [string, Code][] {
  return offered(region, false).map((resource) =>
    offerOf(region, resource, resource.as === 'service' ? stacks.network : stacks.data, stacks),
  );
}

/** The field `outputs` of the stack `app`, and the statement that sets it. Both lists are empty without outputs. */
export function appOffers(region: RegionPlan): { fields: [string, string][]; statements: Statement[] } {
  const all = offered(region, true);
  if (all.length === 0) return { fields: [], statements: [] };
  const types = all.map((resource) => {
    const names = valuesOf(region, resource, IN_APP).map(([name]) => `'${name}'`);
    return `readonly ${camel(resource.plan.origin.key)}: Record<${names.join(' | ')}, string>`;
  });
  return {
    fields: [['outputs', `{ ${types.join('; ')} }`]],
    statements: [GAP, assign('this.outputs', object(all.map((resource) => offerOf(region, resource, 'this', IN_APP))))],
  };
}
