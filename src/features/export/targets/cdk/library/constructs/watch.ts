import { Duration, Tags } from 'aws-cdk-lib';
import * as cloudwatch from 'aws-cdk-lib/aws-cloudwatch';
import { Construct } from 'constructs';
import { Alarm, type AlarmProps, Alarms, type AlarmsProps } from './alarms';

export interface WatchProps extends Pick<AlarmProps, 'topic' | 'namespace'> {
  readonly dimensions?: AlarmProps['dimensions'];
  /** In place of `dimensions`: one alarm for each shard, node or broker. */
  readonly parts?: AlarmsProps['dimensions'];
  readonly tags: Record<string, string>;
}

const COMPARISONS = {
  '>': cloudwatch.ComparisonOperator.GREATER_THAN_THRESHOLD,
  '>=': cloudwatch.ComparisonOperator.GREATER_THAN_OR_EQUAL_TO_THRESHOLD,
  '<': cloudwatch.ComparisonOperator.LESS_THAN_THRESHOLD,
  '<=': cloudwatch.ComparisonOperator.LESS_THAN_OR_EQUAL_TO_THRESHOLD,
};

export interface Condition {
  /** A metric is written as `CPUUtilization:Average`. */
  readonly when: readonly [value: string | Pick<AlarmProps, 'share' | 'sum' | 'query'>, is: keyof typeof COMPARISONS, threshold: number];
  /** Consecutive periods in which it must hold. Default: 5. */
  readonly periods?: number;
  /** Length of a period. Default: 60. */
  readonly seconds?: number;
  readonly firesWithoutData?: boolean;
  readonly keepsStateWithoutData?: boolean;
}

/** The alarms of one resource. They are its siblings: another scope would change their logical IDs. */
export class Watch extends Construct {
  constructor(
    private readonly parent: Construct,
    id: string,
    private readonly props: WatchProps,
  ) {
    super(parent, id);
  }

  add(id: string, description: string, { when: [value, is, threshold], periods = 5, seconds = 60, ...withoutData }: Condition): void {
    const { topic, namespace, dimensions = {}, parts, tags } = this.props;
    const reading = typeof value === 'string' ? { metric: metricOf(value) } : value;
    const condition = { comparison: COMPARISONS[is], threshold, period: Duration.seconds(seconds), periods, ...withoutData };
    const settings = { topic, description, namespace, ...reading, ...condition };
    const alarm = parts
      ? new Alarms(this.parent, id + 'Alarm', { ...settings, dimensions: parts })
      : new Alarm(this.parent, id + 'Alarm', { ...settings, dimensions });
    for (const [key, text] of Object.entries(tags)) Tags.of(alarm).add(key, text);
  }
}

function metricOf(text: string): AlarmProps['metric'] {
  const colon = text.indexOf(':');
  return { name: text.slice(0, colon), statistic: text.slice(colon + 1) };
}
