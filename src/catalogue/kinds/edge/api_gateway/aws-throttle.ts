import { isKind } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { GatewayPlan } from '../../../aws-resources/managed-services.js';
import type { View } from '../../../contracts/behaviour.js';
import { viewOf } from '../../../contracts/view.js';

/**
 * Quota of an account for all gateways of a region (docs.aws.amazon.com/apigateway/latest/developerguide/limits.html). The export always contains a
 * limit: the Terraform provider replaces a missing one with 0, which rejects all requests.
 */
const ACCOUNT = { rate: 10_000, burst: 5000 };

export function throttleOf(view: View<'api_gateway'>, context: PlanContext): GatewayPlan['throttle'] {
  const limit = view.rate_limit;
  if (typeof limit === 'object')
    context.note(
      view.component,
      '`rate_limit` is not exported, because an HTTP API has no limit per client. A `waf` and a `cdn` in front of it can have one.',
    );
  if (typeof limit !== 'number') {
    const { code } = context.placeOf(view.component);
    const region = context.components.find((each) => isKind(each, 'region') && context.regionCode(each) === code);
    return region ? { ...ACCOUNT, rate: Math.max(1, Math.round(viewOf<'region'>(region).gateway_requests)) } : ACCOUNT;
  }
  const rate = Number(limit.toPrecision(6));
  return { rate, burst: Math.max(1, Math.round(view.burst ?? rate)) };
}
