import type { BalancerPlan, Origin } from '../../../../catalogue/aws-resources/plan.js';
import { call, constant, create, object, path, sum, type Code, type Statement } from './code.js';
import { tagged } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

/** The name of a domain, or of a label below it. */
export function hostName(key: string, subdomain?: string): Code {
  const name = path(`config.domains.${camel(key)}`);
  return subdomain === undefined ? name : sum(`${subdomain}.`, name);
}

/** The address that programs get for a load balancer. `construct` is the path of the load balancer. */
export function calledAddress({ origin, host, listener }: BalancerPlan, construct: string): Code {
  const port = `:${listener.port}`;
  if (!host) return sum(path(`${construct}.loadBalancerDnsName`), port);
  return sum(host.from === 'given' ? hostName(origin.key) : hostName(host.domain, host.subdomain), port);
}

/** Statements for a certificate of domains, with DNS validation in their hosted zones. */
export function domainCertificate(origin: Origin, keys: readonly string[], subdomain?: string): Statement[] {
  const name = `${camel(origin.key)}Certificate`;
  const domains = keys.map((key) => ({
    name: hostName(key, subdomain),
    zone: path(`props.names.zones.${camel(key)}`),
  }));
  const [first, ...others] = domains;
  if (!first) return [];
  const validation =
    others.length === 0
      ? call('acm.CertificateValidation.fromDns', first.zone)
      : call(
          'acm.CertificateValidation.fromDnsMultiZone',
          call(
            'Object.fromEntries',
            domains.map((each) => [each.name, each.zone]),
          ),
        );
  return [
    constant(
      name,
      create(
        'acm.Certificate',
        path('this'),
        `${pascal(origin.key)}Certificate`,
        object([
          ['domainName', first.name],
          ['subjectAlternativeNames', others.length > 0 ? others.map((each) => each.name) : undefined],
          ['validation', validation],
        ]),
      ),
    ),
    tagged(name, origin),
  ];
}
