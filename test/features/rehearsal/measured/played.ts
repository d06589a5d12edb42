// Constructs the events of a rehearsal, without any process.
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import type { ComponentReport } from '../../../../src/features/export/programs/stand-in/program/rehearsal/report.js';
import type { RehearsalEvent } from '../../../../src/features/rehearsal/events.js';
import { loadOf } from '../../../../src/features/rehearsal/load/index.js';
import type { Outcome } from '../../../../src/features/rehearsal/load/load.js';
import { Measurement } from '../../../../src/features/rehearsal/measured/index.js';
import type { Rehearsed } from '../../../../src/features/rehearsal/measured/stage.js';
import type { Action, Role } from '../../../../src/features/rehearsal/plan.js';
import { design } from '../../../catalogue/kinds/design.js';

const RATE = 50;
const DURATION = 60;

export async function staged(
  text: string,
  own: Record<string, Partial<Role>> = {},
  actions: Action[] = [],
  replications = 2,
): Promise<Rehearsed> {
  const architecture = await design(text);
  const scenario = architecture.scenarios[0] ?? null;
  const roles = architecture.components.map(({ id }, index): Role => ({
    component: id,
    playedBy: 'stand-in',
    processes: [id],
    port: 9000 + index,
    unplayed: [],
    ...own[id],
  }));
  const simulated = simulateArchitecture(architecture, {
    scenario: scenario?.name ?? null,
    seed: 1,
    duration: DURATION,
    replications,
    explains: false,
  });
  return {
    architecture,
    scenario,
    simulated,
    unplayedFaults: [],
    otherLoads: [],
    plan: { roles, actions, taps: [], duration: DURATION, load: loadOf(architecture, scenario, roles) },
  };
}

/** The latency and the outcome of the request that starts at a time. */
export type Server = (at: number, index: number) => readonly [seconds: number, outcome?: Outcome];

/** Evenly spaced requests of the flow `buy`. */
export function played(rehearsed: Rehearsed, server: Server, events: readonly RehearsalEvent[] = [], until = DURATION): Measurement {
  const measurement = new Measurement(rehearsed);
  const started = Array.from({ length: RATE * until }, (_, id) => ({ id, flow: 'buy', at: (id + 0.25) / RATE, late: 0 }));
  const ended = started.flatMap(({ id, at }) => {
    const [seconds, outcome = 'answered'] = server(at, id);
    return at + seconds < until ? { id, at: at + seconds, outcome } : [];
  });
  for (const event of events) measurement.add(event);
  measurement.add({ type: 'load', sample: { at: until, started, ended, held: 0, starved: 0 } });
  return measurement;
}

/** One report in each second. */
export function reports(
  component: string,
  partAt: (at: number) => Partial<ComponentReport> & { late?: number; loopUtilisation?: number },
  process = component,
): RehearsalEvent[] {
  return Array.from({ length: DURATION + 1 }, (_, second) => {
    const { late = 0, loopUtilisation = 0, ...part } = partAt(second);
    const report = { component, seconds: 1, loopDelay: { mean: 0, max: late }, loopUtilisation, components: [{ component, ...part }] };
    return { type: 'report', at: second + 0.5, process, report };
  });
}
