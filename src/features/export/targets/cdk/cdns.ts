import type { CdnOriginPlan, CdnPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { needsAdditionalMetrics } from '../../../../catalogue/aws-resources/edge-alarms.js';
import { allBehaviours, cacheBehaviours } from '../../../../catalogue/aws-resources/cache-behaviours.js';
import { call, constant, inline, create, object, path, perform, sum, type Code, type Statement } from './code.js';
import { cdnsOf, gatewaysOf, managedName } from './managed.js';
import { replicaName } from './recovery.js';
import { tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { cdnsWithEdgeLogs } from './edge-stack.js';
import { siteOriginsOf, type SiteOutputs } from '../../readme/site-upload.js';
import { ORIGIN_TOKEN } from './closed-origins.js';
import { hostName } from './certificate.js';

/** The domain name of a replica bucket. Its name is fixed, so it is known before the bucket exists. */
function replicaDomain(scope: Scope, { spare }: CdnOriginPlan): Code | undefined {
  const region = scope.plan.regions.find(({ key }) => key === spare?.region);
  return spare && region ? sum(replicaName(spare.key), `.s3.${region.code}.amazonaws.com`) : undefined;
}

/** The buckets in other regions that the distributions of a region read: the key of the region by that of the bucket. */
export function remoteBuckets(region: RegionPlan): ReadonlyMap<string, string> {
  const origins = cdnsOf(region).flatMap((cdn) => cdn.origins);
  return new Map(origins.flatMap(({ to, region: key }) => (key === undefined ? [] : [[to, key] as const])));
}

function hostOf(scope: Scope, { to, name, key }: CdnOriginPlan): Code | undefined {
  const gateway = scope.plan.regions.flatMap(gatewaysOf).find(({ origin }) => origin.key === to);
  if (gateway) return path(`${managedName(gateway)}.host`);
  if (name?.from === 'domain') return hostName(name.domain, name.subdomain);
  return name ? hostName(key) : undefined;
}

function bucketPath({ region, to }: CdnOriginPlan): string {
  return `props.${region === undefined ? 'data.managed' : 'buckets'}.${camel(to)}`;
}

export const siteOutputs: SiteOutputs = ({ origin }, { to }) => [
  `${pascal(origin.key)}${pascal(to)}BucketName`,
  `${pascal(origin.key)}DistributionId`,
];

/** The outputs that an upload of static files needs. */
function uploadOutputs(scope: Scope, plan: CdnPlan): Statement[] {
  const values = siteOriginsOf(scope.plan, plan).flatMap((each) => {
    const [bucket, distribution] = siteOutputs(plan, each);
    return [
      [bucket, call(`${bucketPath(each)}.link`, 'BUCKET')],
      [distribution, path(`${managedName(plan)}.distribution.distributionId`)],
    ] as const;
  });
  return [...new Map<string, Code>(values)].map(([id, value]) =>
    perform(create('CfnOutput', path('this'), id, inline([['value', value]]))),
  );
}

/** Lets a distribution read a bucket and its replica. The replica has the settings of its source, so their policies change together. */
function admitToBuckets(scope: Scope, plan: CdnPlan, source: CdnOriginPlan): Statement[] {
  const admit = (key: string, name: Code, region: string | undefined): Statement => {
    const props = object([
      ['distribution', path(`${managedName(plan)}.distribution`)],
      ['bucketName', name],
      ['region', scope.plan.regions.find((each) => each.key === region)?.code],
      ['policyDigest', path(`${bucketPath(source)}.policyDigest`)],
    ]);
    return perform(create('BucketReader', path('this'), `${pascal(plan.origin.key)}Reads${pascal(key)}`, props));
  };
  const { to, region, spare } = source;
  return [
    admit(to, call(`${bucketPath(source)}.link`, 'BUCKET'), region),
    ...(spare ? [admit(spare.key, replicaName(spare.key), spare.region)] : []),
  ];
}

/** A folder without this record has bucket policies that admit all distributions of the account. */
export function recordBucketReaders({ regions }: Plan): PlanNote[] {
  const message =
    'Only this distribution may read its buckets from now on. Uncached files fail with 403 after the deployment of the data stack, until the app stack follows. Deploy both with `cdk deploy --all`.';
  return regions.flatMap(cdnsOf).map(({ origin, origins }) => {
    const value = origins.some(({ on }) => on === 'bucket') ? 'named' : 'none';
    const sensitive = { name: 'bucket_readers', value, effect: 'login', unrecorded: 'none', harmlessIf: 'changed' } as const;
    return { component: origin.component, message, sensitive };
  });
}

export function cdnStatements(scope: Scope, plan: CdnPlan): Statement[] {
  const { origin } = plan;
  const name = camel(origin.key);
  scope.recordConstruct(origin, pascal(origin.key));
  const behaviours = cacheBehaviours(plan);
  const paths = behaviours.map((each) => [each.path, plan.origins.indexOf(each.target)] as const);
  const cachedPaths = (of: CdnOriginPlan): string[] => behaviours.flatMap((each) => (each.target === of && each.isCached ? each.path : []));
  const sharedPaths = allBehaviours(plan).flatMap((each) => (each.shared ? [[each.path, each.shared] as const] : []));
  const props = object([
    [
      'origins',
      plan.origins.map((each) =>
        inline([
          ['bucket', each.on === 'bucket' ? path(bucketPath(each)) : undefined],
          ['domainName', hostOf(scope, each)],
          ['replicaDomain', replicaDomain(scope, each)],
          ['timeout', each.timeout ?? undefined],
          ['grpc', each.grpc || undefined],
          ['viewerHost', each.on === 'balancer' || undefined],
          ['token', each.getsToken && ORIGIN_TOKEN],
          ['viewerAddress', each.getsViewerAddress],
          ['cachedPaths', each.cachedPaths ? cachedPaths(each) : undefined],
        ]),
      ),
    ],
    ['paths', paths.length > 0 ? object(paths) : undefined],
    ['keyHeaders', plan.keyHeaders.length > 1 ? plan.keyHeaders : undefined],
    ['ttl', plan.ttl],
    ['optIn', plan.isOptIn || undefined],
    ['shared', sharedPaths.length > 0 ? object(sharedPaths) : undefined],
    ['compress', plan.compress],
    ['additionalMetrics', scope.plan.regions.some((region) => needsAdditionalMetrics(region, plan)) || undefined],
    ['firewallArn', plan.firewall ? path(`props.edge.firewalls.${name}.arn`) : undefined],
    ['domainNames', plan.domains.length > 0 ? plan.domains.map((domain) => path(`config.domains.${camel(domain)}`)) : undefined],
    ['logRetention', path('config.logRetention')],
    ['logBucketName', cdnsWithEdgeLogs(scope.plan).includes(plan) ? path(`props.edge.logBuckets.${name}.bucketName`) : undefined],
    ['certificate', plan.domains.length > 0 ? path(`props.edge.certificates.${name}`) : undefined],
  ]);
  return [
    constant(managedName(plan), create('Cdn', path('this'), pascal(origin.key), props)),
    tagged(managedName(plan), origin),
    ...plan.origins.filter(({ on }) => on === 'bucket').flatMap((each) => admitToBuckets(scope, plan, each)),
    ...uploadOutputs(scope, plan),
  ];
}
