// The fixed list of trials: the permanent losses, and the faults that end.
import { compiledOf, processCallsOf } from '../../../analysis/compile/index.js';
import { networkEffectsOfFault, singleFaults } from '../../../analysis/measure/index.js';
import { callGraph, callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { callPathTo, callRowsOf } from '../../../catalogue/contracts/call-table.js';
import { withHostIds } from '../../../catalogue/contracts/deployment/guests.js';
import { deploymentOf } from '../../../catalogue/contracts/deployment/index.js';
import { dependentShareOf } from '../../../catalogue/contracts/required-calls.js';
import { componentAt, componentsOf, viewAt, viewsOf } from '../../../catalogue/contracts/view.js';
import { guestRoleOf, isKind, type Architecture, type CallStep, type Component, type FaultEvent } from '../../../model/index.js';
import type { FaultRow, TrialType } from '../table/fault-table.js';
import { fillingSeconds } from './bounded-queues.js';
import { furtherTriggersOf } from './further-triggers.js';
import { rebuildOf } from './read-replicas.js';
import { surgesOf } from './surges.js';
import { FAULT_SECONDS, faultOf, outlasting, triggerOf, type Design, type Trigger } from './triggers.js';
import { isLinkedFlow, legitimateFlows } from '../../../analysis/probe/index.js';
import type { ReportExtent } from './extent.js';

/** A permanent loss. That of an external service, or of a region without a standby, has no row. */
export interface ListedLoss {
  readonly event: FaultEvent;
  readonly row?: Pick<FaultRow, 'id' | 'type' | 'subject'>;
}

/** The kinds that only pass requests on. Their hang is that of the components behind them. */
const FORWARDERS = ['dns', 'cdn', 'waf', 'load_balancer'];

function rowOf(type: TrialType, subject: string, ...parts: readonly (string | number)[]): NonNullable<ListedLoss['row']> {
  return { id: [type, subject, ...parts].join('/'), type, subject };
}

export function listedLossesOf(architecture: Architecture, extent: ReportExtent): ListedLoss[] {
  const faults = singleFaults(architecture);
  const regions = faults.filter(({ target }) => target.part === null && viewAt(architecture, target.component, 'region'));
  const hasStandby = (id: string): boolean =>
    regions.length > 1 || viewsOf(architecture, 'disaster_recovery').some(({ primary }) => primary === id);
  const losses = faults.map((event, index): ListedLoss => {
    const { component, part } = event.target;
    if (regions.includes(event)) return { event, ...(hasStandby(component) && { row: rowOf('region', component) }) };
    if (part === 'zone') return { event, row: rowOf('zone', component, event.target.index ?? 1) };
    if (viewAt(architecture, component, 'external_service')) return { event };
    const isSecondRole = faults[index - 1]?.target.component === component;
    return { event, row: rowOf('machine', component, ...(isSecondRole ? [part ?? ''] : [])) };
  });
  return extent === 'whole' ? losses : losses.filter(({ row }) => row);
}

/** The faults that end, in the order of the table. */
export function triggersOf(design: Design, extent: ReportExtent = 'whole'): Trigger[] {
  const { architecture } = design;
  const used = withHostIds([...callsByCallee(architecture).keys(), ...processCallsOf(architecture).map(({ to }) => to)], architecture);
  // The faults of a queue with `runs_in` are those of its host.
  const parts = architecture.components.filter((each) => used.has(each.id) && !isKind(each, 'source') && guestRoleOf(each) !== 'topic');
  const applies = ({ events }: Trigger): boolean =>
    events.every((each) => each.fault === 'fill' || networkEffectsOfFault(each, compiledOf(architecture)).length > 0);
  return [
    ...parts.flatMap((each) => hangOf(each, design)).filter(applies),
    ...surgesOf(design),
    ...[
      ...parts.map((each) => ({ ...triggerOf('routine', faultOf('flush', each, null)), row: rowOf('flush', each.id) })),
      ...parts.flatMap((each) => restartsOf(each, architecture)),
      ...parts.flatMap((each) => earlyEndOf(each, architecture)),
      ...parts.flatMap((each) => rebuildsOf(each, design)),
      ...outagesInRunsOf(architecture),
      ...(extent === 'whole' ? furtherTriggersOf(design, parts) : []),
    ].filter(applies),
  ];
}

/** The list for a comparison. The loss of an only machine shows no weakness, so it is left out. */
export function comparedTriggersOf(design: Design): Trigger[] {
  const { architecture } = design;
  const losses = listedLossesOf(architecture, 'summary').filter(({ event }) => isRedundantLoss(event, architecture));
  return [...triggersOf(design), ...losses.map(triggerOfLoss)];
}

export function triggerOfLoss({ event, row }: ListedLoss): Trigger {
  return { ...triggerOf('machine', event), ...(row && { row }) };
}

/** True for the loss of a zone or a region, or of a machine beside others. */
export function isRedundantLoss({ target }: FaultEvent, architecture: Architecture): boolean {
  const component = componentAt(architecture, target.component);
  return component !== null && (isKind(component, 'region') || deploymentOf(architecture, component).members > 1);
}

/** The calls with retries that lead to a component. */
export function retriedCallsTo(id: string, { flows }: Architecture): CallStep[] {
  return flows
    .flatMap(callRowsOf)
    .flatMap((row) => (row.call.to === id ? callPathTo(row).map(({ call }) => call) : []))
    .filter(({ options }) => (options.retries ?? 0) > 0);
}

/** A consumer hangs until its queue is full, if that queue has a limit. */
function hangOf(component: Component, { architecture, results }: Design): Trigger[] {
  const { id } = component;
  if (!isDependency(component, architecture)) return [];
  const seconds = Math.max(FAULT_SECONDS.usual, fillingSeconds(id, architecture, results));
  return [{ ...triggerOf('outage', faultOf('pause', component, seconds)), row: rowOf('hang', id) }];
}

/** False for the entry of all linked flows, whose hang only stops them. Retries or crashes can make that outage last. */
function isDependency(component: Component, architecture: Architecture): boolean {
  const forwards = (each: Component | null): boolean => each !== null && FORWARDERS.some((kind) => isKind(each, kind));
  const calls = (callsByCallee(architecture).get(component.id) ?? []).map(({ call }) => call);
  if (forwards(component)) return calls.every(({ then }) => then.length === 0);
  const isEntry =
    calls.length > 0 &&
    calls.every(({ from }) => viewAt(architecture, from, 'users') !== null || forwards(componentAt(architecture, from))) &&
    legitimateFlows(architecture).every(
      (flow) => dependentShareOf(flow, component.id) === 1 || !isLinkedFlow(flow.name, component.id, architecture),
    );
  const canCrash = Boolean(compiledOf(architecture).network.processes?.length);
  return !isEntry || retriedCallsTo(component.id, architecture).length > 0 || canCrash;
}

/** The dependency stays down for a minute beyond the start-up. */
function restartsOf(component: Component, architecture: Architecture): Trigger[] {
  const { startup_calls: needed = [], startup = 0 } = viewAt(architecture, component.id, 'app_server') ?? {};
  return needed
    .flatMap((id) => componentAt(architecture, id) ?? [])
    .map((each) => ({
      ...triggerOf('shock', faultOf('fail', each, FAULT_SECONDS.usual + Math.ceil(startup)), faultOf('restart', component, null)),
      row: rowOf('restart', component.id, each.id),
    }));
}

/** A process whose memory fills early in a hang can be back at its end, so the callees of such a process also hang for half the time. */
function earlyEndOf(component: Component, architecture: Architecture): Trigger[] {
  const callers = callGraph(architecture).callers(component.id);
  const canFill = callers.some((id) => viewAt(architecture, id, 'app_server')?.memory_per_request !== undefined);
  return canFill ? [triggerOf('outage', faultOf('pause', component, FAULT_SECONDS.usual / 2))] : [];
}

/** The read replicas of a database are rebuilt after a promotion, and its primary has all reads meanwhile. */
function rebuildsOf({ id }: Component, design: Design): Trigger[] {
  const [first, ...others] = rebuildOf(id, design.architecture).map((each) => outlasting(each, design));
  return first ? [triggerOf('machine', first, ...others)] : [];
}

/** A schedule queues all its messages at once. A provider that refuses calls meanwhile uses up their deliveries, which a hang does not. */
function outagesInRunsOf(architecture: Architecture): Trigger[] {
  return componentsOf(architecture, 'schedule').flatMap((schedule) => {
    const rows = architecture.flows.filter(({ origin }) => origin === schedule.id).flatMap(callRowsOf);
    return componentsOf(architecture, 'external_service')
      .filter(({ id }) => rows.some(({ call, isAwaited }) => call.to === id && !isAwaited))
      .map((provider) => triggerOf('shock', faultOf('fail', provider, 2 * FAULT_SECONDS.usual), faultOf('run', schedule, null)));
  });
}
