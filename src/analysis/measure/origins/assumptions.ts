// Lists the assumptions of a design: the values, calls and limits that its author has marked `assumed`, and the unstated properties of a
// file with `defaults: assumed`. The file finds those that can affect a component or a flow, ranks them, and names them in a sentence.
// Metrics and verdicts that rest on them are marked with that.
import { counted, memoiseByObject, shortList } from '../../../base/index.js';
import {
  isInherited,
  isKind,
  joinedClauses,
  subjectPath,
  type Architecture,
  type Component,
  type Expectation,
  type Flow,
  type Span,
  type WrittenProperty,
} from '../../../model/index.js';
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { connectedGroups } from '../../../catalogue/contracts/connected-groups.js';

export interface DesignAssumption {
  /** `defaults` stands for all unstated properties of a file. */
  readonly type: 'value' | 'call' | 'limit' | 'defaults';
  /** The component or the flow of a value, a call as `a -> b`, or the metric of a limit as `p99(order)`. */
  readonly subject: string;
  readonly property?: string;
  /** Its name in the file, when that is another spelling. */
  readonly alias?: string;
  readonly source: Span;
}

/** The kinds whose service time depends on their code, so that no default is near it. */
const APPLICATION_KINDS = ['app_server', 'web_server', 'worker', 'function'];
const LOAD_PROPERTIES: ReadonlySet<string | undefined> = new Set(['rate', 'count', 'every']);

/** The written properties of a subject that are marked `assumed`. */
const marksOf = (subject: string, written: readonly WrittenProperty[] = []): DesignAssumption[] =>
  written.flatMap(({ name, alias, assumed, source }) =>
    assumed ? [{ type: 'value', subject, property: name, ...(alias && { alias }), source }] : [],
  );

/** The assumptions of a component. A standby is a copy that a recovery plan derives, and its inherited values count for the original. */
const ofComponent = memoiseByObject((component: Component): readonly DesignAssumption[] => {
  const { id, written, nameSource, assumesDefaults } = component;
  const lacksTime =
    assumesDefaults && APPLICATION_KINDS.some((kind) => isKind(component, kind)) && !written.some(({ name }) => name === 'time');
  const all = [
    ...(lacksTime ? [{ type: 'value' as const, subject: id, property: 'time', source: nameSource }] : []),
    ...marksOf(id, written),
  ];
  return all.map((each) =>
    component.standby && isInherited(component, each.property ?? '') ? { ...each, subject: component.standby.of } : each,
  );
});

const ofFlow = memoiseByObject((flow: Flow): readonly DesignAssumption[] => [
  ...marksOf(flow.name, flow.written),
  ...callsIn(flow)
    .filter(({ isDerived, implied }) => !isDerived && !implied)
    .flatMap(({ from, to, assumed, written, source }) => [
      ...(assumed ? [{ type: 'call' as const, subject: `${from} -> ${to}`, source }] : []),
      ...marksOf(`${from} -> ${to}`, written),
    ]),
]);

/** True when the metrics of a design rest on an assumption. The limits of expectations change no metric. */
export const hasAssumptions = memoiseByObject(
  ({ assumedDefaults, components, flows }: Architecture): boolean =>
    assumedDefaults !== undefined ||
    components.some(({ written }) => written.some(({ assumed }) => assumed)) ||
    flows.some((flow) => ofFlow(flow).length > 0),
);

/** The limit of an expectation, if it is marked `assumed`. */
export function limitAssumptionsOf(expectation: Expectation): DesignAssumption[] {
  const { assumed, metric, source } = expectation;
  return assumed ? [{ type: 'limit', subject: `${metric}(${subjectPath(expectation) ?? ''})`, source }] : [];
}

/** The assumptions of a design, the most important first. */
export function assumptionsOf(architecture: Architecture): readonly DesignAssumption[] {
  const limits = [architecture, ...architecture.scenarios].flatMap(({ expectations }) => expectations.flatMap(limitAssumptionsOf));
  return ranked([...(hasAssumptions(architecture) ? groupsOf(architecture).all : []), ...limits]);
}

/**
 * The assumptions that can change the metrics of a component, a system or a flow, the most important first. Null stands for the whole
 * design. Load spreads along calls in both directions, so these are the assumptions of everything that is connected to the subject.
 * Prices count only for a metric that `isPriced`.
 */
export function assumptionsBehind(architecture: Architecture, subject: string | null, isPriced = false): readonly DesignAssumption[] {
  if (!hasAssumptions(architecture)) return [];
  const { all, bySubject } = groupsOf(architecture);
  const connected = bySubject.get(subject) ?? all;
  return isPriced ? connected : withoutPrices(connected);
}

const PRICE_PROPERTIES: ReadonlySet<string | undefined> = new Set([
  'cost',
  'price',
  'prices',
  'unit_prices',
  'subscription',
  'discount',
  'commitment',
]);

export function isAssumedPrice({ property }: DesignAssumption): boolean {
  return PRICE_PROPERTIES.has(property);
}

const withoutPrices = memoiseByObject((all: readonly DesignAssumption[]) => all.filter((each) => !isAssumedPrice(each)));

/** Ranks the load first, then limits, service times, calls and other values. Keeps the order within each of them. */
function ranked(assumptions: readonly DesignAssumption[]): DesignAssumption[] {
  const rank = ({ type, property }: DesignAssumption): number => {
    if (LOAD_PROPERTIES.has(property)) return property === 'every' ? 4 : 0;
    return property === 'time' ? 2 : { limit: 1, call: 3, value: 4, defaults: 5 }[type];
  };
  const unique = new Map(assumptions.map((each) => [`${each.subject} ${each.property ?? each.type}`, each]));
  return [...unique.values()].sort((a, b) => rank(a) - rank(b));
}

/** All assumptions of a design, and for each component and flow those of the part of the design that it is connected to. */
const groupsOf = memoiseByObject((architecture: Architecture) => {
  const { components, flows, assumedDefaults = [] } = architecture;
  // `rootOf` returns one id for all components that are connected with each other.
  const rootOf = connectedGroups(architecture);
  // The assumptions of a region count for all components.
  const regions = new Set(components.filter((each) => isKind(each, 'region')).map(({ id }) => id));
  const calls = flows.flatMap((flow) => callsIn(flow));
  const callsTo = Map.groupBy(calls, ({ to }) => to);
  const busiest = components.toSorted((a, b) => (callsTo.get(b.id)?.length ?? 0) - (callsTo.get(a.id)?.length ?? 0));
  const defaults = assumedDefaults.map((source): DesignAssumption => ({ type: 'defaults', subject: source.file, source }));
  const shared = components.filter(({ id }) => regions.has(id)).flatMap(ofComponent);
  const listOf = (own: readonly Component[], ownFlows: readonly Flow[]): DesignAssumption[] =>
    ranked([
      ...own.flatMap(ofComponent),
      ...ownFlows.flatMap(ofFlow),
      ...shared,
      ...(own.some(({ assumesDefaults }) => assumesDefaults) ? defaults : []),
    ]);
  const all = ranked([...listOf(busiest, flows), ...defaults]);
  const bySubject = new Map<string | null, readonly DesignAssumption[]>();
  const flowsByRoot = Map.groupBy(flows, ({ origin }) => rootOf(origin));
  for (const [root, own] of Map.groupBy(busiest, ({ id }) => rootOf(id))) {
    const ownFlows = flowsByRoot.get(root) ?? [];
    const list = regions.has(root) ? all : listOf(own, ownFlows);
    for (const name of [...own.map(({ id }) => id), ...ownFlows.map((flow) => flow.name)]) bySubject.set(name, list);
  }
  return { all, bySubject };
});

/** A few assumptions in words: "`rate` of clients; `time` of api, web and 3 more". */
export function assumptionsText(assumptions: readonly DesignAssumption[]): string {
  return joinedClauses(assumptionClauses(assumptions));
}

/** The same words, as one clause for each property. */
export const assumptionClauses = memoiseByObject((assumptions: readonly DesignAssumption[]): readonly string[] => {
  const named = assumptions.filter(({ type }) => type !== 'defaults');
  if (named.length === 0) return ['the defaults of `defaults: assumed`'];
  const groups = [...Map.groupBy(named, ({ type, property, alias }) => alias ?? property ?? type).values()];
  const rest = groups.slice(3).flat().length;
  return [...groups.slice(0, 3).map(groupText), ...(rest > 0 ? [counted(rest, 'other value')] : [])];
});

function groupText(group: readonly DesignAssumption[]): string {
  const subjects = shortList(
    group.map(({ subject }) => subject),
    2,
  );
  const { type, property, alias } = group[0] ?? {};
  if (property !== undefined) return `\`${alias ?? property}\` of ${subjects}`;
  const ending = group.length > 1 ? 's' : '';
  return type === 'call' ? `the call${ending} ${subjects}` : `the limit${ending} of ${subjects}`;
}
