import { Duration, Stack, Validations } from 'aws-cdk-lib';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as logs from 'aws-cdk-lib/aws-logs';
import { COLLECTOR_IMAGE, LOG_ROUTER_IMAGE } from '../constants';

export interface Telemetry {
  /** Sends the logs through Fluent Bit: to the URL in `loki`, or else to CloudWatch Logs. */
  readonly logs?: { readonly label: string; readonly retries: number; readonly loki?: string };
  readonly hasTraces: boolean;
  /** Configuration of the collector (ADOT), as lines of YAML. */
  readonly collector?: string[];
}

/** The log driver of a container. */
export function logDriver(logGroup: logs.LogGroup, streamPrefix: string, telemetry?: Telemetry): ecs.LogDriver {
  if (!telemetry?.logs) return ecs.LogDrivers.awsLogs({ logGroup, streamPrefix });
  const { label, retries, loki } = telemetry.logs;
  const [scheme, host = '', port = ''] = loki?.split(/:\/*/) ?? [];
  const output: Record<string, string> = loki
    ? { Name: 'loki', host, port, tls: scheme === 'https' ? 'on' : 'off', labels: 'service_name=' + label }
    : {
        Name: 'cloudwatch_logs',
        region: Stack.of(logGroup).region,
        log_group_name: logGroup.logGroupName,
        log_stream_prefix: streamPrefix + '/',
        log_key: 'log',
      };
  return ecs.LogDrivers.firelens({ options: { ...output, retry_limit: String(retries) } });
}

/** Adds the sidecars to the task of a container, and their permissions to its task role. */
export function addSidecars(container: ecs.ContainerDefinition, logGroup: logs.LogGroup, telemetry: Telemetry): void {
  const task = container.taskDefinition;
  const common = { readonlyRootFilesystem: true, logging: logDriver(logGroup, container.containerName) };
  if (telemetry.logs) {
    task.addFirelensLogRouter('log_router', {
      ...common,
      image: ecs.ContainerImage.fromRegistry(LOG_ROUTER_IMAGE),
      firelensConfig: { type: ecs.FirelensLogRouterType.FLUENTBIT },
    });
    logGroup.grantWrite(task.taskRole);
  }
  if (telemetry.collector) {
    const collector = task.addContainer('otel_collector', {
      ...common,
      image: ecs.ContainerImage.fromRegistry(COLLECTOR_IMAGE),
      essential: false,
      enableRestartPolicy: true,
      restartAttemptPeriod: Duration.seconds(60),
      environment: { AOT_CONFIG_CONTENT: telemetry.collector.join('\n') },
    });
    // The collector then stops after the program, and sends its last spans.
    container.addContainerDependencies({ container: collector, condition: ecs.ContainerDependencyCondition.START });
  }
  if (telemetry.hasTraces) {
    task.addToTaskRolePolicy(new iam.PolicyStatement({ actions: ['xray:PutTelemetryRecords', 'xray:PutTraceSegments'], resources: ['*'] }));
    Validations.of(task.taskRole).acknowledge({
      id: 'AwsSolutions-IAM5[Resource::*]',
      reason: 'X-Ray traces have no ARN before they exist.',
    });
  }
}
