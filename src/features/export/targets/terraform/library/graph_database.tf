# A Neptune cluster. Clients authenticate with IAM.
# include: component context networked title names alarmed replicated reachable

variable "boot_parameters" {
  description = "Parameters of the engine that apply at the next start."
  type        = map(string)
  default     = { neptune_enable_audit_log = "1" }
}

variable "port" {
  description = "Port of the instances."
  type        = number
  default     = 8182
}

locals {
  logs    = ["audit"]
  cluster = concat(aws_neptune_cluster.this, aws_neptune_cluster.source)[0]
}

# AWS would create these groups without a key and without an expiry.
resource "aws_cloudwatch_log_group" "database" {
  for_each = toset(local.logs)

  region            = var.context.region
  name              = "/aws/neptune/${local.identifier}/${each.key}"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

resource "aws_neptune_subnet_group" "this" {
  region      = var.context.region
  name        = local.name
  description = "Subnets of ${local.title}"
  subnet_ids  = [for subnet in var.network.isolated_subnets : subnet.id]

  tags = local.tags
}

resource "aws_neptune_cluster_parameter_group" "this" {
  region      = var.context.region
  name_prefix = "${local.name}-"
  family      = var.family
  description = "Settings of ${local.title}"

  dynamic "parameter" {
    for_each = merge(var.parameters, var.boot_parameters)

    content {
      name         = parameter.key
      value        = parameter.value
      apply_method = contains(keys(var.boot_parameters), parameter.key) ? "pending-reboot" : "immediate"
    }
  }

  tags = local.tags

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_neptune_cluster" "this" {
  count = var.global ? 0 : 1

  region                    = var.context.region
  cluster_identifier        = local.identifier
  global_cluster_identifier = var.promoted ? null : one(var.follows[*].id)
  engine                    = "neptune"
  engine_version            = var.engine_version
  port                      = var.port
  vpc_security_group_ids    = [module.security_group.id]
  storage_encrypted         = true
  backup_retention_period   = var.backup_days
  apply_immediately         = var.context.apply_immediately
  deletion_protection       = var.context.deletion_protection
  skip_final_snapshot       = false
  final_snapshot_identifier = "${local.identifier}-final-${formatdate("YYYYMMDDhhmmss", timestamp())}"

  neptune_subnet_group_name            = aws_neptune_subnet_group.this.name
  neptune_cluster_parameter_group_name = aws_neptune_cluster_parameter_group.this.name
  iam_database_authentication_enabled  = true
  kms_key_arn                          = var.context.data_key_arn
  copy_tags_to_snapshot                = true
  enable_cloudwatch_logs_exports       = local.logs

  tags = local.tags

  depends_on = [aws_cloudwatch_log_group.database]

  lifecycle {
    ignore_changes = [final_snapshot_identifier]
  }
}

# The same cluster as the source of a global one, which sets its membership. Terraform accepts no variable in ignore_changes.
resource "aws_neptune_cluster" "source" {
  count = var.global ? 1 : 0

  region                    = var.context.region
  cluster_identifier        = local.identifier
  global_cluster_identifier = var.promoted ? null : one(var.follows[*].id)
  engine                    = "neptune"
  engine_version            = var.engine_version
  port                      = var.port
  vpc_security_group_ids    = [module.security_group.id]
  storage_encrypted         = true
  backup_retention_period   = var.backup_days
  apply_immediately         = var.context.apply_immediately
  deletion_protection       = var.context.deletion_protection
  skip_final_snapshot       = false
  final_snapshot_identifier = "${local.identifier}-final-${formatdate("YYYYMMDDhhmmss", timestamp())}"

  neptune_subnet_group_name            = aws_neptune_subnet_group.this.name
  neptune_cluster_parameter_group_name = aws_neptune_cluster_parameter_group.this.name
  iam_database_authentication_enabled  = true
  kms_key_arn                          = var.context.data_key_arn
  copy_tags_to_snapshot                = true
  enable_cloudwatch_logs_exports       = local.logs

  tags = local.tags

  depends_on = [aws_cloudwatch_log_group.database]

  lifecycle {
    ignore_changes = [final_snapshot_identifier, global_cluster_identifier]
  }
}

resource "aws_neptune_cluster_instance" "this" {
  for_each = toset([for index in range(var.instances) : tostring(index + 1)])

  region                     = var.context.region
  identifier                 = "${local.identifier}-${each.key}"
  cluster_identifier         = local.cluster.id
  instance_class             = var.instance
  engine                     = "neptune"
  neptune_subnet_group_name  = aws_neptune_subnet_group.this.name
  publicly_accessible        = false
  auto_minor_version_upgrade = true
  apply_immediately          = var.context.apply_immediately

  tags = local.tags
}

resource "aws_neptune_global_cluster" "this" {
  count = var.global ? 1 : 0

  region                       = var.context.region
  global_cluster_identifier    = local.identifier
  source_db_cluster_identifier = local.cluster.arn
  deletion_protection          = var.context.deletion_protection

  depends_on = [aws_neptune_cluster_instance.this]
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/Neptune"
  subjects  = { this = { "" = { DBClusterIdentifier = local.cluster.cluster_identifier } } }

  defaults = {
    cpu = {
      description = "${var.name} uses more than 90% of its CPU"
      metric      = "CPUUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }
  }
}

output "resource_id" {
  description = "Resource ID of the cluster, for IAM policies."
  value       = local.cluster.cluster_resource_id
}

output "global_cluster" {
  description = "The id of its global cluster, or null."
  value       = var.global ? { id = aws_neptune_global_cluster.this[0].id } : null
}

output "facts" {
  description = "Values for the exported tests."
  value       = { storage_encrypted = local.cluster.storage_encrypted, instances = keys(aws_neptune_cluster_instance.this) }
}
