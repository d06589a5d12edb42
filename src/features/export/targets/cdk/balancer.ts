import type { BalancerPlan, RegionPlan, TargetPlan } from '../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { listenerRules } from '../../../../catalogue/aws-plan/listener-rules.js';
import { mutualAuthentication } from './authentication.js';
import { domainCertificate } from './certificate.js';
import { call, constant, create, fields, inline, object, path, perform, type Code, type Statement } from './code.js';
import { ORIGIN_TOKEN } from './closed-origins.js';
import { gatewayTargets } from './gateways.js';
import { tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { signInStatements } from './sign-in.js';

/** Name of the constant of a load balancer, such as `entryAlb`. */
export function balancerName({ origin, type }: BalancerPlan): string {
  return `${camel(origin.key)}${type === 'application' ? 'Alb' : 'Nlb'}`;
}

/** The call of a load balancer, with its certificate, its sign-in and its WAF. Services join its target groups later. */
export function balancerCall(scope: Scope, region: RegionPlan, balancer: BalancerPlan): Statement[] {
  const { origin, zones, targets } = balancer;
  const key = camel(origin.key);
  const name = balancerName(balancer);
  const isApplication = balancer.type === 'application';
  const rules = listenerRules(balancer).map(({ key: id, target, priority, path: pattern, method }) => {
    const rule = { priority, path: pattern, ...(method !== null && { method }), to: pascal(target.key) };
    return [pascal(id), fields(rule)] as const;
  });
  const props = object([
    ['component', origin.component],
    ['vpc', path('network.vpc')],
    ['availabilityZones', zones.length < region.network.zones.length ? zones : undefined],
    ['securityGroup', path(`groups.${key}`)],
    ['isPublic', balancer.public],
    ['port', balancer.listener.port],
    ['certificate', balancer.certificate ? path(`${key}Certificate`) : undefined],
    ['redirect', balancer.redirect || undefined],
    ['alpn', balancer.alpn || undefined],
    ['cdnToken', balancer.isCdnOnly && ORIGIN_TOKEN],
    ['signIn', balancer.signIn ? path(`${key}SignIn`) : undefined],
    ['mutualAuthentication', mutualAuthentication(balancer)],
    ['idleTimeout', isApplication ? balancer.idleTimeout : undefined],
    ['targets', object(targets.map((target) => [pascal(target.key), targetProps(target)]))],
    ['rules', rules.length > 0 ? object(rules) : undefined],
    ['logs', balancer.logs ? fields({ bucket: path('accessLogs'), prefix: kebab(origin.key) }) : undefined],
    ['deletionProtection', path('config.deletionProtection')],
    ['tags', path(`TAGS.${key}`)],
  ]);
  recordBalancer(scope, balancer);
  return [
    ...certificateStatements(balancer),
    ...signInStatements(scope.plan, balancer),
    constant(name, create(isApplication ? 'LoadBalancer' : 'NetworkBalancer', path('this'), pascal(origin.key), props)),
    ...targets.map((target) => constant(`${camel(target.key)}Targets`, call(`${name}.targetGroup`, pascal(target.key)))),
    ...(gatewayTargets(region).has(origin.key) ? [constant(`${key}Listener`, path(`${name}.listener`))] : []),
    ...firewallStatements(balancer),
  ];
}

function targetProps(target: TargetPlan): Code {
  const { protocol, version, algorithm, stickiness } = target;
  const { path: checked, codes, ...health } = target.health;
  return inline([
    ['port', target.port],
    ['encrypted', protocol === 'HTTPS' || protocol === 'TLS' || undefined],
    ['version', version === 'HTTP1' ? undefined : version],
    ['algorithm', algorithm === 'round_robin' ? undefined : algorithm?.toUpperCase()],
    ['mitigatesAnomalies', target.mitigatesAnomalies || undefined],
    ['weight', target.weight ?? undefined],
    ['sticky', stickiness === 'cookie' ? target.stickySeconds : undefined],
    ['bySourceAddress', stickiness === 'source_ip' || undefined],
    ['drain', target.drain],
    ['check', checked === null || codes === null ? undefined : fields({ path: checked, codes })],
    ['health', fields(health)],
  ]);
}

/** Adds a service to the target groups of the load balancers before it. */
export function targetCalls({ balancers }: RegionPlan, service: string): Statement[] {
  return balancers
    .flatMap(({ targets }) => targets.filter((target) => target.service === service))
    .map(({ key }) => perform(call(`${camel(key)}Targets.addTarget`, path(`${camel(service)}Service.service`))));
}

function recordBalancer(scope: Scope, balancer: BalancerPlan): void {
  const { origin } = balancer;
  scope.recordConstruct(origin, pascal(origin.key));
  if (balancer.certificate?.from === 'domains') scope.recordConstruct(origin, `${pascal(origin.key)}Certificate`);
  for (const { key } of balancer.targets) scope.recordConstruct(origin, `${pascal(key)}Targets`);
  if (balancer.firewall) scope.recordConstruct(origin, `${pascal(origin.key)}Firewall`);
}

function certificateStatements({ origin, certificate }: BalancerPlan): Statement[] {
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

function firewallStatements(balancer: BalancerPlan): Statement[] {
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
