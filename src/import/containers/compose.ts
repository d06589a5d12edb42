import { groupBy, shortList } from '../../model/index.js';
import { commandSettings, fileSettings, type Setting } from '../addresses.js';
import { at, deep, entries, isFields, list, number, text, texts, unique } from '../data.js';
import { join, optionalText, type Disk } from '../input/disk.js';
import type { Source } from '../input/sources.js';
import { isQueue, isStore, isTelemetry, setMachines } from '../kinds.js';
import type { Call, Component, Notes, System } from '../system.js';
import { loadProjects, pairs, type Project } from './compose-files.js';
import { addressedCalls, containerComponent, isAgent, isTool, setLimits, type Workload } from './workloads.js';
import { ExternalStores } from './external-stores.js';
import { settleStores } from './stores.js';

interface Service extends Workload {
  readonly written: unknown;
  readonly hosts: readonly string[];
}

const CONFIGURATION = /(?:\.(?:conf|cfg|ya?ml|json|toml|properties|ini|template)|Caddyfile)$/;
const PROXY_CONFIGURATION = /(?:\.conf|\.conf\.template|haproxy\.cfg|Caddyfile)$/;

/** Projects that were chosen together are one system, in which each can call the others. Any others are merged by name. */
export function readCompose(sources: readonly Source[], disk: Disk, notes: Notes): System[] {
  const all = loadProjects(sources, disk, notes);
  return (sources.every(({ project }) => project !== undefined) ? [all] : all.map((each) => [each])).map((projects) => {
    const services = projects.flatMap((project) =>
      entries(project.services).flatMap(([name, written]) => {
        const reason = reasonToSkip(name, written, project);
        if (reason !== null) notes.leftOut.add(`${name}: ${reason}`);
        return reason === null ? [{ ...serviceOf(name, written, disk), project }] : [];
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
    const external = new ExternalStores();
    const calls = [...addressedCalls(services, resolve, external, notes), ...routedCalls(services)];
    const unproven: string[] = [];
    for (const { component: from, written, project } of services) {
      for (const to of texts(written, 'links').flatMap((link) => resolve(link.replace(/:.*/, ''), { project }))) {
        if (!isStore(from) && !isQueue(from)) calls.push({ from, to, note: 'links', undirected: isQueue(to) });
      }
      for (const to of Object.keys(pairs(at(written, 'depends_on'))).flatMap((name) => resolve(name, { project }))) {
        const isKnown = calls.some((call) => (call.from === from && call.to === to) || (call.from === to && call.to === from));
        if (!isKnown && !isTelemetry(to) && !isTelemetry(from)) unproven.push(`${from.name} -> ${to.name}`);
      }
    }
    if (unproven.length > 0) notes.questions.add(`Are these calls? \`depends_on\` gives only a start order: ${shortList(unproven, 12)}.`);
    return settleStores({ components: [...services.map(({ component }) => component), ...external.components], calls }, notes);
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
  const staysUp = list(written, 'ports').length > 0 || /always|unless/.test(text(written, 'restart'));
  return isAwaited || (!staysUp && /(?:^|[-_])(?:init|setup|seed|migrate|migrations?|importer)$/.test(name))
    ? 'it appears to run once'
    : null;
}

function serviceOf(name: string, written: unknown, disk: Disk): Service {
  const variables = new Map<string, Setting>();
  for (const file of list(written, 'env_file')) {
    for (const [key, value] of entries(file, 'values')) variables.set(key, { key, value: text(value), file: text(file, 'path') });
  }
  for (const [key, value] of entries(written, 'environment')) variables.set(key, { key, value: text(value) });
  const files = [...texts(written, 'volumes'), ...texts(written, 'configs'), ...texts(written, 'build')].flatMap((path) => {
    if (disk.kind(path) !== 'folder') return CONFIGURATION.test(path) ? [path] : [];
    return proxyFiles(path, disk);
  });
  const settings = [
    ...variables.values(),
    ...commandSettings([...texts(written, 'entrypoint'), ...texts(written, 'command')]),
    ...files.flatMap((file) => fileSettings(optionalText(disk, file) ?? '', file)),
  ];
  const component = containerComponent(name, text(written, 'image'), settings);
  const limits = at(written, 'deploy', 'resources', 'limits');
  setMachines(component, number(written, 'deploy', 'replicas') ?? number(written, 'scale') ?? 1);
  setLimits(component, number(limits, 'cpus') ?? number(written, 'cpus'), bytesOf(text(limits, 'memory') || text(written, 'mem_limit')));
  component.exposed = list(written, 'ports').some((port) => text(port).includes(':') || at(port, 'published') !== undefined);
  const aliases = [text(written, 'hostname'), text(written, 'container_name'), ...texts(deep(at(written, 'networks'), 'aliases'))].filter(
    Boolean,
  );
  component.aliases.push(...aliases);
  return { component, settings, written, hosts: [name, ...aliases] };
}

/** The configuration of a proxy in a mounted folder or a build context. The root of a project has the files of other services too. */
function proxyFiles(folder: string, disk: Disk): string[] {
  if (!/(?:nginx|proxy|caddy|conf\.d|templates)[^/]*$/.test(folder)) return [];
  const names = disk.list(folder).map(({ name }) => name);
  return names.some((name) => name.includes('compose'))
    ? []
    : names.filter((name) => PROXY_CONFIGURATION.test(name)).map((name) => join(folder, name));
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
