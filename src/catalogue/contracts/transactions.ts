import type { Architecture, TransactionStep } from '../../model/index.js';
import { selector } from './selector.js';
import { callRowsOf } from './call-table.js';

const byDatabase = selector(({ flows }) =>
  Map.groupBy(
    [...new Set(flows.flatMap(callRowsOf).flatMap(({ blocks }) => blocks))].filter((block) => block.step === 'transaction'),
    ({ database }) => database,
  ),
);

/** The `transaction` blocks of all flows that hold a connection to a database. */
export function transactionsOn(architecture: Architecture, database: string): readonly TransactionStep[] {
  return byDatabase(architecture).get(database) ?? [];
}
