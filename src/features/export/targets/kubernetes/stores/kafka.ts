import { kebab, shorten } from '../../../../../catalogue/plan-parts/names.js';
import type { ComponentView } from '../../../../../catalogue/contracts/behaviour.js';
import {
  metadata,
  protectedFromPruning,
  resources,
  variablesOf,
  type KubernetesObject,
  type Labels,
  type Named,
  type PodSize,
} from '../objects.js';
import { spreadOut, storeSize, volumeSize, wantsTls, ZONE, type Context, type OperatedStore, type Operator } from './store.js';
import { classField } from '../storage-class.js';
import { keptBytes, keptNumber } from '../kept-fields.js';

const OPERATOR: Operator = {
  name: 'Strimzi',
  version: '1.2',
  ports: [8443, 9090, 9091],
  restricted: false,
  install: (namespace) => [
    `helm upgrade --install strimzi oci://quay.io/strimzi-helm/strimzi-kafka-operator --version 1.2.0 -n strimzi --create-namespace --set 'watchNamespaces={${namespace}}'`,
  ],
};

/** Controllers have a pool of their own, because their number cannot change, while that of the brokers can. The size is our estimate. */
const CONTROLLERS = { replicas: 3, cpu: 250, memory: 1024, storage: 10 * 2 ** 30 };

type Queue = ComponentView<'message_queue'>;

export interface Topic {
  readonly view: Queue;
  readonly context: Context;
}

/** A Kafka cluster with its topics, and one user with a SCRAM password. */
export function kafka(view: Queue, context: Context, topics: readonly Topic[]): OperatedStore {
  const { named } = context;
  const { name } = named;
  const size = storeSize(view.component);
  const replicas = Math.max(1, view.replicas);
  const tls = wantsTls(view.component);
  const user = `${name}-app`;
  const members = [
    nodePool(context, 'controller', CONTROLLERS),
    nodePool(context, 'broker', { ...size, replicas, storage: keptBytes(context, 'KafkaNodePool', 'brokerVolume', view.storage) }),
    member(name, 'KafkaUser', { ...named, name: user }, { authentication: { type: 'scram-sha-512' } }),
    ...topics.map((topic) => member(name, 'KafkaTopic', topic.context.named, topicSpec(topic, replicas))),
  ];
  return {
    ...named,
    ...size,
    operator: OPERATOR,
    pods: podsOf(name),
    replicas,
    port: 9092,
    // Kafka, the topic operator and the user operator.
    metricsPorts: [9404, 8080, 8081],
    logFolder: `${name}-*/kafka`,
    account: variablesOf(named, {
      ADDRESS: `${name}-kafka-bootstrap:9092`,
      SECURITY_PROTOCOL: tls ? 'SASL_SSL' : 'SASL_PLAINTEXT',
      SASL_MECHANISM: 'SCRAM-SHA-512',
      USER: user,
      PASSWORD: { secret: 'password', of: user },
      ...(tls && { CA_CERTIFICATE: { secret: 'ca.crt', of: `${name}-cluster-ca-cert` } }),
    }),
    deployed: () => ({ max_message_size: undefined }),
    objects: (callers) => [member(name, 'Kafka', named, clusterSpec(view, context, callers)), ...members],
  };
}

function podsOf(cluster: string): Labels {
  return { 'strimzi.io/cluster': cluster };
}

function member(cluster: string, kind: string, named: Named, spec: object): KubernetesObject {
  const own = protectedFromPruning(metadata(named));
  // Strimzi refuses its own labels on the cluster, and needs this one on all other objects.
  const labels = { ...own.labels, ...(kind !== 'Kafka' && podsOf(cluster)) };
  return { apiVersion: 'kafka.strimzi.io/v1', kind, metadata: { ...own, labels }, spec };
}

function clusterSpec(view: Queue, { named, zones }: Context, callers: readonly Labels[]): object {
  const copies = Math.max(1, Math.min(3, view.replicas));
  return {
    kafka: {
      listeners: [
        {
          name: 'main',
          port: 9092,
          type: 'internal',
          tls: wantsTls(view.component),
          authentication: { type: 'scram-sha-512' },
          // With an empty list, Strimzi opens the port to all pods.
          networkPolicyPeers: [podsOf(named.name), ...callers].map((matchLabels) => ({ podSelector: { matchLabels } })),
        },
      ],
      config: {
        'auto.create.topics.enable': false,
        'default.replication.factor': copies,
        'offsets.topic.replication.factor': copies,
        'transaction.state.log.replication.factor': copies,
        'transaction.state.log.min.isr': Math.max(1, copies - 1),
      },
      ...((view.zones ?? zones ?? 1) > 1 && { rack: { topologyKey: ZONE } }),
      metricsConfig: { type: 'strimziMetricsReporter' },
    },
    entityOperator: { topicOperator: {}, userOperator: {} },
  };
}

function nodePool(
  { named: cluster, encrypts }: Context,
  role: 'broker' | 'controller',
  nodes: PodSize & { readonly replicas: number; readonly storage: number },
): KubernetesObject {
  // A pod is named CLUSTER-POOL-NUMBER, with at most 63 characters.
  const name = `${kebab(shorten(cluster.name, 11))}-${role === 'broker' ? role : 'kraft'}`;
  return member(
    cluster.name,
    'KafkaNodePool',
    { ...cluster, name },
    {
      roles: [role],
      replicas: nodes.replicas,
      storage: {
        type: 'jbod',
        volumes: [
          { id: 0, type: 'persistent-claim', size: volumeSize(nodes.storage), deleteClaim: false, ...classField({ encrypts }, 'class') },
        ],
      },
      resources: resources(nodes),
      template: { pod: { topologySpreadConstraints: spreadOut({ 'strimzi.io/pool-name': name }) } },
    },
  );
}

function topicSpec({ view, context }: Topic, brokers: number): object {
  const replicas = Math.min(brokers, view.replication_factor);
  if (replicas < view.replication_factor)
    context.note(`Its \`replication_factor\` is ${replicas} instead of ${view.replication_factor}, because there are no more brokers.`);
  return {
    partitions: keptNumber(context, 'KafkaTopic', 'partitions', view.partitions),
    replicas,
    config: {
      'min.insync.replicas': String(Math.min(replicas, view.min_in_sync)),
      'retention.ms': String(Math.round(view.retention * 1000)),
      'compression.type': view.compression === 'none' ? 'producer' : view.compression,
    },
  };
}
