import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import { EDGE_REGION, type CdnOriginPlan, type CdnPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { needsAdditionalMetrics } from '../../../../../catalogue/aws-resources/edge-alarms.js';
import {
  allBehaviours,
  CACHED_ERRORS,
  sharedPolicies,
  type CacheBehaviour,
  type Shared,
} from '../../../../../catalogue/aws-resources/cache-behaviours.js';
import { ORIGIN_TOKEN_HEADER, VIEWER_ADDRESS_FUNCTION } from '../../../../../catalogue/aws-resources/closed-origins.js';
import { ORIGIN_TOKEN } from '../closed-origins.js';
import { printCertificate } from '../certificate.js';
import { printAcl } from '../firewall.js';
import { call, comment, list, nested, ref, template, type Body, type Expression, type Item } from '../syntax/hcl.js';
import { printLogBucket } from '../log-bucket.js';
import { policy } from '../policy.js';
import { ADMINISTRATION, encryptedTransportOnly, keyArn, logWriters } from '../security.js';
import { siteOriginsOf } from '../../../readme/site-upload.js';
import type { Scope } from '../scope.js';
import { isOptInRegion } from '../../../../../catalogue/aws-resources/offerings.js';
import { hostName } from '../domain.js';

const FILE = 'edge.tf';
/** CloudFront deletes no policy that is in use, so the distribution must change first. */
const DELETED_LAST = nested('lifecycle', [['create_before_destroy', true]]);

export function printCdn(scope: Scope, region: RegionPlan, plan: CdnPlan): void {
  const { origin, firewall, domains } = plan;
  const { key } = origin;
  const regionArgument: Body = region.code === EDGE_REGION ? [] : [['region', EDGE_REGION]];
  scope.heading(FILE, origin, 'CloudFront');
  if (firewall)
    printAcl(scope, region, origin, firewall, { scope: 'CLOUDFRONT', key: edgeKey(scope, region, plan, regionArgument), regionArgument });
  if (domains.length > 0) printCertificate(scope, region, origin, domains, regionArgument);
  const logs = scope.partLabel(key, 'logs');
  const part = printLogBucket(scope, region, FILE, {
    label: logs,
    suffix: 'cdn-logs',
    // CloudFront delivers no logs to opt-in regions.
    ...(isOptInRegion(region.code) && { region: EDGE_REGION }),
    tags: scope.tags(origin),
    ownership: 'BucketOwnerPreferred',
    reason: 'CloudFront can write only to buckets with SSE-S3 encryption, and needs ACLs.',
  });
  part('aws_s3_bucket_policy', [
    ['policy', policy([encryptedTransportOnly(`aws_s3_bucket.${logs}`)])],
    null,
    ['depends_on', list([ref(`aws_s3_bucket_public_access_block.${logs}`)])],
  ]);
  if (plan.origins.some(({ on }) => on === 'bucket')) {
    scope.resource(
      FILE,
      'aws_cloudfront_origin_access_control',
      key,
      [
        ['name', scope.named(key, 64)],
        ['origin_access_control_origin_type', 's3'],
        ['signing_behavior', 'always'],
        ['signing_protocol', 'sigv4'],
      ],
      region,
    );
  }
  for (const on of ['bucket', 'balancer', 'gateway'] as const)
    if (plan.origins.some((each) => each.on === on)) printCachePolicy(scope, region, plan, on, null);
  const policies = sharedPolicies(plan);
  for (const { on, shared } of policies.values()) printCachePolicy(scope, region, plan, on, shared);
  if (policies.size > 0) printSharedHeaders(scope, region, plan);
  if (plan.origins.some(({ getsViewerAddress }) => getsViewerAddress)) printViewerAddress(scope, region, plan);
  const behaviours = allBehaviours(plan);
  const [first] = plan.origins;
  scope.resource(
    FILE,
    'aws_cloudfront_distribution',
    key,
    [
      ['comment', template(scope.named(key))],
      ['enabled', true],
      ['is_ipv6_enabled', true],
      ['http_version', 'http2and3'],
      ['price_class', 'PriceClass_All'],
      ['aliases', domains.length > 0 ? list(domains.map((domain) => ref(`var.${domain}_domain`))) : undefined],
      ['default_root_object', first?.on === 'bucket' ? BASELINE.rootObject : undefined],
      ['web_acl_id', firewall ? ref(`aws_wafv2_web_acl.${key}.arn`) : undefined],
      null,
      ['tags', scope.tags(origin)],
      ...plan.origins.flatMap((each) => printOrigin(plan, each)),
      ...behaviours.slice(-1).map((each) => nested('default_cache_behavior', behaviour(plan, each))),
      ...behaviours.slice(0, -1).map((each) => nested('ordered_cache_behavior', [['path_pattern', each.path], ...behaviour(plan, each)])),
      ...(plan.isOptIn ? CACHED_ERRORS : []).map((code) =>
        nested('custom_error_response', [
          ['error_code', code],
          ['error_caching_min_ttl', 0],
        ]),
      ),
      nested('restrictions', [nested('geo_restriction', [['restriction_type', 'none']])]),
      nested(
        'viewer_certificate',
        domains.length === 0
          ? [['cloudfront_default_certificate', true]]
          : [
              ['acm_certificate_arn', ref(`aws_acm_certificate_validation.${key}.certificate_arn`)],
              ['minimum_protocol_version', BASELINE.edgeTlsPolicy],
              ['ssl_support_method', 'sni-only'],
            ],
      ),
      nested('logging_config', [
        ['bucket', ref(`aws_s3_bucket.${logs}.bucket_domain_name`)],
        ['include_cookies', false],
      ]),
      comment('CloudFront needs permission to write to the log bucket first.'),
      { is: 'attribute', name: 'depends_on', value: list([ref(`aws_s3_bucket_ownership_controls.${logs}`)]) },
    ],
    region,
  );
  if (needsAdditionalMetrics(region, plan)) {
    const metrics = nested('realtime_metrics_subscription_config', [['realtime_metrics_subscription_status', 'Enabled']]);
    const body: Body = [['distribution_id', ref(`aws_cloudfront_distribution.${key}.id`)], nested('monitoring_subscription', [metrics])];
    scope.resource(FILE, 'aws_cloudfront_monitoring_subscription', key, body, region);
  }
  scope.output(`${key}_url`, `URL of ${origin.component}.`, template('https://', ref(`aws_cloudfront_distribution.${key}.domain_name`)));
  if (siteOriginsOf(scope.plan, plan).length > 0)
    scope.output(`${key}_distribution_id`, `ID of ${origin.component}, for invalidations.`, ref(`aws_cloudfront_distribution.${key}.id`));
}

/** The KMS key for the log of the WAF, in the region where CloudFront’s web ACLs are. */
function edgeKey(scope: Scope, region: RegionPlan, { origin }: CdnPlan, regionArgument: Body): Expression {
  if (region.code === EDGE_REGION) return keyArn(scope, region, 'logs');
  const label = `${origin.key}_firewall`;
  scope.resource(
    FILE,
    'aws_kms_key',
    label,
    [
      ...regionArgument,
      ['description', template('Log of the firewall of ', scope.named(origin.key))],
      ['enable_key_rotation', true],
      ['deletion_window_in_days', BASELINE.recoveryDays],
      ['policy', policy([ADMINISTRATION, logWriters(EDGE_REGION)])],
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
  return ref(`aws_kms_key.${label}.arn`);
}

/**
 * The cache key. Files have their path alone. Responses of services also have the query, the cookies and the headers with credentials, so that no
 * caller gets the response of another.
 */
function printCachePolicy(scope: Scope, region: RegionPlan, plan: CdnPlan, on: CdnOriginPlan['on'], shared: Shared | null): void {
  const isDynamic = on !== 'bucket';
  const hasHost = plan.origins.some((each) => each.on === on && each.getsViewerHost);
  const label = policyLabel(plan, on, shared);
  scope.resource(
    FILE,
    'aws_cloudfront_cache_policy',
    label,
    [
      ['name', scope.named(label, 128)],
      ['min_ttl', 0],
      ['default_ttl', isDynamic && plan.isOptIn && !shared ? 0 : plan.ttl],
      ['max_ttl', BASELINE.longestTtl],
      nested('parameters_in_cache_key_and_forwarded_to_origin', [
        ['enable_accept_encoding_brotli', plan.compress],
        ['enable_accept_encoding_gzip', plan.compress],
        nested('cookies_config', [['cookie_behavior', isDynamic && shared !== 'anonymous' ? 'all' : 'none']]),
        nested('headers_config', [
          ['header_behavior', isDynamic ? 'whitelist' : 'none'],
          isDynamic && nested('headers', [['items', list([...plan.keyHeaders, ...(hasHost ? ['Host'] : [])])]]),
        ]),
        nested('query_strings_config', [['query_string_behavior', isDynamic ? 'all' : 'none']]),
      ]),
      shared !== null && DELETED_LAST,
    ],
    region,
  );
}

function policyLabel({ origin }: CdnPlan, on: CdnOriginPlan['on'], shared: Shared | null): string {
  return `${origin.key}_${on}${shared ? `_${shared}` : ''}`;
}

/** A behaviour has one response headers policy, so this one repeats the headers of the managed SecurityHeadersPolicy. */
function printSharedHeaders(scope: Scope, region: RegionPlan, { origin: { key } }: CdnPlan): void {
  const unlessSent = ['override', false] as const;
  scope.remark(FILE, 'CloudFront stores Set-Cookie with a response. Visitors who share the response must not get it.');
  scope.resource(
    FILE,
    'aws_cloudfront_response_headers_policy',
    key,
    [
      ['name', scope.named(key, 128)],
      nested('remove_headers_config', [nested('items', [['header', 'Set-Cookie']])]),
      nested('security_headers_config', [
        nested('content_type_options', [['override', true]]),
        nested('frame_options', [['frame_option', 'SAMEORIGIN'], unlessSent]),
        nested('referrer_policy', [['referrer_policy', 'strict-origin-when-cross-origin'], unlessSent]),
        nested('strict_transport_security', [['access_control_max_age_sec', 31_536_000], unlessSent]),
        nested('xss_protection', [['protection', true], ['mode_block', true], unlessSent]),
      ]),
      DELETED_LAST,
    ],
    region,
  );
}

function printViewerAddress(scope: Scope, region: RegionPlan, { origin }: CdnPlan): void {
  scope.remark(FILE, 'The rate limit of an origin counts the first address in X-Forwarded-For, which a viewer could otherwise choose.');
  const body: Body = [
    ['name', scope.named(origin.key, 64)],
    ['runtime', 'cloudfront-js-2.0'],
    ['publish', true],
    ['code', VIEWER_ADDRESS_FUNCTION],
    DELETED_LAST,
  ];
  scope.resource(FILE, 'aws_cloudfront_function', origin.key, body, region);
}

/** The target of a path: a bucket, a service, or an origin group of a bucket and its replica. */
function targetId({ to, spare }: CdnOriginPlan): string {
  return spare ? `${to}-or-${spare.key}` : to;
}

function printOrigin(plan: CdnPlan, each: CdnOriginPlan): Item[] {
  const bucket = (key: string): Item =>
    nested('origin', [
      ['origin_id', key],
      ['domain_name', ref(`aws_s3_bucket.${key}.bucket_regional_domain_name`)],
      ['origin_access_control_id', ref(`aws_cloudfront_origin_access_control.${plan.origin.key}.id`)],
    ]);
  if (each.on === 'bucket') {
    if (!each.spare) return [bucket(each.to)];
    return [
      bucket(each.to),
      bucket(each.spare.key),
      nested('origin_group', [
        ['origin_id', targetId(each)],
        nested('failover_criteria', [['status_codes', list([...BASELINE.failoverCodes])]]),
        nested('member', [['origin_id', each.to]]),
        nested('member', [['origin_id', each.spare.key]]),
      ]),
    ];
  }
  return [customOrigin(each)];
}

function hostOf({ on, to, name, key }: CdnOriginPlan): Expression {
  if (on === 'gateway') return call('trimprefix', ref(`aws_apigatewayv2_api.${to}.api_endpoint`), 'https://');
  return name?.from === 'domain' ? hostName(name.domain, name.subdomain) : ref(`var.${key}_name`);
}

function customOrigin(each: CdnOriginPlan): Item {
  return nested('origin', [
    ['origin_id', each.to],
    ['domain_name', hostOf(each)],
    nested('custom_origin_config', [
      ['http_port', 80],
      ['https_port', 443],
      ['origin_protocol_policy', 'https-only'],
      ['origin_ssl_protocols', list(['TLSv1.2'])],
      ['origin_read_timeout', each.timeout ?? undefined],
    ]),
    each.getsToken === true &&
      nested('custom_header', [
        ['name', ORIGIN_TOKEN_HEADER],
        ['value', ORIGIN_TOKEN],
      ]),
  ]);
}

const READ = ['GET', 'HEAD', 'OPTIONS'];

function behaviour(plan: CdnPlan, { target: each, isCached, shared }: CacheBehaviour): Body {
  const { origin, compress } = plan;
  const requestPolicy = each.getsViewerHost ? BASELINE.viewerRequestWithHost : BASELINE.viewerRequest;
  const files = each.on === 'bucket';
  return [
    ['target_origin_id', targetId(each)],
    ['viewer_protocol_policy', 'redirect-to-https'],
    ['allowed_methods', list(files ? READ : [...READ, 'DELETE', 'PATCH', 'POST', 'PUT'])],
    ['cached_methods', list(['GET', 'HEAD'])],
    ['compress', compress],
    ['cache_policy_id', isCached ? ref(`aws_cloudfront_cache_policy.${policyLabel(plan, each.on, shared)}.id`) : BASELINE.cachingDisabled],
    ['origin_request_policy_id', files || shared === 'anonymous' ? undefined : requestPolicy],
    ['response_headers_policy_id', shared ? ref(`aws_cloudfront_response_headers_policy.${origin.key}.id`) : BASELINE.securityHeaders],
    each.grpc && nested('grpc_config', [['enabled', true]]),
    each.getsViewerAddress === true &&
      nested('function_association', [
        ['event_type', 'viewer-request'],
        ['function_arn', ref(`aws_cloudfront_function.${origin.key}.arn`)],
      ]),
  ];
}
