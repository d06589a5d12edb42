// The quota of requests that all managed gateways of an account and region share.
import { infrastructureOf } from '../../../providers/infrastructure.js';
import type { Architecture } from '../../../../model/index.js';
import type { NetworkBuilder, View } from '../../../contracts/behaviour.js';
import { regionOf } from '../../../contracts/primitives/network-distance.js';
import { peakRate } from '../../../contracts/primitives/rate-limit.js';
import { viewOf } from '../../../contracts/view.js';
import type { Step } from '../../../../queueing/network/index.js';

type Gateway = View<'api_gateway'>;

const QUOTA = 'gateway quota';
/** The default of `gateway_requests`. */
const USUAL_QUOTA = 10_000;
/** Size of the token bucket of the quota (docs.aws.amazon.com/apigateway/latest/developerguide/limits.html). */
const BURST = 5000;
/** Factor between the peak load and the quota from which the network has no limiter, because one costs time in every request. */
const OUT_OF_REACH = 10;

/** The region whose quota applies to a gateway. Null for one outside of regions, for one that is not managed, and where no quota applies. */
export function quotaRegionOf({ managed, component }: Gateway, architecture: Architecture): View<'region'> | null {
  const region = managed ? regionOf(architecture, component) : null;
  if (!region) return null;
  const view = viewOf<'region'>(region);
  const isStated = (): boolean => view.gateway_requests !== USUAL_QUOTA || region.written.some(({ name }) => name === 'gateway_requests');
  return infrastructureOf(region).quotas || isStated() ? view : null;
}

export function addQuota(view: Gateway, net: NetworkBuilder): void {
  const region = quotaRegionOf(view, net.architecture);
  if (!region || OUT_OF_REACH * peakRate(net.architecture) < region.gateway_requests) return;
  const limiter = net.lookup(region.id, QUOTA) ?? net.limiter({ owner: view.id, rate: region.gateway_requests, burst: BURST, clients: 1 });
  net.register(region.id, QUOTA, limiter);
  net.register(view.id, QUOTA, limiter);
}

/** The step that takes a token of the quota. Null without one. */
export function withinQuota(view: Gateway, net: NetworkBuilder): Step | null {
  const limiter = net.lookup(view.id, QUOTA);
  return limiter === null ? null : { do: 'limit', limiter };
}
