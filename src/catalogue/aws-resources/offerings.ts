import { FAMILY_MEMORY, coresOfInstance, memoryOfInstance } from '../providers/aws/instance-types.js';
import type { MachinePlan } from './plan.js';

/** Instance types, sizes and versions of AWS services, as far as the plan needs them. Each table names its public source. */

/**
 * The letters of the availability zones that most accounts have, for regions that do not start at `a`
 * (docs.aws.amazon.com/global-infrastructure/latest/regions/aws-availability-zones.html).
 */
const ZONE_LETTERS: ReadonlyMap<string, string> = new Map([
  ['ap-northeast-1', 'acd'],
  ['ca-central-1', 'abd'],
  ['us-east-1', 'abcdef'],
  ['us-west-2', 'abcd'],
  ['ap-northeast-2', 'abcd'],
  ['us-west-1', 'ac'],
]);

/** True if an account must enable a region: all that opened after March 2019 (docs.aws.amazon.com/general/latest/gr/rande-manage.html). */
export function isOptInRegion(code: string): boolean {
  return !/^(?:us-(?:east|west)-[12]|ap-northeast-[123]|ap-southeast-[12]|eu-west-[123]|(?:ap-south|ca-central|eu-central|eu-north|sa-east)-1)$/.test(
    code,
  );
}

/** The names of the zones of a region. Unlisted regions have three. */
export function zoneNames(region: string): readonly string[] {
  return Array.from(ZONE_LETTERS.get(region) ?? 'abc').map((letter) => `${region}${letter}`);
}

/** The machine types of a small environment. */
export const SMALL_TYPES = { database: 'db.t4g.medium', cache: 'cache.t4g.small' } as const;

/** The default type of the dedicated master nodes of OpenSearch. */
export const SEARCH_MASTER = 'm7g.large.search';

/** True if MSK has a broker type such as `m7g.large` (docs.aws.amazon.com/msk/latest/developerguide/broker-instance-types.html). */
export function isBrokerType(type: string): boolean {
  return /^(?:t3\.small|m5\.(?:large|(?:[248]|12|16|24)?xlarge)|m7g\.(?:large|(?:[248]|12|16)?xlarge))$/.test(type);
}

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
];

const LARGEST = [16_384, 32_768, 122_880, 8192] as const;

export interface TaskSize {
  readonly cpu: number;
  readonly memory: number;
}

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
  if (machine) return fargateSize(FARGATE.find(([units]) => units >= machine.cpus * 1024) ?? LARGEST, machine.memory);
  const [cpus, memory] = [coresOfInstance(type), memoryOfInstance(type)];
  return cpus === null || memory === null ? null : taskSizeFor(cpus, memory * 2 ** 30);
}

/** The task size on its own instance. One eighth of the memory, and at least 512 MiB, is left to the system and the ECS agent. Our estimate. */
export function taskSizeOnMachine({ cpus, memory }: MachinePlan): TaskSize {
  return { cpu: cpus * 1024, memory: memory - Math.max(512, memory / 8) };
}

/** The smallest Fargate size with the given vCPUs and bytes of memory, or the largest size. */
export function taskSizeFor(cpus: number, bytes: number): TaskSize {
  const memory = bytes / 2 ** 20;
  return fargateSize(FARGATE.find(([units, , max]) => units >= cpus * 1024 && max >= memory) ?? LARGEST, memory);
}

function fargateSize([cpu, min, max, step]: (typeof FARGATE)[number], memory: number): TaskSize {
  return { cpu, memory: memory <= min ? min : Math.min(max, Math.ceil(memory / step) * step) };
}

/**
 * The memory of RDS instance classes: GiB of the size `large` by family, and the share that smaller sizes have of it
 * (docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.DBInstanceClass.Summary.html).
 */
const CLASS_MEMORY: Readonly<Record<string, number>> = { m: 8, r: 16, t: 8 };
const SMALL: Readonly<Record<string, number>> = { micro: 1 / 8, small: 1 / 4, medium: 1 / 2, large: 1 };

/** The memory of an RDS instance class such as `db.m7g.large`, in bytes; null for an unknown family. */
export function classMemory(instanceClass: string): number | null {
  const [, family = '', size = '', times] = /^db\.([a-z])\d[a-z]*\.(?:(micro|small|medium|large)|(\d*)xlarge)$/.exec(instanceClass) ?? [];
  const large = CLASS_MEMORY[family];
  const share = SMALL[size] ?? (times === undefined ? null : 2 * Number(times === '' ? 1 : times));
  return large === undefined || share === null ? null : large * share * 2 ** 30;
}
