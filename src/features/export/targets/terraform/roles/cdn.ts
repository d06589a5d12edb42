import { allBehaviours, cacheBehaviours, sharedPolicies } from '../../../../../catalogue/aws-resources/cache-behaviours.js';
import type { CdnPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ORIGIN_TOKEN } from '../closed-origins.js';
import { Call, type Calls } from './call.js';
import { at, blocksAt, mapOf, plain, record } from './printed.js';
import { takeBucket } from './storage.js';

/** Its alarms stay in the root, because their topics can be in another region. */
export function callCdn(calls: Calls, region: RegionPlan, plan: CdnPlan): void {
  const { key } = plan.origin;
  const cdn = new Call(calls, 'cdn', region, plan.origin);
  const printed = cdn.take(`aws_cloudfront_distribution.${key}`, 'this', {
    id: 'id',
    arn: 'arn',
    domain_name: 'host',
    hosted_zone_id: 'zone_id',
  });
  const logs = takeBucket(cdn, calls.scope.partLabel(key, 'logs'), {}, 'logs');
  cdn.name('log_bucket', at(logs, 'bucket_prefix'), 'cdn-logs-');
  cdn.name('access_control', at(cdn.take(`aws_cloudfront_origin_access_control.${key}`, 'this[0]'), 'name'), key);
  for (const kind of new Set(plan.origins.map(({ on }) => on)))
    cdn.name(`${kind}_policy`, at(cdn.take(`aws_cloudfront_cache_policy.${key}_${kind}`, `this["${kind}"]`), 'name'), `${key}-${kind}`);
  for (const name of sharedPolicies(plan).keys())
    cdn.name(`${name}_policy`, at(cdn.take(`aws_cloudfront_cache_policy.${key}_${name}`, `shared["${name}"]`), 'name'), `${key}-${name}`);
  cdn.name('headers_policy', at(cdn.take(`aws_cloudfront_response_headers_policy.${key}`, 'shared[0]'), 'name'), key);
  const origins = blocksAt(printed, 'origin').map((each) => {
    const name = plain(at(each, 'origin_id'));
    const { on = 'bucket', grpc, spare, getsViewerHost, cachedPaths } = plan.origins.find(({ to }) => to === name) ?? {};
    return [
      name,
      record({
        kind: on,
        host: at(each, 'domain_name'),
        timeout: at(each, 'custom_origin_config.origin_read_timeout'),
        grpc,
        viewer_host: getsViewerHost ? true : undefined,
        dynamic: cachedPaths ? true : undefined,
        spare: spare?.key,
      }),
    ] as const;
  });
  cdn.name('function', at(cdn.take(`aws_cloudfront_function.${key}`, 'viewer_address[0]'), 'name'), key);
  const closed = plan.origins.filter(({ getsToken }) => getsToken).map(({ to }) => to);
  cdn.pass({
    token: closed.length > 0 ? ORIGIN_TOKEN : undefined,
    token_origins: closed,
    viewer_address_origins: plan.origins.filter(({ getsViewerAddress }) => getsViewerAddress).map(({ to }) => to),
    ttl_seconds: plan.ttl,
    opt_in: plan.isOptIn ? true : undefined,
    compress: plan.compress,
    key_headers: plan.origins.some(({ on }) => on !== 'bucket') ? plan.keyHeaders : undefined,
    domains: at(printed, 'aliases'),
    certificate_arn: at(printed, 'viewer_certificate.acm_certificate_arn'),
    firewall_arn: at(printed, 'web_acl_id'),
    additional_metrics: cdn.take(`aws_cloudfront_monitoring_subscription.${key}`, 'this[0]') !== undefined,
    log_region: at(logs, 'region'),
    default_origin: plan.origins[0]?.to,
    default_shared: allBehaviours(plan).at(-1)?.shared ?? undefined,
    origins: mapOf([...new Map(origins)]),
    routes: cacheBehaviours(plan).map(({ path, target, isCached, shared }) =>
      record({ path, origin: target.to, cached: isCached && target.cachedPaths ? true : undefined, shared: shared ?? undefined }),
    ),
  });
}
