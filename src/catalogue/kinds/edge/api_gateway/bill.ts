import { metricOrZero, BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';

export function gatewayBill(usage: Usage): Bill {
  return new BillBuilder(usage).events('requests', 'apigateway.request', metricOrZero(usage, 'throughput')).bill();
}
