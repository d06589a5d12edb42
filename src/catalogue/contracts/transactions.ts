import { groupBy } from '../../base/index.js';
import type { Architecture, FlowStep, TransactionStep } from '../../model/index.js';
import { selector } from './selector.js';

function* transactionsIn(steps: readonly FlowStep[]): Generator<TransactionStep> {
  for (const step of steps) {
    if (step.step === 'transaction') yield step;
    if (step.step === 'call') for (const inner of [step.then, step.onMiss, step.onFailure]) yield* transactionsIn(inner ?? []);
    else yield* transactionsIn(step.step === 'parallel' ? step.branches : step.steps);
  }
}

const byDatabase = selector(({ flows }) =>
  groupBy(
    flows.flatMap(({ steps }) => [...transactionsIn(steps)]),
    ({ database }) => database,
  ),
);

/** The `transaction` blocks of all flows that hold a connection to a database. */
export function transactionsOn(architecture: Architecture, database: string): readonly TransactionStep[] {
  return byDatabase(architecture).get(database) ?? [];
}
