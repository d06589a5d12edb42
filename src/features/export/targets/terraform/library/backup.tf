# A plan of AWS Backup with its vault, its copies in another region and its restore tests.
# include: component context names

variable "resources" {
  description = "ARNs of the stores, by their resource type in AWS Backup, such as RDS or S3."
  type        = map(list(string))
}

variable "schedule" {
  description = "Cron expression of the backups."
  type        = string
}

variable "start_minutes" {
  description = "Time within which a backup must start."
  type        = number
  default     = 60
}

variable "keep_days" {
  description = "Retention of backups and their copies."
  type        = number
}

variable "locked" {
  description = "Locks the vaults against an earlier deletion of backups. After 3 days, nobody can change or remove the lock."
  type        = bool
  default     = false
}

variable "lock_days" {
  description = "Shortest retention that a locked vault accepts. With null, it is keep_days."
  type        = number
  default     = null
}

variable "copy_region" {
  description = "Region that gets a copy of each backup."
  type        = string
  default     = null
}

variable "restore_test" {
  description = "Cron expression of the restore tests."
  type        = string
  default     = null
}

locals {
  vault = lookup(var.names, "vault", local.name)
  policies = concat(
    ["service-role/AWSBackupServiceRolePolicyForBackup", "service-role/AWSBackupServiceRolePolicyForRestores"],
    contains(keys(var.resources), "S3") ? ["AWSBackupServiceRolePolicyForS3Backup", "AWSBackupServiceRolePolicyForS3Restore"] : [],
  )
}

resource "aws_backup_vault" "this" {
  region      = var.context.region
  name        = local.vault
  kms_key_arn = var.context.data_key_arn

  tags = local.tags
}

resource "aws_backup_vault_lock_configuration" "this" {
  count = var.locked ? 1 : 0

  region              = var.context.region
  backup_vault_name   = aws_backup_vault.this.name
  changeable_for_days = 3
  min_retention_days  = var.lock_days == null ? var.keep_days : var.lock_days
}

resource "aws_kms_key" "copies" {
  count = var.copy_region == null ? 0 : 1

  region                  = var.copy_region
  description             = "Copies in another region of ${var.context.prefix}"
  enable_key_rotation     = true
  deletion_window_in_days = 30
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "Administration"
      Effect    = "Allow"
      Principal = { AWS = "arn:aws:iam::${var.context.account_id}:root" }
      Action    = "kms:*"
      Resource  = "*"
    }]
  })

  tags = merge(local.tags, { Name = "${local.name}-copies" })
}

resource "aws_backup_vault" "copies" {
  count = var.copy_region == null ? 0 : 1

  region      = var.copy_region
  name        = lookup(var.names, "copies", "${local.name}-copies")
  kms_key_arn = aws_kms_key.copies[0].arn

  tags = local.tags
}

resource "aws_backup_vault_lock_configuration" "copies" {
  count = var.locked && var.copy_region != null ? 1 : 0

  region              = var.copy_region
  backup_vault_name   = aws_backup_vault.copies[0].name
  changeable_for_days = 3
  min_retention_days  = var.lock_days == null ? var.keep_days : var.lock_days
}

resource "aws_iam_role" "backup" {
  name                 = lookup(var.names, "role", "${local.name}-backup")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "backup.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy_attachment" "backup" {
  for_each = toset(local.policies)

  role       = aws_iam_role.backup.name
  policy_arn = "arn:aws:iam::aws:policy/${each.value}"
}

resource "aws_backup_plan" "this" {
  region = var.context.region
  name   = local.vault

  rule {
    rule_name         = "copies"
    target_vault_name = aws_backup_vault.this.name
    schedule          = var.schedule
    start_window      = var.start_minutes
    completion_window = var.start_minutes + 1440

    lifecycle {
      delete_after                              = var.keep_days
      opt_in_to_archive_for_supported_resources = false
    }

    dynamic "copy_action" {
      for_each = var.copy_region[*]

      content {
        destination_vault_arn = aws_backup_vault.copies[0].arn

        lifecycle {
          delete_after                              = var.keep_days
          opt_in_to_archive_for_supported_resources = false
        }
      }
    }
  }

  tags = local.tags
}

resource "aws_backup_selection" "this" {
  region       = var.context.region
  name         = local.vault
  plan_id      = aws_backup_plan.this.id
  iam_role_arn = aws_iam_role.backup.arn
  resources    = flatten(values(var.resources))
}

resource "aws_backup_restore_testing_plan" "this" {
  count = var.restore_test == null ? 0 : 1

  region              = var.context.region
  name                = replace(local.vault, "-", "_")
  schedule_expression = var.restore_test

  recovery_point_selection {
    algorithm            = "LATEST_WITHIN_WINDOW"
    include_vaults       = [aws_backup_vault.this.arn]
    recovery_point_types = ["SNAPSHOT"]
  }

  tags = local.tags
}

resource "aws_backup_restore_testing_selection" "this" {
  for_each = { for type, arns in var.resources : type => arns if var.restore_test != null }

  region                    = var.context.region
  name                      = lower(each.key)
  restore_testing_plan_name = aws_backup_restore_testing_plan.this[0].name
  protected_resource_type   = each.key
  protected_resource_arns   = each.value
  iam_role_arn              = aws_iam_role.backup.arn
}
