import { allBehaviours, cacheBehaviours, sharedPolicies } from '../../../../../catalogue/aws-resources/cache-behaviours.js';
import { needsAdditionalMetrics } from '../../../../../catalogue/aws-resources/edge-alarms.js';
import { EDGE_REGION, type CdnOriginPlan, type CdnPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import { isOptInRegion } from '../../../../../catalogue/aws-resources/offerings.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { siteOriginsOf } from '../../../readme/site-upload.js';
import { gatewayHost } from '../references/managed.js';
import { hostName, keyArn } from '../references/network.js';
import { addCertificate } from '../resources/certificate.js';
import { ORIGIN_TOKEN } from '../resources/closed-origins.js';
import { addFirewallKey } from '../resources/edge-keys.js';
import { Call } from '../root/call.js';
import { PREFIX_LENGTH } from '../root/names.js';
import type { Root } from '../root/root.js';
import { mapOf, record } from '../syntax/blocks.js';
import { ref, template, type Expression } from '../syntax/hcl.js';
import { callFirewall, FIREWALL } from './firewall.js';

/** Its alarms are in the root, because their topics can be in another region. */
export function callCdn(root: Root, region: RegionPlan, plan: CdnPlan): void {
  const { origin, firewall, domains, origins } = plan;
  const { key, component } = origin;
  const isAtEdge = region.code === EDGE_REGION;
  if (firewall ? !isAtEdge : domains.length > 0) root.heading('edge.tf', origin, 'CloudFront');
  if (firewall)
    callFirewall(root, region, origin, firewall, {
      log_key_arn: isAtEdge ? keyArn(root, region, 'logs') : addFirewallKey(root, region, origin),
    });
  const certificate = addCertificate(root, region, origin, domains, { code: isAtEdge ? undefined : EDGE_REGION });
  const cdn = new Call(root, 'cdn', region, origin);
  const closed = origins.filter(({ getsToken }) => getsToken).map(({ to }) => to);
  passNames(cdn, plan);
  cdn.pass({
    token: closed.length > 0 ? ORIGIN_TOKEN : undefined,
    token_origins: closed,
    viewer_address_origins: origins.filter(({ getsViewerAddress }) => getsViewerAddress).map(({ to }) => to),
    ttl_seconds: plan.ttl,
    opt_in: plan.isOptIn,
    compress: plan.compress,
    key_headers: origins.some(({ on }) => on !== 'bucket') ? plan.keyHeaders : undefined,
    domains: domains.length > 0 ? domains.map((domain) => hostName(domain)) : undefined,
    certificate_arn: certificate,
    firewall_arn: firewall ? root.module(key, 'arn', FIREWALL) : undefined,
    additional_metrics: needsAdditionalMetrics(region, plan),
    // CloudFront delivers no logs to opt-in regions.
    log_region: isOptInRegion(region.code) ? EDGE_REGION : undefined,
    default_origin: origins[0]?.to,
    default_shared: allBehaviours(plan).at(-1)?.shared,
    origins: originsInput(root, plan),
    routes: cacheBehaviours(plan).map(({ path, target, isCached, shared }) =>
      record({ path, origin: target.to, cached: isCached && Boolean(target.cachedPaths), shared }),
    ),
  });
  root.output(`${key}_url`, `URL of ${component}.`, template('https://', root.module(key, 'host')));
  if (siteOriginsOf(root.plan, plan).length > 0)
    root.output(`${key}_distribution_id`, `ID of ${component}, for invalidations.`, root.module(key, 'id'));
}

function passNames(cdn: Call, plan: CdnPlan): void {
  const { key } = plan.origin;
  const kinds = new Set(plan.origins.map(({ on }) => on));
  const shared = [...sharedPolicies(plan).keys()];
  cdn.name('log_bucket', 'cdn-logs', PREFIX_LENGTH, { end: '-' });
  if (kinds.has('bucket')) cdn.name('access_control', key, 64);
  for (const name of [...kinds, ...shared]) cdn.name(`${name}_policy`, `${key}_${name}`, 128);
  if (shared.length > 0) cdn.name('headers_policy', key, 128);
  if (plan.origins.some(({ getsViewerAddress }) => getsViewerAddress)) cdn.name('function', key, 64);
}

/** A bucket's spare is an origin too. */
function originsInput(root: Root, { origins }: CdnPlan): Expression {
  const names = new Set(origins.flatMap(({ to, spare }) => (spare ? [to, spare.key] : to)));
  return mapOf(
    [...names].map((name) => {
      const plan = origins.find(({ to }) => to === name);
      return [name, plan ? originOf(root, plan) : record({ kind: 'bucket', host: root.module(name, 'domain_name') })];
    }),
  );
}

function originOf(root: Root, plan: CdnOriginPlan): Expression {
  return record({
    kind: plan.on,
    host: hostOf(root, plan),
    timeout: plan.on === 'bucket' ? undefined : plan.timeout,
    grpc: plan.grpc,
    viewer_host: plan.on === 'balancer',
    dynamic: Boolean(plan.cachedPaths),
    spare: plan.spare?.key,
  });
}

function hostOf(root: Root, { on, to, name, key }: CdnOriginPlan): Expression {
  if (on === 'bucket') return root.module(to, 'domain_name');
  if (on === 'gateway') return gatewayHost(root, to);
  return name?.from === 'domain' ? hostName(name.domain, name.subdomain) : ref(`var.${key}_name`);
}
