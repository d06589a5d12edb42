import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { BalancerPlan, RegionPlan, TargetPlan } from '../../../../catalogue/aws-resources/plan.js';
import { ORIGIN_TOKEN_HEADER, storesToken } from '../../../../catalogue/aws-resources/closed-origins.js';
import { listSenderAddresses, ORIGIN_TOKEN, printOriginToken } from './closed-origins.js';
import { listenerRules } from '../../../../catalogue/aws-plan/listener-rules.js';
import { printCertificate } from './certificate.js';
import { comment, list, nested, object, ref, template, type Body, type Expression, type Item } from './syntax/hcl.js';
import { printLogBucket } from './log-bucket.js';
import { subnetIds } from './network.js';
import { policy, statement } from './policy.js';
import { printFirewall } from './firewall.js';
import { mutualAuthentication } from './authentication.js';
import { encryptedTransportOnly } from './security.js';
import { describeOrigin, type Scope } from './scope.js';
import { printSignInClient, signInAction } from './sign-in.js';
import { ownNetwork, shared } from './existing.js';

const FILE = 'edge.tf';

/** Length limit of the names of load balancers and target groups. */
const NAME_LENGTH = 32;

export function printEdge(scope: Scope, region: RegionPlan): void {
  if (storesToken(scope.plan, region)) printOriginToken(scope, region);
  scope.about(region.origin);
  if (region.balancers.some(({ logs }) => logs) || region.managed.some(({ is }) => is === 'bucket')) printAccessLogs(scope, region);
  for (const balancer of region.balancers) {
    scope.heading(FILE, balancer.origin, balancer.type === 'application' ? 'Application Load Balancer' : 'Network Load Balancer');
    printBalancer(scope, region, balancer);
    if (balancer.certificate?.from === 'domains')
      printCertificate(scope, region, balancer.origin, balancer.certificate.domains, [], balancer.certificate.subdomain);
    for (const target of balancer.targets) printTargetGroup(scope, region, balancer, target);
    printSignInClient(scope, region, balancer);
    printListeners(scope, region, balancer);
    if (balancer.firewall) printFirewall(scope, region, balancer.origin, balancer.firewall, ref(`aws_lb.${balancer.origin.key}.arn`));
    scope.output(
      `${balancer.origin.key}_address`,
      `DNS name of ${balancer.origin.component}.`,
      ref(`aws_lb.${balancer.origin.key}.dns_name`),
    );
  }
}

function printBalancer(scope: Scope, region: RegionPlan, balancer: BalancerPlan): void {
  const { origin } = balancer;
  const application = balancer.type === 'application';
  const body: Body = [
    ['name', scope.named(origin.key, NAME_LENGTH)],
    ['load_balancer_type', balancer.type],
    ['internal', !balancer.public],
    ['subnets', subnetIds(scope, region, balancer.public ? 'public' : 'private', balancer.zones)],
    ['security_groups', list([ref(`aws_security_group.${origin.key}.id`)])],
    ['enable_deletion_protection', ref('var.deletion_protection')],
    ['drop_invalid_header_fields', application ? true : undefined],
    ['desync_mitigation_mode', application ? 'defensive' : undefined],
    ['idle_timeout', application ? balancer.idleTimeout : undefined],
    ['enable_cross_zone_load_balancing', application ? undefined : true],
    null,
    ['tags', scope.tags(origin)],
    ...(balancer.logs ? accessLogs(scope, region, balancer) : []),
    ...dependencies(scope, region, balancer),
  ];
  scope.resource(FILE, 'aws_lb', origin.key, body, region);
}

function accessLogs(scope: Scope, region: RegionPlan, balancer: BalancerPlan): Item[] {
  const bucket = scope.label(region, 'logs');
  return [
    nested('access_logs', [
      ['bucket', ref(`aws_s3_bucket.${bucket}.id`)],
      ['prefix', kebab(balancer.origin.key)],
      ['enabled', true],
    ]),
  ];
}

/** The dependencies of a load balancer: the policy of its log bucket, and the internet gateway that makes a public one reachable. */
function dependencies(scope: Scope, region: RegionPlan, balancer: BalancerPlan): Item[] {
  const first = [
    ...(balancer.logs ? [ref(`aws_s3_bucket_policy.${scope.label(region, 'logs')}`)] : []),
    ...(balancer.public ? ownNetwork(region, `aws_internet_gateway.${scope.label(region)}`) : []),
  ];
  if (first.length === 0) return [];
  return [comment('Access logs and internet traffic need these first.'), { is: 'attribute', name: 'depends_on', value: list(first) }];
}

function printTargetGroup(scope: Scope, region: RegionPlan, balancer: BalancerPlan, target: TargetPlan): void {
  const { health } = target;
  scope.resource(
    FILE,
    'aws_lb_target_group',
    target.key,
    [
      // A prefix has at most 6 characters, because the provider adds 26. With a prefix, a replaced target group exists beside its successor until the
      // listener has switched over.
      ['name_prefix', `${kebab(target.service).slice(0, 5).replace(/-$/, '')}-`],
      ['vpc_id', shared(scope, region, 'vpc_id')],
      ['target_type', 'ip'],
      ['port', target.port],
      ['protocol', target.protocol],
      ['protocol_version', target.version === 'HTTP1' ? undefined : target.version],
      ['deregistration_delay', target.drain],
      ['load_balancing_algorithm_type', target.algorithm ?? undefined],
      ['load_balancing_anomaly_mitigation', target.mitigatesAnomalies ? 'on' : undefined],
      null,
      ['tags', scope.tags(balancer.origin, scope.named(target.key))],
      nested('lifecycle', [['create_before_destroy', true]]),
      nested('health_check', [
        ['protocol', health.path === null ? 'TCP' : target.protocol],
        ['path', health.path ?? undefined],
        ['matcher', health.codes ?? undefined],
        ['interval', health.interval],
        ['timeout', health.timeout],
        ['healthy_threshold', health.healthy],
        ['unhealthy_threshold', health.unhealthy],
      ]),
      target.stickiness !== null &&
        nested('stickiness', [
          ['enabled', true],
          ['type', target.stickiness === 'cookie' ? 'lb_cookie' : 'source_ip'],
          ['cookie_duration', target.stickiness === 'cookie' ? target.stickySeconds : undefined],
        ]),
    ],
    region,
  );
}

function printListeners(scope: Scope, region: RegionPlan, balancer: BalancerPlan): void {
  const { origin, listener } = balancer;
  const encrypted = listener.protocol === 'HTTPS' || listener.protocol === 'TLS';
  const [first] = balancer.targets;
  if (!first) return;
  scope.resource(
    FILE,
    'aws_lb_listener',
    `${origin.key}_main`,
    [
      ['load_balancer_arn', ref(`aws_lb.${origin.key}.arn`)],
      ['port', listener.port],
      ['protocol', listener.protocol],
      ['ssl_policy', encrypted ? BASELINE.tlsPolicy : undefined],
      ['alpn_policy', balancer.alpn ? 'HTTP2Preferred' : undefined],
      ['certificate_arn', certificateArn(balancer)],
      null,
      ['tags', scope.tags(origin)],
      mutualAuthentication(balancer),
      signInAction('default_action', balancer),
      ...(balancer.isCdnOnly
        ? rejectOthers(scope)
        : [nested('default_action', [['type', 'forward'], ['order', balancer.signIn ? 2 : undefined], forward(balancer, first)])]),
    ],
    region,
  );
  for (const { key, target, priority, path, method } of listenerRules(balancer)) {
    scope.resource(
      FILE,
      'aws_lb_listener_rule',
      key,
      [
        ['listener_arn', ref(`aws_lb_listener.${origin.key}_main.arn`)],
        ['priority', priority],
        null,
        ['tags', scope.tags(origin)],
        nested('condition', [nested('path_pattern', [['values', list([path])]])]),
        method !== null && nested('condition', [nested('http_request_method', [['values', list([method])]])]),
        balancer.isCdnOnly === true && TOKEN_CONDITION,
        signInAction('action', balancer),
        nested('action', [['type', 'forward'], ['order', balancer.signIn ? 2 : undefined], forward(balancer, target)]),
      ],
      region,
    );
  }
  if (!balancer.redirect) return;
  scope.resource(
    FILE,
    'aws_lb_listener',
    `${origin.key}_redirect`,
    [
      ['load_balancer_arn', ref(`aws_lb.${origin.key}.arn`)],
      ['port', 80],
      ['protocol', 'HTTP'],
      null,
      ['tags', scope.tags(origin)],
      nested('default_action', [
        ['type', 'redirect'],
        nested('redirect', [
          ['port', String(listener.port)],
          ['protocol', 'HTTPS'],
          ['status_code', 'HTTP_301'],
        ]),
      ]),
    ],
    region,
  );
}

const TOKEN_CONDITION = nested('condition', [
  nested('http_header', [
    ['http_header_name', ORIGIN_TOKEN_HEADER],
    ['values', list([ORIGIN_TOKEN])],
  ]),
]);

/** The listener of a closed origin. Its rules take the requests with the token. */
function rejectOthers({ plan }: Scope): Body {
  return [
    nested('default_action', [
      ['type', 'fixed-response'],
      nested('fixed_response', [
        ['content_type', 'text/plain'],
        ['status_code', '403'],
      ]),
    ]),
    comment('CloudFront must send the token before the listener requires it.'),
    ['depends_on', listSenderAddresses(plan).map(ref)],
  ];
}

/** The rule or listener that attaches a target group to its load balancer. ECS rejects a service before that. */
export function forwarderOf(balancer: BalancerPlan, of: TargetPlan): Expression {
  const rule = listenerRules(balancer).find(({ target }) => target === of || (target.weight !== null && of.weight !== null));
  return ref(rule ? `aws_lb_listener_rule.${rule.key}` : `aws_lb_listener.${balancer.origin.key}_main`);
}

/** Forwards to a target group, or to several by weight. A client with a sticky task stays with its target group. */
function forward(balancer: BalancerPlan, target: TargetPlan): Body[number] {
  if (target.weight === null) return ['target_group_arn', ref(`aws_lb_target_group.${target.key}.arn`)];
  const targets = balancer.targets.filter(({ weight }) => weight !== null);
  return nested('forward', [
    ...targets.map(({ key, weight }) =>
      nested('target_group', [
        ['arn', ref(`aws_lb_target_group.${key}.arn`)],
        ['weight', weight ?? 0],
      ]),
    ),
    targets.some(({ stickiness }) => stickiness !== null) &&
      nested('stickiness', [
        ['enabled', true],
        ['duration', target.stickySeconds],
      ]),
  ]);
}

function certificateArn(balancer: BalancerPlan): Expression | undefined {
  if (!balancer.certificate) return undefined;
  return balancer.certificate.from === 'given'
    ? ref(`var.${balancer.origin.key}_certificate_arn`)
    : ref(`aws_acm_certificate_validation.${balancer.origin.key}.certificate_arn`);
}

function printAccessLogs(scope: Scope, region: RegionPlan): void {
  const label = scope.label(region, 'logs');
  const bucket = `aws_s3_bucket.${label}`;
  scope.remark(FILE, `Access logs${region.origin ? ` in ${describeOrigin(region.origin)}` : ''}`);
  const part = printLogBucket(scope, region, FILE, {
    label,
    suffix: 'logs',
    tags: scope.regionTags(region, scope.named(label)),
    ownership: 'BucketOwnerEnforced',
    reason: 'Load balancers can write only to buckets with SSE-S3 encryption.',
  });
  const account = ref('data.aws_caller_identity.current.account_id');
  const objectsOf = (type: BalancerPlan['type']): Expression[] =>
    region.balancers
      .filter((balancer) => balancer.logs && balancer.type === type)
      .map(({ origin }) => template(ref(`${bucket}.arn`), `/${kebab(origin.key)}/AWSLogs/`, account, '/*'));
  part('aws_s3_bucket_policy', [
    [
      'policy',
      policy([
        encryptedTransportOnly(bucket),
        ...serverLogs(region, bucket),
        ...applicationLogs(objectsOf('application')),
        ...networkLogs(objectsOf('network'), region, bucket),
      ]),
    ],
    null,
    ['depends_on', list([ref(`aws_s3_bucket_public_access_block.${label}`)])],
  ]);
}

/**
 * Lets Application Load Balancers write their logs, with their own service principal
 * (docs.aws.amazon.com/elasticloadbalancing/latest/application/enable-access-logging.html).
 */
function applicationLogs(objects: readonly Expression[]): Expression[] {
  if (objects.length === 0) return [];
  const principal = object([['Service', 'logdelivery.elasticloadbalancing.amazonaws.com']]);
  return [statement(['s3:PutObject'], objects, { sid: 'ApplicationLogs', principal })];
}

/**
 * Lets Network Load Balancers write their logs, with the principal for log delivery, which checks the bucket ACL first
 * (docs.aws.amazon.com/elasticloadbalancing/latest/network/enable-access-logs.html).
 */
function networkLogs(objects: readonly Expression[], region: RegionPlan, bucket: string): Expression[] {
  if (objects.length === 0) return [];
  const account = ref('data.aws_caller_identity.current.account_id');
  const principal = object([['Service', 'delivery.logs.amazonaws.com']]);
  const condition = object([
    ['StringEquals', object([['aws:SourceAccount', account]])],
    ['ArnLike', object([['aws:SourceArn', template(`arn:aws:logs:${region.code}:`, account, ':*')]])],
  ]);
  return [
    statement(['s3:PutObject'], objects, { sid: 'NetworkLogs', principal, condition }),
    statement(['s3:GetBucketAcl'], [ref(`${bucket}.arn`)], { sid: 'NetworkLogsCheck', principal, condition }),
  ];
}

/** Lets S3 write the access logs of buckets. */
function serverLogs(region: RegionPlan, bucket: string): Expression[] {
  const buckets = region.managed.filter(({ is }) => is === 'bucket').map(({ origin }) => origin.key);
  if (buckets.length === 0) return [];
  return [
    statement(
      ['s3:PutObject'],
      buckets.map((key) => template(ref(`${bucket}.arn`), `/${kebab(key)}/*`)),
      {
        sid: 'ServerLogs',
        principal: object([['Service', 'logging.s3.amazonaws.com']]),
        condition: object([
          // The ARN of a bucket names no account.
          ['StringEquals', object([['aws:SourceAccount', ref('data.aws_caller_identity.current.account_id')]])],
          ['ArnLike', object([['aws:SourceArn', list(buckets.map((key) => ref(`aws_s3_bucket.${key}.arn`)))]])],
        ]),
      },
    ),
  ];
}
