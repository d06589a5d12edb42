# An EFS file system with an access point, and a mount target in each zone.
# include: component context networked title zonal

variable "throughput_mibps" {
  description = "Provisioned throughput. Null is elastic throughput."
  type        = number
  default     = null
}

variable "cold_days" {
  description = "Days without access after which a file moves to Infrequent Access."
  type        = number
  default     = null
}

variable "archive_days" {
  description = "Days without access after which a file moves to Archive."
  type        = number
  default     = null
}

variable "backup" {
  description = "Enables the automatic backups of EFS."
  type        = bool
  default     = false
}

variable "replica" {
  description = "Lets a replication overwrite the new file system."
  type        = bool
  default     = false
}

module "security_group" {
  source = "../security_group"

  name    = local.name
  title   = local.title
  context = var.context
  vpc_id  = var.network.vpc_id
  tags    = local.tags
}

output "endpoint" {
  description = "Its port, security_group_id and tags, for the input calls of its callers."
  value = {
    port              = 2049
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

resource "aws_efs_file_system" "this" {
  region                          = var.context.region
  encrypted                       = true
  kms_key_id                      = var.context.data_key_arn
  throughput_mode                 = var.throughput_mibps == null ? "elastic" : "provisioned"
  provisioned_throughput_in_mibps = var.throughput_mibps

  dynamic "lifecycle_policy" {
    for_each = var.cold_days[*]

    content {
      transition_to_ia = "AFTER_${var.cold_days}_DAYS"
    }
  }

  dynamic "lifecycle_policy" {
    for_each = var.archive_days[*]

    content {
      transition_to_archive = "AFTER_${var.archive_days}_DAYS"
    }
  }

  dynamic "protection" {
    for_each = var.replica ? [1] : []

    content {
      replication_overwrite = "DISABLED"
    }
  }

  tags = merge(local.tags, { Name = local.name })

  # EFS changes the protection when a replication starts or ends.
  lifecycle {
    prevent_destroy = true
    ignore_changes  = [protection]
  }
}

resource "aws_efs_mount_target" "this" {
  for_each = toset(coalesce(var.zones, keys(var.network.isolated_subnets)))

  region          = var.context.region
  file_system_id  = aws_efs_file_system.this.id
  subnet_id       = var.network.isolated_subnets[each.key].id
  security_groups = [module.security_group.id]
}

# All clients write as the same POSIX user, below one directory.
resource "aws_efs_access_point" "this" {
  region         = var.context.region
  file_system_id = aws_efs_file_system.this.id

  posix_user {
    uid = 1000
    gid = 1000
  }

  root_directory {
    path = "/data"

    creation_info {
      owner_uid   = 1000
      owner_gid   = 1000
      permissions = "0755"
    }
  }

  tags = merge(local.tags, { Name = local.name })
}

# With a policy, only roles with permission can mount the file system.
resource "aws_efs_file_system_policy" "this" {
  region         = var.context.region
  file_system_id = aws_efs_file_system.this.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "EncryptedTransportOnly"
      Effect    = "Deny"
      Principal = "*"
      Action    = "*"
      Resource  = aws_efs_file_system.this.arn
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    }]
  })
}

resource "aws_efs_backup_policy" "this" {
  count = var.backup ? 1 : 0

  region         = var.context.region
  file_system_id = aws_efs_file_system.this.id

  backup_policy {
    status = "ENABLED"
  }
}

output "id" {
  description = "ID of the file system."
  value       = aws_efs_file_system.this.id
}

output "arn" {
  description = "ARN of the file system."
  value       = aws_efs_file_system.this.arn
}

output "access_point" {
  description = "The id and arn of the access point."
  value       = { id = aws_efs_access_point.this.id, arn = aws_efs_access_point.this.arn }
}

output "mount_target_ids" {
  description = "IDs of the mount targets, for the input after of its callers."
  value       = [for target in aws_efs_mount_target.this : target.id]
}
