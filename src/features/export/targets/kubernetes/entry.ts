import type { Component } from '../../../../model/index.js';
import { pathExpression, rulesOf, wildcardPath, type RequestMatch } from '../../../../catalogue/plan-parts/request-match.js';
import type { Note } from '../../../../catalogue/plan-parts/routing.js';
import type { Edge } from '../../../../catalogue/plan-parts/traffic-edge.js';
import { proxyTargets, sharing, type ProxyContext, type ProxyTarget } from '../../programs/proxy-targets.js';
import { metadata, selector, type KubernetesObject, type Named } from './objects.js';
import { securityPolicies, type Authentication } from './authentication.js';
import { fixedSharesNote } from '../../../../catalogue/kinds/edge/load_balancer/split.js';

/** An entry point for users: a Gateway for HTTP, or a LoadBalancer Service for layer 4. */
export interface Entry extends Named {
  readonly id: string;
  readonly layer: 'l4' | 'l7';
  readonly secure: boolean;
  readonly authentication: Authentication | null;
  /** True if programs call it too. They use the Services behind it. */
  readonly isBypassed: boolean;
  /** Domain names that point to it. */
  readonly hosts: readonly string[];
  readonly behind: readonly ProxyTarget[];
}

/** The targets of an entry point. Each region is a cluster, with its own rules. */
export function entryTargets(
  component: Component,
  workloads: readonly Pick<ProxyTarget, 'id' | 'name' | 'port'>[],
  design: ProxyContext & {
    readonly edges: readonly Edge[];
    readonly regionOf: (id: string) => Component | null;
    readonly forwards: (id: string) => boolean;
  },
  note: Note,
): ProxyTarget[] {
  const isForwarded = (way: readonly string[]): boolean =>
    way.includes(component.id) && way.slice(way.lastIndexOf(component.id)).every(design.forwards);
  const behind = workloads.map(({ id, name, port }) => {
    const calls = design.edges.flatMap((edge) => (edge.to === id ? edge.calls.filter(({ way }) => isForwarded(way)) : []));
    return { id, name, port, calls };
  });
  const targets = [...Map.groupBy(behind, ({ id }) => design.regionOf(id)).values()].flatMap((here) =>
    proxyTargets(component, here, design, note, 'one target'),
  );
  const fixed = fixedSharesNote(targets);
  if (fixed) note(fixed);
  if (rulesOf(targets).some(({ match }) => match.segments.includes(null)))
    note('Its routes with parameters are regular expressions. Your Gateway must test them before prefixes, as Envoy Gateway does.');
  return targets;
}

const API = 'gateway.networking.k8s.io/v1';

/** The GatewayClass in the installation guide of Envoy Gateway. The kustomization sets it for all Gateways. */
export const GATEWAY_CLASS = 'eg';

/** Maximum number of rules, and of host names, in one HTTPRoute. */
const ROUTE_LIMIT = 16;

export function entryObjects(entry: Entry): KubernetesObject[] {
  return entry.layer === 'l7' ? [gateway(entry), ...securityPolicies(entry), ...routes(entry)] : [balancer(entry)];
}

/** Public entry points use TLS, even if the design has none. */
function gateway(entry: Entry): KubernetesObject {
  const tls = { mode: 'Terminate', certificateRefs: [{ name: certificateOf(entry) }] };
  const listeners = [
    { name: 'https', protocol: 'HTTPS', port: 443, tls },
    { name: 'http', protocol: 'HTTP', port: 80 },
  ];
  return { apiVersion: API, kind: 'Gateway', metadata: metadata(entry), spec: { gatewayClassName: GATEWAY_CLASS, listeners } };
}

/** The routes to the workloads, and one from HTTP to HTTPS. */
function routes(entry: Entry): KubernetesObject[] {
  const route = (name: string, sectionName: string, spec: object): KubernetesObject => ({
    apiVersion: API,
    kind: 'HTTPRoute',
    metadata: metadata(entry, name),
    spec: { parentRefs: [{ name: entry.name, sectionName }], ...spec },
  });
  const rule = (target: ProxyTarget, match: object): object => ({
    matches: [match],
    backendRefs: sharing(target, entry.behind).map(({ name, port, weight }) => ({ name, port, ...(weight !== undefined && { weight }) })),
    timeouts: { request: requestTimeout(sharing(target, entry.behind)) },
  });
  // A Gateway answers a request without a rule with 404.
  const fallback = entry.behind.find(({ isDefault }) => isDefault);
  const all = [
    ...(fallback ? [rule(fallback, { path: { type: 'PathPrefix', value: '/' } })] : []),
    ...rulesOf(entry.behind).map(({ target, match }) =>
      rule(target, { path: pathOf(match), ...(match.method !== null && { method: match.method }) }),
    ),
  ];
  const specs = chunks(entry.hosts).flatMap((hostnames) =>
    chunks(all).map((rules) => ({ ...(hostnames.length > 0 && { hostnames }), rules })),
  );
  const redirect = { type: 'RequestRedirect', requestRedirect: { scheme: 'https', statusCode: 301 } };
  return [
    ...specs.map((spec, index) => route(index === 0 ? entry.name : `${entry.name}.${index + 1}`, 'https', spec)),
    route(`${entry.name}.redirect`, 'http', { rules: [{ filters: [redirect] }] }),
  ];
}

function pathOf(match: RequestMatch): object {
  if (match.segments.includes(null)) return { type: 'RegularExpression', value: pathExpression(match) };
  return { type: match.hasRest ? 'PathPrefix' : 'Exact', value: wildcardPath({ ...match, hasRest: false }) };
}

/** A duration of the Gateway API has at most five digits for each unit. `0s` is no timeout. */
function requestTimeout(targets: readonly ProxyTarget[]): string {
  const seconds = Math.max(...targets.map(({ timeout }) => timeout));
  if (seconds > 99_999 || targets.some(({ hasSockets }) => hasSockets)) return '0s';
  return Number.isInteger(seconds) || seconds > 99 ? `${Math.ceil(seconds)}s` : `${Math.max(1, Math.round(seconds * 1000))}ms`;
}

/** Divides a list into parts that fit into a route. An empty list is one empty part. */
function chunks<T>(items: readonly T[]): T[][] {
  return Array.from({ length: Math.max(1, Math.ceil(items.length / ROUTE_LIMIT)) }, (_, index) =>
    items.slice(index * ROUTE_LIMIT, (index + 1) * ROUTE_LIMIT),
  );
}

/** The name of the Secret with the certificate of an entry point. */
export function certificateOf({ name }: Named): string {
  return `${name}-tls`;
}

function balancer(entry: Entry): KubernetesObject {
  const [first] = entry.behind;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(entry),
    spec: {
      type: 'LoadBalancer',
      // Keeps the address of the client, and sends traffic only to nodes with a pod.
      externalTrafficPolicy: 'Local',
      selector: selector({ name: first?.name ?? entry.name }),
      ports: [{ name: 'main', port: entry.secure ? 443 : 80, targetPort: first?.port ?? 80 }],
    },
  };
}
