// Connects applications, collectors, stores and dashboards.
import { isKind, type Component } from '../../../../model/index.js';
import { replicaRange } from '../../../../catalogue/contracts/deployment/scaling.js';
import { viewOf, viewsOf } from '../../../../catalogue/contracts/view.js';
import { remoteWritersTo } from '../../../../catalogue/kinds/observability/samples.js';
import type { ExportFile } from '../../output/files.js';
import { monitoringOf } from '../monitoring/index.js';
import { folderOf, storeOf, type MonitoringSite } from '../monitoring/tools.js';
import { isApplication, partHost, softwareOf } from '../../programs/software.js';
import { emits, receiverOf } from '../../programs/telemetry/routes.js';
import { duration, PORTS, SERVICE_FIELD, toolOf, type TelemetrySite } from '../../programs/telemetry/site.js';
import { thanosSettings } from '../../programs/telemetry/thanos.js';
import { otelVariables } from '../../programs/telemetry/variables.js';
import { variableName } from '../../programs/application/contract.js';
import { after, amend, type Project } from './project.js';
import type { ComposeService } from './services.js';
import { addThanos } from './thanos.js';

/** Returns the files in `monitoring/`. `portOffset` separates environments. */
export function addTelemetry(project: Project, portOffset: number): ExportFile[] {
  const { architecture, services, hostOf, note } = project;
  const running = architecture.components.filter(({ id }) => Object.hasOwn(services, hostOf(id)));
  const site: TelemetrySite = {
    architecture,
    hostOf: ({ id }, role) => (Object.hasOwn(services, hostOf(id)) ? partHost(hostOf(id), role) : null),
    note,
  };
  for (const component of running) {
    const environment = isApplication(component) ? otelVariables(component, site) : {};
    if (Object.keys(environment).length > 0) amend(project, hostOf(component.id), { environment });
    if (!isApplication(component) && emits(component, 'traces')) note(component.id, 'It sends no traces here. Only your own programs do.');
  }
  const readForward = forwardLogs(project, running, site, PORTS.forward + portOffset);
  const monitoring: MonitoringSite = { ...site, readForward, assumesTools: false };
  for (const component of running.filter(toolOf)) configure(project, component, monitoring);
  return monitoringOf(monitoring).map(({ path, text }) => ({ path: `monitoring/${path}`, text }));
}

/** Lets Docker send the output of containers to their receivers. Returns the IDs of these. */
function forwardLogs(project: Project, senders: readonly Component[], site: TelemetrySite, firstPort: number): ReadonlySet<string> {
  const { hostOf, note } = project;
  const addresses = new Map<string, string>();
  for (const sender of senders) {
    const receiver = receiverOf(sender, 'logs', site);
    if (!receiver) continue;
    const { component, host, api } = receiver;
    const isShipper = isKind(component, 'log_shipper');
    if (isApplication(sender) && !isShipper) continue;
    if (api === 'loki') {
      note(sender.id, `Its logs are not sent: Docker reaches \`${component.id}\` only through a log shipper or a collector.`);
      continue;
    }
    // The logging driver runs on the host, outside the network of the project.
    const address = addresses.get(component.id) ?? `127.0.0.1:${firstPort + addresses.size}`;
    if (!addresses.has(component.id)) amend(project, host, { ports: [`${address}:${PORTS.forward}`] });
    addresses.set(component.id, address);
    amend(project, hostOf(sender.id), {
      labels: { [SERVICE_FIELD]: sender.id },
      logging: { driver: 'fluentd', options: { 'fluentd-address': address, 'fluentd-async': 'true', labels: SERVICE_FIELD } },
    });
    if (isShipper && viewOf<'log_shipper'>(component).overflow === 'block')
      note(component.id, 'Its full buffer blocks no program here: Docker buffers further lines, and then drops them.');
  }
  return new Set(addresses.keys());
}

function configure(project: Project, component: Component, site: MonitoringSite): void {
  const { architecture, hostOf, note } = project;
  const host = hostOf(component.id);
  const { initial } = replicaRange({ component });
  if (initial > 1) note(component.id, `It has one replica here instead of ${initial}.`);
  const folder = ['./monitoring', folderOf(component, architecture)].filter(Boolean).join('/');
  const mount = softwareOf(component, host)?.configuredAt;
  if (mount !== undefined) amend(project, host, { volumes: [`${folder}:${mount}:ro`] });
  const store = storeOf(component, site);
  const access = store && accessTo(store, project);
  if (isKind(component, 'thanos')) addThanos(project, viewOf<'thanos'>(component), access);
  else if (access) amend(project, host, access);
  if (isKind(component, 'prometheus')) amend(project, host, { command: prometheusFlags(component, project) });
}

/** The settings of a service with a `store`. It exits when that is not ready yet. */
function accessTo(store: Component, { containers, hostOf }: Project): Partial<ComposeService> {
  const host = hostOf(store.id);
  const login = (part: string): string => containers.get(store.id)?.account[variableName(host, part)] ?? '';
  return {
    ...(isKind(store, 'object_storage') && { environment: { AWS_ACCESS_KEY_ID: login('USER'), AWS_SECRET_ACCESS_KEY: login('PASSWORD') } }),
    ...after(host),
    restart: 'on-failure',
  };
}

function prometheusFlags(server: Component, { architecture }: Project): string[] {
  const hasSidecar = viewsOf(architecture, 'thanos').some((thanos) =>
    thanosSettings(thanos, architecture).sidecars.some(({ id }) => id === server.id),
  );
  return [
    `--storage.tsdb.retention.time=${duration(viewOf<'prometheus'>(server).retention)}`,
    // A sidecar refuses a server that compacts its blocks.
    ...(hasSidecar ? ['--storage.tsdb.min-block-duration=2h', '--storage.tsdb.max-block-duration=2h'] : []),
    ...(remoteWritersTo(server.id, architecture).length > 0 ? ['--web.enable-remote-write-receiver'] : []),
  ];
}
