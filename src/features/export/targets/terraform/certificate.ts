import type { Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { domainName, hostName, zoneId } from './domain.js';
import { access, forEach, list, nested, object, ref, type Body } from './syntax/hcl.js';
import type { Scope } from './scope.js';

const FILE = 'edge.tf';

/** A certificate for domains, with its DNS validation. `at` sets its region, when that is not the region of the provider. */
export function printCertificate(
  scope: Scope,
  region: RegionPlan,
  origin: Origin,
  keys: readonly string[],
  regionArgument: Body = [],
  subdomain?: string,
): void {
  const domains = keys.flatMap((key) => scope.plan.domains.filter((domain) => domain.origin.key === key));
  const [first, ...others] = domains;
  if (!first) return;
  const certificate = `aws_acm_certificate.${origin.key}`;
  const zones = domains.map((domain) => [domainName(domain), zoneId(domain)] as const);
  scope.resource(
    FILE,
    'aws_acm_certificate',
    origin.key,
    [
      ...regionArgument,
      ['domain_name', hostName(first.origin.key, subdomain)],
      ['subject_alternative_names', others.length > 0 ? list(others.map(domainName)) : undefined],
      ['validation_method', 'DNS'],
      null,
      ['tags', scope.tags(origin)],
      nested('lifecycle', [['create_before_destroy', true]]),
    ],
    region,
  );
  scope.remark(FILE, 'DNS records that validate the certificate. Certificates of several regions share them.');
  scope.resource(FILE, 'aws_route53_record', `${origin.key}_certificate`, [
    ['for_each', forEach(['option'], ref(`${certificate}.domain_validation_options`), ref('option'), ref('option.domain_name'))],
    null,
    ['zone_id', zones.length === 1 && zones[0] ? zones[0][1] : access(object(zones), ref('each.key'))],
    ['name', ref('each.value.resource_record_name')],
    ['type', ref('each.value.resource_record_type')],
    ['ttl', 60],
    ['records', list([ref('each.value.resource_record_value')])],
    ['allow_overwrite', true],
  ]);
  scope.resource(
    FILE,
    'aws_acm_certificate_validation',
    origin.key,
    [
      ...regionArgument,
      ['certificate_arn', ref(`${certificate}.arn`)],
      ['validation_record_fqdns', forEach(['record'], ref(`aws_route53_record.${origin.key}_certificate`), ref('record.fqdn'))],
    ],
    region,
  );
}
