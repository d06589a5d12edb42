variable "release_parameter" {
  description = "SSM parameter in which a pipeline stores the released image. With null, image runs."
  type        = string
  default     = null
}

variable "command" {
  description = "Command or handler. Null is that of the image."
  type        = list(string)
  default     = null
}

variable "cpu_architecture" {
  description = "Architecture of the image: X86_64 or ARM64."
  type        = string
  default     = "X86_64"
}

variable "zones" {
  description = "Zones in which it runs. Null is all zones of the network."
  type        = list(string)
  default     = null
}

variable "environment" {
  description = "Environment variables."
  type        = map(string)
  default     = {}
}

variable "own_secrets" {
  description = "ARNs of your own secrets in Secrets Manager, by the name of their variable."
  type        = map(string)
  default     = {}
}

variable "permissions" {
  description = "IAM permissions for the calls of the design."
  type = list(object({
    actions   = list(string)
    resources = list(string)
    condition = optional(map(map(list(string))))
  }))
  default = []
}

variable "database_logins" {
  description = "Resource IDs of the databases in which it may log in with an IAM token, as the user with its name."
  type        = list(string)
  default     = []
}

variable "security_group_ids" {
  description = "Further security groups."
  type        = list(string)
  default     = []
}

variable "after" {
  description = "Resources or outputs that must exist before it starts."
  type        = any
  default     = []
}

locals {
  released = one(data.aws_ssm_parameter.release[*].insecure_value)

  statements = concat(
    [for permission in var.permissions : merge(
      { Effect = "Allow", Action = permission.actions, Resource = permission.resources },
      { for condition in permission.condition[*] : "Condition" => condition },
    )],
    [for ids in [var.database_logins] : {
      Effect   = "Allow"
      Action   = ["rds-db:connect"]
      Resource = [for id in ids : "arn:aws:rds-db:${var.context.region}:${var.context.account_id}:dbuser:${id}/${var.name}"]
    } if length(ids) > 0],
  )
}

data "aws_ssm_parameter" "release" {
  count = var.release_parameter == null ? 0 : 1

  region = var.context.region
  name   = var.release_parameter
}

resource "aws_cloudwatch_log_group" "this" {
  region            = var.context.region
  name              = "/${var.context.prefix}/${local.slug}"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

output "log_group" {
  description = "Name and ARN of its log group."
  value = {
    name = aws_cloudwatch_log_group.this.name
    arn  = aws_cloudwatch_log_group.this.arn
  }
}
