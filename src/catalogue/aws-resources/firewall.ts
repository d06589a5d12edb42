import { isKind, type Component } from '../../model/index.js';
import type { ComponentView } from '../contracts/behaviour.js';
import type { FirewallPlan } from './plan.js';
import { viewOf } from '../contracts/view.js';
import type { PlanContext } from './cloud-kind.js';
import { VIEWER_ADDRESS_HEADER } from './closed-origins.js';
import { accessOf } from './permissions.js';
import { FIREWALL_BODY_SIZE } from './export-limits.js';
import { explaining, omitting } from '../plan-parts/note.js';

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
  readonly rate_limit?: ComponentView<'load_balancer'>['rate_limit'];
}

/** The clients that can connect to a component. */
export type Audience = 'network' | 'internet' | 'cdn';

/** The web ACL of a component: with the managed rules for a `waf` in front of it, and with a rule for a `rate_limit`. */
export function firewallOf(view: ProtectedComponent, audience: Audience, context: PlanContext): FirewallPlan | null {
  const wafs = context.wafsBefore(view.id).flatMap((id) => context.find(id) ?? []);
  const [waf] = wafs.map((component) => viewOf<'waf'>(component));
  if (wafs.length > 1)
    context.note(view.component, `AWS allows one WAF in front of it: \`${waf?.id ?? ''}\`. The others are not exported.`);
  const limit = view.rate_limit ?? waf?.rate_limit;
  const managedRules = waf !== undefined;
  const settings = { managedRules, counts: waf?.mode === 'count', uploads: managedRules && takesUploads(view, context) };
  if (limit === undefined) return managedRules ? { rate: null, ...settings } : null;
  if (view.rate_limit !== undefined && waf?.rate_limit !== undefined)
    context.note(view.component, `Its web ACL has one rate limit, so that of \`${waf.id}\` is not exported for it.`);
  else if (waf?.rate_limit !== undefined && context.targetsOfWaf(waf.id).length > 1)
    context.note(waf.component, 'Each component behind it has its own web ACL, which counts the requests for `rate_limit` separately.');
  const counted = typeof limit === 'number' ? ({ per: 'all' } as const) : clientsOf(view, audience, context);
  if (!counted) return managedRules ? { rate: null, ...settings } : null;
  const perSecond = typeof limit === 'number' ? limit : limit.amount;
  const limitPerWindow = Math.max(MIN_LIMIT, Math.round(perSecond * WINDOW));
  context.note(
    view.component,
    `The WAF applies its rate limit over ${WINDOW} s: ${limitPerWindow} requests. Further requests are rejected until the count falls.`,
  );
  return { rate: { limit: limitPerWindow, window: WINDOW, ...counted }, ...settings };
}

/** The header that API Gateway overwrites with the address of its client. An HTTP API cannot set `X-Forwarded-For`. */
export const GATEWAY_CLIENT_HEADER = 'x-client-ip';

/** The source of the address of a client. Null when the WAF would count the addresses of a proxy. */
function clientsOf(
  { id, component }: ProtectedComponent,
  audience: Audience,
  context: PlanContext,
): { per: 'client'; header?: string } | null {
  const edges = context.callsTo(id);
  const hides = (proxy: Component): boolean =>
    !isKind(proxy, 'dns') && !isKind(proxy, 'waf') && !(isKind(proxy, 'cdn') && context.isPrivate(proxy.id));
  const chains = edges
    .flatMap(({ calls }) => calls)
    .map(({ proxies }) => proxies.flatMap((each) => context.find(each) ?? []).filter(hides));
  const isOnlyBehind = (kind: string): boolean =>
    chains.every((chain) => chain.length === 1 && chain.every((proxy) => isKind(proxy, kind)));
  if (audience === 'cdn' && isOnlyBehind('cdn')) return { per: 'client', header: VIEWER_ADDRESS_HEADER };
  const [
    proxy = context
      .outsideCallersOf(id)
      .flatMap((each) => context.find(each) ?? [])
      .find((each) => isKind(each, 'cdn')),
  ] = chains.flat();
  if (!proxy) {
    if (audience === 'internet' && edges.some(({ from }) => from !== null))
      context.note(component, 'Its callers in the network share the addresses of the NAT gateways, and so their `rate_limit`.');
    return { per: 'client' };
  }
  if (isKind(proxy, 'api_gateway') && isOnlyBehind('api_gateway')) return { per: 'client', header: GATEWAY_CLIENT_HEADER };
  const reason =
    isKind(proxy, 'cdn') && audience === 'internet'
      ? `it also admits other callers than \`${proxy.id}\`, which can forge \`X-Forwarded-For\`. Send all requests through \`${proxy.id}\`, or limit them where they enter`
      : `the WAF would count all clients behind \`${proxy.id}\` as a few. Limit them where they enter`;
  context.note(component, omitting(explaining(['rate_limit'], `\`rate_limit\` is not exported, because ${reason}.`)), 'action');
  return null;
}

/** True if a flow through the component has large requests, or writes to storage. */
function takesUploads({ id }: ProtectedComponent, context: PlanContext): boolean {
  return (
    writesFiles(id, context) || context.callsTo(id).some(({ calls }) => calls.some(({ size }) => size.request > FIREWALL_BODY_SIZE.formula))
  );
}

function writesFiles(id: string, context: PlanContext): boolean {
  const through = new Set(context.callsTo(id).flatMap(({ flows }) => flows));
  return context.components
    .filter((component) => isKind(component, 'object_storage') || isKind(component, 'file_storage'))
    .flatMap((storage) => context.callsTo(storage.id))
    .some((edge) => accessOf(edge).has('write') && edge.flows.some((flow) => through.has(flow)));
}
