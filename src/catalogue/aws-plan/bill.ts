import { billOfKind, pricedMetricsOf } from '../kinds/registry.js';
import type { Bill, ComponentUsage } from '../contracts/bill.js';
import { viewOf } from '../contracts/view.js';
import type { Estimate } from '../../queueing/network/index.js';
import { pricesFor } from '../aws-resources/prices.js';

/** The monthly bill of a component from the price list, without its traffic. */
export function awsBill(usage: ComponentUsage): Bill {
  return billOfKind(usage.component, { ...usage, priceOf: pricesFor(usage.architecture, usage.component) });
}

export function awsPricedMetrics(usage: Omit<ComponentUsage, 'received'>): Readonly<Record<string, Estimate>> | null {
  const { architecture, component } = usage;
  return pricedMetricsOf(component)?.(viewOf(component), { ...usage, priceOf: pricesFor(architecture, component) }) ?? null;
}
