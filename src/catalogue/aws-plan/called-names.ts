// No certificate covers the DNS name of a load balancer on AWS. Programs that call one with TLS get its domain, or a name from the owner.
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { HostName } from '../aws-resources/managed-services.js';
import type { BalancerPlan, DomainPlan, Plan, RegionPlan } from '../aws-resources/plan.js';
import type { Border } from './border.js';
import { withOriginNames } from './origin-names.js';

/** True if the clients of a load balancer speak TLS: with its listener, or through it with its targets. */
export function takesTls({ listener }: BalancerPlan): boolean {
  return listener.port === 443;
}

type Parts = Pick<Plan, 'regions' | 'domains'>;

/** Names the load balancers for CloudFront, and then for programs, which can use the same names. */
export function withHostNames(parts: Parts, border: Border, context: PlanContext): Parts {
  const named = withOriginNames(parts, border, context);
  return { ...named, regions: withCalledNames(named, border, context) };
}

function withCalledNames({ regions, domains }: Parts, border: Border, context: PlanContext): RegionPlan[] {
  const own = domains.filter(({ origin }) => !border.outside(origin));
  return regions.map((region) => {
    const programs = [...region.services, ...region.managed.filter((each) => each.is === 'function')];
    const called = new Set(programs.flatMap(({ calls }) => calls.map(({ key }) => key)));
    const named = (balancer: BalancerPlan): BalancerPlan => {
      // The address of a load balancer beyond the border is an input.
      if (!takesTls(balancer) || !called.has(balancer.origin.key) || border.outside(balancer.origin)) return balancer;
      const host = hostOf(balancer, own, context);
      return host ? { ...balancer, host } : balancer;
    };
    return { ...region, balancers: region.balancers.map(named) };
  });
}

function hostOf(balancer: BalancerPlan, domains: readonly DomainPlan[], context: PlanContext): HostName | null {
  const { origin, certificate } = balancer;
  const component = context.find(origin.component.replace(/@.*/, ''));
  if (!component) return null;
  const named = domainOf(balancer, domains);
  if (named) return named;
  if (certificate?.from === 'domains') return null;
  context.note(
    component,
    `Programs call it with TLS, so they need a name that its certificate covers. Set one as \`${origin.key}_domain\` in Terraform, or under \`domains\` in the CDK, and create its DNS record. If the design has a \`dns\` for the load balancer, the export does both.`,
    'step',
  );
  return { from: 'given' };
}

/** Prefers a name that leads to no other target. */
function domainOf({ origin, certificate }: BalancerPlan, domains: readonly DomainPlan[]): HostName | undefined {
  if (certificate?.from === 'given') return undefined;
  const subdomain = certificate?.subdomain;
  const targetsOf = ({ records }: DomainPlan): string[] => records.flatMap((each) => (each.subdomain === subdomain ? each.to : []));
  const names = domains.filter((each) => targetsOf(each).includes(origin.key) && (certificate?.domains.includes(each.origin.key) ?? true));
  const domain = names.find((each) => targetsOf(each).every((to) => to === origin.key)) ?? names[0];
  return domain && { from: 'domain', domain: domain.origin.key, ...(subdomain !== undefined && { subdomain }) };
}
