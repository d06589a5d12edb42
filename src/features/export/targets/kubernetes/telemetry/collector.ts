import { viewOf } from '../../../../../catalogue/contracts/view.js';
import { MIB, softwareOf } from '../../../programs/software.js';
import { collectorConfig } from '../../../programs/telemetry/collector.js';
import { PORTS, type Configuration } from '../../../programs/telemetry/site.js';
import { resources, selector } from '../objects.js';
import { podSecurity, UNPRIVILEGED_CONTAINER } from '../security.js';
import { spreadOut } from '../stores/store.js';
import { release } from './charts.js';
import { peerService, peersOf, type ToolContext, type ToolParts } from './tool.js';

/** The port on which a replica receives the spans of its own traces. */
const ROUTED_PORT = 4319;
/** The memory of a pod, relative to the limit at which the collector rejects data. */
const HEADROOM = 1.25;

export function collector({ component, named, site, replicas, size: machine }: ToolContext): ToolParts {
  const view = viewOf<'otel_collector'>(component);
  const settings = collectorConfig(view, site);
  const hasPeers = replicas > 1 && 'tail_sampling' in section(settings, 'processors');
  const size = { ...machine, memory: Math.max(machine.memory, Math.ceil((HEADROOM * view.memory) / MIB)) };
  const [repository, tag] = softwareOf(component, 'collector')?.image.split(':') ?? [];
  const port = (number: number): object => ({ enabled: true, containerPort: number, servicePort: number, protocol: 'TCP' });
  const values = {
    mode: 'deployment',
    image: { repository, tag },
    // The image may be older than the names that the chart prefers.
    rewriteDeprecatedComponentNames: false,
    replicaCount: replicas,
    resources: resources(size),
    podSecurityContext: podSecurity(10001),
    securityContext: UNPRIVILEGED_CONTAINER,
    topologySpreadConstraints: spreadOut(selector(named)),
    ports: {
      collected: port(PORTS.collectedMetrics),
      forward: port(PORTS.forward),
      ...Object.fromEntries(['jaeger-compact', 'jaeger-thrift', 'jaeger-grpc', 'zipkin'].map((name) => [name, { enabled: false }])),
    },
    alternateConfig: withExtension(hasPeers ? routedByTrace(settings, named.name) : settings, 'health_check', {
      endpoint: '0.0.0.0:13133',
    }),
  };
  return {
    release: release(named, 'opentelemetry-collector', values),
    objects: hasPeers ? [peerService(named, [ROUTED_PORT])] : [],
    port: PORTS.otlpHttp,
    size,
    settings,
    hasPeers,
  };
}

function section(config: Configuration, name: string): Configuration {
  return (config[name] ?? {}) as Configuration;
}

/** Adds an extension to a collector, or to Jaeger, which is one. */
export function withExtension(config: Configuration, name: string, settings: object): Configuration {
  const extensions = { ...section(config, 'extensions'), [name]: settings };
  return { ...config, extensions, service: { ...section(config, 'service'), extensions: Object.keys(extensions) } };
}

/** Tail sampling needs all spans of a trace in one replica, so the replicas first exchange spans by their trace ID. */
function routedByTrace(config: Configuration, name: string): Configuration {
  const service = section(config, 'service');
  const pipelines = { ...section(service, 'pipelines') };
  for (const key of Object.keys(pipelines))
    if (key.startsWith('traces')) pipelines[key] = { ...section(pipelines, key), receivers: ['otlp/routed'] };
  pipelines['traces/route'] = { receivers: ['otlp'], processors: ['memory_limiter'], exporters: ['loadbalancing'] };
  const loadbalancing = {
    protocol: { otlp: { tls: { insecure: true } } },
    resolver: { dns: { hostname: peersOf(name), port: String(ROUTED_PORT) } },
  };
  return {
    ...config,
    receivers: { ...section(config, 'receivers'), 'otlp/routed': { protocols: { grpc: { endpoint: `0.0.0.0:${ROUTED_PORT}` } } } },
    exporters: { ...section(config, 'exporters'), loadbalancing },
    service: { ...service, pipelines },
  };
}
