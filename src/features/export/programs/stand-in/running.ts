// The calls and flows that run with stand-ins. The notes, the local processes, the load test and the calibration read this list.
import { callPathTo, callRowsOf, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { hasTrait } from '../../../../catalogue/contracts/traits.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { isKind, type Architecture, type Component } from '../../../../model/index.js';
import { isApplication } from '../software.js';
import { clientOf, isProxy } from './clients.js';

/** The abilities of a target beside those of its programs. */
export interface RunTarget {
  /** True for a queue whose consumers get its messages. */
  readonly delivers: (queue: Component) => boolean;
  /** True when the target itself makes a call that no program and no proxy makes. */
  readonly builds?: (caller: Component, callee: Component) => boolean;
}

export interface Running {
  /** The calls that their callers cannot make. */
  readonly unmade: readonly CallRow[];
  /** The flows whose requests reach no program. */
  readonly unserved: ReadonlySet<string>;
  /** The components that get a call, or to which a program has a connection. */
  readonly called: ReadonlySet<string>;
  /** The names, CDNs and WAFs in front of all programs. The load of one machine does not pass them. */
  readonly bypassed: ReadonlySet<string>;
}

function forwards(component: Component): boolean {
  return isProxy(component) || hasTrait(component, 'transparent');
}

function isMade(caller: Component, callee: Component, { delivers, builds }: RunTarget): boolean {
  if (isApplication(caller) || isKind(caller, 'cache')) return true;
  const isBuilt = builds?.(caller, callee) === true;
  if (isKind(caller, 'message_queue')) return delivers(caller) && (isApplication(callee) || isBuilt);
  return isBuilt || ((forwards(caller) || isKind(caller, 'source')) && (isApplication(callee) || forwards(callee)));
}

export function runningOf(architecture: Architecture, target: RunTarget): Running {
  const is = (id: string, test: (component: Component) => boolean): boolean => {
    const component = componentAt(architecture, id);
    return component !== null && test(component);
  };
  const rows = architecture.flows.flatMap(callRowsOf);
  const unmade = new Set(rows.filter(({ call }) => is(call.from, (caller) => is(call.to, (callee) => !isMade(caller, callee, target)))));
  const reached = new Set<CallRow>();
  for (const row of rows) if (!unmade.has(row) && (!row.parent || reached.has(row.parent))) reached.add(row);
  const served = new Set([...reached].flatMap(({ call, flow }) => (is(call.to, isApplication) ? flow : [])));
  const connections = architecture.connections.filter(({ from }) => is(from, isApplication));
  const edge = rows.filter(({ call }) => is(call.to, (callee) => hasTrait(callee, 'transparent')));
  const inner = new Set(edge.flatMap((row) => (callPathTo(row).some(({ call }) => is(call.from, isApplication)) ? row.call.to : [])));
  return {
    unmade: [...unmade],
    unserved: new Set(architecture.flows.flatMap((flow) => (served.has(flow) ? [] : flow.name))),
    called: new Set([...rows.flatMap((row) => (unmade.has(row) ? [] : row.call)), ...connections].map(({ to }) => to)),
    bypassed: new Set(edge.map(({ call }) => call.to).filter((id) => !inner.has(id))),
  };
}

/** The list for Compose and its local processes. */
export function runningLocally(architecture: Architecture): Running {
  return runningOf(architecture, { delivers: (queue) => clientOf(queue, architecture, 'containers') !== undefined });
}
