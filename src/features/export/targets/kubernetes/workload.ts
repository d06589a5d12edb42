import type { ContainerProgram } from '../../../../catalogue/contracts/program.js';
import type { Workload as PlannedWorkload } from '../../../../catalogue/plan/types.js';
import { sha256 } from '../../output/sha256.js';
import { probeFields, updateFields, type Lifecycle } from './lifecycle.js';
import { metadata, resources, selector, type KubernetesObject, type Mounts, type Named, type Running, type Variables } from './objects.js';
import { classField } from './storage-class.js';
import { cronJob, type Timing } from './schedule.js';

/** The workload of a component: a program of the user, or a cache. */
export interface Workload extends Running {
  /** Only a server has a port, probes and a Service. */
  readonly runs: PlannedWorkload['runs'];
  /** The CronJobs of a job. */
  readonly starts?: readonly Start[];
  readonly fileSystem?: Pick<ContainerProgram, 'writable' | 'hasWritableRoot'>;
  /** Variables that contain others as `$(NAME)`. They must follow those in `env`. */
  readonly dependent?: Readonly<Record<string, string>>;
  readonly image: string;
  /** The `image` of a program in the design. The kustomization sets it. */
  readonly designedImage?: string | null;
  /** The protocol of its Service, if it is not plain HTTP. */
  readonly appProtocol?: string | undefined;
  readonly args: readonly string[];
  readonly scaling: { readonly min: number; readonly max: number; readonly metrics: readonly object[]; readonly cooldown: number } | null;
  /** The `replicas` of a Deployment whose new autoscaler has not taken the field over. */
  readonly heldReplicas?: number;
  readonly environment: Variables;
  /** A second container that serves its metrics; null when it serves them itself. */
  readonly exporter: Pick<Workload, 'image' | 'args' | 'environment'> | null;
  /** The path of its data in the container, and the size of its volume; null without data. */
  readonly data: { readonly path: string; readonly size: string; readonly encrypts: boolean } | null;
  readonly mounts?: Mounts;
  readonly lifecycle: Lifecycle;
  /** Zones that its pods are spread over. `must` is set when the design gives the number. */
  readonly zones: { readonly count: number; readonly must: boolean } | null;
  /** Seconds to finish open requests after SIGTERM. */
  readonly grace: number;
  /** True if it is a program of the user, not standard software. */
  readonly own: boolean;
  /** The user ID that it runs as. */
  readonly runsAs: number;
}

export interface Start {
  readonly name: string;
  readonly timing: Timing;
  readonly variables: Readonly<Record<string, string>>;
}

/** The user ID for programs of the user, as in images without root (github.com/GoogleContainerTools/distroless). */
export const OWN_USER = 65532;

/** The name of the Secret with the passwords. */
export const PASSWORDS = 'passwords';

const UNPRIVILEGED = { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] }, readOnlyRootFilesystem: true };

/** All objects of a workload: configuration, pods, Service, autoscaler and disruption budget. */
export function objectsOf(workload: Workload): KubernetesObject[] {
  return [
    ...(workload.own ? [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadata(workload) }] : []),
    configMap(workload),
    ...controllers(workload),
    ...(workload.runs === 'server' ? [service(workload)] : []),
    ...(workload.scaling ? [autoscaler(workload, workload.scaling)] : []),
    ...((workload.scaling?.min ?? workload.replicas) > 1 ? [disruptionBudget(workload)] : []),
  ].flat();
}

function controllers(workload: Workload): KubernetesObject[] {
  const { runs, data, starts = [] } = workload;
  if (runs !== 'job') return [data === null ? deployment(workload) : statefulSet(workload)];
  return starts.map(({ name, timing, variables }) => cronJob(metadata(workload, name), timing, podTemplate(workload, variables)));
}

function plainSettings({ environment }: Workload): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(environment).filter((entry): entry is [string, string] => typeof entry[1] === 'string'));
}

function configMap(workload: Workload): KubernetesObject[] {
  const data = plainSettings(workload);
  if (Object.keys(data).length === 0) return [];
  return [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: metadata(workload), data }];
}

function deployment(workload: Workload): KubernetesObject {
  const replicas = workload.scaling ? workload.heldReplicas : workload.replicas;
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: metadata(workload),
    spec: {
      // The autoscaler sets the number of pods, if there is one.
      ...(replicas !== undefined && { replicas }),
      selector: { matchLabels: selector(workload) },
      ...updateFields(workload.lifecycle, workload.mounts?.isExclusive === true),
      template: podTemplate(workload),
    },
  };
}

function statefulSet(workload: Workload): KubernetesObject {
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: metadata(workload),
    spec: {
      serviceName: workload.name,
      replicas: workload.replicas,
      selector: { matchLabels: selector(workload) },
      // Volumes survive an accidental deletion.
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
      template: podTemplate(workload),
      volumeClaimTemplates: [
        {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { name: 'data', labels: selector(workload) },
          spec: {
            accessModes: ['ReadWriteOnce'],
            resources: { requests: { storage: workload.data?.size } },
            ...(workload.data && classField(workload.data)),
          },
        },
      ],
    },
  };
}

function podTemplate(workload: Workload, variables: Start['variables'] = {}): unknown {
  const { own, data, runs, runsAs } = workload;
  const settings = plainSettings(workload);
  return {
    metadata: {
      labels: { ...selector(workload), 'app.kubernetes.io/component': workload.kind },
      // Changed settings restart the pods.
      ...(Object.keys(settings).length > 0 ? { annotations: { 'checksum/config': sha256(JSON.stringify(settings)).slice(0, 16) } } : {}),
    },
    spec: {
      ...(own ? { serviceAccountName: workload.name } : {}),
      ...(runs === 'job' && { restartPolicy: 'Never' }),
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      terminationGracePeriodSeconds: workload.grace,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: runsAs,
        runAsGroup: runsAs,
        // Without this setting, the volume belongs to root.
        ...(data || workload.mounts ? { fsGroup: runsAs, fsGroupChangePolicy: 'OnRootMismatch' } : {}),
        // Without this setting, only root can listen on a port below 1024.
        ...(workload.port < 1024 && { sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: String(workload.port) }] }),
        seccompProfile: { type: 'RuntimeDefault' },
      },
      topologySpreadConstraints: spread(workload),
      containers: containers(workload, variables),
      ...(own
        ? { volumes: [...emptyFolders(workload).map(({ name }) => ({ name, emptyDir: {} })), ...(workload.mounts?.volumes ?? [])] }
        : {}),
    },
  };
}

function emptyFolders({ fileSystem }: Workload): { name: string; mountPath: string }[] {
  const folders = fileSystem ? ['/tmp', ...fileSystem.writable] : [];
  return folders.map((mountPath, index) => ({ name: index === 0 ? 'tmp' : `writable-${index}`, mountPath }));
}

function containers(workload: Workload, variables: Start['variables']): object[] {
  const { data, exporter, runs, fileSystem } = workload;
  const metrics = workload.metricsPorts
    .filter((port) => port !== workload.port)
    .map((containerPort) => ({ name: 'metrics', containerPort }));
  const settings = plainSettings(workload);
  const mounts = [
    // The root of a volume has a folder `lost+found`, but a database needs an empty folder.
    ...(data ? [{ name: 'data', mountPath: data.path, subPath: 'data' }] : []),
    ...emptyFolders(workload),
    ...(workload.mounts?.volumeMounts ?? []),
  ];
  const ports = [...(runs === 'server' ? [{ name: 'main', containerPort: workload.port }] : []), ...(exporter ? [] : metrics)];
  return [
    {
      name: workload.name,
      image: workload.image,
      ...(workload.args.length > 0 ? { args: workload.args } : {}),
      ...(ports.length > 0 && { ports }),
      ...(Object.keys(settings).length > 0 ? { envFrom: [{ configMapRef: { name: workload.name } }] } : {}),
      ...environmentOf(workload, variables),
      resources: resources(workload),
      ...(runs === 'server' && probeFields(workload.lifecycle, workload.port)),
      securityContext: { ...UNPRIVILEGED, readOnlyRootFilesystem: !fileSystem?.hasWritableRoot },
      ...(mounts.length > 0 ? { volumeMounts: mounts } : {}),
    },
    ...(exporter
      ? [
          {
            name: `${workload.name}-exporter`,
            image: exporter.image,
            args: exporter.args,
            ports: metrics,
            ...environmentOf(exporter),
            resources: resources({ cpu: 10, memory: 64 }),
            securityContext: UNPRIVILEGED,
          },
        ]
      : []),
  ];
}

/** Environment variables from Secrets, and `own` ones beside the ConfigMap. */
function environmentOf(
  { environment, dependent = {} }: Pick<Workload, 'environment' | 'dependent'>,
  own: Start['variables'] = {},
): { env?: readonly unknown[] } {
  const secrets = Object.entries(environment).flatMap(([name, value]) =>
    typeof value === 'string' ? [] : [{ name, valueFrom: { secretKeyRef: { name: value.of ?? PASSWORDS, key: value.secret } } }],
  );
  const env = [
    ...Object.entries(own).map(([name, value]) => ({ name, value })),
    ...secrets,
    ...Object.entries(dependent).map(([name, value]) => ({ name, value })),
  ];
  return env.length > 0 ? { env } : {};
}

function spread(workload: Workload): unknown[] {
  const labelSelector = { matchLabels: selector(workload) };
  const { zones } = workload;
  return [
    ...(zones && zones.count > 1
      ? [
          {
            maxSkew: 1,
            topologyKey: 'topology.kubernetes.io/zone',
            whenUnsatisfiable: zones.must ? 'DoNotSchedule' : 'ScheduleAnyway',
            ...(zones.must ? { minDomains: zones.count } : {}),
            labelSelector,
          },
        ]
      : []),
    { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway', labelSelector },
  ];
}

function service(workload: Workload): KubernetesObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(workload),
    spec: {
      // A headless Service gives each pod of a StatefulSet its own DNS name.
      ...(workload.data === null ? {} : { clusterIP: 'None' }),
      selector: selector(workload),
      ports: [
        { name: 'main', port: workload.port, targetPort: 'main', ...(workload.appProtocol && { appProtocol: workload.appProtocol }) },
      ],
    },
  };
}

function autoscaler(workload: Workload, scaling: NonNullable<Workload['scaling']>): KubernetesObject {
  const minReplicas = Math.max(1, scaling.min);
  return {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: metadata(workload),
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: workload.name },
      minReplicas,
      maxReplicas: Math.max(minReplicas, scaling.max),
      metrics: scaling.metrics,
      // Kubernetes allows at most one hour.
      behavior: { scaleDown: { stabilizationWindowSeconds: Math.min(3600, scaling.cooldown) } },
    },
  };
}

export function disruptionBudget(workload: Named): KubernetesObject {
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: metadata(workload),
    spec: { maxUnavailable: 1, selector: { matchLabels: selector(workload) }, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
  };
}
