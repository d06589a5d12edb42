import { metricOrZero, BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { addRateLimit } from '../../../aws-resources/firewall-bill.js';
import { GIB, HOURS_PER_MONTH } from '../../../aws-resources/prices.js';
import type { View } from '../../../contracts/behaviour.js';
import { derive, known } from '../../../contracts/metrics/estimate.js';
import { REQUESTS_PER_CONNECTION } from '../../../contracts/primitives/tls.js';
import { layerOf } from './settings.js';

/**
 * New connections per second in one capacity unit (AWS, "Elastic Load Balancing pricing"): of an Application Load Balancer, and of a Network Load
 * Balancer without and with TLS.
 */
const CONNECTIONS_PER_UNIT = { http: 25, tcp: 800, tls: 50 };
/** Bytes of requests and responses per hour in one capacity unit, for all of them (source as for `CONNECTIONS_PER_UNIT`). */
const BYTES_PER_UNIT = GIB;

/** A load balancer costs a price per hour, and capacity units: for its connections or for its bytes, whichever needs more units. */
export function balancerBill(view: View<'load_balancer'>, usage: Usage): Bill {
  if (view.type === 'hardware') return [`${view.id} is a hardware load balancer, which has no list price; write its \`cost\``];
  const family = layerOf(view) === 'l4' ? 'nlb' : 'alb';
  const endsTls = view.tls === 'terminate' || view.tls === 'reencrypt';
  const connections = CONNECTIONS_PER_UNIT[family === 'alb' ? 'http' : endsTls ? 'tls' : 'tcp'];
  const calls = metricOrZero(usage, 'throughput');
  const byConnections = (calls.value ?? 0) / REQUESTS_PER_CONNECTION / connections;
  const byBytes = (usage.received * 3600) / BYTES_PER_UNIT;
  const bill = new BillBuilder(usage)
    .line('the balancer', `${family}.hour`, known(HOURS_PER_MONTH, 'a month'))
    .line(
      byBytes > byConnections
        ? 'capacity units, of 1 GB in an hour'
        : `capacity units, of ${connections} new connections per second with ${REQUESTS_PER_CONNECTION} requests each`,
      `${family}.lcu`,
      byBytes > byConnections
        ? known(HOURS_PER_MONTH * byBytes, 'bytes per hour / 1 GB × 730 h')
        : derive(
            'requests / requests of a unit × 730 h',
            [calls],
            (rate) => (HOURS_PER_MONTH * rate) / REQUESTS_PER_CONNECTION / connections,
          ),
    );
  return (layerOf(view) === 'l7' ? addRateLimit(bill, view, usage) : bill).bill();
}
