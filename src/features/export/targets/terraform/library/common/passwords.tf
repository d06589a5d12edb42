variable "username" {
  description = "Master user."
  type        = string
  default     = "app"
}

variable "secret_copies" {
  description = "KMS keys of the other regions that read the passwords, by region."
  type        = map(string)
  default     = {}
}

# A password is in neither the state nor a plan. It is read back from its secret, so an interrupted apply continues with it.
ephemeral "aws_secretsmanager_random_password" "master" {
  for_each = local.passwords

  region              = var.context.region
  password_length     = 32
  exclude_punctuation = true
}

resource "aws_secretsmanager_secret" "master" {
  for_each = local.passwords

  region                  = var.context.region
  name_prefix             = "${local.name}-"
  description             = "Master user of ${local.title}"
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

resource "aws_secretsmanager_secret_version" "master" {
  for_each = local.passwords

  region                   = var.context.region
  secret_id                = aws_secretsmanager_secret.master[each.key].id
  secret_string_wo_version = var.context.secrets_version
  secret_string_wo = jsonencode({
    username = var.username
    password = ephemeral.aws_secretsmanager_random_password.master[each.key].random_password
  })
}

ephemeral "aws_secretsmanager_secret_version" "master" {
  for_each = local.passwords

  region    = var.context.region
  secret_id = aws_secretsmanager_secret_version.master[each.key].secret_id
}

output "secret_arn" {
  description = "Secret of the first shard, with the JSON fields username and password."
  value       = length(local.passwords) > 0 ? aws_secretsmanager_secret.master["1"].arn : null
}
