import type { KubernetesObject } from '../objects.js';
import { allow, pods, tcp } from '../policies.js';
import type { Tool } from './tool.js';

export type LinkEnd = Pick<Tool, 'name' | 'namespace' | 'pods' | 'hasPeers' | 'outsidePorts'>;

/** A connection that carries telemetry. */
export interface Link {
  readonly from: LinkEnd;
  readonly to: LinkEnd;
  readonly ports: readonly number[];
}

/** `HOST:PORT`, or the fields `host` and `port`, in JSON. The host may have a namespace. */
const ADDRESS = /[/"+]([a-z][a-z\d-]*)(?:\.[a-z\d-]+)?(?::|","port":)(\d+)/g;

/** The links to the addresses in the settings of a program. `hosts` has the tools by the names of their Services. */
export function linksIn(from: LinkEnd, settings: unknown, hosts: ReadonlyMap<string, LinkEnd>): Link[] {
  const ports = new Map<LinkEnd, Set<number>>();
  for (const [, host = '', port] of JSON.stringify(settings ?? null).matchAll(ADDRESS)) {
    const to = hosts.get(host);
    if (to) ports.set(to, (ports.get(to) ?? new Set<number>()).add(Number(port)));
  }
  return [...ports].map(([to, numbers]) => ({ from, to, ports: [...numbers] }));
}

/** The network policy of one end, unless it has no connection. It adds to the policy for the flows. */
export function linkPolicies(end: LinkEnd, links: readonly Link[]): KubernetesObject[] {
  const peer = ({ namespace, pods: labels }: LinkEnd): object[] => [
    {
      ...(namespace !== end.namespace && { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } } }),
      ...pods(labels),
    },
  ];
  const ingress = [
    ...links.filter(({ to }) => to.name === end.name).map(({ from, ports }) => ({ from: peer(from), ports: tcp(ports) })),
    ...(end.hasPeers ? [{ from: peer(end) }] : []),
  ];
  const egress = [
    ...links.filter(({ from }) => from.name === end.name).map(({ to, ports }) => ({ to: peer(to), ports: tcp(ports) })),
    ...(end.hasPeers ? [{ to: peer(end) }] : []),
    ...(end.outsidePorts ? [{ ports: tcp(end.outsidePorts) }] : []),
  ];
  return ingress.length + egress.length > 0 ? [allow(`${end.name}--telemetry`, pods(end.pods), ingress, egress)] : [];
}
