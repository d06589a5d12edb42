import { asService, hasEngineOfRegion, isKind, type Component } from '../../../../model/index.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { cloudKind, severalZones, isWritten, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import { programOf } from '../../../contracts/program.js';
import { isReachedOnlyByCdn } from '../../../aws-resources/closed-origins.js';
import { firewallOf, type Audience } from '../../../aws-resources/firewall.js';
import { foreignHealthPaths, healthPath, ownHealthPath } from '../../../plan-parts/health-path.js';
import { kebab, slug } from '../../../plan-parts/names.js';
import { isService } from '../../../aws-resources/container-service.js';
import type { BalancerPlan, TargetHealth, TargetPlan } from '../../../aws-resources/plan.js';
import {
  warningFor,
  routed as routedByRequest,
  routedByConnection,
  type Destination,
  type Note,
  type Routed,
} from '../../../plan-parts/routing.js';
import { idleTimeoutOf, needsHttp2, noteClientProtocols, targetVersion, type Front } from './aws-connections.js';
import { fixedSharesNote, withWeights } from './split.js';
import { hasMutualTls, signInOf } from './aws-sign-in.js';
import { withPreflightRules } from './aws-preflights.js';
import { healthCheckOf, layerOf, CHECK_ON_AWS, MIN_INTERVAL_ON_AWS } from './settings.js';
import { explaining, lacking, omitting, recording } from '../../../plan-parts/note.js';

type Balancer = ComponentView<'load_balancer'>;

export const loadBalancerOnAws = cloudKind<'load_balancer'>({
  kind: 'load_balancer',
  plan: planBalancer,
  describe: describeBalancer,
});

function planBalancer(view: Balancer, context: PlanContext): PlannedResource {
  const { component } = view;
  const origin = context.originOf(component);
  const note: Note = (message, warning) => {
    context.note(component, message, warning);
  };
  const behind = servicesBehind(view, context, note);
  if (behind.length === 0) {
    context.note(component, 'It is not exported, because it calls no web or application server in its region.');
    return null;
  }
  noteFixedSettings(view, context);

  const exposed = context.callsTo(view.id).some(({ from }) => from === null);
  const isPrivate = context.isPrivate(view.id);
  if (exposed && isPrivate)
    context.note(component, 'Users call it, but it is not public, so only clients in the network can reach it.', 'action');
  const open = !isPrivate && (exposed || isWritten(component, 'public'));
  const application = layerOf(view) === 'l7';
  const listener = listenerOf(view, open, context);
  const encrypted = listener.protocol === 'HTTPS' || listener.protocol === 'TLS';
  const domains = context.domainsOf(view.id);
  const routed = application
    ? routedByRequest(withSplit(view, behind, context, note), 'wildcards and methods', context.components, note)
    : routedByConnection(behind, note);
  const front: Front = {
    listener,
    signIn: signInOf(view, listener, context),
    calls: context.callsTo(view.id).flatMap(({ calls }) => calls),
  };
  noteClientProtocols(front, note);
  const checked = application ? routed.filter((target) => targetVersion(target, front, () => undefined) !== 'GRPC') : [];
  const { path } = healthCheckOf(view) ?? CHECK_ON_AWS;
  for (const { service, warning } of foreignHealthPaths(component, path, checked, 'wildcards and methods'))
    context.note(service, warning, 'action');
  // A preflight has no cookie, so a sign-in would redirect it.
  const targets = application && !front.signIn ? withPreflightRules(routed, component, context) : routed;
  const mutualTls = hasMutualTls(view, listener, context);
  // Both forms of authentication need clients that connect directly.
  const canBeClosed = open && listener.protocol === 'HTTPS' && !front.signIn && !mutualTls;
  const audience = chooseAudience(view, { isPublic: open, canBeClosed }, context);
  const plan: BalancerPlan = {
    origin,
    type: application ? 'application' : 'network',
    public: open,
    ...(audience === 'cdn' && { isCdnOnly: true }),
    zones: severalZones(component, 'A load balancer on AWS', context),
    listener,
    idleTimeout: idleTimeoutOf(view, targets, note),
    alpn: listener.protocol === 'TLS' && [front, ...targets].some(({ calls }) => calls.some(needsHttp2)),
    redirect: listener.protocol === 'HTTPS' && audience === 'internet',
    certificate: !encrypted ? null : domains.length > 0 ? { from: 'domains', domains } : { from: 'given' },
    targets: targets.map((target) =>
      targetOf(view, { ...target, version: application ? targetVersion(target, front, note) : 'HTTP1' }, listener.protocol, context),
    ),
    firewall: application ? firewallOf(view, audience, context) : noFirewall(view, context),
    signIn: front.signIn,
    ...(mutualTls && { mutualTls }),
    logs: application || encrypted,
  };
  return { as: 'balancer', plan };
}

function chooseAudience(
  { id, component }: Balancer,
  { isPublic, canBeClosed }: Record<'isPublic' | 'canBeClosed', boolean>,
  context: PlanContext,
): Audience {
  if (!isPublic) return 'network';
  if (!canBeClosed || !isReachedOnlyByCdn(id, context)) return 'internet';
  const message = `It admits only CloudFront from now on, so clients and monitors that use its own address fail. Requests can also fail briefly during the deployment. To keep it open, connect its users with it directly in the design.`;
  context.note(component, recording({ name: 'audience', value: 'cdn', effect: 'address' }, message));
  return 'cdn';
}

/** The listener. A public one always has TLS. */
function listenerOf(view: Balancer, open: boolean, context: PlanContext): BalancerPlan['listener'] {
  if (view.tls === 'none' && open) {
    context.note(view.component, 'Its listener has TLS although `tls` is `none`, because it is public.');
  }
  const secure = open || view.tls !== 'none';
  if (layerOf(view) === 'l7') {
    if (view.tls === 'passthrough')
      context.note(
        view.component,
        explaining(['tls'], '`tls: passthrough` is exported as `terminate`, because a layer 7 balancer reads the requests.'),
      );
    return secure ? { port: 443, protocol: 'HTTPS' } : { port: 80, protocol: 'HTTP' };
  }
  if (view.tls === 'passthrough') return { port: 443, protocol: 'TCP' };
  return secure ? { port: 443, protocol: 'TLS' } : { port: 80, protocol: 'TCP' };
}

/** Maximum number of target groups of a forward action (docs.aws.amazon.com/elasticloadbalancing/latest/application/load-balancer-limits.html). */
const MAX_GROUPS = 5;

interface Behind extends Destination {
  readonly service: Component;
}

function servicesBehind({ id, component }: Balancer, context: PlanContext, note: Note): Behind[] {
  return context.callsFrom(id).flatMap(({ to, calls }) => {
    const service = context.find(to);
    if (!service || isKind(service, 'identity_provider') || isKind(service, 'waf')) return [];
    if (isService(service) && context.placeOf(service).key === context.placeOf(component).key)
      return { id: to, name: kebab(slug(service.name)), calls, service };
    note(
      lacking(to, `It does not forward to \`${to}\`, because that is not a web or application server in its region.`),
      warningFor(calls),
    );
    return [];
  });
}

function withSplit(view: Balancer, behind: readonly Behind[], { design }: PlanContext, note: Note): readonly Behind[] {
  const weighted = withWeights(behind, view, design, note);
  const count = weighted.filter(({ weight }) => weight !== undefined).length;
  if (count <= MAX_GROUPS) {
    const fixed = fixedSharesNote(weighted);
    if (fixed) note(fixed);
    return weighted;
  }
  const property = view.split === undefined ? 'targets' : 'split';
  note(
    omitting(explaining([property], `\`${property}\` is not exported for ${count} services, because AWS supports at most ${MAX_GROUPS}.`)),
  );
  return behind;
}

/** Lifetime of the cookie of a sticky session: a day, the default of AWS. */
const STICKY_SECONDS = 86_400;
/** Maximum deregistration delay in seconds. */
const MAX_DRAIN = 3600;

function targetOf(
  view: Balancer,
  { service, matches, weight, version }: Routed<Behind> & Pick<TargetPlan, 'version'>,
  listener: BalancerPlan['listener']['protocol'],
  context: PlanContext,
): TargetPlan {
  const { key } = context.originOf(service);
  const reencrypts = view.tls === 'reencrypt' || (view.tls !== 'passthrough' && service.properties.tls === 'terminate');
  const application = layerOf(view) === 'l7';
  // A TCP listener forwards all data unchanged, with or without TLS.
  const protocol = application ? (reencrypts ? 'HTTPS' : 'HTTP') : reencrypts && listener === 'TLS' ? 'TLS' : 'TCP';
  const distribution = distributionOf(view, protocol, context);
  return {
    key: context.newKey(`${context.originOf(view.component).key}_${key}`),
    service: key,
    port: programOf(service).port,
    protocol,
    version,
    matches,
    weight: weight ?? null,
    ...distribution,
    stickySeconds: STICKY_SECONDS,
    mitigatesAnomalies: distribution.algorithm === 'weighted_random',
    drain: Math.min(MAX_DRAIN, Math.max(0, Math.round(view.drain))),
    health: healthOf(view, service, version, context),
  };
}

/** The closest algorithm of a target group (docs.aws.amazon.com/elasticloadbalancing/latest/application/edit-target-group-attributes.html). */
const ALGORITHMS = {
  round_robin: 'round_robin',
  random: 'weighted_random',
  least_connections: 'least_outstanding_requests',
  weighted_round_robin: 'round_robin',
  least_response_time: 'least_outstanding_requests',
  power_of_two: 'least_outstanding_requests',
  ip_hash: 'round_robin',
} as const;

function distributionOf(
  view: Balancer,
  protocol: TargetPlan['protocol'],
  context: PlanContext,
): Pick<TargetPlan, 'algorithm' | 'stickiness'> {
  const hashes = view.algorithm === 'ip_hash';
  const sticky = view.sticky || hashes;
  if (layerOf(view) === 'l4') {
    // docs.aws.amazon.com/elasticloadbalancing/latest/network/edit-target-group-attributes.html
    const refused = sticky && protocol === 'TLS';
    if (refused)
      context.note(
        view.component,
        omitting(
          explaining(
            ['sticky'],
            '`sticky` is not exported with `tls: reencrypt` on layer 4. AWS supports it with `tls: terminate` and `tls: passthrough`.',
          ),
        ),
      );
    return { algorithm: null, stickiness: sticky && !refused ? 'source_ip' : null };
  }
  const algorithm = ALGORITHMS[view.algorithm];
  return { algorithm: sticky && algorithm === 'weighted_random' ? 'round_robin' : algorithm, stickiness: sticky ? 'cookie' : null };
}

/** The health check of the design within the limits of AWS, or the defaults of AWS (docs.aws.amazon.com/elasticloadbalancing/latest/application/target-group-health-checks.html). */
function healthOf(view: Balancer, service: Component, version: TargetPlan['version'], context: PlanContext): TargetHealth {
  const wanted = healthCheckOf(view) ?? CHECK_ON_AWS;
  const note = (message: string): void => {
    context.note(view.component, message);
  };
  const interval = Math.min(300, Math.max(MIN_INTERVAL_ON_AWS, Math.round(wanted.interval)));
  if (interval !== wanted.interval) note(`AWS checks health every 5 to 300 s: ${interval} s instead of ${wanted.interval} s.`);
  const unhealthy = Math.min(10, Math.max(2, Math.round(wanted.failures)));
  if (unhealthy !== wanted.failures) note(`AWS removes a target after 2 to 10 failures: ${unhealthy} instead of ${wanted.failures}.`);
  const timeout = Math.min(interval - 1, 120, Math.max(2, Math.round(wanted.timeout)));
  if (timeout !== wanted.timeout)
    note(`AWS supports health check timeouts of 2 to 120 s, shorter than the interval: ${timeout} s instead of ${wanted.timeout} s.`);
  const healthy = Math.min(10, Math.max(2, Math.round(wanted.successes)));
  if (healthy !== (view.health_check?.successes ?? healthy))
    note(`AWS returns a target after 2 to 10 successes: ${healthy} instead of ${wanted.successes}.`);
  const protocol = layerOf(view) === 'l7' ? 'http' : 'tcp';
  if (protocol !== (view.health_check?.protocol ?? protocol))
    note(`Its health check is exported with \`protocol: ${protocol}\`, that of its layer.`);
  const timing = { interval, timeout, healthy, unhealthy };
  if (layerOf(view) === 'l4') return { path: null, codes: null, ...timing };
  const own = ownHealthPath(service);
  const path = own ?? wanted.path;
  const notePath = (message: string): void => {
    context.note(own === undefined ? view.component : service, message);
  };
  if (version !== 'GRPC') return { path: healthPath(path, notePath), codes: '200-399', ...timing };
  if (/^\/\w+(?:\.\w+)+\/\w+$/.test(path)) return { path, codes: '0', ...timing };
  if (path !== '/') notePath('The `path` of its health check is not `/package.Service/Method`, so any answering gRPC server is healthy.');
  // Every gRPC server answers an unknown method with status 12.
  return { path: '/AWS.ALB/healthcheck', codes: '12', ...timing };
}

function noFirewall(view: Balancer, context: PlanContext): null {
  const [waf] = context.wafsBefore(view.id).flatMap((id) => context.find(id) ?? []);
  if (view.rate_limit !== undefined || waf?.properties.rate_limit !== undefined)
    context.note(view.component, '`rate_limit` is not exported, because AWS limits the request rate only on layer 7.');
  return null;
}

function noteFixedSettings(view: Balancer, context: PlanContext): void {
  const { component } = view;
  if (view.redundancy === 'none' && !component.assumesDefaults && hasEngineOfRegion(asService(component)))
    context.note(
      component,
      'It is exported as a managed load balancer with failover and a health check. Without a region, the checks and the scorecard count one machine.',
    );
  if (view.drain > MAX_DRAIN) context.note(component, `AWS drains a target for at most ${MAX_DRAIN} s instead of ${view.drain} s.`);
}

function describeBalancer(built: PlannedResource): string | null {
  if (built?.as !== 'balancer') return null;
  const { type, listener, firewall } = built.plan;
  const rate = firewall?.rate;
  const limit = rate ? `, ${rate.limit} requests per ${rate.window} s${rate.per === 'client' ? ' and client' : ''}` : '';
  const reach = built.plan.public ? 'public' : 'internal';
  const where = built.plan.isCdnOnly ? 'only for CloudFront' : reach;
  return `${type === 'application' ? 'Application' : 'Network'} Load Balancer: ${where}, ${listener.protocol} on port ${listener.port}${firewall ? `, firewall${limit}` : ''}`;
}
