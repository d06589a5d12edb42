// The place of a harm, and the questions that all repairs ask about it.
import type { RecordProtection } from '../../../analysis/compile/index.js';
import { listed } from '../../../base/index.js';
import { callGraph, callsByCallee, callsIn } from '../../../catalogue/contracts/call-graph.js';
import { callPathTo, type CallRow } from '../../../catalogue/contracts/call-table.js';
import { deploymentOf } from '../../../catalogue/contracts/deployment/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { changesOf, writtenText } from '../../../model/assignments.js';
import { isOpenToFixes, isBefore, isKind, property, type Architecture, type CallStep, type Flow } from '../../../model/index.js';
import {
  distinctWrittenCalls,
  SERVICE_CHANGES,
  editTitleOf,
  type FixLever,
  type CandidateEdit,
  type PropertyTexts,
} from './candidate-edit.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';

export interface FixContext {
  readonly architecture: Architecture;
  /** The solved design without faults. */
  readonly results: RunResults;
  /** The same design as the rules see it. */
  readonly context: RuleContext;
  /** The text of the main file. */
  readonly text: string;
  /** The component at which requests fail or wait. */
  readonly component: string;
  /** The dependency, the cache or the users that the harm comes from. Otherwise the component. */
  readonly source: string;
  /** Further dependencies whose faults spread through the component. */
  readonly otherSources?: readonly string[] | undefined;
  /** The flows that a surge or a run raises. */
  readonly heavy?: readonly Flow[];
  /** The largest factor of those surges. */
  readonly surge?: number | undefined;
  /** The harmed flows. */
  readonly flows: readonly Flow[];
  /** The components and regions that the faults hit. */
  readonly faulty: readonly string[];
  /** The queues whose failed messages a failing expectation counts. */
  readonly counted?: readonly string[];
  /** Seconds in which nearly all requests must be answered. */
  readonly deadline?: number | undefined;
  /** Bytes that are free on the disk of the component. */
  readonly freeBytes?: number;
  /** For wrong data, the possible protections of each place that causes it. */
  readonly unprotected?: readonly (readonly RecordProtection[])[];
}

export function choiceLevers(component: string, name: string, options: readonly CandidateEdit[]): FixLever[] {
  return [{ component, key: `${component}.${name}`, type: 'choices', options }];
}

/** No option when the kind lacks a property, or the component has the values. A name can have a field: `scaling.min`. */
export function editsOnComponent(
  { architecture }: Pick<FixContext, 'architecture'>,
  id: string,
  values: PropertyTexts,
  condition?: string,
): CandidateEdit[] {
  const component = componentAt(architecture, id);
  if (!component) return [];
  const declared = architecture.catalogue.kinds.find(({ name }) => name === component.kind)?.properties ?? [];
  const assignments = Object.entries(values).map(([name, text]) => {
    const [own = name, field] = name.split('.');
    return { component, property: own, field, text };
  });
  const changes = changesOf(assignments);
  const applies = assignments.every(
    (each) => isOpenToFixes(component, each.property) && declared.some(({ name }) => name === each.property),
  );
  const isNew = changes.some(
    (each) => each.change === 'set' && (writtenText(component, each.property) ?? property(component, each.property)) !== each.value,
  );
  return applies && isNew ? [{ title: editTitleOf(values, id), changes, condition }] : [];
}

export function settingLevers(site: FixContext, id: string, values: PropertyTexts, condition?: string): FixLever[] {
  return choiceLevers(id, Object.keys(values).join(), editsOnComponent(site, id, values, condition));
}

/** Several edits as one. */
export function joinedEdit(options: readonly CandidateEdit[]): CandidateEdit {
  const conditions = [...new Set(options.flatMap(({ condition }) => condition ?? []))];
  const serviceChange = SERVICE_CHANGES.findLast((change) => options.some((each) => each.serviceChange === change));
  const tradeOffs = options.flatMap((each) => each.tradeOffs ?? []);
  return {
    title: options.map(({ title }, at) => (at === 0 ? title : title.charAt(0).toLowerCase() + title.slice(1))).join(', and '),
    steps: options.flatMap(({ title, steps }) => steps ?? title),
    changes: options.flatMap(({ changes }) => changes),
    condition: conditions.length > 0 ? listed(conditions) : undefined,
    ...(serviceChange && { serviceChange }),
    ...(tradeOffs.length > 0 && { tradeOffs }),
  };
}

export function callRowsTo(id: string, { architecture }: Pick<FixContext, 'architecture'>): readonly CallRow[] {
  return callsByCallee(architecture).get(id) ?? [];
}

/** The calls that wait for a component, directly or through others. */
export function callsWaitingFor(id: string, site: Pick<FixContext, 'architecture'>): CallStep[] {
  const calls = callRowsTo(id, site).flatMap((row) => {
    const path = callPathTo(row, 'parent').map(({ call }) => call);
    return path.slice(path.findLastIndex(({ mode }) => mode !== 'sync') + 1);
  });
  return [...new Set(calls)].sort(
    (a, b) => Number(isBefore(b.source.start, a.source.start)) - Number(isBefore(a.source.start, b.source.start)),
  );
}

export function callersWaitingFor(id: string, site: Pick<FixContext, 'architecture'>): string[] {
  return [...new Set(callsWaitingFor(id, site).map(({ from }) => from))];
}

/** The synchronous calls of the harmed flows that the main file can change. */
export function editableSyncCalls({ architecture, flows }: FixContext): CallStep[] {
  return distinctWrittenCalls(flows.flatMap(callsIn)).filter(
    ({ mode, from, source }) => mode === 'sync' && source.file === architecture.file && componentAt(architecture, from)?.parent === null,
  );
}

export function hasKind(id: string, { architecture }: Pick<FixContext, 'architecture'>, ...kinds: string[]): boolean {
  const component = componentAt(architecture, id);
  return component !== null && kinds.some((kind) => isKind(component, kind));
}

/** True for a component whose own code makes its calls. A web server has code when it does more than serve files and pass requests on. */
export function hasApplicationCode(id: string, site: Pick<FixContext, 'architecture'>): boolean {
  if (!hasKind(id, site, 'web_server')) return hasKind(id, site, 'app_server', 'function');
  const workload = componentAt(site.architecture, id)?.properties.workload ?? 'static_file';
  const needsCode = (callee: string): boolean =>
    hasKind(callee, site, 'data_store', 'cache', 'message_queue', 'external_service') && !hasKind(callee, site, 'object_storage');
  return workload !== 'static_file' || callGraph(site.architecture).callees(id).some(needsCode);
}

export function solvedMetricOrZero({ results }: FixContext, id: string, metric: string): number {
  return results.components[id]?.metrics[metric]?.value ?? 0;
}

export function replicasOf({ architecture }: FixContext, id: string): number {
  const component = componentAt(architecture, id);
  return component ? Math.max(1, deploymentOf(architecture, component).members) : 1;
}
