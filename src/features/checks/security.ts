import { shortList } from '../../base/index.js';
import { callsIn } from '../../catalogue/contracts/call-graph.js';
import { kindFamilyOf, PERSONAL_DATA_CLASSES } from '../../catalogue/contracts/declarations.js';
import { isEntryPoint } from '../../catalogue/contracts/topology.js';
import { atProperty, rule, setProperty, designRule, type Rule, type RuleContext } from '../../catalogue/contracts/rule.js';
import { viewAt } from '../../catalogue/contracts/view.js';
import { isKind, property, statedOperatorOf, type Component, type Fix, type Flow } from '../../model/index.js';
import { engineOfComponent } from '../../catalogue/kinds/engine-registry.js';
import { callPathTo, callRowsOf, type CallRow } from '../../catalogue/contracts/call-table.js';
import type { RuleCode } from '../../catalogue/contracts/rule-code.js';
import { openingWord } from '../../catalogue/contracts/opening-word.js';

const NO_AUTHENTICATION: RuleCode = 'public/no-authentication';

export const securityRules: readonly Rule[] = [
  rule(
    'public/no-tls',
    {
      concern: 'security',
      gap: 'TLS',
      asksFor: 'tls',
      on: 'placed',
      severity: 'warning',
      reminder: true,
      title: 'The public entry point does not use TLS',
      standard: 'OWASP Top 10:2025 A04 (Cryptographic Failures); AWS Well-Architected SEC09-BP02 (Enforce encryption in transit)',
      doc: 'Anyone on the network path can read and change the traffic of users. Let the entry point terminate TLS. If it passes TLS through, a component behind it must terminate it.',
      fixable: true,
    },
    (entry, found, context) => {
      if (!entry.public || isKind(entry.component, 'dns') || !isEntryPoint(entry.id, context)) return;
      const unencrypted = plaintextAt(entry.component, context);
      if (!unencrypted) return;
      const through = unencrypted.id === entry.id ? '' : ` (passed through by ${entry.name})`;
      found(
        entry.component,
        `${openingWord('users', context.architecture)} reach ${unencrypted.name}${through} without TLS`,
        encrypt(unencrypted),
      );
    },
  ),
  designRule(
    'public/no-authentication',
    {
      concern: 'security',
      gap: 'authentication',
      severity: 'warning',
      reminder: true,
      title: 'Users can write without authentication',
      standard: 'OWASP API Security Top 10:2023 API2 (Broken Authentication)',
      doc: 'A request from the internet changes data, and no component on its path authenticates the sender. Authenticate at the load balancer, the gateway, the web server or in the application, and declare it with `authentication`. For an entry that is anonymous by intent, such as one for crash reports, the second fix writes an `arch-ignore` comment.',
      fixable: true,
      safe: false,
    },
    (found, context) => {
      const writes: (WritePath & { readonly flow: Flow; readonly guard: Component })[] = [];
      for (const flow of context.architecture.flows) {
        const origin = context.component(flow.origin);
        if (!origin || !isKind(origin, 'users')) continue;
        const path = unguardedWrite(flow, context);
        const guard =
          path?.passed.find((component) => isKind(component, 'web_server') || isKind(component, 'api_gateway')) ??
          path?.passed.find((component) => isKind(component, 'load_balancer'));
        if (path && guard) writes.push({ ...path, flow, guard });
      }
      for (const [guard, own] of Map.groupBy(writes, (each) => each.guard)) {
        const [first] = own;
        if (!first) continue;
        // A layer 4 load balancer does not read requests and cannot authenticate them.
        const canAuthenticate = (engineOfComponent(guard)?.layer ?? property(guard, 'layer')) !== 'l4';
        const flows = own.map(({ flow }) => flow.name);
        found(
          guard,
          `${first.flow.name} writes to ${first.store.name}, and no component on its path authenticates the request`,
          ...(canAuthenticate ? [setProperty(guard, 'authentication', 'oidc')] : []),
          ...(canAuthenticate && guard.parent === null ? [acceptAnonymous(guard, flows)] : []),
        );
      }
    },
  ),
  rule(
    'data/unencrypted-personal',
    {
      concern: 'security',
      gap: 'encryption',
      asksFor: 'at_rest',
      on: 'placed',
      severity: 'error',
      title: 'Personal data is stored unencrypted',
      standard: 'OWASP Top 10:2025 A04 (Cryptographic Failures); AWS Well-Architected SEC08-BP02 (Enforce encryption at rest)',
      doc: 'Anyone who finds a lost disk or snapshot can read it. Encryption at rest costs next to nothing on any cloud. Regulations expect it for personal, payment and health data.',
      fixable: true,
    },
    (store, found, { architecture }) => {
      // Another rule reports personal data in a CDN.
      if (isKind(store.component, 'cdn')) return;
      const dataset = viewAt(architecture, datasetOf(store.component), 'dataset');
      const what = dataset && PERSONAL_DATA_CLASSES.get(dataset.classification);
      if (!dataset || what === undefined || store.encryption === 'at_rest' || store.encryption === 'both') return;
      if (property(store.component, 'client_side_encryption') === true) return;
      found(
        atProperty(store, 'encryption'),
        `${store.name} stores ${dataset.name} (${what}) unencrypted`,
        setProperty(store.component, 'encryption', store.encryption === 'in_transit' ? 'both' : 'at_rest'),
      );
    },
  ),
];

/** The comment covers all flows of the component, so the fix names them. */
function acceptAnonymous({ name, source }: Component, flows: readonly string[]): Fix {
  const reason = `anyone may use ${shortList(flows, 4)}`;
  const text = `// arch-ignore ${NO_AUTHENTICATION}: ${reason}\n${' '.repeat(source.start.character)}`;
  return {
    title: `Accept anonymous writes at ${name}, if ${reason}`,
    changes: [{ change: 'replace', source: { ...source, end: source.start }, text }],
    interactive: true,
  };
}

function datasetOf(component: Component): string | undefined {
  const id = property(component, 'holds');
  return typeof id === 'string' ? id : undefined;
}

/** The component at which a connection from users arrives in plain text; null when TLS ends properly. */
function plaintextAt(component: Component, context: RuleContext, seen = new Set<string>()): Component | null {
  if (seen.has(component.id)) return null;
  seen.add(component.id);
  const tls = property(component, 'tls');
  const encryption = property(component, 'encryption');
  if (tls === 'terminate' || tls === 'reencrypt' || encryption === 'in_transit' || encryption === 'both') return null;
  // A managed endpoint without settings for encryption, such as a WAF before a load balancer, forwards the traffic as it is.
  if (tls !== 'passthrough' && !(tls === undefined && statedOperatorOf(component) === 'provider')) return component;
  const behind = context.callees(component.id).filter((callee) => isKind(callee, 'placed'));
  for (const callee of behind) {
    const unencrypted = plaintextAt(callee, context, seen);
    if (unencrypted) return unencrypted;
  }
  return null;
}

function encrypt(component: Component): ReturnType<typeof setProperty> {
  if (isKind(component, 'load_balancer') || isKind(component, 'web_server')) return setProperty(component, 'tls', 'terminate');
  return setProperty(component, 'encryption', property(component, 'encryption') === 'at_rest' ? 'both' : 'in_transit');
}

interface WritePath {
  readonly store: Component;
  /** The components on the path of the request. */
  readonly passed: readonly Component[];
}

/** The first write to a store that a request from the internet reaches without authentication. */
function unguardedWrite(flow: Flow, context: RuleContext): WritePath | null {
  // A flow without a public component cannot be reached from the internet.
  if (!callsIn(flow).some((call) => property(context.component(call.to) ?? none, 'public') === true)) return null;
  const guarded = new Set<CallRow | null>();
  for (const row of callRowsOf(flow)) {
    const { call } = row;
    const callee = context.component(call.to);
    if (!callee || guarded.has(row.outer) || authenticates(callee)) guarded.add(row);
    else if (isKind(callee, 'identity_provider')) {
      // A call to an identity provider authenticates the request.
      if (call.mode === 'sync') return null;
      guarded.add(row);
    } else if (call.operation === 'write' && keepsWrites(callee, context))
      return { store: callee, passed: callPathTo(row, 'parent').flatMap((each) => context.component(each.call.to) ?? []) };
  }
  return null;
}

const none = { properties: {} } as Component;

function keepsWrites(store: Component, { architecture }: RuleContext): boolean {
  // Requests that only read fill a cache too.
  const isFill = isKind(store, 'cache') && property(store, 'write') === 'around' && property(store, 'persistence') !== true;
  return !isFill && STORE_FAMILIES.includes(kindFamilyOf(architecture, store));
}

/** True when a component authenticates requests. */
export function authenticates(component: Component): boolean {
  const authentication = property(component, 'authentication');
  return authentication !== undefined && authentication !== 'none';
}

/** Families of kinds that store the data of a write. */
const STORE_FAMILIES: readonly string[] = ['data', 'storage', 'search'];
