/** The security settings of the managed services, and of databases and caches beyond the public rules. */
import type { Loose } from './facts.js';
import type { Policy } from './policy.js';

const SET = Symbol('any value');
const FINAL_SNAPSHOT = { skip_final_snapshot: false, final_snapshot_identifier: SET };
const CLUSTER = { storage_encrypted: true, deletion_protection: true, ...FINAL_SNAPSHOT };

/** The arguments that each resource of a type must have, by their path. */
const SETTINGS: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  aws_apigatewayv2_domain_name: { 'domain_name_configuration.security_policy': 'TLS_1_2' },
  aws_apigatewayv2_stage: { 'access_log_settings.destination_arn': SET },
  aws_backup_vault: { kms_key_arn: SET },
  aws_cognito_user_pool: { deletion_protection: 'ACTIVE', 'password_policy.minimum_length': 12 },
  aws_cognito_user_pool_client: { prevent_user_existence_errors: 'ENABLED' },
  aws_docdb_cluster: { ...CLUSTER, kms_key_id: SET, master_password: null },
  aws_dynamodb_table: { deletion_protection_enabled: true, 'point_in_time_recovery.enabled': true, 'server_side_encryption.enabled': true },
  aws_ebs_volume: { encrypted: true, kms_key_id: SET, final_snapshot: true },
  aws_efs_file_system: { encrypted: true, kms_key_id: SET },
  aws_elasticache_replication_group: { auth_token: null, auth_token_wo_version: SET, kms_key_id: SET },
  aws_grafana_workspace: { account_access_type: 'CURRENT_ACCOUNT', authentication_providers: 'AWS_SSO' },
  aws_kinesis_stream: { encryption_type: 'KMS', kms_key_id: SET },
  aws_lambda_function: { kms_key_arn: SET },
  aws_lambda_permission: { source_arn: SET },
  aws_mq_broker: { publicly_accessible: false, 'encryption_options.use_aws_owned_key': false },
  aws_msk_cluster: {
    'client_authentication.unauthenticated': false,
    'client_authentication.sasl.iam': true,
    'encryption_info.encryption_in_transit.client_broker': 'TLS',
    'encryption_info.encryption_in_transit.in_cluster': true,
  },
  aws_neptune_cluster: { ...CLUSTER, kms_key_arn: SET, iam_database_authentication_enabled: true },
  aws_neptune_cluster_instance: { publicly_accessible: false },
  aws_opensearch_domain: {
    'vpc_options.subnet_ids': SET,
    'encrypt_at_rest.enabled': true,
    'node_to_node_encryption.enabled': true,
    'domain_endpoint_options.enforce_https': true,
    'domain_endpoint_options.tls_security_policy': 'Policy-Min-TLS-1-2-PFS-2023-10',
  },
  aws_prometheus_workspace: { kms_key_arn: SET },
  aws_rds_cluster: { ...FINAL_SNAPSHOT, kms_key_id: SET, master_password: null },
  aws_scheduler_schedule: { kms_key_arn: SET },
  aws_secretsmanager_secret: { recovery_window_in_days: 30 },
  aws_sns_topic: { kms_master_key_id: SET },
  aws_sqs_queue: { kms_master_key_id: SET },
  aws_wafv2_web_acl_logging_configuration: { 'redacted_fields.single_header.name': SET },
};

/** The values at a path through nested blocks. An absent value is null. */
function valuesAt(values: Loose, path: string): unknown[] {
  const found = path.split('.').reduce<unknown[]>((all, name) => all.flatMap((each) => (each as Loose | null)?.[name] ?? null), [values]);
  return found.length > 0 ? found : [null];
}

const statementsOf = ({ policy }: Loose): Loose[] => JSON.parse(policy).Statement;
const deniesPlainText = (each: Loose): boolean =>
  statementsOf(each).some(({ Effect, Condition }) => Effect === 'Deny' && Condition?.Bool?.['aws:SecureTransport'] === 'false');

export const MANAGED_POLICIES: readonly Policy[] = [
  ...Object.entries(SETTINGS).flatMap(([on, settings]) =>
    Object.entries(settings).map(([path, wanted]): Policy => ({
      id: `${path} is ${wanted === SET ? 'set' : JSON.stringify(wanted)}`,
      on,
      holds: (values) => valuesAt(values, path).every((value) => (wanted === SET ? value !== null && value !== '' : value === wanted)),
    })),
  ),
  {
    id: 'primaries get a final snapshot',
    on: 'aws_db_instance',
    holds: (db) => Boolean(db.replicate_source_db) || db.skip_final_snapshot === false,
  },
  {
    id: 'queues reject unencrypted connections',
    on: 'aws_sqs_queue',
    holds: (queue, all) =>
      all('aws_sqs_queue_policy').some((each) => [queue.id, queue.url].includes(each.queue_url) && deniesPlainText(each)),
  },
  {
    id: 'file systems reject unencrypted connections',
    on: 'aws_efs_file_system',
    holds: ({ id }, all) => all('aws_efs_file_system_policy').some((each) => each.file_system_id === id && deniesPlainText(each)),
  },
  {
    id: 'queues admit a service only for named sources',
    on: 'aws_sqs_queue_policy',
    holds: (policy) =>
      statementsOf(policy).every(({ Effect, Condition }) => Effect === 'Deny' || JSON.stringify(Condition ?? '').includes('aws:SourceArn')),
  },
  {
    id: 'no role trusts everyone',
    on: 'aws_iam_role',
    holds: (role) => !statementsOf({ policy: role.assume_role_policy }).some(({ Principal }) => JSON.stringify(Principal).includes('*')),
  },
];
