import { groupBy } from '../../model/index.js';
import { addressesIn, commandSettings, type Setting } from '../addresses.js';
import { at, deep, entries, isFields, list, number, text, texts, unique } from '../data.js';
import { join, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { isQueue, isStore, setMachines } from '../kinds.js';
import { dutyOf } from '../roles.js';
import type { Call, Component, Notes, System } from '../system.js';
import { addressedCalls } from './addressed-calls.js';
import { joinClusters } from './clusters.js';
import { loadProjects, pairs, type Project } from './compose-files.js';
import { configurationSettings, copiedFiles, mountedFiles } from './configurations.js';
import { assumedCalls, withoutInherited } from './dependencies.js';
import { readDockerfile } from './dockerfile.js';
import { isPlaceholder } from './examples.js';
import { containerComponent, imageName, isAgent, isTool, reasonToOmit, setLimits, softwareOfImage, type Workload } from './workloads.js';
import { ExternalStores } from './external-stores.js';
import { settleStores } from './stores.js';

interface Service extends Workload {
  readonly written: unknown;
  readonly hosts: readonly string[];
}

/** Projects that were chosen together are one system, in which each can call the others. Any others are merged by name. */
export function readCompose(sources: readonly Source[], disk: Disk, notes: Notes): System[] {
  const all = loadProjects(sources, disk, notes);
  return (sources.every(({ project }) => project !== undefined) ? [all] : all.map((each) => [each])).map((projects) => {
    const services = projects.flatMap((project) =>
      entries(project.services).flatMap(([name, written]) => {
        const service = reasonToSkip(name, written, project) ?? serviceOf(name, written, disk);
        if (typeof service === 'string') notes.leftOut.add(`${name}: ${service}`);
        return typeof service === 'string' ? [] : [{ ...service, project }];
      }),
    );
    if (projects.length > 1)
      for (const { component, project } of services) component.system = component.scope = project.name === '.' ? 'main' : project.name;
    const byHost = groupBy(
      services.flatMap((service) => service.hosts.map((host) => ({ host, service }))),
      ({ host }) => host.toLowerCase(),
    );
    const resolve = (host: string, { project }: { project: Project }): Component[] => {
      const found = byHost.get(host.toLowerCase().replace(/^tasks\./, ''))?.map(({ service }) => service) ?? [];
      const own = found.filter((each) => each.project === project);
      return unique((own.length > 0 ? own : found).map(({ component }) => component));
    };
    joinClusters(services, resolve);
    const external = new ExternalStores();
    const dependencies = new Map(
      services.map(({ component, written, project }) => [
        component,
        unique(Object.keys(pairs(at(written, 'depends_on'))).flatMap((name) => resolve(name, { project }))),
      ]),
    );
    const calls = [...withoutInherited(addressedCalls(services, resolve, external, notes), dependencies), ...routedCalls(services)];
    for (const { component: from, written, project } of services) {
      for (const to of texts(written, 'links').flatMap((link) => resolve(link.replace(/:.*/, ''), { project }))) {
        if (!isStore(from) && !isQueue(from)) calls.push({ from, to, note: 'links', undirected: isQueue(to) });
      }
    }
    const listed = new Map(
      services.map((each) => {
        const hosts = each.settings.filter(({ file }) => file !== undefined).flatMap(addressesIn);
        return [each.component, hosts.flatMap(({ host }) => resolve(host, each))];
      }),
    );
    calls.push(...assumedCalls(calls, dependencies, listed, notes));
    return settleStores({ components: [...unique(services.map(({ component }) => component)), ...external.components], calls }, notes);
  });
}

function reasonToSkip(name: string, written: unknown, { services, profiles }: Project): string | null {
  if (!isFields(written)) return 'an overlay removes it';
  const own = texts(written, 'profiles');
  if (own.length > 0 && !own.some((each) => profiles.includes(each) || profiles.includes('*')))
    return `it needs COMPOSE_PROFILES=${own[0] ?? ''} in .env`;
  if (isAgent(text(written, 'image'))) return 'a monitoring agent';
  if (isTool(text(written, 'image'))) return 'a tool for administrators';
  const isAwaited = Object.values(services).some(
    (other) => text(other, 'depends_on', name, 'condition') === 'service_completed_successfully',
  );
  return isAwaited ? 'it appears to run once' : null;
}

/** The service, or the reason why it is no component. */
function serviceOf(name: string, written: unknown, disk: Disk): Service | string {
  const image = text(written, 'image');
  const context = text(written, 'build', 'context') || text(written, 'build', 'folder');
  const args = new Map(entries(written, 'build', 'args').flatMap(([key, value]) => (value === null ? [] : [[key, text(value)] as const])));
  const dockerfile = join(context, text(written, 'build', 'dockerfile') || 'Dockerfile');
  const built = context === '' ? undefined : readDockerfile(dockerfile, context, text(written, 'build', 'target'), args, disk);
  const variables = new Map<string, Setting>();
  for (const [key, value] of built?.variables ?? []) if (!isPlaceholder(value)) variables.set(key, { key, value });
  for (const file of list(written, 'env_file')) {
    for (const [key, value] of entries(file, 'values')) variables.set(key, { key, value: text(value), file: text(file, 'path') });
  }
  for (const [key, value] of entries(written, 'environment')) variables.set(key, { key, value: text(value) });
  const [entrypoint, own] = [texts(written, 'entrypoint'), texts(written, 'command')];
  const command =
    entrypoint.length > 0 ? [...entrypoint, ...own] : [...(built?.entrypoint ?? []), ...(own.length > 0 ? own : (built?.command ?? []))];
  const isPublished = list(written, 'ports').some((port) => text(port).includes(':') || at(port, 'published') !== undefined);
  const software = softwareOfImage(image) ?? softwareOfImage(built?.base ?? '');
  const duty = dutyOf({
    name,
    image: imageName(image),
    // The command of known software is its own, unless it is a loop of a shell.
    command: software && !/\bwhile\b/.test(command.join(' ')) ? [] : command,
    isPublished,
    staysUp: list(written, 'ports').length > 0 || /always|unless/.test(text(written, 'restart')),
    hasTerminal: at(written, 'tty') === true,
  });
  const reason = reasonToOmit(duty);
  if (reason !== undefined) return reason;
  // The folders of a store have its data.
  const mounted = [...texts(written, 'volumes'), ...texts(written, 'configs')].filter(
    (path) => !(software && isStore(software)) || disk.kind(path) !== 'folder',
  );
  const files = unique([...mountedFiles(mounted, disk), ...(built ? copiedFiles(built, context, disk) : [])]);
  const settings = [
    ...variables.values(),
    ...commandSettings(command),
    ...files.flatMap((file) => configurationSettings(file, variables, disk)),
  ];
  const component = containerComponent(name, image, settings, { duty, base: built?.base ?? '' });
  const limits = at(written, 'deploy', 'resources', 'limits');
  setMachines(component, number(written, 'deploy', 'replicas') ?? number(written, 'scale') ?? 1);
  setLimits(component, number(limits, 'cpus') ?? number(written, 'cpus'), bytesOf(text(limits, 'memory') || text(written, 'mem_limit')));
  component.exposed = isPublished;
  component.image ??= built && dockerfile;
  const aliases = [text(written, 'hostname'), text(written, 'container_name'), ...texts(deep(at(written, 'networks'), 'aliases'))].filter(
    Boolean,
  );
  component.aliases.push(...aliases);
  return { component, settings, written, hosts: [name, ...aliases] };
}

/** Traefik and nginx-proxy find their targets by the labels and variables of other containers. */
function routedCalls(services: readonly Service[]): Call[] {
  const routed = (proxy: RegExp, note: string, isTarget: (written: unknown) => boolean): Call[] =>
    services
      .filter(({ component }) => proxy.test(component.origin))
      .flatMap(({ component: from }) =>
        services.filter(({ written }) => isTarget(written)).map(({ component: to }) => ({ from, to, note })),
      );
  return [
    ...routed(/traefik$/, 'Traefik labels', (written) => {
      const labels = { ...pairs(at(written, 'labels')), ...pairs(at(written, 'deploy', 'labels')) };
      return text(labels, 'traefik.enable') !== 'false' && Object.keys(labels).some((label) => label.startsWith('traefik.'));
    }),
    ...routed(/nginx-proxy$/, 'VIRTUAL_HOST', (written) => text(written, 'environment', 'VIRTUAL_HOST') !== ''),
  ];
}

function bytesOf(written: string): number | undefined {
  const [, amount, unit = ''] = /^([\d.]+)\s*([kmg])?/.exec(written.toLowerCase()) ?? [];
  return amount === undefined ? undefined : Number(amount) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit);
}
