# The web ACL of a load balancer or a CDN: the rate limit first, then the managed rules of AWS.
# include: component context names

variable "load_balancer" {
  description = "The load balancer that it protects. With null, it is for a CDN, and is in us-east-1."
  type        = object({ arn = string })
  default     = null
}

variable "rate_limit" {
  description = "Limit per client, or for all together. header has the address of the client behind a proxy."
  type = object({
    requests       = number
    window_seconds = number
    per            = string
    header         = optional(string)
  })
  default = null
}

variable "managed_rules" {
  description = "Rule groups of AWS, in their order."
  type        = list(string)
  default     = []
}

variable "only_count" {
  description = "Counts the matches of these groups, and blocks none."
  type        = bool
  default     = false
}

variable "uploads" {
  description = "Accepts bodies of more than 8 KiB."
  type        = bool
  default     = false
}

variable "log_key_arn" {
  description = "KMS key of its log, in its region."
  type        = string
}

locals {
  region = var.load_balancer == null ? "us-east-1" : var.context.region
}

resource "aws_wafv2_web_acl" "this" {
  region = local.region
  name   = lookup(var.names, "web_acl", local.name)
  scope  = var.load_balancer == null ? "CLOUDFRONT" : "REGIONAL"

  default_action {
    allow {}
  }

  dynamic "rule" {
    for_each = var.rate_limit[*]

    content {
      name     = "rate-limit"
      priority = 0

      action {
        block {}
      }

      statement {
        rate_based_statement {
          limit                 = rule.value.requests
          evaluation_window_sec = rule.value.window_seconds
          aggregate_key_type    = rule.value.per == "all" ? "CONSTANT" : rule.value.header == null ? "IP" : "FORWARDED_IP"

          dynamic "forwarded_ip_config" {
            for_each = rule.value.header[*]

            content {
              header_name       = rule.value.header
              fallback_behavior = "MATCH"
            }
          }

          # A limit for all clients needs a property that all requests have.
          dynamic "scope_down_statement" {
            for_each = rule.value.per == "all" ? [1] : []

            content {
              byte_match_statement {
                search_string         = "/"
                positional_constraint = "STARTS_WITH"

                field_to_match {
                  uri_path {}
                }

                text_transformation {
                  priority = 0
                  type     = "NONE"
                }
              }
            }
          }
        }
      }

      visibility_config {
        cloudwatch_metrics_enabled = true
        sampled_requests_enabled   = true
        metric_name                = "${local.slug}-rate-limit"
      }
    }
  }

  dynamic "rule" {
    for_each = var.managed_rules

    content {
      name     = rule.value
      priority = rule.key + 1

      override_action {
        dynamic "count" {
          for_each = var.only_count ? [1] : []

          content {}
        }

        dynamic "none" {
          for_each = var.only_count ? [] : [1]

          content {}
        }
      }

      statement {
        managed_rule_group_statement {
          vendor_name = "AWS"
          name        = rule.value

          dynamic "rule_action_override" {
            for_each = var.uploads && rule.value == "AWSManagedRulesCommonRuleSet" ? [1] : []

            content {
              name = "SizeRestrictions_BODY"

              action_to_use {
                count {}
              }
            }
          }
        }
      }

      visibility_config {
        cloudwatch_metrics_enabled = true
        sampled_requests_enabled   = true
        metric_name                = "${local.slug}-${rule.value}"
      }
    }
  }

  visibility_config {
    cloudwatch_metrics_enabled = true
    sampled_requests_enabled   = true
    metric_name                = local.slug
  }

  tags = local.tags
}

resource "aws_wafv2_web_acl_association" "this" {
  count = var.load_balancer == null ? 0 : 1

  region       = local.region
  resource_arn = var.load_balancer.arn
  web_acl_arn  = aws_wafv2_web_acl.this.arn
}

# WAF writes only to log groups whose name starts with aws-waf-logs-.
resource "aws_cloudwatch_log_group" "this" {
  region            = local.region
  name              = "aws-waf-logs-${local.name}"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.log_key_arn

  tags = local.tags
}

resource "aws_wafv2_web_acl_logging_configuration" "this" {
  region                  = local.region
  resource_arn            = aws_wafv2_web_acl.this.arn
  log_destination_configs = [aws_cloudwatch_log_group.this.arn]

  dynamic "redacted_fields" {
    for_each = ["authorization", "cookie"]

    content {
      single_header {
        name = redacted_fields.value
      }
    }
  }

  logging_filter {
    default_behavior = "DROP"

    filter {
      behavior    = "KEEP"
      requirement = "MEETS_ANY"

      dynamic "condition" {
        for_each = ["BLOCK", "COUNT", "EXCLUDED_AS_COUNT"]

        content {
          action_condition {
            action = condition.value
          }
        }
      }
    }
  }
}

output "arn" {
  description = "ARN of the web ACL."
  value       = aws_wafv2_web_acl.this.arn
}
