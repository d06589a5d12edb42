import { scalingTargets } from '../../../../catalogue/contracts/scaling-targets.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';

/** Names of the metrics that an adapter must serve. Kubernetes itself measures only CPU and memory. */
const REQUESTS_METRIC = 'http_requests_per_second';
const LAG_METRIC = 'consumer_lag';

/** The metrics of a HorizontalPodAutoscaler (kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale). */
export function scalingMetrics(view: ComponentView<'placed'>, name: string, note: (message: string) => void): readonly object[] {
  const { target, requests, lag } = scalingTargets(view);
  const average = (value: number): object => ({ type: 'AverageValue', averageValue: quantity(value) });
  const metrics: object[] = [];
  if (target !== undefined)
    metrics.push({
      type: 'Resource',
      resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: Math.round(target * 100) } },
    });
  if (requests !== undefined) {
    metrics.push({ type: 'Pods', pods: { metric: { name: REQUESTS_METRIC }, target: average(requests) } });
    note(`Its autoscaler needs the metric \`${REQUESTS_METRIC}\` of its pods. Serve it with an adapter such as prometheus-adapter.`);
  }
  if (lag !== undefined) {
    const metric = { name: LAG_METRIC, selector: { matchLabels: { consumer: name } } };
    metrics.push({ type: 'External', external: { metric, target: average(lag) } });
    note(
      `Its autoscaler needs the external metric \`${LAG_METRIC}\` with the label \`consumer=${name}\`. Serve it with an adapter such as prometheus-adapter, or replace the autoscaler with a ScaledObject of KEDA.`,
    );
  }
  return metrics;
}

/** A quantity of Kubernetes, in thousandths when it is not whole. */
function quantity(value: number): string {
  return Number.isInteger(value) ? String(value) : `${Math.max(1, Math.round(value * 1000))}m`;
}
