import { type Duration, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as ecr from 'aws-cdk-lib/aws-ecr';
import type { DockerImageAsset } from 'aws-cdk-lib/aws-ecr-assets';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as kms from 'aws-cdk-lib/aws-kms';
import * as lambda from 'aws-cdk-lib/aws-lambda';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as s3 from 'aws-cdk-lib/aws-s3';
import type * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { allowApis, allowDecryption, allowLogin, type ApiGrant, type Grant, type Logins, Managed, type ManagedRole } from './managed';
import { Program, type ProgramProps } from './program';

/** An SQS queue, or a topic in the Kafka cluster of the source. */
type DeadLetters = { readonly queueArn: string } | { readonly topicName: string; readonly topicArn: string };

export interface ImageFunctionProps {
  /** Image in ECR, with a tag or digest. Absent with an archive. */
  readonly image?: string | DockerImageAsset;
  /** Zip archive in place of an image. Its location is a file, a folder, or s3://BUCKET/KEY in the region. */
  readonly archive?: { readonly location: string; readonly runtime: string; readonly handler: string };
  /** Layers of the archive in the region, as NAME:VERSION. Default account: that of the stack. */
  readonly layers?: { readonly account?: string; readonly version: string }[];
  readonly program: ProgramProps;
  readonly cpuArchitecture: ecs.CpuArchitecture;
  readonly memory: number;
  readonly timeout: Duration;
  /** Reserved concurrency. Without it, the function uses the unreserved concurrency of the account. */
  readonly reserved?: number;
  /** Provisioned concurrency. */
  readonly provisioned: number;
  /** Without it, the function reaches only APIs of AWS and the internet. */
  readonly vpc?: ec2.IVpc;
  /** Default: all zones of the network. */
  readonly availabilityZones?: string[];
  readonly securityGroups?: ec2.ISecurityGroup[];
  readonly environment: Record<string, string>;
  readonly secrets: Record<string, secretsmanager.ISecret>;
  readonly grants: Grant[];
  readonly apis?: ApiGrant[];
  readonly logins?: Logins;
  /** KMS keys of the secrets that other deployments own. */
  readonly secretKeys?: string[];
  /** Retries of a failed asynchronous invocation, such as that of a schedule. Default: 2. */
  readonly asyncRetries?: number;
  /** Event sources: queues, streams and Kafka topics. */
  readonly sources: {
    /** Construct ID. Lambda rejects the deployment if that of an existing source changes. */
    readonly id: string;
    readonly arn: string;
    /** Most messages in one invocation. All of them share its timeout. */
    readonly batchSize: number;
    /** Longest wait for a batch to fill. */
    readonly window?: Duration;
    /** True if the response can name failed messages in `batchItemFailures`. */
    readonly reportsFailures?: boolean;
    /** Most concurrent invocations from an SQS queue. */
    readonly concurrency?: number;
    readonly stream?: { readonly start: keyof typeof lambda.StartingPosition; readonly retries: number };
    /** Receives records that still fail after `retries`. Without it, such a record blocks its shard or partition until it expires. */
    readonly deadLetters?: DeadLetters;
    /** A queue of RabbitMQ. */
    readonly queue?: { readonly name: string; readonly broker: { readonly secretArn: string } };
    readonly topic?: { readonly name: string; readonly partitions: number };
  }[];
  /** A mounted file system. Lambda supports one. */
  readonly mount?: { readonly files: { readonly accessPointArn: string }; readonly path: string };
  readonly dataKey: kms.IKey;
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/** The interface of the role `function`. Its variable for callers is `FUNCTION_ARN`. */
export interface ImageFunctionRole extends ManagedRole {
  readonly functionName: string;
  /** ARN for callers: of the function, or of an alias. */
  readonly calledArn: string;
}

/** A Lambda function from a container image or a zip archive, with the permissions that the flows of the design need. */
export class ImageFunction extends Managed implements ImageFunctionRole {
  readonly functionName: string;
  /** ARN for callers: of the function, or of the alias with provisioned concurrency. */
  readonly calledArn: string;

  constructor(scope: Construct, id: string, props: ImageFunctionProps) {
    super(scope, id);
    const logGroup = new logs.LogGroup(this, 'Logs', {
      retention: props.logRetention,
      encryptionKey: props.logsKey,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    const role = new iam.Role(this, 'Role', { assumedBy: new iam.ServicePrincipal('lambda.amazonaws.com') });
    logGroup.grantWrite(role);
    const hasInterfaces = props.vpc !== undefined || props.sources.some(({ topic, queue }) => topic ?? queue);
    role.addToPrincipalPolicy(
      new iam.PolicyStatement({
        actions: [
          'ec2:AssignPrivateIpAddresses',
          'ec2:CreateNetworkInterface',
          'ec2:DeleteNetworkInterface',
          'ec2:DescribeNetworkInterfaces',
          ...(props.sources.some(({ topic, queue }) => topic ?? queue) ? ['ec2:DescribeSecurityGroups', 'ec2:DescribeVpcs'] : []),
          'ec2:DescribeSubnets',
          'ec2:UnassignPrivateIpAddresses',
          'xray:PutTelemetryRecords',
          'xray:PutTraceSegments',
        ].filter((action) => hasInterfaces || !action.startsWith('ec2:')),
        resources: ['*'],
      }),
    );
    role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['kms:Decrypt'], resources: [props.dataKey.keyArn] }));
    const program = new Program(this, 'Program', props.program);
    const secrets = [...Object.entries(props.secrets), ...program.secrets];
    program.checkNames([...Object.keys(props.environment), ...secrets.map(([name]) => name + '_ARN')]);
    if (secrets.length > 0) {
      role.addToPrincipalPolicy(
        new iam.PolicyStatement({
          actions: ['secretsmanager:GetSecretValue'],
          resources: secrets.map(([, secret]) => secret.secretArn),
        }),
      );
    }
    const code = new lambda.Function(this, 'Function', {
      ...codeOf(this, props),
      layers: props.layers?.map(({ account = Stack.of(this).account, version }, index) => {
        const arn = 'arn:aws:lambda:' + Stack.of(this).region + ':' + account + ':layer:' + version;
        return lambda.LayerVersion.fromLayerVersionArn(this, 'Layer' + index, arn);
      }),
      architecture: props.cpuArchitecture === ecs.CpuArchitecture.ARM64 ? lambda.Architecture.ARM_64 : lambda.Architecture.X86_64,
      role,
      memorySize: props.memory,
      timeout: props.timeout,
      reservedConcurrentExecutions: props.reserved,
      environment: {
        ...program.withAliases(props.environment),
        ...program.env,
        ...program.withAliases(Object.fromEntries(secrets.map(([name, secret]) => [name + '_ARN', secret.secretArn]))),
      },
      // Imported by its ARN: the key construct would add the role to the key policy, which is in another stack.
      environmentEncryption: kms.Key.fromKeyArn(this, 'DataKey', props.dataKey.keyArn),
      vpc: props.vpc,
      vpcSubnets: props.vpc && { subnetGroupName: 'private', availabilityZones: props.availabilityZones },
      securityGroups: props.securityGroups,
      tracing: lambda.Tracing.ACTIVE,
      loggingFormat: lambda.LoggingFormat.JSON,
      logGroup,
    });
    if (program.releasedImage) (code.node.defaultChild as lambda.CfnFunction).code = { imageUri: program.releasedImage };
    if (props.archive) Validations.of(code).acknowledge({ id: 'AwsSolutions-L1', reason: 'The design states the runtime.' });
    if (props.mount) {
      const { files, path } = props.mount;
      // The `filesystem` property of the construct would change the security group of the file system, which is in another stack.
      (code.node.defaultChild as lambda.CfnFunction).fileSystemConfigs = [{ arn: files.accessPointArn, localMountPath: path }];
    }
    const called =
      props.provisioned === 0
        ? code
        : new lambda.Alias(this, 'Live', {
            aliasName: 'live',
            version: code.currentVersion,
            provisionedConcurrentExecutions: props.provisioned,
          });
    allowDecryption(role, props.secretKeys);
    if (props.logins) allowLogin(role, props.logins);
    const acknowledged = [...Managed.grant(role, props.grants), ...allowApis(role, props.apis)];
    if (props.asyncRetries !== undefined) called.configureAsyncInvoke({ retryAttempts: props.asyncRetries });
    props.sources.forEach(({ id: sourceId, arn, stream, topic, queue, deadLetters, ...source }) => {
      const destination = deadLetters && allowDeadLetters(role, deadLetters);
      const mapping = called.addEventSourceMapping(sourceId, {
        eventSourceArn: arn,
        batchSize: source.batchSize,
        maxBatchingWindow: source.window,
        reportBatchItemFailures: source.reportsFailures,
        maxConcurrency: source.concurrency,
        ...(stream && { startingPosition: lambda.StartingPosition[stream.start], retryAttempts: stream.retries }),
        ...(destination && {
          bisectBatchOnError: true,
          onFailure: { bind: () => ({ destination }) },
        }),
        // Provisioned pollers reach Lambda from subnets without a route to the internet.
        ...(topic && {
          kafkaTopic: topic.name,
          provisionedPollerConfig: { minimumPollers: 1, maximumPollers: topic.partitions },
        }),
        ...(queue && {
          sourceAccessConfigurations: [{ type: lambda.SourceAccessConfigurationType.BASIC_AUTH, uri: queue.broker.secretArn }],
        }),
      });
      if (queue) (mapping.node.defaultChild as lambda.CfnEventSourceMapping).queues = [queue.name];
    });
    this.functionName = code.functionName;
    this.calledArn = called.functionArn;
    this.links.FUNCTION_ARN = called.functionArn;
    this.arns.push(called.functionArn);
    Validations.of(role).acknowledge(
      {
        id: 'AwsSolutions-IAM5[Resource::*]',
        reason: 'X-Ray traces and network interfaces have no ARN before they exist.',
      },
      ...acknowledged,
    );
  }
}

/** Allows a role to write dead letters, and returns their destination for Lambda. */
function allowDeadLetters(role: iam.Role, to: DeadLetters): string {
  const [action, arn] = 'queueArn' in to ? ['sqs:SendMessage', to.queueArn] : ['kafka-cluster:WriteData', to.topicArn];
  role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: [action], resources: [arn] }));
  return 'queueArn' in to ? to.queueArn : 'kafka://' + to.topicName;
}

function codeOf(
  scope: Construct,
  { archive, image = '', program }: ImageFunctionProps,
): Pick<lambda.FunctionProps, 'code' | 'runtime' | 'handler'> {
  if (!archive) {
    const { repository, imageTag: tagOrDigest } = typeof image === 'string' ? imageInEcr(scope, image) : image;
    const code = lambda.Code.fromEcrImage(repository, { tagOrDigest, cmd: program.command });
    return { code, runtime: lambda.Runtime.FROM_IMAGE, handler: lambda.Handler.FROM_IMAGE };
  }
  if (program.settings.releaseParameter) throw new Error(scope.node.path + ': a zip archive has no "releaseParameter"');
  Validations.of(scope).acknowledge({
    id: 'Annotation::@aws-cdk/aws-lambda:codeFromBucketObjectVersionNotSpecified',
    reason: 'Each release has a key of its own.',
  });
  const [, bucket, key = ''] = /^s3:\/\/([^/]+)\/(.+)/.exec(archive.location) ?? [];
  const code = bucket
    ? lambda.Code.fromBucketV2(s3.Bucket.fromBucketName(scope, 'Releases', bucket), key)
    : lambda.Code.fromAsset(archive.location);
  return { code, runtime: new lambda.Runtime(archive.runtime), handler: archive.handler };
}

function imageInEcr(scope: Construct, image: string): { repository: ecr.IRepository; imageTag?: string } {
  const [, account, region, repositoryName = '', imageTag] =
    /^(\d{12})\.dkr\.ecr\.([a-z0-9-]+)\.amazonaws\.com\/([^:@]+)[:@](.+)$/.exec(image) ?? [];
  if (region !== Stack.of(scope).region) {
    throw new Error('Lambda needs an image from ECR in its own region, not ' + image);
  }
  const repository = ecr.Repository.fromRepositoryAttributes(scope, 'Images', {
    repositoryName,
    repositoryArn: 'arn:aws:ecr:' + region + ':' + account + ':repository/' + repositoryName,
  });
  return { repository, imageTag };
}
