import type { ComponentView } from '../../../../../catalogue/contracts/behaviour.js';
import { metadata, protectedFromPruning, resources, variablesOf, selector, type KubernetesObject } from '../objects.js';
import { disruptionBudget } from '../workload.js';
import { spreadOut, storeSize, volumeSize, type Context, type OperatedStore, type Operator } from './store.js';
import { classField } from '../storage-class.js';
import { keptBytes, keptNumber } from '../kept-fields.js';

const OPERATOR: Operator = {
  name: 'RabbitMQ Cluster Operator',
  version: '2.22',
  ports: [15672],
  restricted: true,
  install: () => [
    '# The RabbitMQ Cluster Operator needs cert-manager.',
    'kubectl apply -f https://github.com/rabbitmq/cluster-operator/releases/download/v2.22.3/cluster-operator.yml',
  ],
};

/** A RabbitMQ cluster whose queues are replicated by default. */
export function rabbitmq(view: ComponentView<'message_queue'>, context: Context): OperatedStore {
  const { named } = context;
  const pods = selector(named);
  const size = storeSize(view.component);
  const replicas = keptNumber(context, 'RabbitmqCluster', 'nodes', Math.max(1, view.replicas));
  const of = `${named.name}-default-user`;
  const cluster: KubernetesObject = {
    apiVersion: 'rabbitmq.com/v1beta1',
    kind: 'RabbitmqCluster',
    metadata: protectedFromPruning(metadata(named)),
    spec: {
      replicas,
      persistence: { storage: volumeSize(keptBytes(context, 'RabbitmqCluster', 'volume', view.storage)), ...classField(context) },
      resources: resources(size),
      rabbitmq: { additionalConfig: 'default_queue_type = quorum' },
      override: { statefulSet: { spec: { template: { spec: { containers: [], topologySpreadConstraints: spreadOut(pods) } } } } },
    },
  };
  return {
    ...named,
    ...size,
    operator: OPERATOR,
    pods,
    replicas,
    port: 5672,
    metricsPorts: [15692],
    logFolder: `${named.name}-server-*/rabbitmq`,
    account: variablesOf(named, { ADDRESS: `${named.name}:5672`, USER: { secret: 'username', of }, PASSWORD: { secret: 'password', of } }),
    deployed: () => ({ consumer_timeout: undefined, max_receives: undefined, max_message_size: undefined }),
    objects: () => (replicas > 1 ? [cluster, disruptionBudget(named)] : [cluster]),
  };
}
