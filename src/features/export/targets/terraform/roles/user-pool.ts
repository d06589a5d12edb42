import type { UsersPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call, type Calls } from './call.js';
import { at, mapOf } from './printed.js';

export function callUserPool(calls: Calls, region: RegionPlan, plan: UsersPlan): void {
  const { key } = plan.origin;
  const pool = new Call(calls, 'user_pool', region, plan.origin);
  pool.name('pool', at(pool.take(`aws_cognito_user_pool.${key}`, 'this', { id: 'id', arn: 'arn', endpoint: 'issuer' }), 'name'), key);
  pool.take(`aws_cognito_user_pool_client.${key}`, 'applications', { id: 'client_id' });
  const callbacks = region.balancers
    .filter(({ signIn }) => signIn?.users === key)
    .map(({ origin: { key: balancer } }) => {
      const client = pool.take(`aws_cognito_user_pool_client.${balancer}`, `sign_in["${balancer}"]`, {
        id: `sign_in_client_ids.${balancer}`,
      });
      pool.name(`${balancer}_client`, at(client, 'name'), balancer);
      return [balancer, at(client, 'callback_urls')] as const;
    });
  pool.pass({
    token_minutes: plan.tokenMinutes,
    mfa: plan.mfa,
    threat_protection: plan.threatProtection,
    admin_only: plan.signed,
    sign_up: plan.signed ? undefined : plan.signUp === 'open',
    ignore_case: plan.ignoresCase,
    sender: plan.sender?.address,
    sign_in_pages: pool.take(`aws_cognito_user_pool_domain.${key}`, 'this[0]', { domain: 'domain' }) !== undefined,
    callback_urls: mapOf(callbacks),
  });
}
