import { monthly, metricOrZero, BillBuilder, type Usage } from '../../../clouds/aws/resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { addFirewall } from '../../../clouds/aws/resources/firewall-bill.js';
import type { View } from '../../../modelling/behaviour.js';

export function cdnBill(view: View<'cdn'>, usage: Usage): Bill {
  const bill = new BillBuilder(usage)
    .line('responses to users', 'cloudfront.gb', monthly(metricOrZero(usage, 'egress')))
    .events('requests', 'cloudfront.request', metricOrZero(usage, 'throughput'));
  return addFirewall(bill, view, usage).bill();
}
