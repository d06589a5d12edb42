import type { About } from './about.js';
import type { Catalogue } from './catalogue.js';
import type { Fitted } from './fitted.js';
import type { Hosting } from './hosting.js';
import type { Icon } from './images.js';
import type { Layout } from './pins.js';
import type { Span } from './source.js';
import type { Tag } from './tags.js';
import type { Fields, Value } from './value.js';
import type { Constant, Environment, LeftOut, ScenarioConstants, Variant } from './variant.js';

/**
 * The design as the language compiles it, and the input of everything else. Immutable and serialisable.
 * User-chosen names appear as values (arrays of objects with names), never as keys of ordinary objects.
 */
export interface Architecture {
  /** The design without the regions and the routes that a recovery adds. Only in a run that has them. */
  readonly beforeRebuild?: Architecture;
  readonly name: string;
  readonly title: string;
  readonly catalogue: Catalogue;
  /** In source order; a part of a composite comes after the composite. */
  readonly components: readonly Component[];
  /** In source order. Absent without systems. */
  readonly systems?: readonly System[];
  /** The boxes, which are only drawn. In source order. Absent without any. */
  readonly boxes?: readonly Box[];
  /** The arrows `..>` and `<..>`, which are only drawn. In source order. Absent without any. */
  readonly relations?: readonly Relation[];
  /** Connections outside of flows, in source order: structure only. */
  readonly connections: readonly Connection[];
  /** Never empty when the file has users and connections: without a flow, connections form the flow `default`. */
  readonly flows: readonly Flow[];
  readonly scenarios: readonly Scenario[];
  /** The expectations outside of scenarios. */
  readonly expectations: readonly Expectation[];
  readonly views: readonly View[];
  /** The tags for views, in source order, with those of the imports first. Absent without any. */
  readonly tags?: readonly Tag[];
  /** The views with `arranges`, which are not among the `views`. Absent without any. */
  readonly layouts?: readonly Layout[];
  /** The images that components show. Absent without any. */
  readonly icons?: readonly Icon[];
  readonly suppressions: readonly Suppression[];
  /** The comments `arch-question`. Absent without any. */
  readonly questions?: readonly OpenQuestion[];
  /** The URI of the compiled file. */
  readonly file: string;
  /** The name of the environment whose values the architecture has. Absent for the base design. */
  readonly environment?: string;
  /** The values that constants got from outside of the text. Absent without any. */
  readonly set?: NonNullable<Variant['set']>;
  /** All environments of the design, in source order. Absent when it has none. */
  readonly environments?: readonly Environment[];
  /** The scenarios and expectations that the environment leaves out. Absent without any. */
  readonly leftOut?: readonly LeftOut[];
  /** Absent when the design has none. */
  readonly constants?: readonly Constant[];
  /** The statements `defaults: assumed`. Absent without any. */
  readonly assumedDefaults?: readonly Span[];
}

export interface Component {
  /** Unique: the name, or the dotted path of a part (`us.web`). */
  readonly id: string;
  readonly name: string;
  readonly title: string | null;
  /** Absent without `description`, `technology` and `links`. */
  readonly about?: About;
  /** The `file` of one of the `icons`. */
  readonly icon?: string;
  /** The names of its tags, with those of its kinds. Absent without any. */
  readonly tagged?: readonly string[];
  /** Absent without the property `fitted`. */
  readonly fitted?: Fitted;
  readonly kind: string;
  /**
   * The kind and its ancestors, nearest first. A composite consists only of its parts, so it is not `placed` itself, whatever its kind
   * extends.
   */
  readonly lineage: readonly string[];
  /** The composite that contains this part. */
  readonly parent: string | null;
  /** The id of the place that it runs in (`in:`, or the container that it is nested in). */
  readonly container: string | null;
  /** Absent on the default provider, unless the region declares machine types. */
  readonly hosting?: Hosting;
  /** Written values and the kind's defaults; a property with neither is absent. No prototype. */
  readonly properties: Fields;
  /** The properties that the file sets, with their positions. */
  readonly written: readonly WrittenProperty[];
  /** The properties whose values come from a kind of the design instead of the standard library. Absent without any. */
  readonly setByKind?: readonly string[];
  /** Set when a service of a cloud decides its omitted facts (`services.ts`). `replaced` has the defaults of the kind that gave way to another engine. */
  readonly service?: {
    readonly replaced: Fields;
    /** Set for a relational database in a region with one zone, where a service has no standby. */
    readonly isInOneZone?: true;
    /** Set for a relational database that no export builds, so that no standby is added to its machines. */
    readonly isExisting?: true;
  };
  /** The component in `runs_in`, when a provider operates it. It decides whether its guest can lose a machine. */
  readonly managedHost?: Component;
  /** The names of standard properties to which a kind of the design has given another meaning (`redeclared.ts`). */
  readonly redeclared?: readonly string[];
  /** Set in a deployed design, for a database whose commits wait for a standby while its read replicas lag. */
  readonly hasLaggingReaders?: boolean;
  /** Set as deployed: the vCPUs of a task that has more than its program uses. Only its price depends on them. */
  readonly taskCores?: number;
  /** Set in a file with `defaults: assumed`: the properties that it does not set are not known. */
  readonly assumesDefaults?: true;
  /** Set for a component that a recovery plan derives. It has the positions of its original, except in its overrides. */
  readonly standby?: Standby;
  /** The full statement. */
  readonly source: Span;
  /** The name alone. A finding about the component points here. */
  readonly nameSource: Span;
}

export interface Standby {
  /** The id of the original in the primary region. */
  readonly of: string;
  /** The id of the recovery plan. */
  readonly plan: string;
  /** The share of the original's size that runs before a failover. It is 1 when an override states the size. */
  readonly share: number;
  /** The properties that it does not take from the original. */
  readonly overrides: readonly string[];
  /** Set for a component that `backup_restore` builds. It exists only in a run that loses the primary region. */
  readonly isRebuilt?: true;
}

/** A group of components. It is declared like a component and is not one: it has no behaviour and no resources. */
export interface System extends Component {
  /** The system that directly contains this one. */
  readonly system: string | null;
  /** The ids of its components, with those of the systems inside, in source order. Regions belong to no system. */
  readonly members: readonly string[];
  /** Its external services, with those of the systems inside. It pays for them, and they are not among its `members`. */
  readonly services: readonly string[];
  /** The components that name it with `system`. Their `written` lacks that property. */
  readonly joins: readonly { readonly component: string; readonly written: WrittenProperty }[];
}

export type BoxShape = 'plain' | 'person' | 'store' | 'queue';

/**
 * A module, a person, or a thing that is not modelled. It has neither `lineage` nor `properties`, so no function that takes a component
 * accepts it.
 */
export interface Box extends Omit<Component, 'lineage' | 'properties' | 'hosting' | 'setByKind' | 'redeclared'> {
  readonly shape: BoxShape;
  /** The system that directly contains it. It is not among the `members` of that system. */
  readonly system: string | null;
}

/** `from ..> to` or `from <..> to`: an arrow without load. It has no `mode`, so it is no `Connection`. Each end is the id of a component, a system or a box. */
export interface Relation {
  readonly from: string;
  readonly to: string;
  /** True for `<..>`. */
  readonly isTwoWay: boolean;
  readonly label?: string;
  /** Absent without `description` and `technology`. */
  readonly about?: About;
  /** The names of its tags. Absent without any. */
  readonly tagged?: readonly string[];
  /** The flow in whose braces it is written. An environment leaves it out with that flow. */
  readonly flow?: string;
  readonly written: readonly WrittenProperty[];
  /** From the arrow to the end of the options. */
  readonly source: Span;
}

export interface WrittenProperty {
  readonly name: string;
  /** The name in the file, when that is another spelling. `name` and `text` are then translated. */
  readonly alias?: string;
  /** The text of the value in the file, when `text` is its translation. */
  readonly aliasText?: string;
  /** The text of the value. */
  readonly text: string;
  /** The written fields, when the value is a record in braces. */
  readonly fields?: readonly string[];
  /** Present when the value contains a calculation or a constant. A literal has none. */
  readonly expression?: {
    /** The constants that the text names. */
    readonly constants: readonly string[];
    /** The text with results in place of the calculations and constants, rounded to a few digits. */
    readonly result: string;
  };
  /** Set for `name: assumed value`. `text` and `valueSource` are without that word. */
  readonly assumed?: true;
  /** The environment whose block has the value. Absent for a value of the base design. */
  readonly environment?: string;
  readonly source: Span;
  readonly valueSource: Span;
}

export interface Connection {
  readonly from: string;
  readonly to: string;
  readonly mode: CallMode;
  /** Set if it names the operation `write`, for the permissions of an export. */
  readonly isWrite?: true;
  readonly label?: string;
  /** The option of that name, for pictures. A call of a flow has it in its `options`. */
  readonly protocol?: string;
  readonly description?: string;
  /** The names of its tags. Absent without any. */
  readonly tagged?: readonly string[];
  readonly source: Span;
}

export type CallMode = 'sync' | 'async';

export interface Flow {
  readonly name: string;
  readonly title: string | null;
  readonly about?: About;
  /** The names of its tags. Absent without any. */
  readonly tagged?: readonly string[];
  /** The component that generates its load. */
  readonly origin: string;
  /** Share of the origin's requests that take this flow. Null when the flow sets none: such flows split the remaining requests evenly. */
  readonly share: number | null;
  readonly properties: Fields;
  /** The properties that the file sets, with their positions. A fix can replace them. */
  readonly written?: readonly WrittenProperty[];
  /** The steps that the origin takes for one request, in order. */
  readonly steps: readonly FlowStep[];
  readonly source: Span;
  readonly nameSource: Span;
}

export type FlowStep = CallStep | ParallelStep | ChanceStep | ChoiceStep | RepeatStep | TransactionStep;

/** `from -> to: operation`, with all the work of the callee before it answers. */
export interface CallStep {
  readonly step: 'call';
  /** The id of the caller. */
  readonly from: string;
  readonly to: string;
  readonly mode: CallMode;
  /** Set for an asynchronous call that is written with `->`, because its caller has only that mode. */
  readonly isWrittenSync?: true;
  /** An operation of the callee's kind. The call of an endpoint has the one that the endpoint states, or none. */
  readonly operation: string | null;
  /** The endpoint or named query of the callee. */
  readonly endpoint?: string;
  /** Set for a message to connected users. It has no handler. */
  readonly isPush?: true;
  /** Set for a call of a load balancer whose connections, outside of flows, lead to interchangeable servers. */
  readonly hasEqualTargets?: true;
  /** The purpose of the call, for readers. */
  readonly label?: string;
  /** The option of that name, which is not among the `options`. */
  readonly description?: string;
  /** The names of its tags. Absent without any. */
  readonly tagged?: readonly string[];
  /** Set for the calls of a line that begins with `assumed`. */
  readonly assumed?: true;
  /** Set for a call of a derived standby. It has the positions of the call in the primary region. */
  readonly isDerived?: true;
  /**
   * Set for a call without an arrow, which a property implies (`relations/`). A `named` one has the position of the property, and the others
   * that of the call that they repeat. The callee of an `assumed` one has no arrows, and makes the calls of the written callee.
   */
  readonly implied?: 'named' | 'repeated' | 'assumed';
  /** Set for the call of a proxy that answers requests itself, because the environment leaves out these callees. */
  readonly lostBackends?: readonly string[];
  /** Set in a deployed design, for a call that a CDN caches for each client of these users. */
  readonly cachedFor?: { readonly users: string; readonly clients: number };
  /** Set in a deployed design, for a public call of a CDN that the export does not cache. */
  readonly isUncached?: true;
  readonly options: CallOptions;
  /** The options that the file sets, with their positions. A fix can replace them. */
  readonly written?: readonly WrittenProperty[];
  /** Set when the call ends with braces that contain no option. */
  readonly hasEmptyOptions?: true;
  /** The callee's handler: the rest of the chain and later statements that start at the callee. */
  readonly then: readonly FlowStep[];
  /** Steps of the caller when the callee had no answer (`on miss`). */
  readonly onMiss: readonly FlowStep[] | null;
  /** Steps of the caller after the last try of the call failed (`on failure`). Empty when it only catches the failure (`optional`). */
  readonly onFailure: readonly FlowStep[] | null;
  readonly source: Span;
}

export interface ParallelStep {
  readonly step: 'parallel';
  readonly branches: readonly FlowStep[];
  readonly source: Span;
}

export interface ChanceStep {
  readonly step: 'chance';
  readonly probability: number;
  readonly steps: readonly FlowStep[];
  readonly source: Span;
}

/** Percentage blocks that `else` joins: a request takes at most one of them. */
export interface ChoiceStep {
  readonly step: 'choice';
  /** Only blocks of the type `chance`. Each probability is a share of all requests. */
  readonly steps: readonly FlowStep[];
  readonly source: Span;
}

export interface RepeatStep {
  readonly step: 'repeat';
  readonly times: number;
  readonly steps: readonly FlowStep[];
  readonly source: Span;
}

/** `transaction database { … }`: steps of a caller that holds one connection to a database from the first to the last. */
export interface TransactionStep {
  readonly step: 'transaction';
  readonly from: string;
  readonly database: string;
  readonly steps: readonly FlowStep[];
  readonly source: Span;
}

/** Durations in seconds, sizes in bytes. */
export interface CallOptions {
  readonly timeout?: number;
  readonly retries?: number;
  readonly backoff?: number;
  readonly hedge_after?: number;
  readonly optional?: boolean;
  readonly circuit_breaker?: Readonly<Record<'errors' | 'window' | 'open_for' | 'half_open', number> & { min_calls?: number }>;
  readonly concurrency_limit?: number;
  readonly retry_budget?: number;
  readonly batch?: number;
  readonly linger?: number;
  readonly item_time?: number;
  readonly await?: boolean;
  readonly priority?: 'critical' | 'high' | 'normal' | 'low';
  readonly delay?: number;
  readonly size?: number;
  readonly request?: number;
  readonly response?: number;
  readonly protocol?: string;
  readonly keep_alive?: boolean;
  readonly connections?: number;
  readonly forward_client?: boolean;
  readonly personal?: boolean;
  readonly fan_out?: number;
  /** A distribution. */
  readonly network?: Value;
  readonly errors?: number;
  /** Amounts by the name of their unit. No prototype. */
  readonly units?: Readonly<Record<string, number>>;
  /** The id of a dataset. */
  readonly record?: string;
  readonly insert?: boolean;
  readonly idempotency_key?: boolean;
  readonly read_from?: 'primary';
  /** A number is the duration of a lease. */
  readonly lock?: boolean | number | 'skip';
  readonly pending?: boolean;
  /** A number is the mean time for which the form is open. */
  readonly form?: boolean | number;
  /** True is compare-and-set. */
  readonly conditional?: boolean | 'newer' | 'fenced';
  readonly atomic?: boolean;
  /** The id of a data store. */
  readonly outbox?: string;
  /** The id of a program. */
  readonly signed_by?: string;
  readonly key_prefix?: string;
  readonly key_suffix?: string | readonly string[];
  readonly envelope?: boolean;
}

export interface Scenario {
  readonly name: string;
  readonly title: string | null;
  readonly about?: About;
  readonly properties: Fields;
  /** `load: shoppers * 2` is `[{ users: 'shoppers', factor: 2 }]`. */
  readonly load: readonly { readonly users: string; readonly factor: number }[];
  readonly events: readonly FaultEvent[];
  /** Absent without a statement such as `series = 900k`. `designInScenario` applies them. */
  readonly constants?: ScenarioConstants;
  /** Set in a trial: standby stores serve at once, and the wait for their recovery plan is calculated. */
  readonly skipsRecovery?: true;
  readonly expectations: readonly Expectation[];
  readonly source: Span;
  readonly nameSource: Span;
}

/** The name under which an expectation asks for the availability of a flow with typical failures. */
export const YEARLY_AVAILABILITY = 'yearly_availability';

/** The text of an expectation for a scenario, which covers no year. */
export function textInScenario({ text, metric, isYearly, window }: Expectation): string {
  if (isYearly) return metric + text.slice(YEARLY_AVAILABILITY.length);
  // `withoutWindow` keeps the written text.
  return window === undefined ? text.replace(/ in any \S+/, '') : text;
}

/** The `component` of the target of `restart everything`. */
export const EVERYTHING = '*';

/** The target of a fault, which can be one part of a component: `virginia.zone(1)`, `orders.primary`, `web.replica(2)`. */
export interface Target {
  /** The id of a component or a system. */
  readonly component: string;
  readonly part: string | null;
  readonly index: number | null;
}

export interface FaultEvent {
  /** Seconds after the scenario's start. */
  readonly at: number;
  /** Duration in seconds. Null lasts to the end. */
  readonly duration: number | null;
  /**
   * The name of the fault: `fail`, `slow`, `flush`, `partition`, …. `fail_share` and `throttle_share` hit a share of the calls: `fail 20%
   * of X`.
   */
  readonly fault: string;
  readonly target: Target;
  /** The other end of a `partition`, `delay` or `lose`, or of a fault that hits a share of the calls between two components. The consumer that a `poison` crashes. */
  readonly other: Target | null;
  /** The factor of `slow` and `surge`, the ratio of `lose`, the share of a `flush` (null for all), the seconds of `delay`, … in base units. */
  readonly amount: number | null;
  /**
   * The rate of `surge X to 500/s`, or the seconds of `slow X to 5s`. Such a surge also has its factor as `amount`. Such a slowdown has none,
   * because its factor depends on the calls.
   */
  readonly level?: number;
  /** The only flow that a `surge` changes. The target is its source. */
  readonly flow?: string;
  /** The defect of the version that `deploy` releases. `amount` is its factor on the service times, or its share of failed calls. */
  readonly flaw?: 'slower' | 'failing';
  readonly source: Span;
}

export type Comparison = '<' | '<=' | '>' | '>=' | '==';

/** A part of a run, in seconds after its start. Without `until` it lasts to the end. */
export interface Period {
  /** The start, in seconds after the start of the run. */
  readonly from: number;
  /** The end, in seconds after the start of the run. Null when the period lasts to the end of the run. */
  readonly until: number | null;
}

/** The end of a period in a run whose length is not written. A period that begins after the usual end lasts a minute. */
export function periodEnd({ from, until }: Period, usualEnd: number): number {
  return until ?? (from < usualEnd ? usualEnd : from + 60);
}

export interface Expectation {
  /** The text without `expect`, with results in place of calculations and constants: `p99(browse) < 250ms`. */
  readonly text: string;
  readonly metric: string;
  /** The id of a component or a system, or the name of a flow. Null stands for the entire architecture. */
  readonly subject: string | null;
  readonly subjectKind: 'component' | 'system' | 'flow' | 'architecture';
  /** Set when only the calls of a component with this name count. */
  readonly endpoint?: string;
  readonly comparison: Comparison;
  /** In base units. */
  readonly limit: number;
  /** Set when the limit is marked `assumed`. */
  readonly assumed?: true;
  /** Set for the expectation that a `quota` implies. It has no text in the file, and `source` is the name of the quota. */
  readonly isImplied?: true;
  /** Set for `yearly_availability`: `metric` is `availability`, and the verdict adds typical failures. */
  readonly isYearly?: true;
  /** The word in the text, when it does not apply to the subject and plainly means `metric`. */
  readonly writtenMetric?: string;
  /** The place of `writtenMetric`, or of the word `availability` outside of scenarios, which a fix replaces. */
  readonly nameSource?: Span;
  /** The part of its scenario that it covers. Absent for the whole run. */
  readonly period?: Period;
  /** The seconds after `in any`. The limit then applies to the worst window of this length. */
  readonly window?: number;
  /** For an upper limit on a percentile: the loosest limit on `errors` or `availability` with the same subject, period and window. */
  readonly $errorLimit?: ErrorLimit;
  readonly source: Span;
}

/** An upper limit on the share of failed requests. */
export type ErrorLimit = Pick<Expectation, 'comparison' | 'limit' | 'assumed'>;

export interface View {
  readonly name: string;
  readonly title: string | null;
  readonly properties: Fields;
  readonly source: Span;
}

/** `// arch-ignore CODE: reason`, on the line before the suppressed finding. */
export interface Suppression {
  readonly code: string;
  readonly reason: string;
  readonly source: Span;
  /** The position of the code in the comment. */
  readonly codeSource: Span;
  /** The text to delete with the suppression: the line when the comment is alone on it, otherwise the comment and the space before it. */
  readonly whole: Span;
  /**
   * Only in an environment. A comment before its block covers the whole `environment`, and one before an override that component. One of
   * the `base` design can be unused, because the environment changes the findings.
   */
  readonly scope?: 'base' | 'environment' | { readonly component: string };
}

/** Returns the value of a property, or undefined. Never reads from a prototype. */
export function property(component: Component, name: string): Value | undefined {
  return component.properties[name];
}

/** Returns true when the component is of the kind, or of a kind that extends it. */
export function isKind(component: Component, kind: string): boolean {
  return component.lineage.includes(kind);
}

export interface OpenQuestion {
  readonly text: string;
  /** The files to look at, relative to the file of the comment. */
  readonly files: readonly string[];
  readonly source: Span;
  /** The lines of the comment. */
  readonly whole: Span;
}
