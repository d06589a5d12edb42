// The alarms that no module has: queries, those of copies and backups, and those of CloudFront with their topics.
import { edgeAlarms } from '../../../../../catalogue/aws-resources/edge-alarms.js';
import { EDGE_REGION } from '../../../../../catalogue/aws-resources/managed-services.js';
import {
  BUDGET_SEVERITY,
  severitiesOf,
  type AlarmPlan,
  type RegionPlan,
  type Severity,
} from '../../../../../catalogue/aws-resources/plan.js';
import { isMailed } from '../../../readme/last-steps.js';
import { inputsOf } from '../library.js';
import { keyOfCall, VAULT_LENGTH } from '../references/managed.js';
import type { Place, Root } from '../root/root.js';
import { binary, call, choice, nested, object, ref, template, type Body, type Expression, type Item } from '../syntax/hcl.js';
import { encryptedOnly, policy } from '../syntax/policy.js';
import { thresholdOf } from '../variables/small.js';
import { addBudget, budgetIn } from './budget.js';
import { addAlarmKey, isFromAccount } from './edge-keys.js';

const FILE = 'observability.tf';

/** Descriptions of the topics, by severity. */
const TOPIC_DESCRIPTIONS: Readonly<Record<Severity, string>> = {
  page: 'Alarms that page the on-call engineer.',
  ticket: 'Alarms to handle during working hours.',
  info: 'Alarms for information only.',
};

type Dimensions = (readonly [string, Expression | string])[];

function listRegionalAlarms(region: RegionPlan): AlarmPlan[] {
  const atEdge = edgeAlarms(region);
  return region.alarms.filter((alarm) => !atEdge.includes(alarm));
}

/** The severities with a topic in the module `shared` of a region. */
export function listSeverities(root: Root, region: RegionPlan): Severity[] {
  return severitiesOf({ ...region, alarms: listRegionalAlarms(region) }, budgetIn(root, region));
}

export function addAlarms(root: Root, region: RegionPlan): void {
  const topicOf = (severity: Severity): Expression => root.regional(region, 'shared', `context.alarm_topic_arns.${severity}`);
  for (const severity of listSeverities(root, region))
    addTopicOutput(root, root.label(region, `alerts_${severity}`), severity, topicOf(severity));
  const budget = budgetIn(root, region);
  if (budget) addBudget(root, region, budget, topicOf(BUDGET_SEVERITY));
  const watchers = new Map(
    root.calls.filter((each) => each.region === region && inputsOf(each.role).has('alarms')).map((each) => [each.id, each]),
  );
  for (const alarm of listRegionalAlarms(region)) {
    const watcher = alarm.reading.is === 'query' ? undefined : watchers.get(alarm.watches);
    if (watcher) root.list(alarm.origin, watcher.address);
    else addAlarm(root, region, alarm, topicOf(alarm.severity));
  }
  addEdgeAlarms(root, region);
}

function addTopicOutput(root: Root, label: string, severity: Severity, topic: Expression): void {
  root.output(`${label}_topic`, `${TOPIC_DESCRIPTIONS[severity]} Subscribe their recipients to this topic.`, topic);
}

function addEdgeAlarms(root: Root, region: RegionPlan): void {
  const alarms = edgeAlarms(region);
  if (alarms.length === 0) return;
  const labelOf = (severity: Severity): string => root.label(region, `edge_alerts_${severity}`);
  root.remark(FILE, `CloudFront has its metrics in ${EDGE_REGION}, so its alarms and their topics are there.`);
  const key = addAlarmKey(root, region, root.label(region, 'edge_alerts'));
  for (const severity of severitiesOf({ ...region, alarms }, null)) addEdgeTopic(root, region, labelOf(severity), severity, key);
  for (const alarm of alarms) addAlarm(root, region, alarm, root.ref(`aws_sns_topic.${labelOf(alarm.severity)}`, 'arn'), EDGE_REGION);
}

function addEdgeTopic(root: Root, region: RegionPlan, label: string, severity: Severity, key: Expression): void {
  const place: Place = { file: FILE, region, origin: region.origin };
  const atEdge = ['region', EDGE_REGION] as const;
  const topic = root.ref(`aws_sns_topic.${label}`, 'arn');
  const alarms = object([
    ['Sid', 'Alarms'],
    ['Effect', 'Allow'],
    ['Principal', object([['Service', 'cloudwatch.amazonaws.com']])],
    ['Action', 'sns:Publish'],
    ['Resource', topic],
    ['Condition', isFromAccount(root)],
  ]);
  root.remark(FILE, TOPIC_DESCRIPTIONS[severity]);
  root.resource(place, 'aws_sns_topic', label, [
    atEdge,
    ['name', root.named(label)],
    ['kms_master_key_id', key],
    ['tags', root.regionTags(region, root.named(label))],
  ]);
  root.resource(place, 'aws_sns_topic_policy', label, [
    atEdge,
    ['arn', topic],
    ['policy', policy([alarms, encryptedOnly('sns:Publish', topic)])],
  ]);
  if (isMailed(severity))
    root.resource(place, 'aws_sns_topic_subscription', label, [
      ['count', choice(binary(ref('var.alert_email'), '==', null), 0, 1)],
      null,
      atEdge,
      ['topic_arn', topic],
      ['protocol', 'email'],
      ['endpoint', ref('var.alert_email')],
    ]);
  addTopicOutput(root, label, severity, topic);
}

/** `code` is that of its region, if that is not the region of the provider. */
function addAlarm(root: Root, region: RegionPlan, alarm: AlarmPlan, topic: Expression, code?: string): void {
  const { origin, key, reading, parts, periodSeconds } = alarm;
  const dimensions = dimensionsOf(root, region, alarm);
  const metric: Body =
    reading.is === 'metric'
      ? [
          ['namespace', reading.namespace],
          ['metric_name', reading.name],
          [/^p\d/.test(reading.statistic) ? 'extended_statistic' : 'statistic', reading.statistic],
          ['period', periodSeconds],
          ['dimensions', object(dimensions)],
        ]
      : [];
  root.heading(FILE, origin, 'Alarm');
  root.resource({ file: FILE, region, origin }, 'aws_cloudwatch_metric_alarm', key, [
    ...(parts === null ? [] : [['for_each', call('toset', parts)] as const, null]),
    ['region', code],
    ['alarm_name', parts === null ? root.named(key) : template(root.named(key), '-', ref('each.key'))],
    ['alarm_description', alarm.description],
    ['comparison_operator', alarm.comparison],
    ['threshold', thresholdOf(region, alarm)],
    ['evaluation_periods', alarm.periods],
    ...metric,
    ['treat_missing_data', alarm.withoutData ?? 'notBreaching'],
    ['alarm_actions', [topic]],
    ['ok_actions', [topic]],
    null,
    ['tags', root.tags(origin)],
    ...mathQueries(alarm, dimensions),
    reading.is === 'query' && insightsQuery(reading.query, dimensions, periodSeconds),
  ]);
}

/** The expression of a share or a sum, and its metrics. */
function mathQueries({ reading, periodSeconds }: AlarmPlan, filters: Dimensions): Item[] {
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

function insightsQuery(query: string, filters: Dimensions, period: number): Item {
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

/** The CloudWatch dimensions that select the metrics of a component. */
function dimensionsOf(root: Root, region: RegionPlan, { watches: key, parts, partner }: AlarmPlan): Dimensions {
  const watched = region.managed.find(({ origin }) => origin.key === key);
  switch (watched?.is) {
    case 'table':
      return [
        ['ReceivingRegion', partner?.code ?? ''],
        ['TableName', root.module(keyOfCall(watched), 'name')],
      ];
    case 'bucket':
      return [[watched.follows ? 'DestinationBucket' : 'SourceBucket', root.module(key, 'name')]];
    case 'files':
      return [
        ['DestinationFileSystemId', root.module(partner?.key ?? '', 'id')],
        ['FileSystemId', root.module(key, 'id')],
      ];
    case 'keyspace':
      return [];
    case 'backup':
      return [['BackupVaultName', root.named(key, VAULT_LENGTH)]];
    case 'kafka':
      return [['Cluster Name', root.module(key, 'name')], ...(parts === null ? [] : [['Broker ID', ref('each.key')] as const])];
    case 'cdn':
      return [
        ['DistributionId', root.module(key, 'id')],
        ['Region', 'Global'],
      ];
    default:
      throw new Error(`the root has no dimensions for an alarm of ${key}`);
  }
}
