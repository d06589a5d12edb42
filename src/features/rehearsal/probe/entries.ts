// The calls with which the flows of the load first reach a command of the user.
import { forwardingOf } from '../../../analysis/compile/index.js';
import { callPathTo, callRowsOf, meanRunsOfBlock, type CallRow } from '../../../catalogue/contracts/call-table.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../model/index.js';
import { flowRequestOf } from '../../export/programs/flow-request.js';
import type { HttpCall, LoadStep } from '../load/load.js';
import { idOfCall } from '../load/steps.js';
import type { RehearsalPlan, Role } from '../plan.js';
import { isFront } from '../setup/front/compiled-calls.js';

export interface CommandEntry {
  readonly flow: string;
  readonly row: CallRow;
  readonly component: string;
  /** The planned port of the command. */
  readonly port: number;
  /** The component that makes the request or delivers the message. Null when only proxies lie between the users and the command. */
  readonly standIn: string | null;
  /** The request of the flow, addressed to the command. */
  readonly request: HttpCall;
  /** The whole flow, as the users send it. */
  readonly step: LoadStep;
  /** True when a cache or another target of a proxy can answer in place of the command. */
  readonly hasOtherAnswers: boolean;
}

const FILLER_BYTES = 16;

/** Attackers are meant to get no answer, so their flows are left out. */
export function commandEntriesOf(architecture: Architecture, { roles, load }: Pick<RehearsalPlan, 'roles' | 'load'>): CommandEntry[] {
  const roleOf = (id: string): Role | undefined => roles.find(({ component }) => component === id);
  const isCommand = ({ call }: CallRow): boolean => roleOf(call.to)?.playedBy === 'command';
  const isForwarded = ({ call: { from } }: CallRow): boolean => {
    const caller = componentAt(architecture, from);
    return caller !== null && isFront(caller) && !['stand-in', 'command'].includes(roleOf(from)?.playedBy ?? '');
  };
  const sent = new Map(load.sources.flatMap(({ flows }) => flows.map(({ name, step }) => [name, step])));
  return architecture.flows.flatMap((flow) => {
    const step = sent.get(flow.name);
    if (!step || viewAt(architecture, flow.origin, 'users')?.malicious) return [];
    return callRowsOf(flow).flatMap((row): CommandEntry | [] => {
      const port = roleOf(row.call.to)?.port;
      const way = callPathTo(row, 'parent');
      if (port === undefined || way.find(isCommand) !== row || callPathTo(row).some(({ times }) => times === 0)) return [];
      const sender = way.findLast((each) => !isForwarded(each)) ?? row;
      const { method, path } = flowRequestOf(flow, architecture);
      return {
        flow: flow.name,
        row,
        component: row.call.to,
        port,
        standIn: sender.parent ? sender.call.from : null,
        request: { id: idOfCall(sender, architecture), port, method, path: path ?? `/flows/${flow.name}`, bytes: FILLER_BYTES },
        step,
        hasOtherAnswers: !alwaysFollows(row, sender, architecture),
      };
    });
  });
}

/** True when each call of `start` leads to the row: no chance, cache, failure or choice of a proxy lies between. Null is the origin. */
export function alwaysFollows(row: CallRow, start: CallRow | null, architecture: Architecture): boolean {
  return callPathTo(row)
    .filter(({ index }) => index > (start?.index ?? -1))
    .every(({ part, blocks, outer, flow }) => {
      if (part !== 'handler' || blocks.some((block) => meanRunsOfBlock(block) < 1)) return false;
      if (!outer) return true;
      const onward = forwardingOf(outer.call, flow.origin, null, architecture);
      return onward.does === 'all' ? onward.passes === 1 : onward.does === 'one' && onward.shares.length === 1;
    });
}
