# An object store: a versioned and encrypted S3 bucket, which is private by default.
# include: component context names

variable "log_bucket" {
  description = "Bucket for its access logs."
  type        = string
}

variable "transitions" {
  description = "Ages at which objects move to colder storage."
  type = list(object({
    days          = number
    storage_class = string
  }))
  default = []
}

variable "expiration_days" {
  description = "Age at which an object becomes an old version. With null, objects stay."
  type        = number
  default     = null
}

variable "old_version_days" {
  description = "Retention of overwritten and deleted objects."
  type        = number
  default     = 30
}

variable "lock_days" {
  description = "Time for which nobody can delete a new version, not even the root user."
  type        = number
  default     = null
}

variable "public_read" {
  description = "Lets everyone get its objects. It then uses the keys of S3, and accepts but ignores public ACLs."
  type        = bool
  default     = false
}

variable "cors_methods" {
  description = "Methods that browsers may send."
  type        = list(string)
  default     = []
}

variable "cdn_arns" {
  description = "CloudFront distributions that may read it."
  type        = list(string)
  default     = []
}

resource "aws_s3_bucket" "this" {
  region        = var.context.region
  bucket_prefix = lookup(var.names, "bucket", "${local.name}-")

  tags = local.tags
}

resource "aws_s3_bucket_public_access_block" "this" {
  region                  = var.context.region
  bucket                  = aws_s3_bucket.this.id
  block_public_acls       = !var.public_read
  block_public_policy     = !var.public_read
  ignore_public_acls      = true
  restrict_public_buckets = !var.public_read
}

resource "aws_s3_bucket_ownership_controls" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    object_ownership = var.public_read ? "BucketOwnerPreferred" : "BucketOwnerEnforced"
  }
}

resource "aws_s3_bucket_versioning" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  versioning_configuration {
    status = "Enabled"
  }
}

resource "aws_s3_bucket_server_side_encryption_configuration" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    bucket_key_enabled = !var.public_read

    apply_server_side_encryption_by_default {
      sse_algorithm     = var.public_read ? "AES256" : "aws:kms"
      kms_master_key_id = var.public_read ? null : var.context.data_key_arn
    }
  }
}

resource "aws_s3_bucket_logging" "this" {
  region        = var.context.region
  bucket        = aws_s3_bucket.this.id
  target_bucket = var.log_bucket
  target_prefix = "${local.slug}/"
}

resource "aws_s3_bucket_policy" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = flatten([
      {
        Sid       = "EncryptedTransportOnly"
        Effect    = "Deny"
        Principal = "*"
        Action    = "s3:*"
        Resource  = [aws_s3_bucket.this.arn, "${aws_s3_bucket.this.arn}/*"]
        Condition = { Bool = { "aws:SecureTransport" = "false" } }
      },
      length(var.cdn_arns) == 0 ? [] : [{
        Sid       = "Cdn"
        Effect    = "Allow"
        Principal = { Service = "cloudfront.amazonaws.com" }
        Action    = ["s3:GetObject"]
        Resource  = ["${aws_s3_bucket.this.arn}/*"]
        Condition = { StringEquals = { "aws:SourceArn" = var.cdn_arns } }
      }],
      !var.public_read ? [] : [{
        Sid       = "PublicRead"
        Effect    = "Allow"
        Principal = "*"
        Action    = ["s3:GetObject"]
        Resource  = ["${aws_s3_bucket.this.arn}/*"]
      }],
    ])
  })

  depends_on = [aws_s3_bucket_public_access_block.this]
}

resource "aws_s3_bucket_lifecycle_configuration" "this" {
  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    id     = "age"
    status = "Enabled"

    filter {}

    dynamic "transition" {
      for_each = var.transitions

      content {
        days          = transition.value.days
        storage_class = transition.value.storage_class
      }
    }

    dynamic "expiration" {
      for_each = var.expiration_days[*]

      content {
        days = expiration.value
      }
    }

    noncurrent_version_expiration {
      noncurrent_days = var.old_version_days
    }

    abort_incomplete_multipart_upload {
      days_after_initiation = 7
    }
  }

  depends_on = [aws_s3_bucket_versioning.this]
}

# No cookie authorizes a request, so any origin may send one.
resource "aws_s3_bucket_cors_configuration" "this" {
  count = length(var.cors_methods) == 0 ? 0 : 1

  region = var.context.region
  bucket = aws_s3_bucket.this.id

  cors_rule {
    allowed_origins = ["*"]
    allowed_methods = var.cors_methods
    allowed_headers = ["*"]
    expose_headers  = ["ETag"]
    max_age_seconds = 7200
  }
}

resource "aws_s3_bucket_object_lock_configuration" "this" {
  count = var.lock_days == null ? 0 : 1

  region = var.context.region
  bucket = aws_s3_bucket.this.id

  rule {
    default_retention {
      mode = "COMPLIANCE"
      days = var.lock_days
    }
  }

  depends_on = [aws_s3_bucket_versioning.this]
}

output "name" {
  description = "Name of the bucket."
  value       = aws_s3_bucket.this.id
}

output "arn" {
  description = "ARN of the bucket."
  value       = aws_s3_bucket.this.arn
}

output "domain_name" {
  description = "Regional host name, for a CDN."
  value       = aws_s3_bucket.this.bucket_regional_domain_name
}
