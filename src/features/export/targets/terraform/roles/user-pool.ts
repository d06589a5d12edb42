import { hasSignInPages, signInDomains } from '../../../../../catalogue/aws-plan/sign-in.js';
import type { UsersPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { hostName } from '../references/network.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf } from '../syntax/blocks.js';
import { template, type Expression } from '../syntax/hcl.js';

export function callUserPool(root: Root, region: RegionPlan, plan: UsersPlan): void {
  const { key, component } = plan.origin;
  const pool = new Call(root, 'user_pool', region, plan.origin);
  const balancers = region.balancers.filter(({ signIn }) => signIn?.users === key);
  const callbacksOf = (balancer: BalancerPlan): Expression[] =>
    signInDomains(balancer).map((domain) => template('https://', hostName(domain), '/oauth2/idpresponse'));
  pool.name('pool', key, 128);
  for (const { origin } of balancers) pool.name(`${origin.key}_client`, origin.key, 128);
  pool.pass({
    token_minutes: plan.tokenMinutes,
    mfa: plan.mfa,
    admin_only: plan.signed,
    sign_up: plan.signed ? undefined : plan.signUp === 'open',
    ignore_case: plan.ignoresCase,
    sender: plan.sender?.address,
    sign_in_pages: hasSignInPages(region, key),
    callback_urls: mapOf(balancers.map((balancer) => [balancer.origin.key, callbacksOf(balancer)])),
  });
  root.output(`${key}_user_pool`, `User pool of ${component}.`, root.module(key, 'id'));
  root.output(`${key}_client_id`, `ID of the app client of ${component}.`, root.module(key, 'client_id'));
}
