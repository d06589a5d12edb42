import { Validations } from 'aws-cdk-lib';
import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';
import type { Construct } from 'constructs';
import { type BalancerProps, balancerSettings, complete, type TargetProps, targetSettings } from './listeners';

export interface NetworkBalancerProps extends BalancerProps<TargetProps & { readonly bySourceAddress?: boolean }> {
  /** Offers HTTP/2 to the clients of a TLS listener. */
  readonly alpn?: boolean;
}

/** A Network Load Balancer. Its target groups are its siblings: another scope would change their logical IDs. */
export class NetworkBalancer extends elbv2.NetworkLoadBalancer {
  readonly listener: elbv2.NetworkListener;
  private readonly groups = new Map<string, elbv2.NetworkTargetGroup>();

  constructor(scope: Construct, id: string, props: NetworkBalancerProps) {
    super(scope, id, { ...balancerSettings(props), securityGroups: [props.securityGroup], crossZoneEnabled: true });
    const { certificate, targets } = props;
    for (const [name, target] of Object.entries(targets)) {
      const group = new elbv2.NetworkTargetGroup(scope, name + 'Targets', {
        ...targetSettings(props.vpc, target, { protocol: elbv2.Protocol.TCP }),
        protocol: elbv2.Protocol[target.encrypted ? 'TLS' : 'TCP'],
      });
      if (target.bySourceAddress) {
        group.setAttribute('stickiness.enabled', 'true');
        group.setAttribute('stickiness.type', 'source_ip');
      }
      this.groups.set(name, group);
    }
    this.listener = this.addListener(certificate ? 'Encrypted' : 'Plain', {
      port: props.port,
      protocol: elbv2.Protocol[certificate ? 'TLS' : 'TCP'],
      ...(certificate && { certificates: [certificate], sslPolicy: elbv2.SslPolicy.TLS13_RES }),
      alpnPolicy: props.alpn ? elbv2.AlpnPolicy.HTTP2_PREFERRED : undefined,
      defaultAction: elbv2.NetworkListenerAction.forward([this.targetGroup(Object.keys(targets)[0] ?? '')]),
    });
    if (!props.logs) {
      Validations.of(this).acknowledge({
        id: 'AwsSolutions-ELB2',
        reason: 'Network Load Balancers write access logs only for TLS listeners.',
      });
    }
    complete(this, this.groups.values(), props);
  }

  targetGroup(id: string): elbv2.NetworkTargetGroup {
    const group = this.groups.get(id);
    if (!group) throw new Error(this.node.path + ' has no target ' + id);
    return group;
  }
}
