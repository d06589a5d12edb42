/** Follows each address in the settings of a pod through its Service and the network policies. */
import type { Labels } from '../../../../../src/features/export/targets/kubernetes/objects.js';
import { entriesIn, listAt, podsOf, servicesOf, type Placed, type Pod, type Service } from './cluster-inventory.js';
import { at } from './cluster.js';

type Address = readonly [host: string, port: number];

const ADDRESSES = [
  /(?:\/\/|^|[\s=,+"'])([a-z][a-z\d.-]*):(\d{2,5})(?![\w.-])/g,
  /\bhost:? +"?([a-z][a-z\d.-]*)"?\n\s*port:? +(\d+)/gi,
  /\bhttp:\/\/([a-z][a-z\d.-]*)(?![\w.:-])/g,
];

function addressesOf({ settings }: Pod): Address[] {
  return entriesIn(settings).flatMap(([key, value]): Address[] => {
    if (key === 'backendRefs' || key === 'alertmanagers')
      return (value as { name: string; port: number }[]).map(({ name, port }) => [name, port]);
    if (typeof value !== 'string' || key.startsWith('image')) return [];
    return ADDRESSES.flatMap((pattern) => [...value.matchAll(pattern)].map(([, host, port = 80]): Address => [host!, Number(port)]));
  });
}

function selects(selector: unknown, labels: Labels): boolean {
  const expressions = listAt(selector, 'matchExpressions') as { key: string; values: unknown[] }[];
  return (
    Object.entries(at(selector, 'matchLabels') ?? {}).every(([key, value]) => labels[key] === value) &&
    expressions.every(({ key, values }) => values.includes(labels[key]))
  );
}

function allows(objects: readonly Placed[], pod: Pod, direction: 'Ingress' | 'Egress', other: Pod, port: number): boolean {
  const policies = objects.filter(
    ({ namespace, spec }) =>
      namespace === pod.namespace && listAt(spec, 'policyTypes').includes(direction) && selects(at(spec, 'podSelector'), pod.labels),
  );
  const isPeer = (peer: unknown): boolean => {
    const spaces = at(peer, 'namespaceSelector');
    const isInside = spaces ? selects(spaces, { 'kubernetes.io/metadata.name': other.namespace }) : other.namespace === pod.namespace;
    return isInside && !at(peer, 'ipBlock') && selects(at(peer, 'podSelector'), other.labels);
  };
  const admits = (list: readonly unknown[], matches: (each: unknown) => boolean): boolean => list.length === 0 || list.some(matches);
  return admits(policies, (policy) =>
    listAt(policy, `spec.${direction.toLowerCase()}`).some(
      (rule) =>
        admits(listAt(rule, direction === 'Ingress' ? 'from' : 'to'), isPeer) &&
        admits(listAt(rule, 'ports'), (each) => at(each, 'port') === port),
    ),
  );
}

function isNamed({ name, namespace }: Service, host: string, from: Pod): boolean {
  const plain = host.replace(/\.svc(?:\.cluster\.local\.?)?$/, '').replace(/^[\w-]+-\d+\.(?=.*--|.*-headless)/, '');
  return plain === `${name}.${namespace}` || (plain === name && namespace === from.namespace);
}

/** The connections that work, as `POD -> POD:PORT`, and the problems. `outside` has the hosts that the design names. */
export function connectionsOf(objects: readonly Placed[], outside: readonly string[] = []): { open: string[]; problems: string[] } {
  const [pods, services] = [podsOf(objects), servicesOf(objects)];
  const open = new Set<string>();
  const problems = new Set<string>();
  const selected = (namespace: string, selector: unknown): Pod[] =>
    pods.filter((pod) => pod.namespace === namespace && selects(selector, pod.labels));
  const connect = (from: Pod, to: Pod, port: number): void => {
    const connection = `${from.name} -> ${to.name}:${port}`;
    if (allows(objects, from, 'Egress', to, port) && allows(objects, to, 'Ingress', from, port)) open.add(connection);
    else problems.add(`${connection} is blocked`);
  };
  for (const pod of pods)
    for (const [host, port] of addressesOf(pod).filter(([name]) => name !== 'localhost' && !outside.includes(name))) {
      const service = services.find((each) => isNamed(each, host, pod) && each.ports.includes(port));
      const targets = service ? selected(service.namespace, { matchLabels: service.selector }) : [];
      if (targets.length === 0) problems.add(`${pod.name} -> ${host}:${port} does not exist`);
      for (const target of targets) connect(pod, target, port);
    }
  for (const { kind, metadata, namespace, spec } of objects.filter((each) => /^(?:PodMonitor|NetworkPolicy)$/.test(each.kind))) {
    const targets = selected(namespace, at(spec, 'selector') ?? at(spec, 'podSelector'));
    if (targets.length === 0) problems.add(`${kind} ${metadata.name} selects no pod`);
    const scrapers = pods.filter(({ settings }) => {
      const selector = at(settings, '0.podMonitorSelector');
      return selector !== undefined && selects(selector, metadata.labels ?? {});
    });
    for (const endpoint of listAt(spec, 'podMetricsEndpoints'))
      for (const scraper of scrapers) for (const target of targets) connect(scraper, target, at(endpoint, 'portNumber') as number);
  }
  return { open: [...open], problems: [...problems] };
}
