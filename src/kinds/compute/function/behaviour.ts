import { handlingTime } from '../../../network/index.js';
import type { Behaviour, View } from '../../../modelling/behaviour.js';
import { derive, known, rough } from '../../../modelling/metrics/estimate.js';
import { MAIN, serve, stationFault } from '../../../modelling/primitives/server.js';
import { choose, measuredAs, sequence } from '../../../modelling/primitives/steps.js';
import { maxInstances } from './account-quota.js';
import { instanceMetrics } from './instance-metrics.js';
import { declareInstances, inInstance } from './instances.js';
import { distributionOf, withExtraTime } from '../../../modelling/primitives/service-time.js';

type Function = View<'function'>;

/** Instances with a smaller share of the requests than this are ignored. */
const NEGLIGIBLE = 1e-9;

/** Hit ratio of caches in the time for which the estimate of cold starts takes an instance as busy. */
const TYPICAL_HITS = 0.5;

export const serverless: Behaviour<'function'> = {
  // Lambda places instances in any zone, so losing a zone has no effect.
  build: (view, net) => {
    const servers = maxInstances(view, net.architecture);
    const one = { owner: view.id, role: '', replicas: 1, servers, zones: [], detection: 0, takeover: 0 };
    const pooled = declareInstances(view, net) ? ({ isPooled: true } as const) : {};
    net.register(view.id, MAIN, net.station({ ...one, ...pooled, queueing: 'central', capacity: view.queue ?? 0 }));
  },

  visit: (view, visit, net) => {
    const station = net.lookup(view.id, MAIN);
    const demand = station === null ? null : net.demand(station);
    const warm = serve(view, visit, net);
    const { keep_warm, provisioned } = view;
    const instances = { keep_warm, provisioned, concurrency_limit: maxInstances(view, net.architecture) };
    const calls = visit.then();
    const held = demand && demand.rate > 0 ? demand.work / demand.rate + handlingTime(calls, () => TYPICAL_HITS) : 0;
    const cold = demand ? coldShare(instances, demand.rate, held) : 0;
    if (cold > 0)
      net.note(`${view.id}: the share of cold starts is calculated for a constant load, also while a scenario changes the load`);
    const start = measuredAs(net.owner(view.id, 'cold'), withExtraTime(warm, distributionOf(view.cold_start)));
    const work = choose([
      { weight: cold, step: start },
      { weight: 1 - cold, step: warm },
    ]);
    return visit.answered(inInstance(view, sequence(work, calls), net));
  },

  fault: (view, event, net) => stationFault(view.id, event, net),

  measure: (view, measured) => {
    const all = measured.calls();
    const cold = measured.calls('cold');
    const index = measured.index(MAIN);
    const station = index === null ? undefined : measured.measurements.stations[index];
    if (!all || !station) return {};
    const limit = maxInstances(view, measured.architecture);
    return {
      cold_starts: cold
        ? rough(
            derive('requests that start an instance / all requests', [cold.arrivalRate, all.arrivalRate], (some, total) => some / total),
          )
        : known(0, 'an instance is always warm'),
      throttled: all.errors.rejected,
      busy_instances: derive('utilisation × limit', [station.utilisation], (share) => share * limit),
      ...instanceMetrics(view, measured),
    };
  },
};

/**
 * The share of requests that start an instance, for Poisson arrivals at rate λ. Instances are tried in a fixed order, so the kth instance gets the
 * overflow of the k - 1 before it: λ B(k - 1) requests per second, where B is Erlang's loss formula. If the overflow is Poisson too, the pause before a
 * request is longer than the keep-warm time τ with probability e^(-λ B(k - 1) τ). This is exact for one instance. Real overflow is burstier and has
 * longer pauses, so with many instances the result is up to half too low. `service` is the time for which a warm instance is busy, in seconds.
 */
export function coldShare(view: Pick<Function, 'concurrency_limit' | 'keep_warm' | 'provisioned'>, rate: number, service: number): number {
  const offered = rate * service;
  let share = 0;
  let blocking = 1;
  for (let k = 1; k <= view.concurrency_limit && blocking > NEGLIGIBLE; k++) {
    const next = (offered * blocking) / (k + offered * blocking);
    if (k > view.provisioned) share += (blocking - next) * Math.exp(-rate * blocking * view.keep_warm);
    blocking = next;
  }
  return Math.min(1, share);
}
