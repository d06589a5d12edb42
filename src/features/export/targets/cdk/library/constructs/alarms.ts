import { type Duration, Stack } from 'aws-cdk-lib';
import * as cloudwatch from 'aws-cdk-lib/aws-cloudwatch';
import * as actions from 'aws-cdk-lib/aws-cloudwatch-actions';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as sns from 'aws-cdk-lib/aws-sns';
import * as subscriptions from 'aws-cdk-lib/aws-sns-subscriptions';
import { Construct } from 'constructs';

export interface AlertTopicProps {
  readonly key: kms.IKey;
  /** Address that receives the alarms. Its owner must confirm the subscription. Without it, nothing is mailed. */
  readonly email?: string;
}

/** SNS topic for the alarms of one severity. */
export class AlertTopic extends sns.Topic {
  constructor(scope: Construct, id: string, props: AlertTopicProps) {
    super(scope, id, { enforceSSL: true, masterKey: props.key });
    const alarms = new iam.ServicePrincipal('cloudwatch.amazonaws.com');
    this.addToResourcePolicy(
      new iam.PolicyStatement({
        sid: 'Alarms',
        principals: [alarms],
        actions: ['sns:Publish'],
        resources: [this.topicArn],
        conditions: { StringEquals: { 'aws:SourceAccount': this.stack.account } },
      }),
    );
    if (props.email) this.addSubscription(new subscriptions.EmailSubscription(props.email));
  }
}

/** Allows alarms to publish to topics that are encrypted with a key. */
export function allowAlarms(key: kms.IKey): void {
  key.addToResourcePolicy(
    new iam.PolicyStatement({
      sid: 'Alarms',
      principals: [new iam.ServicePrincipal('cloudwatch.amazonaws.com')],
      actions: ['kms:Decrypt', 'kms:GenerateDataKey*'],
      resources: ['*'],
      conditions: { StringEquals: { 'aws:SourceAccount': Stack.of(key).account } },
    }),
  );
}

export interface AlarmProps {
  readonly topic: sns.ITopic;
  readonly description: string;
  readonly namespace: string;
  readonly dimensions: Record<string, string>;
  /** A metric with its statistic. Exclusive with `share`, `sum` and `query`. */
  readonly metric?: { readonly name: string; readonly statistic: string };
  /** The sum of some metrics, divided by the sum of others. */
  readonly share?: { readonly part: string[]; readonly of: string[] };
  /** Gauges whose means are added. */
  readonly sum?: string[];
  /** A query of Metrics Insights that ends with a WHERE clause. The dimensions are added to it. */
  readonly query?: string;
  readonly comparison: cloudwatch.ComparisonOperator;
  readonly threshold: number;
  readonly period: Duration;
  readonly periods: number;
  readonly firesWithoutData?: boolean;
  readonly keepsStateWithoutData?: boolean;
}

/**
 * The sum of metrics, as a metric math expression. Metrics without data count as 0. Without any data the share is 0 / 0, which is no value and raises
 * no alarm.
 */
function total(id: string, metrics: string[]): string {
  return metrics.map((_, index) => 'FILL(' + id + String(index + 1) + ', 0)').join(' + ');
}

function metricOf(props: AlarmProps): cloudwatch.IMetric {
  const { namespace, dimensions: dimensionsMap, period, share, sum, query } = props;
  const metric = (metricName: string, statistic: string): cloudwatch.Metric =>
    new cloudwatch.Metric({ namespace, metricName, dimensionsMap, statistic, period });
  const numbered = (name: string, metrics: string[], statistic: string): Record<string, cloudwatch.Metric> =>
    Object.fromEntries(metrics.map((each, index) => [name + String(index + 1), metric(each, statistic)]));
  if (share) {
    return new cloudwatch.MathExpression({
      expression: '(' + total('part', share.part) + ') / (' + total('whole', share.of) + ')',
      label: 'Share of failures',
      usingMetrics: { ...numbered('part', share.part, 'Sum'), ...numbered('whole', share.of, 'Sum') },
      period,
    });
  }
  if (sum) {
    return new cloudwatch.MathExpression({
      expression: total('part', sum),
      label: 'Total',
      usingMetrics: numbered('part', sum, 'Average'),
      period,
    });
  }
  if (!query) return metric(props.metric?.name ?? '', props.metric?.statistic ?? '');
  const filters = Object.entries(dimensionsMap).map(([name, value]) => ' AND "' + name + '" = ' + "'" + value + "'");
  return new cloudwatch.MathExpression({ expression: query + filters.join(''), period });
}

function missingDataOf(props: AlarmProps): cloudwatch.TreatMissingData {
  if (props.firesWithoutData) return cloudwatch.TreatMissingData.BREACHING;
  return props.keepsStateWithoutData ? cloudwatch.TreatMissingData.IGNORE : cloudwatch.TreatMissingData.NOT_BREACHING;
}

/** An alarm that notifies a topic when it is raised and when it is resolved. */
export class Alarm extends cloudwatch.Alarm {
  constructor(scope: Construct, id: string, props: AlarmProps) {
    super(scope, id, {
      alarmDescription: props.description,
      metric: metricOf(props),
      comparisonOperator: props.comparison,
      threshold: props.threshold,
      evaluationPeriods: props.periods,
      treatMissingData: missingDataOf(props),
    });
    const action = new actions.SnsAction(props.topic);
    this.addAlarmAction(action);
    this.addOkAction(action);
  }
}

function isComplete(dimensions: Record<string, string | undefined>): dimensions is Record<string, string> {
  return Object.values(dimensions).every((value) => value !== undefined);
}

export interface AlarmsProps extends Omit<AlarmProps, 'dimensions'> {
  /** Dimensions by part. An alarm is left out when one of its dimensions is undefined. */
  readonly dimensions: Record<string, Record<string, string | undefined>>;
}

/** One alarm for each part of a resource, such as its shards, nodes or brokers. Parts that a small environment lacks have no alarm. */
export class Alarms extends Construct {
  constructor(scope: Construct, id: string, props: AlarmsProps) {
    super(scope, id);
    for (const [part, dimensions] of Object.entries(props.dimensions)) {
      if (isComplete(dimensions)) new Alarm(this, part, { ...props, dimensions });
    }
  }
}
