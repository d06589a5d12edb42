import type { Condition, OmittedFact } from '../guesses/condition.js';
import type { BaseUnit } from './unit.js';
import type { FlowSuspects } from '../scenarios/fault-cause.js';
import type { Impact } from '../scenarios/impact.js';
import type { CallStep, Period, Variant, WithClauses, Wording } from '../../../model/index.js';
import type {
  AccuracyGrade,
  Bounds,
  Doubt,
  MessageAccount,
  RequestFates,
  RetryOverload,
  ShortcutFacts,
} from '../../../queueing/network/index.js';
import type { QuickAnswer } from './quick-answer.js';
import type { RunningFlowValues } from '../../../queueing/simulator/index.js';
import type { NoEffectCause } from '../ignored-value.js';
import type { AnomalyFigures } from './anomalies.js';
import type { Resource } from './resource.js';
import type { Story } from './story.js';
import type { VerdictCause } from '../scenarios/cause.js';
import type { CaveatType } from '../scenarios/caveat-types.js';
import type { JudgedMark, Verdict } from '../scenarios/verdict.js';
import type { AssumedStructure } from '../guesses/assumed-structure.js';

/** The results of the solver or the simulator, as in the JSON of the command line. Objects with user-chosen keys have no prototype. */
export interface RunResults extends Variant {
  /** The name of the design. */
  readonly architecture: string;
  readonly engine: 'solver' | 'simulator';
  /** Null for the steady load. */
  readonly scenario: string | null;
  /** The seed of the simulation. Null for solved results. */
  readonly seed: number | null;
  /** The metrics of each flow by their names. */
  readonly flows: Readonly<Record<string, MetricValues>>;
  /**
   * Metrics by flow and by the location of its users, without `apdex`. Flows with users in one place, or without a location, are
   * left out. Absent when no flow is left.
   */
  readonly locations?: Readonly<Record<string, Readonly<Record<string, MetricValues>>>>;
  /** The results of each component, by its id. */
  readonly components: Readonly<Record<string, ComponentFigures>>;
  /** Absent without systems. */
  readonly systems?: Readonly<Record<string, SystemFigures>>;
  /** Metrics of the whole architecture: `cost`, `efficiency`. */
  readonly whole: MetricValues;
  /** The lines of the bill: quantity × price. Costs that are written in the design, and items without a price, have none. */
  readonly bill?: readonly Charge[];
  /** The results of the four recovery strategies, for each recovery plan. Absent without a plan. */
  readonly strategies?: readonly StrategyFigures[];
  /** The metrics that are judged at the peak of a load shape, when the others are not for that load. */
  readonly peak?: Figures;
  /** The metrics of the parts of a scenario that expectations cover. Absent without one. */
  readonly periods?: readonly (Period & Figures)[];
  readonly $windows?: readonly WorstWindow[];
  readonly expectations: readonly ExpectationResult[];
  /** The expectations of this run that its environment leaves out. Absent without any. */
  readonly leftOut?: readonly LeftOutResult[];
  /** The faults of the scenario, in its order. Empty without a scenario. */
  readonly faults: readonly Fault[];
  /** By flow: the times from a fault until it worked as before. `until` is null when it did not. Absent in a run without a fault. */
  readonly outages?: Readonly<Record<string, readonly Period[]>>;
  /** The events after the faults, in the order of time. Absent in a run without a fault that has an effect. */
  readonly stories?: readonly Story[];
  /** The effect of the faults on each flow that suffers. Only in a probe. */
  readonly impacts?: readonly Impact[];
  /** The possible causes of these effects. Only in a probe. */
  readonly $suspects?: readonly FlowSuspects[];
  /** Only in a simulation that has followed the records. */
  readonly anomalies?: readonly AnomalyFigures[];
  /** The course of a simulation. Null for solved results. */
  readonly timeline: {
    /** Seconds between two values of a series. */
    readonly step: number;
    /** By keys such as `flows.NAME.p99` and `components.ID.saturation`. */
    readonly series: Readonly<Record<string, readonly (number | null)[]>>;
    /** By flow: failures per second. With its throughput, they give the failed share of any time. */
    readonly $failures?: Readonly<Record<string, readonly number[]>>;
  } | null;
  /** The size of the simulation. Null for solved results. */
  readonly run: {
    /** The number of simulated events in all replications. */
    readonly events: number;
    /** Simulated seconds of the longest replication, including its warm-up. */
    readonly simulatedSeconds: number;
    /** Simulated seconds at the start of each replication that the metrics leave out. */
    readonly warmupSeconds: number;
    /** Real seconds that the simulation took. The JSON of the command line has 0, so that equal runs have equal output. */
    readonly wallSeconds: number;
    readonly replications: number;
    /**
     * Simulated seconds after which a replication was aborted, because too much work had accumulated. Expectations are unknown then.
     * Absent when all were completed.
     */
    readonly abortedAt?: number;
    /**
     * The usual seconds of a scenario that has run longer to decide an expectation about a recovery or an outage. The `period` of any other
     * verdict has the seconds that it covers.
     */
    readonly extendedFrom?: number;
    /** Set when every daily curve stayed at its peak. Cost and stored data are solved for the daily mean then. */
    readonly atDailyPeak?: true;
    /** Set when only some of the requests were simulated. The intervals include the error of that. */
    readonly shortcut?: ShortcutFacts;
  } | null;
  /** Set when the results stand in for a longer run. */
  readonly quick?: QuickAnswer;
  /** The simulations behind the verdicts: the events of all of them, and the size of the last one. Absent when none has run. */
  readonly confirmation?: {
    readonly seed: number;
    readonly events: number;
    readonly replications: number;
    /** Measured seconds in each replication of the last simulation. */
    readonly duration: number;
  };
  /** The engines, machines and redundancy that the design omits, the least expected first. Absent without any. */
  readonly assumedStructure?: readonly AssumedStructure[];
  readonly notes: readonly string[];
  /** The `notes` about a run that is too short for its values. Absent without one. */
  readonly $cautions?: readonly string[];
  /** The components that may not recover from a backlog, by the solver. Absent without one. */
  readonly retryOverloads?: readonly RetryOverload[];
  /**
   * The reason why there are no results: no such scenario, a design beyond a limit, or a cancelled run. Every value is null then.
   * Absent on success.
   */
  readonly error?: string;
  /** Set with `error` for a run that more events or more time would give. */
  readonly absence?: RunAbsence;
}

/** The budget has left out a run, or a partial answer still waits for it. */
export type RunAbsence = 'over-budget' | 'pending';

export type Figures = Pick<RunResults, 'flows' | 'components' | 'systems' | 'whole'>;

export interface ComponentFigures {
  readonly kind: string;
  readonly metrics: MetricValues;
  /** The metrics of its calls, by the name after their colon. Absent unless a flow calls one of its endpoints. */
  readonly endpoints?: Readonly<Record<string, MetricValues>>;
  /** Its calls in the order of the flows. Absent without any, and in runs that were saved without them. */
  readonly calls?: readonly CallFigures[];
  /** Its parts that can run out. Absent without any, and in runs that were saved without them. */
  readonly resources?: readonly Resource[];
  /** The messages of a simulated queue. Absent when a shortcut does not know them, and in runs that were saved without them. */
  readonly account?: QueueAccount;
  /** Mean seconds that a request waits and is served here, without the network and calls. Null when unbounded. Absent without requests. */
  readonly ownTime?: number | null;
  /** Mean number of requests that wait for its workers, threads, connections and locks. Absent when it is 0 or unbounded. */
  readonly poolQueue?: number;
  /** In a scenario: the mean requests in progress in its busiest step, in all and for each replica that is up. Absent without requests. */
  readonly peakInFlight?: { readonly all: number; readonly perReplica: number };
  /** Mean number of replicas that autoscaling runs. Absent without autoscaling. */
  readonly scaledReplicas?: number;
  /** Set when its load is far beyond that at which its values were fitted. */
  readonly beyondMeasured?: true;
}

export interface QueueAccount {
  /** Publications whose last attempt has failed. A batch counts once. One that timed out may still have entered the queue. */
  readonly unsent: number;
  /** The consumer groups, with their numbers of messages as means over the replications. */
  readonly groups: readonly (MessageAccount & { readonly consumer: string })[];
}

/** The attempts per second of one call of a flow, with its retries. */
export interface CallFigures extends Pick<CallStep, 'from' | 'mode'> {
  readonly flow: string;
  readonly attempted: number;
  /** The attempts that took effect, also after their caller gave up. */
  readonly completed: number;
  /** The attempts that their caller did not see succeed. */
  readonly failed: number;
}

export interface SystemFigures {
  /** The system that directly contains this one. */
  readonly system: string | null;
  /** Its own owner, or that of the nearest system around it. */
  readonly owner: string | null;
  /** The ids of its components, with those of the systems inside. */
  readonly components: readonly string[];
  readonly metrics: MetricValues;
}

/** Metrics of a flow while its simulation still runs: partial, and without a confidence interval. */
export interface FlowProgress extends RunningFlowValues {
  readonly flow: string;
}

export type MetricValues = Readonly<Record<string, MetricValue>>;

export type { BaseUnit };

export interface MetricValue extends WithClauses {
  /**
   * Null when it is not known or not defined. `method` then has the reason. A latency covers the answered requests, as in a load
   * test.
   */
  readonly value: number | null;
  /** For a simulated completion time: the requests behind it. */
  readonly $fates?: RequestFates;
  /** Set when the value grows without end. `value` is null then, because JSON has no infinity. */
  readonly unbounded?: true;
  /** The 95% confidence interval of a simulated value. */
  readonly ci: readonly [number, number] | null;
  readonly unit: BaseUnit;
  /** `close` is within 2%, `fair` within 10%, and `rough` within a factor of two. */
  readonly accuracy: AccuracyGrade;
  /** The formula or method of the value, or the reason why there is none. */
  readonly method: string;
  /** Set for an inherited metric that does not apply to its component. Tables and charts leave it out. */
  readonly inapplicable?: true;
  /** A feature that the solver ignores and that can change the value by factors. Absent when there is none. */
  readonly doubt?: Doubt;
  /** The text of `doubt`. */
  readonly ignores?: string;
  /** The overloaded components at which the requests of a solved latency wait. Absent when there is none. */
  readonly overloaded?: readonly string[];
  /** The cause of a null value that a simulation, a price or a mechanism that is not modelled would give. */
  readonly lacks?: 'simulation' | 'price' | 'mechanism';
  /**
   * Ratio by which a solved value may be too low: 0.3 means up to 30% more. Without it, the limit of `accuracy` applies, or 50% for
   * a rough value.
   */
  readonly margin?: number;
  /**
   * Limits of a solved value that hold whatever the solver ignores. They decide an expectation when every value between them has the
   * same verdict. Absent where they say no more than the value.
   */
  readonly bounds?: Bounds;
  /** Requests per second that arrive, beside the throughput of a flow that answers next to none of them. */
  readonly offered?: number;
  /**
   * The values that the uncertainty of fitted values allows. The upper end is null for an overload. Absent when no fit affects the
   * metric.
   */
  readonly fitRange?: FitRange;
  /** The likely range, when defaults change the value notably. The upper end is null for an overload. */
  readonly likely?: FitRange;
  /** Set when an input of the formula is not stated. `accuracy` then says little about the value. */
  readonly restsOn?: 'defaults' | 'assumptions';
  /** The external services whose outages the value lacks, because their `availability` is not stated. */
  readonly ifUp?: readonly string[];
  /**
   * A lower bound of a null value: a cost with a missing price, a recovery time with an unknown step, a load limit, or the modelled
   * part of a metric.
   */
  readonly atLeast?: number;
  /** Set for a time, such as that of a recovery, that was still counting at the end of the run. */
  readonly unfinished?: {
    /** The second of the run from which it counts. */
    readonly since: number;
    /** The seconds that it has reached. */
    readonly seconds: number;
  };
  /** The mean over all servers, beside a utilisation that is that of the busiest of several roles. */
  readonly allRoles?: number;
  /** The type of the resource that a saturation is that of: `cpu`, `threads`, `rate limit`. */
  readonly resource?: string;
  /** The name of the resource or the property that limits the duration of a run, or that a store reaches before its storage is full. Absent when a simulated run contradicts the solver and shows no limit. */
  readonly limitedBy?: string;
  /** Set for a `days_to_full` that the limit in `limitedBy` decides: the time until the storage itself is full. */
  readonly $storage?: MetricValue;
  /** The schedule whose run this value describes. */
  readonly during?: string;
  /**
   * A latency over the answered requests and those that timed out, each with the time that its caller waited. Verdicts use it. `value` covers
   * the answered requests only. Absent when none timed out.
   */
  readonly withTimeouts?: Pick<MetricValue, 'value' | 'ci' | 'accuracy'>;
  /** The least value of a simulated latency with the requests that still wait at the end, and their ratio. Absent when they do not raise it. */
  readonly withUnfinished?: { readonly value: number; readonly ratio: number };
  /** Set for a null value that only a run which follows the records gives. */
  readonly $needsRecords?: true;
  /** Set for the cost of a component when its written `cost` is the whole value, or a part of it. */
  readonly $writtenCost?: 'whole' | 'part';
}

/** The upper end is null for a value that can grow without end. */
export type FitRange = readonly [low: number, high: number | null];

/** A fault that a scenario injected. */
export interface Fault {
  /** The fault as the language writes it: `fail orders.primary`. */
  readonly text: string;
  /** The id of the target: a component or a system. */
  readonly component: string;
  /** Set for `fail X.zone(n)`. */
  readonly failedZone?: number;
  /** Seconds after the start. */
  readonly at: number;
  /** Duration in seconds. Null when the fault lasts to the end. */
  readonly duration: number | null;
  /** Set for a fault that is over at once when it has no duration. */
  readonly $isInstant?: true;
  /**
   * The first alert that reported the fault, and its delay in seconds. Null when no alert did. Absent when none could: no alerts in the
   * design, or no simulation.
   */
  readonly detected?: { readonly alert: string; readonly after: number } | null;
  /** Set when the run lacks the fault or one of its effects. `subjects` are the components, flows and systems that it could affect. */
  readonly notSimulated?: {
    readonly reason: string;
    readonly $clauses?: readonly Wording[];
    readonly subjects: readonly string[];
  };
}

export interface ExpectationResult extends Verdict, WithClauses {
  /** The expectation as written. */
  readonly text: string;
  /** The name of the metric, and its flow or component: null for the architecture. Absent in runs that were saved without them. */
  readonly metric?: string;
  readonly subject?: string | null;
  /** The value of the metric, in base units. Null when it is unknown or unbounded. */
  readonly value: number | null;
  /** Set when the value grows without end, as in `MetricValue`, and for a percentile whose request gets no answer. */
  readonly unbounded?: true;
  /** The limit that the expectation states, in base units. */
  readonly limit: number;
  /** The part of the scenario that is judged. Absent for the whole run. */
  readonly period?: Period;
  /** The worst window of an expectation with `in any`. Absent in a steady state, whose windows are all alike. */
  readonly window?: Period;
  readonly unit: BaseUnit;
  /** Accuracy of the value. Absent without a value. */
  readonly accuracy?: AccuracyGrade;
  /** The significant digits of a simulated `value` that its run supports. */
  readonly digits?: number;
  /** The types of the evidence that opens or qualifies the verdict. `reason` has its text. Later versions can add types. */
  readonly caveats?: readonly CaveatType[];
  /** Set when the solved value meets the limit, and another one within its possible error does not. `passed` is null then. */
  readonly uncertain?: true;
  /** Set when the solver has no verdict and a simulation can give one. */
  readonly needsSimulation?: true;
  /**
   * Set when a verdict of the solver could be wrong: the metric has a doubt or is rough, or the value is within its possible error
   * of the limit.
   */
  readonly provisional?: true;
  /** The engine that gave the value and the verdict. Absent in runs that were saved without it. */
  readonly engine?: RunResults['engine'];
  /** The solver's answer, when a simulation has replaced it. */
  readonly solved?: Pick<ExpectationResult, 'value' | 'unbounded' | 'accuracy' | 'passed'>;
  /** The 95% confidence interval of a simulated value in a verdict. */
  readonly ci?: readonly [number, number];
  /** Set when the limit lies within the confidence interval of a simulated value, so another seed can give another verdict. */
  readonly withinInterval?: true;
  /** Set when the run behind the value has simulated only some of the requests. */
  readonly shortcut?: Pick<ShortcutFacts, 'scale' | 'simulatedTime' | 'fluid'>;
  /** Set when a simulation that could decide the expectation needs more events than the budget of a verdict has. */
  readonly overBudget?: true;
  /** The `duration` in seconds that decides an expectation about recovery, when the run has ended too early for it. For an availability, it is that of the next run. */
  readonly decidingDuration?: number;
  /** For `availability` and `errors` in a scenario: the outages of its flows in the judged time. Absent without any. An extended run gives the whole of the last one. */
  readonly outage?: {
    /** Their total length, measured as for `recovery_time`. */
    readonly seconds: number;
    /** Set when the run ends during an outage. */
    readonly unfinished?: true;
  };
  /** The latency of the answered requests alone, when the verdict includes requests that timed out or failed. Null when too few were answered. */
  readonly answered?: number | null;
  /** Set when failed requests fail a percentile, or leave it open. */
  readonly failedRequests?: {
    /** The share of the requests that fail. */
    readonly share: number;
    /** The share that may fail: 0.01 for `p99`, or that of a written limit on errors. */
    readonly allowed: number;
  };
  /** The load that the value is for: the peak, the mean or the lowest rate of a `shape`, or a run that follows it. Absent without one. */
  readonly load?: 'peak' | 'mean' | 'lowest' | 'whole';
  /** The stated values that would change the metric and have no effect. `reason` has their texts. Absent when there is none. */
  readonly ignored?: readonly {
    readonly component: string;
    readonly property: string;
    /** `not_stated` is a missing value of an external service. */
    readonly cause: NoEffectCause | 'not_stated';
    /** Set for an option of a call. */
    readonly caller?: string;
  }[];
  /** For a verdict without a `cause`: the resources beyond their limits that fail it or leave it open. */
  readonly exceeds?: readonly ExceededResource[];
  /** Set when the `limit` is assumed, or else `values` behind the metric. `passed` is null then, and `reason` names them. */
  readonly assumed?: 'limit' | 'values';
  /** Set when a fault that could change the verdict is not simulated. `passed` is null then, and `value` is that without the fault. */
  readonly lacksFault?: true;
  /** The external services without a stated `availability`, when the expectation holds apart from their outages. `passed` is null then. */
  readonly holdsIfUp?: readonly string[];
  /** The values that the uncertainty of fitted values allows. */
  readonly fitRange?: FitRange;
  /** Set when the expectation holds only in a part of `fitRange`. `passed` is null then. */
  readonly dependsOnFit?: true;
  /** The fitted components behind the metric whose load is far beyond the measured one. Absent when there is none. */
  readonly beyondMeasured?: readonly string[];
  /** For a verdict that holds in a scenario: the largest overload in its time, with the mean demand divided by the capacity. */
  readonly overload?: {
    readonly component: string;
    /** The start of the overload, in seconds after the start of the run. */
    readonly from: number;
    /** The end of the overload, in seconds after the start of the run. */
    readonly until: number;
    readonly saturation: number;
  };
  /** The omitted facts that can turn the verdict, the likeliest first. They do not change `passed`. Absent or empty without any. */
  readonly conditions?: readonly Condition[];
  /** For a failure without a condition: up to three guesses that move its value, although no realistic value turns it. */
  readonly assumes?: readonly OmittedFact[];
  /** Set for a failure whose guesses were tested. Before that test, a failure without `conditions` may still rest on a guess. */
  readonly $areGuessesTested?: true;
  /** Set when a default changes the value. */
  readonly onDefaults?: true;
  /** The likely range of the value. The upper end is null for an overload. It does not change the verdict. */
  readonly likely?: FitRange;
  /** Set when the verdict turns within the ranges of the defaults. It lists up to three that turn it on their own, the nearest first. */
  readonly turnsWith?: readonly TurningPoint[];
  /**
   * The work that the value leaves out: the shares of `failed` and `unfinished` requests, and the numbers of `stuck`, `dropped` and
   * `unsent` messages. `deadLetters` is the part of `dropped` that a dead-letter queue has.
   */
  readonly excludes?: ExcludedWork;
  /**
   * For a verdict that holds only by an omission: its failing value with a typical `network`, `timeout`, `routing` or rate of
   * `failures`. `wait` and `peak` have that of another reading of the text. Null is unbounded. A verdict that late answers leave open
   * has `timeout` too.
   */
  readonly failsWith?: Readonly<Partial<Record<OmittedFactType, number | null>>>;
  /** Set for an `availability` that holds outside of scenarios, in a design whose machines never fail. */
  readonly faultless?: true;
  /** For `cost()`: the fixed cost of an export that the value lacks. */
  readonly exportAdds?: AddedCost;
  /** The main cause of a failure, as data. Absent when it is not known. */
  readonly cause?: VerdictCause;
  /** The sentence about the cause of a failure. */
  readonly why?: string;
  /** Line number, from 1 as in editors. */
  readonly line: number;
  readonly file: string;
  /** The text of the caveats, such as the reason why the verdict is open. */
  readonly reason: string | null;
  /** The part of `reason` from the caveat that decides the verdict. Absent when `reason` starts with it. */
  readonly mainReason?: string;
  /** The first clause of `mainReason`. */
  readonly $mainClause?: Wording;
}

/** A reference to a row of the capacity table. */
export interface ExceededResource {
  /** The id of the component. */
  readonly component: string;
  /** The `name` of the row. */
  readonly name: string;
  /** The schedule during whose run the demand arises. */
  readonly run?: string;
}

/** The verdict on an expectation, or on the recovery of a flow, in the trial of a fault. */
export interface TrialVerdict extends JudgedMark {
  readonly text: string;
  /** Null when unknown. */
  readonly holds: boolean | null;
  /** Set for the recovery of a flow, which the design does not state. */
  readonly flow?: string;
  /** For a verdict that holds: the work that a latency or a lag leaves out. */
  readonly excludes?: ExcludedWork;
}

export type ExcludedWork = Readonly<Partial<Record<'failed' | 'unfinished' | 'stuck' | 'dropped' | 'deadLetters' | 'unsent', number>>>;

export type OmittedFactType = 'network' | 'timeout' | 'wait' | 'peak' | 'routing' | 'failures';

export interface AddedCost {
  /** US dollars per month. */
  readonly usd: number;
  /** The names of the items that add the cost. */
  readonly items: readonly string[];
}

/** A speed or a size of a component that the design does not write. */
export interface DefaultValue {
  readonly component: string;
  /** Absent when all its operations have one time. */
  readonly operation?: string;
  /** Absent for `time`, whose value is its mean in seconds. */
  readonly property?: string;
  readonly unit?: BaseUnit;
  /** The default, in base units. */
  readonly value: number;
}

/** The verdict stays while the value is `under` or `over` a threshold. Only the nearest point of a verdict has one of these. */
export interface TurningPoint extends DefaultValue {
  readonly under?: number;
  readonly over?: number;
}

/** An expectation or a scenario that was not checked, because the environment leaves it out. */
export interface LeftOutResult extends Pick<ExpectationResult, 'text' | 'line' | 'file'> {
  readonly reason: string;
}

/** A strategy against the loss of a region, with its results for one recovery plan. */
export interface StrategyFigures {
  /** The id of the recovery plan. */
  readonly plan: string;
  /** The strategy: `backup_restore`, `pilot_light`, `warm_standby` or `active_active`. */
  readonly strategy: string;
  /** Measured when a run lost the primary region of the plan, otherwise planned. */
  readonly rpo: MetricValue;
  /** The recovery time in seconds. It is measured or planned, as `rpo` is. */
  readonly rto: MetricValue;
  /** Acknowledged writes that no replica had. Null without such a run. */
  readonly lostWrites: MetricValue;
  /** The lost writes of each store. Absent without such a run. */
  readonly stores?: readonly { readonly store: string; readonly lostWrites: MetricValue }[];
  /** Values that follow from the plan alone. With backups at intervals, the worst case. */
  readonly planned: { readonly rpo: MetricValue; readonly rto: MetricValue };
  /** Cost of the standby resources, in US dollars per month. */
  readonly cost: MetricValue;
}

/** A line of the bill. */
export interface Charge {
  readonly component: string;
  /** The billed item, in words. */
  readonly what: string;
  readonly quantity: number;
  /** The unit of the quantity, such as `GB-month`. */
  readonly unit: string;
  /** Price of one unit in US dollars. */
  readonly price: number;
  /** US dollars per month: quantity × price. */
  readonly amount: number;
  /** True for machines that are paid by the hour. Their cost is the same when they are idle. */
  readonly hired: boolean;
  /** Set for a charge by request whose quantity follows the number of machines, and not the load. */
  readonly followsSize?: true;
  /** The source of the price. */
  readonly source: string;
  /** The date of the price. */
  readonly date: string;
}

/** The value of an expectation with `in any`, in a run without a steady state. */
export interface WorstWindow {
  /** From `windowKeyOf`. */
  readonly key: string;
  /** The name of the metric. */
  readonly name: string;
  readonly metric: MetricValue;
  /** Absent without a value. */
  readonly at?: Period;
}
