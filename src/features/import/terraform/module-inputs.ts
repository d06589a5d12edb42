import { marksIn } from '../aws/references.js';
import { at, entries, text, type Fields } from '../data.js';
import { snakeCase } from '../words.js';

/** The main resource of an unknown module, if its inputs are those of only one type. */
export function typeOfInputs(inputs: Fields, source: string): string | undefined {
  const has = (...keys: string[]): boolean => keys.every((key) => Object.hasOwn(inputs, key));
  if (text(inputs, 'instance_class').startsWith('db.') && has('allocated_storage')) return 'aws_db_instance';
  if (has('handler', 'runtime')) return 'aws_lambda_function';
  // The nodes of a cluster have the same inputs.
  return has('instance_type', 'min_size', 'max_size') && !/eks|ecs|k8s|kube|node|nomad/i.test(source) ? 'aws_autoscaling_group' : undefined;
}

const PROVIDERS = ['aws', 'azurerm', 'google'];
const RUNS = /image|container|docker|app_settings|env(?:ironment)?_var|cpu|memory|desired_count|replicas|health_?check|service_plan/;
const STORES =
  /sku|tier|instance_(?:class|type)|node_type|storage|disk|memory|capacity|(?:engine|database)_version|(?:db|database)_name|subnet/;

/** The last words of the name of a module, the inputs that confirm it, and its main resource on AWS, Azure and Google Cloud. */
const GUESSES: readonly (readonly [string, RegExp, string])[] = [
  [
    'functions?|function_app|lambda',
    /runtime|handler|image|entry_point|app_settings|memory/,
    'lambda_function linux_function_app cloudfunctions2_function',
  ],
  ['redis|valkey|cache|elasticache|memorystore', STORES, 'elasticache_replication_group redis_cache redis_instance'],
  ['dynamo(?:db)?|cosmos(?:db)?|firestore', /key|attribute|consistency|location/, 'dynamodb_table cosmosdb_account firestore_database'],
  ['mongo(?:db)?|doc(?:ument)?db', STORES, 'docdb_cluster mongo_cluster'],
  ['(?:open|elastic)?search', STORES, 'opensearch_domain search_service'],
  ['aurora(?:_\\w+sql)?', STORES, 'rds_cluster'],
  ['postgres(?:ql)?', STORES, 'db_instance postgresql_flexible_server sql_database_instance'],
  ['mysql|mariadb', STORES, 'db_instance mysql_flexible_server sql_database_instance'],
  ['rds|(?:ms|cloud)?sql|database|db', STORES, 'db_instance mssql_database sql_database_instance'],
  ['sqs|queue|service_?bus|pub_?sub', /name|queue|topic/, 'sqs_queue servicebus_queue pubsub_topic'],
  ['s3|gcs|bucket|storage_account', /name|bucket|versioning/, 's3_bucket storage_account storage_bucket'],
  ['container_app', RUNS, 'ecs_service container_app cloud_run_v2_service'],
  ['(?:micro)?service|(?:web)?app|application|api|worker|fargate|cloud_?run', RUNS, 'ecs_service linux_web_app cloud_run_v2_service'],
];
const FILLER =
  '(?:_(?:module|terraform|aws|azure|azurerm|google|gcp|linux|windows|flexible|server|instance|cluster|table|db|database|v\\d))*';
const VARIABLES = /(?:^|_)(?:env|envs|environment|vars|variables|secrets)$/;
const ADDRESS = /(?:host(?:name)?|url|uri|endpoint|address|connection_(?:string|name)|(?:queue|table|topic|bucket)(?:_name|_arn|_id)?)$/;

/** The main resource of a module whose name and inputs both show a service or a store. */
export function guessedResource(
  inputs: Fields,
  hasProvider: (name: string) => boolean,
): { readonly type: string; readonly values: Fields } | undefined {
  const source = text(inputs, 'source').replace(/\?.*|\.git\b/g, '');
  const name = snakeCase(source.slice(-200));
  const keys = Object.keys(inputs).join(' ');
  const guess = GUESSES.find(([words, signs]) => new RegExp(`(?:^|_)(?:${words})${FILLER}$`).test(name) && signs.test(keys));
  const signs = `${name} ${keys} ${marksIn(inputs).join(' ')}`;
  const shown = [/aws_|_aws\b/, /azure|resource_group/, /google|gcp|gcs|cloud_?(?:run|sql)|project_id/].findIndex((each) =>
    each.test(signs),
  );
  const cloud = shown >= 0 ? shown : Math.max(0, PROVIDERS.findIndex(hasProvider));
  const type = guess?.[2].split(' ')[cloud];
  if (type === undefined || [inputs.create, inputs.enabled, inputs.create_service].includes(false)) return undefined;
  // The module is assumed to pass these inputs to its program.
  const variables = entries(inputs).flatMap(([key, value]): [string, unknown][] => {
    if (!VARIABLES.test(key)) return ADDRESS.test(key) && !/log|image|repo|registry|source|artifact/.test(key) ? [[key, value]] : [];
    return Array.isArray(value) ? value.map((each) => [text(each, 'name'), at(each, 'value') ?? each]) : entries(value);
  });
  return { type: `${PROVIDERS[cloud] ?? ''}_${type}`, values: { ...inputs, environment_variables: Object.fromEntries(variables) } };
}
