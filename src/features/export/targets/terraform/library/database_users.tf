# A user with a generated password for each program that calls a SQL database. A stack runs the task that creates them.
# include: component context networked title names

variable "users" {
  description = "Names of the users. One that leaves the list can no longer log in."
  type        = list(string)
}

variable "template" {
  description = "The text of database-users.yaml."
  type        = string
}

variable "image" {
  description = "Image with the client of the engine."
  type        = string
  default     = "public.ecr.aws/docker/library/postgres:18-alpine"
}

variable "client" {
  description = "Command of that client: psql, mysql or mariadb."
  type        = string
  default     = "psql"
}

variable "hosts" {
  description = "The primary of each shard, separated by commas."
  type        = string
}

variable "master_secrets" {
  description = "ARNs of the secrets of their master users, in the same order and form."
  type        = string
}

variable "port" {
  description = "Port of the database."
  type        = number
  default     = 5432
}

variable "database_name" {
  description = "Database in which the users get their rights."
  type        = string
}

variable "security_group_id" {
  description = "Security group of the database, which admits the task."
  type        = string
}

variable "secret_copies" {
  description = "KMS keys of the other regions that read the passwords, by region."
  type        = map(string)
  default     = {}
}

variable "after" {
  description = "Resources or outputs that must exist before the task starts."
  type        = any
  default     = []
}

ephemeral "aws_secretsmanager_random_password" "user" {
  for_each = toset(var.users)

  region              = var.context.region
  password_length     = 32
  exclude_punctuation = true
}

resource "aws_secretsmanager_secret" "user" {
  for_each = toset(var.users)

  region                  = var.context.region
  name_prefix             = "${local.name}--${replace(each.key, "_", "-")}-"
  description             = "User ${each.key} of ${local.title}"
  kms_key_id              = var.context.data_key_arn
  recovery_window_in_days = 30

  dynamic "replica" {
    for_each = var.secret_copies

    content {
      region     = replica.key
      kms_key_id = replica.value
    }
  }

  tags = local.tags
}

resource "aws_secretsmanager_secret_version" "user" {
  for_each = toset(var.users)

  region                   = var.context.region
  secret_id                = aws_secretsmanager_secret.user[each.key].id
  secret_string_wo_version = var.context.secrets_version
  secret_string_wo = jsonencode({
    username = each.key
    password = ephemeral.aws_secretsmanager_random_password.user[each.key].random_password
  })
}

resource "aws_cloudformation_stack" "this" {
  region        = var.context.region
  name          = lookup(var.names, "stack", "${local.name}-users")
  template_body = var.template
  capabilities  = ["CAPABILITY_IAM"]

  parameters = {
    Image               = var.image
    Client              = var.client
    Hosts               = var.hosts
    Port                = var.port
    Database            = var.database_name
    MasterSecrets       = var.master_secrets
    UserNames           = join(",", var.users)
    UserSecrets         = join(",", [for name in var.users : aws_secretsmanager_secret.user[name].arn])
    SecretsVersion      = var.context.secrets_version
    Vpc                 = var.network.vpc_id
    Subnets             = join(",", [for subnet in var.network.private_subnets : subnet.id])
    DatabaseGroup       = var.security_group_id
    DataKey             = var.context.data_key_arn
    LogsKey             = var.context.logs_key_arn
    LogRetentionDays    = var.context.log_retention_days
    PermissionsBoundary = var.context.permissions_boundary == null ? "" : var.context.permissions_boundary
  }

  tags = local.tags

  depends_on = [var.after, aws_secretsmanager_secret_version.user]
}

output "secret_arns" {
  description = "Secret of each user by its name, with the JSON fields username and password."
  value       = { for name, secret in aws_secretsmanager_secret.user : name => secret.arn }

  depends_on = [aws_secretsmanager_secret_version.user]
}

output "stack_id" {
  description = "Known when the users exist, for the input after of the programs."
  value       = aws_cloudformation_stack.this.id
}
