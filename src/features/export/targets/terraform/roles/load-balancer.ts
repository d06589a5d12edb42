import { listenerRules } from '../../../../../catalogue/aws-plan/listener-rules.js';
import { listTokenSenders } from '../../../../../catalogue/aws-resources/closed-origins.js';
import type { BalancerPlan, RegionPlan, TargetPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { defaultAlarmsOf } from '../library.js';
import { keyArn } from '../references/network.js';
import { addCertificate } from '../resources/certificate.js';
import { addPrefixList, ORIGIN_TOKEN } from '../resources/closed-origins.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf, record, textOf, type Fields } from '../syntax/blocks.js';
import { ref, type Expression } from '../syntax/hcl.js';
import { authenticationSetting, OIDC } from '../variables/entries.js';
import { alarmsInput } from './alarm-inputs.js';
import { callFirewall } from './firewall.js';

const STICKINESS = { cookie: 'lb_cookie', source_ip: 'source_ip' } as const;

export function callBalancer(root: Root, region: RegionPlan, plan: BalancerPlan): void {
  const { origin, listener, targets, firewall } = plan;
  const { key } = origin;
  const balancer = new Call(root, 'load_balancer', region, origin);
  const routes = listenerRules(plan).map(
    ({ key: label, priority, path, method, target }) => [label, record({ priority, method, path, target: target.service })] as const,
  );
  balancer.name('load_balancer', key, 32);
  balancer.pass({
    layer: plan.type === 'application' ? 7 : 4,
    public: plan.public,
    zones: balancer.zones(plan.zones),
    port: listener.port,
    protocol: listener.protocol,
    certificate_arn: certificateOf(root, region, plan),
    redirect_http: plan.redirect,
    alpn_policy: plan.alpn ? 'HTTP2Preferred' : undefined,
    idle_timeout: plan.type === 'application' ? plan.idleTimeout : undefined,
    log_bucket: plan.logs ? root.regional(region, 'access_logs', 'bucket') : undefined,
    mutual_tls: plan.mutualTls ? record({ trust_store_arn: authenticationSetting(origin, 'trust_store_arn') }) : undefined,
    ...signInInput(root, plan),
    ...(plan.isCdnOnly && cdnInputs(root, region)),
    default_target: targets.length > 1 ? targets[0]?.service : undefined,
    targets: mapOf(targets.map((target) => [target.service, targetOf(target)])),
    routes: mapOf(routes),
    alarms: alarmsOf(balancer, plan),
  });
  if (plan.signIn?.users) root.list(origin, `module.${root.callLabel(plan.signIn.users)}`);
  if (firewall)
    callFirewall(root, region, origin, firewall, {
      load_balancer: record({ arn: root.module(key, 'arn') }),
      log_key_arn: keyArn(root, region, 'logs'),
    });
  root.output(`${key}_address`, `DNS name of ${origin.component}.`, root.module(key, 'host'));
}

function certificateOf(root: Root, region: RegionPlan, { origin, certificate }: BalancerPlan): Expression | undefined {
  if (!certificate) return undefined;
  if (certificate.from === 'given') return ref(`var.${origin.key}_certificate_arn`);
  return addCertificate(root, region, origin, certificate.domains, { subdomain: certificate.subdomain });
}

function signInInput(root: Root, { origin: { key }, signIn }: BalancerPlan): Fields {
  if (!signIn) return {};
  const { users } = signIn;
  if (users === null) {
    const setting = (name: string): Expression => ref(`var.${key}_oidc_${name}`);
    const open = OIDC.map(([name]) => name).filter((name) => name !== 'client_secret');
    return { oidc: mapOf(open.map((name) => [name, setting(name)])), oidc_client_secret: setting('client_secret') };
  }
  return {
    cognito: record({
      user_pool_arn: root.module(users, 'arn'),
      user_pool_client_id: root.module(users, `sign_in_client_ids.${key}`),
      user_pool_domain: root.module(users, 'domain'),
    }),
  };
}

/** The distributions must send the token before a listener requires it. */
function cdnInputs(root: Root, region: RegionPlan): Fields {
  const distributions = root.plan.regions.flatMap(listTokenSenders).map(({ origin }) => root.module(origin.key, 'id'));
  return { cdn: record({ prefix_list_id: addPrefixList(root, region), distributions }), cdn_token: ORIGIN_TOKEN };
}

function targetOf(target: TargetPlan): Expression {
  const { health, stickiness } = target;
  return record({
    port: target.port,
    protocol: target.protocol,
    protocol_version: target.version === 'HTTP1' ? undefined : target.version,
    algorithm: target.algorithm ?? undefined,
    avoid_outliers: target.mitigatesAnomalies,
    weight: target.weight,
    sticky: stickiness && STICKINESS[stickiness],
    sticky_seconds: stickiness === null ? undefined : target.stickySeconds,
    drain_seconds: target.drain,
    health_protocol: health.path === null ? 'TCP' : target.protocol,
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
  return alarmsInput(balancer, type === 'application' ? 'AWS/ApplicationELB' : 'AWS/NetworkELB', defaults, subjectOf);
}
