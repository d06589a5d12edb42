import type { DomainPlan, RecordPlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { balancerName } from './balancer.js';
import { call, constant, GAP, inline, create, object, path, performUnless, type Code, type Given, type Statement } from './code.js';
import { takesOver } from './environment-size.js';
import { gatewayDomainName } from './gateways.js';
import { cdnsOf, gatewaysOf, managedName } from './managed.js';
import { sourceComment, tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

/** Statements for the DNS records of a domain with targets in this region. */
export function recordStatements(scope: Scope, region: RegionPlan, domain: DomainPlan): Statement[] {
  const records = domain.records.flatMap((record) => {
    const target = targetOf(region, domain, record);
    return target ? [{ record, target }] : [];
  });
  if (records.length === 0) return [];
  for (const { record } of records) scope.recordConstruct(domain.origin, `${pascal(record.key)}Record`);
  return [GAP, sourceComment(domain.origin), ...records.flatMap(({ record, target }) => recordStatement(scope, domain, record, target))];
}

interface Target {
  /** Default domain name, for health checks. */
  readonly host: Code;
  readonly alias: Code;
}

function targetOf(region: RegionPlan, domain: DomainPlan, record: RecordPlan): Target | null {
  const balancer = region.balancers.find(({ origin }) => origin.key === record.to);
  if (balancer) {
    const name = balancerName(balancer);
    return {
      host: path(`${name}.loadBalancerDnsName`),
      alias: create('targets.LoadBalancerTarget', path(name), inline([['evaluateTargetHealth', true]])),
    };
  }
  const gateway = gatewaysOf(region).find(({ origin }) => origin.key === record.to);
  if (gateway) {
    const name = gatewayDomainName(gateway.origin, domain.origin);
    return {
      host: path(`${managedName(gateway)}.host`),
      alias: create('targets.ApiGatewayv2DomainProperties', path(`${name}.regionalDomainName`), path(`${name}.regionalHostedZoneId`)),
    };
  }
  const cdn = cdnsOf(region).find(({ origin }) => origin.key === record.to);
  if (!cdn) return null;
  const distribution = path(`${managedName(cdn)}.distribution`);
  return { host: path(`${managedName(cdn)}.distribution.domainName`), alias: create('targets.CloudFrontTarget', distribution) };
}

function recordStatement({ plan }: Scope, domain: DomainPlan, record: RecordPlan, target: Target): Statement[] {
  const { health } = record;
  const check = `${camel(record.key)}Health`;
  return [
    ...(health
      ? [
          constant(
            check,
            create(
              'route53.HealthCheck',
              path('this'),
              `${pascal(record.key)}Health`,
              object([
                ['type', path(`route53.HealthCheckType.${health.protocol}`)],
                ['fqdn', target.host],
                ['port', health.port],
                ['resourcePath', health.path ?? undefined],
                ['requestInterval', call('Duration.seconds', health.interval)],
                ['failureThreshold', health.failures],
              ]),
            ),
          ),
          tagged(check, domain.origin),
        ]
      : []),
    performUnless(
      plan.regions.filter(({ key }) => record.retiredBy?.includes(key)).map(takesOver),
      create(
        'route53.ARecord',
        path('this'),
        `${pascal(record.key)}Record`,
        object([
          ['zone', path(`props.names.zones.${camel(domain.origin.key)}`)],
          ['recordName', record.subdomain],
          ['target', call('route53.RecordTarget.fromAlias', target.alias)],
          ['setIdentifier', record.identifier ?? undefined],
          ['healthCheck', health ? path(check) : undefined],
          ...routing(record.routing),
        ]),
      ),
    ),
  ];
}

const CONTINENTS = { AF: 'AFRICA', AS: 'ASIA', EU: 'EUROPE', NA: 'NORTH_AMERICA', OC: 'OCEANIA', SA: 'SOUTH_AMERICA' } as const;

function routing(of: RecordPlan['routing']): [string, Given][] {
  switch (of.policy) {
    case 'simple':
      return [];
    case 'weighted':
      return [['weight', of.weight]];
    case 'latency':
      return [['region', of.region]];
    case 'geolocation': {
      const place =
        of.continent === null
          ? call('route53.GeoLocation.default')
          : call('route53.GeoLocation.continent', path(`route53.Continent.${CONTINENTS[of.continent]}`));
      return [['geoLocation', place]];
    }
    case 'failover':
      return [['failover', path(`route53.Failover.${of.role}`)]];
  }
}
