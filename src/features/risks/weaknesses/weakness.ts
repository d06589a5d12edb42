// The weaknesses that the trials have shown, as in the JSON of `spandrel report`. In sentences, names and code are between backticks.
import type { Impact } from '../../../catalogue/contracts/scenarios/impact.js';
import type { WeaknessFix, ReportedFix } from '../../fixes/record/report-views.js';
import type { Anomaly } from '../../report/anomalies.js';
import type { SkippedCandidate } from '../../../base/skipped-candidates.js';
import type { ConfirmedCause, HarmType } from '../causes/confirmed-cause.js';
import type { ExpectationFix, LossFix, RiskFix, UnfixedProblem } from './risk-fix.js';

export type Mechanism =
  | 'peak-overload'
  | 'retry-storm'
  | 'health-check-cascade'
  | 'out-of-memory'
  | 'liveness-restarts'
  | 'startup-dependency'
  | 'no-recovery'
  | 'cold-cache'
  | 'spread'
  | 'noisy-client'
  | 'release'
  | 'rebalances'
  | 'bad-release'
  | 'poison-message'
  | 'no-reserve'
  | 'full-queue'
  | 'full-disk'
  | 'data-loss'
  | 'wrong-data'
  | 'no-alert';

/** One cause of an outage. */
export interface Weakness {
  /** The mechanism with its components. It stays the same when the numbers of the design change. */
  readonly id: string;
  /** Follows from `cause`, and without one from `harm`. */
  readonly mechanism: Mechanism;
  /** The measured harm. */
  readonly harm: HarmType;
  /** Null unless a run without the cause has shown that the harm goes. */
  readonly cause: ConfirmedCause | null;
  /** The ids of the trials that show it. `scenario` is that of the first. */
  readonly trials: readonly string[];
  /** The component at which the mechanism works. */
  readonly component: string;
  /** The flows that suffer. */
  readonly flows: readonly string[];
  /** The trigger and its effect. */
  readonly text: string;
  /** The measurements of the cause, the run that confirms it, and the size of the harm. */
  readonly why: string;
  /** The measured effect of `scenario` on each flow, the largest first. Empty for harm to data, and without a fault. */
  readonly impacts: readonly Impact[];
  /** For wrong data, its count in `scenario`, with the steps of one case. */
  readonly anomaly?: Anomaly;
  readonly trigger: TriedTrigger;
  /** Further faults whose trials have shown the same cause. */
  readonly otherTriggers: readonly string[];
  /** Text that can be appended to the design, and then fails. */
  readonly scenario: string;
  /** False when only an aborted run has shown it, or a scaled system in a state that scaling distorts. */
  readonly isConfirmed: boolean;
  /** The fixes. Null when their search did not run or finish. */
  readonly remedies: readonly WeaknessFix[] | null;
  readonly file: string;
  readonly line: number;
}

/** A weakness of the new design in a comparison. */
export interface WeaknessChange extends Weakness {
  /** `added`: the old design does not show the weakness. `easier`: it needs a longer fault to show it. */
  readonly change: 'added' | 'easier';
  /** The tried fault that shows it in the old design. Null for an added weakness. */
  readonly before: Pick<TriedTrigger, 'seconds' | 'load'> | null;
}

interface TriedTrigger {
  /** In the syntax of the language. Empty when the load alone is enough. */
  readonly faults: readonly string[];
  /** The length of the tried fault. Null for a fault without a length. */
  readonly seconds: number | null;
  /** The ratio of the peak load at which it was tried. */
  readonly load: number;
  /** True only without a fault. A shorter fault or a lower load can show the weakness too. */
  readonly isSmallest: boolean;
}

/** The reason why a trial has no result for a fault. */
export interface SearchObstacle {
  /**
   * - `over-budget`: more events could judge the fault.
   * - `pending`: the trial is still running.
   * - `unhealthy`: the design fails without the fault.
   * - `inconclusive`: an engine has declined or aborted the run, or has omitted a part of the design.
   */
  readonly cause: 'over-budget' | 'pending' | 'unhealthy' | 'inconclusive' | 'internal-error';
  readonly reason: string;
}

/** The tried faults. Faults are in the syntax of the language. */
export interface Coverage {
  /** The ratio of the peak load at which the faults ran. It is below 1 when the design does not carry its peak. */
  readonly load: number;
  /** Set when a load has a shape. Otherwise the peak load is the stated one. */
  readonly hasPeak?: true;
  /** The faults whose trials have a result. */
  readonly tried: readonly string[];
  /** The faults without a result, each with the reason. */
  readonly leftOut: readonly ({ readonly fault: string } & SearchObstacle)[];
  /** The faults and fixes whose trials ended with an internal error. Absent without any. */
  readonly skipped?: readonly SkippedCandidate[];
  /** The number of simulated events that the trials have spent. */
  readonly events: number;
}

export interface WeaknessReport {
  /** In the order of the trials. */
  readonly weaknesses: readonly Weakness[];
  /** The faults that the trials have covered. */
  readonly search: Coverage;
  /** The fixes of the largest risks of the error budget. */
  readonly riskFixes?: readonly RiskFix[];
  /** The edit with which a design with little headroom carries more load, by the solver. */
  readonly headroomFix?: ReportedFix;
  /** The fixes of the two stores that lose most writes with a machine or a zone. */
  readonly lossFixes?: readonly LossFix[];
  /** The fixes of the first three failing expectations and scenarios. */
  readonly expectationFixes?: readonly ExpectationFix[];
  /** The failures among these three that have no fix. */
  readonly unfixed?: readonly UnfixedProblem[];
}
