import { listenerRules } from '../../../../catalogue/aws-plan/listener-rules.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { BalancerPlan, RegionPlan, TargetPlan } from '../../../../catalogue/aws-resources/plan.js';
import { ORIGIN_TOKEN_HEADER } from '../../../../catalogue/aws-resources/closed-origins.js';
import { domainCertificate } from './certificate.js';
import { ORIGIN_TOKEN } from './closed-origins.js';
import { call, constant, inline, create, object, path, perform, type Code, type Given, type Statement } from './code.js';
import { acknowledge, tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { mutualAuthentication } from './authentication.js';
import { afterSignIn } from './sign-in.js';

const REJECTION = call('elbv2.ListenerAction.fixedResponse', 403, inline([['contentType', 'text/plain']]));

function seconds(value: number): Code {
  return call('Duration.seconds', value);
}

/** Name of the constant of a load balancer, such as `entryAlb`. */
export function balancerName({ origin, type }: BalancerPlan): string {
  return `${camel(origin.key)}${type === 'application' ? 'Alb' : 'Nlb'}`;
}

export function recordBalancer(scope: Scope, balancer: BalancerPlan): void {
  const { origin } = balancer;
  scope.recordConstruct(origin, pascal(origin.key));
  if (balancer.certificate?.from === 'domains') scope.recordConstruct(origin, `${pascal(origin.key)}Certificate`);
  for (const { key } of balancer.targets) scope.recordConstruct(origin, `${pascal(key)}Targets`);
  if (balancer.firewall) scope.recordConstruct(origin, `${pascal(origin.key)}Firewall`);
}

/** Statements for a load balancer without listeners and targets. Other components need its address. */
export function createBalancer(scope: Scope, region: RegionPlan, balancer: BalancerPlan): Statement[] {
  const { origin } = balancer;
  const application = balancer.type === 'application';
  const name = balancerName(balancer);
  recordBalancer(scope, balancer);
  const group = path(`groups.${camel(origin.key)}`);
  const props = object([
    ['vpc', path('network.vpc')],
    ['internetFacing', balancer.public],
    ['vpcSubnets', subnets(balancer.public ? 'public' : 'private', region, balancer.zones)],
    application ? ['securityGroup', group] : ['securityGroups', [group]],
    ['deletionProtection', path('config.deletionProtection')],
    ['dropInvalidHeaderFields', application ? true : undefined],
    ['desyncMitigationMode', application ? path('elbv2.DesyncMitigationMode.DEFENSIVE') : undefined],
    ['idleTimeout', application ? seconds(balancer.idleTimeout) : undefined],
    ['crossZoneEnabled', application ? undefined : true],
  ]);
  return [
    constant(
      name,
      create(application ? 'elbv2.ApplicationLoadBalancer' : 'elbv2.NetworkLoadBalancer', path('this'), pascal(origin.key), props),
    ),
    tagged(name, origin),
    balancer.logs
      ? perform(call(`${name}.logAccessLogs`, path('accessLogs'), kebab(origin.key)))
      : acknowledge(name, 'AwsSolutions-ELB2', 'Network Load Balancers write access logs only for TLS listeners.'),
  ];
}

/** The subnets of a layer, limited to the zones of the load balancer. */
function subnets(layer: 'public' | 'private', region: RegionPlan, zones: readonly string[]): Code {
  return inline([
    ['subnetGroupName', layer],
    ['availabilityZones', zones.length < region.network.zones.length ? zones : undefined],
  ]);
}

/** Statements for the certificate, targets, listeners and WAF of a load balancer. `gatewayTargets` has the keys of those that API gateways call. */
export function forwardStatements(region: RegionPlan, balancer: BalancerPlan, gatewayTargets: ReadonlySet<string>): Statement[] {
  const { origin } = balancer;
  const name = balancerName(balancer);
  const application = balancer.type === 'application';
  const [first] = balancer.targets;
  if (!first) return [];
  const rules = listenerRules(balancer);
  const encrypted = balancer.listener.protocol === 'HTTPS' || balancer.listener.protocol === 'TLS';
  const listener = `${camel(origin.key)}Listener`;
  const created = call(
    `${name}.addListener`,
    balancer.listener.protocol === 'HTTPS' || balancer.listener.protocol === 'TLS' ? 'Encrypted' : 'Plain',
    object([
      ['port', balancer.listener.port],
      ['protocol', path(`${application ? 'elbv2.ApplicationProtocol' : 'elbv2.Protocol'}.${balancer.listener.protocol}`)],
      ['certificates', balancer.certificate ? [path(`${camel(origin.key)}Certificate`)] : undefined],
      ['sslPolicy', encrypted ? path('elbv2.SslPolicy.TLS13_RES') : undefined],
      ['mutualAuthentication', mutualAuthentication(balancer)],
      ['alpnPolicy', balancer.alpn ? path('elbv2.AlpnPolicy.HTTP2_PREFERRED') : undefined],
      // The network stack has the rules of the security group.
      ['open', application ? false : undefined],
      ['defaultAction', balancer.isCdnOnly ? REJECTION : afterSignIn(balancer, forward(balancer, first))],
    ]),
  );
  const needsName = !application || rules.length > 0 || gatewayTargets.has(origin.key);
  return [
    ...certificateStatements(balancer),
    ...balancer.targets.flatMap((target) => targetStatements(region, balancer, target)),
    ...(needsName ? [constant(listener, created)] : [perform(created)]),
    ...(application ? [] : [tagged(listener, origin)]),
    ...rules.map(({ key, target, priority, path: pattern, method }) =>
      perform(
        create(
          'elbv2.ApplicationListenerRule',
          path('this'),
          `${pascal(key)}Rule`,
          object([
            ['listener', path(listener)],
            ['priority', priority],
            [
              'conditions',
              [
                call('elbv2.ListenerCondition.pathPatterns', [pattern]),
                ...(method === null ? [] : [call('elbv2.ListenerCondition.httpRequestMethods', [method])]),
                ...(balancer.isCdnOnly ? [call('elbv2.ListenerCondition.httpHeader', ORIGIN_TOKEN_HEADER, [ORIGIN_TOKEN])] : []),
              ],
            ],
            ['action', afterSignIn(balancer, forward(balancer, target))],
          ]),
        ),
      ),
    ),
    ...(balancer.redirect ? [perform(call(`${name}.addRedirect`, inline([['open', false]])))] : []),
    ...firewallStatements(balancer),
    perform(
      create(
        'CfnOutput',
        path('this'),
        `${pascal(origin.key)}Address`,
        object([
          ['value', path(`${name}.loadBalancerDnsName`)],
          ['description', `DNS name of ${origin.component}.`],
        ]),
      ),
    ),
  ];
}

function forward({ type, targets }: BalancerPlan, { key, weight }: TargetPlan): Code {
  if (weight !== null) return weightedForward(targets.filter((each) => each.weight !== null));
  return call(`elbv2.${type === 'network' ? 'Network' : ''}ListenerAction.forward`, [path(`${camel(key)}Targets`)]);
}

/** A listener action that forwards to target groups by weight. With sticky sessions, clients also stay in their target group. */
function weightedForward(targets: readonly TargetPlan[]): Code {
  const groups = targets.map(({ key, weight }) =>
    inline([
      ['targetGroup', path(`${camel(key)}Targets`)],
      ['weight', weight ?? 0],
    ]),
  );
  const sticky = targets.find(({ stickiness }) => stickiness !== null);
  return call(
    'elbv2.ListenerAction.weightedForward',
    groups,
    ...(sticky ? [inline([['stickinessDuration', seconds(sticky.stickySeconds)]])] : []),
  );
}

export function certificateStatements({ origin, certificate }: BalancerPlan): Statement[] {
  if (!certificate) return [];
  const name = `${camel(origin.key)}Certificate`;
  if (certificate.from === 'given') {
    return [
      constant(
        name,
        call(
          'acm.Certificate.fromCertificateArn',
          path('this'),
          `${pascal(origin.key)}Certificate`,
          path(`config.certificates.${camel(origin.key)}`),
        ),
      ),
    ];
  }
  return domainCertificate(origin, certificate.domains, certificate.subdomain);
}

function targetStatements({ services }: RegionPlan, balancer: BalancerPlan, target: TargetPlan): Statement[] {
  const { health } = target;
  const application = balancer.type === 'application';
  const name = `${camel(target.key)}Targets`;
  const protocols = application ? 'elbv2.ApplicationProtocol' : 'elbv2.Protocol';
  const common: [string, Given | undefined][] = [
    ['vpc', path('network.vpc')],
    ['targetType', path('elbv2.TargetType.IP')],
    ['port', target.port],
    ['protocol', path(`${protocols}.${target.protocol}`)],
    ['protocolVersion', target.version === 'HTTP1' ? undefined : path(`elbv2.ApplicationProtocolVersion.${target.version}`)],
    ['deregistrationDelay', seconds(target.drain)],
  ];
  const checked = object([
    ['protocol', path(`elbv2.Protocol.${health.path === null ? 'TCP' : target.protocol}`)],
    ['path', health.path ?? undefined],
    [target.version === 'GRPC' ? 'healthyGrpcCodes' : 'healthyHttpCodes', health.codes ?? undefined],
    ['interval', seconds(health.interval)],
    ['timeout', seconds(health.timeout)],
    ['healthyThresholdCount', health.healthy],
    ['unhealthyThresholdCount', health.unhealthy],
  ]);
  const algorithm =
    target.algorithm === null ? undefined : path(`elbv2.TargetGroupLoadBalancingAlgorithmType.${target.algorithm.toUpperCase()}`);
  const props = object([
    ...common,
    ['loadBalancingAlgorithmType', application ? algorithm : undefined],
    ['enableAnomalyMitigation', target.mitigatesAnomalies ? true : undefined],
    ['stickinessCookieDuration', target.stickiness === 'cookie' ? seconds(target.stickySeconds) : undefined],
    ['healthCheck', checked],
  ]);
  return [
    constant(
      name,
      create(
        application ? 'elbv2.ApplicationTargetGroup' : 'elbv2.NetworkTargetGroup',
        path('this'),
        `${pascal(target.key)}Targets`,
        props,
      ),
    ),
    tagged(name, balancer.origin),
    ...(target.stickiness === 'source_ip'
      ? [
          perform(call(`${name}.setAttribute`, 'stickiness.enabled', 'true')),
          perform(call(`${name}.setAttribute`, 'stickiness.type', 'source_ip')),
        ]
      : []),
    ...(services.some(({ origin }) => origin.key === target.service)
      ? [perform(call(`${name}.addTarget`, path(`${camel(target.service)}Service.service`)))]
      : []),
  ];
}

export function firewallStatements(balancer: BalancerPlan): Statement[] {
  const { origin, firewall } = balancer;
  if (!firewall) return [];
  const { rate } = firewall;
  const name = `${camel(origin.key)}Firewall`;
  return [
    constant(
      name,
      create(
        'Firewall',
        path('this'),
        `${pascal(origin.key)}Firewall`,
        object([
          ['resourceArn', path(`${balancerName(balancer)}.loadBalancerArn`)],
          [
            'rate',
            rate
              ? inline([
                  ['limit', rate.limit],
                  ['window', rate.window],
                  ['per', rate.per],
                  ['header', rate.header],
                ])
              : undefined,
          ],
          ['rateOnly', !firewall.managedRules || undefined],
          ['countOnly', firewall.counts],
          ['allowLargeBodies', firewall.uploads ? true : undefined],
          ['logsKey', path('network.logsKey')],
          ['logRetention', path('config.logRetention')],
        ]),
      ),
    ),
    tagged(name, origin),
  ];
}
