import { manualSteps } from '../kinds/recovery/planned-recovery.js';
import { STRATEGIES } from '../kinds/recovery/strategies.js';
import type { Architecture } from '../model/index.js';
import type { MetricValue, StrategyFigures } from '../modelling/metrics/results.js';
import { viewsOf } from '../modelling/view.js';
import { metricText } from './metric-text.js';
import type { Grade } from './verdict.js';

/** The strategies of a recovery plan, compared with its objectives. */
export interface PlanComparison {
  readonly plan: string;
  readonly primary: string;
  readonly secondary: string;
  /** The `promise` of the plan, in seconds. */
  readonly objectives: { readonly rpo: number; readonly rto: number };
  /** False when the plan has no `promise`, and the objectives are defaults. */
  readonly hasPromise: boolean;
  /** The strategy in the design. */
  readonly current: string;
  /** The cheapest strategy that meets both objectives. Null when none does. */
  readonly cheapest: string | null;
  /** The grade of the strategy in the design, and the conclusion. Names are between backticks. */
  readonly grade: Grade;
  readonly sentence: string;
  readonly strategies: readonly RatedStrategy[];
}

export interface RatedStrategy extends StrategyFigures {
  readonly grade: Grade;
  readonly sentence: string;
  /** The larger of the measured and the planned data loss. With backups, a run that loses the region later loses more. */
  readonly loss: MetricValue;
  /** Null when the value is unknown. */
  readonly meets: { readonly rpo: boolean | null; readonly rto: boolean | null };
  /** The manual steps in the recovery time. */
  readonly steps: readonly { readonly step: string; readonly seconds: number }[];
}

type Objectives = PlanComparison['objectives'];

/** The defaults of the fields of `promise`, for a plan without one. */
const DEFAULT_OBJECTIVES: Objectives = { rpo: 3600, rto: 4 * 3600 };

/** Rates the strategies of each plan. Plans without strategies, which lack a region, are left out. */
export function comparePlans(architecture: Architecture, figures: readonly StrategyFigures[]): PlanComparison[] {
  return viewsOf(architecture, 'disaster_recovery').flatMap((plan): PlanComparison[] => {
    const { rpo, rto } = plan.promise ?? DEFAULT_OBJECTIVES;
    const strategies = STRATEGIES.flatMap((strategy) => {
      const found = figures.find((each) => each.plan === plan.id && each.strategy === strategy);
      const steps = manualSteps(plan, architecture, strategy).map(([step, seconds]) => ({ step, seconds }));
      if (!found) return [];
      const loss = (secondsOf(found.planned.rpo) ?? -1) > (secondsOf(found.rpo) ?? -1) ? found.planned.rpo : found.rpo;
      return [{ ...found, ...rating(loss, found.rto, { rpo, rto }), loss, steps }];
    });
    const current = strategies.find(({ strategy }) => strategy === plan.strategy);
    if (!current || plan.primary === undefined || plan.secondary === undefined) return [];
    const meeting = strategies.filter(({ grade }) => grade === 'good');
    // Each strategy keeps at least the resources of the one before it, so their order decides when a price is missing.
    const isPriced = meeting.every(({ cost }) => cost.value !== null);
    const [cheapest] = isPriced ? meeting.sort((a, b) => (a.cost.value ?? 0) - (b.cost.value ?? 0)) : meeting;
    return [
      {
        plan: plan.id,
        primary: plan.primary,
        secondary: plan.secondary,
        objectives: { rpo, rto },
        hasPromise: plan.promise !== undefined,
        current: current.strategy,
        cheapest: cheapest?.strategy ?? null,
        grade: current.grade,
        sentence: conclusion(current, cheapest),
        strategies,
      },
    ];
  });
}

function rating(rpo: MetricValue, rto: MetricValue, promise: Objectives): Pick<RatedStrategy, 'grade' | 'sentence' | 'meets'> {
  const loss = secondsOf(rpo);
  const time = secondsOf(rto);
  const meets = { rpo: loss === null ? null : loss <= promise.rpo, rto: time === null ? null : time <= promise.rto };
  if (loss === Infinity || time === Infinity) {
    const cause = [rpo, rto].find(({ unbounded }) => unbounded)?.method ?? '';
    return { grade: 'bad', meets, sentence: `The data cannot be recovered: ${cause}.` };
  }
  const misses = [
    ...(meets.rto === false ? [`takes ${metricText(time, 's')} to recover instead of ${metricText(promise.rto, 's')}`] : []),
    ...(meets.rpo === false ? [`loses up to ${metricText(loss, 's')} of data instead of ${metricText(promise.rpo, 's')}`] : []),
  ];
  if (misses.length > 0) return { grade: 'bad', meets, sentence: `It ${misses.join(', and ')}.` };
  if (time === null) return { grade: 'unrated', meets, sentence: `The recovery time is not known: ${rto.method}.` };
  if (loss === null) return { grade: 'unrated', meets, sentence: `The data loss is not known: ${rpo.method}.` };
  const lost = loss === 0 ? 'no data' : `up to ${metricText(loss, 's')} of data`;
  return { grade: 'good', meets, sentence: `It recovers in ${metricText(time, 's')} and loses ${lost}.` };
}

/** The value in seconds; Infinity when it is unbounded. */
function secondsOf({ value, unbounded }: MetricValue): number | null {
  return unbounded ? Infinity : value;
}

function conclusion(current: RatedStrategy, cheapest: RatedStrategy | undefined): string {
  const name = `\`${current.strategy}\``;
  if (current.grade === 'unrated') return `${name} is not rated. ${current.sentence}`;
  if (!cheapest) return `${name} misses the objectives, and no other strategy meets them.`;
  const [now, then] = [current.cost.value, cheapest.cost.value];
  const difference = now === null || then === null ? null : then - now;
  const price =
    difference === null || difference === 0
      ? ''
      : ` for ${metricText(Math.abs(difference), 'USD/mo', 'fair')} ${difference < 0 ? 'less' : 'more'}`;
  if (current.grade === 'bad') return `${name} misses the objectives. \`${cheapest.strategy}\` meets them${price}.`;
  if (cheapest === current || difference === 0) return `${name} meets the objectives, and no cheaper strategy does.`;
  return `${name} meets the objectives. \`${cheapest.strategy}\` also meets them${price}.`;
}
