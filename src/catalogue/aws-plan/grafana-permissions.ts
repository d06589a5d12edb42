/**
 * Permissions of a Grafana workspace on a Prometheus workspace (docs.aws.amazon.com/grafana/latest/userguide/AMG-manage-permissions.html, the
 * policies for Prometheus and CloudWatch).
 */
export const METRIC_READS = [
  'aps:DescribeWorkspace',
  'aps:GetLabels',
  'aps:GetMetricMetadata',
  'aps:GetSeries',
  'aps:QueryMetrics',
] as const;

/**
 * Permissions on all of CloudWatch, which has no resource-level permissions for metrics and alarms; and the permission to list Prometheus workspaces.
 */
export const BOARD_READS = [
  'aps:ListWorkspaces',
  'cloudwatch:DescribeAlarmHistory',
  'cloudwatch:DescribeAlarms',
  'cloudwatch:DescribeAlarmsForMetric',
  'cloudwatch:GetMetricData',
  'cloudwatch:ListMetrics',
] as const;
