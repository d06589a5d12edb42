import { isKind } from '../../../model/index.js';
import type { View } from '../../../modelling/behaviour.js';
import { callGraph } from '../../../modelling/call-graph.js';
import { known } from '../../../modelling/metrics/estimate.js';
import { componentAt } from '../../../modelling/view.js';
import { metricOrZero, type Usage, type BillBuilder } from './bill-builder.js';
import { MANAGED_RULES } from './firewall.js';

/** Kinds that call from the internet. */
const OUTSIDE = ['source', 'dns', 'cdn'] as const;

/**
 * Adds the AWS WAF that the export places in front of everything public, or that limits the request rate. A `waf` of the design has a bill of its own.
 */
export function addFirewall(
  bill: BillBuilder,
  view: Pick<View<'load_balancer'>, 'id' | 'public'> & { readonly rate_limit?: unknown },
  usage: Usage,
): BillBuilder {
  const { architecture } = usage;
  const callers = callGraph(architecture)
    .callers(view.id)
    .flatMap((id) => componentAt(architecture, id) ?? []);
  const isOpen = view.public && callers.some((caller) => OUTSIDE.some((kind) => isKind(caller, kind)));
  if (callers.some((caller) => isKind(caller, 'waf')) || !(isOpen || view.rate_limit !== undefined)) return bill;
  return bill
    .line('AWS WAF web ACL (added by the export)', 'waf.acl', known(1, 'one'))
    .line('AWS WAF rules (added by the export)', 'waf.rule', known(MANAGED_RULES.length + (view.rate_limit === undefined ? 0 : 1), 'rules'))
    .events('AWS WAF requests (added by the export)', 'waf.request', metricOrZero(usage, 'throughput'));
}
