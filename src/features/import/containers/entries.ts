import { shortList } from '../../../base/index.js';
import { at, deep, entries, list, number, only, text, texts, unique } from '../data.js';
import { UNCERTAIN } from '../input/templates.js';
import { isProgram } from '../kinds.js';
import { withoutCredentials } from '../secrets/credentials.js';
import { ABSENT, assumed, newComponent, set, type Component, type Notes, type System } from '../system.js';
import { noteUnreadSettings } from '../unread/settings.js';
import type { Cluster, Manifest } from './cluster.js';
import type { Pods, Resolve } from './pods.js';

export const ROUTES = ['HTTPRoute', 'GRPCRoute', 'TCPRoute', 'TLSRoute', 'VirtualService'];
export const ENTRIES = ['Ingress', 'Gateway', 'IngressRoute', 'Route'];

/**
 * Annotations that turn TLS on, as `name=value`. Sources: "Certificate Discovery" of the AWS Load Balancer Controller, "Traefik & Kubernetes
 * with Ingress", and "Creating a route through an Ingress object" of OpenShift.
 */
const ENABLES_TLS =
  /^(?:certificate-arn|managed-certificates|pre-shared-cert|ssl-redirect|router\.tls(?:\.certresolver)?)=(?!false$)|^listen-ports=.*HTTPS|^termination=(?:edge|reencrypt)/s;

type Entry = Pick<Manifest, 'kind' | 'name' | 'namespace' | 'path'>;

/** Adds a load balancer for each ingress controller, Gateway and Service of the type LoadBalancer. */
export function addEntries(
  { components, calls }: System,
  cluster: Cluster,
  resolve: Resolve,
  notes: Notes,
  isOmitted: (entry: Manifest) => boolean,
): void {
  const names = new Set(components.map(({ name }) => name));
  const create = ({ kind, name, namespace, path }: Entry): Component => {
    const isTaken = names.has(name);
    const balancer = newComponent(isTaken ? `${name}-${kind === 'Service' ? 'lb' : kind}` : name, 'load_balancer', `${kind}/${name}`);
    set(balancer, 'redundancy', 'active_active', assumed('the cluster provides it'));
    components.push(balancer);
    names.add(balancer.name);
    return Object.assign(balancer, { scope: namespace, place: path });
  };
  const add = (entry: Entry, targets: readonly Pods[], balancer = create(entry)): Component => {
    balancer.exposed = true;
    const probe = targets.find((each) => each.probe)?.probe;
    const failures = number(probe, 'failureThreshold') ?? 3;
    if (probe)
      set(
        balancer,
        'health_check',
        `{ interval: ${number(probe, 'periodSeconds') ?? 10}s, failures: ${Math.min(10, failures)} }`,
        failures > 10 ? assumed(`10 failures instead of ${failures}`) : undefined,
      );
    calls.push(...targets.map(({ component }) => ({ from: balancer, to: component })));
    return balancer;
  };
  const backends = (entry: Manifest): Pods[] => backendsOf(entry, resolve);
  const attached = cluster.all(...ROUTES).flatMap((route) => {
    const parents = list(route.spec, 'parentRefs')
      .filter((parent) => text(parent, 'kind') !== 'Service')
      .map((parent) => [text(parent, 'namespace'), text(parent, 'name')].filter(Boolean).join('/'));
    return [...parents, ...texts(route.spec, 'gateways').filter((name) => name !== 'mesh')].map((written) => {
      const [name = '', namespace = route.namespace] = withoutCredentials(written).split('/').reverse();
      return { gateway: cluster.find('Gateway', name, namespace) ?? `${namespace}/${name}`, name, route };
    });
  });
  const routes = Map.groupBy(attached, ({ gateway }) => gateway);
  const routed = (gateway: Manifest | string): Pods[] => routes.get(gateway)?.flatMap(({ route }) => backends(route)) ?? [];
  const byController = Map.groupBy(
    cluster.all(...ENTRIES).filter((each) => !isOmitted(each)),
    controllerOf,
  );
  const running = only(components.filter(isIngressController));
  const shared = only([...byController.keys()].filter((key) => typeof key === 'string'));
  for (const [controller, all] of byController) {
    const [first] = all;
    if (!first) continue;
    const namespace = only(unique(all.map((each) => each.namespace))) ?? '';
    const entry = all.length > 1 ? { ...first, name: text(controller), namespace } : first;
    const balancer = add(
      entry,
      first.kind === 'Gateway' ? routed(first) : all.flatMap(backends),
      controller === shared ? running : undefined,
    );
    if (all.length > 1 && balancer !== running)
      Object.assign(balancer, {
        origin: `${first.kind} ${shortList(
          all.map(({ name }) => name),
          3,
        )}`,
      });
    readSettings(balancer, all);
    noteUnreadSettings(balancer, [...all.map(({ value }) => value), ...(routes.get(first) ?? []).map(({ route }) => route.spec)], notes);
  }
  for (const [gateway, [first]] of routes)
    if (typeof gateway === 'string' && first)
      add({ kind: 'Gateway', name: first.name, namespace: '', path: first.route.path }, routed(gateway));
  for (const service of cluster.all('Service')) {
    const type = text(service.spec, 'type');
    const targets = resolve(service.name, service.namespace);
    if (type === 'LoadBalancer' && targets.some(({ component }) => isProgram(component))) set(add(service, targets), 'layer', 'l4');
    else if (type === 'NodePort' || type === 'LoadBalancer' || list(service.spec, 'externalIPs').length > 0)
      for (const { component } of targets) component.exposed = true;
  }
}

export function backendsOf({ spec, namespace }: Manifest, resolve: Resolve): Pods[] {
  return deep(spec, 'service', 'serviceName', 'services', 'backendRefs', 'destination', 'to')
    .filter((backend) => at(backend, 'weight') !== 0)
    .flatMap((backend) => resolve(text(at(backend, 'name') ?? at(backend, 'host') ?? backend), text(backend, 'namespace') || namespace));
}

export function isIngressController({ kind, knownBy, origin }: Component): boolean {
  return kind === 'load_balancer' && knownBy === 'container' && /ingress|traefik/.test(origin);
}

/** The name of the proxy that an entry shares with others. The controllers of AWS and Google create a balancer for each Ingress or group. */
function controllerOf(entry: Manifest): string | Manifest {
  const { kind, spec, value } = entry;
  if (kind !== 'Ingress') return kind === 'Gateway' ? entry : 'router';
  const annotations = at(value, 'metadata', 'annotations');
  const name = text(spec, 'ingressClassName') || text(annotations, 'kubernetes.io/ingress.class');
  if (/^(?:alb|gce)/.test(name) || entries(annotations).some(([key]) => /^alb\.|\.gke\.io|static-ip-name$/.test(key)))
    return text(annotations, 'alb.ingress.kubernetes.io/group.name') || entry;
  return name.includes('ingress') ? name : `ingress-${name}`.replace(/-$/, '');
}

/** The settings that all entries of a balancer have. The certificate of a host serves each entry of that host. */
function readSettings(balancer: Component, all: readonly Manifest[]): void {
  const read = all.map((entry) => {
    const own = newComponent(entry.name, balancer.kind, '');
    if (deep(entry.spec, 'tls').length > 0) set(own, 'tls', 'terminate');
    readAnnotations(own, entry);
    return { ...own, hosts: texts(deep(entry.spec, 'host', 'hosts')), doubt: text(entry.value, UNCERTAIN) || tlsHint(entry) };
  });
  const secured = new Set(read.flatMap(({ properties, hosts }) => (properties.has('tls') ? hosts : [])));
  const plain = read.filter(
    ({ properties, hosts }) => !properties.has('tls') && !(hosts.length > 0 && hosts.every((host) => secured.has(host))),
  );
  balancer.plainHosts = plain.flatMap(({ hosts }) => (hosts.length > 0 ? hosts : '*'));
  const isRestricted = ({ value }: Manifest): boolean =>
    entries(value, 'metadata', 'annotations').some(
      ([key, ranges]) => /(?:white|allow)list-source-range$/.test(key) && !text(ranges).includes('/0'),
    );
  if (plain.length === 0) set(balancer, 'tls', 'terminate');
  else if (all.every(isRestricted)) set(balancer, 'tls', 'none', assumed('it admits only some addresses, which may be a proxy with TLS'));
  else if (plain.every(({ doubt }) => doubt !== '')) set(balancer, 'tls', 'none', assumed(plain[0]?.doubt));
  else if (plain.length === all.length) set(balancer, 'tls', 'none', ABSENT);
  else
    set(
      balancer,
      'tls',
      'none',
      `only for ${shortList(
        plain.map(({ name }) => name),
        3,
      )}`,
    );
  for (const [key, property] of read[0]?.properties ?? [])
    if (read.every(({ properties }) => properties.get(key)?.value === property.value)) balancer.properties.set(key, property);
}

/** The reason why an entry without a certificate may have TLS. Empty without one. */
function tlsHint({ value, spec }: Manifest): string {
  const settings = [
    ...entries(value, 'metadata', 'annotations').map(([key, each]) => [key, text(each)] as const),
    ...['entryPoints', 'protocol'].map((key) => [key, texts(deep(spec, key)).join()] as const),
  ];
  const [key] =
    settings.find(
      ([name, written]) =>
        !/backend|proxy-ssl|health/.test(name) &&
        written !== 'false' &&
        (/tls|ssl|https|cert|acme/i.test(name) || (/entry-?points$|protocols?$/i.test(name) && /secure|https/i.test(written))),
    ) ?? [];
  return key === undefined ? '' : `${key} may turn it on`;
}

/** The annotations of ingress-nginx and of the controllers of AWS and Google that the checks judge. */
function readAnnotations(balancer: Component, { value }: Manifest): void {
  for (const [key, written] of entries(value, 'metadata', 'annotations')) {
    const name = key.replace(/^.*\//, '');
    if (/^limit-rp[sm]$/.test(name) && /^[1-9]\d*$/.test(text(written)))
      set(balancer, 'rate_limit', `${text(written)}/${name === 'limit-rps' ? 's' : 'min'} per client`);
    if (ENABLES_TLS.test(`${name}=${text(written)}`)) set(balancer, 'tls', 'terminate');
    if (name === 'auth-url' || (name === 'auth-type' && /^(?:oidc|cognito)$/.test(text(written))))
      set(balancer, 'authentication', 'oidc', name === 'auth-url' ? assumed('the method behind auth-url') : undefined);
  }
}
