import { declaredMachine, machineFor } from '../../../../../catalogue/providers/infrastructure.js';
import { providerOf, type Component } from '../../../../../model/index.js';
import { explaining, type PlanNote, type NoteText } from '../../../../../catalogue/plan-parts/note.js';
import { viewOf } from '../../../../../catalogue/contracts/view.js';
import type { KubernetesObject, Labels, Named, PodSize, Running } from '../objects.js';
import { machineSizeOf } from '../../../../../catalogue/contracts/deployment/machine.js';
import { DEFAULT_TASK, type TaskSize } from '../../../../../catalogue/plan-parts/container-sizes.js';
import type { Values } from '../../../../../catalogue/plan/deployed-design.js';
import { classField } from '../storage-class.js';
import type { AppliedText } from '../inventory.js';

/** The parts of the design that the objects of a component depend on. */
export interface Context {
  readonly named: Named & { readonly id: string };
  /** Number of zones in its region; null without a region. */
  readonly zones: number | null;
  readonly note: (message: NoteText, warning?: PlanNote['warning'], harm?: PlanNote['harm']) => void;
  /** Its deployed objects. */
  readonly earlier: readonly AppliedText[];
  /** True if its volumes need a storage class that encrypts. */
  readonly encrypts: boolean;
}

export interface Operator {
  readonly name: string;
  /** The version whose schemas the objects follow. */
  readonly version: string;
  /** Ports of the pods that it connects to. */
  readonly ports: readonly number[];
  /** True if its pods meet the Pod Security Standard `restricted` by default. */
  readonly restricted: boolean;
  /** The commands that install it for a namespace. */
  readonly install: (namespace: string) => string[];
}

/** A store of several pods. Its operator creates its pods, volumes and passwords. Without one, it is a StatefulSet. */
export interface OperatedStore extends Running {
  readonly operator?: Operator;
  /** The values of the design that it has in the cluster. */
  readonly deployed?: () => Values;
  readonly objects: (callers: readonly Labels[]) => KubernetesObject[];
}

export const ZONE = 'topology.kubernetes.io/zone';

export function podSize({ cpu, memory }: TaskSize): PodSize {
  return { cpu: Math.round((cpu / 1024) * 1000), memory };
}

/** The size of an `instance` that is not a type of AWS. Null without one, and for an unknown type. */
export function ownMachineSize(component: Component): TaskSize | null {
  const { instance = '' } = viewOf<'placed'>(component);
  const machine = providerOf(component) === 'aws' ? declaredMachine(component, instance) : machineFor(component, instance);
  return (
    machine && {
      cpu: machine.cores * 1024,
      memory: Math.round((machine.memory ?? machine.cores * DEFAULT_TASK.memory * 2 ** 20) / 2 ** 20),
    }
  );
}

/** The size of a store's pods: that of its machines. */
export function storeSize(component: Component): PodSize {
  const { type, cores, memory } = machineSizeOf(component);
  const cpus = cores ?? 1;
  const bytes = type === null ? null : memory;
  const wanted = ownMachineSize(component) ?? { cpu: cpus * 1024, memory: bytes === null ? cpus * DEFAULT_TASK.memory : bytes / 2 ** 20 };
  return podSize(wanted);
}

export function volumeSize(bytes: number): string {
  return `${Math.max(1, Math.ceil(bytes / 2 ** 30))}Gi`;
}

/** The specification of a claim for a disk. */
export function volumeClaim(bytes: number, context: Pick<Context, 'encrypts'>): object {
  return { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: volumeSize(bytes) } }, ...classField(context) };
}

/** Spreads pods over zones and nodes, as far as the cluster has them. */
export function spreadOut(matchLabels: Labels): object[] {
  return [ZONE, 'kubernetes.io/hostname'].map((topologyKey) => ({
    maxSkew: 1,
    topologyKey,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector: { matchLabels },
  }));
}

/** Warns of a store that is built as one of its shards. */
export function noteShards(shards: number, { note }: Context): void {
  if (shards > 1)
    note(
      explaining(
        ['shards', 'managed'],
        `It has one shard here instead of ${shards}, which gets all requests and all data. Size it without \`shards\`, or write \`managed: on\` and run it outside the cluster.`,
      ),
      'broken',
    );
}

export function wantsTls({ properties: { encryption } }: Component): boolean {
  return encryption === 'in_transit' || encryption === 'both';
}
