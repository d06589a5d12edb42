import { billOfKind } from '../../../kinds/registry.js';
import type { Bill, ComponentUsage } from '../../../modelling/bill.js';
import { pricesFor } from '../resources/prices.js';

/** The monthly bill of a component from the price list, without its traffic. */
export function awsBill(usage: ComponentUsage): Bill {
  return billOfKind(usage.component, { ...usage, priceOf: pricesFor(usage.architecture, usage.component) });
}
