import { formatQuantity } from '../../model/index.js';
import type { Estimate } from '../../queueing/network/index.js';
import type { View } from '../contracts/behaviour.js';
import { derive, known } from '../contracts/metrics/estimate.js';
import { BillBuilder, metricOrZero, type Usage } from './bill-builder.js';
import type { Bill } from '../contracts/bill.js';
import { modelledCpus, requestedTaskSize, requestsInService } from './container-service.js';
import { isWritten } from './cloud-kind.js';
import { baselineOfInstance, coresOfInstance } from '../providers/aws/instance-types.js';
import { DEFAULT_TASK } from './offerings.js';
import { HOURS_PER_MONTH } from './prices.js';

/** Default instance types for software that no service of AWS runs: 2 vCPUs with 8 or 16 GiB of memory. */
export const GENERAL_PURPOSE = 'm7g.large';
export const MEMORY_OPTIMIZED = 'r7g.large';

/** Memory of a `large` instance of the family r7g, in bytes. */
const LARGE_MEMORY = 16 * 2 ** 30;

/** The smallest memory-optimised instance type with this much memory. The sizes of a family double: large, xlarge, 2xlarge, 4xlarge. */
export function memoryOptimizedFor(bytes: number): string {
  const times = 2 ** Math.ceil(Math.log2(Math.max(1, Math.ceil(bytes / LARGE_MEMORY))));
  return times === 1 ? MEMORY_OPTIMIZED : `r7g.${times === 2 ? '' : times / 2}xlarge`;
}

/** Instances of the type that the design names. Without one, tasks on Fargate with its processors and memory. */
export function serviceBill(view: View<'placed'>, usage: Usage): Bill {
  return taskLines(view, usage, busyCpusOf(view, usage)).bill();
}

/** EC2 instances. A burstable type also pays for the CPU credits of a mean utilisation above its baseline. */
function instanceLines(view: View<'placed'>, instance: string, usage: Usage): BillBuilder {
  const count = replicasOf(view, usage);
  const bill = new BillBuilder(usage).machines(count, `ec2.${instance}`, instance);
  const [baseline, cores] = [baselineOfInstance(instance), coresOfInstance(instance)];
  if (baseline === null || cores === null) return bill;
  const isLimited = isWritten(view.component, 'concurrency') || isWritten(view.component, 'workers');
  const used = isLimited ? Math.min(cores, requestsInService(view.component)) : cores;
  const surplus = derive('(busy vCPUs - baseline) × 730 h', [count, metricOrZero(usage, 'utilisation')], (machines, busy) => {
    return machines * Math.max(0, Math.min(1, busy) * used - baseline * cores) * HOURS_PER_MONTH;
  });
  const what = `CPU credits above a utilisation of ${formatQuantity(baseline, 'percent')}, for \`instance\``;
  return (surplus.value ?? 0) > 0 ? bill.line(what, `ec2.credits.${instance.replace(/a?\..*/, '')}`, surplus) : bill;
}

/** Mean number of busy vCPUs of a replica. */
function busyCpusOf(view: View<'placed'>, usage: Usage): number {
  return (
    Math.min(1, metricOrZero(usage, 'utilisation').value ?? 0) * Math.min(requestsInService(view.component), modelledCpus(view.component))
  );
}

/** Mean number of replicas, as autoscaling sets it. */
function replicasOf(view: View<'placed'>, usage: Usage): Estimate {
  const instances = usage.metrics('instances');
  return instances && instances.value !== null ? instances : known(view.replicas, 'replicas');
}

/** The start of a bill: the `instance`, or processors and memory of Fargate tasks. A replica with more `busyCpus` than the largest task counts as several tasks. */
export function taskLines(view: View<'placed'>, usage: Usage, busyCpus = 0): BillBuilder {
  if (view.instance !== undefined) return instanceLines(view, view.instance, usage);
  const size = requestedTaskSize(view.component) ?? DEFAULT_TASK;
  const count = replicasOf(view, usage);
  const tasks = Math.max(1, Math.ceil((busyCpus * 1024) / size.cpu - 1e-9));
  const hours = (each: number): ReturnType<typeof known> =>
    derive(`${count.method} × size × ${HOURS_PER_MONTH} h`, [count], (number) => number * tasks * each * HOURS_PER_MONTH);
  const [processors, gigabytes] = [size.cpu / 1024, size.memory / 1024];
  return new BillBuilder(usage)
    .line(`processors of Fargate tasks, ${processors} each`, 'fargate.vcpu', hours(processors), true)
    .line(`memory of Fargate tasks, ${gigabytes} GiB each`, 'fargate.gb', hours(gigabytes), true);
}

/** Virtual machines with a disk of `disk` bytes each. With `copied`, snapshots of all disks are in object storage. */
export function machinesBill(
  count: number,
  instance: string | undefined,
  disk: number,
  usage: Usage,
  usual: string = GENERAL_PURPOSE,
  copied = false,
): Bill {
  const type = instance ?? usual;
  const bill = new BillBuilder(usage)
    .machines(known(count, 'machines'), `ec2.${type}`, type)
    .storage('disks', 'ebs.hot', known(count * disk, 'machines × storage'));
  return (copied ? bill.storage('snapshots of all disks, for `backup`', 's3.hot', known(count * disk, 'machines × storage')) : bill).bill();
}

/** An instance type with the prefix of its service: `db.r6g.large`. */
export function prefixed(prefix: string, instance: string): string {
  return instance.startsWith(prefix) ? instance : `${prefix}${instance}`;
}
