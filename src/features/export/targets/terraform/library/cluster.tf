# The ECS cluster of the services of a region.
# include: context regional

variable "existing" {
  description = "An existing cluster with Container Insights. With null, a cluster is created."
  type        = object({ name = string })
  default     = null
}

variable "spot" {
  description = "Lets services run on Fargate Spot."
  type        = bool
  default     = false
}

variable "discovery" {
  description = "Creates the namespace in which services call each other by name."
  type        = bool
  default     = false
}

resource "aws_ecs_cluster" "this" {
  count = var.existing == null ? 1 : 0

  region = var.context.region
  name   = local.name

  setting {
    name  = "containerInsights"
    value = "enabled"
  }

  tags = merge(var.tags, { Name = local.name })
}

resource "aws_ecs_cluster_capacity_providers" "this" {
  count = var.existing == null && var.spot ? 1 : 0

  region             = var.context.region
  cluster_name       = aws_ecs_cluster.this[0].name
  capacity_providers = ["FARGATE", "FARGATE_SPOT"]

  # ECS adds the providers of Managed Instances itself.
  lifecycle {
    ignore_changes = [capacity_providers]
  }
}

resource "aws_service_discovery_http_namespace" "this" {
  count = var.discovery ? 1 : 0

  region      = var.context.region
  name        = local.name
  description = "Services of ${var.context.prefix}"

  tags = merge(var.tags, { Name = local.name })
}

output "name" {
  description = "Name of the cluster."
  value       = var.existing == null ? aws_ecs_cluster.this[0].name : var.existing.name
}

output "arn" {
  description = "ARN of the cluster."
  value       = var.existing == null ? aws_ecs_cluster.this[0].id : "arn:aws:ecs:${var.context.region}:${var.context.account_id}:cluster/${var.existing.name}"

  depends_on = [aws_ecs_cluster_capacity_providers.this]
}

output "is_shared" {
  description = "True if other environments can use the cluster. Names of services then have the prefix."
  value       = var.existing != null
}

output "namespace_arn" {
  description = "Namespace of Service Connect. Null without discovery."
  value       = one(aws_service_discovery_http_namespace.this[*].arn)
}
