import { valuesOverTime } from '../../../queueing/simulator/primitives/intervals.js';
import type { Order } from '../../export/programs/stand-in/program/rehearsal/order.js';
import type { Action } from '../plan.js';

/** A period in which processes are disrupted. `end` is Infinity when it lasts. */
export interface FaultPeriod {
  readonly at: number;
  readonly end: number;
  readonly processes: readonly string[];
  readonly state: 'down' | 'paused' | Order;
}

/** The changes of each process, in the order of time. Overlapping outages and pauses merge, and an order has the total of its faults. */
export function actionsOf(periods: readonly FaultPeriod[]): Action[] {
  const single = [...new Set(periods.flatMap(({ processes }) => processes))].flatMap((name) => {
    const own = periods.filter(({ processes }) => processes.includes(name));
    return [...signalsOf(own, [name]), ...ordersOf(own, [name])];
  });
  const equal = Map.groupBy(single, (action) => JSON.stringify({ ...action, processes: [] }));
  // A process that starts during a pause is paused afterwards.
  const rankOf = (action: Action): number => Number(action.do !== 'start');
  return [...equal.values()]
    .flatMap((all): Action | [] => (all[0] ? { ...all[0], processes: all.flatMap(({ processes }) => processes) } : []))
    .sort((a, b) => a.at - b.at || rankOf(a) - rankOf(b));
}

function changesOf(periods: readonly FaultPeriod[]): { at: number; states: FaultPeriod['state'][] }[] {
  return valuesOverTime(periods.map((each) => ({ ...each, value: each.state }))).flatMap(({ at, values }) =>
    at < Infinity ? { at, states: values } : [],
  );
}

const TRANSITIONS = {
  up: { up: [], paused: ['pause'], down: ['kill'] },
  paused: { up: ['resume'], paused: [], down: ['kill'] },
  down: { up: ['start'], paused: ['start', 'pause'], down: [] },
} as const;

function signalsOf(periods: readonly FaultPeriod[], processes: readonly string[]): Action[] {
  let before: keyof typeof TRANSITIONS = 'up';
  return changesOf(periods).flatMap(({ at, states }) => {
    const state = (['down', 'paused'] as const).find((each) => states.includes(each)) ?? 'up';
    const steps = TRANSITIONS[before][state];
    before = state;
    return steps.map((step) => ({ at, processes, do: step }));
  });
}

function ordersOf(periods: readonly FaultPeriod[], processes: readonly string[]): Action[] {
  const subjects = Map.groupBy(periods, ({ state }) => (typeof state === 'string' ? state : `${state.do} ${state.component}`));
  return [...subjects.values()].flatMap((own) => {
    const first = own[0]?.state;
    if (typeof first !== 'object') return [];
    return changesOf(own).map(({ at, states }): Action => ({
      at,
      processes,
      do: 'tell',
      order: totalOf(
        first,
        states.filter((each) => typeof each === 'object'),
      ),
    }));
  });
}

function totalOf(subject: Order, active: readonly Order[]): Order {
  if (subject.do === 'warm') return { ...subject, isOn: active.length > 0 };
  if (subject.do === 'fail')
    return { ...subject, share: 1 - active.reduce((rest, each) => rest * (each.do === 'fail' ? 1 - each.share : 1), 1) };
  if (subject.do !== 'slow') return subject;
  return { ...subject, factor: active.reduce((product, each) => product * (each.do === 'slow' ? each.factor : 1), 1) };
}
