# A schedule of EventBridge Scheduler, with the role that starts its target.
# include: component context names

variable "description" {
  description = "Description in the console."
  type        = string
}

variable "expression" {
  description = "A rate or cron expression, in UTC."
  type        = string
}

variable "window_minutes" {
  description = "Time within which a start may be delayed."
  type        = number
  default     = null
}

variable "retries" {
  description = "Further attempts to reach the target."
  type        = number
}

variable "retry_seconds" {
  description = "Time after which these attempts end."
  type        = number
}

variable "target" {
  description = "task, function, queue or topic."
  type        = string
}

variable "target_arn" {
  description = "ARN of the function, queue or topic, or of the cluster of a task."
  type        = string
}

variable "ordered" {
  description = "True for a FIFO queue or topic. The message group is the name."
  type        = bool
  default     = false
}

variable "task" {
  description = "The ECS task to run. Without a capacity provider, it runs on Fargate."
  type = object({
    definition_arn     = string
    role_arns          = list(string)
    subnet_ids         = list(string)
    security_group_ids = list(string)
    count              = optional(number, 1)
    capacity_provider  = optional(string)
  })
  default = null
}

variable "overrides" {
  description = "Overrides of the task as JSON, with the variables of a run."
  type        = string
  default     = null
}

locals {
  actions = { function = "lambda:InvokeFunction", queue = "sqs:SendMessage", topic = "sns:Publish" }

  # The role reads the encrypted schedule. It encrypts only messages.
  key_actions = concat(["kms:Decrypt"], contains(["queue", "topic"], var.target) ? ["kms:GenerateDataKey"] : [])

  # Only the universal target can name the message group of a topic. jsonencode would escape the angle brackets, which Scheduler replaces.
  is_universal = var.target == "topic" && var.ordered
  message      = "{\"TopicArn\":\"${var.target_arn}\",\"MessageGroupId\":\"${var.name}\",\"Message\":\"<aws.scheduler.scheduled-time>\"}"
}

resource "aws_iam_role" "schedule" {
  name                 = lookup(var.names, "role", "${local.name}-schedule")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "scheduler.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy" "schedule" {
  name = "start"
  role = aws_iam_role.schedule.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = flatten([
      [for target, action in local.actions : { Effect = "Allow", Action = [action], Resource = [var.target_arn] } if target == var.target],
      [for task in var.task[*] : [
        {
          Effect    = "Allow"
          Action    = ["ecs:RunTask"]
          Resource  = [task.definition_arn]
          Condition = { ArnEquals = { "ecs:cluster" = var.target_arn } }
        },
        {
          Effect    = "Allow"
          Action    = ["ecs:TagResource"]
          Resource  = ["${replace(var.target_arn, ":cluster/", ":task/")}/*"]
          Condition = { StringEquals = { "ecs:CreateAction" = "RunTask" } }
        },
        {
          Effect    = "Allow"
          Action    = ["iam:PassRole"]
          Resource  = task.role_arns
          Condition = { StringEquals = { "iam:PassedToService" = "ecs-tasks.amazonaws.com" } }
        },
      ]],
      { Effect = "Allow", Action = local.key_actions, Resource = [var.context.data_key_arn] },
    ])
  })
}

resource "aws_scheduler_schedule" "this" {
  region                       = var.context.region
  name                         = lookup(var.names, "schedule", local.name)
  description                  = var.description
  schedule_expression          = var.expression
  schedule_expression_timezone = "UTC"
  kms_key_arn                  = var.context.data_key_arn

  flexible_time_window {
    mode                      = var.window_minutes == null ? "OFF" : "FLEXIBLE"
    maximum_window_in_minutes = var.window_minutes
  }

  target {
    arn      = local.is_universal ? "arn:aws:scheduler:::aws-sdk:sns:publish" : var.target_arn
    input    = local.is_universal ? local.message : var.overrides
    role_arn = aws_iam_role.schedule.arn

    retry_policy {
      maximum_event_age_in_seconds = var.retry_seconds
      maximum_retry_attempts       = var.retries
    }

    dynamic "sqs_parameters" {
      for_each = var.target == "queue" && var.ordered ? [1] : []

      content {
        message_group_id = var.name
      }
    }

    dynamic "ecs_parameters" {
      for_each = var.task[*]

      content {
        task_definition_arn = var.task.definition_arn
        task_count          = var.task.count
        launch_type         = var.task.capacity_provider == null ? "FARGATE" : null
        propagate_tags      = "TASK_DEFINITION"

        dynamic "capacity_provider_strategy" {
          for_each = var.task.capacity_provider[*]

          content {
            capacity_provider = capacity_provider_strategy.value
            weight            = 1
          }
        }

        network_configuration {
          subnets          = var.task.subnet_ids
          security_groups  = var.task.security_group_ids
          assign_public_ip = false
        }
      }
    }
  }
}
