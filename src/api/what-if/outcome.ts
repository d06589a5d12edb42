import { counted } from '../../base/index.js';
import type { Solved } from '../../features/what-if/evaluation.js';
import { measuredObjectives } from '../../features/what-if/summary.js';
import { countChanges, FAULT_DURATION, type Outcome, type Summary, type WhatIf } from '../../features/what-if/values.js';
import type { WhatIfSession } from './session.js';

interface OutcomeSettings {
  /** False leaves the expectations undecided that need a simulation. */
  readonly background: boolean;
  readonly seed: number;
}

type Shown = Pick<Outcome, 'changed' | 'graph' | 'origin' | 'pending'>;

const SOLVED = 'Solved with queueing theory.';

/** Combines the results that a session has for a what-if, and names the next piece of work. The error is a sentence. */
export async function outcomeOf(
  session: WhatIfSession,
  values: WhatIf,
  file: Summary,
  settings: OutcomeSettings,
): Promise<Outcome | string> {
  let shown: Shown = { changed: file, graph: null, origin: '', pending: null };
  if (countChanges(values) > 0) {
    const solved = await session.solve(values);
    if (solved.type !== 'solved') return solved.type === 'failed' ? solved.error : 'The design could not be solved.';
    shown =
      values.faults.length > 0 ? withFaults(session, values, solved, settings.seed) : withoutFaults(session, values, solved, settings);
  }
  const limit = session.limit(values);
  const needsLimit = limit === null && session.controls.hasLoad;
  // The limit takes a few solutions, and a simulation of the verdicts many seconds.
  const pending = needsLimit && shown.pending !== 'sample' ? 'limit' : shown.pending;
  const before = comparable(session, file, shown.changed);
  return { ...shown, file: before, limit, pending: pending ?? (session.lacksPositions(values) ? 'positions' : null) };
}

/** The file with solved values where the what-if has them. The noise of a simulation would otherwise appear as an effect of the change. */
function comparable({ architecture, solved }: WhatIfSession, file: Summary, changed: Summary): Summary {
  const objectives = measuredObjectives(architecture, solved).map(({ value, accuracy, isSolved }, index) =>
    isSolved && changed.objectives[index]?.isSolved ? { value, accuracy, isSolved } : {},
  );
  return { ...file, objectives: file.objectives.map((objective, index) => ({ ...objective, ...objectives[index] })) };
}

function withoutFaults(session: WhatIfSession, values: WhatIf, solved: Solved, { background, seed }: OutcomeSettings): Shown {
  const shown = { changed: solved.summary, graph: solved.graph, origin: SOLVED, pending: null };
  if (!solved.needsSimulation || !background) return shown;
  const run = session.simulated(values, false, seed);
  if (!run) return { ...shown, pending: 'verdicts' };
  return run.type === 'simulated' ? { ...shown, changed: { ...solved.summary, objectives: run.objectives }, graph: run.graph } : shown;
}

function withFaults(session: WhatIfSession, values: WhatIf, solved: Solved, seed: number): Shown {
  const { expectations } = session.scenario(values);
  const [sample, full] = [true, false].map((isSample) => session.simulated(values, isSample, seed));
  const run = [full, sample].find((each) => each?.type === 'simulated');
  const [error = null] = [sample, full].flatMap((each) => (each?.type === 'failed' ? each.error : []));
  // The solver ignores faults, so only its costs stay.
  const objectives = solved.summary.objectives.map((objective, index) => {
    const place = expectations.indexOf(index);
    if (place < 0) return objective;
    const { verdict = 'unknown', value = null, accuracy = '', remark = null } = run?.objectives[place] ?? {};
    return { ...objective, verdict, value, accuracy, isSolved: false, remark: run === full ? remark : null };
  });
  const changed = { ...solved.summary, objectives };
  if (!run) {
    const nodes = solved.graph.nodes.map((node) => ({ ...node, problem: null }));
    const origin = `${error === null ? '' : `${error} `}The cards show the metrics without the faults.`;
    return { changed, graph: { ...solved.graph, nodes }, origin, pending: error === null ? 'sample' : null };
  }
  const origin = `Simulated: the first ${FAULT_DURATION}s of the faults, ${counted(run.replications, 'replication')}.`;
  return {
    changed,
    graph: run.graph,
    origin: error === null ? origin : `${origin} There are no verdicts. ${error}`,
    pending: full === undefined && expectations.length > 0 ? 'verdicts' : null,
  };
}
