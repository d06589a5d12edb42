# The CloudWatch alarms of a component.
# include: context alarmed

variable "name" {
  description = "Name of the component."
  type        = string
}

variable "namespace" {
  description = "Namespace of its metrics."
  type        = string
}

variable "defaults" {
  description = "The default alarms of its role, with the fields of alarms."
  type        = any
}

variable "subjects" {
  description = "Dimensions by the field of, and then by part. Each part, such as a shard, gets its own alarm. A single part has an empty name."
  type        = map(map(map(string)))
}

locals {
  base = {
    enabled        = true
    severity       = "ticket"
    of             = "this"
    namespace      = var.namespace
    metric         = null
    statistic      = null
    sum_of         = []
    divided_by     = []
    fires_if       = ">"
    periods        = 5
    period_seconds = 60
    missing_data   = "notBreaching"
    tags           = var.tags
  }

  alarms = {
    for key in setunion(keys(var.defaults), keys(var.alarms)) : key => merge(
      local.base,
      { name = contains(keys(var.defaults), key) ? "${var.name}_${key}" : key },
      try(var.defaults[key], {}),
      { for field, value in try(var.alarms[key], {}) : field => value if value != null },
    )
  }

  instances = merge([
    for key, alarm in local.alarms : {
      for part, dimensions in var.subjects[alarm.of] : trimsuffix("${key}-${part}", "-") => merge(alarm, {
        name          = trimsuffix("${replace(alarm.name, "_", "-")}-${part}", "-")
        dimensions    = dimensions
        is_percentile = can(regex("^p\\d", alarm.statistic))
        is_share      = length(alarm.divided_by) > 0

        # A period without events has no data point, and counts as 0.
        sum   = join(" + ", [for index, name in alarm.sum_of : "FILL(part${index + 1}, 0)"])
        whole = join(" + ", [for index, name in alarm.divided_by : "FILL(whole${index + 1}, 0)"])
      })
    } if alarm.enabled
  ]...)

  operators = {
    ">"  = "GreaterThanThreshold"
    ">=" = "GreaterThanOrEqualToThreshold"
    "<"  = "LessThanThreshold"
    "<=" = "LessThanOrEqualToThreshold"
  }
}

resource "aws_cloudwatch_metric_alarm" "this" {
  for_each = local.instances

  region              = var.context.region
  alarm_name          = "${var.context.prefix}-${each.value.name}"
  alarm_description   = each.value.description
  comparison_operator = local.operators[each.value.fires_if]
  threshold           = each.value.threshold
  evaluation_periods  = each.value.periods
  treat_missing_data  = each.value.missing_data
  alarm_actions       = [var.context.alarm_topic_arns[each.value.severity]]
  ok_actions          = [var.context.alarm_topic_arns[each.value.severity]]

  metric_name        = each.value.metric
  namespace          = each.value.metric == null ? null : each.value.namespace
  period             = each.value.metric == null ? null : each.value.period_seconds
  dimensions         = each.value.metric == null ? null : each.value.dimensions
  statistic          = each.value.is_percentile ? null : each.value.statistic
  extended_statistic = each.value.is_percentile ? each.value.statistic : null

  dynamic "metric_query" {
    for_each = each.value.metric == null ? [1] : []

    content {
      id          = each.value.is_share ? "share" : "total"
      expression  = each.value.is_share ? "(${each.value.sum}) / (${each.value.whole})" : each.value.sum
      label       = each.value.is_share ? "Share of failures" : "Total"
      return_data = true
    }
  }

  dynamic "metric_query" {
    for_each = merge(
      { for index, name in each.value.sum_of : "part${index + 1}" => name },
      { for index, name in each.value.divided_by : "whole${index + 1}" => name },
    )

    content {
      id = metric_query.key

      metric {
        namespace   = each.value.namespace
        metric_name = metric_query.value
        stat        = each.value.is_share ? "Sum" : "Average"
        period      = each.value.period_seconds
        dimensions  = each.value.dimensions
      }
    }
  }

  tags = each.value.tags
}
