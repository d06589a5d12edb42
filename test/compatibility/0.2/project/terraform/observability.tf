# Alarms to handle during working hours.
resource "aws_sns_topic" "alerts_ticket" {
  name              = "${local.name}-alerts-ticket"
  kms_master_key_id = aws_kms_key.data.arn

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-alerts-ticket"
  })
}

resource "aws_sns_topic_policy" "alerts_ticket" {
  arn = aws_sns_topic.alerts_ticket.arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid    = "Alarms"
        Effect = "Allow"
        Principal = {
          Service = "cloudwatch.amazonaws.com"
        }
        Action   = "sns:Publish"
        Resource = aws_sns_topic.alerts_ticket.arn
        Condition = {
          StringEquals = {
            "aws:SourceAccount" = data.aws_caller_identity.current.account_id
          }
        }
      },
      {
        Sid       = "EncryptedTransportOnly"
        Effect    = "Deny"
        Principal = "*"
        Action    = "sns:Publish"
        Resource  = aws_sns_topic.alerts_ticket.arn
        Condition = {
          Bool = {
            "aws:SecureTransport" = "false"
          }
        }
      },
    ]
  })
}

resource "aws_sns_topic_subscription" "alerts_ticket" {
  count = var.alert_email == null ? 0 : 1

  topic_arn = aws_sns_topic.alerts_ticket.arn
  protocol  = "email"
  endpoint  = var.alert_email
}

# Alarm: entry (load_balancer), site.arch:7
resource "aws_cloudwatch_metric_alarm" "read_p99" {
  alarm_name          = "${local.name}-read-p99"
  alarm_description   = "expected: p99(read) < 100ms"
  comparison_operator = "GreaterThanOrEqualToThreshold"
  threshold           = 0.1
  evaluation_periods  = 5
  namespace           = "AWS/ApplicationELB"
  metric_name         = "TargetResponseTime"
  extended_statistic  = "p99"
  period              = 60
  dimensions = {
    LoadBalancer = aws_lb.entry.arn_suffix
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.entry
}

# Alarm: api (app_server), site.arch:16
resource "aws_cloudwatch_metric_alarm" "api_utilisation" {
  alarm_name          = "${local.name}-api-utilisation"
  alarm_description   = "expected: utilisation(api) < 70%"
  comparison_operator = "GreaterThanOrEqualToThreshold"
  threshold           = 70
  evaluation_periods  = 5
  namespace           = "AWS/ECS"
  metric_name         = "CPUUtilization"
  statistic           = "Average"
  period              = 60
  dimensions = {
    ClusterName = aws_ecs_cluster.main.name
    ServiceName = "api"
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.api
}

# Alarm: entry (load_balancer), site.arch:7
resource "aws_cloudwatch_metric_alarm" "entry_api_unhealthy" {
  alarm_name          = "${local.name}-entry-api-unhealthy"
  alarm_description   = "entry has targets that fail their health checks"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  evaluation_periods  = 5
  namespace           = "AWS/ApplicationELB"
  metric_name         = "UnHealthyHostCount"
  statistic           = "Maximum"
  period              = 60
  dimensions = {
    LoadBalancer = aws_lb.entry.arn_suffix
    TargetGroup  = aws_lb_target_group.entry_api.arn_suffix
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.entry
}

# Alarm: entry (load_balancer), site.arch:7
resource "aws_cloudwatch_metric_alarm" "entry_refusals" {
  alarm_name          = "${local.name}-entry-refusals"
  alarm_description   = "entry returns 5xx errors without a response from its targets"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 10
  evaluation_periods  = 5
  namespace           = "AWS/ApplicationELB"
  metric_name         = "HTTPCode_ELB_5XX_Count"
  statistic           = "Sum"
  period              = 60
  dimensions = {
    LoadBalancer = aws_lb.entry.arn_suffix
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.entry
}

# Alarm: entry (load_balancer), site.arch:7
resource "aws_cloudwatch_metric_alarm" "entry_failures" {
  alarm_name          = "${local.name}-entry-failures"
  alarm_description   = "entry gets 5xx errors from its targets for more than 5% of requests"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0.05
  evaluation_periods  = 5
  treat_missing_data  = "notBreaching"
  alarm_actions       = [aws_sns_topic.alerts_ticket.arn]
  ok_actions          = [aws_sns_topic.alerts_ticket.arn]

  metric_query {
    id          = "share"
    expression  = "(FILL(part1, 0)) / (FILL(whole1, 0))"
    label       = "Share of failures"
    return_data = true
  }

  metric_query {
    id = "part1"

    metric {
      namespace   = "AWS/ApplicationELB"
      metric_name = "HTTPCode_Target_5XX_Count"
      stat        = "Sum"
      period      = 60
      dimensions = {
        LoadBalancer = aws_lb.entry.arn_suffix
      }
    }
  }

  metric_query {
    id = "whole1"

    metric {
      namespace   = "AWS/ApplicationELB"
      metric_name = "RequestCount"
      stat        = "Sum"
      period      = 60
      dimensions = {
        LoadBalancer = aws_lb.entry.arn_suffix
      }
    }
  }

  tags = local.tags.entry
}

# Alarm: api (app_server), site.arch:16
resource "aws_cloudwatch_metric_alarm" "api_memory" {
  alarm_name          = "${local.name}-api-memory"
  alarm_description   = "api uses more than 90% of its memory"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 90
  evaluation_periods  = 15
  namespace           = "AWS/ECS"
  metric_name         = "MemoryUtilization"
  statistic           = "Average"
  period              = 60
  dimensions = {
    ClusterName = aws_ecs_cluster.main.name
    ServiceName = "api"
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.api
}

# Alarm: pages (cache), site.arch:20
resource "aws_cloudwatch_metric_alarm" "pages_cpu" {
  for_each = toset(["001", "002"])

  alarm_name          = "${local.name}-pages-cpu-${each.key}"
  alarm_description   = "pages uses more than 90% of its CPU"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 90
  evaluation_periods  = 15
  namespace           = "AWS/ElastiCache"
  metric_name         = "EngineCPUUtilization"
  statistic           = "Average"
  period              = 60
  dimensions = {
    CacheClusterId = "${aws_elasticache_replication_group.pages.id}-${each.key}"
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.pages
}

# Alarm: store (sql_database), site.arch:22
resource "aws_cloudwatch_metric_alarm" "store_cpu" {
  alarm_name          = "${local.name}-store-cpu"
  alarm_description   = "store uses more than 90% of its CPU"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 90
  evaluation_periods  = 15
  namespace           = "AWS/RDS"
  metric_name         = "CPUUtilization"
  statistic           = "Average"
  period              = 60
  dimensions = {
    DBInstanceIdentifier = aws_db_instance.store_primary.identifier
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.store
}

# Alarm: store (sql_database), site.arch:22
resource "aws_cloudwatch_metric_alarm" "store_storage" {
  alarm_name          = "${local.name}-store-storage"
  alarm_description   = "store has less than 10% of its storage left"
  comparison_operator = "LessThanThreshold"
  threshold           = 10737400000
  evaluation_periods  = 15
  namespace           = "AWS/RDS"
  metric_name         = "FreeStorageSpace"
  statistic           = "Minimum"
  period              = 60
  dimensions = {
    DBInstanceIdentifier = aws_db_instance.store_primary.identifier
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.store
}

# Alarm: store (sql_database), site.arch:22
resource "aws_cloudwatch_metric_alarm" "store_memory" {
  alarm_name          = "${local.name}-store-memory"
  alarm_description   = "store has less than 5% of its memory left"
  comparison_operator = "LessThanThreshold"
  threshold           = var.small ? 214749000 : 429497000
  evaluation_periods  = 15
  namespace           = "AWS/RDS"
  metric_name         = "FreeableMemory"
  statistic           = "Minimum"
  period              = 60
  dimensions = {
    DBInstanceIdentifier = aws_db_instance.store_primary.identifier
  }
  treat_missing_data = "notBreaching"
  alarm_actions      = [aws_sns_topic.alerts_ticket.arn]
  ok_actions         = [aws_sns_topic.alerts_ticket.arn]

  tags = local.tags.store
}
