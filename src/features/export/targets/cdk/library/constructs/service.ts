import { CfnOutput, Duration, RemovalPolicy, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import type { DockerImageAsset } from 'aws-cdk-lib/aws-ecr-assets';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import { Construct } from 'constructs';
import {
  HEALTH_INTERVAL_SECONDS,
  HEALTH_RETRIES,
  HEALTH_START_SECONDS,
  HEALTH_TIMEOUT_SECONDS,
  LOGIN_VARIABLES,
  TMPFS_MOUNT_OPTIONS,
  WRITABLE_PATH,
} from '../constants';
import { allowApis, allowDecryption, allowLogin, type ApiGrant, type Grant, type Logins, Managed } from './managed';
import { Program, type ProgramProps } from './program';
import { addSidecars, logDriver, type Telemetry } from './sidecars';

export interface ServiceProps {
  readonly cluster: ecs.ICluster;
  /** ARN of the namespace for Service Connect. Default: that of the cluster. */
  readonly namespace?: string;
  readonly name: string;
  readonly image: string | DockerImageAsset;
  readonly program: ProgramProps;
  readonly telemetry?: Telemetry;
  readonly cpuArchitecture: ecs.CpuArchitecture;
  readonly port: number;
  /** Health check command. It must fail when the task is unhealthy. Without it, ECS checks nothing. */
  readonly healthCommand?: string;
  /** Settings of that check. Times are in seconds. */
  readonly health?: Record<'interval' | 'timeout' | 'retries' | 'startPeriod', number>;
  readonly cpu: number;
  readonly memory: number;
  /** Capacity provider of its EC2 instances. Without it, the service runs on Fargate. */
  readonly capacityProvider?: string;
  /** The weights of Fargate and Fargate Spot. */
  readonly weights?: ecs.CapacityProviderStrategy[];
  /** Number of tasks. Undefined with scaling, because each deployment would reset the number. */
  readonly desiredCount?: number;
  /** True if schedules start its tasks. It then has no ECS service. */
  readonly scheduled?: boolean;
  readonly scaling?: {
    readonly min: number;
    readonly max: number;
    /** CPU utilisation in percent. Undefined when only other policies count. */
    readonly target?: number;
    readonly cooldown: Duration;
  };
  readonly availabilityZones: string[];
  readonly securityGroups: ec2.ISecurityGroup[];
  readonly stopTimeout: Duration;
  /** Health check grace period after the start of a task. */
  readonly grace?: Duration;
  /** Limit of old and new tasks during a deployment. It sets the size of a batch. */
  readonly maxHealthyPercent?: number;
  /** True if other services call it by its name. */
  readonly discoverable: boolean;
  /** Its Service Connect proxy. Without a protocol, it forwards TCP. A timeout of 0 sets no limit. */
  readonly connect: { readonly protocol?: ecs.AppProtocol; readonly idleTimeout?: Duration; readonly requestTimeout?: Duration };
  /** True if it calls other services by their names. */
  readonly discovers: boolean;
  readonly environment: Record<string, string>;
  readonly secrets: Record<string, secretsmanager.ISecret>;
  /** Permissions on managed services. */
  readonly grants?: Grant[];
  readonly apis?: ApiGrant[];
  readonly logins?: Logins;
  /** KMS keys of the secrets that other deployments own. */
  readonly secretKeys?: string[];
  /** Memory that /tmp and each writable path can take. */
  readonly tmpfsMiB: number;
  /** Empty folders, beside /tmp. */
  readonly writable?: string[];
  readonly writableRoot?: boolean;
  /** Mounted file systems. */
  readonly mounts?: {
    readonly name: string;
    readonly files: { readonly fileSystemId: string; readonly accessPointId: string };
    readonly path: string;
  }[];
  readonly dataKey: kms.IKey;
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/** The interface of the role `service`. */
export interface ServiceRole extends Construct {
  /** Its props, for a schedule that starts its tasks. */
  readonly props: Pick<ServiceProps, 'cluster' | 'availabilityZones' | 'securityGroups' | 'capacityProvider'>;
  readonly service: ecs.FargateService;
  readonly task: ecs.TaskDefinition;
  readonly taskRole: iam.Role;
  /** Undefined without autoscaling. */
  readonly tasks?: ecs.ScalableTaskCount;
}

/** An ECS service. Its task role has the permissions that the flows of the design need. */
export class Service extends Construct implements ServiceRole {
  readonly service: ecs.FargateService;
  readonly taskRole: iam.Role;
  readonly task: ecs.TaskDefinition;
  /** Undefined without autoscaling. */
  readonly tasks?: ecs.ScalableTaskCount;

  constructor(
    scope: Construct,
    id: string,
    readonly props: ServiceProps,
  ) {
    super(scope, id);
    const logGroup = new logs.LogGroup(this, 'Logs', {
      retention: props.logRetention,
      encryptionKey: props.logsKey,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    const assumedBy = new iam.ServicePrincipal('ecs-tasks.amazonaws.com');
    this.taskRole = new iam.Role(this, 'TaskRole', { assumedBy });
    const executionRole = new iam.Role(this, 'ExecutionRole', { assumedBy });
    executionRole.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['ecr:GetAuthorizationToken'], resources: ['*'] }));
    const image = typeof props.image === 'string' ? props.image : props.image.imageUri;
    if (typeof props.image !== 'string') props.image.repository.grantPull(executionRole);
    // Only images in ECR need permissions.
    const [, account, registry, repository] = /^(\d{12})\.dkr\.ecr\.([a-z0-9-]+)\.amazonaws\.com\/([^:@]+)/.exec(image) ?? [];
    if (repository) {
      executionRole.addToPrincipalPolicy(
        new iam.PolicyStatement({
          actions: ['ecr:BatchCheckLayerAvailability', 'ecr:BatchGetImage', 'ecr:GetDownloadUrlForLayer'],
          resources: ['arn:aws:ecr:' + registry + ':' + account + ':repository/' + repository],
        }),
      );
    }
    const program = new Program(this, 'Program', props.program);
    const secrets = [
      ...Object.entries(props.secrets).flatMap(([name, { secretArn }]) =>
        // Imported by its ARN: the secret construct would add this role to the policy of its key, which is in another stack.
        withLogin(name, secretsmanager.Secret.fromSecretCompleteArn(this, name, secretArn)),
      ),
      ...program.secrets.map(([name, secret]) => [name, ecs.Secret.fromSecretsManager(secret)] as const),
    ];
    const environment = { PORT: String(props.port), ...props.environment };
    program.checkNames([...Object.keys(environment), ...secrets.map(([name]) => name)]);
    if (secrets.length > 0) props.dataKey.grantDecrypt(executionRole);
    const folders = [WRITABLE_PATH, ...(props.writable ?? [])];
    const task = new ecs.TaskDefinition(this, 'Task', {
      compatibility: props.capacityProvider ? ecs.Compatibility.MANAGED_INSTANCES : ecs.Compatibility.FARGATE,
      networkMode: ecs.NetworkMode.AWS_VPC,
      cpu: String(props.cpu),
      memoryMiB: String(props.memory),
      executionRole,
      taskRole: this.taskRole,
      runtimePlatform: {
        cpuArchitecture: props.cpuArchitecture,
        operatingSystemFamily: ecs.OperatingSystemFamily.LINUX,
      },
      volumes: (props.mounts ?? []).map(({ name, files }) => ({
        name,
        efsVolumeConfiguration: {
          fileSystemId: files.fileSystemId,
          transitEncryption: 'ENABLED',
          authorizationConfig: { iam: 'ENABLED', accessPointId: files.accessPointId },
        },
      })),
    });
    const container = task.addContainer(props.name, {
      image: ecs.ContainerImage.fromRegistry(program.releasedImage ?? image),
      command: props.program.command,
      readonlyRootFilesystem: !props.writableRoot,
      // With a writable root, the /tmp of the image has the whole disk of the task.
      linuxParameters: inMemory(this, folders.slice(props.writableRoot ? 1 : 0), props.tmpfsMiB),
      stopTimeout: props.stopTimeout,
      healthCheck: props.healthCommand
        ? {
            command: ['CMD-SHELL', props.healthCommand],
            interval: Duration.seconds(props.health?.interval ?? HEALTH_INTERVAL_SECONDS),
            timeout: Duration.seconds(props.health?.timeout ?? HEALTH_TIMEOUT_SECONDS),
            retries: props.health?.retries ?? HEALTH_RETRIES,
            startPeriod: Duration.seconds(props.health?.startPeriod ?? HEALTH_START_SECONDS),
          }
        : undefined,
      portMappings: [{ name: 'http', containerPort: props.port, appProtocol: props.connect.protocol }],
      environment: { ...program.withAliases(environment), ...program.env },
      secrets: program.withAliases(Object.fromEntries(secrets)),
      logging: logDriver(logGroup, props.name, props.telemetry),
    });
    if (props.telemetry) addSidecars(container, logGroup, props.telemetry);
    for (const { name, path } of props.mounts ?? []) {
      container.addMountPoints({ sourceVolume: name, containerPath: path, readOnly: false });
    }
    allowDecryption(executionRole, props.secretKeys);
    if (props.logins) allowLogin(this.taskRole, props.logins);
    const acknowledged = [...Managed.grant(this.taskRole, props.grants ?? []), ...allowApis(this.taskRole, props.apis)];
    if (acknowledged.length > 0) Validations.of(this.taskRole).acknowledge(...acknowledged);

    this.service = new ecs.FargateService(this, 'Service', {
      cluster: props.cluster,
      taskDefinition: task,
      desiredCount: props.desiredCount,
      minHealthyPercent: 100,
      maxHealthyPercent: props.maxHealthyPercent ?? 200,
      circuitBreaker: { enable: true, rollback: true },
      availabilityZoneRebalancing:
        props.availabilityZones.length > 1 && !props.capacityProvider
          ? ecs.AvailabilityZoneRebalancing.ENABLED
          : ecs.AvailabilityZoneRebalancing.DISABLED,
      vpcSubnets: { subnetGroupName: 'private', availabilityZones: props.availabilityZones },
      securityGroups: props.securityGroups,
      assignPublicIp: false,
      enableExecuteCommand: false,
      enableECSManagedTags: true,
      propagateTags: ecs.PropagatedTagSource.SERVICE,
      capacityProviderStrategies: props.capacityProvider ? [{ capacityProvider: props.capacityProvider, weight: 1 }] : props.weights,
      ...(props.grace && { healthCheckGracePeriod: props.grace }),
      ...((props.discoverable || props.discovers) && {
        serviceConnectConfiguration: {
          namespace: props.namespace,
          services: props.discoverable
            ? [
                {
                  portMappingName: 'http',
                  discoveryName: props.name,
                  dnsName: props.name,
                  port: props.port,
                  idleTimeout: props.connect.idleTimeout,
                  perRequestTimeout: props.connect.requestTimeout,
                },
              ]
            : [],
        },
      }),
    });
    new CfnOutput(this, 'TaskRoleName', {
      value: this.taskRole.roleName,
      description: 'Task role of the service. Attach further permissions to it.',
    });
    const namespace = props.cluster.defaultCloudMapNamespace;
    // The first deployment would fail if tasks started before the role can read the image and the secrets.
    this.service.node.addDependency(executionRole, this.taskRole);
    if (namespace && (props.discoverable || props.discovers)) this.service.node.addDependency(namespace);
    // The cluster must have its capacity providers first.
    if (props.weights) this.service.node.addDependency(props.cluster);
    this.task = task;
    if (props.scheduled) this.node.tryRemoveChild('Service');
    if (props.scaling) {
      const { min, max, target, cooldown } = props.scaling;
      this.tasks = this.service.autoScaleTaskCount({ minCapacity: min, maxCapacity: max });
      if (target !== undefined) {
        this.tasks.scaleOnCpuUtilization('Cpu', {
          targetUtilizationPercent: target,
          scaleInCooldown: cooldown,
          scaleOutCooldown: cooldown.toSeconds() < 60 ? cooldown : Duration.minutes(1),
        });
      }
    }
    Validations.of(executionRole).acknowledge({
      id: 'AwsSolutions-IAM5[Resource::*]',
      reason: 'ECR authorization tokens apply to the whole registry.',
    });
    Validations.of(task).acknowledge(
      {
        id: 'AwsSolutions-ECS2',
        reason: 'Environment variables have only addresses and settings. Secrets come from Secrets Manager.',
      },
      {
        id: 'Annotation::@aws-cdk/aws-ecs:ecrImageRequiresPolicy',
        reason: 'The execution role may pull from the repository of the image.',
      },
    );
  }
}

/** Mounts a tmpfs at each path. Unlike a volume, it takes a mode, so a user without root can write to it. */
function inMemory(scope: Construct, paths: string[], size: number): ecs.LinuxParameters | undefined {
  if (paths.length === 0) return undefined;
  const linux = new ecs.LinuxParameters(scope, 'Linux');
  // The enum of the CDK has no options with a value.
  const mountOptions = TMPFS_MOUNT_OPTIONS as ecs.TmpfsMountOption[];
  linux.addTmpfs(...paths.map((containerPath) => ({ containerPath, size, mountOptions })));
  return linux;
}

/** A secret under its own name, and the user and the password in it as variables of their own. */
function withLogin(name: string, value: secretsmanager.ISecret): [string, ecs.Secret][] {
  const logins = LOGIN_VARIABLES;
  return [
    [name, ecs.Secret.fromSecretsManager(value)],
    ...logins
      .filter(({ secret }) => name.endsWith(secret))
      .map(({ secret, login, field }): [string, ecs.Secret] => [
        name.slice(0, -secret.length) + login,
        ecs.Secret.fromSecretsManager(value, field || undefined),
      ]),
  ];
}
