import { dataRange, instanceRange } from '../../../contracts/sizing.js';
import { wideColumnDatabaseOnAws } from './aws.js';
import { wideColumnDatabase } from './behaviour.js';
import { wideColumnBill } from './bill.js';
import { wideColumnDatabaseRules } from './checks.js';
import { wideColumnContainer } from './container.js';
import { wideColumnReplication } from './replication.js';
import { defineKind } from '../../define-kind.js';
import { engineOf } from './engines/index.js';

export const wideColumnDatabaseKind = defineKind('wide_column_database', {
  behaviour: wideColumnDatabase,
  rules: wideColumnDatabaseRules,
  clouds: { aws: { plan: wideColumnDatabaseOnAws, bill: wideColumnBill } },
  sizing: (view, architecture) =>
    engineOf(view).units
      ? []
      : [
          dataRange(view, architecture, {
            name: 'replicas',
            written: view.replicas,
            least: Math.max(3, view.N),
            storage: view.storage,
            copies: view.N,
          }),
          instanceRange(view, { usual: 8 }),
        ],
  partition: wideColumnReplication,
  container: wideColumnContainer,
});
