import { metadata, selector, type KubernetesObject, type Named } from './objects.js';

/** An entry point for users: a Gateway for HTTP, or a LoadBalancer Service for layer 4. */
export interface Entry extends Named {
  readonly layer: 'l4' | 'l7';
  readonly secure: boolean;
  /** Domain names that point to it. */
  readonly hosts: readonly string[];
  /** The first workload gets the requests that no path selects. */
  readonly behind: readonly { readonly name: string; readonly port: number; readonly path: string }[];
}

const API = 'gateway.networking.k8s.io/v1';

/** The GatewayClass in the installation guide of Envoy Gateway. The kustomization sets it for all Gateways. */
export const GATEWAY_CLASS = 'eg';

/** Maximum number of rules, and of host names, in one HTTPRoute. */
const ROUTE_LIMIT = 16;

export function entryObjects(entry: Entry): KubernetesObject[] {
  return entry.layer === 'l7' ? [gateway(entry), ...routes(entry)] : [balancer(entry)];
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

/** The routes to the workloads, and one from HTTP to HTTPS. The longest matching prefix wins. */
function routes(entry: Entry): KubernetesObject[] {
  const route = (name: string, sectionName: string, spec: object): KubernetesObject => ({
    apiVersion: API,
    kind: 'HTTPRoute',
    metadata: metadata(entry, name),
    spec: { parentRefs: [{ name: entry.name, sectionName }], ...spec },
  });
  const all = entry.behind.map(({ name, port, path }, index) => ({
    matches: [{ path: { type: 'PathPrefix', value: index === 0 ? '/' : path } }],
    backendRefs: [{ name, port }],
  }));
  const specs = chunks(entry.hosts).flatMap((hostnames) =>
    chunks(all).map((rules) => ({ ...(hostnames.length > 0 && { hostnames }), rules })),
  );
  const redirect = { type: 'RequestRedirect', requestRedirect: { scheme: 'https', statusCode: 301 } };
  return [
    ...specs.map((spec, index) => route(index === 0 ? entry.name : `${entry.name}.${index + 1}`, 'https', spec)),
    route(`${entry.name}.redirect`, 'http', { rules: [{ filters: [redirect] }] }),
  ];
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
