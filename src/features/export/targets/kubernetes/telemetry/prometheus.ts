import { isKind } from '../../../../../model/index.js';
import { viewOf, viewsOf } from '../../../../../catalogue/contracts/view.js';
import { remoteWritersTo } from '../../../../../catalogue/kinds/observability/samples.js';
import { exportersTo, isScrapedBy } from '../../../../../catalogue/kinds/observability/telemetry.js';
import { alertmanagerConfig, ruleGroups } from '../../monitoring/alerting.js';
import { emitsMetrics } from '../../../programs/software.js';
import { connections, remoteWritesOf } from '../../../programs/telemetry/routes.js';
import { duration, PORTS } from '../../../programs/telemetry/site.js';
import { embedded, yaml } from '../../../output/text.js';
import { MONITORING_API, ruleObjects } from '../monitors.js';
import { metadata, protectedFromPruning, resources, selector, type KubernetesObject, type Labels } from '../objects.js';
import { API_PORTS } from '../policies.js';
import { accountWithRole } from '../roles.js';
import { podSecurity } from '../security.js';
import { spreadOut, volumeClaim, type Operator } from '../stores/store.js';
import { sidecarFields } from './thanos.js';
import { peerService, service, type ToolContext, type ToolParts } from './tool.js';

const VERSION = '0.93.0';
const OPERATOR: Operator = {
  name: 'Prometheus Operator',
  version: VERSION,
  ports: [],
  restricted: true,
  install: () => [
    `kubectl apply --server-side -f https://github.com/prometheus-operator/prometheus-operator/releases/download/v${VERSION}/bundle.yaml`,
  ],
};
/** HTTPS and mail. */
const RECEIVER_PORTS = [443, 465, 587];

function server(
  kind: string,
  { named, replicas, size, encrypts }: ToolContext,
  pods: Labels,
  storage: number,
  spec: object,
): KubernetesObject {
  return {
    apiVersion: MONITORING_API,
    kind,
    metadata: protectedFromPruning(metadata(named)),
    spec: {
      replicas,
      resources: resources(size),
      storage: { volumeClaimTemplate: { spec: volumeClaim(storage, { encrypts }) } },
      securityContext: podSecurity(65534),
      topologySpreadConstraints: spreadOut(pods),
      ...spec,
    },
  };
}

export function prometheus(context: ToolContext): ToolParts {
  const { named, site, note } = context;
  const { architecture } = site;
  const view = viewOf<'prometheus'>(context.component);
  const pods = { prometheus: named.name };
  const targets = targetsOf(context);
  const scrapes = targets.map(({ id }) => id);
  const manager = view.alerts_to ?? viewsOf(architecture, 'alertmanager')[0]?.id;
  const managers = connections(view.id, manager === undefined ? [] : [manager], site, ({ host }) => ({ host, port: PORTS.alertmanager }));
  const remoteWrite = remoteWritesOf(view, site);
  const sidecar = sidecarFields(context);
  const spec = {
    serviceAccountName: named.name,
    retention: duration(view.retention),
    scrapeInterval: duration(view.scrape_interval),
    evaluationInterval: duration(view.evaluation_interval),
    ...(architecture.environment !== undefined && { externalLabels: { environment: architecture.environment } }),
    // The list must not be empty, so it has the server itself when there are no targets.
    podMonitorSelector: {
      matchExpressions: [
        { key: 'app.kubernetes.io/name', operator: 'In', values: (targets.length > 0 ? targets : [named]).map(({ name }) => name) },
      ],
    },
    ruleSelector: { matchLabels: selector(named) },
    ...(managers.length > 0 && { alerting: { alertmanagers: managers.map(({ host, port }) => ({ name: host, port })) } }),
    ...(remoteWrite.length > 0 && { remoteWrite }),
    ...(remoteWritersTo(view.id, architecture).length > 0 && { enableRemoteWriteReceiver: true }),
    ...sidecar,
  };
  return {
    operator: OPERATOR,
    objects: [
      ...accountWithRole(named, ['pods', 'services', 'endpoints'], ['get', 'list', 'watch']),
      server('Prometheus', context, pods, view.storage, spec),
      service(named, pods, PORTS.prometheus),
      ...(sidecar ? [peerService(named, [PORTS.thanosGrpc], { pods })] : []),
      ...ruleObjects(
        metadata(named),
        ruleGroups(architecture, view, scrapes, (id, message) => {
          note(`${id}: ${message}`);
        }),
      ),
    ],
    pods,
    port: PORTS.prometheus,
    settings: [managers, remoteWrite],
    scrapes,
    // They include the port of the bucket.
    outsidePorts: API_PORTS,
  };
}

/** The components that the design lets it scrape, and the collectors that export to it. */
function targetsOf({ component, site: { architecture }, monitored, note }: ToolContext): ToolContext['monitored'] {
  const collectors = exportersTo(component.id, architecture).filter((each) => isKind(each, 'otel_collector'));
  const server = viewOf<'prometheus'>(component);
  const scraped = architecture.components.filter((each) => emitsMetrics(each) && isScrapedBy(server, each));
  const wanted = new Set([...scraped, ...collectors].map(({ id }) => id));
  const missing = [...wanted].filter((id) => !monitored.some((each) => each.id === id));
  if (missing.length > 0) note(`Its cluster has no metrics endpoint of ${missing.map((id) => `\`${id}\``).join(', ')}.`);
  return monitored.filter(({ id }) => wanted.has(id));
}

export function alertmanager(context: ToolContext): ToolParts {
  const { named, site, note } = context;
  const pods = { alertmanager: named.name };
  const configSecret = `${named.name}--config`;
  const config = alertmanagerConfig(site.architecture, viewOf<'alertmanager'>(context.component), (_, message) => {
    note(message);
  });
  note(`Its receivers have only names. Add their addresses in \`${named.name}.yaml\`.`);
  return {
    operator: OPERATOR,
    objects: [
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: metadata(named, configSecret),
        stringData: { 'alertmanager.yaml': embedded(yaml(config)) },
      },
      server('Alertmanager', context, pods, 2 ** 30, { configSecret, automountServiceAccountToken: false }),
      service(named, pods, PORTS.alertmanager),
    ],
    pods,
    port: PORTS.alertmanager,
    hasPeers: true,
    outsidePorts: RECEIVER_PORTS,
  };
}
