import type { DomainPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { domainName, zoneVariable } from '../domain.js';
import { call, choice } from '../syntax/hcl.js';
import { isRetired } from '../take-over.js';
import { Call, type Calls } from './call.js';
import { at, mapOf, record } from './printed.js';

/** Domains have no region, so their calls belong to that of the default provider. */
export function callDomains(calls: Calls, region: RegionPlan): void {
  if (region.key === calls.scope.home) for (const domain of calls.scope.plan.domains) callDomain(calls, region, domain);
}

function callDomain(calls: Calls, region: RegionPlan, plan: DomainPlan): void {
  const { key } = plan.origin;
  const dns = new Call(calls, 'dns', region, plan.origin);
  dns.take(`aws_route53_zone.${key}`, 'this[0]', { '[*].name_servers': 'name_servers' });
  dns.takeLocal(`${key}_zone_id`, 'zone_id');
  const records = plan.records.map((each) => {
    const { key: name, subdomain, identifier } = each;
    const printed = dns.take(`aws_route53_record.${name}`, `this["${name}"]`);
    const fields = record({
      host: at(printed, 'alias.name'),
      zone_id: at(printed, 'alias.zone_id'),
      target_health: at(printed, 'alias.evaluate_target_health'),
      subdomain,
      identifier,
      weight: at(printed, 'weighted_routing_policy.weight'),
      region: at(printed, 'latency_routing_policy.region'),
      continent: at(printed, 'geolocation_routing_policy.continent') ?? at(printed, 'geolocation_routing_policy.country'),
      failover: at(printed, 'failover_routing_policy.type'),
    });
    return { entry: [name, fields] as const, retired: isRetired(calls.scope.plan, each) };
  });
  const lasting = mapOf(records.filter(({ retired }) => !retired).map(({ entry }) => entry));
  const conditional = records.flatMap(({ entry, retired }) => (retired ? [choice(retired, mapOf([]), mapOf([entry]))] : []));
  const checks = plan.records.map(({ key: name, health }) => {
    const printed = dns.take(`aws_route53_health_check.${name}`, `this["${name}"]`);
    return [name, printed && record({ host: at(printed, 'fqdn'), ...health })] as const;
  });
  dns.pass({
    domain: domainName(plan),
    existing_zone_id: dns.variable(zoneVariable(plan)),
    records: conditional.length > 0 ? call('merge', lasting, ...conditional) : lasting,
    health_checks: mapOf(checks),
  });
}
