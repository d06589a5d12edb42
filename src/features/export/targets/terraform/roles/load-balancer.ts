import type { BalancerPlan, RegionPlan, TargetPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { listenerRules } from '../../../../../catalogue/aws-plan/listener-rules.js';
import { listSenderAddresses, ORIGIN_TOKEN } from '../closed-origins.js';
import { ref, type Expression } from '../syntax/hcl.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { defaultAlarmsOf } from './library.js';
import { argumentsOf, at, blocksAt, mapOf, record, textOf, type Fields } from './printed.js';

export function callBalancer(calls: Calls, region: RegionPlan, plan: BalancerPlan): void {
  const { key } = plan.origin;
  const balancer = new Call(calls, 'load_balancer', region, plan.origin);
  takeGroup(balancer, plan.listener.port);
  const outputs = { dns_name: 'host', zone_id: 'zone_id', arn: 'arn', arn_suffix: 'arn_suffix', internal: 'facts.internal' };
  const printed = balancer.take(`aws_lb.${key}`, 'this', outputs);
  const listener = balancer.take(`aws_lb_listener.${key}_main`, 'main[0]', { arn: 'listener_arn', '': 'targets' });
  const [oidc] = blocksAt(listener, 'default_action.authenticate_oidc');
  balancer.name('load_balancer', at(printed, 'name'), key);
  const routes = listenerRules(plan).map(({ key: label, priority, path, method, target }) => {
    balancer.take(`aws_lb_listener_rule.${label}`, `this["${label}"]`, { '': 'targets' });
    return [label, record({ priority, method, path, target: target.service })] as const;
  });
  balancer.pass({
    layer: plan.type === 'application' ? 7 : 4,
    public: plan.public,
    zones: balancer.zones(plan.zones),
    port: plan.listener.port,
    protocol: plan.listener.protocol,
    certificate_arn: at(listener, 'certificate_arn'),
    redirect_http: balancer.take(`aws_lb_listener.${key}_redirect`, 'redirect[0]') !== undefined,
    alpn_policy: at(listener, 'alpn_policy'),
    idle_timeout: at(printed, 'idle_timeout'),
    log_bucket: at(printed, 'access_logs.bucket'),
    mutual_tls: argumentsOf(blocksAt(listener, 'mutual_authentication')[0], 'mode'),
    cognito: argumentsOf(blocksAt(listener, 'default_action.authenticate_cognito')[0]),
    oidc: argumentsOf(oidc, 'client_secret'),
    oidc_client_secret: at(oidc, 'client_secret'),
    ...(plan.isCdnOnly && takeCdnAccess(balancer, plan)),
    default_target: plan.targets.length > 1 ? plan.targets[0]?.service : undefined,
    targets: mapOf(plan.targets.map((target) => [target.service, takeTarget(balancer, target)])),
    routes: mapOf(routes),
    alarms: alarmsOf(balancer, plan),
  });
}

function takeCdnAccess(balancer: Call, { origin, listener }: BalancerPlan): Fields {
  const address = `aws_vpc_security_group_ingress_rule.${origin.key}_from_cloudfront_${listener.port}`;
  const rule = balancer.take(address, 'cloudfront[0]');
  const distributions = listSenderAddresses(balancer.calls.scope.plan).map((each) => ref(`${each}.id`));
  return { cdn: record({ prefix_list_id: at(rule, 'prefix_list_id'), distributions }), cdn_token: ORIGIN_TOKEN };
}

function takeTarget(balancer: Call, target: TargetPlan): Expression {
  const { service, health } = target;
  const printed = balancer.take(`aws_lb_target_group.${target.key}`, `this["${service}"]`, { '*': `targets.${service}` });
  return record({
    port: target.port,
    protocol: target.protocol,
    protocol_version: at(printed, 'protocol_version'),
    algorithm: target.algorithm ?? undefined,
    avoid_outliers: target.mitigatesAnomalies,
    weight: target.weight,
    sticky: at(printed, 'stickiness.type'),
    sticky_seconds: target.stickiness === null ? undefined : target.stickySeconds,
    drain_seconds: target.drain,
    health_protocol: at(printed, 'health_check.protocol'),
    health_path: health.path ?? undefined,
    health_codes: health.codes ?? undefined,
    health_interval: health.interval,
    health_timeout: health.timeout,
    healthy_after: health.healthy,
    unhealthy_after: health.unhealthy,
  });
}

function alarmsOf(balancer: Call, { type, targets }: BalancerPlan): Expression {
  const defaults = defaultAlarmsOf('load_balancer');
  const subjectOf = (service: string): string => (targets.some((each) => each.service === service) ? `target_${service}` : 'this');
  for (const { service } of targets)
    defaults.set(`${service}_unhealthy`, new Map(defaults.get('unhealthy')).set('of', textOf(subjectOf(service))));
  for (const key of ['unhealthy', ...(type === 'application' ? ['ports'] : ['refusals', 'failures'])]) defaults.delete(key);
  return takeAlarms(balancer, type === 'application' ? 'AWS/ApplicationELB' : 'AWS/NetworkELB', defaults, subjectOf);
}
