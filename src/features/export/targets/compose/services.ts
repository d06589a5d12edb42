import { isKind, type Component } from '../../../../model/index.js';
import { cpuLimitOf } from '../../../../catalogue/contracts/primitives/machine-cores.js';
import { containerCoresOf } from '../../../../catalogue/contracts/deployment/machine.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import {
  accountOf,
  emitsMetrics,
  METRICS_PORT,
  MIB,
  secretsOf,
  softwareOf,
  type EnvironmentValue,
  type ContainerSoftware,
} from '../../programs/software.js';
import { streamExportNotes } from '../../../../catalogue/kinds/compute/stream_processor/export-note.js';
import { unexpanded } from '../../programs/application/containers.js';
import { isInMemory, memoryLimitOf } from '../../../../catalogue/contracts/deployment/in-memory.js';
import { withProperty } from '../../../../catalogue/contracts/fitted-values.js';
import { capacityOf } from '../../../../catalogue/kinds/data/cache/capacity.js';
import type { Workload } from '../../../../catalogue/plan/types.js';
import { standInVariables } from '../../programs/stand-in/workloads.js';
import { variableName } from '../../programs/application/contract.js';
import { omitting, type NoteText } from '../../../../catalogue/plan-parts/note.js';

/** The part of a Compose service that the export writes. */
export interface ComposeService {
  readonly image: string;
  readonly build?: string;
  readonly pull_policy?: 'build';
  readonly hostname?: string;
  readonly user?: string;
  readonly restart?: 'on-failure';
  /** `docker compose up` leaves out a service with a profile. */
  readonly profiles?: readonly string[];
  readonly read_only?: boolean;
  readonly tmpfs?: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly ports?: readonly string[];
  readonly volumes?: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly logging?: { readonly driver: string; readonly options: Readonly<Record<string, string>> };
  /** Services that must start first, with the condition to wait for. */
  readonly depends_on?: Readonly<
    Record<string, { readonly condition: 'service_started' | 'service_healthy' | 'service_completed_successfully' }>
  >;
  /** Microseconds. The container gets `cpu_quota` of processor time in each `cpu_period`. */
  readonly cpu_period?: number;
  readonly cpu_quota?: number;
  readonly deploy?: { readonly replicas: number; readonly resources?: { readonly limits: { readonly cpus: string } } };
  readonly healthcheck?: {
    readonly test: readonly string[];
    readonly interval: string;
    readonly timeout: string;
    readonly retries: number;
  };
}

/** The container of a component on one machine. */
export interface ComponentContainer {
  readonly service: ComposeService;
  /** The Prometheus exporter of software that emits metrics only through one. */
  readonly exporter?: ComposeService;
  /** Its port inside the network. */
  readonly port: number;
  /** The path of its data in the container, stored in a volume; null without data. */
  readonly data: string | null;
  /** Secrets to set in `.env`. */
  readonly secrets: readonly string[];
  /** Environment variables for its callers, besides its address: user, password and database. */
  readonly account: Readonly<Record<string, string>>;
  /** True if it runs a program of the user, not standard software. */
  readonly own: boolean;
  /** Differences from the design. */
  readonly notes: readonly NoteText[];
}

/** CPUs that every machine for development has. */
const FEW_CPUS = 2;

/** The period of a CPU limit in Docker, in microseconds. */
const CPU_PERIOD = 100_000;

/** Maximum memory of a cache on one machine. */
const MAX_CACHE_MEMORY = 512 * MIB;

/** `standIn` is the image for a program without one. */
export function programContainer(
  { component, name, replicas, program: { image, command, port } }: Workload,
  standIn: string,
): ComponentContainer {
  const cpus = cpuLimitOf(component);
  return {
    service: {
      image: `\${${variableName(name, 'IMAGE')}:-${image ?? standIn}}`,
      ...(command.length > 0 && { command: command.map(unexpanded) }),
      environment: {
        PORT: String(port),
        ...(emitsMetrics(component) && { METRICS_PORT: String(METRICS_PORT) }),
        ...(image === null && standInVariables(component)),
      },
      ...(cpus === undefined && quotaOfCores(component)),
      deploy: { replicas: Math.max(1, replicas), ...(cpus !== undefined && { resources: { limits: { cpus: String(cpus) } } }) },
    },
    port,
    data: null,
    secrets: [],
    account: {},
    own: true,
    notes: [
      ...streamExportNotes(component),
      ...((cpus ?? 0) > FEW_CPUS ? [`Docker refuses its limit of ${cpus ?? 0} CPUs on a machine with fewer.`] : []),
    ],
  };
}

/** A quota limits a container as `cpus` does. Docker refuses `cpus` above the processors of its host, and accepts such a quota. */
function quotaOfCores(component: Component): Pick<ComposeService, 'cpu_period' | 'cpu_quota'> {
  const cores = containerCoresOf(component);
  return cores === undefined ? {} : { cpu_period: CPU_PERIOD, cpu_quota: cores * CPU_PERIOD };
}

/** The container of a component; null when Compose has none for its kind. */
export function storeContainer(component: Component, key: string): ComponentContainer | null {
  const software = softwareOf(withLimitedMemory(component), key);
  if (!software) return null;
  const { image, ready, needsRoot, metrics, port, data, notes } = software;
  const size = isInMemory(component) ? 'storage' : 'capacity';
  const host = key.replaceAll('_', '-');
  return {
    service: {
      image,
      // RabbitMQ stores its data by host name, which otherwise changes with each new container.
      ...(data === null ? {} : { hostname: host }),
      ...(needsRoot && { user: 'root' }),
      ...invocation(software),
      ...(ready ? { healthcheck: { test: ['CMD', ...ready], interval: '5s', timeout: '3s', retries: 10 } } : {}),
    },
    // Some exporters exit when their software is not ready yet.
    ...(typeof metrics === 'object' &&
      emitsMetrics(component) && { exporter: { image: metrics.image, ...invocation(metrics.settings(host)), restart: 'on-failure' } }),
    port,
    data,
    secrets: secretsOf(software),
    account: Object.fromEntries(Object.entries(accountOf(software, key)).map(([name, value]) => [name, settingText(value)])),
    own: false,
    notes:
      withLimitedMemory(component) === component
        ? notes
        : [omitting(`It has 512 MiB of memory here instead of its \`${size}\`.`), ...notes],
  };
}

function invocation({
  command,
  environment,
}: Pick<ContainerSoftware, 'command' | 'environment'>): Pick<ComposeService, 'command' | 'environment'> {
  return {
    ...(command && { command }),
    ...(environment && { environment: Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, settingText(value)])) }),
  };
}

export function settingText(value: EnvironmentValue): string {
  return typeof value === 'string' ? value : `${value.after ?? ''}\${${value.secret}:?set it in .env}`;
}

/** Limits the memory of a cache, and of a queue or a store in memory. Other components stay as they are. */
export function withLimitedMemory(component: Component): Component {
  if (isInMemory(component) && memoryLimitOf(component) > MAX_CACHE_MEMORY) return withProperty(component, 'storage', MAX_CACHE_MEMORY);
  const isLarge = isKind(component, 'cache') && capacityOf(viewOf<'cache'>(component)) > MAX_CACHE_MEMORY;
  return isLarge ? withProperty(component, 'capacity', MAX_CACHE_MEMORY) : component;
}
