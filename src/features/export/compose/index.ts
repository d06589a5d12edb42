import { isKind, type Architecture, type Component } from '../../../model/index.js';
import { trafficOf } from '../../../catalogue/plan/traffic.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { NO_PREVIOUS_EXPORT } from '../../../catalogue/plan-parts/previous-export.js';
import { callGraph } from '../../../catalogue/contracts/call-graph.js';
import { sharedBrokers } from '../../../catalogue/kinds/messaging/message_queue/brokers.js';
import { noContainerReason } from '../../../catalogue/kinds/registry.js';
import { documentationSection } from '../documentation.js';
import { readmeTitle } from '../environment.js';
import type { ExportFile } from '../files.js';
import { table } from '../markdown.js';
import { programEnvironment } from './program.js';
import { isVolume, partHost } from '../software.js';
import { toolOf } from '../telemetry/site.js';
import { yaml } from '../text.js';
import { externalSettings } from './external-services.js';
import { LISTEN } from './haproxy.js';
import { protectsInCompose } from './protections.js';
import { proxyOf, type Proxy } from './proxy.js';
import { containerOf, type ComponentContainer, type ComposeService } from './services.js';
import { keepMinio, keptOnVolumes } from './earlier-folder.js';
import { withKeptNames, type ComposeExport, type ComposeNames } from './kept-names.js';
import type { Project } from './project.js';
import { addSpark } from './spark.js';
import { addStorage } from './storage.js';
import { addTelemetry } from './telemetry.js';
import { hasTrait } from '../../../catalogue/contracts/traits.js';
import type { Decisions } from '../edits/decisions.js';
import { knownDifferences, REGENERATE } from '../readme-parts.js';

/** The first published port on the host. */
const FIRST_PORT = 8080;
/** The distance between the ports of two environments, so that both can run on one machine. */
const PORTS_PER_ENVIRONMENT = 100;

/** Kinds of components that run nothing. */
const NOT_RUNNING = ['place', 'source', 'fact'];

/** Exports a design as a Docker Compose project for one machine, with real software for each component where it exists. */
export function composeFiles(architecture: Architecture, previous: string | null, decisions: Decisions = {}): ComposeExport {
  return withKeptNames(architecture, previous, decisions, (design, names) => projectFiles(design, previous, names));
}

function projectFiles(architecture: Architecture, previous: string | null, { projectName, hosts }: ComposeNames): ComposeExport {
  const graph = callGraph(architecture);
  const notes: string[] = [];
  const byId = new Map(architecture.components.map((component) => [component.id, component]));
  const containers = new Map<string, ComponentContainer>();
  const find = (id: string): Component | null => byId.get(id) ?? null;
  for (const component of architecture.components) {
    if (sharedBrokers(component, find)) continue;
    const container = containerOf(component, (hosts.get(component.id) ?? '').replaceAll('-', '_'));
    if (container) containers.set(component.id, container);
    for (const note of container?.notes ?? []) notes.push(`${component.id}: ${note}`);
  }
  const isBalancer = (component: Component): boolean => isKind(component, 'load_balancer') || isKind(component, 'api_gateway');
  const isExported = (id: string, seen: ReadonlySet<string> = new Set()): boolean => {
    const component = byId.get(id);
    return containers.has(id) || (component !== undefined && isBalancer(component) && callees(id, new Set([...seen, id])).length > 0);
  };
  /** The components that a component calls, with `transparent` kinds skipped. */
  const callees = (id: string, seen: ReadonlySet<string> = new Set()): string[] =>
    graph.callees(id).flatMap((to) => {
      const callee = byId.get(to);
      if (!callee || seen.has(to)) return [];
      if (hasTrait(callee, 'transparent')) return callees(to, new Set([...seen, to]));
      const reached = sharedBrokers(callee, find)?.id ?? to;
      return isExported(reached, seen) ? [reached] : [];
    });
  /** The brokers of the queues that a component consumes. The consumer opens the connection. */
  const queuesOf = (id: string): string[] =>
    graph.callers(id).flatMap((from) => {
      const queue = byId.get(from);
      return queue && isKind(queue, 'message_queue') ? [sharedBrokers(queue, find)?.id ?? from].filter((each) => isExported(each)) : [];
    });

  const external = externalSettings(
    architecture,
    (id) => (hosts.get(id) ?? '').replaceAll('-', '_').toUpperCase(),
    (note) => notes.push(note),
  );
  const files: ExportFile[] = [];
  const services: Record<string, ComposeService> = {};
  const volumes: Record<string, null> = {};
  const secrets: string[] = [];
  const portOf = (id: string): number => containers.get(id)?.port ?? LISTEN;
  /** The services to wait for: until they are healthy, if they have a health check. */
  const dependsOn = (ids: readonly string[]): NonNullable<ComposeService['depends_on']> =>
    Object.fromEntries(
      ids
        .map((id) => [hosts.get(id) ?? '', containers.get(id)?.service.healthcheck ? 'service_healthy' : 'service_started'] as const)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([host, condition]) => [host, { condition }]),
    );
  const position = architecture.environments?.findIndex(({ name }) => name === architecture.environment) ?? -1;
  const portOffset = PORTS_PER_ENVIRONMENT * (position + 1);
  let nextPort = FIRST_PORT + portOffset;
  const rows: string[][] = [];
  const proxies = new Map<string, Proxy>();
  const warnings: PlanNote[] = [];
  const { edges } = trafficOf(architecture);
  const note: Project['note'] = (id, message, warning, harm) => {
    if (notes.includes(`${id}: ${message}`)) return;
    notes.push(`${id}: ${message}`);
    if (warning) warnings.push({ component: id, message, warning, ...(harm && { harm }) });
  };

  for (const component of architecture.components) {
    const { id } = component;
    const host = hosts.get(id) ?? '';
    const isCalledByUsers = graph.callers(id).some((caller) => isSource(byId.get(caller)));
    const isEntry = isCalledByUsers || graph.callers(id).some((caller) => isReachedByUsers(caller, byId, graph));
    let service: ComposeService;
    if (isBalancer(component)) {
      const proxy = proxyOf(component, { edges, hosts, containers, find, callees }, (message, warning) => {
        notes.push(`${id}: ${message}`);
        if (warning) warnings.push({ component: id, message, warning });
      });
      if (!proxy) continue;
      proxies.set(id, proxy);
      files.push({ path: `haproxy/${host}.cfg`, text: proxy.text });
      service = {
        image: 'haproxy:3.0-alpine',
        volumes: [`./haproxy/${host}.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro`],
        depends_on: dependsOn(proxy.targets),
      };
    } else {
      const container = containers.get(id);
      if (!container) {
        const cluster = sharedBrokers(component, find);
        if (cluster) {
          notes.push(`${id}: It is a topic of \`${cluster.id}\`, which creates it when the first message is published.`);
          continue;
        }
        const reason = noContainerReason(component);
        const isInFlow = edges.some(({ to, flows }) => to === id && flows.length > 0);
        const runsNothing = isVolume(component) || NOT_RUNNING.some((kind) => isKind(component, kind));
        const parts = architecture.components.some(({ parent }) => parent === id);
        if (reason !== null) notes.push(`${id}: It ${reason}`);
        else if (!runsNothing && !parts)
          note(id, `Compose has no software for the kind \`${component.kind}\`, so it is not exported.`, isInFlow ? 'broken' : undefined);
        continue;
      }
      secrets.push(...container.secrets);
      const direct = isKind(component, 'message_queue') ? [] : callees(id);
      const consumed = container.own ? queuesOf(id) : [];
      const called = [...new Set([...direct, ...consumed])];
      const address = (to: string, suffix: string): [string, string] => [
        `${(hosts.get(to) ?? '').replaceAll('-', '_').toUpperCase()}_${suffix}`,
        `${hosts.get(to) ?? ''}:${portOf(to)}`,
      ];
      const addresses = Object.fromEntries(
        called.flatMap((to) => [
          ...(direct.includes(to) ? [address(to, 'ADDRESS')] : []),
          ...(consumed.includes(to) ? [address(to, 'CONSUMER_ADDRESS')] : []),
          ...(container.own ? Object.entries(containers.get(to)?.account ?? {}) : []),
        ]),
      );
      const data = container.data === null ? [] : [`${host}:${container.data}`];
      if (container.data !== null) volumes[host] = null;
      const providers = container.own ? external.get(id) : undefined;
      secrets.push(...(providers?.required.filter((name) => !secrets.includes(name)) ?? []));
      const generated = { ...container.service.environment, ...addresses, ...providers?.environment };
      const outside = edges.flatMap(({ from, to }) => (from === id && !containers.has(to) ? to : []));
      const named = [...called, ...outside]
        .flatMap((to) => byId.get(to) ?? [])
        .map((each) => ({ component: each, name: hosts.get(each.id) ?? '' }));
      const environment = container.own ? programEnvironment({ component, name: host }, generated, named, { secrets, notes }) : generated;
      // Programs of the user wait for standard software, but not for each other: programs that call each other would never start.
      const first = container.own ? called.filter((to) => containers.get(to)?.own === false) : [];
      service = {
        ...container.service,
        ...(Object.keys(environment).length > 0 ? { environment } : {}),
        ...(container.service.volumes || data.length > 0 ? { volumes: [...(container.service.volumes ?? []), ...data] } : {}),
        ...(first.length > 0 ? { depends_on: dependsOn(first) } : {}),
      };
    }
    const isPublished = isEntry || isKind(component, 'grafana') || isKind(component, 'jaeger');
    // Replicas cannot share a port of the host.
    const replicas = service.deploy?.replicas ?? 1;
    if (isPublished && replicas > 1)
      notes.push(`${id}: It has ${replicas} replicas, so it has no port on the host. Put a load balancer in front of it.`);
    services[host] = { ...service, ...(isPublished && replicas === 1 ? { ports: [`127.0.0.1:${nextPort}:${portOf(id)}`] } : {}) };
    rows.push([`\`${id}\``, `\`${service.image}\``, isPublished && replicas === 1 ? `http://localhost:${nextPort++}` : '']);
  }

  if (Object.keys(services).length === 0) {
    return { files: [], notes: [...notes, `${architecture.name}: Compose has no software for any component, so nothing is exported.`] };
  }
  const project: Project = { architecture, containers, services, volumes, hostOf: (id) => hosts.get(id) ?? '', note };
  addStorage(project, addSpark(project, queuesOf));
  keepMinio(project, previous);
  const onVolumes = keptOnVolumes(project, previous);
  if (architecture.components.some(toolOf)) {
    for (const [id, { exporter }] of containers)
      if (exporter) services[partHost(project.hostOf(id), 'exporter')] = { ...exporter, depends_on: dependsOn([id]) };
    files.push(...addTelemetry(project, portOffset, new Set(onVolumes.keys())));
  }
  return {
    files: [
      {
        path: 'docker-compose.yml',
        text: yaml({
          // Without a name, Compose names containers and volumes after the folder.
          ...(architecture.environment !== undefined && { name: projectName }),
          services,
          ...(Object.keys(volumes).length > 0 ? { volumes } : {}),
        }),
      },
      ...(secrets.length > 0 ? [{ path: '.env.example', text: secrets.map((name) => `${name}=\n`).join('') }] : []),
      ...files,
      { path: 'README.md', text: readme(architecture, rows, secrets, notes) },
    ],
    protects: protectsInCompose(proxies),
    notes,
    warnings,
    kept: { ...NO_PREVIOUS_EXPORT, extras: [...onVolumes.values()] },
  };
}

function isSource(component: Component | undefined): boolean {
  return component !== undefined && isKind(component, 'users');
}

/** True if users reach a component through `transparent` kinds alone. */
function isReachedByUsers(
  id: string,
  byId: ReadonlyMap<string, Component>,
  graph: ReturnType<typeof callGraph>,
  seen: readonly string[] = [],
): boolean {
  const component = byId.get(id);
  if (!component || seen.includes(id) || !hasTrait(component, 'transparent')) return false;
  return graph.callers(id).some((caller) => isSource(byId.get(caller)) || isReachedByUsers(caller, byId, graph, [...seen, id]));
}

function readme(architecture: Architecture, rows: readonly string[][], secrets: readonly string[], notes: readonly string[]): string {
  return [
    `# ${readmeTitle(architecture)} with Docker Compose`,
    `Generated by Spandrel. ${REGENERATE}`,
    table(['Component', 'Image', 'Address'], rows),
    ...documentationSection(architecture),
    '## Start',
    `\`\`\`sh\n${secrets.length > 0 ? 'cp .env.example .env     # then set the passwords\n' : ''}docker compose up --wait\n\`\`\``,
    [
      '- Set your images as `…_IMAGE` in `.env`. Without one, a service runs its `image` of the design, or a placeholder that returns each request.',
      '- A service listens on the port in `PORT`, and serves `/metrics` on `METRICS_PORT` if it has one.',
      '- The variables `…_ADDRESS`, `…_USER`, `…_PASSWORD` and `…_DATABASE` have the address and the login of each component that it calls. `…_CONSUMER_ADDRESS` is the broker of a queue that it consumes.',
      ...(architecture.components.some((each) => isKind(each, 'grafana'))
        ? ['- The first login of Grafana is `admin` with the password `admin`.']
        : []),
      '- Data is in named volumes. It survives `docker compose down`, but not `down --volumes`.',
      '- Ports are published on localhost only.',
    ].join('\n'),
    ...knownDifferences(notes),
  ]
    .join('\n\n')
    .concat('\n');
}
