# A cache on ElastiCache: Valkey with its token, or Memcached.
# include: component context networked title names alarmed reachable

variable "subnet_group" {
  description = "Name of the subnet group of the caches."
  type        = string
}

variable "engine" {
  description = "valkey or memcached."
  type        = string
}

variable "engine_version" {
  description = "Version of the engine."
  type        = string
}

variable "family" {
  description = "Family of the parameters."
  type        = string
}

variable "instance" {
  description = "Node type."
  type        = string
}

variable "shards" {
  description = "Number of shards, or of the nodes of Memcached."
  type        = number
  default     = 1
}

variable "read_replicas" {
  description = "Replicas of each shard."
  type        = number
  default     = 0
}

variable "clustered" {
  description = "Runs Valkey in cluster mode."
  type        = bool
  default     = false
}

variable "cluster_mode" {
  description = "Step of a migration to cluster mode: compatible, then enabled."
  type        = string
  default     = null
}

variable "across_zones" {
  description = "Spreads the nodes over the zones."
  type        = bool
  default     = false
}

variable "data_tiering" {
  description = "Keeps cold values on disk, on node types that have one."
  type        = bool
  default     = null
}

variable "backup_days" {
  description = "Retention of snapshots. With snapshots, Terraform refuses to destroy the cache."
  type        = number
  default     = 0
}

variable "holds_data" {
  description = "Makes Terraform refuse to destroy a group without snapshots, such as that of a job queue."
  type        = bool
  default     = false
}

variable "port" {
  description = "Port of the nodes."
  type        = number
  default     = 6379
}

variable "parameters" {
  description = "Parameters of the engine."
  type        = map(string)
  default     = {}
}

variable "description" {
  description = "Description in the console. Null is the name."
  type        = string
  default     = null
}

variable "watched_nodes" {
  description = "Ends of the names of the nodes that get alarms, such as 001."
  type        = list(string)
  default     = []
}

variable "global_role" {
  description = "Role in a global datastore: primary or secondary."
  type        = string
  default     = null
}

variable "follows" {
  description = "ID of the global datastore of a secondary."
  type        = string
  default     = null
}

locals {
  id        = lookup(var.names, "cache", local.name)
  is_valkey = var.engine == "valkey"
  inherits  = var.global_role == "secondary"
  groups    = concat(aws_elasticache_replication_group.volatile, aws_elasticache_replication_group.persistent, aws_elasticache_replication_group.member)
}

# The name has the family, because a group in use cannot be replaced by one of the same name.
resource "aws_elasticache_parameter_group" "this" {
  region      = var.context.region
  name        = "${local.name}-${replace(var.family, ".", "-")}${var.cluster_mode == null ? "" : "-cluster"}"
  family      = var.family
  description = "Settings of ${local.title}"

  dynamic "parameter" {
    for_each = var.parameters

    content {
      name  = parameter.key
      value = parameter.value
    }
  }

  tags = local.tags

  lifecycle {
    create_before_destroy = true
  }
}

# The token is in neither the state nor a plan. It is read back from its secret, so an interrupted apply continues with it.
ephemeral "aws_secretsmanager_random_password" "token" {
  count = local.is_valkey ? 1 : 0

  region              = var.context.region
  password_length     = 32
  exclude_punctuation = true
}

resource "aws_secretsmanager_secret" "token" {
  count = local.is_valkey ? 1 : 0

  region                  = var.context.region
  name_prefix             = "${local.name}-"
  description             = "Token of ${local.title}"
  kms_key_id              = var.context.data_key_arn
  recovery_window_in_days = 30

  tags = local.tags
}

resource "aws_secretsmanager_secret_version" "token" {
  count = local.is_valkey ? 1 : 0

  region                   = var.context.region
  secret_id                = aws_secretsmanager_secret.token[0].id
  secret_string_wo         = ephemeral.aws_secretsmanager_random_password.token[0].random_password
  secret_string_wo_version = var.context.secrets_version
}

ephemeral "aws_secretsmanager_secret_version" "token" {
  count = local.is_valkey ? 1 : 0

  region    = var.context.region
  secret_id = aws_secretsmanager_secret_version.token[0].secret_id
}

resource "aws_elasticache_replication_group" "volatile" {
  count = local.is_valkey && var.global_role == null && var.backup_days == 0 && !var.holds_data ? 1 : 0

  region                     = var.context.region
  engine                     = var.engine
  engine_version             = var.engine_version
  node_type                  = var.instance
  port                       = var.port
  parameter_group_name       = aws_elasticache_parameter_group.this.name
  subnet_group_name          = var.subnet_group
  security_group_ids         = [module.security_group.id]
  transit_encryption_enabled = true
  apply_immediately          = var.context.apply_immediately

  replication_group_id       = local.id
  description                = coalesce(var.description, var.name)
  cluster_mode               = var.cluster_mode
  num_cache_clusters         = var.clustered ? null : 1 + var.read_replicas
  num_node_groups            = var.clustered ? var.shards : null
  replicas_per_node_group    = var.clustered ? var.read_replicas : null
  automatic_failover_enabled = var.clustered || var.read_replicas > 0
  multi_az_enabled           = var.across_zones
  data_tiering_enabled       = var.data_tiering
  snapshot_retention_limit   = var.backup_days

  transit_encryption_mode    = "required"
  at_rest_encryption_enabled = true
  kms_key_id                 = var.context.data_key_arn
  auth_token_wo              = ephemeral.aws_secretsmanager_secret_version.token[0].secret_string
  auth_token_wo_version      = aws_secretsmanager_secret_version.token[0].secret_string_wo_version

  # After an automatic upgrade, Terraform would replace the cache to restore its version.
  auto_minor_version_upgrade = false

  tags = local.tags
}

# The same group with data of its own. Terraform accepts no variable in prevent_destroy.
resource "aws_elasticache_replication_group" "persistent" {
  count = local.is_valkey && var.global_role == null && (var.backup_days > 0 || var.holds_data) ? 1 : 0

  region                     = var.context.region
  engine                     = var.engine
  engine_version             = var.engine_version
  node_type                  = var.instance
  port                       = var.port
  parameter_group_name       = aws_elasticache_parameter_group.this.name
  subnet_group_name          = var.subnet_group
  security_group_ids         = [module.security_group.id]
  transit_encryption_enabled = true
  apply_immediately          = var.context.apply_immediately

  replication_group_id       = local.id
  description                = coalesce(var.description, var.name)
  cluster_mode               = var.cluster_mode
  num_cache_clusters         = var.clustered ? null : 1 + var.read_replicas
  num_node_groups            = var.clustered ? var.shards : null
  replicas_per_node_group    = var.clustered ? var.read_replicas : null
  automatic_failover_enabled = var.clustered || var.read_replicas > 0
  multi_az_enabled           = var.across_zones
  data_tiering_enabled       = var.data_tiering
  snapshot_retention_limit   = var.backup_days

  transit_encryption_mode    = "required"
  at_rest_encryption_enabled = true
  kms_key_id                 = var.context.data_key_arn
  auth_token_wo              = ephemeral.aws_secretsmanager_secret_version.token[0].secret_string
  auth_token_wo_version      = aws_secretsmanager_secret_version.token[0].secret_string_wo_version

  # After an automatic upgrade, Terraform would replace the cache to restore its version.
  auto_minor_version_upgrade = false

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

# The same group in a global datastore. A secondary inherits its engine, its node type and its encryption.
resource "aws_elasticache_replication_group" "member" {
  count = var.global_role == null ? 0 : 1

  global_replication_group_id = var.follows
  engine                      = local.inherits ? null : var.engine
  engine_version              = local.inherits ? null : var.engine_version
  node_type                   = local.inherits ? null : var.instance
  parameter_group_name        = local.inherits ? null : aws_elasticache_parameter_group.this.name
  transit_encryption_enabled  = local.inherits ? null : true
  transit_encryption_mode     = local.inherits ? null : "required"
  at_rest_encryption_enabled  = local.inherits ? null : true

  region                     = var.context.region
  port                       = var.port
  subnet_group_name          = var.subnet_group
  security_group_ids         = [module.security_group.id]
  apply_immediately          = var.context.apply_immediately
  replication_group_id       = local.id
  description                = coalesce(var.description, var.name)
  num_cache_clusters         = 1 + var.read_replicas
  automatic_failover_enabled = var.read_replicas > 0
  multi_az_enabled           = var.across_zones
  data_tiering_enabled       = var.data_tiering
  snapshot_retention_limit   = var.backup_days
  kms_key_id                 = var.context.data_key_arn
  auth_token_wo              = ephemeral.aws_secretsmanager_secret_version.token[0].secret_string
  auth_token_wo_version      = aws_secretsmanager_secret_version.token[0].secret_string_wo_version
  auto_minor_version_upgrade = false

  tags = local.tags

  # The datastore resizes its members and gives each its own parameter group. A failover takes the secondary out of it.
  lifecycle {
    prevent_destroy = true
    ignore_changes  = [node_type, parameter_group_name, global_replication_group_id]
  }
}

resource "aws_elasticache_cluster" "this" {
  count = local.is_valkey ? 0 : 1

  region                     = var.context.region
  engine                     = var.engine
  engine_version             = var.engine_version
  node_type                  = var.instance
  port                       = var.port
  parameter_group_name       = aws_elasticache_parameter_group.this.name
  subnet_group_name          = var.subnet_group
  security_group_ids         = [module.security_group.id]
  transit_encryption_enabled = true
  apply_immediately          = var.context.apply_immediately

  cluster_id      = local.id
  num_cache_nodes = var.shards
  az_mode         = var.across_zones ? "cross-az" : "single-az"

  tags = local.tags
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/ElastiCache"
  subjects  = { this = { for node in var.watched_nodes : node => { CacheClusterId = "${local.groups[0].id}-${node}" } } }

  defaults = {
    cpu = {
      description = "${var.name} uses more than 90% of its CPU"
      metric      = "EngineCPUUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }

    # A cache that evicts is full by design.
    memory = {
      description = "${var.name} uses more than 90% of its memory"
      enabled     = false
      metric      = "DatabaseMemoryUsagePercentage"
      statistic   = "Maximum"
      threshold   = 90
      periods     = 15
    }
  }
}

output "host" {
  description = "Host name of the primary of Valkey without cluster mode, or of Memcached."
  value       = local.is_valkey ? local.groups[0].primary_endpoint_address : aws_elasticache_cluster.this[0].cluster_address
}

output "cluster_host" {
  description = "Host name of Valkey in cluster mode."
  value       = one(local.groups[*].configuration_endpoint_address)
}

output "group_id" {
  description = "ID of the replication group of Valkey."
  value       = one(local.groups[*].id)
}

output "secret_arn" {
  description = "Secret with the token of Valkey."
  value       = one(aws_secretsmanager_secret.token[*].arn)
}

output "facts" {
  description = "Values for the exported tests."
  value       = { multi_az_enabled = one(local.groups[*].multi_az_enabled) }
}
