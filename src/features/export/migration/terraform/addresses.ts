// The address that each resource of the flat layout has in its module. `*` stands for the key of a component.
import type { TerraformRole } from '../../../../model/terraform-settings.js';

/** The label in the module, with the key of the instance, by the address in the flat layout. The type stays the same. */
export type Addresses = Readonly<Record<string, string>>;

export interface RoleAddresses {
  /** A component has a call of the role if it has one of these resources. */
  readonly marks: readonly string[];
  readonly addresses: Addresses;
  /** The end of the label of a further call of a component. */
  readonly suffix?: string;
  /** The call of the security group in the module. */
  readonly group?: string;
  /** True if the module has both rules of each connection that its component opens. */
  readonly hasRules?: true;
  /** The forms of a resource that differ only in their `lifecycle`. The first one whose pattern is in the old block applies. */
  readonly variants?: { readonly of: string; readonly forms: readonly (readonly [RegExp, string])[] };
  /** The metric and the statistic of each default alarm. Absent if the module has no alarms. */
  readonly alarms?: Readonly<Record<string, string>>;
}

/** The local modules of version 0.2, by their source. */
export const LOCAL_MODULES: ReadonlyMap<string, Addresses> = new Map<string, Addresses>([
  [
    './modules/service',
    {
      'aws_cloudwatch_log_group.*_tasks': 'this',
      'aws_iam_role.*_execution': 'execution',
      'aws_iam_role.*_task': 'task',
      'aws_iam_role_policy.*_execution': 'execution',
      'aws_ecs_task_definition.*': 'this',
    },
  ],
  [
    './modules/function',
    {
      'aws_cloudwatch_log_group.*_function': 'this',
      'aws_iam_role.*_function': 'this',
      'aws_iam_role_policy.*_function': 'this',
      'aws_lambda_function.*': 'this',
    },
  ],
]);

/** Resources of several types with the same labels. */
function same(types: readonly string[], label: string, inner: string): Addresses {
  return Object.fromEntries(types.map((type) => [`aws_${type}.${label}`, inner]));
}

const BUCKET = [
  's3_bucket',
  's3_bucket_public_access_block',
  's3_bucket_ownership_controls',
  's3_bucket_versioning',
  's3_bucket_server_side_encryption_configuration',
  's3_bucket_lifecycle_configuration',
  's3_bucket_policy',
];
const SECRET = ['secretsmanager_secret', 'secretsmanager_secret_version'];
const QUEUE = ['sqs_queue', 'sqs_queue_policy'];
const ROLE = ['iam_role', 'iam_role_policy'];
const ATTACHED_ROLE = ['iam_role', 'iam_role_policy_attachment'];
const KEY = ['kms_key', 'kms_alias'];
const TOPIC = ['sns_topic', 'sns_topic_policy', 'sns_topic_subscription'];
const LAYER = ['subnet', 'route_table', 'route_table_association'];

/** The calls that a region has one of, with the labels of the home region. */
export const REGIONAL_ADDRESSES: Readonly<Partial<Record<TerraformRole, Addresses>>> = {
  shared: {
    ...same(KEY, 'data', 'data[0]'),
    ...same(KEY, 'logs', 'logs[0]'),
    ...same(TOPIC, 'alerts_page', 'alerts["page"]'),
    ...same(TOPIC, 'alerts_ticket', 'alerts["ticket"]'),
    ...same(TOPIC, 'alerts_info', 'alerts["info"]'),
  },
  network: {
    ...same(['vpc', 'default_security_group', 'internet_gateway', 'nat_gateway', 'flow_log'], 'main', 'this'),
    ...same([...LAYER, 'route'], 'public', 'public'),
    ...same([...LAYER, 'route'], 'private', 'private'),
    ...same(LAYER, 'isolated', 'isolated'),
    ...same([...ROLE, 'cloudwatch_log_group'], 'flow_logs', 'flow_logs'),
    'aws_eip.nat': 'nat',
    'aws_vpc_endpoint.s3': 'gateway["s3"]',
    'aws_vpc_endpoint.dynamodb-gateway': 'gateway["dynamodb"]',
  },
  existing_network: {},
  access_logs: same(BUCKET, 'logs', 'this'),
  cluster: same(['ecs_cluster', 'ecs_cluster_capacity_providers', 'service_discovery_http_namespace'], 'main', 'this[0]'),
  database_group: { 'aws_db_subnet_group.main': 'this', ...same(ATTACHED_ROLE, 'database_monitoring', 'monitoring') },
};

const GROUP = 'security_group';
const OPTIONAL_GROUP = 'security_group[0]';
const ALWAYS = /^/;
const CPU = 'CPUUtilization Average';
const MEMORY = 'FreeableMemory Minimum';
const STORAGE = 'FreeStorageSpace Minimum';
const DEAD_LETTERS = 'ApproximateNumberOfMessagesVisible Maximum';
/** An alarm on the share of failures has an expression in place of a metric. */
const SHARE = ' ';

/** A resource with `for_each` has all shards, and moves as a whole. */
const SQL: Addresses = { 'aws_cloudwatch_log_group.*_database': 'database', ...same(SECRET, '*', 'master["1"]') };

function databaseCluster(service: string, more: Addresses = {}): RoleAddresses {
  return {
    marks: [`aws_${service}_cluster.*`],
    group: GROUP,
    variants: {
      of: `aws_${service}_cluster.*`,
      forms: [
        [/ignore_changes[^\]]*global_cluster_identifier/, 'source[0]'],
        [ALWAYS, 'this[0]'],
      ],
    },
    addresses: {
      ...same([`${service}_subnet_group`, `${service}_cluster_parameter_group`, `${service}_cluster_instance`], '*', 'this'),
      [`aws_${service}_global_cluster.*`]: 'this[0]',
      'aws_cloudwatch_log_group.*_database': 'database',
      ...more,
    },
    alarms: { cpu: CPU },
  };
}

/** The calls of components. `instances.ts` has the resources of which a component can have any number. */
export const COMPONENT_ADDRESSES: Readonly<Partial<Record<TerraformRole, RoleAddresses>>> = {
  dns: { marks: ['aws_route53_zone.*'], addresses: { 'aws_route53_zone.*': 'this[0]' } },
  firewall: {
    marks: ['aws_wafv2_web_acl.*'],
    suffix: '-firewall',
    addresses: {
      ...same(['wafv2_web_acl', 'wafv2_web_acl_logging_configuration'], '*', 'this'),
      'aws_wafv2_web_acl_association.*': 'this[0]',
      'aws_cloudwatch_log_group.*_firewall': 'this',
    },
  },
  cdn: {
    marks: ['aws_cloudfront_distribution.*'],
    addresses: {
      'aws_cloudfront_distribution.*': 'this',
      ...same(['cloudfront_origin_access_control', 'cloudfront_monitoring_subscription'], '*', 'this[0]'),
      'aws_cloudfront_cache_policy.*_bucket': 'this["bucket"]',
      'aws_cloudfront_cache_policy.*_balancer': 'this["balancer"]',
      'aws_cloudfront_cache_policy.*_gateway': 'this["gateway"]',
      'aws_cloudfront_response_headers_policy.*': 'shared[0]',
      'aws_cloudfront_function.*': 'viewer_address[0]',
      ...same(BUCKET, '*_logs', 'logs'),
    },
  },
  gateway: {
    marks: ['aws_apigatewayv2_api.*'],
    group: OPTIONAL_GROUP,
    hasRules: true,
    addresses: {
      ...same(['apigatewayv2_api', 'apigatewayv2_stage', 'apigatewayv2_api_mapping', 'apigatewayv2_domain_name'], '*', 'this'),
      ...same(['apigatewayv2_authorizer', 'apigatewayv2_vpc_link'], '*', 'this[0]'),
      'aws_apigatewayv2_route.*__preflight': 'preflight',
      'aws_lambda_permission.*': 'authorizer[0]',
      'aws_cloudwatch_log_group.*_requests': 'requests',
    },
    alarms: {},
  },
  load_balancer: {
    marks: ['aws_lb.*'],
    group: GROUP,
    hasRules: true,
    addresses: { 'aws_lb.*': 'this', 'aws_lb_listener.*_main': 'main[0]', 'aws_lb_listener.*_redirect': 'redirect[0]' },
    alarms: { refusals: 'HTTPCode_ELB_5XX_Count Sum', failures: SHARE, ports: 'PortAllocationErrorCount Sum' },
  },
  service: {
    marks: ['aws_ecs_task_definition.*'],
    group: GROUP,
    hasRules: true,
    variants: {
      of: 'aws_ecs_service.*',
      forms: [
        [/ignore_changes[^\]]*desired_count/, 'scaled[0]'],
        [ALWAYS, 'fixed[0]'],
      ],
    },
    addresses: {
      ...LOCAL_MODULES.get('./modules/service'),
      'aws_iam_role_policy.*_task': 'task[0]',
      'aws_iam_role_policy.*_own_secrets': 'own_secrets[0]',
      'aws_appautoscaling_target.*': 'this[0]',
      'aws_appautoscaling_policy.*': 'this["cpu"]',
      'aws_appautoscaling_policy.*__requests': 'this["requests"]',
      'aws_appautoscaling_policy.*__backlog': 'this["backlog"]',
    },
    alarms: { cpu: CPU, memory: 'MemoryUtilization Average' },
  },
  function: {
    marks: ['aws_lambda_function.*'],
    group: OPTIONAL_GROUP,
    hasRules: true,
    addresses: {
      ...LOCAL_MODULES.get('./modules/function'),
      'aws_iam_role_policy.*_own_secrets': 'own_secrets[0]',
      'aws_lambda_alias.*': 'live[0]',
      ...same(['lambda_provisioned_concurrency_config', 'lambda_function_event_invoke_config'], '*', 'this[0]'),
    },
    alarms: { failures: SHARE, refusals: 'Throttles Sum' },
  },
  sql_database: {
    marks: ['aws_db_instance.*_primary'],
    group: GROUP,
    addresses: {
      ...SQL,
      'aws_db_parameter_group.*': 'this',
      'aws_db_instance.*_primary': 'primary["1"]',
      'aws_db_instance.*_replica': 'replica',
    },
    alarms: {
      cpu: CPU,
      memory: MEMORY,
      storage: STORAGE,
      replica_cpu: CPU,
      replica_memory: MEMORY,
      replica_storage: STORAGE,
      replica_lag: 'ReplicaLag Maximum',
    },
  },
  aurora: {
    marks: ['aws_rds_cluster.*'],
    group: GROUP,
    addresses: {
      ...SQL,
      'aws_rds_cluster_parameter_group.*': 'this',
      'aws_rds_cluster.*': 'this["1"]',
      'aws_rds_cluster_instance.*_primary': 'primary["1"]',
      'aws_rds_cluster_instance.*_replica': 'replica',
    },
    alarms: { cpu: CPU, memory: MEMORY, replica_cpu: CPU, replica_memory: MEMORY, replica_lag: 'AuroraReplicaLag Maximum' },
  },
  database_users: {
    marks: ['aws_cloudformation_stack.*__users'],
    suffix: '-users',
    addresses: { 'aws_cloudformation_stack.*__users': 'this' },
  },
  cache: {
    marks: ['aws_elasticache_replication_group.*', 'aws_elasticache_cluster.*'],
    group: GROUP,
    variants: {
      of: 'aws_elasticache_replication_group.*',
      forms: [
        [/global_replication_group_id/, 'member[0]'],
        [/prevent_destroy|snapshot_retention_limit *= *[1-9]/, 'persistent[0]'],
        [ALWAYS, 'volatile[0]'],
      ],
    },
    addresses: { 'aws_elasticache_cluster.*': 'this[0]', 'aws_elasticache_parameter_group.*': 'this', ...same(SECRET, '*', 'token[0]') },
    alarms: { cpu: 'EngineCPUUtilization Average', memory: 'DatabaseMemoryUsagePercentage Maximum' },
  },
  table: { marks: ['aws_dynamodb_table.*'], addresses: { 'aws_dynamodb_table.*': 'this' } },
  bucket: {
    marks: ['aws_s3_bucket.*'],
    addresses: {
      ...same([...BUCKET, 's3_bucket_logging'], '*', 'this'),
      ...same(['s3_bucket_object_lock_configuration', 's3_bucket_cors_configuration'], '*', 'this[0]'),
    },
  },
  queue: {
    marks: ['aws_sqs_queue.*'],
    addresses: { ...same(QUEUE, '*', 'this'), ...same(QUEUE, '*_dead_letters', 'dead_letters[0]') },
    alarms: { age: 'ApproximateAgeOfOldestMessage Maximum', dead_letters: DEAD_LETTERS },
  },
  topic: { marks: ['aws_sns_topic.*'], addresses: { 'aws_sns_topic.*': 'this' } },
  kafka: {
    marks: ['aws_msk_cluster.*'],
    group: GROUP,
    hasRules: true,
    addresses: { ...same(['msk_cluster', 'msk_configuration'], '*', 'this'), 'aws_cloudwatch_log_group.*_brokers': 'brokers' },
    alarms: { storage: 'KafkaDataLogsDiskUsed Maximum', dead_letters: 'MessagesInPerSec Maximum' },
  },
  rabbitmq: {
    marks: ['aws_mq_broker.*'],
    group: GROUP,
    hasRules: true,
    addresses: { 'aws_mq_broker.*': 'this', ...same(SECRET, '*', 'user') },
    alarms: { cpu: 'SystemCpuUtilization Average' },
  },
  stream: {
    marks: ['aws_kinesis_stream.*'],
    addresses: { 'aws_kinesis_stream.*': 'this', ...same(QUEUE, '*_dead_letters', 'dead_letters[0]') },
    alarms: { age: 'GetRecords.IteratorAgeMilliseconds Maximum', dead_letters: DEAD_LETTERS },
  },
  document_database: databaseCluster('docdb', same(SECRET, '*', 'master["1"]')),
  graph_database: databaseCluster('neptune'),
  keyspace: {
    marks: ['aws_keyspaces_keyspace.*'],
    group: GROUP,
    addresses: { 'aws_keyspaces_keyspace.*': 'this', 'aws_vpc_endpoint.*': 'this[0]' },
  },
  search: {
    marks: ['aws_opensearch_domain.*'],
    group: GROUP,
    addresses: {
      ...same(['opensearch_domain', 'cloudwatch_log_resource_policy'], '*', 'this'),
      'aws_cloudwatch_log_group.*_search': 'search',
      'aws_iam_role.*_administrators': 'administrators[0]',
    },
  },
  analytics: {
    marks: ['aws_emrserverless_application.*'],
    addresses: { 'aws_emrserverless_application.*': 'this', 'aws_iam_role.*_jobs': 'jobs', 'aws_iam_role_policy.*_jobs': 'jobs[0]' },
  },
  file_system: {
    marks: ['aws_efs_file_system.*'],
    group: GROUP,
    addresses: {
      ...same(['efs_file_system', 'efs_mount_target', 'efs_access_point', 'efs_file_system_policy'], '*', 'this'),
      'aws_efs_backup_policy.*': 'this[0]',
    },
  },
  volume: {
    marks: ['aws_ebs_volume.*'],
    addresses: {
      'aws_ebs_volume.*': 'this',
      'aws_dlm_lifecycle_policy.*': 'this[0]',
      ...same(ATTACHED_ROLE, '*_snapshots', 'snapshots[0]'),
    },
  },
  schedule: {
    marks: ['aws_scheduler_schedule.*'],
    addresses: { 'aws_scheduler_schedule.*': 'this', ...same(ROLE, '*_schedule', 'schedule') },
  },
  user_pool: {
    marks: ['aws_cognito_user_pool.*'],
    addresses: {
      'aws_cognito_user_pool.*': 'this',
      'aws_cognito_user_pool_client.*': 'applications',
      'aws_cognito_user_pool_domain.*': 'this[0]',
    },
  },
  prometheus: {
    marks: ['aws_prometheus_workspace.*'],
    addresses: same(['prometheus_workspace', 'prometheus_workspace_configuration'], '*', 'this'),
  },
  grafana: {
    marks: ['aws_grafana_workspace.*'],
    addresses: { 'aws_grafana_workspace.*': 'this', ...same(ROLE, '*_grafana', 'grafana') },
  },
  backup: {
    marks: ['aws_backup_vault.*'],
    addresses: {
      ...same(['backup_vault', 'backup_plan', 'backup_selection'], '*', 'this'),
      ...same(['backup_vault_lock_configuration', 'backup_restore_testing_plan'], '*', 'this[0]'),
      ...same(['backup_vault', 'backup_vault_lock_configuration', 'kms_key'], '*_copies', 'copies[0]'),
      ...same(ATTACHED_ROLE, '*_backup', 'backup'),
    },
  },
};

/** The keys, and the stores without deletion protection, by their address in a module. Version 0.1 did not list the resources to retain. */
export const RETAINED =
  /^aws_(?:kms_key|sqs_queue|kinesis_stream|msk_cluster|msk_topic|mq_broker|efs_file_system|ebs_volume|keyspaces_keyspace|opensearch_domain|prometheus_workspace|grafana_workspace)\.|\.persistent$/;

/** The same for the root: the key of the logs of a CDN's firewall. */
export const RETAINED_IN_ROOT = /^aws_kms_key\.\w+_firewall$/;
