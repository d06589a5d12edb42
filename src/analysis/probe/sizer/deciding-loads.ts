// Explains a result of the sizer, which enlarges a design for its load. It finds the load that has decided the size of each component, and
// the resources that stay overloaded. A load is the demand on one resource, at the peak or in the surge of a scenario. A draft is the
// design with the changed sizes.
import { SURGE_GOAL, USUAL_GOAL } from '../../../catalogue/contracts/reserve.js';
import { isSet } from '../../../catalogue/contracts/stated-values.js';
import { isKind } from '../../../model/index.js';
import { overloadsOf } from '../../measure/capacity/bottleneck.js';
import { resourceNeedsOf } from '../../measure/capacity/needs.js';
import { draftContextAtPeak, surgeLoads, type RuleContextOf } from './demand.js';
import type { SizingDraft } from './draft.js';
import { neededGrowthOf, type ResourceLoad } from './steps.js';

/** A load below this share of the target utilisation has not decided a size. Redundancy or the amount of data has. */
const MIN_DECIDING_SHARE = 0.25;

/** For each of some components, the load that leaves it the least room: the peak with the loss of a zone, or the surge of a scenario. */
export function decidingLoads(draft: SizingDraft, ids: readonly string[], contextOf: RuleContextOf): ResourceLoad[] {
  const context = draftContextAtPeak(draft, contextOf);
  const growth = (load: ResourceLoad): number => neededGrowthOf(load, context, load.scenario === undefined ? USUAL_GOAL : SURGE_GOAL);
  const loads: ResourceLoad[] = [...resourceNeedsOf(context), ...surgeLoads(context)].filter(
    ({ component, type, rate }) => ids.includes(component) && type !== 'rate limit' && rate > 0,
  );
  return [...Map.groupBy(loads, ({ component }) => component).values()]
    .map((own) => own.reduce((kept, each) => (growth(each) > growth(kept) ? each : kept)))
    .filter((load) => growth(load) >= MIN_DECIDING_SHARE);
}

export interface ExceededLoad {
  readonly load: ResourceLoad;
  /** True for a stated rate limit and for the limits of an external service, which no size raises. */
  readonly isQuota: boolean;
}

/** Each overloaded resource once: at the peak, or else in its worst surge. */
export function exceededLoads(draft: SizingDraft, contextOf: RuleContextOf): ExceededLoad[] {
  const context = draftContextAtPeak(draft, contextOf);
  const all: ResourceLoad[] = [...overloadsOf(resourceNeedsOf(context)), ...overloadsOf(surgeLoads(context))];
  return [...Map.groupBy(all, ({ name }) => name).values()].flatMap(([load]) => {
    const component = load && context.component(load.component);
    if (!component) return [];
    return { load, isQuota: isKind(component, 'external_service') || (load.type === 'rate limit' && isSet(component, 'rate_limit')) };
  });
}
