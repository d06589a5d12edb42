import { metricOrZero, BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';

export function scheduleBill(usage: Usage): Bill {
  return new BillBuilder(usage).events('starts', 'scheduler.invocation', metricOrZero(usage, 'offered')).bill();
}
