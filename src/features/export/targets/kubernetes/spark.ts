import type { Component } from '../../../../model/index.js';
import { kebab, shorten } from '../../../../catalogue/plan-parts/names.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { nodeSizeOf } from '../../../../catalogue/contracts/deployment/machine.js';
import { viewsOf } from '../../../../catalogue/contracts/view.js';
import { SPARK_VERSION } from '../../../../catalogue/kinds/analytics/spark_cluster/container.js';
import { MIB } from '../../programs/software.js';
import { SPARK_PROGRAM, sparkSettings, storesOfJob } from '../../programs/spark.js';
import { envOf } from './env.js';
import { metadata, selector, type KubernetesObject, type Mounts, type PodSize, type Variables } from './objects.js';
import type { Party } from './policies.js';
import { accountWithRole } from './roles.js';
import { podSecurity, RESTRICTED_CONTAINER } from './security.js';
import type { Operator } from './stores/store.js';
import type { Surroundings } from './surroundings.js';
import type { VolumeUser } from './volumes.js';

const VERSION = '2.5.2';
const OPERATOR: Operator = {
  name: 'Spark Operator',
  version: VERSION,
  ports: [],
  restricted: true,
  install: (namespace) => [
    `helm upgrade --install spark-operator spark-operator --repo https://kubeflow.github.io/spark-operator --version ${VERSION} -n spark-operator --create-namespace --set 'spark.jobNamespaces={${namespace}}' --wait`,
  ],
};
const SPARK = { version: SPARK_VERSION, user: 185, program: SPARK_PROGRAM };
/** MiB. Spark needs this heap, and adds a tenth of the heap to each pod, or at least this overhead. */
const MIN_MEMORY = { heap: 512, overhead: 384 };

const SPEC_PATHS = Object.entries({ SparkApplication: 'spec', ScheduledSparkApplication: 'spec/template' });

/** Tells Kustomize where the objects of the operator name images and Secrets. */
export const SPARK_FIELDS = {
  images: SPEC_PATHS.map(([kind, spec]) => ({ kind, path: `${spec}/image` })),
  nameReference: [
    {
      kind: 'Secret',
      version: 'v1',
      fieldSpecs: SPEC_PATHS.flatMap(([kind, spec]) =>
        ['driver', 'executor'].map((role) => ({ kind, path: `${spec}/${role}/env/valueFrom/secretKeyRef/name` })),
      ),
    },
  ],
};

/** A `job` on a Spark cluster, or the cluster itself when it consumes a queue. */
interface SparkProgram extends VolumeUser {
  readonly component: Component;
  readonly cluster: ComponentView<'spark_cluster'>;
  /** Seconds between runs. Null for a stream, which runs permanently. */
  readonly every: number | null;
}

/** Its size and its replicas are those of the executors. */
export interface SparkApplication extends Party, PodSize {
  readonly id: string;
  readonly replicas: number;
  readonly environment: Variables;
  readonly objects: readonly KubernetesObject[];
}

export function sparkPrograms({ architecture, traffic, isHere, behind, contextOf }: Surroundings): SparkProgram[] {
  return viewsOf(architecture, 'spark_cluster')
    .filter(({ id }) => isHere(id))
    .flatMap((cluster) => {
      const { note } = contextOf(cluster.component);
      const program = (component: Component, every: number | null, stores: readonly string[]): SparkProgram => {
        const targets = [...new Set([...behind(cluster.id), ...stores])];
        return { id: component.id, component, cluster, every, targets, maxPods: 1 + executorsOf(cluster) };
      };
      const programs = viewsOf(architecture, 'job')
        .filter(({ on }) => on === cluster.id)
        .map((job) => program(job.component, job.every, storesOfJob(job, architecture)));
      if (traffic.feeds.has(cluster.id)) programs.push(program(cluster.component, null, []));
      if (traffic.edges.some(({ to }) => to === cluster.id)) note('It has no address here, so calls to it are not exported.', 'broken');
      note(
        programs.length === 0
          ? 'It is not exported, because it runs no `job` and consumes no queue.'
          : `Each of its programs starts its own executors, which store no data. The image needs Spark ${SPARK.version}, and \`${SPARK.program}\` with a \`Main-Class\`.`,
      );
      return programs;
    });
}

/** As in the metrics, an executor has a whole node. */
function executorsOf({ nodes, executors = nodes }: ComponentView<'spark_cluster'>): number {
  return Math.min(nodes, executors);
}

export function sparkApplication(program: SparkProgram, mounts: Mounts | undefined, around: Surroundings): SparkApplication {
  const { cluster, every } = program;
  const { named } = around.contextOf(program.component);
  const callees = around.callees(cluster.id, program.targets);
  const environment = { ...Object.fromEntries(callees.flatMap(({ account }) => Object.entries(account))), ...mounts?.variables };
  const { cores, memory } = nodeSizeOf(cluster);
  const overhead = Math.max(MIN_MEMORY.overhead, Math.ceil(memory / MIB / 11));
  const heap = Math.max(MIN_MEMORY.heap, Math.round(memory / MIB) - overhead);
  const replicas = executorsOf(cluster);
  const pod = {
    labels: selector(named),
    serviceAccount: named.name,
    env: envOf(environment),
    podSecurityContext: podSecurity(SPARK.user),
    securityContext: RESTRICTED_CONTAINER,
    volumeMounts: mounts?.volumeMounts,
  };
  const template = {
    type: 'Scala',
    mode: 'cluster',
    sparkVersion: SPARK.version,
    image: named.name,
    mainApplicationFile: `local://${SPARK.program}`,
    sparkConf: sparkSettings(cluster),
    restartPolicy: { type: every === null ? 'Always' : 'Never' },
    volumes: mounts?.volumes,
    driver: { cores: 1, memory: '2g', ...pod },
    executor: { instances: replicas, cores, memory: `${heap}m`, memoryOverhead: `${overhead}m`, ...pod },
  };
  const application: KubernetesObject = {
    apiVersion: 'sparkoperator.k8s.io/v1beta2',
    kind: every === null ? 'SparkApplication' : 'ScheduledSparkApplication',
    // The name of a run has 20 more characters, and that of its driver another 7.
    metadata: metadata(named, kebab(shorten(named.name, 36))),
    spec: every === null ? template : { schedule: `@every ${Math.max(1, Math.round(every))}s`, concurrencyPolicy: 'Forbid', template },
  };
  // The driver creates the executors.
  const account = accountWithRole(
    named,
    ['pods', 'configmaps', 'services', 'persistentvolumeclaims'],
    ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'],
  );
  return {
    ...named,
    operator: OPERATOR,
    hasPeers: true,
    pods: selector(named),
    port: 0,
    metricsPorts: [],
    calls: callees.map(({ name }) => name),
    replicas,
    cpu: cores * 1000,
    memory: heap + overhead,
    environment,
    objects: [...account, application],
  };
}
