# A SQL database on Aurora: a cluster with its password, its writer and its readers for each shard.
# include: component context networked title names alarmed sql reachable passwords

variable "acu" {
  description = "Range of the capacity units of each instance of the class db.serverless."
  type        = object({ min = number, max = number })
  default     = null
}

variable "logs" {
  description = "Logs that go to CloudWatch."
  type        = list(string)
  default     = ["postgresql"]
}

locals {
  passwords = local.primaries
  log_paths = [for pair in setproduct(values(local.primaries), var.logs) : join("/", pair)]
}

resource "aws_rds_cluster_parameter_group" "this" {
  region      = var.context.region
  name_prefix = "${local.name}-"
  family      = coalesce(var.family, "${var.engine}${var.engine_version}")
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

# RDS would create these groups without a key and without an expiry.
resource "aws_cloudwatch_log_group" "database" {
  for_each = { for path in local.log_paths : trimprefix(path, var.started_with_replicas ? "" : "${local.identifier}/") => path }

  region            = var.context.region
  name              = "/aws/rds/cluster/${each.value}"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

resource "aws_rds_cluster" "this" {
  for_each = local.primaries

  region                      = var.context.region
  cluster_identifier          = each.value
  engine                      = var.engine
  engine_version              = var.engine_version
  allow_major_version_upgrade = true
  storage_encrypted           = true
  kms_key_id                  = var.context.data_key_arn

  database_name              = var.database_name
  master_username            = var.username
  master_password_wo         = jsondecode(ephemeral.aws_secretsmanager_secret_version.master[each.key].secret_string).password
  master_password_wo_version = aws_secretsmanager_secret_version.master[each.key].secret_string_wo_version

  db_subnet_group_name                = var.group.subnet_group
  port                                = var.port
  vpc_security_group_ids              = [module.security_group.id]
  iam_database_authentication_enabled = true

  backup_retention_period         = var.backup_days
  skip_final_snapshot             = false
  final_snapshot_identifier       = "${each.value}-final-${formatdate("YYYYMMDDhhmmss", timestamp())}"
  db_cluster_parameter_group_name = aws_rds_cluster_parameter_group.this.name
  apply_immediately               = var.context.apply_immediately
  deletion_protection             = var.context.deletion_protection
  copy_tags_to_snapshot           = true
  enabled_cloudwatch_logs_exports = var.logs

  dynamic "serverlessv2_scaling_configuration" {
    for_each = var.acu[*]

    content {
      min_capacity = var.acu.min
      max_capacity = var.acu.max
    }
  }

  tags = local.tags

  depends_on = [aws_cloudwatch_log_group.database]

  lifecycle {
    ignore_changes = [final_snapshot_identifier]
  }
}

resource "aws_rds_cluster_instance" "primary" {
  for_each = local.primaries

  region               = var.context.region
  identifier           = each.value
  cluster_identifier   = aws_rds_cluster.this[each.key].id
  engine               = var.engine
  instance_class       = var.instance
  db_subnet_group_name = var.group.subnet_group
  publicly_accessible  = false

  auto_minor_version_upgrade            = true
  apply_immediately                     = var.context.apply_immediately
  monitoring_interval                   = 60
  monitoring_role_arn                   = var.group.monitoring_role_arn
  performance_insights_enabled          = var.insights
  performance_insights_kms_key_id       = var.insights ? var.context.data_key_arn : null
  performance_insights_retention_period = var.insights ? 7 : null

  tags = local.tags
}

resource "aws_rds_cluster_instance" "replica" {
  for_each = local.replicas

  region               = var.context.region
  identifier           = each.value.identifier
  cluster_identifier   = aws_rds_cluster.this[each.value.shard].id
  engine               = var.engine
  instance_class       = var.instance
  db_subnet_group_name = var.group.subnet_group
  publicly_accessible  = false

  auto_minor_version_upgrade            = true
  apply_immediately                     = var.context.apply_immediately
  monitoring_interval                   = 60
  monitoring_role_arn                   = var.group.monitoring_role_arn
  performance_insights_enabled          = var.insights
  performance_insights_kms_key_id       = var.insights ? var.context.data_key_arn : null
  performance_insights_retention_period = var.insights ? 7 : null

  tags = local.tags

  # The first instance of a cluster becomes its writer.
  depends_on = [aws_rds_cluster_instance.primary]
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/RDS"

  subjects = {
    this = {
      for shard, instance in aws_rds_cluster_instance.primary :
      (var.shards == 1 ? "" : shard) => { DBInstanceIdentifier = instance.identifier }
    }
    read_replicas = {
      for key, instance in aws_rds_cluster_instance.replica :
      (var.shards == 1 ? trimprefix(key, "1-") : key) => { DBInstanceIdentifier = instance.identifier }
    }
  }

  defaults = {
    cpu = {
      description = "${var.name} uses more than 90% of its CPU"
      metric      = "CPUUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }
    memory = {
      description = "${var.name} has less than 5% of its memory left"
      metric      = "FreeableMemory"
      statistic   = "Minimum"
      fires_if    = "<"
      threshold   = var.low_memory_bytes
      periods     = 15
    }
    replica_cpu = {
      description = "${var.name} has a read replica that uses more than 90% of its CPU"
      of          = "read_replicas"
      metric      = "CPUUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }
    replica_memory = {
      description = "${var.name} has a read replica that has less than 5% of its memory left"
      of          = "read_replicas"
      metric      = "FreeableMemory"
      statistic   = "Minimum"
      fires_if    = "<"
      threshold   = var.low_memory_bytes
      periods     = 15
    }
    replica_lag = {
      description = "${var.name} has a read replica that lags by more than 60 s"
      of          = "read_replicas"
      metric      = "AuroraReplicaLag"
      statistic   = "Maximum"
      threshold   = 60000
      periods     = 15
    }
  }
}

output "host" {
  description = "Host name of the writer of the first shard."
  value       = aws_rds_cluster.this["1"].endpoint
}

output "reader_host" {
  description = "Host name of the readers of the first shard."
  value       = aws_rds_cluster.this["1"].reader_endpoint
}

output "clusters" {
  description = "The endpoint, reader_endpoint, arn and cluster_resource_id of each cluster, by the number of its shard."
  value = {
    for shard, cluster in aws_rds_cluster.this : shard => {
      endpoint            = cluster.endpoint
      reader_endpoint     = cluster.reader_endpoint
      arn                 = cluster.arn
      cluster_resource_id = cluster.cluster_resource_id
    }
  }
}

output "resource_ids" {
  description = "Resource IDs of all clusters, for the input database_logins of its callers."
  value       = [for cluster in aws_rds_cluster.this : cluster.cluster_resource_id]
}

output "facts" {
  description = "Values for the exported tests."
  value = {
    writers             = keys(aws_rds_cluster_instance.primary)
    storage_encrypted   = aws_rds_cluster.this["1"].storage_encrypted
    publicly_accessible = aws_rds_cluster_instance.primary["1"].publicly_accessible
  }
}
