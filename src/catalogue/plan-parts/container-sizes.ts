// The size of a program's container. All targets use the steps of Fargate, so that a program has the same memory in each.
import { hostIdOf, property, providerOf, type Component } from '../../model/index.js';
import { machineSizeOf, statedCoresOf } from '../contracts/deployment/machine.js';
import { viewOf } from '../contracts/view.js';
import { FAMILY_MEMORY, coresOfInstance, memoryOfInstance } from '../providers/aws/instance-types.js';
import { idleMemoryOf, USUAL_WORKER_MEMORY } from '../contracts/deployment/processes.js';

/** An EC2 instance type for containers. */
export interface MachinePlan {
  /** `c7g.xlarge` */
  readonly type: string;
  readonly cpus: number;
  /** MiB */
  readonly memory: number;
  /** True for Arm processors, which need their own images. */
  readonly arm: boolean;
}

const LARGEST = [32_768, 249_856, 249_856, 249_856] as const;

/**
 * The task sizes of Fargate: CPU units, then minimum, maximum and step of the memory in MiB
 * (docs.aws.amazon.com/AmazonECS/latest/developerguide/fargate-tasks-services.html).
 */
const FARGATE: readonly (readonly [cpu: number, min: number, max: number, step: number])[] = [
  [256, 512, 2048, 1024],
  [512, 1024, 4096, 1024],
  [1024, 2048, 8192, 1024],
  [2048, 4096, 16_384, 1024],
  [4096, 8192, 30_720, 1024],
  [8192, 16_384, 61_440, 4096],
  [16_384, 32_768, 122_880, 8192],
  // A task with 32 vCPUs has 60, 120 or 244 GiB.
  [32_768, 61_440, 122_880, 61_440],
  LARGEST,
];

export interface TaskSize {
  readonly cpu: number;
  readonly memory: number;
}

export const LARGEST_TASK: TaskSize = { cpu: LARGEST[0], memory: LARGEST[2] };

/** The task size without an `instance`: 1 vCPU and 2 GiB, the smallest Fargate size with a whole vCPU. */
export const DEFAULT_TASK: TaskSize = { cpu: 1024, memory: 2048 };

/** The CPU and memory of an EC2 instance type such as `m7g.large`; null for other families than C, M and R. */
export function machineOf(type: string): MachinePlan | null {
  const match = /^([cmr])\d+([a-z]*)\.(medium|large|xlarge|(\d{1,2})xlarge)$/.exec(type);
  if (!match) return null;
  const [, family, processor = '', size, times] = match;
  const cpus = size === 'medium' ? 1 : size === 'large' ? 2 : 4 * Number(times ?? 1);
  // docs.aws.amazon.com/ec2/latest/instancetypes/instance-type-names.html
  return { type, cpus, memory: cpus * (FAMILY_MEMORY.get(family ?? 'm') ?? 4) * 1024, arm: processor.startsWith('g') };
}

/** The Fargate size for an instance type: at least as large, if Fargate has it; null for an unknown type. */
export function taskSizeOfType(type: string): TaskSize | null {
  const machine = machineOf(type);
  if (machine) {
    const [cpu] = FARGATE.find(([units]) => units >= machine.cpus * 1024) ?? LARGEST;
    const sizes = FARGATE.filter(([units]) => units === cpu);
    return fargateSize(sizes.find(([, , max]) => max >= machine.memory) ?? sizes.at(-1) ?? LARGEST, machine.memory);
  }
  const [cpus, memory] = [coresOfInstance(type), memoryOfInstance(type)];
  return cpus === null || memory === null ? null : taskSizeFor(cpus, memory * 2 ** 30);
}

/** The smallest Fargate size with the given vCPUs and bytes of memory, or the largest size. */
export function taskSizeFor(cpus: number, bytes: number): TaskSize {
  const memory = bytes / 2 ** 20;
  const cpu = Math.min(cpus * 1024, LARGEST_TASK.cpu);
  return fargateSize(FARGATE.find(([units, , max]) => units >= cpu && max >= memory) ?? LARGEST, memory);
}

function fargateSize([cpu, min, max, step]: (typeof FARGATE)[number], memory: number): TaskSize {
  return { cpu, memory: memory <= min ? min : Math.min(max, Math.ceil(memory / step) * step) };
}

/** A large `concurrency` or many `workers` often mean threads, so only stated processors buy a task above this size. */
const MOST_DERIVED_CPUS = 16;

/** The task size from the design: from `instance`, or from the vCPUs and the `memory` of a server. */
export function requestedTaskSize(component: Component): TaskSize | null {
  const { instance } = viewOf<'placed'>(component);
  if (instance !== undefined) return taskSizeOfType(instance);
  const { cores, memory } = machineSizeOf(component);
  const isStated = (statedCoresOf(component) ?? property(component, 'cpu_share')) !== undefined;
  return taskSizeFor(
    component.taskCores ?? Math.min(cores ?? 1, isStated ? Infinity : MOST_DERIVED_CPUS),
    memory ?? defaultMemoryOf(component),
  );
}

/** True when the bill has a task for each replica. False for another provider, and for pods on a host. */
export function isBilledAsTask(component: Component): boolean {
  return providerOf(component) === 'aws' && hostIdOf(component) === null;
}

/** The requested size where the bill has such a task, and else null. */
export function billedTaskSize(component: Component): TaskSize | null {
  return isBilledAsTask(component) ? requestedTaskSize(component) : null;
}

/** Bytes of a container without `memory`: the default, or those that its workers need. */
export function defaultMemoryOf(component: Component): number {
  const hasWorkers = (property(component, 'workers') ?? property(component, 'memory_per_worker')) !== undefined;
  return Math.max(DEFAULT_TASK.memory * 2 ** 20, hasWorkers ? idleMemoryOf(component, USUAL_WORKER_MEMORY) : 0);
}
