// The objectives of queues and stores in a trial.
import { isUtilisation } from '../../analysis/metrics/simulated.js';
import type { Architecture, Expectation } from '../../model/index.js';
import { storesData } from '../../catalogue/contracts/declarations.js';
import { componentAt } from '../../catalogue/contracts/view.js';

/** Metrics of a state, which count after the reaction to a fault. The others, such as losses, cover the whole run. */
const STATES = /^(?:lag.*|.*_lag|end_to_end|mean|p\d+|errors|availability|rejected|timed_out|unavailable|queue_length|pool_wait)$/;

/** True for an objective of a queue or a store that must survive a fault. A limit on utilisation is the reserve for faults. */
export function isStoreObjective({ subject, subjectKind, metric }: Expectation, architecture: Architecture): boolean {
  const component = subjectKind === 'component' && subject !== null ? componentAt(architecture, subject) : null;
  return component !== null && storesData(architecture, component) && !isUtilisation(metric) && !['throughput', 'cost'].includes(metric);
}

/** These objectives for a trial whose reaction ends after `from` seconds. */
export function storeExpectations(architecture: Architecture, from: number): Expectation[] {
  return architecture.expectations
    .filter((each) => isStoreObjective(each, architecture))
    .map((each) => (STATES.test(each.metric) ? { ...each, period: { from, until: null } } : each));
}
