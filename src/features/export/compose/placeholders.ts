// The services in a folder of version 0.2 or earlier, whose owners have edited the lines around the placeholder images.
import { partHost } from '../software.js';
import { keepsEarlier } from './earlier-folder.js';
import { IMAGE_SERVICE } from './stand-ins.js';
import type { Project } from './project.js';
import { imageText } from './services.js';

const ENTRY = 'services=placeholders';

/** A server that returns the request. */
const PLACEHOLDER_IMAGE = 'traefik/whoami:v1.11.0';

/**
 * Puts placeholders in place of the stand-ins, and removes the proxies of replicas, whose ports the owner may have published. Returns the entries for
 * the next manifest. Local processes keep their stand-ins.
 */
export function keepPlaceholders(project: Project, ports: Map<string, number>, manifest: string | null): string[] {
  if (!keepsEarlier(manifest, ENTRY)) return [];
  const { architecture, plan, services, files, note } = project;
  const workloads = [...plan.workloads.values()];
  const withoutImage = workloads.filter(({ program }) => program.image === null);
  const proxied = workloads.filter(({ name }) => Object.hasOwn(services, partHost(name, 'replicas')));
  if (withoutImage.length + proxied.length === 0) return [];
  for (const { name, program } of withoutImage) {
    const variables = Object.entries(services[name]?.environment ?? {})
      .filter(([variable]) => variable !== 'STAND_IN_SCHEDULES')
      .map(([variable, value]): [string, string] =>
        variable === 'STAND_IN' ? ['WHOAMI_PORT_NUMBER', String(program.port)] : [variable, value],
      );
    services[name] = { ...services[name], image: imageText(name, PLACEHOLDER_IMAGE), environment: Object.fromEntries(variables) };
  }
  for (const { name } of proxied) ports.delete(name);
  const added = [IMAGE_SERVICE, ...proxied.map(({ name }) => partHost(name, 'replicas'))];
  for (const host of added) Reflect.deleteProperty(services, host);
  files.splice(0, files.length, ...files.filter(({ path }) => added.every((host) => path !== `haproxy/${host}.cfg`)));
  note(
    architecture.name,
    `It keeps the services of an earlier export: a program without an image is a placeholder, and replicas have no published port. To get stand-ins and ports, delete \`${ENTRY}\` from .spandrel.json and export again.`,
  );
  return [ENTRY];
}
