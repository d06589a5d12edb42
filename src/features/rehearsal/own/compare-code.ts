// Compares the records of the taps with the design.
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../model/index.js';
import type { Entry } from '../../export/programs/stand-in/program/service.js';
import type { Action, RehearsalPlan } from '../plan.js';
import { isProvider } from '../setup/timing.js';
import { assessAttempts } from './attempts.js';
import { assessCalls, assessSilence } from './calls.js';
import type { Assessment, CodeAspect, CodeComparison } from './comparison.js';
import { MOST, untested, type Arrival, type Evidence } from './evidence.js';
import type { Exchange, Tap, TapRecord } from './tap.js';
import { assessTimeout } from './timeout.js';
import { firstTries, programOf, writtenCalls, type Program } from './written.js';

type Plan = Pick<RehearsalPlan, 'roles' | 'taps' | 'actions'>;
type Recorded = Tap & TapRecord;
type Assessments = Partial<Record<CodeAspect, Assessment | undefined>>;

const ASPECTS: readonly CodeAspect[] = ['calls', 'attempts', 'timeout', 'connections'];

/** Seconds by which an action may miss its time. */
const ACTION_DELAY = 0.5;

const byStart = (a: Exchange, b: Exchange): number => a.start - b.start;
const firstOf = (actions: readonly Action[]): number => Math.min(...actions.map(({ at }) => at));

/** `architecture` has the size of the rehearsal. */
export function compareCode(architecture: Architecture, plan: Plan, records: readonly TapRecord[]): CodeComparison {
  const recorded = plan.taps.flatMap((tap) => records.filter(({ port }) => port === tap.port).map((record) => ({ ...tap, ...record })));
  const results = [...Map.groupBy(recorded, ({ component }) => component)].flatMap(([id, taps]) => {
    const component = componentAt(architecture, id);
    const isCode = component && !isProvider(component) && plan.roles.some((role) => role.component === id && role.playedBy === 'command');
    const program = isCode && programOf(component, architecture);
    return (program ? evidenceOf(program, taps, plan) : []).flatMap((evidence) => {
      const link = { component: id, callee: evidence.callee };
      const assessments = assessLink(evidence, taps);
      return ASPECTS.map((aspect) => ({ link, aspect, found: assessments[aspect] }));
    });
  });
  return {
    differences: results.flatMap(({ link, found }) =>
      !found || found.type === 'match' || found.type === 'untested' ? [] : { ...link, ...found },
    ),
    matches: results.flatMap(({ link, aspect, found }) => (found?.type === 'match' ? { ...link, aspect } : [])),
    untested: results.flatMap(({ link, aspect, found }) => (found?.type === 'untested' ? { ...link, aspect, reason: found.reason } : [])),
  };
}

function evidenceOf(program: Program, taps: readonly Recorded[], { roles, actions }: Plan): Evidence[] {
  const faults = actions.filter((action) => action.do !== 'tell' || !['begin', 'run'].includes(action.order.do));
  const arrivals = taps.flatMap((tap) => arrivalsAt(tap, program)).sort(byStart);
  return [...Map.groupBy(writtenCalls(program), ({ call }) => call.to)].map(([callee, written]) => {
    const others = [program, ...program.links].map(({ id }) => id).filter((id) => id !== callee);
    const processes = roles.filter(({ component }) => others.includes(component)).flatMap((role) => role.processes);
    const isAtOther = (action: Action): boolean =>
      action.do === 'tell' ? others.includes(action.order.component) : action.processes.some((name) => processes.includes(name));
    const calls = taps.flatMap((tap) => (tap.callees.includes(callee) ? undisturbedCalls(tap, actions) : [])).sort(byStart);
    return { program, callee, written, arrivals, calls, firstFault: firstOf(faults), firstOtherFault: firstOf(faults.filter(isAtOther)) };
  });
}

function arrivalsAt({ callees, requests, messages }: Recorded, { entries }: Program): Arrival[] {
  if (callees.length > 0) {
    const consumed = entries.filter(({ trigger }) => trigger !== undefined && callees.includes(trigger));
    return consumed.length > 0 ? messages.map((message) => ({ ...message, entries: consumed })) : [];
  }
  const served = entries.filter(({ trigger, schedule }) => trigger === undefined || schedule !== undefined);
  const named = Map.groupBy(served, ({ call }) => call);
  const unnamed = [...served, null];
  return requests.map((request) => ({ ...request, entries: named.get(request.call ?? '') ?? unnamed }));
}

/** A kill or a pause of the replica ends the observation of its open calls. Their further course is not that of the code. */
function undisturbedCalls({ process, requests }: Recorded, actions: readonly Action[]): Exchange[] {
  const stops = actions.filter((action) => (action.do === 'kill' || action.do === 'pause') && action.processes.includes(process));
  return requests.map((call) => {
    const stop = firstOf(stops.filter(({ at }) => call.start <= at + ACTION_DELAY && call.end >= at));
    return stop === Infinity ? call : { ...call, end: Math.max(call.start, stop), outcome: 'waiting' };
  });
}

/** True when the taps see every arrival that leads to the callee. */
function areArrivalsSeen({ program, callee, arrivals }: Evidence, taps: readonly Recorded[]): boolean {
  const isSeen = (entry: Entry): boolean =>
    entry.trigger === undefined
      ? !taps.some(({ callees, isUnreadable }) => callees.length === 0 && isUnreadable)
      : arrivals.some(({ entries }) => entries.includes(entry));
  return program.entries.every((entry) => firstTries(entry.steps, callee, program, MOST) === 0 || isSeen(entry));
}

function assessLink(evidence: Evidence, all: readonly Recorded[]): Assessments {
  const { callee, written } = evidence;
  const taps = all.filter(({ callees }) => callees.includes(callee));
  if (taps.length === 0) return { calls: untested('unreachable') };
  if (!taps.some(({ isUsed }) => isUsed)) return { calls: assessSilence(evidence) };
  const isReadable = taps.every(({ protocol, isUnreadable, callees }) => protocol === 'http' && !isUnreadable && callees.length === 1);
  if (!isReadable || written.some(({ call }) => call.action !== 'request')) {
    const unread = untested('protocol');
    const isSql = taps.every(({ protocol, isUnreadable }) => protocol === 'postgres' && !isUnreadable);
    const ofSql = (): Assessment => (areArrivalsSeen(evidence, all) ? assessCalls(evidence) : untested('requests-unseen'));
    return {
      calls: isSql ? ofSql() : unread,
      attempts: unread,
      timeout: unread,
      connections: assessPool(evidence, taps),
    };
  }
  if (evidence.calls.length === 0) return { calls: assessSilence(evidence) };
  const timeout = assessTimeout(evidence);
  if (!areArrivalsSeen(evidence, all)) return { calls: untested('requests-unseen'), attempts: untested('requests-unseen'), timeout };
  const calls = assessCalls(evidence);
  return { calls, attempts: assessAttempts(evidence, calls.type === 'calls' ? calls.seen / calls.written : 1), timeout };
}

function assessPool({ program, callee }: Evidence, taps: readonly Recorded[]): Assessment | undefined {
  const written = program.links.find(({ id }) => id === callee)?.pool;
  if (written === undefined) return undefined;
  const seen = Math.max(...taps.map(({ connections }) => connections));
  if (seen > written) return { type: 'connections', seen, written };
  return seen === written ? { type: 'match' } : untested('pool-not-full');
}
