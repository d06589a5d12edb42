import { smallThreshold, taskCount } from '../../../../../catalogue/aws-plan/small-environment.js';
import type { AlarmPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, choice, list, not, ref, type Expression, type Given } from '../syntax/hcl.js';
import { takesOver } from './take-over.js';

const IS_SMALL = ref('var.small');

/** An expression with one value in a small environment and another one otherwise. Equal values need no condition. */
export function sized(small: Given, designed: Given): Given {
  return small === designed ? designed : choice(IS_SMALL, small, designed);
}

/** The number of tasks: `count`, or `grown` when the region takes over; at most one in a small environment. */
export function tasks(region: RegionPlan, count: number, grown: number | null): Given {
  return taskCount<Expression>(
    { small: IS_SMALL, choice, least: (one, other) => call('min', one, other) },
    takesOver(region),
    count,
    grown,
  );
}

/** True if a standby or replica exists. A small environment has none. */
export function unlessSmall(isEnabled: boolean): Given {
  return isEnabled ? not(IS_SMALL) : false;
}

/** The numbers of the read replicas. A small environment has none. */
export function replicaNumbers(count: number): Expression {
  return choice(IS_SMALL, list([]), list(Array.from({ length: count }, (_, index) => String(index + 1))));
}

export function thresholdOf(region: RegionPlan, alarm: AlarmPlan): Given {
  return sized(smallThreshold(region, alarm), alarm.threshold);
}
