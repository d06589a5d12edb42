import type { DomainPlan, RecordPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { gatewayHost } from '../references/managed.js';
import { hostName } from '../references/network.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf, merged, record } from '../syntax/blocks.js';
import { access, call, choice, expression, ref, type Expression } from '../syntax/hcl.js';
import { isRetired } from '../variables/take-over.js';

/** A domain has no region, so its call belongs to that of the default provider. */
export function callDomain(root: Root, plan: DomainPlan): void {
  if (!root.home) return;
  const { key, component } = plan.origin;
  const dns = new Call(root, 'dns', root.home, plan.origin);
  const records = plan.records.map((each) => ({
    entry: [each.key, recordOf(root, key, each)] as const,
    retired: isRetired(root.plan, each),
  }));
  const lasting = mapOf(records.filter(({ retired }) => !retired).map(({ entry }) => entry));
  const conditional = records.flatMap(({ entry, retired }) => (retired ? [choice(retired, mapOf([]), mapOf([entry]))] : []));
  dns.pass({
    domain: hostName(key),
    existing_zone_id: ref(`var.${key}_zone_id`),
    records: merged(lasting, ...conditional),
    health_checks: mapOf(
      plan.records.map((each) => [each.key, each.health ? record({ host: checkedHost(root, each), ...each.health }) : undefined]),
    ),
  });
  root.output(
    `${key}_name_servers`,
    `Name servers for the domain of ${component}. Enter them at the registrar. Null for an existing zone.`,
    call('one', root.module(key, 'name_servers')),
  );
}

function recordOf(root: Root, domain: string, { on, to, subdomain, identifier, routing }: RecordPlan): Expression {
  const custom = access(access(access(root.module(to, 'domains'), hostName(domain)), 'domain_name_configuration'), expression(0));
  return record({
    host: on === 'gateway' ? access(custom, 'target_domain_name') : root.module(to, 'host'),
    zone_id: on === 'gateway' ? access(custom, 'hosted_zone_id') : root.module(to, 'zone_id'),
    // Route 53 evaluates the health of load balancers only.
    target_health: on === 'balancer',
    subdomain,
    identifier,
    weight: routing.policy === 'weighted' ? routing.weight : undefined,
    region: routing.policy === 'latency' ? routing.region : undefined,
    continent: routing.policy === 'geolocation' ? (routing.continent ?? '*') : undefined,
    failover: routing.policy === 'failover' ? routing.role : undefined,
  });
}

/** The DNS name of the target of a record on AWS, without a custom domain. */
function checkedHost(root: Root, { on, to }: RecordPlan): Expression {
  return on === 'gateway' ? gatewayHost(root, to) : root.module(to, 'host');
}
