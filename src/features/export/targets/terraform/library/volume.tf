# An EBS volume with its snapshots.
# include: component context names

variable "zone" {
  description = "Availability zone. A change replaces the volume."
  type        = string
}

variable "type" {
  description = "Volume type."
  type        = string
  default     = "gp3"
}

variable "storage_gib" {
  description = "Size of the volume."
  type        = number
}

variable "iops" {
  description = "Provisioned operations per second."
  type        = number
  default     = null
}

variable "throughput_mibps" {
  description = "Provisioned throughput."
  type        = number
  default     = null
}

variable "snapshots" {
  description = "Interval of the snapshots, and the number that is kept."
  type        = object({ hours = number, keep = number })
  default     = null
}

resource "aws_ebs_volume" "this" {
  region            = var.context.region
  availability_zone = var.zone
  type              = var.type
  size              = var.storage_gib
  iops              = var.iops
  throughput        = var.throughput_mibps
  encrypted         = true
  kms_key_id        = var.context.data_key_arn
  final_snapshot    = true

  tags = merge(local.tags, { Name = local.name })

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_iam_role" "snapshots" {
  count = var.snapshots == null ? 0 : 1

  name                 = lookup(var.names, "role", "${local.name}-snapshots")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "dlm.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy_attachment" "snapshots" {
  count = var.snapshots == null ? 0 : 1

  role       = aws_iam_role.snapshots[0].name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AWSDataLifecycleManagerServiceRole"
}

resource "aws_dlm_lifecycle_policy" "this" {
  count = var.snapshots == null ? 0 : 1

  region             = var.context.region
  description        = "Snapshots of ${local.slug}"
  execution_role_arn = aws_iam_role.snapshots[0].arn
  state              = "ENABLED"

  policy_details {
    resource_types = ["VOLUME"]
    target_tags    = { Name = local.name }

    schedule {
      name      = "snapshots"
      copy_tags = true

      create_rule {
        interval      = var.snapshots.hours
        interval_unit = "HOURS"
        times         = ["03:00"]
      }

      retain_rule {
        count = var.snapshots.keep
      }
    }
  }

  tags = local.tags
}

output "arn" {
  description = "ARN of the volume."
  value       = aws_ebs_volume.this.arn
}
