import { BASELINE } from '../../../../../catalogue/aws-plan/security-defaults.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { FirewallPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { record, type Fields } from '../syntax/blocks.js';

/** The suffix of the call, beside that of the load balancer or the CDN. */
export const FIREWALL = '-firewall';

/** `target` has the inputs that differ between a load balancer and a CDN. */
export function callFirewall(root: Root, region: RegionPlan, origin: Origin, plan: FirewallPlan, target: Fields): void {
  const { rate } = plan;
  const firewall = new Call(root, 'firewall', region, origin, FIREWALL);
  firewall.name('web_acl', origin.key, 128);
  firewall.pass({
    ...target,
    only_count: plan.counts,
    uploads: plan.uploads,
    rate_limit: rate && record({ requests: rate.limit, window_seconds: rate.window, per: rate.per, header: rate.header }),
    managed_rules: plan.managedRules ? BASELINE.managedRules : [],
  });
}
