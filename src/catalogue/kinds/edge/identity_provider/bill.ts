import { BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { known } from '../../../contracts/metrics/estimate.js';
import { viewsOf } from '../../../contracts/view.js';

/** The bill assumes that every user logs in at least once a month. Attackers have no accounts. */
export function identityBill(usage: Usage): Bill {
  const people = viewsOf(usage.architecture, 'users')
    .filter(({ malicious }) => !malicious)
    .reduce((sum, users) => sum + (users.count ?? users.clients), 0);
  return new BillBuilder(usage).line('users that log in', 'cognito.user', known(people, 'clients of all users')).bill();
}
