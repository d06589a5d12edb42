import type { Entry } from './entry.js';
import { metadata, type KubernetesObject, type Labels } from './objects.js';
import type { ExternalStore } from './stores/external.js';
import type { Operator } from './stores/store.js';

/** Pods with their connections. */
export interface Party {
  readonly name: string;
  readonly pods: Labels;
  readonly port: number;
  readonly metricsPorts: readonly number[];
  readonly operator?: Operator;
  /** True if its pods connect to each other. */
  readonly hasPeers?: boolean;
  /** True if users call it through a private entry point. */
  readonly hasPrivateUsers?: boolean;
  /** Names of the components that it calls. */
  readonly calls: readonly string[];
}

/** Labels that admit other namespaces, so that the manifests do not depend on their names. */
export const ACCESS = {
  gateway: 'spandrel/gateway',
  monitoring: 'spandrel/monitoring',
  operator: 'spandrel/operator',
  users: 'spandrel/users',
} as const;

/** Ports of the Kubernetes API. No selector matches its address. */
export const API_PORTS = [443, 6443];

/** Network policies that allow the declared connections, DNS, scraping and operators. Everything else is blocked in both directions. */
export function networkPolicies(
  parties: readonly Party[],
  entries: readonly Entry[],
  external: readonly ExternalStore[],
): KubernetesObject[] {
  const dns = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } }, ...pods({ 'k8s-app': 'kube-dns' }) };
  return [
    policy('default-deny', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] }),
    allow('names', { podSelector: {} }, [], [{ to: [dns], ports: [{ protocol: 'UDP', port: 53 }, ...tcp([53])] }]),
    ...parties.map((party) => allow(party.name, pods(party.pods), ingressOf(party, parties, entries), egressOf(party, parties))),
    // Some implementations run their proxies in the namespace of the Gateway. Their ports and their control plane are unknown.
    ...entries.filter(({ layer }) => layer === 'l7').map((entry) => allow(entry.name, proxiesOf(entry), [{}], [{}])),
    ...external.map((store) => {
      const values = callersOf(store, parties).map(({ name }) => name);
      const podSelector = { matchExpressions: [{ key: 'app.kubernetes.io/name', operator: 'In', values }] };
      return { ...allow(store.name, { podSelector }, [], [{ ports: tcp(store.ports) }]), metadata: metadata(store) };
    }),
  ];
}

export function callersOf({ name }: Pick<Party, 'name'>, parties: readonly Party[]): Party[] {
  return parties.filter(({ calls }) => calls.includes(name));
}

function ingressOf(party: Party, parties: readonly Party[], entries: readonly Entry[]): object[] {
  const { name, operator, metricsPorts } = party;
  const gateways = entries.filter(({ layer, behind }) => layer === 'l7' && behind.some((each) => each.name === name));
  const from = [
    ...callersOf(party, parties).map((caller) => pods(caller.pods)),
    ...(party.hasPrivateUsers ? [namespaces(ACCESS.users)] : []),
    ...(gateways.length > 0 ? [namespaces(ACCESS.gateway), ...gateways.map(proxiesOf)] : []),
    ...(entries.some(({ layer, behind }) => layer === 'l4' && behind[0]?.name === name) ? [{ ipBlock: { cidr: '0.0.0.0/0' } }] : []),
  ];
  return [
    ...(from.length > 0 ? [{ from, ports: tcp([party.port]) }] : []),
    ...(metricsPorts.length > 0 ? [{ from: [namespaces(ACCESS.monitoring)], ports: tcp(metricsPorts) }] : []),
    ...(party.hasPeers ? [{ from: [pods(party.pods)] }] : []),
    ...(operator && operator.ports.length > 0 ? [{ from: [namespaces(ACCESS.operator)], ports: tcp(operator.ports) }] : []),
  ];
}

function egressOf(party: Party, parties: readonly Party[]): object[] {
  return [
    ...parties.filter(({ name }) => party.calls.includes(name)).map((callee) => ({ to: [pods(callee.pods)], ports: tcp([callee.port]) })),
    ...(party.hasPeers ? [{ to: [pods(party.pods)] }] : []),
    ...(party.operator ? [{ ports: tcp(API_PORTS) }] : []),
  ];
}

export function pods(matchLabels: Labels): object {
  return { podSelector: { matchLabels } };
}

function proxiesOf({ name }: Entry): object {
  return pods({ 'gateway.networking.k8s.io/gateway-name': name });
}

function namespaces(label: string): object {
  return { namespaceSelector: { matchLabels: { [label]: 'true' } } };
}

export function tcp(ports: readonly number[]): object[] {
  return ports.map((port) => ({ protocol: 'TCP', port }));
}

export function allow(name: string, selected: object, ingress: readonly object[], egress: readonly object[]): KubernetesObject {
  return policy(name, {
    ...selected,
    policyTypes: [...(ingress.length > 0 ? ['Ingress'] : []), ...(egress.length > 0 ? ['Egress'] : [])],
    ...(ingress.length > 0 && { ingress }),
    ...(egress.length > 0 && { egress }),
  });
}

function policy(name: string, spec: object): KubernetesObject {
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name }, spec };
}
