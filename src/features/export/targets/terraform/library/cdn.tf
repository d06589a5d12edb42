# A CloudFront distribution with its cache policies and the bucket of its logs.
# include: component context names

variable "origins" {
  description = "Its origins by name, of the kind bucket, balancer or gateway. spare names the origin that answers when this one fails. viewer_host forwards the Host header. A dynamic origin is cached only on the routes with cached."
  type = map(object({
    kind        = string
    host        = string
    timeout     = optional(number)
    grpc        = optional(bool, false)
    viewer_host = optional(bool, false)
    dynamic     = optional(bool, false)
    spare       = optional(string)
  }))
}

variable "default_origin" {
  description = "Origin of the requests without a route."
  type        = string
}

variable "token" {
  description = "Value of the header X-Origin-Token, by which origins recognise this distribution."
  type        = string
  default     = null
  sensitive   = true
}

variable "token_origins" {
  description = "Origins that get the token."
  type        = list(string)
  default     = []
}

variable "viewer_address_origins" {
  description = "Origins whose X-Forwarded-For starts with the address of the viewer, whatever the viewer sends."
  type        = list(string)
  default     = []
}

variable "default_shared" {
  description = "Like shared of a route, for the requests without one."
  type        = string
  default     = null
}

variable "routes" {
  description = "Paths with their origins. The first match applies. With shared, a service is cached for ttl_seconds: public removes Set-Cookie, and anonymous also the cookies of the request."
  type = list(object({
    path   = string
    origin = string
    cached = optional(bool, false)
    shared = optional(string)
  }))
  default = []
}

variable "ttl_seconds" {
  description = "Time for which it caches a response that states none."
  type        = number
}

variable "opt_in" {
  description = "Caches a response of a service only if its headers allow it, or its route is shared. Without it, visitors can get the same Set-Cookie."
  type        = bool
  default     = false
}

variable "compress" {
  description = "Compresses responses."
  type        = bool
}

variable "key_headers" {
  description = "Headers in the cache key of the responses of services."
  type        = list(string)
  default     = []
}

variable "domains" {
  description = "Its custom domain names."
  type        = list(string)
  default     = null
}

variable "certificate_arn" {
  description = "ACM certificate of these names, in us-east-1."
  type        = string
  default     = null
}

variable "firewall_arn" {
  description = "Its web ACL."
  type        = string
  default     = null
}

variable "additional_metrics" {
  description = "Publishes the hit ratio and the latency of origins, at a charge."
  type        = bool
  default     = false
}

variable "log_region" {
  description = "Region of the logs, if CloudFront delivers none to that of the context."
  type        = string
  default     = null
}

locals {
  kinds      = toset([for origin in var.origins : origin.kind])
  host_kinds = toset([for origin in var.origins : origin.kind if origin.viewer_host])
  log_region = coalesce(var.log_region, var.context.region)

  # The managed policies CachingDisabled, AllViewer, AllViewerExceptHostHeader and SecurityHeadersPolicy.
  no_cache_policy         = "4135ea2d-6df8-44a3-9df3-4b5a84be39ad"
  viewer_host_policy      = "216adef6-5c7f-47e4-b989-5492eafa07d3"
  viewer_request_policy   = "b689b0a8-53d0-40ab-baf2-68738e2966ac"
  security_headers_policy = "67f7725c-6f97-4210-82d7-5512b31e9d03"

  # The cache policies of the shared routes, as KIND_SHARED.
  shared_policies = toset([
    for route in concat(var.routes, [{ path = "*", origin = var.default_origin, cached = true, shared = var.default_shared }]) :
    "${var.origins[route.origin].kind}_${route.shared}" if route.shared != null
  ])

  behaviours = {
    for name, origin in var.origins : name => {
      target         = origin.spare == null ? name : "${name}-or-${origin.spare}"
      methods        = concat(["GET", "HEAD", "OPTIONS"], origin.kind == "bucket" ? [] : ["DELETE", "PATCH", "POST", "PUT"])
      cache_policy   = origin.dynamic ? local.no_cache_policy : aws_cloudfront_cache_policy.this[origin.kind].id
      request_policy = origin.kind == "bucket" ? null : (origin.viewer_host ? local.viewer_host_policy : local.viewer_request_policy)
    }
  }
}

resource "aws_cloudfront_origin_access_control" "this" {
  count = contains(local.kinds, "bucket") ? 1 : 0

  name                              = lookup(var.names, "access_control", local.name)
  origin_access_control_origin_type = "s3"
  signing_behavior                  = "always"
  signing_protocol                  = "sigv4"
}

# Files have only their path as key. Responses of services also have the query and the credentials, so no caller gets those of another.
resource "aws_cloudfront_cache_policy" "this" {
  for_each = local.kinds

  name        = lookup(var.names, "${each.key}_policy", "${local.name}-${each.key}")
  min_ttl     = 0
  default_ttl = var.opt_in && each.key != "bucket" ? 0 : var.ttl_seconds
  max_ttl     = 31536000

  parameters_in_cache_key_and_forwarded_to_origin {
    enable_accept_encoding_brotli = var.compress
    enable_accept_encoding_gzip   = var.compress

    cookies_config {
      cookie_behavior = each.key == "bucket" ? "none" : "all"
    }

    headers_config {
      header_behavior = each.key == "bucket" ? "none" : "whitelist"

      dynamic "headers" {
        for_each = each.key == "bucket" ? [] : [1]

        content {
          items = concat(var.key_headers, contains(local.host_kinds, each.key) ? ["Host"] : [])
        }
      }
    }

    query_strings_config {
      query_string_behavior = each.key == "bucket" ? "none" : "all"
    }
  }
}

resource "aws_cloudfront_cache_policy" "shared" {
  for_each = local.shared_policies

  name        = lookup(var.names, "${each.key}_policy", "${local.name}-${replace(each.key, "_", "-")}")
  min_ttl     = 0
  default_ttl = var.ttl_seconds
  max_ttl     = 31536000

  parameters_in_cache_key_and_forwarded_to_origin {
    enable_accept_encoding_brotli = var.compress
    enable_accept_encoding_gzip   = var.compress

    cookies_config {
      cookie_behavior = split("_", each.key)[1] == "anonymous" ? "none" : "all"
    }

    headers_config {
      header_behavior = "whitelist"

      headers {
        items = concat(var.key_headers, contains(local.host_kinds, split("_", each.key)[0]) ? ["Host"] : [])
      }
    }

    query_strings_config {
      query_string_behavior = "all"
    }
  }

  # CloudFront deletes no policy that is in use, so the distribution must change first.
  lifecycle {
    create_before_destroy = true
  }
}

# CloudFront stores Set-Cookie with a response. Visitors who share the response must not get it. The other headers are those of SecurityHeadersPolicy.
resource "aws_cloudfront_response_headers_policy" "shared" {
  count = length(local.shared_policies) > 0 ? 1 : 0

  name = lookup(var.names, "headers_policy", local.name)

  remove_headers_config {
    items {
      header = "Set-Cookie"
    }
  }

  security_headers_config {
    content_type_options {
      override = true
    }

    frame_options {
      frame_option = "SAMEORIGIN"
      override     = false
    }

    referrer_policy {
      referrer_policy = "strict-origin-when-cross-origin"
      override        = false
    }

    strict_transport_security {
      access_control_max_age_sec = 31536000
      override                   = false
    }

    xss_protection {
      protection = true
      mode_block = true
      override   = false
    }
  }

  lifecycle {
    create_before_destroy = true
  }
}

# The rate limit of an origin counts the first address in X-Forwarded-For, which a viewer could otherwise choose.
resource "aws_cloudfront_function" "viewer_address" {
  count = min(1, length(var.viewer_address_origins))

  name    = lookup(var.names, "function", local.name)
  runtime = "cloudfront-js-2.0"
  publish = true
  code    = "function handler(event) { event.request.headers['x-forwarded-for'] = { value: event.viewer.ip }; return event.request; }"

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_cloudfront_distribution" "this" {
  comment             = local.name
  enabled             = true
  is_ipv6_enabled     = true
  http_version        = "http2and3"
  price_class         = "PriceClass_All"
  aliases             = var.domains
  default_root_object = var.origins[var.default_origin].kind == "bucket" ? "index.html" : null
  web_acl_id          = var.firewall_arn

  dynamic "origin" {
    for_each = var.origins

    content {
      origin_id                = origin.key
      domain_name              = origin.value.host
      origin_access_control_id = origin.value.kind == "bucket" ? aws_cloudfront_origin_access_control.this[0].id : null

      dynamic "custom_origin_config" {
        for_each = origin.value.kind == "bucket" ? [] : [1]

        content {
          http_port              = 80
          https_port             = 443
          origin_protocol_policy = "https-only"
          origin_ssl_protocols   = ["TLSv1.2"]
          origin_read_timeout    = origin.value.timeout
        }
      }

      dynamic "custom_header" {
        for_each = contains(var.token_origins, origin.key) ? [1] : []

        content {
          name  = "X-Origin-Token"
          value = var.token
        }
      }
    }
  }

  dynamic "origin_group" {
    for_each = { for name, origin in var.origins : name => origin.spare if origin.spare != null }

    content {
      origin_id = local.behaviours[origin_group.key].target

      failover_criteria {
        status_codes = [500, 502, 503, 504]
      }

      member {
        origin_id = origin_group.key
      }

      member {
        origin_id = origin_group.value
      }
    }
  }

  default_cache_behavior {
    target_origin_id           = local.behaviours[var.default_origin].target
    allowed_methods            = local.behaviours[var.default_origin].methods
    cache_policy_id            = var.default_shared == null ? local.behaviours[var.default_origin].cache_policy : aws_cloudfront_cache_policy.shared["${var.origins[var.default_origin].kind}_${var.default_shared}"].id
    origin_request_policy_id   = var.default_shared == "anonymous" ? null : local.behaviours[var.default_origin].request_policy
    response_headers_policy_id = var.default_shared == null ? local.security_headers_policy : aws_cloudfront_response_headers_policy.shared[0].id
    viewer_protocol_policy     = "redirect-to-https"
    cached_methods             = ["GET", "HEAD"]
    compress                   = var.compress

    dynamic "function_association" {
      for_each = contains(var.viewer_address_origins, var.default_origin) ? [1] : []

      content {
        event_type   = "viewer-request"
        function_arn = aws_cloudfront_function.viewer_address[0].arn
      }
    }

    dynamic "grpc_config" {
      for_each = var.origins[var.default_origin].grpc ? [1] : []

      content {
        enabled = true
      }
    }
  }

  dynamic "ordered_cache_behavior" {
    for_each = var.routes
    iterator = route

    content {
      path_pattern               = route.value.path
      target_origin_id           = local.behaviours[route.value.origin].target
      allowed_methods            = local.behaviours[route.value.origin].methods
      cache_policy_id            = route.value.shared != null ? aws_cloudfront_cache_policy.shared["${var.origins[route.value.origin].kind}_${route.value.shared}"].id : (route.value.cached ? aws_cloudfront_cache_policy.this[var.origins[route.value.origin].kind].id : local.behaviours[route.value.origin].cache_policy)
      origin_request_policy_id   = route.value.shared == "anonymous" ? null : local.behaviours[route.value.origin].request_policy
      response_headers_policy_id = route.value.shared == null ? local.security_headers_policy : aws_cloudfront_response_headers_policy.shared[0].id
      viewer_protocol_policy     = "redirect-to-https"
      cached_methods             = ["GET", "HEAD"]
      compress                   = var.compress

      dynamic "function_association" {
        for_each = contains(var.viewer_address_origins, route.value.origin) ? [1] : []

        content {
          event_type   = "viewer-request"
          function_arn = aws_cloudfront_function.viewer_address[0].arn
        }
      }

      dynamic "grpc_config" {
        for_each = var.origins[route.value.origin].grpc ? [1] : []

        content {
          enabled = true
        }
      }
    }
  }

  # CloudFront would cache these errors for 10 s, with any default TTL.
  dynamic "custom_error_response" {
    for_each = var.opt_in ? [404, 414, 500, 501, 502, 503, 504] : []

    content {
      error_code            = custom_error_response.value
      error_caching_min_ttl = 0
    }
  }

  restrictions {
    geo_restriction {
      restriction_type = "none"
    }
  }

  viewer_certificate {
    cloudfront_default_certificate = var.domains == null ? true : null
    acm_certificate_arn            = var.certificate_arn
    minimum_protocol_version       = var.domains == null ? null : "TLSv1.2_2021"
    ssl_support_method             = var.domains == null ? null : "sni-only"
  }

  logging_config {
    bucket          = aws_s3_bucket.logs.bucket_domain_name
    include_cookies = false
  }

  tags = local.tags

  depends_on = [aws_s3_bucket_ownership_controls.logs]
}

resource "aws_cloudfront_monitoring_subscription" "this" {
  count = var.additional_metrics ? 1 : 0

  distribution_id = aws_cloudfront_distribution.this.id

  monitoring_subscription {
    realtime_metrics_subscription_config {
      realtime_metrics_subscription_status = "Enabled"
    }
  }
}

resource "aws_s3_bucket" "logs" {
  region        = local.log_region
  bucket_prefix = lookup(var.names, "log_bucket", "${var.context.prefix}-cdn-logs-")
  force_destroy = !var.context.deletion_protection

  tags = local.tags
}

resource "aws_s3_bucket_public_access_block" "logs" {
  region                  = local.log_region
  bucket                  = aws_s3_bucket.logs.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

# CloudFront needs ACLs.
resource "aws_s3_bucket_ownership_controls" "logs" {
  region = local.log_region
  bucket = aws_s3_bucket.logs.id

  rule {
    object_ownership = "BucketOwnerPreferred"
  }
}

resource "aws_s3_bucket_versioning" "logs" {
  region = local.log_region
  bucket = aws_s3_bucket.logs.id

  versioning_configuration {
    status = "Enabled"
  }
}

# CloudFront can write only to buckets with SSE-S3 encryption.
resource "aws_s3_bucket_server_side_encryption_configuration" "logs" {
  region = local.log_region
  bucket = aws_s3_bucket.logs.id

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "AES256"
    }
  }
}

resource "aws_s3_bucket_lifecycle_configuration" "logs" {
  region = local.log_region
  bucket = aws_s3_bucket.logs.id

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

resource "aws_s3_bucket_policy" "logs" {
  region = local.log_region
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
        Condition = { Bool = { "aws:SecureTransport" = "false" } }
      },
    ]
  })

  depends_on = [aws_s3_bucket_public_access_block.logs]
}

output "id" {
  description = "ID of the distribution."
  value       = aws_cloudfront_distribution.this.id
}

output "arn" {
  description = "ARN of the distribution."
  value       = aws_cloudfront_distribution.this.arn
}

output "host" {
  description = "Its DNS name."
  value       = aws_cloudfront_distribution.this.domain_name
}

output "zone_id" {
  description = "Hosted zone of that name, for alias records."
  value       = aws_cloudfront_distribution.this.hosted_zone_id
}
