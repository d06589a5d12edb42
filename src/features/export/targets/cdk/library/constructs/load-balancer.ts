import { Duration } from 'aws-cdk-lib';
import * as elbv2 from 'aws-cdk-lib/aws-elasticloadbalancingv2';
import type { Construct } from 'constructs';
import { ORIGIN_TOKEN_HEADER } from '../constants';
import { type BalancerProps, balancerSettings, complete, type TargetProps, targetSettings } from './listeners';

export interface HttpTarget extends TargetProps {
  /** The request of the health check, and the status codes that pass. */
  readonly check: { readonly path: string; readonly codes: string };
  /** Default: HTTP/1.1. */
  readonly version?: 'HTTP2' | 'GRPC';
  /** Default: round robin. */
  readonly algorithm?: keyof typeof elbv2.TargetGroupLoadBalancingAlgorithmType;
  /** True if targets with many errors get fewer requests. */
  readonly mitigatesAnomalies?: boolean;
  /** Lifetime of the cookie that keeps a client on its target. */
  readonly sticky?: number;
  /** The targets with a weight share their requests. */
  readonly weight?: number;
}

export interface LoadBalancerProps extends BalancerProps<HttpTarget> {
  readonly idleTimeout: number;
  /** Redirects HTTP on port 80 to the listener. */
  readonly redirect?: boolean;
  /** Listener rules by their ID. */
  readonly rules?: Record<string, { readonly priority: number; readonly path: string; readonly method?: string; readonly to: string }>;
  /** Rejects each request without this value in the header `X-Origin-Token`. The first target then needs a rule too. */
  readonly cdnToken?: string;
  /** Authenticates each request. */
  readonly signIn?: { before(next: elbv2.ListenerAction): elbv2.ListenerAction };
  readonly mutualAuthentication?: elbv2.MutualAuthentication;
}

/** The interface of the role `load_balancer`. */
export interface LoadBalancerRole extends elbv2.IApplicationLoadBalancer {
  readonly loadBalancerFullName: string;
  readonly listener: elbv2.IApplicationListener;
  /** The group for an entry of `targets`. The stack adds the service to it. */
  targetGroup(id: string): elbv2.ApplicationTargetGroup;
}

/** An Application Load Balancer. Its target groups and rules are its siblings: another scope would change their logical IDs. */
export class LoadBalancer extends elbv2.ApplicationLoadBalancer implements LoadBalancerRole {
  readonly listener: elbv2.ApplicationListener;
  private readonly groups = new Map<string, elbv2.ApplicationTargetGroup>();

  constructor(scope: Construct, id: string, props: LoadBalancerProps) {
    super(scope, id, {
      ...balancerSettings(props),
      securityGroup: props.securityGroup,
      dropInvalidHeaderFields: true,
      desyncMitigationMode: elbv2.DesyncMitigationMode.DEFENSIVE,
      idleTimeout: Duration.seconds(props.idleTimeout),
    });
    const { certificate, targets, signIn, cdnToken } = props;
    for (const [name, target] of Object.entries(targets)) {
      this.groups.set(name, new elbv2.ApplicationTargetGroup(scope, name + 'Targets', groupSettings(props, target)));
    }
    const actionFor = (to: string): elbv2.ListenerAction => {
      const forward = this.forward(targets, to);
      return signIn ? signIn.before(forward) : forward;
    };
    this.listener = this.addListener(certificate ? 'Encrypted' : 'Plain', {
      port: props.port,
      protocol: elbv2.ApplicationProtocol[certificate ? 'HTTPS' : 'HTTP'],
      ...(certificate && { certificates: [certificate], sslPolicy: elbv2.SslPolicy.TLS13_RES }),
      mutualAuthentication: props.mutualAuthentication,
      open: false,
      defaultAction: cdnToken
        ? elbv2.ListenerAction.fixedResponse(403, { contentType: 'text/plain' })
        : actionFor(Object.keys(targets)[0] ?? ''),
    });
    for (const [name, { priority, path, method, to }] of Object.entries(props.rules ?? {})) {
      const conditions = [elbv2.ListenerCondition.pathPatterns([path])];
      if (method) conditions.push(elbv2.ListenerCondition.httpRequestMethods([method]));
      if (cdnToken) conditions.push(elbv2.ListenerCondition.httpHeader(ORIGIN_TOKEN_HEADER, [cdnToken]));
      new elbv2.ApplicationListenerRule(scope, name + 'Rule', { listener: this.listener, priority, conditions, action: actionFor(to) });
    }
    if (props.redirect) this.addRedirect({ open: false });
    complete(this, this.groups.values(), props);
  }

  targetGroup(id: string): elbv2.ApplicationTargetGroup {
    const group = this.groups.get(id);
    if (!group) throw new Error(this.node.path + ' has no target ' + id);
    return group;
  }

  private forward(targets: LoadBalancerProps['targets'], to: string): elbv2.ListenerAction {
    const { weight, sticky } = targets[to] ?? {};
    if (weight === undefined) return elbv2.ListenerAction.forward([this.targetGroup(to)]);
    const weighted = Object.entries(targets).filter(([, target]) => target.weight !== undefined);
    return elbv2.ListenerAction.weightedForward(
      weighted.map(([name, target]) => ({ targetGroup: this.targetGroup(name), weight: target.weight })),
      { stickinessDuration: sticky ? Duration.seconds(sticky) : undefined },
    );
  }
}

function groupSettings({ vpc }: LoadBalancerProps, target: HttpTarget): elbv2.ApplicationTargetGroupProps {
  const { check, version, algorithm = 'ROUND_ROBIN', sticky } = target;
  const protocol = target.encrypted ? 'HTTPS' : 'HTTP';
  const codes = version === 'GRPC' ? { healthyGrpcCodes: check.codes } : { healthyHttpCodes: check.codes };
  return {
    ...targetSettings(vpc, target, { protocol: elbv2.Protocol[protocol], path: check.path, ...codes }),
    protocol: elbv2.ApplicationProtocol[protocol],
    protocolVersion: version && elbv2.ApplicationProtocolVersion[version],
    loadBalancingAlgorithmType: elbv2.TargetGroupLoadBalancingAlgorithmType[algorithm],
    enableAnomalyMitigation: target.mitigatesAnomalies,
    stickinessCookieDuration: sticky ? Duration.seconds(sticky) : undefined,
  };
}
