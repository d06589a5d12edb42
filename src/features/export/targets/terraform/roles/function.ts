import { mountPath, mountsOf } from '../../../../../catalogue/aws-plan/file-system-mounts.js';
import { connectedAt, withConnected } from '../../../../../catalogue/aws-resources/connected.js';
import { deadLetterTopics } from '../../../../../catalogue/aws-resources/dead-letter-topic.js';
import type { FunctionPlan, SourcePlan, TopicPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { slug } from '../../../../../catalogue/plan-parts/names.js';
import { archiveOf, layersOf } from '../../../programs/application/archives.js';
import { listSecrets } from '../../../programs/application/aws-secrets.js';
import { generatedVariables } from '../../../programs/application/aws-variables.js';
import { secretArn } from '../references/databases.js';
import { accessPoint } from '../references/managed.js';
import { groupIds } from '../references/network.js';
import { connectedArns, connectedKeys, listGrants, listLogins, permission } from '../references/permissions.js';
import { printValue, type Reader } from '../references/values.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf, record } from '../syntax/blocks.js';
import { template, type Expression } from '../syntax/hcl.js';
import { connectedOr } from '../variables/connections.js';
import { alarmsInput } from './alarm-inputs.js';
import { codeOf, environmentInput, listPrerequisites, ownSecretsInput } from './program-inputs.js';

export function callFunction(root: Root, region: RegionPlan, plan: FunctionPlan): void {
  const { key, component } = plan.origin;
  const lambda = new Call(root, 'function', region, plan.origin);
  const reader = { root, region, key };
  const { variables, secrets } = generatedVariables(root.plan, region, plan);
  const { logins, permissions } = listLogins(root, region, plan);
  const archive = archiveOf(plan);
  // Lambda mounts at most one file system (docs.aws.amazon.com/lambda/latest/dg/configuration-filesystem.html).
  const [files] = mountsOf(region, plan);
  lambda.name('function', key, 64);
  lambda.nameRole('function');
  lambda.pass({
    image: archive ? undefined : codeOf(root, plan),
    archive: archive && record({ location: codeOf(root, plan), ...archive }),
    release_parameter: root.option(`${key}_release_parameter`),
    command: archive || plan.program.command.length === 0 ? undefined : plan.program.command,
    zones: lambda.zones(plan.zones),
    own_secrets: ownSecretsInput(root, plan),
    layers: layersOf(plan)?.map(({ account, version }) =>
      template(`arn:aws:lambda:${region.code}:`, account ?? root.account(), `:layer:${version}`),
    ),
    cpu_architecture: plan.cpuArchitecture ?? root.option('cpu_architecture'),
    memory_mb: plan.memory,
    timeout_seconds: plan.timeoutSeconds,
    concurrency: plan.reserved,
    provisioned: plan.provisioned,
    async_retries: plan.asyncRetries,
    security_group_ids: plan.outsideVpc ? undefined : groupIds(root, region, key).slice(1),
    after: listPrerequisites(root, region, plan, files ? [files] : []),
    file_system:
      files &&
      record({
        arn: connectedOr(region, files.origin.key, 'access_point_arn', accessPoint(root, files, 'arn')),
        local_mount_path: mountPath(files),
      }),
    sources: mapOf(plan.sources.flatMap((source) => sourceOf(root, region, source))),
    database_logins: logins,
    permissions: [
      ...listSecretGrants(reader, plan),
      ...listGrants(root, region, plan),
      ...permissions,
      ...[...new Set(plan.sources.map((source) => source.key))].flatMap((source) => findDeadLetters(root, region, source)?.grant ?? []),
    ],
    environment: environmentInput(reader, [...variables, ...secrets.map(({ name, arn }) => ({ name, value: arn }))], plan),
    alarms: alarmsInput(lambda, 'AWS/Lambda'),
  });
  root.output(`${key}_function`, `Name of the Lambda function of ${component}.`, root.module(key, 'name'));
}

/** A function reads its secrets itself. The module lets it use the key of the region. */
function listSecretGrants(reader: Reader, plan: FunctionPlan): Expression[] {
  const { root, region } = reader;
  const keys = connectedKeys(root, region, plan, 'secrets');
  const arns = listSecrets(root.plan, region, plan).map(({ arn }) => printValue(reader, arn));
  return [
    ...(keys ? [permission(['kms:Decrypt'], keys)] : []),
    ...(arns.length > 0 ? [permission(['secretsmanager:GetSecretValue'], arns)] : []),
  ];
}

/** The entry of an event source, which Lambda polls. */
function sourceOf(root: Root, region: RegionPlan, source: SourcePlan): [string, Expression][] {
  const { key, stream, queue, window } = source;
  const from = withConnected(region).managed.find(({ origin }) => origin.key === key);
  if (from?.is !== 'queue' && from?.is !== 'stream' && from?.is !== 'kafka' && from?.is !== 'broker') return [];
  const topic = from.is === 'kafka' ? from.topics.find(({ origin }) => origin.key === source.topic) : undefined;
  const deadLetters = findDeadLetters(root, region, key);
  const fields = record({
    arn: connectedArns(region, key)?.[0] ?? root.module(key, 'arn'),
    batch_size: source.batchSize,
    batch_seconds: window && window.seconds > 0 ? window.seconds : undefined,
    topics: topic && [connectedAt(region, key) ? topic.name : topicOutput(root, key, topic, 'name')],
    queues: queue === undefined ? undefined : [queue],
    secret_arns: queue === undefined ? undefined : [connectedOr(region, key, 'secret_arn', secretArn(root, key))],
    partial_failures: source.reportsFailures,
    start: stream?.start,
    retries: stream?.retries,
    concurrency: from.is === 'queue' ? source.concurrency : undefined,
    pollers: topic?.partitions,
    dead_letters: deadLetters && [deadLetters.destination],
  });
  return [[queue === undefined ? (topic?.origin.key ?? key) : slug(queue), fields]];
}

/** The dead-letter queue of a stream, or the dead-letter topic of a Kafka cluster, with the permission to write there. */
function findDeadLetters(root: Root, { managed }: RegionPlan, key: string): { destination: Expression; grant: Expression } | undefined {
  const source = managed.find(({ origin }) => origin.key === key);
  if (source?.is === 'stream' && source.deadLetters) {
    const queue = root.module(key, 'dead_letters.arn');
    return { destination: queue, grant: permission(['sqs:SendMessage'], [queue]) };
  }
  const [topic] = source?.is === 'kafka' ? deadLetterTopics(source) : [];
  if (!topic) return undefined;
  return {
    destination: template('kafka://', topicOutput(root, key, topic, 'name')),
    grant: permission(['kafka-cluster:WriteData'], [topicOutput(root, key, topic, 'arn')]),
  };
}

function topicOutput(root: Root, cluster: string, { name }: TopicPlan, attribute: 'name' | 'arn'): Expression {
  return root.module(cluster, `topics["${name}"].${attribute}`);
}
