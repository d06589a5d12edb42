# The bucket for the access logs of the load balancers and buckets of a region.
# include: context names regional

variable "load_balancers" {
  description = "Folders of the load balancers of layer 7."
  type        = list(string)
  default     = []
}

variable "network_load_balancers" {
  description = "Folders of the load balancers of layer 4."
  type        = list(string)
  default     = []
}

variable "buckets" {
  description = "ARNs of the buckets, by their folder."
  type        = map(string)
  default     = {}
}

locals {
  arn = aws_s3_bucket.this.arn

  delivery = {
    Effect    = "Allow"
    Principal = { Service = "delivery.logs.amazonaws.com" }
    Condition = {
      StringEquals = { "aws:SourceAccount" = var.context.account_id }
      ArnLike      = { "aws:SourceArn" = "arn:aws:logs:${var.context.region}:${var.context.account_id}:*" }
    }
  }

  statements = [
    {
      Sid       = "EncryptedTransportOnly"
      Effect    = "Deny"
      Principal = "*"
      Action    = "s3:*"
      Resource  = [local.arn, "${local.arn}/*"]
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    },
    {
      Sid       = "ServerLogs"
      Effect    = "Allow"
      Principal = { Service = "logging.s3.amazonaws.com" }
      Action    = ["s3:PutObject"]
      Resource  = [for folder in keys(var.buckets) : "${local.arn}/${folder}/*"]
      Condition = {
        StringEquals = { "aws:SourceAccount" = var.context.account_id }
        ArnLike      = { "aws:SourceArn" = values(var.buckets) }
      }
    },
    {
      Sid       = "ApplicationLogs"
      Effect    = "Allow"
      Principal = { Service = "logdelivery.elasticloadbalancing.amazonaws.com" }
      Action    = ["s3:PutObject"]
      Resource  = [for folder in var.load_balancers : "${local.arn}/${folder}/AWSLogs/${var.context.account_id}/*"]
    },
    merge(local.delivery, {
      Sid      = "NetworkLogs"
      Action   = ["s3:PutObject"]
      Resource = [for folder in var.network_load_balancers : "${local.arn}/${folder}/AWSLogs/${var.context.account_id}/*"]
    }),
    merge(local.delivery, {
      Sid      = "NetworkLogsCheck"
      Action   = ["s3:GetBucketAcl"]
      Resource = length(var.network_load_balancers) > 0 ? [local.arn] : []
    }),
  ]
}

resource "aws_s3_bucket" "this" {
  region        = var.context.region
  bucket_prefix = lookup(var.names, "bucket", "${var.context.prefix}-logs-")
  force_destroy = !var.context.deletion_protection

  tags = merge(var.tags, { Name = "${local.name}-logs" })
}

resource "aws_s3_bucket_public_access_block" "this" {
  region                  = var.context.region
  bucket                  = aws_s3_bucket.this.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_ownership_controls" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    object_ownership = "BucketOwnerEnforced"
  }
}

resource "aws_s3_bucket_versioning" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  versioning_configuration {
    status = "Enabled"
  }
}

# Load balancers can write only to buckets with SSE-S3 encryption.
resource "aws_s3_bucket_server_side_encryption_configuration" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "AES256"
    }
  }
}

resource "aws_s3_bucket_lifecycle_configuration" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    id     = "expire"
    status = "Enabled"

    filter {}

    expiration {
      days = var.context.log_retention_days
    }

    noncurrent_version_expiration {
      noncurrent_days = 30
    }

    abort_incomplete_multipart_upload {
      days_after_initiation = 7
    }
  }
}

resource "aws_s3_bucket_policy" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [for statement in local.statements : statement if length(statement.Resource) > 0]
  })

  depends_on = [aws_s3_bucket_public_access_block.this]
}

output "bucket" {
  description = "Name of the bucket, once it accepts logs."
  value       = aws_s3_bucket.this.id

  depends_on = [aws_s3_bucket_policy.this]
}
