# Access logs in main (region), site.arch:3
resource "aws_s3_bucket" "logs" {
  bucket_prefix = "${local.name}-logs-"
  force_destroy = var.deletion_protection == false

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-logs"
  })
}

resource "aws_s3_bucket_public_access_block" "logs" {
  bucket                  = aws_s3_bucket.logs.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_ownership_controls" "logs" {
  bucket = aws_s3_bucket.logs.id

  rule {
    object_ownership = "BucketOwnerEnforced"
  }
}

resource "aws_s3_bucket_versioning" "logs" {
  bucket = aws_s3_bucket.logs.id

  versioning_configuration {
    status = "Enabled"
  }
}

# Load balancers can write only to buckets with SSE-S3 encryption.
resource "aws_s3_bucket_server_side_encryption_configuration" "logs" {
  bucket = aws_s3_bucket.logs.id

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "AES256"
    }
  }
}

resource "aws_s3_bucket_lifecycle_configuration" "logs" {
  bucket = aws_s3_bucket.logs.id

  rule {
    id     = "expire"
    status = "Enabled"

    filter {}

    expiration {
      days = var.log_retention_days
    }

    noncurrent_version_expiration {
      noncurrent_days = 30
    }

    abort_incomplete_multipart_upload {
      days_after_initiation = 7
    }
  }
}

resource "aws_s3_bucket_policy" "logs" {
  bucket = aws_s3_bucket.logs.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid       = "EncryptedTransportOnly"
        Effect    = "Deny"
        Principal = "*"
        Action    = "s3:*"
        Resource  = [aws_s3_bucket.logs.arn, "${aws_s3_bucket.logs.arn}/*"]
        Condition = {
          Bool = {
            "aws:SecureTransport" = "false"
          }
        }
      },
      {
        Sid    = "ApplicationLogs"
        Effect = "Allow"
        Principal = {
          Service = "logdelivery.elasticloadbalancing.amazonaws.com"
        }
        Action   = ["s3:PutObject"]
        Resource = ["${aws_s3_bucket.logs.arn}/entry/AWSLogs/${data.aws_caller_identity.current.account_id}/*"]
      },
    ]
  })

  depends_on = [aws_s3_bucket_public_access_block.logs]
}

# Application Load Balancer: entry (load_balancer), site.arch:7
resource "aws_lb" "entry" {
  name                       = "${local.name}-entry"
  load_balancer_type         = "application"
  internal                   = false
  subnets                    = [for subnet in aws_subnet.public : subnet.id]
  security_groups            = [aws_security_group.entry.id]
  enable_deletion_protection = var.deletion_protection
  drop_invalid_header_fields = true
  desync_mitigation_mode     = "defensive"
  idle_timeout               = 60

  access_logs {
    bucket  = aws_s3_bucket.logs.id
    prefix  = "entry"
    enabled = true
  }

  tags = local.tags.entry

  # Access logs and internet traffic need these first.
  depends_on = [aws_s3_bucket_policy.logs, aws_internet_gateway.main]
}

resource "aws_lb_target_group" "entry_api" {
  name_prefix                   = "api-"
  vpc_id                        = aws_vpc.main.id
  target_type                   = "ip"
  port                          = 8080
  protocol                      = "HTTP"
  deregistration_delay          = 30
  load_balancing_algorithm_type = "round_robin"

  health_check {
    protocol            = "HTTP"
    path                = "/"
    matcher             = "200-399"
    interval            = 10
    timeout             = 5
    healthy_threshold   = 2
    unhealthy_threshold = 3
  }

  tags = merge(local.tags.entry, {
    Name = "${local.name}-entry-api"
  })

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_lb_listener" "entry_main" {
  load_balancer_arn = aws_lb.entry.arn
  port              = 443
  protocol          = "HTTPS"
  ssl_policy        = "ELBSecurityPolicy-TLS13-1-2-Res-2021-06"
  certificate_arn   = var.entry_certificate_arn

  default_action {
    type  = "authenticate-oidc"
    order = 1

    authenticate_oidc {
      issuer                 = var.entry_oidc_issuer
      authorization_endpoint = var.entry_oidc_authorization_endpoint
      token_endpoint         = var.entry_oidc_token_endpoint
      user_info_endpoint     = var.entry_oidc_user_info_endpoint
      client_id              = var.entry_oidc_client_id
      client_secret          = var.entry_oidc_client_secret
    }
  }

  default_action {
    type             = "forward"
    order            = 2
    target_group_arn = aws_lb_target_group.entry_api.arn
  }

  tags = local.tags.entry
}

resource "aws_lb_listener" "entry_redirect" {
  load_balancer_arn = aws_lb.entry.arn
  port              = 80
  protocol          = "HTTP"

  default_action {
    type = "redirect"

    redirect {
      port        = "443"
      protocol    = "HTTPS"
      status_code = "HTTP_301"
    }
  }

  tags = local.tags.entry
}

resource "aws_wafv2_web_acl" "entry" {
  name  = "${local.name}-entry"
  scope = "REGIONAL"

  default_action {
    allow {}
  }

  rule {
    name     = "rate-limit"
    priority = 0

    action {
      block {}
    }

    statement {
      rate_based_statement {
        limit                 = 3000
        evaluation_window_sec = 60
        aggregate_key_type    = "IP"
      }
    }

    visibility_config {
      cloudwatch_metrics_enabled = true
      metric_name                = "entry-rate-limit"
      sampled_requests_enabled   = true
    }
  }

  visibility_config {
    cloudwatch_metrics_enabled = true
    metric_name                = "entry"
    sampled_requests_enabled   = true
  }

  tags = local.tags.entry
}

# WAF writes only to log groups whose name starts with aws-waf-logs-.
resource "aws_cloudwatch_log_group" "entry_firewall" {
  name              = "aws-waf-logs-${local.name}-entry"
  retention_in_days = var.log_retention_days
  kms_key_id        = aws_kms_key.logs.arn

  tags = local.tags.entry
}

resource "aws_wafv2_web_acl_logging_configuration" "entry" {
  resource_arn            = aws_wafv2_web_acl.entry.arn
  log_destination_configs = [aws_cloudwatch_log_group.entry_firewall.arn]

  redacted_fields {
    single_header {
      name = "authorization"
    }
  }

  redacted_fields {
    single_header {
      name = "cookie"
    }
  }

  logging_filter {
    default_behavior = "DROP"

    filter {
      behavior    = "KEEP"
      requirement = "MEETS_ANY"

      condition {
        action_condition {
          action = "BLOCK"
        }
      }

      condition {
        action_condition {
          action = "COUNT"
        }
      }

      condition {
        action_condition {
          action = "EXCLUDED_AS_COUNT"
        }
      }
    }
  }
}

resource "aws_wafv2_web_acl_association" "entry" {
  resource_arn = aws_lb.entry.arn
  web_acl_arn  = aws_wafv2_web_acl.entry.arn
}
