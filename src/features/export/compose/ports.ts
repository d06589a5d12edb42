import { isKind, type Architecture } from '../../../model/index.js';
import { amend, portOf, type Project } from './project.js';

/** The first published port on the host. */
const FIRST_PORT = 8080;
/** The distance between the ports of two environments, so that both can run on one machine. */
const PORTS_PER_ENVIRONMENT = 100;

export function portOffsetOf({ environments, environment }: Architecture): number {
  return PORTS_PER_ENVIRONMENT * (1 + (environments?.findIndex(({ name }) => name === environment) ?? -1));
}

/** Publishes the services that people open. Returns the rows of the README: component, image and address. */
export function publishPorts(project: Project): string[][] {
  let next = FIRST_PORT + portOffsetOf(project.architecture);
  return [...project.plan.parts.values()].flatMap(({ id, name, component, hasUsers }) => {
    const service = project.services[name];
    if (!service) return [];
    const row = [`\`${id}\``, `\`${service.image}\``];
    if (!hasUsers && !isKind(component, 'grafana') && !isKind(component, 'jaeger')) return [[...row, '']];
    const replicas = service.deploy?.replicas ?? 1;
    if (replicas > 1) {
      project.note(id, `It has ${replicas} replicas, so it has no port on the host. Put a load balancer in front of it.`);
      return [[...row, '']];
    }
    amend(project, name, { ports: [`127.0.0.1:${next}:${portOf(project, id)}`] });
    return [[...row, `http://localhost:${next++}`]];
  });
}
