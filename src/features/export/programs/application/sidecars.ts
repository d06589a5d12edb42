// The sidecars for telemetry, for both Terraform and the CDK.
import type { ManagedPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import { withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { Plan, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import type { TelemetryPlan, TelemetryStore, TracesPlan } from '../../../../catalogue/aws-resources/telemetry.js';
import { METRICS_PORT } from '../software.js';

const OTLP_ADDRESS = '127.0.0.1:4318';

/** The stores whose URL is an input. */
export function telemetryStoresOf({ regions }: Plan): TelemetryStore[] {
  const signals = regions.flatMap(({ services }) => services.flatMap(({ telemetry }) => [telemetry?.logs, telemetry?.traces]));
  return [...new Map(signals.flatMap((each) => (each?.store ? [[each.store.origin.key, each.store] as const] : []))).values()];
}

/** An empty text, or a URL with a port that the security groups allow, as a regular expression. */
export function endpointPattern({ port }: TelemetryStore): string {
  return `^(https?://[a-z0-9.-]+:(443|${port}))?$`;
}

/** The variables with which a program finds its collector (opentelemetry.io/docs/specs/otel/configuration/sdk-environment-variables). */
export function telemetryVariables({ telemetry }: ServicePlan): [string, string][] {
  if (!telemetry) return [];
  const { name, traces, scrapes } = telemetry;
  return Object.entries({
    ...(scrapes.length > 0 && { METRICS_PORT: String(METRICS_PORT) }),
    ...(traces && {
      OTEL_SERVICE_NAME: name,
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://${OTLP_ADDRESS}`,
      OTEL_EXPORTER_OTLP_PROTOCOL: 'http/protobuf',
      OTEL_TRACES_EXPORTER: 'otlp',
      OTEL_LOGS_EXPORTER: 'none',
      OTEL_METRICS_EXPORTER: scrapes.length > 0 ? 'prometheus' : 'none',
      ...(scrapes.length > 0 && { OTEL_EXPORTER_PROMETHEUS_HOST: '127.0.0.1', OTEL_EXPORTER_PROMETHEUS_PORT: String(METRICS_PORT) }),
      ...traces.sampler,
    }),
  });
}

/** The expressions of Terraform or of the CDK. */
interface Expressions<T> {
  join(...parts: readonly (T | string)[]): T;
  remoteWriteUrl(workspace: ManagedPlan): T | string;
  /** A line that depends on whether the URL of a store is set. */
  byUrl(store: TelemetryStore, given: (url: T) => T | string, otherwise: string): T;
}

/** The lines that a pipeline adds to each section. */
type Sections<T> = Readonly<Record<'receivers' | 'processors' | 'exporters' | 'pipelines', readonly (T | string)[]>>;

/** The configuration of the collector as lines of YAML. Empty for a service that needs none. */
export function collectorLines<T>(region: RegionPlan, telemetry: TelemetryPlan, of: Expressions<T>): (T | string)[] {
  const { code, managed } = withConnected(region);
  const metrics = telemetry.scrapes.flatMap(({ workspace, interval }) =>
    managed.filter(({ origin }) => origin.key === workspace).map((plan) => metricsPipeline(telemetry.name, plan, interval, of)),
  );
  const all = [...(telemetry.traces ? [tracesPipeline(telemetry.traces, code, of)] : []), ...metrics];
  if (all.length === 0) return [];
  const section = (name: keyof Sections<T>): (T | string)[] => [...new Set(all.flatMap((each) => each[name]))];
  return [
    ...(metrics.length > 0 ? [`extensions: {sigv4auth: {region: ${code}, service: aps}}`] : []),
    'receivers:',
    ...section('receivers'),
    'processors:',
    `  memory_limiter: {check_interval: 1s, limit_mib: ${telemetry.memory}}`,
    '  resourcedetection: {detectors: [ecs]}',
    ...section('processors'),
    'exporters:',
    ...section('exporters'),
    'service:',
    ...(metrics.length > 0 ? ['  extensions: [sigv4auth]'] : []),
    // Its own metrics would take port 8888 of the task.
    '  telemetry: {metrics: {level: none}}',
    '  pipelines:',
    ...section('pipelines'),
  ];
}

function tracesPipeline<T>({ store, decisionWait, batch }: TracesPlan, code: string, of: Expressions<T>): Sections<T> {
  const duration = (seconds: number): string => `${Math.round(seconds * 1000)}ms`;
  const line = (given: (url: T) => T | string, otherwise: string): T | string => (store ? of.byUrl(store, given, otherwise) : otherwise);
  const errors = '{name: errors, type: status_code, status_code: {status_codes: [ERROR]}}';
  return {
    receivers: [`  otlp: {protocols: {http: {endpoint: '${OTLP_ADDRESS}'}}}`],
    processors: [
      ...(decisionWait === null ? [] : [`  tail_sampling: {decision_wait: ${duration(decisionWait)}, policies: [${errors}]}`]),
      batch ? `  batch: {send_batch_size: ${batch.size}, timeout: ${duration(batch.linger)}}` : '  batch: {}',
    ],
    exporters: [line((url) => of.join("  otlphttp: {endpoint: '", url, "'}"), `  awsxray: {region: ${code}}`)],
    pipelines: [
      '    traces:',
      `      {receivers: [otlp], processors: [memory_limiter, resourcedetection, ${decisionWait === null ? '' : 'tail_sampling, '}batch],`,
      line(() => '       exporters: [otlphttp]}', '       exporters: [awsxray]}'),
    ],
  };
}

function metricsPipeline<T>(name: string, workspace: ManagedPlan, interval: number, of: Expressions<T>): Sections<T> {
  const { key } = workspace.origin;
  const label = JSON.stringify(name);
  const target = `{targets: ['127.0.0.1:${METRICS_PORT}'], labels: {component: ${label}}}`;
  return {
    receivers: [
      `  prometheus/${key}: {config: {scrape_configs: [{job_name: ${label}, scrape_interval: ${interval}s, static_configs: [${target}]}]}}`,
    ],
    // All tasks have the same target, so the label `instance` needs another value to keep their series apart.
    processors: ['  resource: {attributes: [{key: service.instance.id, from_attribute: aws.ecs.task.arn, action: upsert}]}'],
    exporters: [
      of.join(`  prometheusremotewrite/${key}: {endpoint: '`, of.remoteWriteUrl(workspace), "', auth: {authenticator: sigv4auth}}"),
    ],
    pipelines: [
      `    metrics/${key}: {receivers: [prometheus/${key}], processors: [memory_limiter, resourcedetection, resource], exporters: [prometheusremotewrite/${key}]}`,
    ],
  };
}
