import type { ComponentView } from '../../../../../catalogue/contracts/behaviour.js';
import type { ContainerSoftware } from '../../../programs/software.js';
import { variableName } from '../../../programs/application/contract.js';
import { metadata, protectedFromPruning, resources, selector, variablesOf, type KubernetesObject, type PodSize } from '../objects.js';
import { podSecurity, UNPRIVILEGED_CONTAINER } from '../security.js';
import { disruptionBudget, OWN_USER } from '../workload.js';
import { keptBytes } from '../kept-fields.js';
import { setupJob } from './setup-job.js';
import { spreadOut, storeSize, volumeClaim, type Context, type OperatedStore } from './store.js';

const PORTS = { client: 2379, peer: 2380, metrics: 2381 } as const;
/** Room to defragment the largest advised quota of 8 GiB. Kubernetes refuses to change the size in a StatefulSet. */
const MIN_VOLUME = 20 * 2 ** 30;
/** etcd refuses a longer election timeout, and one below five heartbeats. */
const ELECTION_MS = { min: 5, max: 50_000 } as const;

/** The steps before the last one fail when an earlier run has done them. */
const ENABLE_LOGIN = [
  ': "${PASSWORD:?set the password in secrets.env}"',
  String.raw`login=$(printf '{"name":"root","password":"%s"}' "$(printf %s "$PASSWORD" | sed 's/["\\]/\\&/g')")`,
  'api() { curl -fsS -o /dev/null -d "$2" "http://$ADDRESS/v3/auth/$1"; }',
  'until curl -fsS "http://$ADDRESS/health"; do sleep 5; done',
  'api user/add "$login"',
  `api role/add '{"name":"root"}'`,
  `api user/grant '{"user":"root","role":"root"}'`,
  'api enable {}',
  'api authenticate "$login"',
];

type Store = ComponentView<'key_value_store'>;

/** etcd as a StatefulSet with a fixed list of members. Version 0.2 of its operator cannot set the size of a pod. */
export function etcd(view: Store, { image }: ContainerSoftware, context: Context): OperatedStore {
  const { named, note } = context;
  const size = storeSize(view.component);
  const replicas = Math.max(1, view.replication_factor);
  const pods = selector(named);
  const peers = `${named.name}--peers`;
  const login = { ADDRESS: `${named.name}:${PORTS.client}`, USER: 'root', PASSWORD: { secret: variableName(named.name, 'PASSWORD') } };
  note('A Job sets its password. A later change of the password or of `replication_factor` needs `etcdctl`.');
  const service = (name: string, port: keyof typeof PORTS, more: object): KubernetesObject => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(named, name),
    spec: { ...more, selector: pods, ports: [{ name: port, port: PORTS[port], targetPort: port }] },
  });
  const members: KubernetesObject = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: protectedFromPruning(metadata(named)),
    spec: {
      serviceName: peers,
      replicas,
      // No member is ready before a majority runs.
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: pods },
      template: {
        metadata: { labels: metadata(named).labels },
        spec: {
          automountServiceAccountToken: false,
          // etcd would read the variables of a Service named `etcd` as its settings.
          enableServiceLinks: false,
          securityContext: podSecurity(OWN_USER),
          topologySpreadConstraints: spreadOut(pods),
          containers: [container(image, [...memberFlags(named.name, peers, replicas), ...limitFlags(view, context)], size)],
        },
      },
      volumeClaimTemplates: [
        {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name: 'member', labels: pods },
          spec: volumeClaim(keptBytes(context, 'StatefulSet', 'claimTemplate', Math.max(MIN_VOLUME, 2.5 * view.storage)), context),
        },
      ],
    },
  };
  return {
    ...named,
    ...size,
    pods,
    replicas,
    port: PORTS.client,
    metricsPorts: [PORTS.metrics],
    logFolder: `${named.name}-[0-9]*/etcd`,
    account: variablesOf(named, login),
    deployed: () => ({ backup: false }),
    objects: () => [
      members,
      service(named.name, 'client', {}),
      service(peers, 'peer', { clusterIP: 'None', publishNotReadyAddresses: true }),
      setupJob(named, pods, login, ENABLE_LOGIN),
      ...(replicas > 1 ? [disruptionBudget(named)] : []),
    ],
  };
}

function container(image: string, args: readonly string[], size: PodSize): object {
  const probe = (path: string): object => ({ httpGet: { path, port: 'metrics' }, timeoutSeconds: 5 });
  return {
    name: 'etcd',
    image,
    command: ['etcd'],
    args,
    env: [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
    ports: Object.entries(PORTS).map(([name, containerPort]) => ({ name, containerPort })),
    resources: resources(size),
    startupProbe: { ...probe('/livez'), failureThreshold: 30 },
    readinessProbe: probe('/readyz'),
    livenessProbe: probe('/livez'),
    securityContext: UNPRIVILEGED_CONTAINER,
    volumeMounts: [{ name: 'member', mountPath: '/var/lib/etcd' }],
  };
}

function memberFlags(name: string, peers: string, replicas: number): string[] {
  const members = Array.from({ length: replicas }, (_, index) => `${name}-${index}=http://${name}-${index}.${peers}:${PORTS.peer}`);
  return [
    '--name=$(POD)',
    '--data-dir=/var/lib/etcd/data',
    ...Object.entries(PORTS).map(([role, port]) => `--listen-${role}-urls=http://0.0.0.0:${port}`),
    `--advertise-client-urls=http://$(POD).${peers}:${PORTS.client}`,
    `--initial-advertise-peer-urls=http://$(POD).${peers}:${PORTS.peer}`,
    `--initial-cluster=${members.join(',')}`,
    `--initial-cluster-token=${name}`,
  ];
}

function limitFlags(view: Store, { note }: Context): string[] {
  const wanted = Math.round(view.election_timeout * 1000);
  const timeout = Math.min(ELECTION_MS.max, Math.max(ELECTION_MS.min, wanted));
  if (timeout !== wanted) note(`Its \`election_timeout\` is ${timeout} ms, the nearest that etcd accepts.`);
  return [
    `--election-timeout=${timeout}`,
    `--heartbeat-interval=${Math.min(100, Math.floor(timeout / 5))}`,
    `--quota-backend-bytes=${Math.round(view.storage)}`,
    // Old revisions would fill the quota.
    '--auto-compaction-retention=1h',
    ...(view.max_record_size === undefined ? [] : [`--max-request-bytes=${Math.round(view.max_record_size)}`]),
  ];
}
