import { metricOrZero, BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';

export function gatewayBill(usage: Usage): Bill {
  return new BillBuilder(usage).events('requests', 'apigateway.request', metricOrZero(usage, 'throughput')).bill();
}
