import { isKind, property } from '../../../model/index.js';
import { at, rule, setProperty, type Rule } from '../../contracts/rule.js';

export const analyticsClusterRules: readonly Rule[] = [
  rule(
    'analytics/copies',
    {
      on: 'analytics_cluster',
      severity: 'warning',
      title: 'The replication factor does not fit the number of nodes',
      doc: 'With one replica, a failed disk loses its blocks, and replicas beyond the number of nodes have no node. Three are HDFS’s default.',
      sources: [
        {
          text: 'Apache Hadoop, “HDFS Architecture”: data replication',
          url: 'https://hadoop.apache.org/docs/stable/hadoop-project-dist/hadoop-hdfs/HdfsDesign.html',
        },
      ],
      fixable: true,
      safe: false,
    },
    (cluster, found) => {
      if (cluster.replication_factor > cluster.nodes) {
        found(
          at(cluster, 'replication_factor'),
          `${cluster.name} needs a node for each of ${cluster.replication_factor} replicas, and has ${cluster.nodes} ${cluster.nodes === 1 ? 'node' : 'nodes'}`,
          setProperty(cluster.component, 'nodes', String(cluster.replication_factor)),
        );
      } else if (
        cluster.replication_factor === 1 &&
        isKind(cluster.component, 'hadoop_cluster') &&
        property(cluster.component, 'nodes') !== 1
      ) {
        const copies = Math.min(3, cluster.nodes);
        found(
          at(cluster, 'replication_factor'),
          `${cluster.name} stores each block only once`,
          setProperty(cluster.component, 'replication_factor', String(copies)),
        );
      }
    },
  ),
];
