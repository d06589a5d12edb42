// The log driver of a service, and its sidecars for telemetry.
import type { RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { LogsPlan } from '../../../../../catalogue/aws-resources/telemetry.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { COLLECTOR_IMAGE, LOG_ROUTER_IMAGE } from '../../../programs/application/sidecar-images.js';
import { collectorLines } from '../../../programs/application/sidecars.js';
import { linkValue } from '../references/managed.js';
import { permission } from '../references/permissions.js';
import type { Root } from '../root/root.js';
import { access, binary, call, choice, list, object, template, type Expression, type Given } from '../syntax/hcl.js';
import { connectedOr } from '../variables/connections.js';
import { telemetryUrl } from '../variables/programs.js';

const COLLECTOR = 'otel_collector';

/** An object with one line for each field. */
function lines(fields: Readonly<Record<string, Given>>): Expression {
  return object(Object.entries(fields));
}

/** The permissions of the sidecars, which have the task role. */
export function listTelemetryGrants(root: Root, { origin: { key }, telemetry }: ServicePlan): Expression[] {
  const streams = template(root.module(key, 'log_group.arn'), ':*');
  return [
    ...(telemetry?.logs ? [permission(['logs:CreateLogStream', 'logs:PutLogEvents'], [streams])] : []),
    ...(telemetry?.traces ? [permission(['xray:PutTelemetryRecords', 'xray:PutTraceSegments'], ['*'])] : []),
  ];
}

/** Declares the sidecars as a local. `container` has the fields that they add to the main container. */
export function addSidecars(
  root: Root,
  region: RegionPlan,
  { origin: { key }, telemetry }: ServicePlan,
): { container: Record<string, Given>; sidecars?: Expression } {
  if (!telemetry) return { container: {} };
  const { logs, name } = telemetry;
  const configuration = collectorLines<Expression>(region, telemetry, {
    join: template,
    remoteWriteUrl: (workspace) =>
      connectedOr(region, workspace.origin.key, 'remote_write_url', linkValue(root, workspace, 'remote_write_url')),
    byUrl: (store, given, otherwise) => choice(binary(telemetryUrl(store), '==', ''), otherwise, given(telemetryUrl(store))),
  });
  const options = lines({
    'awslogs-group': root.module(key, 'log_group.name'),
    'awslogs-region': region.code,
    'awslogs-stream-prefix': kebab(key),
  });
  const common = { readonlyRootFilesystem: true, logConfiguration: lines({ logDriver: 'awslogs', options }) };
  // ECS runs a log router as user 0. Without the field, each plan would show a change.
  const router = lines({
    name: 'log_router',
    image: LOG_ROUTER_IMAGE,
    essential: true,
    user: '0',
    firelensConfiguration: lines({ type: 'fluentbit' }),
    ...common,
  });
  const collector = lines({
    name: COLLECTOR,
    image: COLLECTOR_IMAGE,
    essential: false,
    restartPolicy: lines({ enabled: true, restartAttemptPeriod: 60 }),
    environment: [lines({ name: 'AOT_CONFIG_CONTENT', value: call('join', '\n', list(configuration, true)) })],
    ...common,
  });
  const collects = configuration.length > 0;
  const sidecars = root.local('compute.tf', `${key}_sidecars`, list([...(logs ? [router] : []), ...(collects ? [collector] : [])], true));
  const container = {
    // The collector then stops after the program, and sends its last spans.
    ...(collects && { dependsOn: [lines({ containerName: COLLECTOR, condition: 'START' })] }),
    ...(logs && { logConfiguration: lines({ logDriver: 'awsfirelens', options: addLogOutput(root, region, key, name, logs) }) }),
  };
  return { container, sidecars };
}

/** The output of Fluent Bit (docs.fluentbit.io/manual/data-pipeline/outputs). */
function addLogOutput(root: Root, { code }: RegionPlan, key: string, name: string, { store, retries }: LogsPlan): Expression {
  const cloudwatch = lines({
    Name: 'cloudwatch_logs',
    region: code,
    log_group_name: root.module(key, 'log_group.name'),
    log_stream_prefix: `${kebab(key)}/`,
    log_key: 'log',
    retry_limit: String(retries),
  });
  if (!store) return cloudwatch;
  const url = telemetryUrl(store);
  const loki = lines({
    Name: 'loki',
    host: call('replace', url, '/^https?:..|:[0-9]+$/', ''),
    port: call('replace', url, '/^.*:/', ''),
    tls: choice(call('startswith', url, 'https:'), 'on', 'off'),
    labels: `service_name=${name}`,
    retry_limit: String(retries),
  });
  const outputs = root.local('compute.tf', `${key}_log_outputs`, lines({ cloudwatch, loki }));
  return choice(binary(url, '==', ''), access(outputs, 'cloudwatch'), access(outputs, 'loki'));
}
