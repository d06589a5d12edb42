import { isKind } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { GatewayPlan } from '../../../aws-resources/managed-services.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { viewOf } from '../../../contracts/view.js';
import { peakRateAt, roundRateUp } from '../../../contracts/primitives/rate-limit.js';
import { explaining } from '../../../plan-parts/note.js';
import { GATEWAY_REQUESTS } from './limits.js';

/** The export always contains a limit: the Terraform provider replaces a missing one with 0, which rejects all requests. */
const ACCOUNT = { rate: GATEWAY_REQUESTS.formula, burst: GATEWAY_REQUESTS.burst };

export function throttleOf(view: ComponentView<'api_gateway'>, context: PlanContext): GatewayPlan['throttle'] {
  const limit = view.rate_limit;
  if (typeof limit === 'object')
    context.note(
      view.component,
      explaining(
        ['rate_limit'],
        '`rate_limit` is not exported, because an HTTP API has no limit per client. A `waf` and a `cdn` in front of it can have one.',
      ),
    );
  if (typeof limit === 'number') return limitedTo(limit, view);
  const { code } = context.placeOf(view.component);
  const region = context.components.find((each) => isKind(each, 'region') && context.regionCode(each) === code);
  const quota = region ? Math.max(1, Math.round(viewOf<'region'>(region).gateway_requests)) : ACCOUNT.rate;
  return limit === undefined ? { ...ACCOUNT, rate: quota } : sharedThrottle(view, limit.amount, quota, context);
}

function limitedTo(limit: number, { burst }: ComponentView<'api_gateway'>): GatewayPlan['throttle'] {
  const rate = Number(limit.toPrecision(6));
  return { rate, burst: Math.max(1, Math.round(burst ?? rate)) };
}

/** The throttle for all clients together as a multiple of their peak load. Our estimate. */
const RESERVE = 4;

/** The throttle in place of a limit per client. */
function sharedThrottle(
  view: ComponentView<'api_gateway'>,
  perClient: number,
  quota: number,
  context: PlanContext,
): GatewayPlan['throttle'] {
  const { component } = view;
  const own = limitedTo(perClient, view);
  const peak = peakRateAt(context.design, view.id, perClient);
  const rate = Math.min(quota, Math.max(own.rate, roundRateUp(RESERVE * peak)));
  const usual = { rate, burst: Math.min(ACCOUNT.burst, Math.max(own.burst, Math.round(rate))) };
  context.note(
    component,
    `Each route has a throttle of ${rate}/s for all clients together: the larger of \`rate_limit\` and ${RESERVE} times the peak load, within the quota of the account.`,
  );
  return usual;
}
