import { CfnOutput, Fn } from 'aws-cdk-lib';
import * as route53 from 'aws-cdk-lib/aws-route53';
import type { Construct } from 'constructs';

export interface ZoneProps {
  readonly domain: string;
  /** ID of an existing hosted zone. Without it, a zone is created. */
  readonly existing?: string;
  /** Description of the output with the name servers, for the registrar. */
  readonly description: string;
}

/** The existing hosted zone of a domain, or a new one with its name servers as an output. */
export function hostedZone(scope: Construct, id: string, props: ZoneProps): route53.IPublicHostedZone {
  const { domain: zoneName, existing, description } = props;
  if (existing) {
    return route53.PublicHostedZone.fromPublicHostedZoneAttributes(scope, id, { hostedZoneId: existing, zoneName });
  }
  const zone = new route53.PublicHostedZone(scope, id, { zoneName });
  new CfnOutput(scope, id.replace(/Zone$/, 'NameServers'), {
    value: Fn.join(', ', zone.hostedZoneNameServers ?? []),
    description,
  });
  return zone;
}
