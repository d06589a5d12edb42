# A SQL database on RDS: a primary with its password and its read replicas for each shard.
# include: component context networked title names alarmed sql reachable passwords

variable "storage_gib" {
  description = "Storage of each shard."
  type        = number
}

variable "max_storage_gib" {
  description = "Size up to which the storage grows by itself."
  type        = number
  default     = null
}

variable "standby" {
  description = "Keeps a synchronous standby in another zone."
  type        = bool
  default     = false
}

variable "logs" {
  description = "Logs that go to CloudWatch."
  type        = list(string)
  default     = ["postgresql", "upgrade"]
}

variable "follows" {
  description = "The output primaries of the database in another region that this one replicates."
  type        = map(object({ arn = string }))
  default     = null
}

variable "promoted" {
  description = "Ends that replication for good, and accepts writes."
  type        = bool
  default     = false
}

locals {
  is_source     = var.follows == null
  is_sql_server = startswith(var.engine, "sqlserver")

  low_storage_bytes = tonumber(format("%.6g", var.storage_gib * pow(2, 30) / 10))

  passwords   = local.is_source ? local.primaries : {}
  identifiers = concat(values(local.primaries), [for replica in local.replicas : replica.identifier])
  log_paths   = [for pair in setproduct(local.identifiers, var.logs) : join("/", pair)]
}

resource "aws_db_parameter_group" "this" {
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
  name              = "/aws/rds/instance/${each.value}"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

resource "aws_db_instance" "primary" {
  for_each = local.primaries

  region                  = var.context.region
  identifier              = each.value
  replicate_source_db     = local.is_source || var.promoted ? null : var.follows[each.key].arn
  multi_az                = var.standby
  kms_key_id              = var.context.data_key_arn
  db_subnet_group_name    = var.group.subnet_group
  backup_retention_period = var.backup_days
  deletion_protection     = var.context.deletion_protection
  skip_final_snapshot     = !local.is_source

  # A promoted replica has data of its own, and gets no final snapshot.
  delete_automated_backups = !local.is_source && var.promoted ? false : null

  # A database that follows another inherits these.
  engine                      = local.is_source ? var.engine : null
  engine_version              = local.is_source ? var.engine_version : null
  allow_major_version_upgrade = local.is_source ? true : null
  license_model               = local.is_source && local.is_sql_server ? "license-included" : null
  allocated_storage           = local.is_source ? var.storage_gib : null
  db_name                     = local.is_source ? var.database_name : null
  username                    = local.is_source ? var.username : null
  password_wo                 = local.is_source ? jsondecode(ephemeral.aws_secretsmanager_secret_version.master[each.key].secret_string).password : null
  password_wo_version         = local.is_source ? aws_secretsmanager_secret_version.master[each.key].secret_string_wo_version : null
  final_snapshot_identifier   = local.is_source ? "${each.value}-final-${formatdate("YYYYMMDDhhmmss", timestamp())}" : null

  instance_class        = var.instance
  storage_type          = "gp3"
  max_allocated_storage = var.max_storage_gib
  storage_encrypted     = true

  port                                = var.port
  vpc_security_group_ids              = [module.security_group.id]
  publicly_accessible                 = false
  iam_database_authentication_enabled = local.is_sql_server ? null : true

  parameter_group_name                  = aws_db_parameter_group.this.name
  auto_minor_version_upgrade            = true
  apply_immediately                     = var.context.apply_immediately
  copy_tags_to_snapshot                 = true
  enabled_cloudwatch_logs_exports       = var.logs
  monitoring_interval                   = 60
  monitoring_role_arn                   = var.group.monitoring_role_arn
  performance_insights_enabled          = var.insights
  performance_insights_kms_key_id       = var.insights ? var.context.data_key_arn : null
  performance_insights_retention_period = var.insights ? 7 : null

  tags = local.tags

  depends_on = [aws_cloudwatch_log_group.database]

  lifecycle {
    ignore_changes = [final_snapshot_identifier]
  }
}

# The data of a replica is in its primary, so it needs no protection.
resource "aws_db_instance" "replica" {
  for_each = local.replicas

  region              = var.context.region
  identifier          = each.value.identifier
  replicate_source_db = aws_db_instance.primary[each.value.shard].identifier
  deletion_protection = false
  skip_final_snapshot = true

  instance_class        = var.instance
  storage_type          = "gp3"
  max_allocated_storage = var.max_storage_gib
  storage_encrypted     = true

  port                                = var.port
  vpc_security_group_ids              = [module.security_group.id]
  publicly_accessible                 = false
  iam_database_authentication_enabled = local.is_sql_server ? null : true

  parameter_group_name                  = aws_db_parameter_group.this.name
  auto_minor_version_upgrade            = true
  apply_immediately                     = var.context.apply_immediately
  copy_tags_to_snapshot                 = true
  enabled_cloudwatch_logs_exports       = var.logs
  monitoring_interval                   = 60
  monitoring_role_arn                   = var.group.monitoring_role_arn
  performance_insights_enabled          = var.insights
  performance_insights_kms_key_id       = var.insights ? var.context.data_key_arn : null
  performance_insights_retention_period = var.insights ? 7 : null

  tags = local.tags

  depends_on = [aws_cloudwatch_log_group.database]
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
      for shard, instance in aws_db_instance.primary :
      (var.shards == 1 ? "" : shard) => { DBInstanceIdentifier = instance.identifier }
    }
    read_replicas = {
      for key, instance in aws_db_instance.replica :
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
    storage = {
      description = "${var.name} has less than 10% of its storage left"
      metric      = "FreeStorageSpace"
      statistic   = "Minimum"
      fires_if    = "<"
      threshold   = local.low_storage_bytes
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
    replica_storage = {
      description = "${var.name} has a read replica that has less than 10% of its storage left"
      of          = "read_replicas"
      metric      = "FreeStorageSpace"
      statistic   = "Minimum"
      fires_if    = "<"
      threshold   = local.low_storage_bytes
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
      metric      = "ReplicaLag"
      statistic   = "Maximum"
      threshold   = 60
      periods     = 15
    }
  }
}

output "host" {
  description = "Host name of the first primary."
  value       = aws_db_instance.primary["1"].address
}

output "primaries" {
  description = "The address, endpoint, arn and identifier of each primary, by the number of its shard."
  value = {
    for shard, instance in aws_db_instance.primary : shard => {
      address     = instance.address
      endpoint    = instance.endpoint
      arn         = instance.arn
      identifier  = instance.identifier
      resource_id = instance.resource_id
    }
  }
}

output "replicas" {
  description = "The address of each read replica, by shard and number, such as 1-2."
  value = {
    for key, instance in aws_db_instance.replica : key => { address = instance.address, resource_id = instance.resource_id }
  }
}

output "resource_ids" {
  description = "Resource IDs of all instances, for the input database_logins of its callers."
  value       = [for instance in merge(aws_db_instance.primary, aws_db_instance.replica) : instance.resource_id]
}

output "facts" {
  description = "Values for the exported tests."
  value = {
    multi_az            = aws_db_instance.primary["1"].multi_az
    allocated_storage   = aws_db_instance.primary["1"].allocated_storage
    storage_encrypted   = aws_db_instance.primary["1"].storage_encrypted
    publicly_accessible = aws_db_instance.primary["1"].publicly_accessible
  }
}
