import type { Step } from '../../../../queueing/network/index.js';
import type { Behaviour, View, Visit } from '../../../contracts/behaviour.js';
import { addResponseCache, cacheHitRatio, throughCache } from '../../../contracts/response-cache.js';
import { rejectionStep, rejectionMetrics } from '../../../contracts/primitives/request-validation.js';
import { ownCall } from '../../../contracts/call-graph.js';
import { addLimiter, limit, limitedShare } from '../../../contracts/primitives/rate-limit.js';
import { addStation, serve, stationFault } from '../../../contracts/primitives/server.js';
import { sequence } from '../../../contracts/primitives/steps.js';
import { distributionOf, withExtraTime } from '../../../contracts/primitives/service-time.js';
import { addQuota, withinQuota } from './quota.js';

export const apiGateway: Behaviour<'api_gateway'> = {
  build: (view, net) => {
    addStation(view, net);
    addLimiter(view.id, view.rate_limit, view.burst, net);
    addQuota(view, net);
    addResponseCache(view.id, view.cache, net);
  },

  visit: (view, visit, net) => {
    const authenticates = view.authentication !== 'none';
    const work = serve(view, visit, net);
    const served = authenticates ? withExtraTime(work, distributionOf(view.authentication_time)) : work;
    return visit.answered(
      sequence(
        limit(view.id, visit, net),
        withinQuota(view, net),
        served,
        authenticates ? introspect(view, visit) : null,
        rejectionStep(view),
        throughCache(view.id, visit, net),
      ),
    );
  },

  fault: (view, event, net) => stationFault(view.id, event, net),

  measure: (view, measured) => {
    const limited = limitedShare(view.rate_limit !== undefined, measured);
    return { limited, ...rejectionMetrics(view, limited, measured), cache_hit_ratio: cacheHitRatio(measured) };
  },
};

/** Validates the token at the identity provider, with a call that the flow does not contain. */
function introspect(view: View<'api_gateway'>, visit: Visit): Step | null {
  if (view.identity_provider === undefined) return null;
  return visit.then([ownCall(view.id, view.identity_provider, 'introspect', visit.call)]);
}
