import type { Architecture } from '../../../model/index.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { ComponentContainer, ComposeService } from './services.js';

/** A Compose project after each component has its own service. Later steps add and connect services. */
export interface Project {
  readonly architecture: Architecture;
  /** By the ID of the component. */
  readonly containers: ReadonlyMap<string, ComponentContainer>;
  /** By host name. */
  readonly services: Record<string, ComposeService>;
  readonly volumes: Record<string, null>;
  readonly hostOf: (id: string) => string;
  readonly note: (id: string, message: string, warning?: PlanNote['warning'], harm?: PlanNote['harm']) => void;
}

/** Adds settings to a service. Its own variables take precedence. */
export function amend({ services }: Project, host: string, more: Partial<ComposeService>): void {
  const service = services[host];
  if (!service) throw new Error(`the project has no service ${host}`);
  services[host] = {
    ...service,
    ...more,
    ...(more.environment && { environment: { ...more.environment, ...service.environment } }),
    ...(more.depends_on && { depends_on: { ...more.depends_on, ...service.depends_on } }),
    ...(more.command && { command: [...(service.command ?? []), ...more.command] }),
    ...(more.volumes && { volumes: [...more.volumes, ...(service.volumes ?? [])] }),
    ...(more.ports && { ports: [...(service.ports ?? []), ...more.ports] }),
  };
}

export function after(...hosts: string[]): Pick<ComposeService, 'depends_on'> {
  return { depends_on: Object.fromEntries(hosts.map((host) => [host, { condition: 'service_started' }])) };
}

export function variableOf(host: string, suffix: string): string {
  return `${host.replaceAll('-', '_').toUpperCase()}_${suffix}`;
}
