import type { Architecture } from '../../../../model/index.js';
import type { NeutralPlan } from '../../../../catalogue/plan/types.js';
import type { ExportFile } from '../../output/files.js';
import type { Notes } from '../../output/notes.js';
import type { ComponentContainer, ComposeService } from './services.js';
import { LISTEN } from './haproxy.js';
import type { DerivedVariable } from '../../../../catalogue/contracts/program.js';

/** A Compose project while its steps add and connect services. */
export interface Project {
  readonly architecture: Architecture;
  readonly plan: NeutralPlan;
  /** By the ID of the component. */
  readonly containers: ReadonlyMap<string, ComponentContainer>;
  /** By host name. */
  readonly services: Record<string, ComposeService>;
  readonly volumes: Record<string, null>;
  /** The keys of `.env`. */
  readonly secrets: Set<string>;
  /** The resolved references of each program, by its ID. */
  readonly derived: Map<string, readonly DerivedVariable[]>;
  readonly files: ExportFile[];
  readonly hostOf: (id: string) => string;
  readonly note: Notes['note'];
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

/** Waits for components: until they are healthy, if they have a health check. */
export function whenReady({ containers, hostOf }: Project, ids: readonly string[]): Pick<ComposeService, 'depends_on'> {
  const conditions = ids.map(
    (id) => [hostOf(id), { condition: containers.get(id)?.service.healthcheck ? 'service_healthy' : 'service_started' }] as const,
  );
  return { depends_on: Object.fromEntries(conditions.sort(([a], [b]) => (a < b ? -1 : 1))) };
}

/** True for a container, and for a proxy that leads to one. */
export function isRunning(project: Project, id: string, seen = new Set<string>()): boolean {
  if (project.containers.has(id)) return true;
  return !seen.has(id) && (project.plan.entries.get(id)?.targets.some((to) => isRunning(project, to, seen.add(id))) ?? false);
}

/** The running components that one calls. */
export function calleesOf(project: Project, id: string): string[] {
  return project.plan.parts.get(id)?.targets.filter((to) => isRunning(project, to)) ?? [];
}

export function portOf({ containers }: Project, id: string): number {
  return containers.get(id)?.port ?? LISTEN;
}

export function addressOf(project: Project, id: string): string {
  return `${project.hostOf(id)}:${portOf(project, id)}`;
}
