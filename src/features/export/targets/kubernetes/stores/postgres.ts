import type { ComponentView } from '../../../../../catalogue/contracts/behaviour.js';
import { engineOfComponent } from '../../../../../catalogue/kinds/engine-registry.js';
import { metadata, protectedFromPruning, resources, variablesOf, type KubernetesObject } from '../objects.js';
import { noteShards, spreadOut, storeSize, volumeSize, wantsTls, type Context, type OperatedStore, type Operator } from './store.js';
import { classField } from '../storage-class.js';
import { resolvedAcksOf, sqlTopologyOf } from '../../../../../catalogue/contracts/deployment/store-topology.js';
import type { Values } from '../../../../../catalogue/plan/deployed-design.js';
import { isSet } from '../../../../../catalogue/contracts/stated-values.js';
import { keptBytes, keptNumber } from '../kept-fields.js';
import { explaining } from '../../../../../catalogue/plan-parts/note.js';

const OPERATOR: Operator = {
  name: 'CloudNativePG',
  version: '1.30',
  ports: [5432, 8000],
  restricted: true,
  install: () => [
    'kubectl apply --server-side -f https://raw.githubusercontent.com/cloudnative-pg/cloudnative-pg/release-1.30/releases/cnpg-1.30.0.yaml',
  ],
};
const API = 'postgresql.cnpg.io/v1';
const DEFAULT_VERSION = '17';
/** The default of `max_connections`. */
const DEFAULT_CONNECTIONS = 100;

type Database = ComponentView<'sql_database'>;

/** PostgreSQL with its replicas and automatic failover. */
export function postgres(view: Database, context: Context): OperatedStore {
  const { named } = context;
  const { name } = named;
  const pods = { 'cnpg.io/cluster': name };
  const size = storeSize(view.component);
  const replicas = view.replication_factor;
  noteDifferences(view, context);
  const version = keptNumber(context, 'Cluster', 'version', Number(majorVersion(view, context)));
  const cluster: KubernetesObject = {
    apiVersion: API,
    kind: 'Cluster',
    metadata: protectedFromPruning(metadata(named)),
    spec: {
      instances: replicas,
      imageName: `ghcr.io/cloudnative-pg/postgresql:${version}-standard-trixie`,
      storage: { size: volumeSize(keptBytes(context, 'Cluster', 'volume', view.storage)), ...classField(context, 'storageClass') },
      resources: resources(size),
      topologySpreadConstraints: spreadOut(pods),
      // The disruption budget of a single instance would block the drain of its node.
      enablePDB: replicas > 1,
      postgresql: settings(view),
      ...(view.backup && { backup: { volumeSnapshot: { online: true } } }),
    },
  };
  const backup: KubernetesObject = {
    apiVersion: API,
    kind: 'ScheduledBackup',
    metadata: metadata(named),
    // The first field is the second.
    spec: { cluster: { name }, method: 'volumeSnapshot', schedule: '0 0 3 * * *', backupOwnerReference: 'none' },
  };
  return {
    ...named,
    ...size,
    operator: OPERATOR,
    pods,
    replicas,
    port: 5432,
    metricsPorts: [9187],
    logFolder: `${name}-[0-9]*/postgres`,
    account: variablesOf(named, {
      ADDRESS: `${name}-rw:5432`,
      ...(view.replication_factor > 1 &&
        view.read_from !== 'primary' && { READ_ADDRESS: `${name}-${view.read_from === 'any' ? 'r' : 'ro'}:5432` }),
      USER: 'app',
      PASSWORD: { secret: 'password', of: `${name}-app` },
      DATABASE: 'app',
      ...(wantsTls(view.component) && { CA_CERTIFICATE: { secret: 'ca.crt', of: `${name}-ca` } }),
    }),
    deployed: () => deployedValues(view),
    objects: () => (view.backup ? [cluster, backup] : [cluster]),
  };
}

function deployedValues(view: Database): Values {
  const { connections = DEFAULT_CONNECTIONS } = view;
  const { replicas, waitsFor, successor } = sqlTopologyOf(view);
  // Without `acks`, the deployed design would have the standby of a managed service.
  const isAsynchronous = replicas > 0 && builtAcks(view) === 1 && (waitsFor !== 'primary' || successor === 'peers');
  const values = { engine: 'postgres', connections };
  return isAsynchronous ? { ...values, acks: 1 } : values;
}

/** The cluster has only the machines that the text counts, so no commit waits for an added standby. */
function builtAcks(view: Database): number | 'all' {
  return sqlTopologyOf(view).waitsFor === 'standby' ? 1 : resolvedAcksOf(view);
}

function settings(view: Database): object {
  const { component, connections, replication_factor: copies } = view;
  const acks = builtAcks(view);
  // Commits go on without a lost standby, as they do in the simulation of a managed database.
  const durability = !isSet(component, 'acks') && { dataDurability: 'preferred' };
  return {
    ...(connections !== undefined && { parameters: { max_connections: String(connections) } }),
    ...(copies > 1 && acks !== 1 && { synchronous: { method: 'any', number: (acks === 'all' ? copies : acks) - 1, ...durability } }),
    ...(wantsTls(component) && { pg_hba: ['hostnossl all all all reject'] }),
  };
}

function majorVersion({ version = DEFAULT_VERSION }: Database, { note }: Context): string {
  const major = /^(1[4-9]|[2-9]\d)(?:\.\d+)*$/.exec(version)?.[1];
  if (major === undefined) note(`Its \`version\` is not one that CloudNativePG supports, so ${DEFAULT_VERSION} is used.`);
  return major ?? DEFAULT_VERSION;
}

function noteDifferences(view: Database, context: Context): void {
  const { note } = context;
  if (engineOfComponent(view.component)?.sharedStorage)
    note(
      explaining(
        ['storage', 'acks', 'managed'],
        'It is PostgreSQL here, with its own `storage` and `acks` in each pod. Its volume does not grow, so `storage` must hold all data. To use Aurora outside the cluster, write `managed: on`.',
      ),
    );
  if (sqlTopologyOf(view).waitsFor === 'standby')
    note(
      explaining(
        ['acks'],
        'It has no standby beside its read replicas here, so a failover can lose commits. Write `acks: 2` to wait for a replica.',
      ),
    );
  noteShards(view.shards, context);
  if (view.follows !== undefined) note(`It is an independent database here, and does not replicate \`${view.follows}\`.`, 'broken');
  if (view.backup)
    note(
      'Its backups are daily volume snapshots, which need a default VolumeSnapshotClass and never expire. Point-in-time recovery needs a WAL archive as well.',
    );
}
