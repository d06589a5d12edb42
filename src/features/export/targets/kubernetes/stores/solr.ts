import { kebab, shorten } from '../../../../../catalogue/plan-parts/names.js';
import type { ComponentView } from '../../../../../catalogue/contracts/behaviour.js';
import { MIB } from '../../../programs/software.js';
import { metadata, protectedFromPruning, resources, variablesOf, type KubernetesObject, type Labels, type Variables } from '../objects.js';
import { keptBytes } from '../kept-fields.js';
import { setupJob } from './setup-job.js';
import { spreadOut, storeSize, volumeClaim, type Context, type OperatedStore, type Operator } from './store.js';

const VERSION = '0.9.1';
const PORT = 8983;
const OPERATOR: Operator = {
  name: 'Solr Operator',
  version: VERSION,
  // Its chart includes the operator of ZooKeeper.
  ports: [PORT, 2181],
  restricted: false,
  install: () => [
    `kubectl apply --server-side -f https://solr.apache.org/operator/downloads/crds/v${VERSION}/all-with-dependencies.yaml`,
    `helm upgrade --install solr-operator solr-operator --repo https://solr.apache.org/charts --version ${VERSION} -n solr-operator --create-namespace`,
  ],
};
const API = 'solr.apache.org/v1beta1';
const IMAGE = { repository: 'library/solr', tag: '9.8.1' };
const COLLECTION = 'app';
/** Our estimate for ZooKeeper and the exporter. */
const HELPER = { cpu: 250, memory: 1280 };

type Search = ComponentView<'search_engine'>;

/** A SolrCloud with its ZooKeeper ensemble, a login, one collection and an exporter of metrics. */
export function solr(view: Search, context: Context): OperatedStore {
  const { named, note } = context;
  // The operators add up to 33 characters to the name.
  const name = kebab(shorten(named.name, 30));
  const pods = { 'solr-cloud': name };
  const size = storeSize(view.component);
  const heap = Math.min(Math.ceil(view.heap / MIB), Math.floor(0.75 * size.memory));
  if (heap < view.heap / MIB) note(`Its \`heap\` is ${heap} MiB, three quarters of the memory of its pods.`);
  const login = {
    ADDRESS: `${name}-solrcloud-common:${PORT}`,
    // The operator creates no other user who may index documents.
    USER: 'admin',
    PASSWORD: { secret: 'admin', of: `${name}-solrcloud-security-bootstrap` },
    DATABASE: COLLECTION,
  };
  const storage = keptBytes(context, 'SolrCloud', 'claimTemplate', view.storage);
  const cloud: KubernetesObject = {
    apiVersion: API,
    kind: 'SolrCloud',
    metadata: protectedFromPruning(metadata(named, name)),
    spec: {
      replicas: view.nodes,
      solrImage: IMAGE,
      solrJavaMem: `-Xms${heap}m -Xmx${heap}m`,
      solrOpts: `-Dsolr.autoSoftCommit.maxTime=${Math.max(1, Math.round(view.refresh_interval * 1000))}`,
      solrAddressability: { commonServicePort: PORT },
      solrSecurity: { authenticationType: 'Basic' },
      dataStorage: { persistent: { reclaimPolicy: 'Retain', pvcTemplate: { spec: volumeClaim(storage, context) } } },
      customSolrKubeOptions: {
        podOptions: { resources: resources(size), topologySpreadConstraints: spreadOut({ ...pods, technology: 'solr-cloud' }) },
      },
      zookeeperRef: { provided: ensemble(view, pods, context) },
    },
  };
  const exporter: KubernetesObject = {
    apiVersion: API,
    kind: 'SolrPrometheusExporter',
    metadata: metadata(named, name),
    spec: {
      image: IMAGE,
      solrReference: { cloud: { name }, basicAuthSecret: `${name}-solrcloud-basic-auth` },
      customKubeOptions: { podOptions: { labels: pods, resources: resources(HELPER) } },
    },
  };
  const objects = [cloud, exporter, collectionJob(view, pods, login, context)];
  return {
    ...named,
    ...size,
    operator: OPERATOR,
    pods,
    replicas: view.nodes,
    port: PORT,
    metricsPorts: [8080],
    metricsPortName: 'solr-metrics',
    logFolder: `${name}-solrcloud-*/solrcloud-node`,
    account: variablesOf(named, login),
    deployed: () => ({
      backup: false,
      replication_factor: Math.min(view.nodes, view.replication_factor),
      heap: Math.min(view.heap, heap * MIB),
    }),
    objects: () => objects,
  };
}

function ensemble(view: Search, pods: Labels, { note, encrypts }: Context): object {
  const replicas = Math.min(7, view.master_eligible);
  if (replicas < view.master_eligible) note(`Its ZooKeeper has ${replicas} members instead of ${view.master_eligible}.`);
  return {
    replicas,
    persistence: { reclaimPolicy: 'Retain', spec: volumeClaim(5 * 2 ** 30, { encrypts }) },
    zookeeperPodPolicy: {
      labels: pods,
      resources: resources(HELPER),
      topologySpreadConstraints: spreadOut({ ...pods, technology: 'zookeeper' }),
    },
  };
}

/** Creates the collection unless it exists. It waits for all nodes, because Solr places replicas only on those that run. */
function collectionJob(view: Search, labels: Labels, login: Variables, { named, note }: Context): KubernetesObject {
  const copies = Math.min(view.nodes, view.replication_factor);
  if (copies < view.replication_factor)
    note(`Its \`replication_factor\` is ${copies} instead of ${view.replication_factor}, because there are no more nodes.`);
  note(`A Job creates its collection \`${COLLECTION}\`. A later change of \`shards\` or \`replication_factor\` needs the Collections API.`);
  const script = [
    'api() { curl -fsS -u "$USER:$PASSWORD" "http://$ADDRESS/solr/admin/collections?action=$1"; }',
    `until [ "$(api CLUSTERSTATUS | grep -o '[^"]*_solr"' | sort -u | wc -l)" -ge ${view.nodes} ]; do sleep 10; done`,
    `api LIST | grep -q '"${COLLECTION}"' || api 'CREATE&name=${COLLECTION}&numShards=${view.shards}&replicationFactor=${copies}'`,
  ];
  return setupJob(named, labels, login, script);
}
