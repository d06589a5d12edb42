# The subnet group and the monitoring role of the SQL databases of a region.
# include: context networked names regional

resource "aws_db_subnet_group" "this" {
  region      = var.context.region
  name        = local.name
  description = "Databases of ${var.context.prefix}"
  subnet_ids  = [for subnet in var.network.isolated_subnets : subnet.id]

  tags = merge(var.tags, { Name = local.name })
}

resource "aws_iam_role" "monitoring" {
  name                 = lookup(var.names, "role", "${local.name}-database-monitoring")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "monitoring.rds.amazonaws.com" }
    }]
  })

  tags = merge(var.tags, { Name = "${local.name}-database-monitoring" })
}

resource "aws_iam_role_policy_attachment" "monitoring" {
  role       = aws_iam_role.monitoring.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AmazonRDSEnhancedMonitoringRole"
}

output "subnet_group" {
  description = "Name of the subnet group."
  value       = aws_db_subnet_group.this.name
}

output "monitoring_role_arn" {
  description = "Role for Enhanced Monitoring."
  value       = aws_iam_role.monitoring.arn

  depends_on = [aws_iam_role_policy_attachment.monitoring]
}
