# The keys and the alarm topics of a region, and the settings that all its modules share.

variable "prefix" {
  description = "Start of all resource names. It keeps environments in one account apart."
  type        = string
}

variable "qualifier" {
  description = "Follows the prefix in the names of the shared resources of a further region."
  type        = string
  default     = ""
}

variable "region" {
  description = "Code of the region."
  type        = string
}

variable "existing_key" {
  description = "An existing KMS key, and optionally another one for log groups. A later change replaces the stores."
  type = object({
    arn      = string
    logs_arn = optional(string)
  })
  default = null
}

variable "key_users" {
  description = "Services that may use the key for data: Alarms, Budgets, Topics and Cdn."
  type        = list(string)
  default     = ["Alarms"]
}

variable "severities" {
  description = "Severities that get a topic for their alarms: page, ticket and info."
  type        = set(string)
  default     = ["ticket"]
}

variable "budget_severity" {
  description = "Severity whose topic gets the notifications of a budget."
  type        = string
  default     = null
}

variable "alert_email" {
  description = "Email address for all alarms above info."
  type        = string
  default     = null

  validation {
    condition     = var.alert_email == null || can(regex("^[^\\s@]+@[^\\s@]+\\.[^\\s@]+$", var.alert_email))
    error_message = "Use an email address such as team@example.com."
  }
}

variable "log_retention_days" {
  description = "Retention of all logs."
  type        = number
  default     = 365
}

variable "deletion_protection" {
  description = "Protects load balancers, databases and log buckets from deletion."
  type        = bool
  default     = true
}

variable "apply_immediately" {
  description = "With false, changes of databases and caches wait for the maintenance window."
  type        = bool
  default     = true
}

variable "secrets_version" {
  description = "Version of the generated passwords. Raise it by one to rotate them."
  type        = number
  default     = 1

  validation {
    condition     = var.secrets_version >= 1
    error_message = "The first version is 1."
  }
}

variable "permissions_boundary" {
  description = "ARN of the permissions boundary of all IAM roles."
  type        = string
  default     = null
}

variable "tags" {
  description = "Further tags of the resources."
  type        = map(string)
  default     = {}
}

data "aws_caller_identity" "current" {}

locals {
  name         = trimsuffix("${var.prefix}-${var.qualifier}", "-")
  account_id   = data.aws_caller_identity.current.account_id
  data_key_arn = var.existing_key == null ? aws_kms_key.data[0].arn : var.existing_key.arn
  logs_key_arn = var.existing_key == null ? aws_kms_key.logs[0].arn : coalesce(var.existing_key.logs_arn, var.existing_key.arn)

  administration = {
    Sid       = "Administration"
    Effect    = "Allow"
    Principal = { AWS = "arn:aws:iam::${local.account_id}:root" }
    Action    = "kms:*"
    Resource  = "*"
  }

  services = {
    Alarms = {
      Principal = { Service = "cloudwatch.amazonaws.com" }
      Condition = { StringEquals = { "aws:SourceAccount" = local.account_id } }
    }
    Budgets = {
      Principal = { Service = "budgets.amazonaws.com" }
      Condition = {
        StringEquals = { "aws:SourceAccount" = local.account_id }
        ArnLike      = { "aws:SourceArn" = "arn:aws:budgets::${local.account_id}:*" }
      }
    }
    Topics = {
      Principal = { Service = "sns.amazonaws.com" }
      Condition = { ArnLike = { "aws:SourceArn" = "arn:aws:sns:${var.region}:${local.account_id}:*" } }
    }
    Cdn = {
      Principal = { Service = "cloudfront.amazonaws.com" }
      Condition = { ArnLike = { "aws:SourceArn" = "arn:aws:cloudfront::${local.account_id}:distribution/*" } }
    }
  }
}

resource "aws_kms_key" "data" {
  count = var.existing_key == null ? 1 : 0

  region                  = var.region
  description             = "Data at rest of ${var.prefix}"
  enable_key_rotation     = true
  deletion_window_in_days = 30
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = concat([local.administration], [
      for user in var.key_users : merge(local.services[user], {
        Sid      = user
        Effect   = "Allow"
        Action   = user == "Cdn" ? ["kms:Decrypt"] : ["kms:Decrypt", "kms:GenerateDataKey*"]
        Resource = ["*"]
      })
    ])
  })

  tags = merge(var.tags, { Name = "${local.name}-data" })
}

resource "aws_kms_alias" "data" {
  count = length(aws_kms_key.data)

  region        = var.region
  name          = "alias/${local.name}-data"
  target_key_id = aws_kms_key.data[0].key_id
}

resource "aws_kms_key" "logs" {
  count = var.existing_key == null ? 1 : 0

  region                  = var.region
  description             = "Log groups of ${var.prefix}"
  enable_key_rotation     = true
  deletion_window_in_days = 30
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [local.administration, {
      Sid       = "LogGroups"
      Effect    = "Allow"
      Principal = { Service = "logs.${var.region}.amazonaws.com" }
      Action    = ["kms:Encrypt*", "kms:Decrypt*", "kms:ReEncrypt*", "kms:GenerateDataKey*", "kms:Describe*"]
      Resource  = ["*"]
      Condition = {
        ArnLike = { "kms:EncryptionContext:aws:logs:arn" = "arn:aws:logs:${var.region}:${local.account_id}:log-group:*" }
      }
    }]
  })

  tags = merge(var.tags, { Name = "${local.name}-logs" })
}

resource "aws_kms_alias" "logs" {
  count = length(aws_kms_key.logs)

  region        = var.region
  name          = "alias/${local.name}-logs"
  target_key_id = aws_kms_key.logs[0].key_id
}

resource "aws_sns_topic" "alerts" {
  for_each = var.severities

  region            = var.region
  name              = "${local.name}-alerts-${each.key}"
  kms_master_key_id = local.data_key_arn

  tags = merge(var.tags, { Name = "${local.name}-alerts-${each.key}" })
}

resource "aws_sns_topic_policy" "alerts" {
  for_each = aws_sns_topic.alerts

  region = var.region
  arn    = each.value.arn
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = flatten([
      [for user in each.key == var.budget_severity ? ["Alarms", "Budgets"] : ["Alarms"] : merge(local.services[user], {
        Sid      = user
        Effect   = "Allow"
        Action   = "sns:Publish"
        Resource = each.value.arn
      })],
      {
        Sid       = "EncryptedTransportOnly"
        Effect    = "Deny"
        Principal = "*"
        Action    = "sns:Publish"
        Resource  = each.value.arn
        Condition = { Bool = { "aws:SecureTransport" = "false" } }
      },
    ])
  })
}

resource "aws_sns_topic_subscription" "alerts" {
  for_each = var.alert_email == null ? toset([]) : setsubtract(var.severities, ["info"])

  region    = var.region
  topic_arn = aws_sns_topic.alerts[each.key].arn
  protocol  = "email"
  endpoint  = var.alert_email
}

output "context" {
  description = "The input context of the other modules of the region."
  value = {
    prefix               = var.prefix
    qualifier            = var.qualifier
    region               = var.region
    account_id           = local.account_id
    data_key_arn         = local.data_key_arn
    logs_key_arn         = local.logs_key_arn
    alarm_topic_arns     = { for severity, topic in aws_sns_topic.alerts : severity => topic.arn }
    log_retention_days   = var.log_retention_days
    deletion_protection  = var.deletion_protection
    apply_immediately    = var.apply_immediately
    secrets_version      = var.secrets_version
    permissions_boundary = var.permissions_boundary
  }
}

output "data_key_arn" {
  description = "The key for data, for the modules of other regions."
  value       = local.data_key_arn
}
