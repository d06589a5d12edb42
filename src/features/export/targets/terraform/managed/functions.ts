import type { FunctionPlan, LayerPlan, SourcePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import { connectedArns, givenOr, keysOf } from '../connections.js';
import { connectedAt, withConnected } from '../../../../../catalogue/aws-resources/connected.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { mountPath, mountsOf } from '../../../../../catalogue/aws-plan/file-system-mounts.js';
import { archiveOf, layersOf } from '../../../programs/application/archives.js';
import { call, choice, comment, list, nested, ref, template, type Body, type Expression } from '../syntax/hcl.js';
import { listUserStacks } from '../database-users.js';
import { loginsOf } from '../logins.js';
import { grantsOf, secretsOf } from '../links.js';
import { calledFunction } from '../managed-links.js';
import { functionVariables, imageOf, printProgram } from '../program.js';
import { printLogGroup } from '../log-group.js';
import { subnetIds } from '../network.js';
import { assumedBy, policy, statement } from '../policy.js';
import { groupIds, keyArn } from '../security.js';
import type { Scope } from '../scope.js';
import { slug } from '../../../../../catalogue/plan-parts/names.js';

const FILE = 'compute.tf';

export function printFunction(scope: Scope, region: RegionPlan, plan: FunctionPlan): void {
  const { origin } = plan;
  const { key } = origin;
  scope.heading(FILE, origin, 'Function');
  printLogGroup(scope, region, FILE, origin, `${key}_function`);
  printRole(scope, region, plan);
  printProgram(scope, region, plan, `${key}_function`);
  // Lambda mounts at most one file system (docs.aws.amazon.com/lambda/latest/dg/configuration-filesystem.html).
  const [files] = mountsOf(region, plan);
  const archive = archiveOf(plan);
  scope.resource(
    FILE,
    'aws_lambda_function',
    key,
    [
      ['function_name', scope.named(key, 64)],
      ['role', ref(`aws_iam_role.${key}_function.arn`)],
      ['package_type', archive ? 'Zip' : 'Image'],
      ['image_uri', archive ? undefined : imageOf(plan)],
      ...(archive ? archiveArguments(archive, imageOf(plan)) : []),
      ['layers', layersOf(plan)?.map((layer) => layerArn(region, layer))],
      ['architectures', list([plan.cpuArchitecture?.toLowerCase() ?? call('lower', ref('var.cpu_architecture'))])],
      ['memory_size', plan.memory],
      ['timeout', plan.timeoutSeconds],
      ['reserved_concurrent_executions', plan.reserved ?? undefined],
      ['kms_key_arn', keyArn(scope, region, 'data')],
      ['publish', plan.provisioned > 0],
      null,
      ['tags', scope.tags(origin)],
      !archive && plan.program.command.length > 0 && nested('image_config', [['command', plan.program.command]]),
      nested('environment', [['variables', functionVariables(scope, region, plan)]]),
      !plan.outsideVpc &&
        nested('vpc_config', [
          ['subnet_ids', subnetIds(scope, region, 'private', plan.zones)],
          ['security_group_ids', groupIds(region, key)],
        ]),
      files !== undefined &&
        nested('file_system_config', [
          ['arn', givenOr(region, files.origin.key, 'access_point_arn', `aws_efs_access_point.${files.origin.key}.arn`)],
          ['local_mount_path', mountPath(files)],
        ]),
      nested('tracing_config', [['mode', 'Active']]),
      nested('logging_config', [
        ['log_format', 'JSON'],
        ['log_group', ref(`aws_cloudwatch_log_group.${key}_function.name`)],
      ]),
      [
        'depends_on',
        list([
          ref(`aws_iam_role_policy.${key}_function`),
          ref(`aws_iam_role_policy.${key}_own_secrets`),
          ...(files && !connectedAt(region, files.origin.key) ? [ref(`aws_efs_mount_target.${files.origin.key}`)] : []),
          ...listUserStacks(plan),
        ]),
      ],
    ],
    region,
  );
  if (plan.provisioned > 0) {
    scope.resource(
      FILE,
      'aws_lambda_alias',
      key,
      [
        ['name', 'live'],
        ['function_name', ref(`aws_lambda_function.${key}.function_name`)],
        ['function_version', ref(`aws_lambda_function.${key}.version`)],
      ],
      region,
    );
    scope.resource(
      FILE,
      'aws_lambda_provisioned_concurrency_config',
      key,
      [
        ['function_name', ref(`aws_lambda_function.${key}.function_name`)],
        ['qualifier', ref(`aws_lambda_alias.${key}.name`)],
        ['provisioned_concurrent_executions', plan.provisioned],
      ],
      region,
    );
  }
  if (plan.asyncRetries !== null)
    scope.resource(
      FILE,
      'aws_lambda_function_event_invoke_config',
      key,
      [
        ['function_name', ref(`aws_lambda_function.${key}.function_name`)],
        ['qualifier', plan.provisioned > 0 ? ref(`aws_lambda_alias.${key}.name`) : undefined],
        ['maximum_retry_attempts', plan.asyncRetries],
      ],
      region,
    );
  for (const source of plan.sources) printSource(scope, region, plan, source);
  scope.output(`${key}_function`, `Name of the Lambda function of ${origin.component}.`, ref(`aws_lambda_function.${key}.function_name`));
}

/** Only the arguments for a file, or those for an object in S3, have a value. */
function archiveArguments({ runtime, handler }: NonNullable<FunctionPlan['archive']>, location: Expression): Body {
  const part = (pattern: string): Expression => call('one', call('flatten', call('regexall', pattern, location)));
  return [
    ['runtime', runtime],
    ['handler', handler],
    ['filename', choice(call('startswith', location, 's3://'), null, location)],
    ['source_code_hash', call('try', call('filebase64sha256', location), null)],
    ['s3_bucket', part('^s3://([^/]+)/')],
    ['s3_key', part('^s3://[^/]+/(.+)')],
  ];
}

function layerArn({ code }: RegionPlan, { account, version }: LayerPlan): Expression {
  return template(`arn:aws:lambda:${code}:`, account ?? ref('data.aws_caller_identity.current.account_id'), `:layer:${version}`);
}

const SOURCES = { queue: 'aws_sqs_queue', stream: 'aws_kinesis_stream', kafka: 'aws_msk_cluster', broker: 'aws_mq_broker' } as const;

/** An event source of a function. Lambda polls it and passes the messages to the function. */
function printSource(scope: Scope, region: RegionPlan, plan: FunctionPlan, source: SourcePlan): void {
  const { key, topic: named, stream, concurrency, queue, window } = source;
  const from = withConnected(region).managed.find(({ origin }) => origin.key === key);
  if (from?.is !== 'queue' && from?.is !== 'stream' && from?.is !== 'kafka' && from?.is !== 'broker') return;
  const topic = from.is === 'kafka' ? from.topics.find(({ origin }) => origin.key === named) : undefined;
  scope.resource(
    FILE,
    'aws_lambda_event_source_mapping',
    `${plan.origin.key}_from_${queue === undefined ? (topic?.origin.key ?? key) : slug(queue)}`,
    [
      ['event_source_arn', connectedArns(region, key)?.[0] ?? ref(`${SOURCES[from.is]}.${key}.arn`)],
      ['function_name', ref(`${calledFunction(plan)}.arn`)],
      ['topics', topic && list([connectedAt(region, key) ? topic.name : ref(`aws_msk_topic.${topic.origin.key}.name`)])],
      ['queues', queue === undefined ? undefined : list([queue])],
      queue !== undefined &&
        nested('source_access_configuration', [
          ['type', 'BASIC_AUTH'],
          ['uri', givenOr(region, key, 'secret_arn', `aws_secretsmanager_secret.${key}.arn`)],
        ]),
      ['batch_size', source.batchSize],
      ['maximum_batching_window_in_seconds', window && window.seconds > 0 ? window.seconds : undefined],
      ['function_response_types', source.reportsFailures ? list(['ReportBatchItemFailures']) : undefined],
      ['starting_position', stream?.start],
      ['maximum_retry_attempts', stream?.retries],
      from.is === 'queue' && concurrency !== null && nested('scaling_config', [['maximum_concurrency', concurrency]]),
      ...deadLettersOf(scope, region, key).flatMap(failureHandling),
      null,
      ['tags', scope.tags(plan.origin)],
      ...(topic
        ? [
            comment('A provisioned poller can reach Lambda from subnets without a route to the internet.'),
            nested('provisioned_poller_config', [
              ['minimum_pollers', 1],
              ['maximum_pollers', topic.partitions],
            ]),
          ]
        : []),
    ],
    region,
  );
}

/** The place for the failing records of a source, and the permission to write there. */
interface DeadLetters {
  readonly destination: Expression;
  readonly permission: Expression;
}

/** The dead-letter queue of a stream, or the dead-letter topic of a Kafka cluster; empty for other sources. */
function deadLettersOf(scope: Scope, { managed }: RegionPlan, key: string): DeadLetters[] {
  const source = managed.find(({ origin }) => origin.key === key);
  if ((source?.is !== 'stream' && source?.is !== 'kafka') || !source.deadLetters) return [];
  const [queue, topic] = [ref(`aws_sqs_queue.${scope.partLabel(key, 'dead_letters')}.arn`), `aws_msk_topic.${key}__dead_letters`];
  return [
    source.is === 'stream'
      ? { destination: queue, permission: statement(['sqs:SendMessage'], [queue]) }
      : {
          destination: template('kafka://', ref(`${topic}.name`)),
          permission: statement(['kafka-cluster:WriteData'], [ref(`${topic}.arn`)]),
        },
  ];
}

/**
 * Isolates a record that always fails. By default it blocks its shard or partition until it expires. Kafka needs provisioned pollers for this
 * (docs.aws.amazon.com/lambda/latest/dg/kafka-retry-configurations.html).
 */
function failureHandling({ destination }: DeadLetters): Body {
  return [
    ['bisect_batch_on_function_error', true],
    nested('destination_config', [nested('on_failure', [['destination_arn', destination]])]),
  ];
}

/** The role of a function, with permissions for logs, traces, network interfaces and the flows of the design. */
function printRole(scope: Scope, region: RegionPlan, plan: FunctionPlan): void {
  const { key } = plan.origin;
  scope.resource(FILE, 'aws_iam_role', `${key}_function`, [
    ['name', scope.named(`${key}_function`, 64)],
    ['assume_role_policy', assumedBy('lambda.amazonaws.com')],
    null,
    ['tags', scope.tags(plan.origin)],
  ]);
  const secrets = secretsOf(scope, region, plan);
  const hasInterfaces = !plan.outsideVpc || plan.sources.some(({ topic, queue }) => topic !== null || queue !== undefined);
  scope.resource(FILE, 'aws_iam_role_policy', `${key}_function`, [
    ['name', 'run'],
    ['role', ref(`aws_iam_role.${key}_function.id`)],
    [
      'policy',
      policy([
        statement(['logs:CreateLogStream', 'logs:PutLogEvents'], [template(ref(`aws_cloudwatch_log_group.${key}_function.arn`), ':*')]),
        // Traces and network interfaces have no ARN before they exist.
        statement(
          [
            'ec2:AssignPrivateIpAddresses',
            'ec2:CreateNetworkInterface',
            'ec2:DeleteNetworkInterface',
            'ec2:DescribeNetworkInterfaces',
            ...(plan.sources.some(({ topic, queue }) => topic !== null || queue !== undefined) ? ['ec2:DescribeSecurityGroups'] : []),
            'ec2:DescribeSubnets',
            ...(plan.sources.some(({ topic, queue }) => topic !== null || queue !== undefined) ? ['ec2:DescribeVpcs'] : []),
            'ec2:UnassignPrivateIpAddresses',
            'xray:PutTelemetryRecords',
            'xray:PutTraceSegments',
          ].filter((action) => hasInterfaces || !action.startsWith('ec2:')),
          ['*'],
        ),
        statement(['kms:Decrypt'], keysOf(region, plan, 'secrets', keyArn(scope, region, 'data'))),
        ...(secrets.length > 0
          ? [
              statement(
                ['secretsmanager:GetSecretValue'],
                secrets.map(({ arn }) => arn),
              ),
            ]
          : []),
        ...grantsOf(scope, region, plan),
        ...loginsOf(region, plan),
        ...[...new Set(plan.sources.map((source) => source.key))]
          .flatMap((source) => deadLettersOf(scope, region, source))
          .map(({ permission }) => permission),
      ]),
    ],
  ]);
}
