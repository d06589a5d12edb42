// The services of a Compose project as processes on loopback.
import { viewOf } from '../../../../../catalogue/contracts/view.js';
import { engineOf } from '../../../../../catalogue/kinds/edge/load_balancer/engines/index.js';
import type { Part, Workload } from '../../../../../catalogue/plan/types.js';
import { isKind } from '../../../../../model/index.js';
import { variableName } from '../../../programs/application/contract.js';
import { haproxy, type Addresses, type ProxySettings } from '../haproxy.js';
import { addressOf, type Project } from '../project.js';
import { replicaProxy, type Proxy } from '../proxy.js';
import { isVolume } from '../../../programs/software.js';
import { clientOf } from '../../../programs/stand-in/clients.js';
import { runningLocally } from '../../../programs/stand-in/running.js';
import { isStandIn } from '../../../programs/stand-in/workloads.js';
import { json } from '../../../output/text.js';
import { SCRIPT } from './generated/script.js';
import { missingInNginx, nginx } from './nginx.js';
import { localValue, Ports, replicaNames } from './ports.js';
import type { LocalProcess, LocalSystem } from './processes.js';
import { storeProcesses } from './stores.js';
import { derivedValues } from '../program.js';

interface Site {
  readonly project: Project;
  readonly ports: Ports;
  /** The local form of each address and each folder of the containers. */
  readonly places: Map<string, string>;
  /** The names of the components that have a process. */
  readonly started: Set<string>;
  /** The differences from the containers. */
  readonly remarks: string[];
}

/** Adds the folder `local`, and returns its differences from the containers. `published` has the port of each entry by its name. */
export function addLocalProcesses(project: Project, proxies: ReadonlyMap<string, Proxy>, published: ReadonlyMap<string, number>): string[] {
  const { plan, containers } = project;
  const parts = [...plan.parts.values()];
  const site: Site = { project, ports: new Ports(project.architecture, published), places: new Map(), started: new Set(), remarks: [] };
  const { called } = runningLocally(project.architecture);
  // Only a program can sign a request to a bucket.
  const idle = parts.filter(({ id, component }) => isKind(component, 'object_storage') && containers.has(id) && !called.has(id));
  site.remarks.push(...idle.map(({ id }) => `\`${id}\` is not started, because no program calls it.`));
  const stores = parts.flatMap((part) => (idle.includes(part) ? [] : place(site, part, proxies)));
  const programs = [...plan.workloads.values()].flatMap((workload) => replicasOf(site, workload));
  const balancers = parts.flatMap((part) => {
    const settings = proxies.get(part.id)?.settings ?? (isCalledByName(project, part) ? replicaProxy(part, project) : null);
    return settings ? proxyProcess(site, part, settings) : [];
  });
  const started = parts.filter(({ name }) => site.started.has(name));
  const isMapper = ({ program }: LocalProcess): boolean => program === 'epmd';
  const system: LocalSystem = {
    stages: [stores.filter(isMapper), stores.filter((each) => !isMapper(each)), programs, balancers].filter((stage) => stage.length > 0),
    passwords: started.flatMap(({ id }) => containers.get(id)?.secrets ?? []),
    folders: parts.flatMap(({ name }) => site.places.get(`/mnt/${name}`) ?? []),
    entries: started.filter(({ hasUsers }) => hasUsers).map(({ id, name }) => ({ component: id, port: site.ports.of(name) })),
  };
  project.files.push({ path: 'local/processes.json', text: json(system) }, { path: 'local/run.mjs', text: SCRIPT, isLibrary: true });
  return site.remarks;
}

/** Gives a component its local address or folder. Returns the processes of a store. */
function place({ project, ports, places, started, remarks }: Site, part: Part, proxies: ReadonlyMap<string, Proxy>): LocalProcess[] {
  const { id, name, component } = part;
  const container = project.containers.get(id);
  if (isVolume(component)) places.set(`/mnt/${name}`, `local/state/data/${name}`);
  if (!container && !proxies.has(id)) return [];
  const processes = container && !container.own ? storeProcesses(part, container.service, ports) : null;
  if (processes?.length === 0) {
    const variable = variableName(name, 'ADDRESS');
    places.set(
      addressOf(project, id),
      `\${${variable}:?start ${container?.service.image ?? ''} yourself, and write its HOST:PORT into .env}`,
    );
    remarks.push(`\`${id}\` is not started.${part.incoming.length > 0 ? ` Its callers need \`${variable}\` in \`.env\`.` : ''}`);
  } else {
    places.set(addressOf(project, id), ports.addressOf(name));
    started.add(name);
  }
  return processes ?? [];
}

function isCalledByName({ plan }: Project, { hasUsers, incoming }: Part): boolean {
  return hasUsers || incoming.some(({ from }) => plan.workloads.has(from ?? ''));
}

function replicasOf({ project, ports, places }: Site, { id, component, name, runs, incoming, links }: Workload): LocalProcess[] {
  const { environment: { PORT: _port, METRICS_PORT: metrics, ...environment } = {}, deploy, volumes = [] } = project.services[name] ?? {};
  const replicas = deploy?.replicas ?? 1;
  const isScheduled = incoming.some(({ from }) => project.plan.schedules.has(from ?? ''));
  // Volumes of different programs can have the same `mount_path`.
  const own = new Map(places);
  for (const [volume = '', path = ''] of volumes.map((each) => each.split(':'))) {
    const folder = places.get(`/mnt/${volume}`);
    if (folder !== undefined) own.set(path, folder);
  }
  const local = Object.fromEntries(Object.entries(environment).map(([variable, value]) => [variable, localValue(value, own)]));
  const variables = {
    ...local,
    ...derivedValues(project.derived.get(id) ?? [], local),
    ...(isScheduled && { STAND_IN_SCHEDULES: String(replicas) }),
  };
  const stores = links.filter(({ to }) => project.plan.stores.has(to.id) && clientOf(to.component, project.architecture, 'containers'));
  const settings = stores.flatMap(({ to }) => [variableName(to.name, 'ADDRESS'), ...(project.containers.get(to.id)?.secrets ?? [])]);
  return replicaNames(name, replicas).map((replica) => ({
    name: replica,
    program: isStandIn(component) ? 'stand-in' : null,
    command: variableName(name, 'COMMAND'),
    ports: [ports.of(replica), ...(metrics === undefined ? [] : [ports.of(`${replica}.metrics`)])],
    ...(runs !== 'server' && { runs }),
    variables,
    settings,
  }));
}

function proxyProcess({ project, ports, remarks }: Site, { id, name, component }: Part, settings: ProxySettings): LocalProcess {
  const addresses: Addresses = {
    listen: ports.addressOf(name),
    serversOf: (backend) => replicaNames(backend.name, backend.replicas).map((replica) => ports.addressOf(replica)),
  };
  const view = viewOf<'load_balancer'>(component);
  const wantsNginx = isKind(component, 'load_balancer') && engineOf(view).isLocalNginx === true;
  const missing = missingInNginx(settings);
  if (wantsNginx)
    remarks.push(
      missing === undefined
        ? `\`${id}\` is nginx, with its passive health check.`
        : `\`${id}\` stays HAProxy, because of its \`${missing}\`.`,
    );
  const isNginx = wantsNginx && missing === undefined;
  const file = `${name}.${isNginx ? 'conf' : 'cfg'}`;
  project.files.push({ path: `local/${file}`, text: isNginx ? nginx(view, settings, addresses) : haproxy(settings, addresses) });
  return { name, program: isNginx ? 'nginx' : 'haproxy', ports: [ports.of(name)], args: [file] };
}
