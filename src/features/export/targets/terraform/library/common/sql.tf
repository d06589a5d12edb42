variable "group" {
  description = "The outputs of the module database_group."
  type = object({
    subnet_group        = string
    monitoring_role_arn = string
  })
}

variable "engine" {
  description = "Engine of RDS, such as postgres or mysql."
  type        = string
}

variable "engine_version" {
  description = "Major version. RDS upgrades the minor version."
  type        = string
}

variable "family" {
  description = "Family of the parameters. Null is the engine followed by its version."
  type        = string
  default     = null
}

variable "instance" {
  description = "Instance class of the primaries and replicas."
  type        = string
}

variable "read_replicas" {
  description = "Read replicas of each shard."
  type        = number
  default     = 0
}

variable "shards" {
  description = "Number of shards."
  type        = number
  default     = 1
}

variable "number_first_shard" {
  description = "True for a database that started with several shards. A change renames its instances."
  type        = bool
  default     = false
}

variable "started_with_replicas" {
  description = "True for a database that started with one shard and read replicas. A change replaces its log groups."
  type        = bool
  default     = false
}

variable "low_memory_bytes" {
  description = "Free memory below which an instance raises an alarm: 5% of that of its class."
  type        = number
  default     = 0
}

variable "backup_days" {
  description = "Retention of backups."
  type        = number
  default     = 7
}

variable "port" {
  description = "Port of the instances."
  type        = number
  default     = 5432
}

variable "database_name" {
  description = "Database that is created in each shard."
  type        = string
  default     = null
}

variable "parameters" {
  description = "Parameters of the engine that apply at once."
  type        = map(string)
  default     = {}
}

variable "boot_parameters" {
  description = "Parameters of the engine that apply at the next start."
  type        = map(string)
  default     = { "rds.force_ssl" = "1" }
}

variable "insights" {
  description = "Enables Performance Insights."
  type        = bool
  default     = true
}

output "secrets" {
  description = "The arn of the secret of each shard."
  value       = { for shard, secret in aws_secretsmanager_secret.master : shard => { arn = secret.arn } }
}

locals {
  identifier = lookup(var.names, "database", local.name)

  # The first shard keeps its instances when the number of shards changes.
  suffixes  = { for shard in range(1, var.shards + 1) : shard => shard == 1 && !var.number_first_shard ? "" : "-${shard}" }
  primaries = { for shard, suffix in local.suffixes : shard => "${local.identifier}${suffix}" }
  replicas = merge([
    for shard, suffix in local.suffixes : {
      for index in range(var.read_replicas) : "${shard}-${index + 1}" => {
        shard      = shard
        identifier = "${local.identifier}-replica${suffix}-${index + 1}"
      }
    }
  ]...)
}
