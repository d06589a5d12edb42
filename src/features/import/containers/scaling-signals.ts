import { list, number, text } from '../data.js';
import type { ScalingSignals } from '../kinds.js';

/** The triggers of KEDA that count messages, with the setting of their target (keda.sh/docs/latest/scalers). */
const LAG_SETTINGS: ReadonlyMap<string, string> = new Map([
  ['kafka', 'lagThreshold'],
  ['apache-kafka', 'lagThreshold'],
  ['aws-sqs-queue', 'queueLength'],
  ['rabbitmq', 'value'],
  ['redis', 'listLength'],
]);

/** The signals in the `spec` of a HorizontalPodAutoscaler or a ScaledObject. Custom metrics are recognised by their names. */
export function scalingSignals(spec: unknown): ScalingSignals {
  const [metrics, triggers] = [list(spec, 'metrics'), list(spec, 'triggers')];
  const cpu = metrics.find((metric) => text(metric, 'resource', 'name') === 'cpu');
  const cpuTrigger = triggers.find(
    (each) => text(each, 'type') === 'cpu' && (text(each, 'metricType') || text(each, 'metadata', 'type')) !== 'AverageValue',
  );
  const queue = triggers.find((each) => LAG_SETTINGS.has(text(each, 'type')) && text(each, 'metadata', 'mode') !== 'MessageRate');
  const average = (source: string, name: RegExp): number | undefined => {
    const metric = metrics.find((each) => name.test(text(each, source, 'metric', 'name')));
    const [, digits, milli] = /^(\d+(?:\.\d+)?)(m?)$/.exec(text(metric, source, 'target', 'averageValue')) ?? [];
    return digits === undefined ? undefined : Number(digits) / (milli ? 1000 : 1);
  };
  return {
    target:
      number(cpu, 'resource', 'target', 'averageUtilization') ??
      number(spec, 'targetCPUUtilizationPercentage') ??
      number(cpuTrigger, 'metadata', 'value'),
    requests: average('pods', /requests.per.second/),
    lag: number(queue, 'metadata', LAG_SETTINGS.get(text(queue, 'type')) ?? '') ?? average('external', /(?:^|_)lag$|queue_messages/),
  };
}
