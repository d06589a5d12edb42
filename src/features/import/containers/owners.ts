// The pods and ReplicaSets in a dump of a cluster are instances of their owners.
import { sum } from '../../../base/index.js';
import { at, list, number, text } from '../data.js';
import type { Document } from '../input/disk.js';
import { Cluster, type Manifest } from './cluster.js';

/** The workload of a pod or a ReplicaSet. A ReplicaSet has the name of its Deployment and the hash of its template. */
function workloadOf({ kind, value }: Manifest): { readonly kind: string; readonly name: string } | undefined {
  const [owner] = list(value, 'metadata', 'ownerReferences');
  if (!/^(?:Pod|ReplicaSet)$/.test(kind) || owner === undefined || text(owner, 'kind') === 'Node') return undefined;
  const labels = at(value, 'metadata', 'labels');
  const hash = text(labels, 'pod-template-hash') || text(labels, 'rollouts-pod-template-hash');
  const name = text(owner, 'name');
  return name.endsWith(`-${hash}`) ? { kind: 'Deployment', name: name.slice(0, -hash.length - 1) } : { kind: text(owner, 'kind'), name };
}

/** The cluster without instances. Those whose workload is not in the dump become one. */
export function withoutInstances(cluster: Cluster): Cluster {
  const groups = Map.groupBy(cluster.objects, (each) => {
    const owner = workloadOf(each);
    return owner ? `${each.namespace} ${owner.name}` : each;
  });
  if (![...groups.keys()].some((key) => typeof key === 'string')) return cluster;
  return new Cluster([...groups.values()].flatMap((group) => joined(group, cluster)));
}

function joined(group: readonly Manifest[], cluster: Cluster): readonly Document[] {
  const sets = group.filter(({ kind, spec }) => kind === 'ReplicaSet' && number(spec, 'replicas') !== 0);
  const pods = group.filter(({ kind, value }) => kind === 'Pod' && !/^(?:Succeeded|Failed)$/.test(text(value, 'status', 'phase')));
  const first = sets[0] ?? pods[0] ?? group[0];
  const owner = first && workloadOf(first);
  if (!first || !owner) return group;
  const { path, namespace, spec, value } = first;
  if ([owner.kind, 'Rollout'].some((kind) => cluster.find(kind, owner.name, namespace))) return [];
  const replicas = sets.length > 0 ? sum(sets.map((each) => number(each.spec, 'replicas') ?? 1)) : pods.length;
  const workload = {
    apiVersion: 'apps/v1',
    kind: /^(?:Job|StatefulSet)$/.test(owner.kind) ? owner.kind : 'Deployment',
    metadata: { name: owner.name, namespace },
    spec: { replicas, template: at(spec, 'template') ?? { metadata: at(value, 'metadata'), spec } },
  };
  return [{ path, value: workload }];
}
