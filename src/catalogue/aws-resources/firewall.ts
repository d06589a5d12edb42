import { isKind, type Component } from '../../model/index.js';
import type { View } from '../contracts/behaviour.js';
import type { FirewallPlan } from './plan.js';
import { viewOf } from '../contracts/view.js';
import type { PlanContext } from './cloud-kind.js';
import { accessOf } from './permissions.js';

/** Managed rule groups of AWS against common attacks and known bad inputs, such as Log4Shell (CKV_AWS_192). */
export const MANAGED_RULES = ['AWSManagedRulesCommonRuleSet', 'AWSManagedRulesKnownBadInputsRuleSet'];

/**
 * The window of rate limits in seconds, and the minimum limit of AWS WAF
 * (docs.aws.amazon.com/waf/latest/developerguide/waf-rule-statement-type-rate-based.html).
 */
const WINDOW = 60;
const MIN_LIMIT = 10;

interface ProtectedComponent {
  readonly id: string;
  readonly component: Component;
  readonly rate_limit?: View<'load_balancer'>['rate_limit'];
}

/** The web ACL of a component: with the managed rules for a `waf` in front of it, and with a rule for a `rate_limit`. */
export function firewallOf(view: ProtectedComponent, isPublic: boolean, context: PlanContext): FirewallPlan | null {
  const wafs = context.wafsBefore(view.id).flatMap((id) => context.find(id) ?? []);
  const [waf] = wafs.map((component) => viewOf<'waf'>(component));
  if (wafs.length > 1)
    context.note(view.component, `AWS allows one WAF in front of it: \`${waf?.id ?? ''}\`. The others are not exported.`);
  const limit = view.rate_limit ?? waf?.rate_limit;
  const managedRules = waf !== undefined || ((isPublic || limit !== undefined) && context.keeps(view.component, 'firewall'));
  const settings = { managedRules, counts: waf?.mode === 'count', uploads: managedRules && takesUploads(view.id, context) };
  if (limit === undefined) return managedRules ? { rate: null, ...settings } : null;
  const perSecond = typeof limit === 'number' ? limit : limit.amount;
  const limitPerWindow = Math.max(MIN_LIMIT, Math.round(perSecond * WINDOW));
  context.note(
    view.component,
    `The WAF applies its rate limit over ${WINDOW} s: ${limitPerWindow} requests. Further requests are rejected until the count falls.`,
  );
  return { rate: { limit: limitPerWindow, window: WINDOW, per: typeof limit === 'number' ? 'all' : 'client' }, ...settings };
}

/** True if a flow through the component writes to storage. */
function takesUploads(id: string, context: PlanContext): boolean {
  const through = new Set(context.callsTo(id).flatMap(({ flows }) => flows));
  return context.components
    .filter((component) => isKind(component, 'object_storage') || isKind(component, 'file_storage'))
    .flatMap((storage) => context.callsTo(storage.id))
    .some((edge) => accessOf(edge).has('write') && edge.flows.some((flow) => through.has(flow)));
}
