import { instancesAddress } from './database-addresses.js';
import {
  BUDGET_SEVERITY,
  DEAD_LETTERS,
  READ_REPLICAS,
  homeOf,
  severitiesOf,
  type AlarmPlan,
  type RegionPlan,
  type Severity,
} from '../../../../catalogue/aws-resources/plan.js';
import { edgeAlarms } from '../../../../catalogue/aws-resources/edge-alarms.js';
import { EDGE_REGION } from '../../../../catalogue/aws-resources/managed-services.js';
import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import { isMailed } from '../../readme/last-steps.js';
import { smallThreshold } from '../../../../catalogue/aws-plan/small-environment.js';
import { budgetsMay, printBudget } from './budget.js';
import { binary, call, choice, list, nested, object, ref, template, type Body, type Expression, type Item } from './syntax/hcl.js';
import { encryptedOnly, policy, statement } from './policy.js';
import { ADMINISTRATION, keyArn } from './security.js';
import type { Scope } from './scope.js';
import { sized } from './small.js';
import { serviceName } from './cluster.js';
import { vaultName } from './managed/backup.js';
import { shared } from './existing.js';

const FILE = 'observability.tf';

/** Descriptions of the topics, by severity. */
const TOPIC_DESCRIPTIONS: Readonly<Record<Severity, string>> = {
  page: 'Alarms that page the on-call engineer.',
  ticket: 'Alarms to handle during working hours.',
  info: 'Alarms for information only.',
};

/** The region of some alarms and their topics. */
interface Place {
  /** The start of the labels of its topics. */
  readonly name: string;
  readonly key: Expression;
  readonly regionArgument: Body;
}

export function printAlarms(scope: Scope, region: RegionPlan): void {
  scope.about(region.origin);
  const budget = region === homeOf(scope.plan) ? scope.plan.budget : null;
  const home: Place = { name: 'alerts', key: keyArn(scope, region, 'data'), regionArgument: [] };
  const atEdge = edgeAlarms(region);
  const alarms = region.alarms.filter((alarm) => !atEdge.includes(alarm));
  for (const severity of severitiesOf({ ...region, alarms }, budget))
    printTopic(scope, region, home, severity, budget !== null && severity === BUDGET_SEVERITY);
  if (budget) printBudget(scope, region, budget, topicLabel(scope, region, home, BUDGET_SEVERITY));
  for (const alarm of alarms) printAlarm(scope, region, home, alarm);
  if (atEdge.length === 0) return;
  const edge = printEdgeKey(scope, region);
  for (const severity of severitiesOf({ ...region, alarms: atEdge }, null)) printTopic(scope, region, edge, severity, false);
  for (const alarm of atEdge) printAlarm(scope, region, edge, alarm);
}

function printEdgeKey(scope: Scope, region: RegionPlan): Place {
  const name = 'edge_alerts';
  const label = scope.label(region, name);
  const regionArgument: Body = [['region', EDGE_REGION]];
  const alarms = statement(['kms:Decrypt', 'kms:GenerateDataKey*'], ['*'], {
    sid: 'Alarms',
    principal: object([['Service', 'cloudwatch.amazonaws.com']]),
    condition: object([['StringEquals', object([['aws:SourceAccount', ref('data.aws_caller_identity.current.account_id')]])]]),
  });
  scope.about(region.origin);
  scope.remark(FILE, `CloudFront has its metrics in ${EDGE_REGION}, so its alarms and their topics are there.`);
  const body: Body = [
    ...regionArgument,
    ['description', template('Alarms of CloudFront of ', ref('local.name'))],
    ['enable_key_rotation', true],
    ['deletion_window_in_days', BASELINE.recoveryDays],
    ['policy', policy([ADMINISTRATION, alarms])],
    null,
    ['tags', scope.regionTags(region, scope.named(label))],
  ];
  scope.resource(FILE, 'aws_kms_key', label, body, region);
  return { name, key: ref(`aws_kms_key.${label}.arn`), regionArgument };
}

function topicLabel(scope: Scope, region: RegionPlan, { name }: Place, severity: Severity): string {
  return scope.label(region, `${name}_${severity}`);
}

function printTopic(scope: Scope, region: RegionPlan, place: Place, severity: Severity, budget: boolean): void {
  const label = topicLabel(scope, region, place, severity);
  scope.remark(FILE, TOPIC_DESCRIPTIONS[severity]);
  scope.resource(
    FILE,
    'aws_sns_topic',
    label,
    [
      ...place.regionArgument,
      ['name', scope.named(label)],
      ['kms_master_key_id', place.key],
      null,
      ['tags', scope.regionTags(region, scope.named(label))],
    ],
    region,
  );
  const topic = ref(`aws_sns_topic.${label}.arn`);
  scope.resource(
    FILE,
    'aws_sns_topic_policy',
    label,
    [
      ...place.regionArgument,
      ['arn', topic],
      [
        'policy',
        policy([
          object([
            ['Sid', 'Alarms'],
            ['Effect', 'Allow'],
            ['Principal', object([['Service', 'cloudwatch.amazonaws.com']])],
            ['Action', 'sns:Publish'],
            ['Resource', topic],
            ['Condition', object([['StringEquals', object([['aws:SourceAccount', ref('data.aws_caller_identity.current.account_id')]])]])],
          ]),
          ...(budget ? [budgetsMay('Budgets', 'sns:Publish', topic)] : []),
          encryptedOnly('sns:Publish', topic),
        ]),
      ],
    ],
    region,
  );
  if (isMailed(severity)) {
    scope.resource(
      FILE,
      'aws_sns_topic_subscription',
      label,
      [
        ['count', choice(binary(ref('var.alert_email'), '==', null), 0, 1)],
        null,
        ...place.regionArgument,
        ['topic_arn', topic],
        ['protocol', 'email'],
        ['endpoint', ref('var.alert_email')],
      ],
      region,
    );
  }
  scope.output(`${label}_topic`, `${TOPIC_DESCRIPTIONS[severity]} Subscribe their recipients to this topic.`, topic);
}

function printAlarm(scope: Scope, region: RegionPlan, place: Place, alarm: AlarmPlan): void {
  const { origin, key, reading } = alarm;
  const topic = ref(`aws_sns_topic.${topicLabel(scope, region, place, alarm.severity)}.arn`);
  const each = eachPart(region, alarm);
  const metricArguments: Body =
    reading.is === 'metric'
      ? [
          ['namespace', reading.namespace],
          ['metric_name', reading.name],
          ...(/^p\d/.test(reading.statistic)
            ? ([['extended_statistic', reading.statistic]] as const)
            : ([['statistic', reading.statistic]] as const)),
          ['period', alarm.periodSeconds],
          ['dimensions', object(dimensions(scope, region, alarm))],
        ]
      : [];
  scope.heading(FILE, origin, 'Alarm');
  scope.resource(
    FILE,
    'aws_cloudwatch_metric_alarm',
    key,
    [
      ...(each === null ? [] : [['for_each', each] as const, null]),
      ...place.regionArgument,
      ['alarm_name', each === null ? scope.named(key) : template(scope.named(key), '-', ref('each.key'))],
      ['alarm_description', alarm.description],
      ['comparison_operator', alarm.comparison],
      ['threshold', sized(smallThreshold(region, alarm), alarm.threshold)],
      ['evaluation_periods', alarm.periods],
      ...metricArguments,
      ['treat_missing_data', alarm.withoutData ?? 'notBreaching'],
      ['alarm_actions', list([topic])],
      ['ok_actions', list([topic])],
      null,
      ['tags', scope.tags(origin)],
      ...mathQueries(alarm, dimensions(scope, region, alarm)),
      reading.is === 'query' && insightsQuery(reading.query, dimensions(scope, region, alarm), alarm.periodSeconds),
    ],
    region,
  );
}

/** The expression of a share or a sum, and its metrics. */
function mathQueries({ reading, periodSeconds }: AlarmPlan, filters: ReturnType<typeof dimensions>): Item[] {
  if (!('part' in reading)) return [];
  const isShare = reading.is === 'share';
  const sum = total('part', reading.part);
  return [
    nested('metric_query', [
      ['id', isShare ? 'share' : 'total'],
      ['expression', isShare ? `(${sum}) / (${total('whole', reading.of)})` : sum],
      ['label', isShare ? 'Share of failures' : 'Total'],
      ['return_data', true],
    ]),
    ...[...numbered('part', reading.part), ...numbered('whole', isShare ? reading.of : [])].map(([id, name]) =>
      nested('metric_query', [
        ['id', id],
        nested('metric', [
          ['namespace', reading.namespace],
          ['metric_name', name],
          ['stat', isShare ? 'Sum' : 'Average'],
          ['period', periodSeconds],
          ['dimensions', object(filters)],
        ]),
      ]),
    ),
  ];
}

function insightsQuery(query: string, filters: ReturnType<typeof dimensions>, period: number): Item {
  return nested('metric_query', [
    ['id', 'query'],
    ['expression', template(query, ...filters.flatMap(([name, value]) => [` AND "${name}" = '`, value, "'"]))],
    ['period', period],
    ['return_data', true],
  ]);
}

/** Metrics with their names in a metric expression: `part1`, `part2`. */
function numbered(id: string, metrics: readonly string[]): (readonly [string, string])[] {
  return metrics.map((name, index) => [`${id}${index + 1}`, name]);
}

/**
 * The sum of metrics. AWS has no data points for periods without events, so they are filled with 0. Without any event the share is 0 / 0, which has
 * no value and raises no alarm.
 */
function total(id: string, metrics: readonly string[]): string {
  return numbered(id, metrics)
    .map(([name]) => `FILL(${name}, 0)`)
    .join(' + ');
}

/** The `for_each` of an alarm with several parts; null for a single alarm. */
function eachPart(region: RegionPlan, { watches, parts, part }: AlarmPlan): Expression | null {
  if (parts === null) return null;
  const database = region.databases.find(({ origin }) => origin.key === watches);
  if (database) return ref(instancesAddress(database, part === READ_REPLICAS ? 'replica' : 'primary'));
  return call('toset', list(parts));
}

/** The CloudWatch dimensions that select the metrics of a component. */
function dimensions(
  scope: Scope,
  region: RegionPlan,
  { watches: key, parts, part, partner }: AlarmPlan,
): (readonly [string, Expression | string])[] {
  const balancer = region.balancers.find(({ origin }) => origin.key === key);
  if (balancer) {
    const target = balancer.targets.find(({ service }) => service === part);
    return [
      ['LoadBalancer', ref(`aws_lb.${key}.arn_suffix`)],
      ...(target ? ([['TargetGroup', ref(`aws_lb_target_group.${target.key}.arn_suffix`)]] as const) : []),
    ];
  }
  if (region.services.some(({ origin }) => origin.key === key)) {
    return [
      ['ClusterName', shared(scope, region, 'cluster_name')],
      ['ServiceName', serviceName(scope, region, key)],
    ];
  }
  const database = region.databases.find(({ origin }) => origin.key === key);
  if (database)
    return [
      ['DBInstanceIdentifier', ref(parts === null ? `${instancesAddress(database, 'primary')}.identifier` : 'each.value.identifier')],
    ];
  if (region.caches.some(({ origin }) => origin.key === key))
    return [['CacheClusterId', template(ref(`aws_elasticache_replication_group.${key}.id`), '-', ref('each.key'))]];
  const managed = region.managed.find(({ origin }) => origin.key === key);
  if (part === DEAD_LETTERS && managed?.is !== 'kafka')
    return [['QueueName', ref(`aws_sqs_queue.${scope.partLabel(key, 'dead_letters')}.name`)]];
  switch (managed?.is) {
    case 'table':
      return [
        ['ReceivingRegion', partner?.code ?? ''],
        ['TableName', ref(`aws_dynamodb_table.${managed.follows?.key ?? key}.name`)],
      ];
    case 'bucket':
      return [[managed.follows ? 'DestinationBucket' : 'SourceBucket', ref(`aws_s3_bucket.${key}.id`)]];
    case 'files':
      return [
        ['DestinationFileSystemId', ref(`aws_efs_file_system.${partner?.key ?? ''}.id`)],
        ['FileSystemId', ref(`aws_efs_file_system.${key}.id`)],
      ];
    case 'keyspace':
      return [];
    case 'backup':
      return [['BackupVaultName', vaultName(scope, key)]];
    case 'queue':
      return [['QueueName', ref(`aws_sqs_queue.${key}.name`)]];
    case 'stream':
      return [['StreamName', ref(`aws_kinesis_stream.${key}.name`)]];
    case 'kafka':
      return [
        ['Cluster Name', ref(`aws_msk_cluster.${key}.cluster_name`)],
        ...(parts === null ? [] : ([['Broker ID', ref('each.key')]] as const)),
        ...(part === DEAD_LETTERS ? ([['Topic', ref(`aws_msk_topic.${key}__dead_letters.name`)]] as const) : []),
      ];
    case 'gateway':
      return [['ApiId', ref(`aws_apigatewayv2_api.${key}.id`)]];
    case 'cdn':
      return [
        ['DistributionId', ref(`aws_cloudfront_distribution.${key}.id`)],
        ['Region', 'Global'],
      ];
    case 'broker':
      return [['Broker', ref(`aws_mq_broker.${key}.broker_name`)]];
    case 'documents':
      return [['DBClusterIdentifier', ref(`aws_docdb_cluster.${key}.cluster_identifier`)]];
    case 'graph':
      return [['DBClusterIdentifier', ref(`aws_neptune_cluster.${key}.cluster_identifier`)]];
    default:
      return [['FunctionName', ref(`aws_lambda_function.${key}.function_name`)]];
  }
}
