variable "engine_version" {
  description = "Version of the engine."
  type        = string
}

variable "family" {
  description = "Family of the parameters."
  type        = string
}

variable "instance" {
  description = "Instance class."
  type        = string
}

variable "instances" {
  description = "Number of instances: the writer and its readers."
  type        = number
  default     = 1
}

variable "backup_days" {
  description = "Retention of backups."
  type        = number
  default     = 7
}

variable "global" {
  description = "Creates a global cluster, which clusters in other regions can follow."
  type        = bool
  default     = false
}

variable "follows" {
  description = "The output global_cluster of the database in another region that this one replicates."
  type        = object({ id = string })
  default     = null
}

variable "promoted" {
  description = "Ends that replication for good, and accepts writes."
  type        = bool
  default     = false
}

variable "parameters" {
  description = "Parameters of the engine that apply at once."
  type        = map(string)
  default     = {}
}

locals {
  identifier = lookup(var.names, "database", local.name)
}

output "host" {
  description = "Host name of the writer."
  value       = local.cluster.endpoint
}

output "reader_host" {
  description = "Host name of the readers."
  value       = local.cluster.reader_endpoint
}

output "arn" {
  description = "ARN of the cluster."
  value       = local.cluster.arn
}
