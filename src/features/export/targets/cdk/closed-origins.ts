// The token by which a load balancer recognises the distributions of its export.
import { listTokenReplicas, listTokenSenders, storesToken } from '../../../../catalogue/aws-resources/closed-origins.js';
import type { BalancerPlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { call, comment, constant, create, GAP, object, path, perform, type Statement } from './code.js';
import { managedName } from './managed.js';
import { tagged, type Scope } from './scope.js';

export const ORIGIN_TOKEN = call('readOriginToken', path('config'));

/** The secret is in the network stack of the home region, which is deployed before its readers. */
export function createOriginToken({ plan }: Scope, region: RegionPlan): Statement[] {
  if (!storesToken(plan, region)) return [];
  const replicas = listTokenReplicas(plan).map(({ code }) => code);
  const props = object([
    ['config', path('props.config')],
    ['key', path('network.dataKey')],
    ['replicaRegions', replicas.length > 0 ? replicas : undefined],
  ]);
  const secret = create('OriginToken', path('this'), 'OriginToken', props);
  return [GAP, ...(region.origin ? [constant('originToken', secret), tagged('originToken', region.origin)] : [perform(secret)])];
}

/** Deploys the distributions of a region before its listeners require their token. */
export function orderAfterSenders(region: RegionPlan, nameOf: (balancer: BalancerPlan) => string): Statement[] {
  const distributions = listTokenSenders(region).map((cdn) => path(`${managedName(cdn)}.distribution`));
  const closed = region.balancers.filter(({ isCdnOnly }) => isCdnOnly);
  if (distributions.length === 0 || closed.length === 0) return [];
  return [
    GAP,
    comment('CloudFront must send the token before a listener requires it.'),
    ...closed.map((balancer) => perform(call(`${nameOf(balancer)}.listener.node.addDependency`, ...distributions))),
  ];
}
