import { shortList } from '../../../base/index.js';
import { only, text, texts } from '../data.js';
import { containerComponent, setDuty } from '../containers/workloads.js';
import { classified, isProgram, isStore } from '../kinds.js';
import { dutyOf } from '../roles.js';
import { newSchedule } from '../schedules.js';
import { withoutSecrets } from '../secrets/index.js';
import { newComponent, set, type Component } from '../system.js';
import { noteUnsupported } from '../unread/resources.js';
import { distributionsBefore } from './links.js';
import { containersOf } from './programs.js';
import { readProperties, withRedrivePolicies } from './properties.js';
import { isUnknown } from './references.js';
import { tagOf, textOf, valuesOf, type Resource, type Resources } from './resources.js';
import { replicasAmong } from '../terraform/replicas.js';
import { doubt } from '../unread/settings.js';
import { kindsByResourceType, type ResourceTypesByKind } from '../resource-kinds.js';

/** The types of resources that are components, by kind and engine. */
const TYPES: ResourceTypesByKind = {
  app_server: 'ecs_service ecs_task_definition instance autoscaling_group launch_template apprunner_service elastic_beanstalk_environment',
  function: 'lambda_function',
  schedule: 'scheduler_schedule cloudwatch_event_rule',
  load_balancer: 'lb elb',
  api_gateway: 'api_gateway_rest_api apigatewayv2_api',
  cdn: 'cloudfront_distribution',
  waf: 'wafv2_web_acl',
  dns: 'route53_record route53_record_set_group',
  identity_provider: 'cognito_user_pool',
  sql_database: 'db_instance rds_cluster redshift_cluster',
  document_database: { documentdb: 'docdb_cluster docdbelastic_cluster', mongodb: null },
  graph_database: { neptune: 'neptune_cluster', neo4j: null },
  key_value_store: { dynamodb: 'dynamodb_table', etcd: null, consul: null, zookeeper: null, redis: null },
  wide_column_database: { keyspaces: 'keyspaces_keyspace', cassandra: null, scylladb: null },
  time_series_database: { influxdb: 'timestreaminfluxdb_db_instance', timescaledb: null, victoriametrics: null, clickhouse: null },
  cache: { redis: 'elasticache_cluster elasticache_replication_group elasticache_serverless_cache memorydb_cluster', memcached: null },
  search_engine: { opensearch: 'opensearch_domain elasticsearch_domain', elasticsearch: null, solr: null },
  message_queue: {
    sqs: 'sqs_queue',
    kinesis: 'kinesis_stream',
    kafka: 'msk_cluster msk_serverless_cluster',
    rabbitmq: 'mq_broker',
    redis: null,
  },
  object_storage: 's3_bucket',
  file_storage: 'efs_file_system',
  block_storage: 'ebs_volume',
  spark_cluster: 'emrserverless_application emr_cluster',
  prometheus: 'prometheus_workspace',
  grafana: 'grafana_workspace',
};
const KINDS = new Map(kindsByResourceType(TYPES, ''));
/** Types that serve or route requests, and that the import does not read. */
const UNSUPPORTED =
  /^(?:kubernetes_(?!namespace|secret|config_map|service_account|storage_class|persistent_volume|(?:cluster_)?role)|eks_cluster|sfn_|stepfunctions_|serverless_state|appsync_graph|sagemaker_endpoint$|kinesis_?firehose|batch_job|Custom::)/;

/** The component of each resource that has one. Replicas, shards and the records of one name share a component. */
export function componentsOf(resources: Resources): Map<Resource, Component> {
  const helpers = helpersOf(resources);
  const candidates = resources.all.filter((resource) => KINDS.has(resource.type) && !helpers.has(resource) && !isPart(resource, resources));
  const replicas = replicasAmong(candidates.filter(({ type }) => type === 'instance'));
  const groups = [...Map.groupBy(candidates, (resource) => replicas.get(resource)?.group ?? groupOf(resource, resources)).values()];
  const tags = Map.groupBy(
    groups.flatMap((group) => group.slice(0, 1)),
    (first) => tagOf(first, 'Component'),
  );
  const components = new Map<Resource, Component>();
  for (const group of groups) {
    const first = group.find((each) => !primaryOf(each, resources)) ?? group[0];
    if (!first) continue;
    const tag = tagOf(first, 'Component');
    const sharing = tag === '' ? [] : (tags.get(tag) ?? []);
    // A firewall and a dead-letter queue often have the tag of the resource that they serve.
    const deadLetters = sharing.flatMap((each) => resources.targets(each, 'redrivepolicy'));
    const isNamedByTag =
      sharing.length === 1 || only(sharing.filter((each) => each.type !== 'wafv2_web_acl' && !deadLetters.includes(each))) === first;
    const component = componentOf(first, isNamedByTag ? tag : (replicas.get(first)?.name ?? ''), resources);
    readProperties(component, first, group, resources);
    if (replicas.has(first)) doubt(component, ['replicas'], 'equal machines in several zones are one service');
    const shards = group.filter((each) => !primaryOf(each, resources)).length;
    if (shards > 1 && /^(?:sql|document)_/.test(component.kind)) set(component, 'shards', shards);
    for (const resource of group) components.set(resource, component);
  }
  for (const [resource, component] of components) {
    const other = (keys: string, holders = [resource]): Component | undefined =>
      holders
        .flatMap((holder) => resources.targets(holder, keys))
        .map((each) => components.get(each))
        .find((each) => each !== component && each?.kind === component.kind);
    if (resource.type === 'sqs_queue') set(component, 'dead_letter', other('redrivepolicy', withRedrivePolicies(resource, resources)));
    if (resource.type === 'db_instance') set(component, 'follows', other(REPLICATES));
  }
  noteUnsupported(
    resources.all.filter(({ type }) => UNSUPPORTED.test(type)),
    resources.notes,
  );
  if (helpers.size > 0)
    resources.notes.leftOut.add(
      `log buckets, Terraform's backend and functions that manage infrastructure: ${shortList(
        [...helpers].map(({ name }) => name),
        4,
      )}`,
    );
  resources.notes.read.add(`${resources.all.length} resources, of which ${components.size} are components or their replicas`);
  return components;
}

const REPLICATES = 'replicatesourcedb sourcedbinstanceidentifier';

/** The primary of a read replica in the same region. */
function primaryOf(resource: Resource, resources: Resources): Resource | undefined {
  return resources.targets(resource, REPLICATES).find(({ type, region }) => type === resource.type && region === resource.region);
}

function groupOf(member: Resource, resources: Resources): string {
  const resource = primaryOf(member, resources) ?? member;
  const { id, type, name, values, region = '' } = resource;
  if (type === 'route53_record') return `record ${text(values, 'name')}`;
  const isNumbered = isStore({ kind: KINDS.get(type)?.[0] ?? '' }) && tagOf(resource, 'Component') !== '';
  if (isNumbered) return [type, region, tagOf(resource, 'Component'), name.replace(/shard|[\d_-]/gi, '')].join(' ');
  return type === 'instance' || type === 'ebs_volume' ? id.replace(/\[\d+\]$/, '') : id;
}

/** True for a resource that only describes a part of another one. */
function isPart(resource: Resource, resources: Resources): boolean {
  const has = (keys: string): boolean => valuesOf(resource, keys).length > 0;
  switch (resource.type) {
    case 'db_instance':
      return has('dbclusteridentifier');
    case 'elasticache_cluster':
      return has('replicationgroupid');
    case 'ecs_task_definition':
      return (
        resources.attached(resource, 'scheduler_schedule cloudwatch_event_rule cloudwatch_event_target', 'taskdefinitionarn').length ===
          0 || resources.attached(resource, 'ecs_service', 'taskdefinition').length > 0
      );
    case 'launch_template':
      return resources.ofType('autoscaling_group instance eks_node_group eks_nodegroup').length > 0;
    case 'autoscaling_group':
      return (
        resources.attached(resource, 'ecs_capacity_provider', 'autoscalinggrouparn').length > 0 ||
        resources
          .targets(resource, 'launchtemplate launchconfiguration launchconfigurationname')
          .flatMap((each) => [each, ...resources.targets(each, 'userdata userdatabase64')])
          .some((each) => JSON.stringify(each.values ?? '').includes('ECS_CLUSTER'))
      );
    case 'cloudwatch_event_rule':
      return !has('scheduleexpression');
    case 'route53_record':
      if (!has('setidentifier') && distributionsBefore(resource, resources).length > 0) return true;
      return resources.targets(resource, 'records resourcerecords').some(({ type }) => isStore({ kind: KINDS.get(type)?.[0] ?? '' }));
    default:
      return false;
  }
}

/** Terraform's backend, buckets for access logs with their copies, the functions of custom resources, and functions that manage ECS services. */
function helpersOf(resources: Resources): Set<Resource> {
  const found = (from: readonly Resource[], keys: string, type: string): Resource[] =>
    from.flatMap((each) => resources.targets(each, keys)).filter((each) => each.type === type);
  const logs = found(
    resources.all,
    'targetbucket loggingconfiguration loggingconfig logging accesslogs loadbalancerattributes logdestination',
    's3_bucket',
  );
  const providers = found(resources.all, 'servicetoken', 'lambda_function');
  const operators = resources
    .ofType('lambda_function')
    .filter((each) => ['ecs_cluster', 'ecs_service'].every((type) => found([each], 'environment', type).length > 0));
  const backend = [
    ...resources.ofType('dynamodb_table').filter((each) => textOf(each, 'hashkey') === 'LockID'),
    ...resources
      .ofType('s3_bucket')
      .filter((each) => /(?:tf|terraform)[-_]?state/i.test(`${each.name} ${textOf(each, 'bucket bucketname')}`)),
  ];
  return new Set([
    ...backend,
    ...logs,
    ...operators,
    ...found(logs, 'replicationconfiguration', 's3_bucket'),
    ...providers,
    ...found(providers, 'environment', 'lambda_function'),
  ]);
}

function componentOf(resource: Resource, tag: string, resources: Resources): Component {
  const { id, type, values } = resource;
  const [kind = '', engine] = KINDS.get(type) ?? [];
  const given =
    ['identifier', 'name', 'servicename', 'functionname', 'bucket', 'tablename']
      .map((key) => text(values, key))
      .find((each) => each !== '' && !isUnknown(each)) ?? tagOf(resource, 'Name');
  const zone = kind === 'dns' ? resources.targets(resource, 'zoneid hostedzoneid').find((each) => each.type === 'route53_zone') : undefined;
  const name =
    [tag, zone && tagOf(zone, 'Component'), type === 'ecs_service' && id.includes('module.') && given, resource.name, given].find(
      (each): each is string => Boolean(each),
    ) ?? kind;
  const origin = resource.address;
  if (kind === 'schedule') return newSchedule(name.replace(/(?<=.)-?Schedule$/, ''), origin, textOf(resource, 'scheduleexpression'));
  let component = kind === 'app_server' ? classified(name, origin) : newComponent(name, kind, origin);
  const [container] = containersOf(resource, resources);
  const image = text(container, 'image');
  const duty = dutyOf({ name, command: [...texts(container, 'entrypoint'), ...texts(container, 'command')], staysUp: true });
  if (image !== '' && !isUnknown(image)) component = { ...containerComponent(name, image, [], { duty }), origin };
  else if (container !== undefined) setDuty(component, duty);
  if (kind === 'app_server' && component.guessed && !isProgram(component) && type === 'ecs_service')
    component = newComponent(name, kind, origin, true);
  set(component, 'engine', engine);
  component.aliases.push(given, resource.name);
  const isGlobal = kind === 'dns' || kind === 'cdn' || textOf(resource, 'scope') === 'CLOUDFRONT';
  component.region = isGlobal ? undefined : (resource.region ?? resources.onlyRegion);
  component.scope = /module\.([\w-]+)/.exec(withoutSecrets(origin))?.[1];
  return component;
}
