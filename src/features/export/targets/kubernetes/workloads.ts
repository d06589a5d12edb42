import { isKind, type Component } from '../../../../model/index.js';
import { cpuLimitOf } from '../../../../catalogue/contracts/primitives/machine-cores.js';
import { containerCoresOf } from '../../../../catalogue/contracts/deployment/machine.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { METRICS_PORT, MIB, type ContainerSoftware } from '../../programs/software.js';
import { selector, variablesOf } from './objects.js';
import { streamExportNotes } from '../../../../catalogue/kinds/compute/stream_processor/export-note.js';
import { unexpanded } from '../../programs/application/containers.js';
import { scalingMetrics } from './scaling-metrics.js';
import { noteShards, ownMachineSize, podSize, storeSize, volumeSize, type Context } from './stores/store.js';
import { OWN_USER, type Workload } from './workload.js';
import { lifecycleOf, USUAL_LIFECYCLE } from './lifecycle.js';
import { machineCountOf, statedScalingRange } from '../../../../catalogue/contracts/deployment/scaling.js';
import { isInMemory, memoryLimitOf } from '../../../../catalogue/contracts/deployment/in-memory.js';
import { capacityOf } from '../../../../catalogue/kinds/data/cache/capacity.js';
import { DEFAULT_TASK, requestedTaskSize } from '../../../../catalogue/plan-parts/container-sizes.js';
import type { Workload as PlannedWorkload } from '../../../../catalogue/plan/types.js';
import { variableName } from '../../programs/application/contract.js';

/** Volume size of a cache with persistence. It does not follow `capacity`, because Kubernetes refuses to change it in a StatefulSet. */
const CACHE_VOLUME = 20 * 2 ** 30;
/** The user of the Valkey image. */
const VALKEY_USER = 999;
/**
 * Memory of a cache, relative to its data. Our estimate: Redis needs room for replication and fragmentation
 * (redis.io/docs/latest/operate/oss_and_stack/management/admin).
 */
const HEADROOM = 1.25;

function common(component: Component, context: Context): Pick<Workload, 'id' | 'name' | 'kind' | 'source' | 'pods' | 'zones'> {
  const { zones, zone } = component.properties;
  const count = typeof zones === 'number' ? zones : context.zones;
  if (typeof zone === 'number')
    context.note('It runs in one zone. The export does not know the zones of the cluster: give its pods a `nodeSelector`.');
  return {
    ...context.named,
    pods: selector(context.named),
    zones: typeof zone === 'number' || count === null ? null : { count, must: typeof zones === 'number' },
  };
}

/** A program of the user, without the variables of its callees. */
export function application(planned: PlannedWorkload, context: Context): Workload {
  const { component, program, runs } = planned;
  const view = viewOf<'placed'>(component);
  const scaling = runs === 'job' ? undefined : view.scaling;
  const { image, command, port } = program;
  const drains = planned.balancers.flatMap((each) => (isKind(each, 'load_balancer') ? [viewOf<'load_balancer'>(each).drain] : []));
  const size = ownMachineSize(component) ?? requestedTaskSize(component);
  const limit = cpuLimitOf(component);
  // An autoscaler measures against the request, so the request is not rounded up to the size of a task.
  const cpus = limit ?? containerCoresOf(component);
  if (view.instance !== undefined)
    context.note(
      size
        ? `Pods have no instance type. Instead of \`${view.instance}\`, each pod requests ${cpus ?? size.cpu / 1024} CPU and ${size.memory / 1024} GiB.`
        : `Its \`instance\` is not a known instance type, so each pod requests ${cpus ?? DEFAULT_TASK.cpu / 1024} CPU and ${DEFAULT_TASK.memory / 1024} GiB.`,
    );
  for (const note of streamExportNotes(component)) context.note(note);
  if (isKind(component, 'function')) context.note('Kubernetes has no functions, so it runs permanently as a Deployment.');
  const range = scaling && statedScalingRange(scaling, machineCountOf(view.component));
  if (range?.min === 0)
    context.note('It keeps one pod despite `min: 0`. To scale to zero, replace its autoscaler with a ScaledObject of KEDA.');
  return {
    ...common(component, context),
    runs,
    fileSystem: program,
    image: context.named.name,
    designedImage: image,
    args: command.map(unexpanded),
    port,
    appProtocol: appProtocolOf(planned),
    replicas: runs === 'job' ? 1 : planned.replicas,
    scaling:
      scaling && range
        ? {
            ...range,
            min: Math.max(1, range.min),
            metrics: scalingMetrics(view, context.named.name, context.note),
            cooldown: Math.round(scaling.cooldown),
          }
        : null,
    ...podSize(size ?? DEFAULT_TASK),
    ...(cpus !== undefined && { cpu: Math.round(cpus * 1000) }),
    ...(limit !== undefined && { limitsCpu: true }),
    environment: { PORT: String(port), METRICS_PORT: String(METRICS_PORT) },
    metricsPorts: runs === 'job' ? [] : [METRICS_PORT],
    exporter: null,
    data: null,
    lifecycle: lifecycleOf(planned, context.note),
    // The default of Kubernetes (30 s), or the `drain` of a load balancer.
    grace: Math.ceil(Math.max(30, ...drains)),
    own: true,
    runsAs: OWN_USER,
    account: variablesOf(context.named, { ADDRESS: `${context.named.name}:${port}` }),
  };
}

/** A Gateway speaks this protocol to the Service, so the calls of load balancers decide. */
function appProtocolOf({ incoming, balancers }: PlannedWorkload): string | undefined {
  const edges = balancers.length > 0 ? incoming.filter(({ from }) => balancers.some(({ id }) => id === from)) : incoming;
  const protocols = new Set(edges.flatMap(({ calls }) => calls.map(({ protocol }) => protocol)));
  if (protocols.has('grpc') || protocols.has('http2')) return 'kubernetes.io/h2c';
  return protocols.has('websocket') ? 'kubernetes.io/ws' : undefined;
}

/** Valkey with a password, and with an exporter beside it. */
export function cache(component: Component, software: ContainerSoftware, context: Context): Workload {
  const view = viewOf<'cache'>(component);
  const [capacity, shards] = isInMemory(component) ? [memoryLimitOf(component), 1] : [capacityOf(view), view.shards];
  const { named, note } = context;
  const password = { secret: variableName(named.name, 'PASSWORD') };
  const exporter = typeof software.metrics === 'object' ? software.metrics : null;
  noteShards(shards, context);
  if (machineCountOf(component) > 1) note('It is one pod here, without replicas and shards.');
  if (software.data !== null && 2 * capacity > CACHE_VOLUME)
    note(
      `Its volume has ${volumeSize(CACHE_VOLUME)}. Enlarge its PersistentVolumeClaim to ${volumeSize(2 * capacity)}, so that it can rewrite its log.`,
    );
  return {
    ...common(component, context),
    // One pod cannot spread over zones.
    ...(isInMemory(component) && { zones: null }),
    runs: 'server',
    image: software.image,
    // The shell refuses an empty password, with which Valkey would accept everybody. The probe reads the same variable.
    args: ['sh', '-c', 'exec "$@" --requirepass "${REDISCLI_AUTH:?set the password in secrets.env}"', 'sh', ...(software.command ?? [])],
    port: software.port,
    replicas: 1,
    scaling: null,
    cpu: storeSize(component).cpu,
    memory: Math.max(64, Math.ceil((capacity * HEADROOM) / MIB)),
    environment: { REDISCLI_AUTH: password },
    metricsPorts: exporter ? [exporter.port] : [],
    exporter: exporter && {
      image: exporter.image,
      args: exporter.settings('localhost').command ?? [],
      environment: { REDIS_PASSWORD: password },
    },
    data: software.data === null ? null : { path: software.data, size: volumeSize(CACHE_VOLUME), encrypts: context.encrypts },
    lifecycle: {
      ...USUAL_LIFECYCLE,
      readiness: { by: software.ready ? { command: software.ready } : 'port', interval: 10, timeout: 3, failures: 3 },
    },
    grace: 60,
    own: false,
    runsAs: VALKEY_USER,
    account: variablesOf(named, { ADDRESS: `${named.name}:${software.port}`, PASSWORD: password }),
  };
}
