import { describe, expect, test } from 'vitest';
import { exported, find } from './cluster.js';

const STORES = `app_server api
  key_value_store locks { replicas: 5  storage: 4GiB  election_timeout: 300ms }
  search_engine texts { engine: solr  nodes: 4  shards: 6  replicas: 2  heap: 3GiB  storage: 70GiB  refresh_interval: 5s }
  api -> locks
  api -> texts`;

describe('etcd and Solr on Kubernetes', () => {
  test('have the members and the limits of the design', async () => {
    const cluster = await exported(STORES);
    const args = find(cluster, 'StatefulSet', 'locks', 'spec.template.spec.containers.0.args') as string[];
    expect(args).toEqual(expect.arrayContaining(['--quota-backend-bytes=4294967296', '--election-timeout=300', '--heartbeat-interval=60']));
    expect(args.find((each) => each.startsWith('--initial-cluster='))?.split(',')).toHaveLength(5);
    expect(find(cluster, 'NetworkPolicy', 'locks', 'spec.egress')).toEqual([
      { to: [{ podSelector: { matchLabels: { 'app.kubernetes.io/name': 'locks' } } }] },
    ]);
    expect(find(cluster, 'SolrCloud', 'texts', 'spec')).toMatchObject({
      replicas: 4,
      solrJavaMem: '-Xms3072m -Xmx3072m',
      solrOpts: '-Dsolr.autoSoftCommit.maxTime=5000',
      dataStorage: { persistent: { pvcTemplate: { spec: { resources: { requests: { storage: '70Gi' } } } } } },
    });
    expect(cluster.files.get('texts.yaml')).toContain('numShards=6&replicationFactor=3');
    expect(find(cluster, 'ConfigMap', 'api', 'data')).toMatchObject({
      LOCKS_ADDRESS: 'locks:2379',
      TEXTS_ADDRESS: 'texts-solrcloud-common:8983',
    });
  });
});

describe('A volume', () => {
  const disk = (replicas: number): string =>
    `app_server api { replicas: ${replicas} } block_storage disk { disk_size: 30GiB  attached_to: [api] }`;

  test('of one pod is a disk that no second pod mounts in an update', async () => {
    const cluster = await exported(disk(1));
    expect(find(cluster, 'PersistentVolumeClaim', 'disk', 'spec')).toEqual({
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '30Gi' } },
    });
    const spec = (path: string): unknown => find(cluster, 'Deployment', 'api', `spec.${path}`);
    expect(spec('strategy')).toEqual({ type: 'Recreate' });
    expect(spec('template.spec.volumes')).toContainEqual({ name: 'mnt-disk', persistentVolumeClaim: { claimName: 'disk' } });
    expect(spec('template.spec.containers.0.volumeMounts')).toContainEqual({ name: 'mnt-disk', mountPath: '/mnt/disk' });
    expect(cluster.warnings).toEqual([]);
  });

  test('of several pods is shared, with a warning for a disk', async () => {
    const cluster = await exported(`${disk(2)} file_storage files api -> files`);
    for (const name of ['disk', 'files'])
      expect(find(cluster, 'PersistentVolumeClaim', name, 'spec.accessModes')).toEqual(['ReadWriteMany']);
    expect(cluster.warnings).toMatchObject([{ component: 'disk' }]);
  });
});

describe('Spark', () => {
  test('runs a job at its interval, with the executors of its cluster and access to its stores', async () => {
    const cluster = await exported(`spark_cluster spark { nodes: 5  executors: 4  cores: 2  memory: 11GiB }
      sql_database orders  object_storage lake  job report { on: spark  every: 90m  from: orders  to: lake }`);
    expect(find(cluster, 'ScheduledSparkApplication', 'report', 'spec')).toMatchObject({
      schedule: '@every 5400s',
      template: { executor: { instances: 4, cores: 2, memory: '10240m', memoryOverhead: '1024m' } },
    });
    expect(cluster.files.get('report.yaml')).toContain('orders-rw:5432');
    expect(cluster.files.get('secrets.env.example')).toContain('LAKE_ADDRESS=');
    expect(JSON.stringify(find(cluster, 'NetworkPolicy', 'orders', 'spec.ingress.0.from'))).toContain('"report"');
    expect(find(cluster, 'NetworkPolicy', 'lake', 'spec.podSelector.matchExpressions.0.values')).toEqual(['report']);
  });

  test('runs permanently as the consumer of a queue', async () => {
    const cluster = await exported('spark_cluster spark  message_queue events  events -> spark');
    expect(find(cluster, 'SparkApplication', 'spark', 'spec.restartPolicy.type')).toBe('Always');
    expect(cluster.files.get('spark.yaml')).toContain('events-kafka-bootstrap:9092');
  });
});
