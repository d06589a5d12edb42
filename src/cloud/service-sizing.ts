import { formatQuantity, type Architecture } from '../model/index.js';
import type { View } from '../modelling/behaviour.js';
import { regionOf } from '../modelling/primitives/network-distance.js';
import { countRange, instanceRange, type Size, type SizeRange } from '../modelling/sizing.js';
import { viewOf } from '../modelling/view.js';
import { DEFAULT_TASK, machineOf, taskSizeFor } from './offerings.js';

const REDUNDANT = 'one replica would be a single point of failure';

/** The processors and memory that a server states apart from its `concurrency`. */
export interface ServiceNeeds {
  /** The default of `concurrency`. */
  readonly usual: number;
  readonly cpus?: number | undefined;
  readonly memory?: number | undefined;
}

/** The number of replicas of a server, or the limits of its autoscaling, and the size of each replica. */
export function serviceSizing(view: View<'placed'>, architecture: Architecture, needs: ServiceNeeds): readonly (SizeRange | null)[] {
  const counts = view.scaling ? scalingRanges(view, view.scaling) : [replicaRange(view, architecture)];
  return [...counts, view.instance === undefined ? taskRange(view, needs) : machineRange(view, view.instance, needs)];
}

function replicaRange({ replicas, zones, zone, component }: View<'placed'>, architecture: Architecture): SizeRange {
  const region = regionOf(architecture, component);
  const spread = region && zone === undefined ? Math.min(replicas, zones ?? Infinity, viewOf<'region'>(region).zones) : 1;
  const effect = (count: number): string | undefined => {
    if (count < spread) return `it runs in ${count} zones instead of ${spread}`;
    return count === 2 && replicas > 2 ? 'after the loss of a replica, the other one has no spare' : undefined;
  };
  return { ...countRange({ name: 'replicas', written: replicas, least: 2, floor: REDUNDANT, effect }), isPool: true };
}

function scalingRanges({ replicas }: View<'placed'>, { min, max }: NonNullable<View<'placed'>['scaling']>): SizeRange[] {
  const lowest = countRange({
    name: 'scaling.min',
    written: min,
    least: 2,
    most: min,
    floor: REDUNDANT,
    effect: () => 'a sudden surge meets fewer replicas until autoscaling adds more',
  });
  // Scenarios start with `replicas`. It falls with the minimum, so that they test the smaller deployment.
  const withStart = (size: Size): Size => {
    const start = replicas - (min - Number(size.text));
    if (size.settings.length === 0 || max === undefined || replicas < min) return size;
    const settings = [...size.settings, { property: 'replicas', value: start, text: String(start) }];
    return { ...size, settings, effect: `it starts with ${start} replicas instead of ${replicas}; ${size.effect ?? ''}` };
  };
  const highest = max ?? Math.max(min, replicas);
  return [
    { ...lowest, sizes: lowest.sizes.map(withStart), isPool: true },
    countRange({ name: 'scaling.max', written: highest, least: highest, floor: 'a high maximum costs nothing' }),
  ];
}

/** Smaller Fargate tasks. Larger ones are not offered, because the program may not be able to use more processors. */
function taskRange({ concurrency }: View<'placed'>, { cpus, memory = DEFAULT_TASK.memory * 2 ** 20 }: ServiceNeeds): SizeRange | null {
  if (cpus !== undefined) return null;
  const task = (count: number): string => {
    const size = taskSizeFor(count, memory);
    return `${size.cpu / 1024} vCPU and ${formatQuantity(size.memory * 2 ** 20, 'size')}`;
  };
  const smaller = [1, 2, 4, 8, 16].filter((count) => count < concurrency);
  const sizes = smaller.map((count): Size => ({
    text: String(count),
    settings: [{ property: 'concurrency', value: count, text: String(count) }],
    effect: `each task has ${task(count)} instead of ${task(concurrency)}; the metrics ignore memory`,
  }));
  return { name: 'concurrency', sizes: [...sizes, { text: String(concurrency), settings: [] }], floor: 'a task keeps one processor' };
}

function machineRange(view: View<'placed'>, instance: string, { usual, cpus = 0, memory = 0 }: ServiceNeeds): SizeRange | null {
  const machine = machineOf(instance);
  if (!machine) return null;
  return instanceRange(view, { usual, leastCores: Math.max(cpus, (machine.cpus * memory) / (machine.memory * 2 ** 20)) });
}
