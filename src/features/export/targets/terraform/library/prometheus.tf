# A workspace of Amazon Managed Service for Prometheus.
# include: component context names

variable "retention_days" {
  description = "Retention of samples."
  type        = number
}

resource "aws_prometheus_workspace" "this" {
  region      = var.context.region
  alias       = lookup(var.names, "workspace", local.name)
  kms_key_arn = var.context.data_key_arn

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_prometheus_workspace_configuration" "this" {
  region                   = var.context.region
  workspace_id             = aws_prometheus_workspace.this.id
  retention_period_in_days = var.retention_days
}

output "url" {
  description = "URL of the workspace, with a slash at its end."
  value       = aws_prometheus_workspace.this.prometheus_endpoint
}

output "arn" {
  description = "ARN of the workspace."
  value       = aws_prometheus_workspace.this.arn
}

output "facts" {
  description = "Values for the exported tests."
  value       = { retention_period_in_days = aws_prometheus_workspace_configuration.this.retention_period_in_days }
}
