// The outcome of a trial for each flow, with the scenario that shows a harm again.
import { compiledOf } from '../../../analysis/compile/index.js';
import { aftermathsOf, failedShareOf, timelineMeanOf } from '../../../analysis/judge/index.js';
import { isStoppedBy, RECOVERY_TIME } from '../../../analysis/measure/index.js';
import {
  MAX_REACTION_SECONDS,
  outlastsTrial,
  SETTLING_SECONDS,
  TOLERATED_ERROR_RATIO,
  unservedShareOf,
  writeTakeoverOf,
  type LastingOverload,
  type ScheduledOutcome,
} from '../../../analysis/probe/index.js';
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { withHostIds } from '../../../catalogue/contracts/deployment/guests.js';
import { dependentShareOf, requiredComponents } from '../../../catalogue/contracts/required-calls.js';
import { outageSeconds, type Impact } from '../../../catalogue/contracts/scenarios/impact.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import type { Expectation, Flow } from '../../../model/index.js';
import { componentLimit, flowLimit, recoversWithin } from '../causes/harm.js';
import { outagesOf } from '../causes/outages.js';
import { pathOf } from '../weaknesses/exposure.js';
import { impactOn, isChance, type Observation } from '../weaknesses/observation.js';
import { freeName, isPermanent, replayText, scenarioText } from '../weaknesses/probe.js';
import { retriedCallsTo } from '../weaknesses/trial-list.js';
import { isHarmfulCell, roughSeconds, type FaultCell, type HarmfulCell } from './fault-table.js';

/** Seconds of an outage that only ends the requests in progress. */
const IN_PROGRESS = 2;
/** The simulated requests during a fault without which a flow is not known to be served. */
const LEAST_REQUESTS = 10;
/** Seconds of slow answers that chance does not explain. */
const LEAST_SLOW = 10;
/** Seconds for which a fault without a length, such as a flush, has its effect at least. */
const AFTERMATH = 60;
/** The share of the rest of a run up to which an outage must reach to count as lasting. */
const UNTIL_THE_END = 0.9;
/** The share of unanswered requests at which a flow is wholly down. */
const WHOLLY = 0.9;
/** Seconds below which the age of a message says nothing, because no consumer has seen it. */
const LEAST_DELAY = 0.1;

/** The facts of a permanent loss that its run does not show. */
export interface LossFacts {
  /** The seconds for the manual steps of a recovery plan, which the run has skipped. */
  readonly wait?: number;
  readonly overloads?: readonly LastingOverload[];
  /** The flows that are not served after the reaction. */
  readonly stopped?: readonly string[];
}

export function cellsOf(flows: readonly Flow[], seen: Observation, { wait = 0, overloads = [] }: LossFacts): FaultCell[] {
  const { architecture, unhealthy } = seen.stage;
  const cells = flows.map((flow): FaultCell | null => {
    // The run has only the part of the design that the fault can reach.
    if (!(flow.name in seen.run.flows)) return { flow: flow.name, outcome: 'ok' };
    const cell = unhealthy.includes(flow.name) || isChance(flow, seen) ? plainCell(flow, seen, wait) : cellOf(flow, seen, wait);
    const overload = overloads.find((each) => each.flows.includes(flow.name));
    return overload ? overloadedCell(flow, cell, overload, seen) : cell;
  });
  const disturbed = disturbedBy(seen, flows, cells);
  return flows.map((flow, index): FaultCell => {
    const isApart = disturbed !== null && ![...withHostIds([flow.origin, ...pathOf(flow)], architecture)].some((id) => disturbed.has(id));
    const reason = unhealthy.includes(flow.name) ? 'it is disrupted without a fault' : 'it has too few requests in the run';
    return cells[index] ?? (isApart ? { flow: flow.name, outcome: 'ok' } : { flow: flow.name, outcome: 'not-measured', reason });
  });
}

/** The faulty components, and those on the way of a harmed flow, unless a served flow needs them. Null for a zone or a region. */
function disturbedBy(seen: Observation, flows: readonly Flow[], cells: readonly (FaultCell | null)[]): Set<string> | null {
  const { architecture } = seen.stage;
  const { events, loads = [] } = seen.probe.trigger;
  const faulty = [...events.flatMap(({ target, flow }) => (flow === undefined ? target.component : [])), ...loads];
  if (faulty.some((id) => viewAt(architecture, id, 'region'))) return null;
  const served = flows.flatMap((flow, index) =>
    cells[index]?.outcome === 'ok' ? [flow.origin, ...requiredComponents(flow, architecture)] : [],
  );
  // A refused request holds nothing and adds no load, unless it is repeated.
  const isRetried = faulty.some((id) => retriedCallsTo(id, architecture).some(({ from }) => !viewAt(architecture, from, 'users')));
  const harmed = flows.filter((flow, index) => {
    if (events.some((each) => each.flow === flow.name)) return true;
    if (isRefused(impactOn(flow.name, seen)) && !isRetried) return false;
    return cells[index] ? isHarmfulCell(cells[index]) : pathOf(flow).some((id) => faulty.includes(id));
  });
  return new Set([...faulty, ...harmed.flatMap((flow) => pathOf(flow)).filter((id) => !served.includes(id))]);
}

function isRefused(impact: Impact | undefined): boolean {
  return impact?.effect === 'fail' && impact.origin?.by === 'fault';
}

/** A flow that has outages without a fault has no time of recovery. Its harm is plain only where it meets a stopped component. */
function plainCell(flow: Flow, seen: Observation, wait: number): HarmfulCell | null {
  const { stage, probe } = seen;
  const [event] = probe.trigger.events;
  const whole = impactOn(flow.name, seen);
  const impact = isRefused(whole?.$unanswered) && whole?.$unanswered?.isOpen ? whole.$unanswered : whole;
  const needed = impact?.effect === 'lag' ? pathOf(flow) : requiredComponents(flow, stage.architecture);
  const stops = (id: string): boolean =>
    event.fault === 'fail' ? isStoppedBy({ compiled: compiledOf(stage.architecture) }, event, id) : id === event.target.component;
  if (!impact || event.fault === 'flush' || !(isRefused(impact) || [...withHostIds([...needed], stage.architecture)].some(stops)))
    return null;
  const seconds = Math.min(impact.seconds, probe.end - probe.at);
  const lasts = isPermanent(probe.trigger) && impact.isOpen && !outlastsTrial(stage, event);
  return harmfulCell(flow, impact, timeOf(lasts ? null : Math.max(seconds, wait), true), recoversWithin(flow, seconds / 2), seen);
}

/** Null when the flow has too few requests. */
function cellOf(flow: Flow, seen: Observation, wait: number): FaultCell | null {
  const { stage, probe, run } = seen;
  const { name } = flow;
  const impact = impactOn(name, seen);
  const recovery = run.flows[name]?.[RECOVERY_TIME];
  const rest = probe.duration - probe.at;
  const down = recovery?.unfinished?.seconds ?? recovery?.value ?? (recovery?.unbounded ? rest : null);
  if (down === null) return null;
  const hasEnded = typeof recovery?.value === 'number';
  if (down <= Math.max(IN_PROGRESS, run.timeline?.step ?? 0) && (hasEnded || !impact?.isOpen)) {
    const witness = impact?.effect === 'slow' && impact.seconds >= LEAST_SLOW ? slownessOf(flow, impact, seen) : null;
    const seconds = !impact || (impact.isOpen && isPermanent(probe.trigger)) ? null : impact.from + impact.seconds - probe.at;
    if (impact && witness) return harmfulCell(flow, impact, timeOf(seconds, (seconds ?? 0) >= UNTIL_THE_END * rest), witness, seen);
    // Its few requests have waited in a queue that holds up another flow.
    const hasWaited =
      impact?.effect !== 'fail' &&
      run.impacts?.some((each) => each !== impact && each.effect === 'hang' && each.waitsAt === (impact?.waitsAt ?? ''));
    return !hasWaited && answersIn(name, seen, probe.at, exposedUntil(probe)) >= LEAST_REQUESTS ? { flow: name, outcome: 'ok' } : null;
  }
  if (!impact) return null;
  const harmed = (time: CellTime): HarmfulCell => harmfulCell(flow, impact, time, recoversWithin(flow, down / 2), seen);
  if (!hasEnded && (impact.isOpen || down >= UNTIL_THE_END * rest || answersIn(name, seen, probe.at + down, probe.duration) === 0)) {
    // A queue can shrink while its requests fail, and waits can remain when the failures are over.
    const failing = failedShareOf(run, name, probe.duration - rest / 4, probe.duration) ?? 1;
    const isEnding = impact.effect === 'fail' ? failing < TOLERATED_ERROR_RATIO : aftermathsOf(run, name)[0]?.type === 'draining';
    const isEndless = !isEnding && !outlastsTrial(stage, probe.trigger.events[0]);
    const lasts = isPermanent(probe.trigger) ? isEndless : outagesOf(flow, seen).some(({ type }) => type === 'lasts');
    const blocker = isPermanent(probe.trigger) && impact.effect === 'fail' && failing >= WHOLLY ? impact.origin?.component : undefined;
    return harmed(timeOf(lasts ? null : Math.max(down, wait, writeTakeoverOf(stage, flow, blocker)), true));
  }
  // Too few answers confirm the recovery. They show its end only when none came before.
  return hasEnded || !('share' in impact) || impact.share >= WHOLLY ? harmed(timeOf(Math.max(down, wait))) : null;
}

type CellTime = Pick<HarmfulCell, 'seconds' | 'isAtLeast'>;

function timeOf(seconds: number | null, isAtLeast = false): CellTime {
  return seconds === null ? { seconds } : { seconds: roughSeconds(seconds, isAtLeast), ...(isAtLeast && { isAtLeast }) };
}

/** The end of the time in which a fault would harm a flow. For a loss, that is the failover or the health check that responds to it. */
function exposedUntil({ trigger, at, end, reaction }: Observation['probe']): number {
  if (isPermanent(trigger) && reaction > SETTLING_SECONDS) return at + reaction;
  return end > at ? end : at + AFTERMATH;
}

/** The run can end before the growing queue makes a request fail, so the saturation is the witness. */
function overloadedCell(flow: Flow, cell: FaultCell | null, { component, failingShare }: LastingOverload, seen: Observation): HarmfulCell {
  const { at, reaction, duration } = seen.probe;
  const period = { from: at + reaction, until: duration };
  const limit = { ...componentLimit(component, flow, 'saturation', 100, '%'), period };
  const impact = { flow: flow.name, effect: 'fail', from: at, seconds: duration - at, isOpen: true, share: 0 } as const;
  const own = harmfulCell(flow, impact, { seconds: null }, limit, seen);
  const { scenario } = cell && isHarmfulCell(cell) && cell.seconds === null ? cell : own;
  const { share = 0 } = own;
  return { ...own, share: Math.max(share, failingShare), ...(share * WHOLLY >= failingShare && { isOverloaded: true }), scenario };
}

/** A run of a schedule starts with the faults. `isStopped` is true when a run after the reaction to a loss fails too. */
export function scheduledCell(
  { flow, harm, fates, seconds, usualSeconds, scenario }: ScheduledOutcome,
  { stage, probe }: Observation,
  isStopped: boolean,
): FaultCell {
  const [event] = probe.trigger.events;
  if (harm === 'ok') return { flow, outcome: 'ok' };
  if (harm === null || !fates) return { flow, outcome: 'not-measured', reason: 'the run of its schedule has no result' };
  const text = scenarioText({ ...scenario, name: freeName(`${probe.trigger.row?.id ?? ''}/${flow}`, stage.architecture) });
  if (harm === 'late')
    return { flow, outcome: 'late', ...timeOf(seconds), ...(seconds !== null && { delay: seconds - (usualSeconds ?? 0) }), scenario: text };
  const share = (fates.lost + fates.unfinished) / (fates.completed + fates.lost + fates.unfinished);
  const cell = { flow, outcome: 'down', share, scenario: text } as const;
  if (harm === 'stalls' || isStopped) return { ...cell, ...timeOf(outlastsTrial(stage, event) ? MAX_REACTION_SECONDS : null, true) };
  return { ...cell, ...(isPermanent(probe.trigger) ? { seconds: probe.reaction, isAtMost: true } : timeOf(probe.end - probe.at)) };
}

/** The simulated answers of all replications between two times. */
function answersIn(flow: string, { run }: Observation, from: number, until: number): number {
  const { replications = 1, shortcut } = run.run ?? {};
  return (timelineMeanOf(run, `flows.${flow}.throughput`, from, until) * (until - from) * replications) / (shortcut?.scale ?? 1);
}

/** Null when the slow steps are too scattered for a limit on their time. */
function slownessOf(flow: Flow, { from, seconds }: Impact, { stage, run, probe }: Observation): Expectation | null {
  const period = { from: Math.floor(from), until: Math.min(probe.duration, Math.ceil(from + seconds)) };
  const p99 = (start: number, end: number): number => timelineMeanOf(run, `flows.${flow.name}.p99`, start, end);
  const limit = Number((p99(period.from, period.until) / 2).toPrecision(2));
  return limit > 2 * Math.max(p99(0, probe.at), stage.results.flows[flow.name]?.p99?.value ?? 0)
    ? { ...flowLimit(flow, 'p99', limit, 's'), period }
    : null;
}

/** Requests that wait are slow, as long as the flow gets answers. */
function harmfulCell(flow: Flow, whole: Impact, time: CellTime, witness: Expectation, seen: Observation): HarmfulCell {
  const { stage, probe, run } = seen;
  // A long backlog must not hide the outage before it.
  const hidden = time.seconds !== null || whole.$unanswered?.isOpen ? whole.$unanswered : undefined;
  const outage = hidden && outageSeconds(hidden) >= LEAST_SLOW ? hidden : whole;
  const share = 'share' in outage ? unservedShareOf(outage, run, stage.results, probe) : 0;
  const isDown = outage.effect === 'fail' || share >= WHOLLY;
  const impact = isDown ? outage : whole;
  // A backlog or chance can delay the recovery long after the requests are answered again.
  const span = time.isAtLeast && impact.isOpen ? Infinity : impact.from + impact.seconds - probe.at;
  const isShorter = 'share' in impact && !probe.skipsRecovery && (time.seconds ?? 0) > LEAST_SLOW + span / UNTIL_THE_END;
  return {
    flow: flow.name,
    outcome: isDown ? 'down' : impact.effect === 'lag' ? 'late' : 'slow',
    ...(isShorter ? timeOf(span, true) : time),
    ...(isDown ? { share } : 'delay' in impact && impact.delay >= LEAST_DELAY && { delay: impact.delay }),
    ...(hasSpread(flow, impact, time.seconds, seen) && { spreads: true }),
    scenario: replayText(`${probe.trigger.row?.id ?? ''}/${flow.name}`, stage.architecture, probe, [witness]),
  };
}

function hasSpread(flow: Flow, { effect }: Impact, seconds: number | null, { stage: { architecture }, probe }: Observation): boolean {
  const { events } = probe.trigger;
  const [{ fault, target, flow: surging }] = events;
  if (fault === 'surge') return surging === undefined ? flow.origin !== target.component : flow.name !== surging;
  if (viewAt(architecture, target.component, 'region')) return false;
  // A restart stops a flow by itself, but not for as long as its dependency is down.
  if (events.length > 1 && (seconds ?? Infinity) < probe.end - probe.at) return false;
  const hit = [flow.origin, ...pathOf(flow)].filter((id) => withHostIds([id], architecture).has(target.component));
  // Messages need their consumers, and a flow without its cache has more misses.
  if (fault === 'flush' || (effect === 'lag' && events.length === 1)) return hit.length === 0;
  if (effect === 'lag') return callsIn(flow).every(({ to, onFailure }) => !hit.includes(to) || onFailure !== null);
  return hit.every((id) => dependentShareOf(flow, id) === 0);
}
