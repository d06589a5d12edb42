import {
  ownName,
  type Architecture,
  type CallStep,
  type Change,
  type Component,
  type Finding,
  type Fix,
  type ResourceReference,
  type Severity,
  type Span,
  type Wording,
} from '../../model/index.js';
import type { StationDemand, VisitRates } from '../../queueing/network/index.js';
import type { ComponentView } from './behaviour.js';
import type { ResourceUse, TimedResourceUse } from './capacity/resource-use.js';
import type { CompiledDesign } from './compiled-design.js';
import type { KindName } from './generated/kinds.js';
import { saturationOf, type Resource } from './metrics/resource.js';
import type { RunResults } from './metrics/results.js';
import type { SizeText } from './reserve.js';
import { sourcesOfStandard, type RuleSource } from './rule-sources.js';
import type { FlowShare } from './metrics/batch-transfer.js';
import type { CallRates, CallRow } from './call-table.js';
import type { RuleCode } from './rule-code.js';
import type { RuleSubject } from './rule-subject.js';

/** A protection that a provider or an export can add by itself. Versions and snapshots count as a `backup`. */
export type ImpliedProtection = 'tls' | 'at_rest' | 'backup' | 'failover' | 'health_check';

/** A design rule: its code, subject, severity, texts, sources and check. */
export type Rule = RuleSubject & RuleFields;

interface RuleFields {
  readonly code: RuleCode;
  readonly severity: Severity;
  /**
   * True for advice that can wait until production, such as a missing safeguard. False when the design contradicts itself, cannot carry its
   * load or has misleading metrics.
   */
  readonly reminder: boolean;
  /** A short statement of the fault: "Cached values never expire". */
  readonly title: string;
  /** The reason and the remedy, in Markdown. */
  readonly doc: string;
  /** The kind that the rule checks, or null for a rule about the whole architecture. */
  readonly on: KindName | null;
  readonly fixable: boolean;
  /**
   * True when the first fix can be applied without a review: it neither chooses a value, a number of machines or the behaviour of code, nor
   * adds cost.
   */
  readonly safe: boolean;
  /** The items of published lists that the rule follows, separated by `; `: "OWASP Top 10:2025 A04 (Cryptographic Failures)". */
  readonly standard: string | null;
  /** The items of `standard` first, then other sources. Every rule has at least one. */
  readonly sources: readonly RuleSource[];
  /** True for rules that need solver results or the compiled network. They run after all others. */
  readonly solved: boolean;
  /** The protection whose absence the rule reports. Its first fix writes it. */
  readonly asksFor?: ImpliedProtection;
  /** True for a rule that reads the title of its component, unless that is a region. An editor runs no other rule after an edit of it. */
  readonly readsTitle?: true;
  readonly check: (subject: ComponentView<KindName> | null, context: RuleContext, found: ReportFinding) => void;
}

export interface RuleContext {
  readonly architecture: Architecture;
  /** The solver results; null when the design cannot be solved. */
  readonly results: RunResults | null;
  /** The queueing network of the design. */
  readonly compiled: CompiledDesign;
  /** The load of every primitive at the `demanded` rates of the calls. */
  demanded(): VisitRates;
  callRates(): CallRates;
  /** The share of a resource that the flows and the other runs take from a job or a backup. */
  readonly flowShare: FlowShare;
  /** The demanded load while a store is empty, by station, for the stations of all flows that read the store. */
  demandedWithout(store: number): ReadonlyMap<number, StationDemand>;
  /** The most items that the engine of a store accepts in one call. */
  readonly largestBatch: (store: Component, call: CallStep) => number;
  /** The context of the design with other options on its calls. It keeps the `results` of this one, and solves nothing. */
  readonly edited: (architecture: Architecture) => RuleContext;
  /** The resources of a component under the load that it must be sized for, with the capacity that autoscaling can reach. */
  needs(id: string): readonly Resource[];
  /** The entries of the sources of resources, each at the time that fills it most. An excess in normal operation keeps that time. */
  resourceUses(): readonly TimedResourceUse[];
  /** All entries of a component in the list of resources, in normal operation. */
  usesOf(id: string): readonly ResourceUse[];
  /** The same at the peak load. */
  peakUsesOf(id: string): readonly ResourceUse[];
  /** The solved hit ratio of a store; 0 when it is not known. */
  hitRatio(store: number): number;
  /** Components that call this one in a flow or by a connection, and its own callees. */
  readonly callers: (id: string) => readonly Component[];
  readonly callees: (id: string) => readonly Component[];
  /** The calls of a component, in the order of the text. */
  readonly callsOf: (id: string) => readonly CallRow[];
  readonly component: (id: string) => Component | null;
}

/** The place of a finding: the name of a component, one of its properties (or the name, when the text does not set the property), or a span. */
export type FindingPlace = Component | { readonly component: Component; readonly property: string } | Span;

/**
 * Reports a finding. A message that says which text to write is `advised(problem, advice)`. Fixes (best first) and related places follow
 * the message in any order.
 */
export type ReportFinding = (
  where: FindingPlace,
  message: Wording,
  ...more: (Fix | RelatedPlace | ResourceMark | ExcessMark | UnprovenMark | DefaultsMark | Urgent | Uncertain)[]
) => void;

export type ResourceMark = Required<Pick<Finding, 'resource'>>;

/** Names the resource whose excess a finding reports, so that an answer prints the finding below its row of the capacity table. */
export function aboutResource({ component, name, type }: ResourceReference, scenario?: string): ResourceMark {
  return {
    resource: {
      component,
      ...(name === undefined ? type !== undefined && { type } : { name }),
      ...(scenario !== undefined && { scenario }),
    },
  };
}

/** The comparison behind a finding. The finding names its guesses, and is a note when a realistic time or data size would fit. */
export interface ExcessMark {
  /** A function, because the searches need no guesses and must not pay for the list of resources. */
  readonly excess: () => ResourceUse | undefined;
}

/** Makes a finding a note and a reminder: it is a fault only under a condition that the design does not state. */
export const UNPROVEN = { isUnproven: true } as const;
export type UnprovenMark = typeof UNPROVEN;

/** Makes an error a warning: a guess or a simulation may still end it. */
export const UNCERTAIN = { isUncertain: true } as const;
type Uncertain = typeof UNCERTAIN;

export interface DefaultsMark {
  readonly restsOn: Component;
  readonly properties: readonly string[];
}

/** Marks a finding that another value of one of these properties would remove. It is a note that names those that the design omits. */
export function restingOn(component: Component, ...properties: string[]): DefaultsMark {
  return { restsOn: component, properties };
}

/** Takes a finding out of the reminders: the numbers of the design show its harm. */
export const URGENT = { isUrgent: true } as const;
type Urgent = typeof URGENT;

export interface RelatedPlace {
  readonly related: FindingPlace;
  readonly message: string;
}

/** Returns a metric of a component in the steady state, or null when it is not known. The rule must be `solved`. */
export function solvedMetric({ id }: { readonly id: string }, name: string, { results }: Pick<RuleContext, 'results'>): number | null {
  return results?.components[id]?.metrics[name]?.value ?? null;
}

/** Returns the demand on the first resource of a type, divided by its capacity. It is 0 without such a resource. The rule must be `solved`. */
export function neededShare({ id }: { readonly id: string }, type: Resource['type'], context: RuleContext): number {
  const need = context.needs(id).find((each) => each.type === type);
  return need ? saturationOf(need) : 0;
}

/** Marks a fix that writes an `assumed` value, which a person has yet to replace. */
export function placeholderFix(fix: Fix): Fix {
  return { ...fix, interactive: true };
}

/** Another place that belongs to a finding. */
export function relatedPlace(related: FindingPlace, message: string): RelatedPlace {
  return { related, message };
}

/** A property of a component, as the place of a finding. */
export function atProperty(view: { readonly component: Component }, property: string): FindingPlace {
  return { component: view.component, property };
}

type RuleOptions = RuleSubject & DeclaredFields;

interface DeclaredFields {
  readonly severity: Severity;
  readonly title: string;
  readonly doc: string;
  readonly reminder?: boolean;
  readonly fixable?: boolean;
  /** Default: the value of `fixable`. */
  readonly safe?: boolean;
  readonly standard?: string;
  /** Optional when `standard` is set. */
  readonly sources?: readonly RuleSource[];
  readonly solved?: boolean;
  readonly asksFor?: ImpliedProtection;
  readonly readsTitle?: true;
}

function declaredRule(code: RuleCode, on: KindName | null, options: RuleOptions, check: Rule['check']): Rule {
  const { reminder = false, fixable = false, safe = fixable, standard = null, sources = [], solved = false } = options;
  const allSources = [...(standard === null ? [] : sourcesOfStandard(standard)), ...sources];
  return { ...options, code, on, reminder, fixable, safe, standard, sources: allSources, solved, check };
}

/** Declares a rule about components of one kind (and of kinds that extend it). */
export function rule<K extends KindName>(
  code: RuleCode,
  options: RuleOptions & { readonly on: K },
  check: (subject: ComponentView<K>, found: ReportFinding, context: RuleContext) => void,
): Rule {
  return declaredRule(code, options.on, options, (subject, context, found) => {
    if (subject) check(subject as unknown as ComponentView<K>, found, context);
  });
}

/** Declares a rule over the whole architecture. */
export function designRule(code: RuleCode, options: RuleOptions, check: (found: ReportFinding, context: RuleContext) => void): Rule {
  return declaredRule(code, null, options, (_, context, found) => {
    check(found, context);
  });
}

/** The properties that buy machines, space or throughput. */
type SizeProperty =
  | ('replicas' | 'nodes' | 'shards' | 'partitions' | 'scale' | 'scaling' | 'acu' | 'provisioned')
  | ('storage' | 'disk_size' | 'memory' | 'capacity')
  | ('iops' | 'bandwidth' | 'network' | 'disk_bandwidth' | 'read_capacity' | 'write_capacity');

/** A property that may be a size takes its value from reserve.ts. One machine, a pair and a majority depend on no load. */
type ValueOf<P extends string> = [Extract<SizeProperty, P>] extends [never] ? string : SizeText | '1' | '2' | '3';

/** One change of a fix that has several, or a title of its own. */
export function propertyChange<P extends string>(component: string, property: P, value: ValueOf<P>): Change {
  return { change: 'set', component, property, value };
}

/** A fix that writes a property: "Add `ttl: 5m`", or "Set" when the text has the property. */
export function setProperty<P extends string>(component: Component, property: P, value: ValueOf<P>): Fix {
  return setAnyProperty(component, property, value);
}

/** `setProperty` for the sizer, and for a value that has no reserve, such as a limit of the product. The linter lists its callers. */
export function setAnyProperty(component: Component, property: string, value: string): Fix {
  const verb = component.written.some((written) => written.name === property) ? 'Set' : 'Add';
  return {
    title: `${verb} \`${property}: ${value}\``,
    changes: [{ change: 'set', component: component.id, property, value }],
  };
}

export function removeProperty(component: Component, property: string): Fix {
  return {
    title: `Remove \`${ownName(component, property)}\``,
    changes: [{ change: 'remove', component: component.id, property }],
  };
}

export function titledFix(title: string, ...changes: Change[]): Fix {
  return { title, changes };
}

/** A fix whose title names the components that it changes. */
export function placedFix(title: string, ...changes: Change[]): Fix {
  return { title, changes, namesPlace: true };
}
