// CloudFront calls a load balancer by a name on its certificate. One without a domain gets a name below that of the distribution.
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { CdnOriginPlan, CdnPlan } from '../aws-resources/managed-services.js';
import type { BalancerPlan, Plan, RecordPlan } from '../aws-resources/plan.js';
import { kebab, shorten } from '../plan-parts/names.js';
import type { Border } from './border.js';

type Parts = Pick<Plan, 'regions' | 'domains'>;

interface OriginName {
  readonly domain: string;
  readonly subdomain: string;
}

/** The first name of a certificate has at most 64 characters. */
const KEY_LENGTH = 16;

export function withOriginNames({ regions, domains }: Parts, border: Border, context: PlanContext): Parts {
  const cdns = regions
    .flatMap(({ managed }) => managed.filter((each) => each.is === 'cdn'))
    .filter(({ origin }) => !border.outside(origin));
  const names = new Map<string, OriginName>();
  for (const balancer of regions.flatMap(({ balancers }) => balancers)) {
    const name = nameOf(balancer, cdns, context);
    if (name) names.set(balancer.origin.key, name);
  }
  const certified = (balancer: BalancerPlan): BalancerPlan => {
    const name = names.get(balancer.origin.key);
    return name ? { ...balancer, certificate: { from: 'domains', domains: [name.domain], subdomain: name.subdomain } } : balancer;
  };
  const named = (origin: CdnOriginPlan): CdnOriginPlan => {
    const name = names.get(origin.to);
    return name ? { ...origin, name: { from: 'domain', ...name } } : origin;
  };
  const recordOf = ([to, { domain, subdomain }]: [string, OriginName]): RecordPlan => ({
    key: context.newKey(`${domain}_${to}_origin`),
    subdomain,
    identifier: null,
    to,
    on: 'balancer',
    routing: { policy: 'simple' },
    health: null,
  });
  return {
    regions: regions.map((region) => ({
      ...region,
      balancers: region.balancers.map(certified),
      managed: region.managed.map((each) => (each.is === 'cdn' ? { ...each, origins: each.origins.map(named) } : each)),
    })),
    domains: domains.map((each) => ({
      ...each,
      records: [...each.records, ...[...names].filter(([, { domain }]) => domain === each.origin.key).map(recordOf)],
    })),
  };
}

/** Null for a load balancer that needs no name, or gets it from its owner. */
function nameOf({ origin, signIn }: BalancerPlan, cdns: readonly CdnPlan[], context: PlanContext): OriginName | null {
  const callers = cdns.filter(({ origins }) => origins.some(({ to, name }) => to === origin.key && name?.from === 'given'));
  const component = context.find(origin.component);
  if (callers.length === 0 || !component) return null;
  const [domain] = callers.flatMap(({ domains }) => domains);
  // A sign-in returns users to the name of the load balancer, so its owner chooses that name.
  if (domain === undefined || signIn) {
    context.note(
      component,
      {
        message:
          'CloudFront reaches this load balancer only by a name that its certificate covers. Create a DNS record with such a name, and set it as the origin. If the design has a `dns` for the load balancer, the export does both.',
        via: callers.map((each) => each.origin.component),
      },
      'step',
    );
    return null;
  }
  return { domain, subdomain: `${shorten(kebab(origin.key), KEY_LENGTH)}-origin` };
}
