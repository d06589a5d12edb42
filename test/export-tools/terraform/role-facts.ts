import { sorted, byCondition, type Facts, withoutClusterName } from '../facts.js';
import type { All, ComponentOf, Loose } from './facts.js';

/** The permissions of component roles. Roles for starting tasks, replication and monitoring are left out. */
export function permissions(all: All, componentOf: ComponentOf): Facts['permissions'] {
  const roles = all('aws_iam_role').filter((role) => /(?:task|function|jobs)$/.test(role.name as string));
  return Object.fromEntries(
    roles.map((role) => [
      componentOf(role),
      [
        ...new Set(
          all('aws_iam_role_policy')
            .filter((policy) => policy.role === role.id)
            .flatMap((policy) => (JSON.parse(policy.policy as string) as { Statement: Loose[] }).Statement)
            .flatMap(({ Action }) => [Action].flat() as string[]),
        ),
      ].sort(),
    ]),
  );
}

/** Alarms by their description. */
export function alarms(all: All): Facts['alarms'] {
  const read = (metric: Loose, name: unknown, statistic: unknown): unknown[] => [
    metric.namespace,
    name,
    statistic,
    metric.period,
    Object.keys(metric.dimensions as object),
  ];
  return byCondition(
    all('aws_cloudwatch_metric_alarm').map((alarm) => {
      const queries = alarm.metric_query as Loose[];
      return [
        alarm.alarm_description as string,
        {
          reads: sorted(
            queries.length === 0
              ? [read(alarm, alarm.metric_name, alarm.extended_statistic || alarm.statistic)]
              : queries.map((query) => {
                  const [metric] = query.metric as Loose[];
                  return metric
                    ? read(metric, metric.metric_name, metric.stat)
                    : [withoutClusterName(query.expression), query.period || null];
                }),
          ),
          raised: [alarm.comparison_operator, alarm.threshold, alarm.evaluation_periods, alarm.treat_missing_data],
          tells: [alarm.alarm_actions.length, alarm.ok_actions.length],
          mails: all('aws_sns_topic_subscription')
            .filter(({ topic_arn }) => (alarm.alarm_actions as string[]).includes(topic_arn as string))
            .map(({ protocol, endpoint }) => [protocol, endpoint]),
        },
      ] as const;
    }),
  );
}
