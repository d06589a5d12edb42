// The steps by which the calls of a flow report to the ledger.
import { memoiseByObject } from '../../base/index.js';
import type { NetworkBuilder } from '../../catalogue/contracts/behaviour.js';
import { callsOf, originalOf } from '../../catalogue/contracts/call-graph.js';
import { LOG } from '../../catalogue/contracts/primitives/log-roles.js';
import { measuredAs, sequence } from '../../catalogue/contracts/primitives/steps.js';
import type { CallStep, Flow, FlowStep, TransactionStep } from '../../model/index.js';
import { mapChildren, type RecordStep, type Step } from '../../queueing/network/index.js';
import { lags } from '../sites/stores.js';
import { messageRecordOf, transactionOf } from '../sites/sites.js';
import { recordPlanOf, takesLock, type FlowPlan, type FollowedCall } from './plan.js';
import { changesCache } from './same-records.js';
import { viewAt } from '../../catalogue/contracts/view.js';

/** The operand of a read that cannot miss a write. */
const AT_PRIMARY = -2;

function record(action: RecordStep['action'], access: number, operand?: number): Step {
  return { do: 'record', action, access, ...(operand !== undefined && { operand }) };
}

/** Undefined for a flow without a followed call. */
export function recorderOf(flow: Flow, net: NetworkBuilder): Recorder | undefined {
  const plan = recordPlanOf(net.architecture).flows.get(flow);
  return plan && new Recorder(plan, net);
}

export class Recorder {
  private readonly first: number;
  /** The lookups and puts that have their key. */
  private readonly keyed = new WeakSet<Step>();
  private isRepeating = false;

  constructor(
    private readonly plan: FlowPlan,
    private readonly net: NetworkBuilder,
  ) {
    this.first = plan.calls.values().next().value?.index ?? 0;
  }

  /** One run of a loop. */
  iteration(body: Step): Step {
    return sequence(record('enter', this.first), body, record('leave', this.first));
  }

  /** The work of a callee, with its read or its write. */
  handling(call: CallStep, body: Step): Step {
    if (this.plan.shields.has(originalOf(call))) return sequence(record('enter', this.first), body);
    const own = this.followed(call);
    if (!own || own.isCopy) return body;
    const work = own.site.isWrite ? this.written(own, body) : this.read(own, body);
    return this.locks(own) && transactionOf(own.site) ? sequence(record('lock', own.index, this.keeperOf(call.to)), work) : work;
  }

  /** The steps of a miss, after which a cache has the value. */
  load(call: CallStep, body: Step): Step {
    const own = this.followed(call);
    return own?.isCopy && !changesCache(own.site) ? sequence(body, record('fill', own.index)) : body;
  }

  /** A whole call: at a cache with the key of its request, and after a conflict with the repeated steps. */
  call(call: CallStep, step: Step, compile: (steps: readonly FlowStep[]) => Step): Step {
    const own = this.followed(call);
    if (own?.isCopy) return this.withKey(own, step);
    if (!own?.repeats || this.isRepeating) return step;
    this.isRepeating = true;
    const body = compile(own.repeats);
    this.isRepeating = false;
    return sequence(step, { do: 'repeat', times: 0, body, whileConflict: own.index });
  }

  /** `compile` is told whether the transaction locks its records, in place of a random hot row. */
  transaction(step: TransactionStep, compile: (locksRecords: boolean) => Step): Step {
    // A kind can pass on a copy of the step.
    const calls = [...callsOf(step.steps)]
      .flatMap((call) => this.followed(call) ?? [])
      .filter(({ site }) => transactionOf(site)?.source === step.source);
    const locks = calls.some((each) => this.locks(each));
    if (locks && viewAt(this.net.architecture, step.database, 'sql_database')?.lock_timeout !== undefined)
      this.net.note(`${step.database}: \`lock_timeout\` does not end the wait for a \`record\`; write a \`timeout\` on the call`);
    const body = sequence(compile(locks), ...calls.map(({ isStaged, index }) => (isStaged ? record('settle', index) : null)));
    return locks ? measuredAs(this.keeperOf(step.database), sequence(body, record('unlock', this.first))) : body;
  }

  private followed(call: CallStep): FollowedCall | undefined {
    return this.plan.calls.get(originalOf(call));
  }

  private address(message: CallStep): Step | null {
    const name = messageRecordOf(message);
    const keyed = name && [...this.plan.calls.values()].find(({ site }) => site.call.options.record === name);
    return keyed ? record('address', keyed.index) : null;
  }

  private locks(own: FollowedCall): boolean {
    return takesLock(own, recordPlanOf(this.net.architecture));
  }

  private keeperOf(database: string): number {
    return this.net.owner(database, 'records');
  }

  private read({ site, index }: FollowedCall, body: Step): Step {
    const marked = atLast(body, (step) =>
      step.do === 'read' ? sequence(step, record('read', index, step.from === 'follower' ? step.set : AT_PRIMARY)) : null,
    );
    return marked ?? sequence(body, record('read', index, lags(site, this.net.architecture) ? undefined : AT_PRIMARY));
  }

  private written(own: FollowedCall, body: Step): Step {
    const { site, index, isStaged } = own;
    const write = (before: Step | null, set?: number): Step => {
      const steps = sequence(before, record(isStaged ? 'stage' : 'write', index, set));
      return this.locks(own) && !transactionOf(site) ? sequence(record('lock', index), steps, record('unlock', index)) : steps;
    };
    const marked = atLast(body, (step) => {
      if (step.do === 'publish' && step.log === this.net.lookup(site.call.to, LOG))
        return write(sequence(this.address(site.call), record('once', index), step));
      return step.do === 'commit' && step.set === this.net.lookup(site.call.to, 'set') ? write(step, step.set) : null;
    });
    return marked ?? sequence(body, write(null));
  }

  private withKey({ site, index }: FollowedCall, whole: Step): Step {
    const store = this.net.lookup(site.call.to, 'store');
    const keyed = memoiseByObject((step: Step): Step => {
      if (this.keyed.has(step)) return step;
      if ((step.do !== 'lookup' && step.do !== 'put') || step.store !== store) return mapChildren(step, (child) => keyed(child));
      const own: Step = step.do === 'put' ? { ...step } : { ...step, hit: sequence(record('hit', index), step.hit) };
      this.keyed.add(own);
      return sequence(record(step.do === 'lookup' ? 'lookup' : step.mode === 'put' ? 'put' : 'remove', index), own);
    });
    return keyed(whole);
  }
}

/** Replaces the last matching step on each path through the own work of a callee. Null when none matches. */
function atLast(body: Step, replace: (step: Step) => Step | null): Step | null {
  const mapped = memoiseByObject((step: Step): Step => {
    if (step.do === 'spawn' || (step.do === 'call' && step.from !== undefined)) return step;
    if (step.do !== 'sequence') return replace(step) ?? mapChildren(step, (child) => mapped(child));
    const last = step.steps.findLastIndex((each) => mapped(each) !== each);
    return last < 0 ? step : sequence(...step.steps.map((each, at) => (at === last ? mapped(each) : each)));
  });
  return mapped(body) === body ? null : mapped(body);
}
