# An application of EMR Serverless, with the role of its jobs.
# include: component context names

variable "engine" {
  description = "spark or hive."
  type        = string
  default     = "spark"
}

variable "release" {
  description = "Release label of EMR."
  type        = string
}

variable "cores" {
  description = "Most cores of all jobs together."
  type        = number
}

variable "memory_gb" {
  description = "Most memory of all jobs together."
  type        = number
}

variable "permissions" {
  description = "IAM permissions for the calls of the design."
  type = list(object({
    actions   = list(string)
    resources = list(string)
    condition = optional(map(map(list(string))))
  }))
  default = []
}

resource "aws_emrserverless_application" "this" {
  region        = var.context.region
  name          = lookup(var.names, "application", local.name)
  release_label = var.release
  type          = var.engine

  maximum_capacity {
    cpu    = "${var.cores} vCPU"
    memory = "${var.memory_gb} GB"
  }

  auto_start_configuration {
    enabled = true
  }

  auto_stop_configuration {
    enabled              = true
    idle_timeout_minutes = 15
  }

  tags = local.tags
}

resource "aws_iam_role" "jobs" {
  name                 = lookup(var.names, "role", "${local.name}-jobs")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "emr-serverless.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy" "jobs" {
  count = length(var.permissions) > 0 ? 1 : 0

  name = "read"
  role = aws_iam_role.jobs.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [for permission in var.permissions : merge(
      { Effect = "Allow", Action = permission.actions, Resource = permission.resources },
      { for condition in permission.condition[*] : "Condition" => condition },
    )]
  })
}

output "id" {
  description = "ID of the application."
  value       = aws_emrserverless_application.this.id
}

output "arn" {
  description = "ARN of the application."
  value       = aws_emrserverless_application.this.arn
}

output "role" {
  description = "Name and ARN of the IAM role of the jobs."
  value       = { name = aws_iam_role.jobs.name, arn = aws_iam_role.jobs.arn }
}
