import type { View } from '../../../contracts/behaviour.js';
import { firewallOf } from '../../../aws-resources/firewall.js';
import { cloudKind, OPERATIONS_PROPERTIES, isWritten, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import { kebab, slug } from '../../../aws-resources/names.js';
import type { CdnOriginPlan } from '../../../aws-resources/managed-services.js';

type Cdn = View<'cdn'>;

export const cdnOnAws = cloudKind<'cdn'>({
  kind: 'cdn',
  phase: 'distributions',
  exported: ['origin', 'mode', 'ttl', 'compress', 'tls', 'public', 'owner', 'tags'],
  // CloudFront is global, and its size is unlimited. Only the simulator uses the properties of the content.
  modelOnly: [
    'in',
    'zones',
    'zone',
    'replicas',
    'cost',
    'time',
    'concurrency',
    'queue',
    'content',
    'objects',
    'object_size',
    'popularity',
    'publish_bandwidth',
    ...OPERATIONS_PROPERTIES,
  ],
  external: {
    stale_while_revalidate: 'is a setting of the origin: send `stale-while-revalidate` in the `Cache-Control` header',
    encryption: 'is exported by `tls`',
  },
  unsupported: {
    capacity: 'is up to CloudFront, which does not publish the capacity of its points of presence',
    points_of_presence: 'is up to CloudFront, which uses all its points of presence',
    instance: 'is not exported: CloudFront has no instances',
    scaling: 'is up to CloudFront',
  },
  plan: planCdn,
  describe: (built) => {
    if (built?.as !== 'managed' || built.plan.is !== 'cdn') return null;
    const { origins, firewall } = built.plan;
    const limit = firewall?.rate ? `, ${firewall.rate.limit} requests per ${firewall.rate.window} s` : '';
    return `CloudFront distribution: ${origins.length} ${origins.length === 1 ? 'origin' : 'origins'}${firewall ? `, firewall${limit}` : ''}`;
  },
});

/** Maximum TTL of CloudFront, in seconds: a year (docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/Expiration.html). */
const MAX_TTL = 31_536_000;

function planCdn(view: Cdn, context: PlanContext): PlannedResource {
  const { component } = view;
  if (context.isPrivate(view.id)) {
    context.note(
      component,
      'It is not exported, because it is private and CloudFront is public. Its callers connect to its origins, without a cache.',
      'action',
    );
    return null;
  }
  const origin = context.originOf(component);
  const origins: CdnOriginPlan[] = [];
  let region: string | undefined;
  for (const to of context.originsOfCdn(view.id)) {
    const callee = context.find(to);
    const balancer = callee && context.balancer(callee);
    const on = balancer ? 'balancer' : callee && context.managed(callee)?.is === 'bucket' ? 'bucket' : null;
    if (!callee || on === null) {
      context.note(component, `\`${to}\` is not an origin of CloudFront, because it is neither object storage nor a load balancer.`);
      continue;
    }
    if (balancer && (!balancer.public || balancer.listener.protocol !== 'HTTPS')) {
      context.note(
        component,
        `\`${to}\` is not an origin of CloudFront, because it is not a public load balancer of layer 7 with TLS.`,
        'action',
      );
      continue;
    }
    const place = context.placeOf(callee).key;
    region ??= place;
    const path = `/${kebab(slug(callee.name))}/*`;
    if (origins.length > 0) context.note(component, `Requests under \`${path}\` go to \`${to}\`, because the flows contain no paths.`);
    const { key } = context.originOf(callee);
    const [domain] = context.domainsOf(to);
    origins.push({
      key: context.newKey(`${origin.key}_${key}`),
      to: key,
      on,
      ...(on === 'bucket' && place !== region && { region: place }),
      name: on === 'bucket' ? null : domain === undefined ? { from: 'given' } : { from: 'domain', domain },
      path: origins.length === 0 ? null : path,
      spare: null,
    });
    if (on === 'balancer') context.note(component, `\`${to}\` is public, so clients can bypass CloudFront.`);
  }
  const [first] = origins;
  if (!first) {
    context.note(component, 'It is not exported, because it has no origin.');
    return null;
  }
  if (view.mode === 'push')
    context.note(
      component,
      'CloudFront fetches objects on the first request. To publish, write to the bucket and invalidate the changed objects.',
    );
  if (view.tls !== 'terminate' && isWritten(component, 'tls'))
    context.note(component, `\`tls: ${view.tls}\` is exported as \`terminate\`, because CloudFront reads the requests.`);
  const ttl = Math.min(MAX_TTL, Math.max(0, Math.round(view.ttl)));
  if (ttl !== view.ttl)
    context.note(component, `CloudFront supports TTLs of up to a year, in whole seconds: ${ttl} s instead of ${view.ttl} s.`);
  return {
    as: 'managed',
    plan: {
      is: 'cdn',
      origin,
      port: null,
      home: first.to,
      origins,
      ttl,
      compress: view.compress,
      firewall: firewallOf(view, true, context),
      domains: context.domainsOf(view.id),
    },
  };
}
