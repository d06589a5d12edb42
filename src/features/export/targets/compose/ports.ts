import { isKind, type Architecture } from '../../../../model/index.js';
import { partHost } from '../../programs/software.js';
import { LISTEN } from './haproxy.js';
import { addHaproxy, replicaProxy } from './proxy.js';
import { amend, portOf, type Project } from './project.js';

/** The first published port on the host. */
const FIRST_PORT = 8080;
/** The distance between the ports of two environments, so that both can run on one machine. */
const PORTS_PER_ENVIRONMENT = 100;

export function portOffsetOf({ environments, environment }: Architecture): number {
  return PORTS_PER_ENVIRONMENT * (1 + (environments?.findIndex(({ name }) => name === environment) ?? -1));
}

/** Publishes the services that people open. Returns their ports by host name. */
export function publishPorts(project: Project): Map<string, number> {
  const first = FIRST_PORT + portOffsetOf(project.architecture);
  const opened = [...project.plan.parts.values()]
    .filter(
      ({ name, component, hasUsers }) =>
        Object.hasOwn(project.services, name) && (hasUsers || isKind(component, 'grafana') || isKind(component, 'jaeger')),
    )
    .map((part) => ({ ...part, settings: replicaProxy(part, project) }))
    // The proxies of replicas come last, so that they move no other port.
    .sort((a, b) => Number(a.settings !== null) - Number(b.settings !== null));
  for (const [index, { id, name, settings }] of opened.entries()) {
    const host = settings ? partHost(name, 'replicas') : name;
    if (settings) addHaproxy(project, host, { settings, targets: [id] });
    amend(project, host, { ports: [`127.0.0.1:${first + index}:${settings ? LISTEN : portOf(project, id)}`] });
  }
  return new Map(opened.map(({ name }, index) => [name, first + index]));
}
