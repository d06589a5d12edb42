# A workspace of Amazon Managed Grafana that reads CloudWatch. Users sign in with IAM Identity Center.
# include: component context names

variable "prometheus_arns" {
  description = "Prometheus workspaces that it also reads."
  type        = list(string)
  default     = []
}

resource "aws_iam_role" "grafana" {
  name                 = lookup(var.names, "role", "${local.name}-grafana")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "grafana.amazonaws.com" }
      Condition = { StringEquals = { "aws:SourceAccount" = var.context.account_id } }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy" "grafana" {
  name = "sources"
  role = aws_iam_role.grafana.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = flatten([
      length(var.prometheus_arns) == 0 ? [] : [{
        Effect   = "Allow"
        Action   = ["aps:DescribeWorkspace", "aps:GetLabels", "aps:GetMetricMetadata", "aps:GetSeries", "aps:QueryMetrics"]
        Resource = var.prometheus_arns
      }],
      {
        Effect = "Allow"
        Action = [
          "aps:ListWorkspaces",
          "cloudwatch:DescribeAlarmHistory",
          "cloudwatch:DescribeAlarms",
          "cloudwatch:DescribeAlarmsForMetric",
          "cloudwatch:GetMetricData",
          "cloudwatch:ListMetrics",
        ]
        Resource = ["*"]
      },
    ])
  })
}

resource "aws_grafana_workspace" "this" {
  region                   = var.context.region
  name                     = lookup(var.names, "workspace", local.name)
  account_access_type      = "CURRENT_ACCOUNT"
  authentication_providers = ["AWS_SSO"]
  permission_type          = "CUSTOMER_MANAGED"
  data_sources             = length(var.prometheus_arns) == 0 ? ["CLOUDWATCH"] : ["CLOUDWATCH", "PROMETHEUS"]
  role_arn                 = aws_iam_role.grafana.arn

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

output "host" {
  description = "Host name of the workspace."
  value       = aws_grafana_workspace.this.endpoint
}
