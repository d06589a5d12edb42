// The sentences that a person reads before accepting a fix. The editor and the command line share them.
import { demandText } from '../../analysis/measure/index.js';
import { exceededLoads, draftContextAtPeak, type SizingDraft, type ResourceLoad } from '../../analysis/probe/index.js';
import { counted, listed } from '../../base/index.js';
import { deploymentOf } from '../../catalogue/contracts/deployment/index.js';
import { statedCoresOf, usableCoresOf } from '../../catalogue/contracts/deployment/machine.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { scalingRangeOf } from '../../catalogue/contracts/deployment/scaling.js';
import { componentAt, viewAt } from '../../catalogue/contracts/view.js';
import { groupLoads } from '../../catalogue/kinds/messaging/message_queue/consumers.js';
import { formatQuantity, isKind } from '../../model/index.js';
import { contextOf } from '../checks/context.js';
import { costOf, priceText, withPrice } from './price.js';
import { unservedUsage } from './unserved-usage.js';

export function priceLines(price: number | null, before: RunResults, after: RunResults): string[] {
  if (price === null) return ['Price: not known.'];
  const usage = unservedUsage(before, after);
  const bill = `${after.whole.cost?.value === null ? 'at least ' : ''}${formatQuantity(costOf(after), 'price')}`;
  return [`Price: ${priceText({ price })}, for a bill of ${bill}.`, ...(usage && usage.amount <= price + 1 ? [`${usage.text}.`] : [])];
}

/** One line for the peak, and one for each deciding scenario. */
export function loadLines(loads: readonly ResourceLoad[]): string[] {
  const textOf = ({ component, type, rate, demand }: ResourceLoad): string =>
    `${component} at ${type === 'sockets' ? `${formatQuantity(demand, 'number', 3)} connections` : formatQuantity(rate, 'rate', 3)}`;
  return [...Map.groupBy(loads, ({ scenario }) => scenario)].map(
    ([scenario, own]) =>
      `Sized for ${scenario === undefined ? 'the peak, with a reserve' : `the scenario ${scenario}`}: ${listed(own.map(textOf))}.`,
  );
}

/** One line for each expectation that needs more than the load does. */
export function enlargementLines({ enlargements }: SizingDraft): string[] {
  return enlargements.map(({ expectation, components, price }) => `Sized for ${expectation}: ${withPrice(listed(components), price)}.`);
}

/** The condition of each server that gets more vCPUs. */
export function widthLines({ written, design }: SizingDraft): string[] {
  return design.components.flatMap((component) => {
    const original = componentAt(written, component.id);
    const cores = statedCoresOf(component) ?? 0;
    const isWider = original && isKind(component, 'app_server') && cores > (usableCoresOf(original) ?? Infinity);
    return isWider ? `Condition: each replica of ${component.id} can use ${cores} cores.` : [];
  });
}

/** The quotas and the overloads that an edited design still has. */
export function limitLines(draft: SizingDraft): string[] {
  const exceeded = exceededLoads(draft, contextOf);
  // The time of a message includes that of the processors, so both are one overload.
  const isInGroup = ({ component, type, scenario, rate }: ResourceLoad): boolean =>
    type === 'cpu' &&
    exceeded.some(
      ({ load }) =>
        load.part.primitive === 'group' && load.component === component && load.scenario === scenario && load.rate >= rate * (1 - 1e-6),
    );
  return exceeded
    .filter(({ load }) => !isInGroup(load))
    .sort((a, b) => Number(b.isQuota) - Number(a.isQuota))
    .map(({ load, isQuota }) => {
      const where = load.scenario === undefined ? '' : ` in ${load.scenario}`;
      return isQuota
        ? `No size overcomes the quota of ${load.component}${where}: it ${demandText(load)}.`
        : `Still overloaded${where}: ${load.name} ${demandText(load)}.`;
    });
}

/** The reasons for the edits that the table of sizes does not explain. */
export function reasonLines(draft: SizingDraft): string[] {
  return draft.changes.flatMap(({ component: id, property, value }) => {
    if (property === 'partitions') return partitionLines(draft, id);
    const component = componentAt(draft.design, id);
    const range = property === 'replicas' && component ? scalingRangeOf(component) : null;
    return range && Number(value) > range.min
      ? `${id} starts with ${value} replicas, so that it carries the load before autoscaling reacts. With less load, it shrinks to ${range.min}.`
      : [];
  });
}

/** Empty when the written partitions were enough for the consumers. */
function partitionLines(draft: SizingDraft, id: string): string[] {
  const [written, queue] = [draft.written, draft.design].map((design) => viewAt(design, id, 'message_queue'));
  if (!written || !queue) return [];
  const [group] = groupLoads(queue, draftContextAtPeak(draft, contextOf)).sort((a, b) => b.members - a.members);
  if (!group || group.partitioning.competing) return [];
  const {
    component,
    members,
    sharing,
    demand: { rate, work },
    partitioning: { lanes = 1 },
  } = group;
  if (members <= written.partitions * lanes || rate === 0) return [];
  const shared = sharing > 1 ? ` (with ${formatQuantity(sharing, 'number', 3)} consumers on each processor)` : '';
  const busy = `${formatQuantity(rate, 'rate', 3)} × ${formatQuantity(work / rate, 'duration', 3)}${shared} keeps ${formatQuantity(work, 'number', 3)}`;
  return [
    `${id} gets ${queue.partitions} partitions, because each feeds only ${counted(lanes, 'consumer')} of ${component.id}: ${busy} consumers busy, and the rest is the reserve.`,
  ];
}

/** Names the components whose second machine is not for one of the `deciding` loads. */
export function secondMachineLines({ written, design }: SizingDraft, deciding: readonly ResourceLoad[]): string[] {
  const ids = design.components.flatMap((component) => {
    const original = componentAt(written, component.id);
    const { members, roles } = deploymentOf(design, component);
    const isForLoad = roles.standbys === 0 && deciding.some((load) => load.component === component.id);
    return original && deploymentOf(written, original).members === 1 && members === 2 && !isForLoad ? component.id : [];
  });
  return ids.length > 0 ? [`Sized for the loss of a machine: ${listed(ids)}.`] : [];
}

/** The sizer adds no standby to a written number of machines. */
export function singleMachineLines({ design, solved }: SizingDraft): string[] {
  return design.components.flatMap((component) => {
    const { members, hidesFailures, origins } = deploymentOf(design, component);
    const isAlone = members === 1 && !hidesFailures && origins.machines === 'written' && !component.standby;
    return isAlone && solved().components[component.id]?.resources?.some(({ rate }) => rate > 0)
      ? `No standby: ${component.id} keeps its written number of machines, so the loss of one interrupts it.`
      : [];
  });
}
