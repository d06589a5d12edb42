import { viewOf } from '../../../../../catalogue/contracts/view.js';
import { sha256 } from '../../../output/sha256.js';
import { PORTS, type Configuration } from '../../../programs/telemetry/site.js';
import { jaegerConfig, lokiConfig, tempoConfig } from '../../../programs/telemetry/stores.js';
import { embedded, yaml } from '../../../output/text.js';
import { metadata, protectedFromPruning, resources, selector } from '../objects.js';
import { podSecurity, RESTRICTED_CONTAINER } from '../security.js';
import { spreadOut, volumeClaim, volumeSize, ZONE } from '../stores/store.js';
import { bucketAccess, bucketEnv, bucketWith } from './buckets.js';
import { release } from './charts.js';
import { withExtension } from './collector.js';
import { peerService, peersOf, type ToolContext, type ToolParts } from './tool.js';
import { classField } from '../storage-class.js';

const BUCKET = bucketWith((variable) => `\${${variable}}`);
/** The user of all three images. */
const USER = 10001;
/** Our estimates, for a write-ahead log and for all data. */
const VOLUMES = { log: 10 * 2 ** 30, data: 100 * 2 ** 30 };
const TEMPO_PEERS = { gossip: 7946, grpc: 9095 };

/** Replicas can share only a bucket. */
function layout(hasBucket: boolean, { replicas, note }: ToolContext): { readonly replicas: number; readonly volume: number } {
  if (hasBucket) return { replicas, volume: VOLUMES.log };
  note(`It stores its data on a volume of ${volumeSize(VOLUMES.data)}. Compare that with its \`storage_used\`.`);
  if (replicas > 1) note(`It is one pod instead of ${replicas}, because replicas cannot share that volume.`, 'action');
  return { replicas: 1, volume: VOLUMES.data };
}

/** A write needs a majority of its copies, so two tolerate no more failures than one. */
function replicationFactor(replicas: number): number {
  return replicas >= 3 ? 3 : 1;
}

export function loki(context: ToolContext): ToolParts {
  const { named, size } = context;
  const view = viewOf<'loki'>(context.component);
  const bucket = view.store === undefined ? null : BUCKET;
  const { replicas, volume } = layout(bucket !== null, context);
  const { common, ...config } = lokiConfig(view, context.site, '/var/loki', bucket);
  const off = { enabled: false };
  const values = {
    deploymentMode: 'Monolithic',
    loki: {
      storage: bucket ? { type: 's3', bucketNames: { chunks: bucket.name, ruler: bucket.name } } : { type: 'filesystem' },
      // The chart adds the ring of the replicas.
      structuredConfig: {
        ...config,
        common: { storage: (common as Configuration).storage, replication_factor: replicationFactor(replicas) },
      },
    },
    singleBinary: {
      replicas,
      resources: resources(size),
      persistence: { size: volumeSize(volume), ...classField(context, 'storageClass') },
      topologySpreadConstraints: spreadOut(selector(named)),
      ...(bucket && { extraEnv: bucketEnv(named.name) }),
    },
    memberlist: { service: { publishNotReadyAddresses: true } },
    rbac: { namespaced: true },
    sidecar: { rules: off },
    ...Object.fromEntries(['read', 'write', 'backend'].map((part) => [part, { replicas: 0 }])),
    ...Object.fromEntries(['gateway', 'chunksCache', 'resultsCache', 'lokiCanary', 'ruler', 'test'].map((part) => [part, off])),
  };
  return { release: release(named, 'loki', values), port: PORTS.loki, replicas, hasPeers: true, ...(bucket && bucketAccess(named.name)) };
}

export function tempo(context: ToolContext): ToolParts {
  const { named, size } = context;
  const view = viewOf<'tempo'>(context.component);
  const bucket = view.store === undefined ? null : BUCKET;
  const { replicas, volume } = layout(bucket !== null, context);
  const hasPeers = replicas > 1;
  const ring = {
    target: 'scalable-single-binary',
    memberlist: { join_members: [`${peersOf(named.name)}:${TEMPO_PEERS.gossip}`], cluster_label: `${named.name}.${context.namespace}` },
    ingester: { lifecycler: { ring: { replication_factor: replicationFactor(replicas) } } },
    querier: { frontend_worker: { frontend_address: `${peersOf(named.name)}:${TEMPO_PEERS.grpc}` } },
  };
  const apart = { weight: 100, podAffinityTerm: { topologyKey: ZONE, labelSelector: { matchLabels: selector(named) } } };
  const values = {
    replicas,
    tempo: {
      resources: resources(size),
      memBallastSizeMbs: 0,
      // The probe of the chart restarts a pod that is not ready within a minute. Replicas wait longer for a stable ring.
      livenessProbe: { httpGet: { path: '/api/status/buildinfo' } },
      securityContext: RESTRICTED_CONTAINER,
      ...(bucket && { extraArgs: { 'config.expand-env': true }, extraEnv: bucketEnv(named.name) }),
    },
    securityContext: podSecurity(USER),
    persistence: { enabled: true, size: volumeSize(volume), ...classField(context) },
    affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [apart] } },
    config: embedded(yaml({ ...tempoConfig(view, '/var/tempo', bucket), ...(hasPeers && ring) })),
  };
  return {
    release: release(named, 'tempo', values),
    objects: hasPeers ? [peerService(named, Object.values(TEMPO_PEERS), { includesStarting: true })] : [],
    port: PORTS.tempo,
    replicas,
    hasPeers,
    ...(bucket && bucketAccess(named.name)),
  };
}

export function jaeger(context: ToolContext): ToolParts {
  const { named, size } = context;
  const { replicas, volume } = layout(false, context);
  const config = jaegerConfig(viewOf<'jaeger'>(context.component), context.site, '/data');
  const text = yaml(withExtension(config, 'healthcheckv2', { use_v2: true, http: { endpoint: '0.0.0.0:13133' } }));
  const values = {
    replicas,
    resources: resources(size),
    podSecurityContext: podSecurity(USER),
    securityContext: RESTRICTED_CONTAINER,
    // The ConfigMap of the chart has the same name in each release, and a change of it restarts no pod.
    podLabels: { 'checksum/config': sha256(text).slice(0, 16) },
    args: ['--config=/etc/jaeger/config.yaml'],
    extraVolumes: [
      { name: 'config', configMap: { name: named.name } },
      { name: 'data', persistentVolumeClaim: { claimName: named.name } },
    ],
    extraVolumeMounts: [
      { name: 'config', mountPath: '/etc/jaeger/config.yaml', subPath: 'config.yaml' },
      { name: 'data', mountPath: '/data' },
    ],
  };
  return {
    release: release(named, 'jaeger', { jaeger: values }),
    objects: [
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: metadata(named), data: { 'config.yaml': embedded(text) } },
      {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: protectedFromPruning(metadata(named)),
        spec: volumeClaim(volume, context),
      },
    ],
    port: PORTS.jaeger,
    replicas,
  };
}
