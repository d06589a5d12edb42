import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { hostName } from '../references/network.js';
import type { Place, Root } from '../root/root.js';
import { access, forEach, nested, object, ref, type Expression } from '../syntax/hcl.js';

interface CertificateOptions {
  /** The code of its region, if that is not the region of the provider. */
  readonly code?: string | undefined;
  /** The label below the first domain that it is for. */
  readonly subdomain?: string | undefined;
}

/** Declares a certificate with its DNS validation, and returns its ARN. Undefined without a domain. */
export function addCertificate(
  root: Root,
  region: RegionPlan,
  origin: Origin,
  keys: readonly string[],
  { code, subdomain }: CertificateOptions = {},
): Expression | undefined {
  const domains = keys.filter((key) => root.plan.domains.some((domain) => domain.origin.key === key));
  const [first, ...others] = domains;
  if (first === undefined) return undefined;
  const { key } = origin;
  const place: Place = { file: 'edge.tf', region, origin };
  const certificate = `aws_acm_certificate.${key}`;
  const zones = object(domains.map((domain) => [hostName(domain), root.module(domain, 'zone_id')]));
  root.resource(place, 'aws_acm_certificate', key, [
    ['region', code],
    ['domain_name', hostName(first, subdomain)],
    ['subject_alternative_names', others.length > 0 ? others.map((domain) => hostName(domain)) : undefined],
    ['validation_method', 'DNS'],
    ['tags', root.tags(origin)],
    nested('lifecycle', [['create_before_destroy', true]]),
  ]);
  root.remark(place.file, 'DNS records that validate the certificate. Certificates of several regions share them.');
  root.resource(place, 'aws_route53_record', `${key}_certificate`, [
    ['for_each', forEach(['option'], root.ref(certificate, 'domain_validation_options'), ref('option'), ref('option.domain_name'))],
    null,
    ['zone_id', others.length === 0 ? root.module(first, 'zone_id') : access(zones, ref('each.key'))],
    ['name', ref('each.value.resource_record_name')],
    ['type', ref('each.value.resource_record_type')],
    ['ttl', 60],
    ['records', [ref('each.value.resource_record_value')]],
    ['allow_overwrite', true],
  ]);
  root.resource(place, 'aws_acm_certificate_validation', key, [
    ['region', code],
    ['certificate_arn', root.ref(certificate, 'arn')],
    ['validation_record_fqdns', forEach(['record'], root.ref(`aws_route53_record.${key}_certificate`), ref('record.fqdn'))],
  ]);
  return root.ref(`aws_acm_certificate_validation.${key}`, 'certificate_arn');
}
