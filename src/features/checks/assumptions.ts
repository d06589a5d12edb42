// Findings that rest on an assumption, and the list of the values to fill in.
import { capitalise } from '../../base/index.js';
import { ownName, type Architecture, type CallStep, type Component, type Finding, type Span } from '../../model/index.js';
import {
  assumptionsBehind,
  assumptionsOf,
  assumptionsText,
  limitAssumptionsOf,
  type DesignAssumption,
} from '../../analysis/measure/index.js';
import { callsByCallee, callsIn } from '../../catalogue/contracts/call-graph.js';
import { connectionsTo } from '../../catalogue/contracts/connection-pools.js';
import { relatedPlace, designRule, type Rule, type FindingPlace } from '../../catalogue/contracts/rule.js';
import { selector } from '../../catalogue/contracts/selector.js';
import { componentAt } from '../../catalogue/contracts/view.js';

/** The list has this many values of each property. */
const MOST_OF_EACH = 3;
const MOST_LISTED = 10;

export const openAssumptions: Rule = designRule(
  'assumption/open',
  {
    concern: 'annotation',
    restsOn: 'none',
    inSketch: 'hidden',
    severity: 'info',
    title: 'The design rests on assumptions',
    doc: 'The finding lists the assumed values that matter most: the load, the expectations, the service times and the calls. Write the real value in place of each, or delete the word `assumed` to confirm it. Then delete `defaults: assumed`, which accepts the remaining defaults.',
    sources: [{ text: 'The Arch language: assumptions', url: 'reference/language.md#assumptions' }],
  },
  (found, { architecture }) => {
    const all = assumptionsOf(architecture);
    const first = all.findLast(({ type, source }) => type === 'defaults' && source.file === architecture.file) ?? all[0];
    if (!first) return;
    const named = all.filter(({ type }) => type !== 'defaults');
    const listed = [...Map.groupBy(named, ({ type, property }) => property ?? type).values()].flatMap((own) => own.slice(0, MOST_OF_EACH));
    found(
      first.source,
      named.length > 0
        ? `Fill in or confirm ${assumptionsText(named)}`
        : 'Only defaults are still assumed: delete `defaults: assumed` to accept them',
      ...listed.slice(0, MOST_LISTED).map((each) => relatedPlace(each.source, capitalise(assumptionsText([each])))),
    );
  },
);

export function isListOfAssumptions({ code }: Pick<Finding, 'code'>): boolean {
  return code === openAssumptions.code;
}

/** The circumstances of a finding. `read` has the properties of its subject that the rule has read. */
export interface Circumstances {
  readonly rule: Rule;
  readonly where: FindingPlace;
  readonly subject: Component | undefined;
  readonly read: ReadonlySet<string>;
}

/** A finding that rests on an assumption is only a note, and names what to fill in. */
export function unlessAssumed(finding: Finding, circumstances: Circumstances, architecture: Architecture): Finding {
  const request = requestOf(finding, circumstances, architecture);
  if (request === null) return finding;
  const severity = finding.severity === 'hint' ? 'hint' : 'info';
  // A fix would state a value that only a person knows.
  const fixes = finding.fixes.map(({ title, changes, aroundPlace }) => ({
    title,
    changes,
    ...(aroundPlace && { aroundPlace }),
    interactive: true as const,
  }));
  const advised = finding.advised && { ...finding.advised, problem: `Assumed: ${finding.advised.problem}` };
  const message = `Assumed: ${finding.message}. ${request}`;
  return { ...finding, severity, fixes, assumed: finding.severity, message, ...(advised && { advised }) };
}

function requestOf(finding: Finding, { rule, where, subject, read }: Circumstances, architecture: Architecture): string | null {
  const basis = rule.restsOn ?? (rule.solved ? 'load' : 'text');
  if (basis === 'none') return null;
  const component = finding.component === undefined ? null : componentAt(architecture, finding.component);
  const isOpen = component?.assumesDefaults ?? architecture.assumedDefaults?.some(({ file }) => file === finding.source.file);
  if (isOpen && basis === 'calls') return 'Add the calls that the design lacks';
  const statement = statementsByLine(architecture)
    .get(lineOf(finding.source))
    ?.find(
      ({ source }) => source.start.character <= finding.source.start.character && finding.source.start.character < source.end.character,
    );
  if (isOpen && basis === 'options' && !statement?.statesOptions)
    return 'State its `timeout`, or confirm its options with `retries: 0` or a `backoff`';
  const assumptions = [
    ...(statement?.assumptions ?? []),
    ...(basis === 'load' ? assumptionsBehind(architecture, component?.id ?? statement?.subject ?? null) : []),
    ...(basis === 'load' ? [] : decisive(finding, where, architecture)),
    ...(basis === 'callers' ? (onlyAssumedCalls(architecture).get(component?.id ?? '') ?? []) : []),
    ...(basis === 'pools' && component ? assumedPools(component, architecture) : []),
    ...(subject?.written.filter(({ name, assumed }) => assumed && read.has(name)).map(({ name }) => valueOf(subject, name)) ?? []),
  ];
  const unique = new Map(assumptions.map((each) => [`${each.subject} ${each.property ?? ''}`, each]));
  return unique.size === 0 ? null : `Confirm ${assumptionsText([...unique.values()])}`;
}

/** The property that a finding points at, or else those that its first fix sets, when they are assumed. */
function decisive({ fixes: [fix] }: Finding, where: FindingPlace, architecture: Architecture): DesignAssumption[] {
  const places =
    'property' in where
      ? [{ component: where.component.id, property: where.property }]
      : (fix?.changes.filter((each) => each.change === 'set') ?? []);
  return places.flatMap(({ component: id, property }) => {
    const component = componentAt(architecture, id);
    const written = component?.written.findLast(({ name }) => name === property);
    return component && (written ? written.assumed : component.assumesDefaults) ? [valueOf(component, property)] : [];
  });
}

const POOL_SIZES: ReadonlySet<string> = new Set(['connection_pool', 'replicas', 'scaling']);

/** The assumed pools and replicas of the callers of a store, and the callers that are only assumed to call it. */
function assumedPools(store: Component, architecture: Architecture): DesignAssumption[] {
  const calls = Map.groupBy(
    callsByCallee(architecture)
      .get(store.id)
      ?.map(({ call }) => call) ?? [],
    ({ from }) => from,
  );
  return connectionsTo(store.id, architecture).flatMap(({ caller }) => {
    const own = calls.get(caller.id) ?? [];
    return [
      ...caller.written.filter(({ name, assumed }) => assumed && POOL_SIZES.has(name)).map(({ name }) => valueOf(caller, name)),
      ...(own.every(({ assumed }) => assumed) ? own.map(callOf) : []),
    ];
  });
}

function callOf({ from, to, source }: CallStep): DesignAssumption {
  return { type: 'call', subject: `${from} -> ${to}`, source };
}

function valueOf(component: Component, property: string): DesignAssumption {
  return { type: 'value', subject: component.id, property, alias: ownName(component, property), source: component.nameSource };
}

function lineOf({ file, start }: Span): string {
  return `${file} ${start.line}`;
}

/** The calls of each component that has only assumed ones. */
const onlyAssumedCalls = selector(({ flows }) => {
  const calls = Map.groupBy(
    flows.flatMap((flow) => callsIn(flow)),
    ({ to }) => to,
  );
  return new Map([...calls].filter(([, own]) => own.every(({ assumed }) => assumed)).map(([id, own]) => [id, own.map(callOf)]));
});

/** The calls and the expectations with their own assumptions, by their first line. */
const statementsByLine = selector(({ flows, expectations, scenarios }) => {
  const calls = flows.flatMap((flow) =>
    callsIn(flow).map(({ from, to, assumed, written = [], options: { retries, backoff }, source }) => {
      const subject = `${from} -> ${to}`;
      const options = written
        .filter((each) => each.assumed)
        .map(({ name }): DesignAssumption => ({ type: 'value', subject, property: name, source }));
      // Traces show neither of these, so their author has read the settings of the client.
      const statesOptions = retries === 0 || backoff !== undefined;
      return {
        subject: flow.name,
        source,
        statesOptions,
        assumptions: assumed ? [{ type: 'call' as const, subject, source }, ...options] : options,
      };
    }),
  );
  const limits = [...expectations, ...scenarios.flatMap((each) => each.expectations)].map((each) => ({
    subject: each.subject,
    source: each.source,
    statesOptions: false,
    assumptions: limitAssumptionsOf(each),
  }));
  const toLineEnd = ({ file, start, end }: Span): Span => ({
    file,
    start,
    end: end.line > start.line ? { ...start, character: Infinity } : end,
  });
  return Map.groupBy(
    [...calls, ...limits].map((each) => ({ ...each, source: toLineEnd(each.source) })),
    ({ source }) => lineOf(source),
  );
});
