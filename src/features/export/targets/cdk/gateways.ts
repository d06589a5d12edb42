import { isInNetwork, type GatewayPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import { authorizerProps } from './authentication.js';
import { domainsTo, type Origin, type Plan, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { gatewayRoutes, preflightRoutes } from '../../../../catalogue/aws-plan/listener-rules.js';
import { domainCertificate } from './certificate.js';
import { constant, fields, inline, create, method, object, path, perform, type Statement } from './code.js';
import { gatewaysOf, managedName } from './managed.js';
import { tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { ZONE_WITHOUT_VPC_LINKS } from '../../../../catalogue/providers/aws/vpc-link-zones.js';

/** Keys of the load balancers that API gateways call. */
export function gatewayTargets(region: RegionPlan): ReadonlySet<string> {
  return new Set(gatewaysOf(region).flatMap(({ routes }) => routes.filter(({ on }) => on === 'balancer').map(({ to }) => to)));
}

/** The CDK knows the zones of subnets only by name, so the user has to name the one without VPC links. */
export function vpcLinkNotes({ regions }: Plan): PlanNote[] {
  return regions.flatMap((region) => {
    const zone = ZONE_WITHOUT_VPC_LINKS.get(region.code);
    if (!zone) return [];
    const message = `Its VPC link fails in the zone ${zone.id}. Set the context \`zonesWithoutVpcLinks\` to the name that \`aws ec2 describe-availability-zones --region ${region.code} --zone-ids ${zone.id}\` shows.`;
    return gatewaysOf(region)
      .filter(isInNetwork)
      .map(({ origin }): PlanNote => ({ component: origin.component, message, ...(zone.isOneOfThree && { warning: 'step' }) }));
  });
}

export function createGateway(scope: Scope, plan: GatewayPlan): Statement[] {
  const { origin, throttle } = plan;
  scope.recordConstruct(origin, pascal(origin.key));
  const name = managedName(plan);
  const needsVpcLink = plan.routes.some(({ on }) => on === 'balancer');
  const props = object([
    ['vpc', needsVpcLink ? path('network.vpc') : undefined],
    ['securityGroup', needsVpcLink ? path(`groups.${camel(origin.key)}`) : undefined],
    ['timeoutMs', plan.timeoutMs],
    ['throttle', fields(throttle)],
    ['payloadFormat', plan.payloadFormat === '2.0' ? undefined : plan.payloadFormat],
    ...authorizerProps(scope.plan, plan),
    ['preflights', plan.answersPreflights ? preflightRoutes(plan) : undefined],
    ['logsKey', path('network.logsKey')],
    ['logRetention', path('config.logRetention')],
  ]);
  return [constant(name, create('Gateway', path('this'), pascal(origin.key), props)), tagged(name, origin)];
}

/** Statements for the routes and the domain names of a gateway. */
export function routeStatements(scope: Scope, region: RegionPlan, plan: GatewayPlan): Statement[] {
  const routes = plan.routes.map((route) => {
    const target = region.managed.find((each) => each.origin.key === route.to);
    return object([
      ['name', pascal(route.key)],
      ['routeKeys', inline(gatewayRoutes(plan, route).map(([key, routeKey]) => [pascal(key), routeKey] as const))],
      ['timeoutMs', route.timeoutMs === plan.timeoutMs ? undefined : route.timeoutMs],
      ['clientHeader', route.clientHeader ?? undefined],
      ['listenerArn', route.on === 'balancer' ? path(`${camel(route.to)}Listener.listenerArn`) : undefined],
      ['functionArn', route.on === 'function' && target ? path(`${managedName(target)}.calledArn`) : undefined],
    ]);
  });
  return [perform(method(path(managedName(plan)), 'addRoutes', routes)), ...domainStatements(scope, plan)];
}

/** Name of the constant with the custom domain name of a gateway. Its DNS record refers to it. */
export function gatewayDomainName(gateway: Origin, domain: Origin): string {
  return `${camel(gateway.key)}On${pascal(domain.key)}`;
}

/** Statements for the custom domain names of a gateway. */
function domainStatements(scope: Scope, plan: GatewayPlan): Statement[] {
  const { origin } = plan;
  const domains = domainsTo(scope.plan, origin.key).map((domain) => domain.origin);
  if (domains.length === 0) return [];
  scope.recordConstruct(origin, `${pascal(origin.key)}Certificate`);
  return [
    ...domainCertificate(
      origin,
      domains.map(({ key }) => key),
    ),
    ...domains.map((domain) =>
      constant(
        gatewayDomainName(origin, domain),
        method(
          path(managedName(plan)),
          'addDomain',
          `On${pascal(domain.key)}`,
          path(`config.domains.${camel(domain.key)}`),
          path(`${camel(origin.key)}Certificate`),
        ),
      ),
    ),
  ];
}
