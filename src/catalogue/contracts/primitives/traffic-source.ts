import { flowShares } from '../../../model/index.js';
import type { MeasuredEstimate, RequestSource } from '../../../queueing/network/index.js';
import type { ComponentMeasurements, NetworkBuilder } from '../behaviour.js';
import { unknownEstimate, weightedEstimate, errorRatio } from '../metrics/estimate.js';
import { METRICS } from '../generated/kinds.js';
import { selector } from '../selector.js';

/** The role of the source of a component that sends requests. */
export const SOURCE_ROLE = 'source';

/** The role of the source that a flow has for itself, because a scenario lets it surge. */
export function flowSourceRole(flow: string): string {
  return `${SOURCE_ROLE} ${flow}`;
}

/** The metrics of a component that sends requests, over all its flows. */
export function sourceMetrics(
  measured: ComponentMeasurements,
  kind: 'users' | 'schedule',
  origin: string,
): Readonly<Record<string, MeasuredEstimate>> {
  const calls = measured.calls();
  if (!calls) return Object.fromEntries(METRICS[kind].map((metric) => [metric, unknownEstimate('no flow starts here')]));
  return {
    offered: calls.arrivalRate,
    goodput: calls.throughput,
    errors: errorRatio(calls),
    ...calls.latency,
    apdex: apdexOf(measured, origin),
  };
}

/** The Apdex over all flows, weighted by their requests. Each flow has its own threshold. */
function apdexOf({ architecture, measurements }: ComponentMeasurements, origin: string): MeasuredEstimate {
  const flows = (flowsByOrigin(architecture).get(origin) ?? []).flatMap(({ index }) => {
    const calls = measurements.flows[index];
    return calls ? [{ estimate: calls.apdex, weight: calls.arrivalRate.value ?? 0 }] : [];
  });
  return flows.some(({ weight }) => weight > 0)
    ? weightedEstimate('mean over their flows, by requests', flows)
    : unknownEstimate('no requests are sent');
}

/** The flows of a source with the share of requests that each gets. */
export function flowMix(origin: string, net: NetworkBuilder): RequestSource['mix'] {
  const flows = flowsByOrigin(net.architecture).get(origin) ?? [];
  const shares = flowShares(flows.map(({ flow }) => flow));
  return flows.map(({ index }, i) => ({ flow: index, share: shares[i] ?? 0 }));
}

const flowsByOrigin = selector(({ flows }) =>
  Map.groupBy(
    flows.map((flow, index) => ({ flow, index })),
    ({ flow }) => flow.origin,
  ),
);
