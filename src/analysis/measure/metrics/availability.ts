// Computes the long-term availability of each flow from the failure rates of its components, and the share of the loss that each component
// causes. Only outages count here, and no errors from overload. The checks of service level objectives and the scorecard read the result.
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import { DowntimeModel } from '../../../queueing/solver/index.js';
import { BASELINE_EXPERIMENT } from '../scenarios/experiment.js';

/** The availability of a flow over the years, when only outages fail its requests. */
export interface FlowUptime {
  readonly availability: number;
  /** The lowest availability that the model cannot rule out. */
  readonly least: number;
  /** The components with a failure rate and the ratio of the requests that each fails, the largest first. */
  readonly parts: readonly { readonly component: string; readonly loss: number }[];
}

/**
 * Returns a function that gives the uptime of a flow by its index. `hitRatio` gives that of a cache. The metric `availability` contains the
 * same outages.
 */
export function uptimesOf({ network }: CompiledDesign, hitRatio: (store: number) => number): (flow: number) => FlowUptime {
  let downtimes: DowntimeModel | undefined;
  return (flow) => {
    const { ratio, most, parts } = (downtimes ??= new DowntimeModel(network, BASELINE_EXPERIMENT, hitRatio)).ofFlow(flow);
    const losses = [...Map.groupBy([...parts], ([{ owner }]) => owner)].map(([component, own]) => ({
      component,
      loss: own.reduce((sum, [, loss]) => sum + loss, 0),
    }));
    return { availability: 1 - ratio, least: 1 - most, parts: losses.sort((a, b) => b.loss - a.loss) };
  };
}
