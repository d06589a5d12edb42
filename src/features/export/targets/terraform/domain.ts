import type { BalancerPlan, DomainPlan, RecordPlan } from '../../../../catalogue/aws-resources/plan.js';
import { access, binary, call, choice, expression, nested, ref, template, type Expression, type Item } from './syntax/hcl.js';
import type { Validation } from './input.js';
import type { Scope } from './scope.js';
import { isRetired } from './take-over.js';

const FILE = 'edge.tf';

const DOMAIN = '^([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?$';

/** The validation of a variable with a domain name. */
export function domainValidation(variable: string): Validation {
  return {
    condition: call('can', call('regex', DOMAIN, ref(`var.${variable}`))),
    message: 'Write the domain name in lower case, without a dot at the end.',
  };
}

/** The variable with the name of a domain. Its default is the name in the design. */
export function domainName(domain: DomainPlan): Expression {
  return hostName(domain.origin.key);
}

/** The name of a domain, or of a label below it. */
export function hostName(key: string, subdomain?: string): Expression {
  const name = ref(`var.${key}_domain`);
  return subdomain === undefined ? name : template(`${subdomain}.`, name);
}

/** The host in the address that programs get for a load balancer. */
export function calledHost({ origin, host }: BalancerPlan): Expression {
  if (!host) return ref(`aws_lb.${origin.key}.dns_name`);
  return host.from === 'given' ? hostName(origin.key) : hostName(host.domain, host.subdomain);
}

/** The ID of the hosted zone of a domain: the existing one, or the one created here. */
export function zoneId({ origin }: DomainPlan): Expression {
  return ref(`local.${origin.key}_zone_id`);
}

/** The name of the variable for the ID of an existing hosted zone. */
export function zoneVariable({ origin }: DomainPlan): string {
  return `${origin.key}_zone_id`;
}

/** The hosted zone of a domain and its records. */
export function printDomain(scope: Scope, domain: DomainPlan): void {
  const { origin } = domain;
  const zones = `aws_route53_zone.${origin.key}[*]`;
  const existing = ref(`var.${zoneVariable(domain)}`);
  scope.heading(FILE, origin, 'DNS');
  scope.resource(FILE, 'aws_route53_zone', origin.key, [
    ['count', choice(binary(existing, '==', null), 1, 0)],
    null,
    ['name', domainName(domain)],
    ['comment', template('Managed by Terraform for ', ref('local.name'))],
    null,
    ['tags', scope.tags(origin)],
  ]);
  scope.locals(FILE, [[`${origin.key}_zone_id`, choice(binary(existing, '==', null), call('one', ref(`${zones}.zone_id`)), existing)]]);
  for (const record of domain.records) {
    const target = targetOf(domain, record);
    if (record.health) {
      scope.resource(FILE, 'aws_route53_health_check', record.key, [
        ['type', record.health.protocol],
        ['fqdn', target.host],
        ['port', record.health.port],
        ['resource_path', record.health.path ?? undefined],
        ['request_interval', record.health.interval],
        ['failure_threshold', record.health.failures],
        null,
        ['tags', scope.tags(origin, scope.named(record.key))],
        nested('lifecycle', [['create_before_destroy', true]]),
      ]);
    }
    const retired = isRetired(scope.plan, record);
    // Terraform would move an earlier state by itself, but not together with a rename or into a module.
    if (retired) scope.moved(FILE, `aws_route53_record.${record.key}`, `aws_route53_record.${record.key}[0]`);
    scope.resource(FILE, 'aws_route53_record', record.key, [
      ...(retired ? [['count', choice(retired, 0, 1)] as const, null] : []),
      ['zone_id', zoneId(domain)],
      ['name', hostName(origin.key, record.subdomain)],
      ['type', 'A'],
      ['set_identifier', record.identifier ?? undefined],
      ['health_check_id', record.health ? ref(`aws_route53_health_check.${record.key}.id`) : undefined],
      nested('alias', [
        ['name', target.name],
        ['zone_id', target.zone],
        // Route 53 evaluates the health of load balancers only.
        ['evaluate_target_health', record.on === 'balancer'],
      ]),
      ...routing(record.routing),
    ]);
  }
  scope.output(
    `${origin.key}_name_servers`,
    `Name servers for the domain of ${origin.component}. Enter them at the registrar. Null for an existing zone.`,
    call('one', ref(`${zones}.name_servers`)),
  );
}

interface Target {
  /** Its DNS name on AWS, without a custom domain. */
  readonly host: Expression;
  readonly name: Expression;
  readonly zone: Expression;
}

function targetOf(domain: DomainPlan, { on, to }: RecordPlan): Target {
  if (on === 'gateway') {
    const customDomain = access(ref(`aws_apigatewayv2_domain_name.${to}`), domainName(domain));
    const configuration = access(access(customDomain, 'domain_name_configuration'), expression(0));
    return {
      host: call('trimprefix', ref(`aws_apigatewayv2_api.${to}.api_endpoint`), 'https://'),
      name: access(configuration, 'target_domain_name'),
      zone: access(configuration, 'hosted_zone_id'),
    };
  }
  const [name, zone] =
    on === 'cdn'
      ? [`aws_cloudfront_distribution.${to}.domain_name`, `aws_cloudfront_distribution.${to}.hosted_zone_id`]
      : [`aws_lb.${to}.dns_name`, `aws_lb.${to}.zone_id`];
  return { host: ref(name), name: ref(name), zone: ref(zone) };
}

function routing(of: DomainPlan['records'][number]['routing']): Item[] {
  switch (of.policy) {
    case 'simple':
      return [];
    case 'weighted':
      return [nested('weighted_routing_policy', [['weight', of.weight]])];
    case 'latency':
      return [nested('latency_routing_policy', [['region', of.region]])];
    case 'geolocation':
      return [nested('geolocation_routing_policy', [of.continent === null ? ['country', '*'] : ['continent', of.continent]])];
    case 'failover':
      return [nested('failover_routing_policy', [['type', of.role]])];
  }
}
