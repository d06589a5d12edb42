import type { Origin, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, ref, type Expression } from '../syntax/hcl.js';

/** A resource that each caller of a module has. */
export interface Member {
  /** The start of the paths of its inputs, and of the names of its outputs. */
  readonly name: string;
  readonly type: string;
  /** The end of its label in the root, after the key of the component. */
  readonly suffix: string;
  /** Its label in the module. It is part of deployed addresses, and must not change. */
  readonly label: string;
}

/** An input. Without a type, it gets that of its values. */
export type NamedInput = readonly [name: string, description: string, type?: Expression];

/** A local module. It names resources and inputs; their contents come from the printers. */
export interface ModuleKind {
  readonly name: string;
  readonly summary: string;
  readonly callersIn: (region: RegionPlan) => readonly { readonly origin: Origin }[];
  readonly members: readonly Member[];
  /**
   * The values that are inputs even if all callers agree, by the end of their path. A path has the member, then blocks, arguments and keys. A policy
   * statement is its first action, the first item of another list is `0`, and `*` is the rest of a list or of repeated blocks.
   */
  readonly inputs: Readonly<Record<string, NamedInput>>;
}

const STRING = ref('string');
const NUMBER = ref('number');
const STRINGS = call('list', STRING);
const MAP = call('map', STRING);
const ANY = ref('any');

const COMMON: ModuleKind['inputs'] = {
  'log_group.name': ['log_group_name', 'Name of the log group.', STRING],
  'log_group.retention_in_days': ['log_retention_days', 'Retention of the logs, in days.', NUMBER],
  'log_group.kms_key_id': ['log_key_arn', 'KMS key that encrypts the logs.', STRING],
  permissions_boundary: ['permissions_boundary', 'Policy that limits the permissions of the roles.', STRING],
  region: ['region', 'Region of the resources. Null is that of the provider.', STRING],
  'depends_on.*': ['wait_for', 'Resources that must exist first.', ANY],
  tags: ['tags', 'Tags of all resources.', MAP],
};

/** `aws_ecs_service` stays in the root: services differ in `ignore_changes`, where Terraform accepts no variable. */
const SERVICE: ModuleKind = {
  name: 'service',
  summary: 'The log group, roles and task definition of an ECS service.',
  callersIn: ({ services }) => services,
  members: [
    { name: 'log_group', type: 'aws_cloudwatch_log_group', suffix: '_tasks', label: 'this' },
    { name: 'execution_role', type: 'aws_iam_role', suffix: '_execution', label: 'execution' },
    { name: 'task_role', type: 'aws_iam_role', suffix: '_task', label: 'task' },
    { name: 'execution_policy', type: 'aws_iam_role_policy', suffix: '_execution', label: 'execution' },
    { name: 'task_definition', type: 'aws_ecs_task_definition', suffix: '', label: 'this' },
  ],
  inputs: {
    'container_definitions.0.name': ['name', 'Name of the container, and prefix of its log streams.', STRING],
    'awslogs-stream-prefix': ['name', 'Prefix of the log streams.', STRING],
    family: ['family', 'Family of the task definition.', STRING],
    image: ['image', 'Image of the container.', STRING],
    'container_definitions.0.command': ['command', 'Command of the container. Null is that of the image.', STRINGS],
    containerPort: ['port', 'Port that the container listens on.', NUMBER],
    'task_definition.cpu': ['cpu', 'CPU units of a task. 1024 are one vCPU.', NUMBER],
    'task_definition.memory': ['memory', 'Memory of a task, in MiB.', NUMBER],
    cpu_architecture: ['cpu_architecture', 'Architecture of the image: ARM64 or X86_64.', STRING],
    stopTimeout: ['stop_timeout', 'Seconds from SIGTERM until the container is killed.', NUMBER],
    'environment.value': ['environment', 'Environment variables of the container.', MAP],
    'secrets.valueFrom': ['secrets', 'ARNs of secrets, by the name of their environment variable.', MAP],
    healthCheck: ['health_check', 'Health check of the container, as in the API of ECS.'],
    dependsOn: ['container_dependencies', 'Sidecars that start before the container.'],
    'mountPoints.*': ['mount_points', 'Paths of the volumes in the container.'],
    linuxParameters: ['linux_parameters', 'Folders in memory that every user can write to, as in the API of ECS.', ANY],
    'volume.*': ['volumes', 'File systems of a task.'],
    'container_definitions.*': ['sidecars', 'Further container definitions, as in the API of ECS.', ANY],
    'task_role.name': ['task_role_name', 'Name of the role of the application.', STRING],
    'execution_role.name': ['execution_role_name', 'Name of the role with which ECS starts tasks.', STRING],
    assume_role_policy: ['trust_policy', 'Trust policy of both roles, as JSON.', STRING],
    'ecr:BatchCheckLayerAvailability.Resource': ['repository_arns', 'ECR repositories from which ECS may pull images.', STRINGS],
    'Statement.*': ['execution_statements', 'Further IAM statements of the execution role, such as for secrets.', ANY],
    'awslogs-region': ['log_region', 'Region of the log group.', STRING],
    ...COMMON,
  },
};

const FUNCTION: ModuleKind = {
  name: 'function',
  summary: 'A Lambda function with its log group and its role.',
  callersIn: ({ managed }) => managed.filter(({ is }) => is === 'function'),
  members: [
    { name: 'log_group', type: 'aws_cloudwatch_log_group', suffix: '_function', label: 'this' },
    { name: 'role', type: 'aws_iam_role', suffix: '_function', label: 'this' },
    { name: 'policy', type: 'aws_iam_role_policy', suffix: '_function', label: 'this' },
    { name: 'function', type: 'aws_lambda_function', suffix: '', label: 'this' },
  ],
  inputs: {
    function_name: ['name', 'Name of the function.', STRING],
    image_uri: ['image', 'Image of the function in ECR.', STRING],
    package_type: ['package_type', 'Image or Zip.', STRING],
    runtime: ['runtime', 'Runtime of a zip archive.', STRING],
    handler: ['handler', 'Entry point in a zip archive.', STRING],
    filename: ['filename', 'Path of a zip archive.', STRING],
    source_code_hash: ['source_code_hash', 'Hash of that file. Another one deploys the code.', STRING],
    s3_bucket: ['s3_bucket', 'Bucket of a zip archive.', STRING],
    s3_key: ['s3_key', 'Key of a zip archive.', STRING],
    layers: ['layers', 'ARNs of the layers of a zip archive.', STRINGS],
    architectures: ['architectures', 'Architecture of the image: arm64 or x86_64.', STRINGS],
    memory_size: ['memory', 'Memory of an instance, in MB.', NUMBER],
    timeout: ['timeout', 'Time limit of an invocation, in seconds.', NUMBER],
    reserved_concurrent_executions: ['reserved_concurrency', 'Maximum number of concurrent invocations.', NUMBER],
    publish: ['publish', 'Whether each change publishes a version.', ref('bool')],
    'environment.variables': ['environment', 'Environment variables of the function.', MAP],
    kms_key_arn: ['key_arn', 'KMS key that encrypts the environment variables.', STRING],
    subnet_ids: ['subnet_ids', 'Subnets of the function.', STRINGS],
    security_group_ids: ['security_group_ids', 'Security groups of the function.', STRINGS],
    'vpc_config.*': ['vpc_config', 'Subnets and security groups. Empty for a function outside the VPC.'],
    'file_system_config.*': ['file_systems', 'The access point of EFS that the function mounts, if any.'],
    'image_config.command': ['command', 'Handler of the function.', STRINGS],
    'image_config.*': ['image_config', 'Settings that override those of the image.'],
    'role.name': ['role_name', 'Name of the role of the function.', STRING],
    'Statement.*': ['statements', 'Further IAM statements of the role.', ANY],
    ...COMMON,
  },
};

export const MODULE_KINDS: readonly ModuleKind[] = [SERVICE, FUNCTION];
