import { CfnOutput, Duration, Tags } from 'aws-cdk-lib';
import type * as acm from 'aws-cdk-lib/aws-certificatemanager';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';
import type * as s3 from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';

/** The settings of both types of load balancer. All times are in seconds. */
export interface BalancerProps<Target> {
  /** Name in the design. */
  readonly component: string;
  readonly vpc: ec2.IVpc;
  /** Default: all zones of the network. */
  readonly availabilityZones?: string[];
  /** It has all rules already. */
  readonly securityGroup: ec2.ISecurityGroup;
  readonly isPublic: boolean;
  readonly port: number;
  /** With it, the listener ends TLS. */
  readonly certificate?: acm.ICertificate;
  /** Target groups by their ID. The first gets the requests that no rule selects. */
  readonly targets: Record<string, Target>;
  readonly logs?: { readonly bucket: s3.IBucket; readonly prefix: string };
  readonly deletionProtection: boolean;
  readonly tags: Record<string, string>;
}

export interface TargetProps {
  readonly port: number;
  /** True if the targets get TLS. */
  readonly encrypted?: boolean;
  /** Time for open requests to a target that leaves. */
  readonly drain: number;
  readonly health: Record<'interval' | 'timeout' | 'healthy' | 'unhealthy', number>;
}

export function balancerSettings({
  vpc,
  isPublic,
  availabilityZones,
  deletionProtection,
}: BalancerProps<unknown>): elbv2.BaseLoadBalancerProps {
  const vpcSubnets = { subnetGroupName: isPublic ? 'public' : 'private', availabilityZones };
  return { vpc, internetFacing: isPublic, vpcSubnets, deletionProtection };
}

export function targetSettings(
  vpc: ec2.IVpc,
  { port, drain, health }: TargetProps,
  check: elbv2.HealthCheck,
): elbv2.BaseTargetGroupProps & { port: number } {
  return {
    vpc,
    port,
    targetType: elbv2.TargetType.IP,
    deregistrationDelay: Duration.seconds(drain),
    healthCheck: {
      ...check,
      interval: Duration.seconds(health.interval),
      timeout: Duration.seconds(health.timeout),
      healthyThresholdCount: health.healthy,
      unhealthyThresholdCount: health.unhealthy,
    },
  };
}

/** Adds the access logs, the tags and the output of a load balancer. */
export function complete(
  balancer: elbv2.BaseLoadBalancer,
  groups: Iterable<Construct>,
  { component, logs, tags }: BalancerProps<unknown>,
): void {
  if (logs) balancer.logAccessLogs(logs.bucket, logs.prefix);
  for (const part of [balancer, ...groups]) {
    for (const [key, value] of Object.entries(tags)) Tags.of(part).add(key, value);
  }
  new CfnOutput(balancer.stack, balancer.node.id + 'Address', {
    value: balancer.loadBalancerDnsName,
    description: 'DNS name of ' + component + '.',
  });
}
