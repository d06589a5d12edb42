import { loadBalancerOnAws } from './aws.js';
import { loadBalancer } from './behaviour.js';
import { balancerBill } from './bill.js';
import { loadBalancerRules } from './checks.js';
import { engineRules } from './engine-checks.js';
import { inferredTargets, targetsInSequence } from './target-checks.js';
import { weightsPerReplica } from './weight-checks.js';
import { defineKind, none } from '../../define-kind.js';
import { ignoredLoadBalancerProperties } from './ignored-properties.js';
import { PROXY_PROCESSORS } from './limits.js';
import { NGINX_BALANCER_LIMITS } from './nginx-limits.js';
import { loadBalancerSupport } from './export-support.js';

export const loadBalancerKind = defineKind('load_balancer', {
  behaviour: loadBalancer,
  ignoredProperties: ignoredLoadBalancerProperties,
  rules: [...loadBalancerRules, ...engineRules, targetsInSequence, inferredTargets, weightsPerReplica],
  limitRecords: [PROXY_PROCESSORS, ...NGINX_BALANCER_LIMITS],
  descriptive: ['max_request_size'],
  exportSupport: loadBalancerSupport,
  clouds: { aws: { plan: loadBalancerOnAws, bill: balancerBill } },
  partition: none('stores no data'),
  container: none('is HAProxy, which src/features/export/targets/compose/haproxy.ts configures'),
});
