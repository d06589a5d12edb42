import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { parse } from 'yaml';
import { open } from '../../../../../src/api/open.js';
import type { KubernetesObject } from '../../../../../src/features/export/targets/kubernetes/objects.js';
import type { Architecture } from '../../../../../src/model/index.js';
import type { Release } from './cluster-inventory.js';
import { at } from './cluster.js';
import { design } from '../../design.js';
import { everything } from '../../every.js';
import { ALL_STORES } from '../../stores.js';
import { ALL_EXAMPLES, examplePath } from '../../../../support/examples.js';

/** Each telemetry program with replicas and a bucket, and everything else that only this design of the proof has. */
export const PLATFORM = `architecture platform
  users people { rate: 10/s }
  app_server api { replicas: 2  instrument: [metrics, logs, traces]  trace_sampling: tail(errors) }
  sql_database orders { instrument: [metrics, logs] }
  object_storage lake  file_storage shared  message_queue events
  spark_cluster spark  job report { on: spark  from: lake  to: shared }
  events -> spark
  otel_collector collector { replicas: 2  receives: [traces]  exports_to: [traces, spans]  buffer: 77 }
  fluent_bit shipper { exports_to: [gathered]  buffer: 64MB }
  fluentd gathered { replicas: 2  exports_to: [lines]  buffer_on: disk  buffer: 4GiB }
  loki lines { replicas: 3  store: lake  retention: 14d }
  tempo traces { replicas: 3  store: lake  retention: 3d }
  jaeger spans
  prometheus metrics { replicas: 2  alerts_to: pager  retention: 45d  memory: 6GiB  storage: 70GiB }
  thanos history { store: lake  sources: [metrics]  retention: 100d }
  grafana boards { sources: [history, lines, traces, spans] }
  alertmanager pager { replicas: 3  receiver: "oncall" }
  flow buy { people -> api -> orders }
  alert failing { when: errors(buy) > 5% }`;

/** The other role of each shipper, stores without buckets, remote writes, scraped tools, and a second cluster. */
const VARIANTS = `region eu "eu-west-1"  region us "us-east-1"
  users people { rate: 1/s }
  app_server api { in: eu  instrument: [metrics, logs, traces] }
  app_server far { in: us  instrument: [metrics, logs, traces] }
  fluentd reader { exports_to: [relay, lines] }
  fluent_bit relay { replicas: 2  exports_to: [collector]  buffer_on: disk }
  otel_collector collector { receives: [metrics, traces]  exports_to: [lines, traces, central, history] }
  loki lines { instrument: [metrics] }
  tempo traces { instrument: [metrics] }
  jaeger one { in: us }  jaeger two { in: us }
  prometheus near { scrapes: [api]  remote_write: central }
  prometheus central { remote_write: history  instrument: [metrics] }
  thanos history { replicas: 2  downsampling: off  instrument: [metrics] }
  grafana boards { replicas: 2  instrument: [metrics] }
  flow report { people -> api -> history }`;

async function example(name: string): Promise<Architecture> {
  const read = (uri: string): string => readFileSync(new URL(uri), 'utf8');
  const uri = pathToFileURL(examplePath(name)).href;
  return (await open({ uri, text: read(uri) }, { read, list: () => [] })).architecture!;
}

/** Designs with the whole catalogue, and all examples. */
export function clusterDesigns(): (readonly [name: string, load: () => Promise<Architecture>])[] {
  const examples = [...ALL_EXAMPLES, 'marketplace/marketplace.arch'];
  return [
    ...Object.entries({ PLATFORM, VARIANTS, ALL_STORES }).map(([name, text]) => [name, () => design(text)] as const),
    ['every kind', async () => design(everything((await design('')).catalogue, 0))],
    ...examples.map((name) => [name, () => example(name)] as const),
  ];
}

export function outsideHosts({ components }: Architecture): string[] {
  return components.flatMap(({ properties: { url } }) => (typeof url === 'string' && URL.canParse(url) ? [new URL(url).hostname] : []));
}

/** The pods and Services of a chart, for tests without Helm. test/bench/kubernetes-charts.ts compares them with the real ones. */
export function sketchOf({ name, chart, values: text }: Release): KubernetesObject[] {
  const values: unknown = parse(text);
  const ports: Record<string, Record<string, unknown[]>> = {
    loki: { '': [3100] },
    tempo: { '': [3200, 4317, 4318] },
    jaeger: { '': [16686, 4317, 4318] },
    grafana: { '': [at(values, 'service.port')] },
    fluentd: { '': [at(values, 'service.ports.0.containerPort')] },
    'fluent-bit': { '': [at(values, 'extraPorts.0.port')] },
    'opentelemetry-collector': { '': [4317, 4318, at(values, 'ports.forward.servicePort')] },
    thanos: { '-query': [at(values, 'query.service.httpPort')], '-receive': [at(values, 'receive.service.remoteWritePort') ?? []].flat() },
  };
  const labels = { 'app.kubernetes.io/name': at(values, 'nameOverride') };
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { template: { metadata: { labels } }, values } },
    ...Object.entries(ports[chart]!).map(([suffix, numbers]) => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: (at(values, 'fullnameOverride') as string) + suffix },
      spec: { selector: labels, ports: numbers.map((port) => ({ port })) },
    })),
  ];
}
