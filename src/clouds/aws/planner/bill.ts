import { monthly, BillBuilder, type Traffic, type Usage } from '../resources/bill-builder.js';
import type { Bill } from '../../../modelling/bill.js';
import { pricesFor } from '../resources/prices.js';
import { billOfKind } from '../../../kinds/registry.js';
import type { Architecture, Component } from '../../../model/index.js';
import { known, type Estimates } from '../../../modelling/metrics/estimate.js';
import type { Estimate } from '../../../network/index.js';

/** The monthly bill of a component from the price list. A written `cost` replaces it. */
export function billOf(architecture: Architecture, component: Component, metrics: Estimates, traffic: Traffic): Bill {
  const usage: Usage = { architecture, component, priceOf: pricesFor(architecture, component), metrics, traffic };
  return [...billOfKind(component, usage), ...transferLines(usage)];
}

/** Monthly traffic with the internet at the first price, in gigabytes. */
const FIRST_TIER = 10 * 1024;

/** The bill of outgoing traffic. Traffic between zones is charged on both sides, traffic between regions once. */
function transferLines(usage: Usage): Bill {
  const { internet, zones, regions, nat } = usage.traffic;
  const bill = new BillBuilder(usage);
  const sent = (bytes: number): Estimate => monthly(known(bytes, 'what flows send in a month'));
  const gigabytes = sent(internet).value ?? 0;
  if (internet > 0)
    bill.line('traffic with users, the first 10 TB', 'xfer.internet', known(Math.min(gigabytes, FIRST_TIER), 'what flows send in a month'));
  if (gigabytes > FIRST_TIER)
    bill.line('traffic with users beyond 10 TB', 'xfer.internet.more', known(gigabytes - FIRST_TIER, 'what flows send in a month'));
  if (zones > 0) bill.line('traffic to other zones, out and in', 'xfer.az', sent(2 * zones));
  if (regions > 0) bill.line('traffic to other regions', 'xfer.region', sent(regions));
  if (nat > 0) bill.line('traffic through NAT gateways', 'nat.gb', sent(nat));
  return bill.bill();
}
