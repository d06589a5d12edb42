// A shipper that reads the logs of pods runs on each node. One that only other shippers send to has the replicas of the design.
import { spaceFor } from '../../../../../catalogue/contracts/reserve.js';
import { viewOf } from '../../../../../catalogue/contracts/view.js';
import { exportersTo } from '../../../../../catalogue/kinds/observability/telemetry.js';
import { MIB } from '../../../programs/software.js';
import { FLUENT_BIT_FORWARD, fluentBitConfig, FLUENTD_FORWARD, fluentdConfig } from '../../../programs/telemetry/shippers.js';
import { PORTS, SERVICE_FIELD, type Configuration } from '../../../programs/telemetry/site.js';
import { embedded, yaml } from '../../../output/text.js';
import { resources, selector, type PodSize, type Running } from '../objects.js';
import { podSecurity, RESTRICTED_CONTAINER } from '../security.js';
import { spreadOut, volumeSize } from '../stores/store.js';
import { OWN_USER } from '../workload.js';
import { release } from './charts.js';
import type { ToolContext, ToolParts } from './tool.js';
import { classField } from '../storage-class.js';
import { explaining } from '../../../../../catalogue/plan-parts/note.js';

const POD_LOGS = '/var/log/pods';
/** The folder of buffers and file positions. The chart of Fluentd mounts its volume here. */
const DATA = '/var/log/fluent';
/** Our estimates: the millicores of a pod on each node, and the MiB beside the buffers. */
const BASE = { cpu: 100, memory: 256 };
const DATA_MOUNT = { name: 'data', mountPath: DATA };
const NODE_MOUNTS = [{ name: 'pods', mountPath: POD_LOGS, readOnly: true }, DATA_MOUNT];

function nodeVolumes({ named, namespace }: ToolContext): object[] {
  return [
    { name: 'pods', hostPath: { path: POD_LOGS } },
    { name: 'data', hostPath: { path: `/var/lib/${namespace}--${named.name}`, type: 'DirectoryOrCreate' } },
  ];
}

function logFiles({ name, logFolder = `*/${name}` }: Running, namespace: string): string {
  return `${POD_LOGS}/${namespace}_${logFolder}/*.log`;
}

/** The size of a pod with a number of buffers, and the values that both charts have. */
function podsOf(
  { component, loggers, size: machine, replicas, note }: ToolContext,
  buffers: number,
): { readonly size: PodSize; readonly values: object } {
  const view = viewOf<'log_shipper'>(component);
  const isAgent = loggers.length > 0;
  const memory = BASE.memory + (view.buffer_on === 'memory' ? Math.ceil((buffers * view.buffer) / MIB) : 0);
  const size = isAgent ? { cpu: BASE.cpu, memory } : { ...machine, memory: Math.max(machine.memory, memory) };
  if (isAgent)
    note(
      explaining(
        ['buffer'],
        'It reads the logs of pods, so each node has one replica with its own `buffer`. A full buffer blocks no program.',
      ),
    );
  const values = {
    // Only root can read the logs of a node.
    ...(isAgent
      ? { podSecurityContext: { runAsUser: 0 }, tolerations: [{ operator: 'Exists' }] }
      : { podSecurityContext: podSecurity(OWN_USER), replicaCount: replicas }),
    securityContext: RESTRICTED_CONTAINER,
    resources: resources(size),
    rbac: { create: false },
  };
  return { size, values };
}

export function fluentBit(context: ToolContext): ToolParts {
  const { named, loggers, namespace, site } = context;
  const view = viewOf<'log_shipper'>(context.component);
  const isAgent = loggers.length > 0;
  const tail = {
    name: 'tail',
    path: loggers.map((each) => logFiles(each, namespace)).join(','),
    tag: 'pod.*',
    'multiline.parser': 'cri',
    db: `${DATA}/positions.db`,
    read_from_head: true,
    refresh_interval: 10,
    skip_long_lines: true,
  };
  // A tag has the path of its file, with dots.
  const filters = loggers.map((each) => ({
    name: 'modify',
    match_regex: `^pod${logFiles(each, namespace)
      .replaceAll('/', '.')
      .replaceAll('*', '[^.]*')
      .replace(/\.(?!\])/g, '[.]')}$`,
    set: `${SERVICE_FIELD} ${each.id}`,
  }));
  const inputs = [
    ...(isAgent ? [tail] : []),
    ...(!isAgent || exportersTo(view.id, site.architecture).length > 0 ? [FLUENT_BIT_FORWARD] : []),
  ];
  const settings = fluentBitConfig(view, site, DATA, { inputs, ...(isAgent && { filters }) });
  const service = { ...(settings.service as Configuration), http_server: true, http_port: 2020 };
  const { size, values } = podsOf(context, inputs.length);
  if (!isAgent && view.buffer_on === 'disk') context.note('Its buffer survives a restart of its container, but not the loss of its pod.');
  const chart = release(named, 'fluent-bit', {
    ...(isAgent
      ? { kind: 'DaemonSet', daemonSetVolumes: nodeVolumes(context), daemonSetVolumeMounts: NODE_MOUNTS }
      : { kind: 'Deployment', extraVolumes: [{ name: 'data', emptyDir: {} }], extraVolumeMounts: [DATA_MOUNT] }),
    ...values,
    extraPorts: [{ name: 'forward', port: PORTS.forward, containerPort: PORTS.forward, protocol: 'TCP' }],
    // The probe of the chart fails with the outputs, just when the buffer is needed.
    readinessProbe: { httpGet: { path: '/' } },
    args: ['--config=/fluent-bit/etc/conf/fluent-bit.yaml'],
    config: { inputs: '', filters: '', outputs: '', extraFiles: { 'fluent-bit.yaml': embedded(yaml({ ...settings, service })) } },
  });
  return { release: chart, port: PORTS.forward, size, settings };
}

export function fluentd(context: ToolContext): ToolParts {
  const { named, loggers, namespace } = context;
  const view = viewOf<'log_shipper'>(context.component);
  const probed = { source: { $type: 'prometheus', bind: '0.0.0.0', port: 24231 } };
  const settings = fluentdConfig(view, context.site, DATA, [
    FLUENTD_FORWARD,
    probed,
    ...loggers.flatMap((each) => fluentdTail(each, namespace)),
  ]);
  const buffers = Math.max(1, view.exports_to?.length ?? 0);
  const { size, values } = podsOf(context, buffers);
  const chart = release(named, 'fluentd', {
    ...(loggers.length > 0
      ? { kind: 'DaemonSet', volumes: nodeVolumes(context), volumeMounts: NODE_MOUNTS }
      : {
          kind: 'StatefulSet',
          topologySpreadConstraints: spreadOut(selector(named)),
          persistence: {
            enabled: view.buffer_on === 'disk',
            size: volumeSize(spaceFor(buffers * view.buffer)),
            ...classField(context, 'storageClass'),
          },
        }),
    ...values,
    // The image of the chart has no plugin for Loki.
    image: { repository: 'ghcr.io/fluent/fluentd-aggregator-docker-image', tag: '2.1.0' },
    mountVarLogDirectory: false,
    mountDockerContainersDirectory: false,
    dashboards: { enabled: false },
    livenessProbe: { initialDelaySeconds: 60 },
    service: { ports: [{ name: 'forward', containerPort: PORTS.forward, protocol: 'TCP' }] },
    fileConfigs: {
      ...Object.fromEntries(['01_sources', '02_filters', '03_dispatch', '04_outputs'].map((name) => [`${name}.conf`, ''])),
      'pipeline.conf': embedded(`${(settings.config as Configuration[]).flatMap(directives).join('\n')}\n`),
    },
  });
  return { release: chart, port: PORTS.forward, size, settings };
}

function fluentdTail(logger: Running, namespace: string): Configuration[] {
  const tag = `pod.${logger.name}`;
  const parse = { $type: 'regexp', expression: '/^(?<time>[^ ]+) (?<stream>[^ ]+) [^ ]+ (?<log>.*)$/', time_format: '%iso8601' };
  return [
    {
      source: {
        $type: 'tail',
        path: logFiles(logger, namespace),
        pos_file: `${DATA}/${tag}.pos`,
        tag,
        read_from_head: true,
        refresh_interval: 10,
        parse,
      },
    },
    { filter: { $tag: tag, $type: 'record_transformer', record: { [SERVICE_FIELD]: logger.id } } },
  ];
}

/** A section of Fluentd's YAML format in its classic format, which is the only one that the chart includes. */
function directives(section: Configuration): string[] {
  return Object.entries(section).flatMap(([key, value]) => {
    if (typeof value !== 'object') return [`${key.replace('$', '@')} ${value as string | number}`];
    return ([value].flat() as (Configuration & { readonly $tag?: string })[]).flatMap(({ $tag, ...inner }) => [
      $tag === undefined ? `<${key}>` : `<${key} ${$tag}>`,
      ...directives(inner).map((line) => `  ${line}`),
      `</${key}>`,
    ]);
  });
}
