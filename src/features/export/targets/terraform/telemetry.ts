// The log driver of a service, and its sidecars for telemetry.
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { given } from './connections.js';
import { connectedAt } from '../../../../catalogue/aws-resources/connected.js';
import type { Plan, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import type { LogsPlan, TelemetryStore } from '../../../../catalogue/aws-resources/telemetry.js';
import { COLLECTOR_IMAGE, LOG_ROUTER_IMAGE } from '../../programs/application/sidecar-images.js';
import { collectorLines, endpointPattern, telemetryStoresOf } from '../../programs/application/sidecars.js';
import { binary, call, choice, list, object, ref, template, type Expression, type Given } from './syntax/hcl.js';
import type { Input } from './input.js';
import { linksOf } from './managed-links.js';
import { statement } from './policy.js';
import type { Scope } from './scope.js';

const FILE = 'compute.tf';
const COLLECTOR = 'otel_collector';

const record = (fields: Readonly<Record<string, Given>>): Expression => object(Object.entries(fields));
const urlOf = ({ origin }: TelemetryStore): Expression => ref(`var.${origin.key}_endpoint`);

export function telemetryInputs(plan: Plan): Input[] {
  return telemetryStoresOf(plan).map((store) => ({
    name: `${store.origin.key}_endpoint`,
    description: `URL of ${store.origin.component}, such as http://host:${store.port}. When it is empty, CloudWatch Logs or X-Ray gets its data.`,
    type: 'string',
    default: '',
    condition: call('can', call('regex', endpointPattern(store), urlOf(store))),
    message: `Use a URL without a path, with the port 443 or ${store.port}.`,
  }));
}

/** The permissions of the sidecars, which have the task role. */
export function telemetryGrants({ origin: { key }, telemetry }: ServicePlan): Expression[] {
  const streams = template(ref(`aws_cloudwatch_log_group.${key}_tasks.arn`), ':*');
  return [
    ...(telemetry?.logs ? [statement(['logs:CreateLogStream', 'logs:PutLogEvents'], [streams])] : []),
    ...(telemetry?.traces ? [statement(['xray:PutTelemetryRecords', 'xray:PutTraceSegments'], ['*'])] : []),
  ];
}

interface Sidecars {
  /** Fields of the main container. */
  readonly fields: readonly (readonly [string, Given])[];
  /** Appends the sidecars to a list of containers. */
  readonly appendTo: (containers: Expression) => Expression;
}

export function printSidecars(scope: Scope, region: RegionPlan, service: ServicePlan): Sidecars {
  const { key } = service.origin;
  const { telemetry } = service;
  const logConfiguration = record({
    logDriver: 'awslogs',
    options: record({
      'awslogs-group': ref(`aws_cloudwatch_log_group.${key}_tasks.name`),
      'awslogs-region': region.code,
      'awslogs-stream-prefix': kebab(key),
    }),
  });
  if (!telemetry) return { fields: [['logConfiguration', logConfiguration]], appendTo: (containers) => containers };
  const { logs, name } = telemetry;
  const lines = collectorLines<Expression>(region, telemetry, {
    join: template,
    remoteWriteUrl: (workspace) =>
      connectedAt(region, workspace.origin.key)
        ? given(workspace.origin.key, 'remote_write_url')
        : (new Map(linksOf(workspace)).get('remote_write_url') ?? ''),
    byUrl: (store, given, otherwise) => choice(binary(urlOf(store), '==', ''), otherwise, given(urlOf(store))),
  });
  const common = { readonlyRootFilesystem: true, logConfiguration };
  // ECS runs a log router as user 0. Without the field, each plan would show a change.
  const router = record({
    name: 'log_router',
    image: LOG_ROUTER_IMAGE,
    essential: true,
    user: '0',
    firelensConfiguration: record({ type: 'fluentbit' }),
    ...common,
  });
  const collector = record({
    name: COLLECTOR,
    image: COLLECTOR_IMAGE,
    essential: false,
    restartPolicy: record({ enabled: true, restartAttemptPeriod: 60 }),
    environment: [record({ name: 'AOT_CONFIG_CONTENT', value: call('join', '\n', list(lines, true)) })],
    ...common,
  });
  scope.locals(FILE, [[`${key}_sidecars`, list([...(logs ? [router] : []), ...(lines.length > 0 ? [collector] : [])], true)]]);
  return {
    fields: Object.entries({
      // The collector then stops after the program, and sends its last spans.
      ...(lines.length > 0 && { dependsOn: [record({ containerName: COLLECTOR, condition: 'START' })] }),
      logConfiguration: logs
        ? record({ logDriver: 'awsfirelens', options: printOutput(scope, region, key, name, logs) })
        : logConfiguration,
    }),
    appendTo: (containers) => call('concat', containers, ref(`local.${key}_sidecars`)),
  };
}

/** The output of Fluent Bit (docs.fluentbit.io/manual/data-pipeline/outputs). */
function printOutput(scope: Scope, { code }: RegionPlan, key: string, name: string, { store, retries }: LogsPlan): Expression {
  const cloudWatch = record({
    Name: 'cloudwatch_logs',
    region: code,
    log_group_name: ref(`aws_cloudwatch_log_group.${key}_tasks.name`),
    log_stream_prefix: `${kebab(key)}/`,
    log_key: 'log',
    retry_limit: String(retries),
  });
  if (!store) return cloudWatch;
  const url = urlOf(store);
  const loki = record({
    Name: 'loki',
    host: call('replace', url, '/^https?:..|:[0-9]+$/', ''),
    port: call('replace', url, '/^.*:/', ''),
    tls: choice(call('startswith', url, 'https:'), 'on', 'off'),
    labels: `service_name=${name}`,
    retry_limit: String(retries),
  });
  scope.locals(FILE, [[`${key}_log_outputs`, record({ cloudwatch: cloudWatch, loki })]]);
  return choice(binary(url, '==', ''), ref(`local.${key}_log_outputs.cloudwatch`), ref(`local.${key}_log_outputs.loki`));
}
