// Source: the values.yaml files of the charts of Bitnami (github.com/bitnami/charts, July 2026), Elastic and OpenSearch, and of redis-ha.
import { number, text } from '../data.js';

/** The charts of stores and brokers. An application has the values of such a subchart under its name. */
export const STORE_CHART =
  /^(?:postgres(?:ql)?(?:-ha)?|mysql|mariadb(?:-galera)?|redis(?:-ha|-cluster)?|valkey|memcached|mongodb|rabbitmq|kafka|elasticsearch|opensearch|clickhouse|cassandra|minio|nats)$/;

/** Charts that extend the cluster. An Ingress or a Gateway stands for its controller. */
export const CLUSTER_CHART =
  /(?:^|-)(?:operator|controller|crds?|csi|provisioner|autoscaler|exporter|agent|plugin|cni|secrets|istiod?|linkerd2?|flux2?)(?:-|$)|^(?:cert-manager.*|trust-manager|external-dns|metrics-server|kube-state-metrics|karpenter|keda|vpa|ingress-nginx|nginx-ingress|traefik|contour|gateway|gateway-helm|base|metallb|cilium|calico|coredns|kyverno|gatekeeper|falco|velero|reloader|reflector|descheduler|longhorn|openebs|rook-ceph.*|cloudnative-pg|argo-.*|argocd-.*|kubernetes-dashboard|weave-gitops|datadog|promtail|alloy|aws-for-fluent-bit|aws-node-termination-handler|node-feature-discovery|raw)$/;

/** The endings of the names of the Services of a store. */
export const SERVICE_SUFFIXES = ['', '-master', '-primary', '-read', '-replicas', '-secondary', '-headless', '-hl', '-pgpool', '-haproxy'];

export interface Size {
  readonly machines: number;
  readonly shards?: number;
  /** False when a default of the chart decides. */
  readonly isStated: boolean;
}

/** The machines of a workload, by the values of its chart. An application overrides the defaults of a subchart, mostly with one machine. */
export function sizeOf(chart: string, values: unknown, isSubchart: boolean, repository: string): Size {
  const count = (path: string): number | undefined => number(values, ...path.split('.'));
  const architecture = text(values, 'architecture');
  const sized = (stated: number | undefined, usual: number, more = 0): Size => ({
    machines: stated === undefined && isSubchart && architecture === '' ? 1 : (stated ?? usual) + more,
    isStated: stated !== undefined,
  });
  const plain = count('replicaCount') ?? count('replicas');
  const isBitnami = repository.includes('bitnami');
  // Bitnami's charts of databases are standalone by default, and then ignore `replicaCount`. A chart of another maker may use it.
  const standalone: Size = { machines: isBitnami || repository === '' ? 1 : (plain ?? 1), isStated: plain === 1 };
  if (architecture === 'standalone' && chart !== 'memcached') return sized(1, 1);
  switch (chart) {
    case 'postgresql':
    case 'mysql':
    case 'mariadb':
      return architecture === 'replication'
        ? sized(count('readReplicas.replicaCount') ?? count('secondary.replicaCount'), 1, 1)
        : standalone;
    case 'redis':
    case 'valkey':
      // With Sentinel, the number of replicas includes the primary.
      return plain === undefined
        ? sized(count('replica.replicaCount'), 3, Number(text(values, 'sentinel', 'enabled') !== 'true'))
        : sized(plain, 1);
    case 'redis-cluster': {
      const size = sized(count('cluster.replicas'), 1, 1);
      return { ...size, shards: Math.floor((count('cluster.nodes') ?? 6) / size.machines) };
    }
    case 'mongodb':
      return architecture === 'replicaset' ? sized(plain, 2) : standalone;
    case 'clickhouse':
      return { ...sized(plain, isBitnami ? 3 : 1), shards: count('shards') ?? (isBitnami && !isSubchart ? 2 : 1) };
    case 'kafka':
      return sized([count('broker.replicaCount')].find(Boolean) ?? count('controller.replicaCount') ?? plain, 3);
    case 'postgresql-ha':
      return sized(count('postgresql.replicaCount'), 3);
    case 'elasticsearch':
    case 'opensearch':
      return sized(plain ?? count('data.replicaCount'), isBitnami ? 2 : 3);
    default:
      return sized(plain, /^(?:redis-ha|mariadb-galera)$/.test(chart) ? 3 : 1);
  }
}
