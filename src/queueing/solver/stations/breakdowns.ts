import type { Router, Station } from '../../network/index.js';

/**
 * Ratio of the requests that find no running machine, when machines fail and are repaired at random times. A machine is down for `mttr /
 * (mtbf + mttr)` of the time, and independently of the others (Trivedi, "Probability and Statistics with Reliability, Queuing, and Computer
 * Science Applications", section 3.6). A standby shortens this time to the takeover.
 */
export function downRatio({ breakdowns, replicas, takeover, queueing, detection }: Station, router: Router | null): number {
  if (!breakdowns || replicas === 0) return 0;
  const { mtbf } = breakdowns;
  const mttr = takeover > 0 ? meanUntil(takeover, breakdowns.mttr) : breakdowns.mttr;
  const allDown = (mttr / (mtbf + mttr)) ** replicas;
  if (queueing === 'central' || replicas === 1) return allDown;
  // Until the health check notices the failure, a dead machine keeps its share of the requests.
  const unnoticed = router?.detection === null ? mttr : meanUntil(router?.detection ?? detection, mttr);
  return Math.max(allDown, unnoticed / (mtbf + mttr));
}

/** Mean of the shorter of a fixed time and an exponential one. */
function meanUntil(limit: number, mean: number): number {
  return mean > 0 ? -mean * Math.expm1(-limit / mean) : 0;
}
