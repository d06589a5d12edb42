// Compares the objects that the API server returns for two applies. It uses no knowledge of the export.
import type { KubernetesObject } from '../../../src/features/export/targets/kubernetes/objects.js';
import { at } from '../../features/export/targets/kubernetes/cluster.js';

export interface Harm {
  /** The name of its component in the cluster. */
  readonly owner: string;
  readonly text: string;
  /** The warning that announces it; `loss` for a loss of data, and null when no warning excuses it. */
  readonly needs: RegExp | 'loss' | null;
}

const STORES = ['Cluster', 'Kafka', 'KafkaTopic', 'RabbitmqCluster', 'SolrCloud', 'StatefulSet', 'PersistentVolumeClaim', 'Prometheus'];

/** The fields that operators refuse to lower. Their webhooks do not run here. */
const GROWING = [
  'spec.storage.size',
  'spec.storage.volumes.0.size',
  'spec.persistence.storage',
  'spec.dataStorage.persistent.pvcTemplate.spec.resources.requests.storage',
  'spec.partitions',
];

/** `secret` is the key of `secrets.env` that has changed, if nothing else has. */
export function harmsBetween(before: readonly KubernetesObject[], after: readonly KubernetesObject[], secret?: string): Harm[] {
  const byUid = new Map(after.map((each) => [at(each, 'metadata.uid'), each]));
  return before.flatMap((old) => {
    const { kind, metadata } = old;
    const next = byUid.get(at(old, 'metadata.uid'));
    const owner = metadata.labels?.[kind === 'KafkaNodePool' ? 'strimzi.io/cluster' : 'app.kubernetes.io/name'] ?? metadata.name;
    return (next ? changesOf(old, next, secret) : removalOf(old)).map(([text, needs]) => ({
      owner,
      text: `${kind} ${metadata.name} ${text}`,
      needs,
    }));
  });
}

type Found = [text: string, needs: Harm['needs']];

function removalOf({ kind }: KubernetesObject): Found[] {
  if (STORES.includes(kind)) return [['is no longer applied', 'loss']];
  return ['Deployment', 'CronJob', 'HorizontalPodAutoscaler'].includes(kind) ? [['is left running', /kubectl delete/]] : [];
}

function changesOf(old: KubernetesObject, next: KubernetesObject, secret: string | undefined): Found[] {
  const shrinks = (field: string): boolean => parseInt(String(at(next, field))) < parseInt(String(at(old, field)));
  const found = GROWING.filter(shrinks).map((field): Found => [`lowers ${field}`, null]);
  if (shrinks('spec.replicas'))
    found.push([`drops from ${String(at(old, 'spec.replicas'))} to ${String(at(next, 'spec.replicas'))} pods`, /\bpods?\b/]);
  if (old.kind !== 'Deployment' && old.kind !== 'StatefulSet') return found;
  const template = JSON.stringify(at(old, 'spec.template'));
  const restarts = template !== JSON.stringify(at(next, 'spec.template'));
  if (secret !== undefined) {
    if (restarts !== template.includes(`"key":"${secret}"`))
      found.push([restarts ? 'restarts for a secret of others' : 'keeps the old secret', null]);
  } else if (restarts && old.kind === 'Deployment' && template.includes('valkey')) found.push(['restarts without its data', /restarts/]);
  return found;
}
