import { addressesIn, commandSettings, type Setting } from '../addresses.js';
import { at, deep, entries, isFields, list, number, text, texts, unique, watch } from '../data.js';
import { join, optionalText, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { isProgram, isQueue, isRouter, isStore, setMachines } from '../kinds.js';
import { dutyOf } from '../roles.js';
import { assumed, type Call, type Component, type Notes, type System } from '../system.js';
import { addressedCalls } from './addressed-calls.js';
import { joinClusters } from './clusters.js';
import { loadProjects, pairs, type Project } from './compose-files.js';
import { configurationSettings, copiedFiles, mountedFiles, withIncluded } from './configurations.js';
import { assumedCalls, withoutInherited } from './dependencies.js';
import { parseDockerfile } from './dockerfile.js';
import { isPlaceholder } from './examples.js';
import { containerComponent, imageName, isAgent, isTool, reasonToOmit, setLimits, softwareOfImage, type Workload } from './workloads.js';
import { ExternalStores } from './external-stores.js';
import { settleStores } from './stores.js';
import { accountForServices } from '../unread/containers.js';

interface Service extends Workload {
  readonly written: unknown;
  readonly hosts: readonly string[];
}

/** Projects that were chosen together are one system, in which each can call the others. Any others are merged by name. */
export function readCompose(sources: readonly Source[], disk: Disk, notes: Notes): System[] {
  const all = loadProjects(sources, disk, notes);
  return (sources.every(({ project }) => project !== undefined) ? [all] : all.map((each) => [each])).map((projects) => {
    const services = projects.flatMap((project) => {
      watch(project.services);
      const awaited = awaitedIn(project);
      return entries(project.services).flatMap(([name, written]) => {
        const service = reasonToSkip(written, project, awaited.has(name)) ?? serviceOf(name, written, project, disk);
        if (typeof service === 'string') notes.leftOut.add(`${name}: ${service}`);
        return typeof service === 'string' ? [] : [{ ...service, project }];
      });
    });
    markEntries(services);
    if (projects.length > 1)
      for (const { component, project } of services) component.system = component.scope = project.name === '.' ? 'main' : project.name;
    const byHost = Map.groupBy(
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
    accountForServices(
      services,
      projects.map((each) => each.services),
      notes,
    );
    return settleStores({ components: [...unique(services.map(({ component }) => component)), ...external.components], calls }, notes);
  });
}

/** The services whose end another one awaits. */
function awaitedIn({ services }: Project): Set<string> {
  const all = Object.values(services).flatMap((service) => entries(service, 'depends_on'));
  return new Set(all.filter(([, each]) => text(each, 'condition') === 'service_completed_successfully').map(([name]) => name));
}

/** How far the ports of a service reach: 3 for a fixed port of the host, 2 for a random one, 1 for the loopback interface, 0 for none. */
function reachOf(service: unknown): number {
  const reaches = list(service, 'ports').map((port) => {
    if (/^(?:127\.|\[?::1\b)/.test(text(at(port, 'host_ip') ?? port))) return 1;
    // An empty port of the host is random after an address. Alone, it is a variable without a value.
    return /(?:^|[^:]):[^:]*$/.test(text(port)) || at(port, 'published') !== undefined ? 3 : 2;
  });
  return Math.max(0, ...new Set(reaches));
}

/** The services whose ports reach farthest are the entries. A port on the loopback interface serves a proxy of the host, or a developer. */
function markEntries(services: readonly Service[]): void {
  const servers = services.filter(({ component }) => isProgram(component) || isRouter(component));
  const farthest = servers.reduce((most, { written }) => Math.max(most, reachOf(written)), 1);
  for (const { component, written } of services) component.exposed = reachOf(written) >= farthest;
}

function reasonToSkip(written: unknown, { profiles }: Project, isAwaited: boolean): string | null {
  if (!isFields(written)) return 'an overlay removes it';
  const own = texts(written, 'profiles');
  if (own.length > 0 && !own.some((each) => profiles.includes(each) || profiles.includes('*')))
    return `it needs COMPOSE_PROFILES=${own[0] ?? ''} in .env`;
  if (isAgent(text(written, 'image'))) return 'a monitoring agent';
  if (isTool(text(written, 'image'))) return 'a tool for administrators';
  if (at(written, 'build') && text(written, 'deploy', 'replicas') === '0') return 'it only builds an image';
  if (at(written, 'provider')) return 'a provider runs it outside of Compose';
  return isAwaited || text(written, 'deploy', 'mode').endsWith('-job') ? 'it appears to run once' : null;
}

/** The service, or the reason why it is no component. */
function serviceOf(name: string, written: unknown, project: Project, disk: Disk): Service | string {
  const image = text(written, 'image');
  const context = text(written, 'build', 'context') || text(written, 'build', 'folder');
  const args = new Map(entries(written, 'build', 'args').flatMap(([key, value]) => (value === null ? [] : [[key, text(value)] as const])));
  const dockerfile = join(context, text(written, 'build', 'dockerfile') || 'Dockerfile');
  const built =
    context === '' ? undefined : parseDockerfile(optionalText(disk, dockerfile) ?? '', context, text(written, 'build', 'target'), args);
  const variables = new Map<string, Setting>();
  for (const [key, value] of built?.variables ?? []) if (!isPlaceholder(value)) variables.set(key, { key, value });
  for (const file of list(written, 'env_file')) {
    if (disk.kind(text(file, 'path')) === null) variables.set('*', { key: '*', value: '', isHidden: true });
    for (const [key, value] of entries(file, 'values')) variables.set(key, { key, value: text(value), file: text(file, 'path') });
  }
  for (const [key, value] of entries(written, 'environment')) variables.set(key, { key, value: text(value) });
  const [entrypoint, own] = [texts(written, 'entrypoint'), texts(written, 'command')];
  const isSet = (key: string): boolean => (at(written, key) ?? null) !== null;
  const command = isSet('entrypoint')
    ? [...entrypoint, ...own]
    : [...(built?.entrypoint ?? []), ...(isSet('command') ? own : (built?.command ?? []))];
  const isPublished = list(written, 'ports').some((port) => text(port).includes(':') || at(port, 'published') !== undefined);
  const software = softwareOfImage(image) ?? softwareOfImage(built?.base ?? '');
  const duty = dutyOf({
    name,
    image: imageName(image),
    // The command of known software is its own, unless it is a loop of a shell.
    command: software && !/\bwhile\b/.test(command.join(' ')) ? [] : command,
    isPublished,
    staysUp: list(written, 'ports').length > 0 || /always|unless/.test(text(written, 'restart')),
    hasTerminal: text(written, 'tty') === 'true',
  });
  const reason = reasonToOmit(duty);
  if (reason !== undefined) return reason;
  // The folders of a store have its data.
  const configs = entries(written, 'configs').map(([, source]) => ({ source: text(source), config: at(project.configs, text(source)) }));
  const mounted = [
    ...entries(written, 'volumes').map(([, path]) => text(path)),
    ...configs.map(({ config }) => text(config, 'file')),
  ].filter((path) => path !== '' && (!(software && isStore(software)) || disk.kind(path) !== 'folder'));
  const mounts = entries(written, 'volumes').map(([target, source]) => [target, text(source)] as const);
  const files = withIncluded([...mountedFiles(mounted, disk), ...(built ? copiedFiles(built, context, disk) : [])], mounts, disk);
  const settings = [
    ...variables.values(),
    ...commandSettings(command),
    ...files.flatMap((file) => configurationSettings(file, optionalText(disk, file) ?? '', variables)),
    ...configs.flatMap(({ source, config }) => configurationSettings(`the config ${source}`, text(config, 'content'), variables)),
  ];
  // The image of a database also has the tools that back it up.
  const isClient =
    software !== undefined &&
    isStore(software) &&
    /backups?(?:[-_](?:job|cron))?$/.test(name) &&
    settings.some(({ key }) => key.endsWith('HOST'));
  const component = containerComponent(name, isClient ? '' : image, settings, { duty, base: isClient ? '' : (built?.base ?? '') });
  component.place = project.places.get(name);
  if (built) Object.assign(component, { code: context, dockerfile });
  const limits = at(written, 'deploy', 'resources', 'limits');
  if (text(written, 'deploy', 'mode') === 'global') setMachines(component, 3, assumed('one on each of three nodes'));
  else setMachines(component, number(written, 'deploy', 'replicas') ?? number(written, 'scale') ?? 1);
  setLimits(component, number(limits, 'cpus') ?? number(written, 'cpus'), bytesOf(text(limits, 'memory') || text(written, 'mem_limit')));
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
  const [, amount, unit = ''] = /^([\d.]+)\s*([kmgt])?/.exec(written.toLowerCase()) ?? [];
  return amount === undefined ? undefined : Number(amount) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(unit);
}
