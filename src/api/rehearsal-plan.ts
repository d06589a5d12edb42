// Checks a request for a rehearsal against its limits, and plans its processes.
import { scenarioDurationOf } from '../catalogue/contracts/scenarios/duration.js';
import { faultText } from '../analysis/measure/index.js';
import { isShrinkFactor, SHRINK_RANGE } from '../features/export/folder/choices.js';
import { faultsOf } from '../features/rehearsal/faults/index.js';
import { loadOf } from '../features/rehearsal/load/index.js';
import { withTaps } from '../features/rehearsal/own/with-taps.js';
import type { Computer, RehearsalPlan } from '../features/rehearsal/plan.js';
import { sizeNotes } from '../features/rehearsal/print/notes.js';
import type { Rehearsal } from '../features/rehearsal/rehearsal.js';
import { setupOf, SetupRefused, type TimedSetup } from '../features/rehearsal/setup/index.js';
import { LIMITS, processLimit, sizeOf, type Size } from '../features/rehearsal/size.js';
import { formatQuantity, type Architecture, type Scenario, withScenarioConstants } from '../model/index.js';
import { DEFAULT_SEED } from './defaults.js';
import { didYouMean } from './did-you-mean.js';
import { requireScenario, THE_DESIGN, type Named } from './names.js';
import { InvalidOption, Refusal } from './refusal.js';

export interface RehearseOptions extends Named {
  /** Without one, the steady load runs against the expectations of the design. */
  readonly scenario?: string | null | undefined;
  /** The shell command of each component that the user runs. It must come from an option or a prompt, and never from a file. */
  readonly commands?: Readonly<Record<string, string>> | undefined;
  /** Default: the smallest factor at which the design fits the computer. */
  readonly shrink?: number | undefined;
  /** Ignores the installed servers. */
  readonly imitate?: boolean | undefined;
  /** Measured seconds. */
  readonly duration?: number | undefined;
  readonly seed?: number | undefined;
}

export interface PlannedRehearsal extends Size, Pick<Rehearsal, 'unplayedFaults' | 'notes'> {
  readonly scenario: Scenario | null;
  readonly plan: RehearsalPlan;
}

/** Seconds of a run without a stated length. */
const USUAL_DURATION = 60;
/** Seconds in which connections open and Node compiles the hot code. */
const WARMUP = 5;

export function planRehearsal(design: Architecture, options: RehearseOptions, computer: Computer): PlannedRehearsal {
  const { subject = THE_DESIGN, commands = {}, seed = DEFAULT_SEED, shrink } = options;
  requireScenario(subject, options.scenario, design);
  const ids = design.components.map(({ id }) => id);
  const unknown = Object.keys(commands).find((id) => !ids.includes(id));
  if (unknown !== undefined) throw new Refusal(`${subject} has no component ${unknown}${didYouMean(unknown, ids)}`);
  if (shrink !== undefined && !isShrinkFactor(shrink)) throw new InvalidOption('shrink', `is ${SHRINK_RANGE}`);
  const written = design.scenarios.find(({ name }) => name === options.scenario) ?? null;
  const duration = checkedDuration(written, options.duration);
  const size = sizeOf(withScenarioConstants(design, written?.name ?? null), written, computer, shrink, Object.keys(commands));
  requireFit(size, computer, shrink !== undefined);

  const { architecture } = size;
  const [scenario = null] = architecture.scenarios;
  const setup = checkedSetup(architecture, options.imitate ? { ...computer, installed: [] } : computer, Object.keys(commands));
  const processes = setup.system.stages.flat().length;
  if (processes === 0) throw new Refusal(`${subject} has no flow to rehearse`);
  requireFit({ ...size, processes }, computer, true);
  const { actions, unplayedFaults, notes } = faultsOf(architecture, scenario, setup.roles, computer);
  const load = loadOf(architecture, scenario, setup.roles);
  return {
    ...size,
    scenario,
    plan: { ...withTaps(setup, actions), seed, warmup: Math.min(WARMUP, duration), duration, actions, load, commands },
    unplayedFaults,
    notes: [...sizeNotes(design, architecture), ...load.notes, ...notes],
  };
}

function checkedDuration(scenario: Scenario | null, stated: number | undefined): number {
  const usual = scenarioDurationOf(scenario) ?? USUAL_DURATION;
  const duration = stated ?? usual;
  const text = formatQuantity(duration, 'duration');
  if (!(duration >= 1 && duration <= LIMITS.seconds))
    throw new Refusal(
      `A rehearsal runs in real time, for 1s to ${formatQuantity(LIMITS.seconds, 'duration')}, and this one would take ${text}.`,
    );
  const missed = scenario?.events.find(({ at }) => at >= duration && at < usual);
  if (missed) throw new InvalidOption('duration', `${text} ends before ${faultText(missed)}`);
  return duration;
}

function requireFit({ processes, calls }: Size, computer: Computer, canShrink: boolean): void {
  const advice = canShrink ? 'Raise --shrink.' : 'Rehearse a part of the design.';
  const most = processLimit(computer);
  if (processes > most) {
    const limit = most < LIMITS.processes ? `${most} with the free memory` : most;
    throw new Refusal(`The rehearsal needs ${processes} processes, and the limit is ${limit}. ${advice}`);
  }
  if (!(calls <= LIMITS.calls))
    throw new Refusal(`The rehearsal can reach ${Math.ceil(calls)} calls per second, and the limit is ${LIMITS.calls}. ${advice}`);
}

function checkedSetup(...request: Parameters<typeof setupOf>): TimedSetup {
  try {
    return setupOf(...request);
  } catch (error) {
    throw error instanceof SetupRefused ? new Refusal(error.message) : error;
  }
}
