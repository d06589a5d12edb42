// Turns `workload` into the times that the design does not state.
import {
  copyTable,
  possibleWorkloads,
  table,
  workloadDistribution,
  WORKLOADS,
  type Fields,
  type Value,
  type WrittenProperty,
} from '../../src/model/index.js';
import type { KindTable } from '../references/kinds.js';
import { hasStandardDefault } from './engine-defaults.js';
import { isStandard } from '../workspace/library.js';

/** The memory at which a function has one vCPU (AWS Lambda guide, “Configure Lambda function memory”). */
const ONE_PROCESSOR = 1769 * 2 ** 20;

/** Sets `time`, and leaves in `workload` only the words that gave a time: one for all of it, or one for each entry. */
export function applyWorkload(properties: Record<string, Value>, kind: KindTable, written: readonly WrittenProperty[]): void {
  const { workload, time, memory } = properties;
  if (workload === undefined || !isStandard(kind.properties.get('workload'))) return;
  const lineage = kind.standardKinds;
  const isStore = !possibleWorkloads(lineage);
  const slowdown = lineage.includes('function') && typeof memory === 'number' && memory > 0 ? Math.max(1, ONE_PROCESSOR / memory) : 1;
  const timeOf = (word: Value | undefined): Fields | undefined => {
    const known = WORKLOADS.find((each) => each === word);
    return known && copyTable(workloadDistribution(isStore ? 'store_aggregation' : known, slowdown, typeof workload === 'object'));
  };
  const isStated = !hasStandardDefault(kind, 'time') || written.some(({ name }) => name === 'time');
  const whole = isStated || isStore ? undefined : timeOf(workload);
  if (whole) {
    properties.time = whole;
    return;
  }
  delete properties.workload;
  const hasEntries = typeof time === 'object' && typeof (time as Fields).call !== 'string';
  if (isStated && !hasEntries) return;
  const times = hasEntries ? copyTable(time as Fields) : table<Value>();
  const used = table<Value>();
  // An operation without an entry takes the time of `read`.
  const words = typeof workload === 'object' ? (workload as Fields) : { [isStore ? 'query' : 'read']: workload };
  for (const [operation, word] of Object.entries(words)) {
    const own = timeOf(word);
    if (!own || word === undefined || (isStated && operation in times)) continue;
    times[operation] = own;
    used[operation] = word;
  }
  if (Object.keys(used).length > 0) Object.assign(properties, { time: times, workload: used });
}
