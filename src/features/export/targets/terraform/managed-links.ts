import type { FunctionPlan, ManagedPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { Followed, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { mountPath } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import { call, ref, template, type Expression } from './syntax/hcl.js';

const ACCOUNT = ref('data.aws_caller_identity.current.account_id');

/** The Terraform address that callers of a function use: the function itself, or its alias with provisioned concurrency. */
export function calledFunction({ origin, provisioned }: FunctionPlan): string {
  return `aws_lambda_${provisioned > 0 ? 'alias' : 'function'}.${origin.key}`;
}

/** `amqps://HOST:PORT` */
export function brokerUrl(key: string): Expression {
  return ref(`aws_mq_broker.${key}.instances[0].endpoints[0]`);
}

/** The environment variables for callers of a managed service: the end of each name with its value. */
export function linksOf(plan: ManagedPlan): readonly (readonly [string, Expression | string])[] {
  const { key } = plan.origin;
  switch (plan.is) {
    case 'table':
      return [['table', ref(`aws_dynamodb_table.${plan.follows?.key ?? key}.name`)]];
    case 'bucket':
      return [['bucket', ref(`aws_s3_bucket.${key}.id`)]];
    case 'files':
      return [['path', mountPath(plan)]];
    case 'volume':
    case 'backup':
    case 'schedule':
    case 'boards':
      return [];
    case 'metrics':
      return [['remote_write_url', template(ref(`aws_prometheus_workspace.${key}.prometheus_endpoint`), 'api/v1/remote_write')]];
    case 'gateway':
      return [['url', ref(`aws_apigatewayv2_api.${key}.api_endpoint`)]];
    case 'cdn':
      return [
        ['distribution_id', ref(`aws_cloudfront_distribution.${key}.id`)],
        ['url', template('https://', ref(`aws_cloudfront_distribution.${key}.domain_name`))],
      ];
    case 'users':
      return [
        ['client_id', ref(`aws_cognito_user_pool_client.${key}.id`)],
        ['user_pool_id', ref(`aws_cognito_user_pool.${key}.id`)],
      ];
    case 'queue':
      return [['queue_url', ref(`aws_sqs_queue.${key}.url`)]];
    case 'topic':
      return [['topic_arn', ref(`aws_sns_topic.${key}.arn`)]];
    case 'stream':
      return [['stream', ref(`aws_kinesis_stream.${key}.name`)]];
    case 'kafka':
      return [
        ['cluster_arn', ref(`aws_msk_cluster.${key}.arn`)],
        ['address', ref(`aws_msk_cluster.${key}.bootstrap_brokers_sasl_iam`)],
      ];
    case 'broker':
      return [
        ['address', call('trimprefix', brokerUrl(key), 'amqps://')],
        ['tls', 'true'],
      ];
    case 'documents':
      return [
        ['host', ref(`aws_docdb_cluster.${key}.endpoint`)],
        ['port', String(plan.port)],
        ['reader_host', ref(`aws_docdb_cluster.${key}.reader_endpoint`)],
      ];
    case 'graph':
      return [
        ['host', ref(`aws_neptune_cluster.${key}.endpoint`)],
        ['port', String(plan.port)],
        ['reader_host', ref(`aws_neptune_cluster.${key}.reader_endpoint`)],
      ];
    case 'keyspace':
      return [
        ['keyspace', ref(`aws_keyspaces_keyspace.${plan.follows?.key ?? key}.name`)],
        ['port', String(plan.port)],
      ];
    case 'search':
      return [['endpoint', template('https://', ref(`aws_opensearch_domain.${key}.endpoint`))]];
    case 'spark':
      return [
        ['application_id', ref(`aws_emrserverless_application.${key}.id`)],
        ['job_role_arn', ref(`aws_iam_role.${key}_jobs.arn`)],
      ];
    case 'function':
      return [['function_arn', ref(`${calledFunction(plan)}.arn`)]];
  }
}

/** The ARN of a table replica. It has the name of the table, in its own region. */
function tableReplica(region: RegionPlan, { key }: Followed): Expression {
  return template(`arn:aws:dynamodb:${region.code}:`, ACCOUNT, ':table/', ref(`aws_dynamodb_table.${key}.name`));
}

/** The ARNs for permissions on a managed service. */
export function arnsOf(region: RegionPlan, plan: ManagedPlan): readonly Expression[] {
  const { key } = plan.origin;
  switch (plan.is) {
    case 'table':
      return [plan.follows ? tableReplica(region, plan.follows) : ref(`aws_dynamodb_table.${key}.arn`)];
    case 'bucket':
      return [ref(`aws_s3_bucket.${key}.arn`), template(ref(`aws_s3_bucket.${key}.arn`), '/*')];
    case 'files':
      return [ref(`aws_efs_file_system.${key}.arn`)];
    case 'queue':
      return [ref(`aws_sqs_queue.${key}.arn`)];
    case 'topic':
      return [ref(`aws_sns_topic.${key}.arn`)];
    case 'stream':
      return [ref(`aws_kinesis_stream.${key}.arn`)];
    case 'kafka': {
      const below = (what: string): Expression =>
        template(`arn:aws:kafka:${region.code}:`, ACCOUNT, `:${what}/`, ref(`aws_msk_cluster.${key}.cluster_name`), '/*');
      return [ref(`aws_msk_cluster.${key}.arn`), below('topic'), below('group')];
    }
    case 'broker':
      return [ref(`aws_mq_broker.${key}.arn`)];
    case 'graph':
      return [template(`arn:aws:neptune-db:${region.code}:`, ACCOUNT, ':', ref(`aws_neptune_cluster.${key}.cluster_resource_id`), '/*')];
    case 'keyspace': {
      const of = (name: Expression | string, code = region.code): Expression =>
        template(`arn:aws:cassandra:${code}:`, ACCOUNT, ':/keyspace/', name, '*');
      const tables = template(ref(`aws_keyspaces_keyspace.${plan.follows?.key ?? key}.name`), '/');
      const other = plan.follows ?? plan.copy;
      // Drivers read nodes and tables from several system keyspaces.
      return [of(tables), ...(other ? [of(tables, other.code)] : []), of('system')];
    }
    case 'search':
      return [template(ref(`aws_opensearch_domain.${key}.arn`), '/*')];
    case 'spark':
      return [ref(`aws_emrserverless_application.${key}.arn`), template(ref(`aws_emrserverless_application.${key}.arn`), '/jobruns/*')];
    case 'function':
      return [ref(`${calledFunction(plan)}.arn`)];
    case 'metrics':
      return [ref(`aws_prometheus_workspace.${key}.arn`)];
    case 'gateway':
      return [template(ref(`aws_apigatewayv2_api.${key}.execution_arn`), '/*')];
    case 'users':
      return [ref(`aws_cognito_user_pool.${key}.arn`)];
    case 'cdn':
      return [ref(`aws_cloudfront_distribution.${key}.arn`)];
    case 'documents':
    case 'backup':
    case 'schedule':
    case 'volume':
    case 'boards':
      return [];
  }
}
