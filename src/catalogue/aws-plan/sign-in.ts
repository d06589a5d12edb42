import type { BalancerPlan, RegionPlan } from '../aws-resources/plan.js';

/** True if a load balancer sends users to the sign-in pages of a user pool. The pool then needs a domain. */
export function hasSignInPages({ balancers }: RegionPlan, users: string): boolean {
  return balancers.some(({ signIn }) => signIn?.users === users);
}

/** True if the domain name of a load balancer is an input: its user pool or a program needs it, and the design has none. */
export function needsDomainInput({ signIn, certificate, host }: BalancerPlan): boolean {
  return host?.from === 'given' || (typeof signIn?.users === 'string' && certificate?.from === 'given');
}

/** Keys of the domain names to which a user pool may return users. */
export function signInDomains({ origin, certificate }: BalancerPlan): readonly string[] {
  return certificate?.from === 'domains' ? certificate.domains : [origin.key];
}
