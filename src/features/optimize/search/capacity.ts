import {
  bottleneckOf,
  demandText,
  isOverloaded,
  saturationOf,
  servableRate,
  type MeasuredResource,
  resourceNeedsAt,
  resourceNeedsOf,
} from '../../../analysis/measure/index.js';
import { counted } from '../../../base/index.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import { formatQuantity } from '../../../model/index.js';
import { capacityText, loadedStation, stationName } from '../../checks/load.js';
import { FAR, type Condition, type Load } from './conditions.js';
import { neededGrowthOf } from '../../../analysis/probe/index.js';
import { FAULT_UTILISATION, USUAL_GOAL } from '../../../catalogue/contracts/reserve.js';

/** No resource gets more work than it can do, at `factor` times the load of the context. */
export function capacityConditions(context: RuleContext, factor: number, load: Load): Condition[] {
  // In a closed system, users wait for responses and overload only the sockets.
  const isClosed = context.compiled.network.sources.every((source) => source.load.type === 'closed');
  // A rate limit that rejects requests at the stated load is meant to.
  const needs = resourceNeedsAt(context, factor).filter(
    (each) =>
      each.size > 0 && (!isClosed || each.type === 'sockets') && (each.type !== 'rate limit' || !isOverloaded(saturationOf(each) / factor)),
  );
  return [...Map.groupBy(needs, ({ component }) => component)].flatMap(([id, own]): Condition[] => {
    const need = bottleneckOf(own);
    if (!need) return [];
    const [name, means] = wordsOf(need, context);
    return [
      {
        key: `${load.words} capacity ${id}`,
        type: load.type,
        isMet: !isOverloaded(need),
        // A load of exactly 100% has no steady state, also when it is rounded down.
        ratio: Math.min(FAR, saturationOf(need) + 1e-9),
        subject: id,
        isCapacity: true,
        text:
          need.type === 'sockets'
            ? `${name} ${demandText(need)}${load.words}`
            : `${name} gets ${formatQuantity(need.rate, 'rate', 3)}${load.words} and can serve ${formatQuantity(servableRate(need), 'rate', 3)}${means}`,
      },
    ];
  });
}

/** The components that the sizer has enlarged keep its reserves. */
export function reserveConditions(context: RuleContext, sized: readonly string[]): Condition[] {
  const needs =
    sized.length === 0 ? [] : resourceNeedsOf(context).filter(({ component, type }) => sized.includes(component) && type !== 'rate limit');
  const percent = (share: number): string => formatQuantity(share, 'percent');
  return needs.map((need) => {
    const ratio = Math.min(FAR, neededGrowthOf(need, context, USUAL_GOAL));
    const limit =
      saturationOf(need) > USUAL_GOAL.target
        ? `${percent(USUAL_GOAL.target)} busy`
        : `${percent(FAULT_UTILISATION)} busy after the loss of a machine or a zone`;
    return {
      key: `reserve ${need.name}`,
      type: 'guard',
      isMet: ratio <= 1 + 1e-9,
      ratio,
      subject: need.component,
      text: `${need.name} is more than ${limit}`,
    };
  });
}

function wordsOf(need: MeasuredResource, context: RuleContext): [name: string, means: string] {
  const { component, name, part, size } = need;
  const loaded = loadedStation(need, context);
  if (loaded) return [stationName({ ...loaded, component: { ...loaded.component, name: component } }), ` with ${capacityText(loaded)}`];
  const log = part.primitive === 'group' ? context.compiled.network.logs?.[part.index] : undefined;
  if (!log) return [name, ''];
  return [
    component,
    ` with ${counted(size, 'consumer')} ${log.competing ? '' : `on ${counted(log.partitions, 'partition')} `}of ${log.owner}`,
  ];
}
