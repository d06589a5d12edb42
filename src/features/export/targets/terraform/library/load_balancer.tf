# A load balancer with its listeners, and a target group for each service behind it.
# include: component context networked title names caller alarmed

variable "layer" {
  description = "7 for an Application Load Balancer, 4 for a Network Load Balancer."
  type        = number
  default     = 7
}

variable "public" {
  description = "Gives it addresses on the internet."
  type        = bool
}

variable "public_ports" {
  description = "Ports that accept connections from any address."
  type        = list(number)
  default     = []
}

variable "cdn" {
  description = "Admits only the addresses in the prefix list of CloudFront, and only requests with cdn_token. The listener waits for the IDs of the distributions that send it. The default target then needs a route."
  type = object({
    prefix_list_id = string
    distributions  = list(string)
  })
  default = null
}

variable "cdn_token" {
  description = "Value of the header X-Origin-Token that these distributions send."
  type        = string
  default     = null
  sensitive   = true
}

variable "zones" {
  description = "Zones in which it runs. Null is all zones of the network."
  type        = list(string)
  default     = null
}

variable "port" {
  description = "Port of the listener."
  type        = number
  default     = 443
}

variable "protocol" {
  description = "Protocol of the listener: HTTP, HTTPS, TCP or TLS."
  type        = string
  default     = "HTTPS"
}

variable "certificate_arn" {
  description = "ACM certificate of the listener."
  type        = string
  default     = null
}

variable "redirect_http" {
  description = "Sends requests on port 80 on to the listener."
  type        = bool
  default     = true
}

variable "alpn_policy" {
  description = "ALPN policy of a TLS listener."
  type        = string
  default     = null
}

variable "idle_timeout" {
  description = "Seconds after which layer 7 closes a silent connection."
  type        = number
  default     = 60
}

variable "log_bucket" {
  description = "Bucket for its access logs."
  type        = string
  default     = null
}

variable "targets" {
  description = "The services behind it, by name. Those with a weight share their requests."
  type = map(object({
    port             = number
    protocol         = optional(string, "HTTP")
    protocol_version = optional(string)
    algorithm        = optional(string, "round_robin")
    avoid_outliers   = optional(bool, false)
    weight           = optional(number)
    sticky           = optional(string)
    sticky_seconds   = optional(number)
    drain_seconds    = optional(number, 30)
    health_protocol  = optional(string, "HTTP")
    health_path      = optional(string, "/")
    health_codes     = optional(string, "200-399")
    health_interval  = optional(number, 30)
    health_timeout   = optional(number, 5)
    healthy_after    = optional(number, 2)
    unhealthy_after  = optional(number, 2)
  }))
}

variable "default_target" {
  description = "Target of the requests without a route. Null is the only target."
  type        = string
  default     = null
}

variable "routes" {
  description = "Rules that choose a target. The lowest priority comes first."
  type = map(object({
    priority = number
    path     = string
    method   = optional(string)
    target   = string
  }))
  default = {}
}

variable "mutual_tls" {
  description = "Requires certificates of clients."
  type        = object({ trust_store_arn = string })
  default     = null
}

variable "cognito" {
  description = "Signs users in with Cognito."
  type = object({
    user_pool_arn       = string
    user_pool_client_id = string
    user_pool_domain    = string
  })
  default = null
}

variable "oidc" {
  description = "Signs users in with another provider."
  type = object({
    issuer                 = string
    authorization_endpoint = string
    token_endpoint         = string
    user_info_endpoint     = string
    client_id              = string
  })
  default = null
}

variable "oidc_client_secret" {
  description = "Client secret at that provider."
  type        = string
  default     = null
  sensitive   = true
}

locals {
  is_http        = var.layer == 7
  subnets        = var.public ? var.network.public_subnets : var.network.private_subnets
  default_target = var.default_target == null ? one(keys(var.targets)) : var.default_target
  weighted       = { for name, target in var.targets : name => target if target.weight != null }
  sticky_seconds = distinct([for target in local.weighted : target.sticky_seconds if target.sticky != null])
  forward_order  = var.cognito == null && var.oidc == null ? null : 2
}

module "security_group" {
  source = "../security_group"

  name         = local.name
  title        = local.title
  context      = var.context
  vpc_id       = var.network.vpc_id
  tags         = local.tags
  calls        = var.calls
  public_ports = var.public_ports
}

# The prefix list counts as 55 of the 60 rules of a security group.
resource "aws_vpc_security_group_ingress_rule" "cloudfront" {
  count = var.cdn == null ? 0 : 1

  region            = var.context.region
  security_group_id = module.security_group.id
  description       = "CloudFront calls ${local.title}"
  ip_protocol       = "tcp"
  from_port         = var.port
  to_port           = var.port
  prefix_list_id    = var.cdn.prefix_list_id

  tags = local.tags
}

resource "aws_lb" "this" {
  region                           = var.context.region
  name                             = lookup(var.names, "load_balancer", local.name)
  load_balancer_type               = local.is_http ? "application" : "network"
  internal                         = !var.public
  subnets                          = [for zone in coalesce(var.zones, keys(local.subnets)) : local.subnets[zone].id]
  security_groups                  = [module.security_group.id]
  enable_deletion_protection       = var.context.deletion_protection
  drop_invalid_header_fields       = local.is_http ? true : null
  desync_mitigation_mode           = local.is_http ? "defensive" : null
  idle_timeout                     = local.is_http ? var.idle_timeout : null
  enable_cross_zone_load_balancing = local.is_http ? null : true

  # Layer 4 logs only connections with TLS.
  dynamic "access_logs" {
    for_each = local.is_http || var.protocol == "TLS" ? [1] : []

    content {
      bucket  = var.log_bucket
      prefix  = local.slug
      enabled = true
    }
  }

  tags = local.tags
}

resource "aws_lb_target_group" "this" {
  for_each = var.targets

  region                            = var.context.region
  name_prefix                       = "${trimsuffix(substr(replace(each.key, "_", "-"), 0, 5), "-")}-"
  vpc_id                            = var.network.vpc_id
  target_type                       = "ip"
  port                              = each.value.port
  protocol                          = each.value.protocol
  protocol_version                  = each.value.protocol_version
  deregistration_delay              = each.value.drain_seconds
  load_balancing_algorithm_type     = local.is_http ? each.value.algorithm : null
  load_balancing_anomaly_mitigation = each.value.avoid_outliers ? "on" : null

  health_check {
    protocol            = each.value.health_protocol
    path                = each.value.health_protocol == "TCP" ? null : each.value.health_path
    matcher             = each.value.health_protocol == "TCP" ? null : each.value.health_codes
    interval            = each.value.health_interval
    timeout             = each.value.health_timeout
    healthy_threshold   = each.value.healthy_after
    unhealthy_threshold = each.value.unhealthy_after
  }

  dynamic "stickiness" {
    for_each = each.value.sticky[*]

    content {
      enabled         = true
      type            = stickiness.value
      cookie_duration = stickiness.value == "lb_cookie" ? each.value.sticky_seconds : null
    }
  }

  tags = merge(local.tags, { Name = "${local.name}-${replace(each.key, "_", "-")}" })

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_lb_listener" "main" {
  count = min(1, length(var.targets))

  region            = var.context.region
  load_balancer_arn = aws_lb.this.arn
  port              = var.port
  protocol          = var.protocol
  ssl_policy        = contains(["HTTPS", "TLS"], var.protocol) ? "ELBSecurityPolicy-TLS13-1-2-Res-2021-06" : null
  alpn_policy       = var.alpn_policy
  certificate_arn   = var.certificate_arn

  dynamic "mutual_authentication" {
    for_each = var.mutual_tls[*]

    content {
      mode            = "verify"
      trust_store_arn = var.mutual_tls.trust_store_arn
    }
  }

  dynamic "default_action" {
    for_each = var.cognito[*]

    content {
      type  = "authenticate-cognito"
      order = 1

      authenticate_cognito {
        user_pool_arn       = var.cognito.user_pool_arn
        user_pool_client_id = var.cognito.user_pool_client_id
        user_pool_domain    = var.cognito.user_pool_domain
      }
    }
  }

  dynamic "default_action" {
    for_each = var.oidc[*]

    content {
      type  = "authenticate-oidc"
      order = 1

      authenticate_oidc {
        issuer                 = var.oidc.issuer
        authorization_endpoint = var.oidc.authorization_endpoint
        token_endpoint         = var.oidc.token_endpoint
        user_info_endpoint     = var.oidc.user_info_endpoint
        client_id              = var.oidc.client_id
        client_secret          = var.oidc_client_secret
      }
    }
  }

  default_action {
    type             = var.cdn == null ? "forward" : "fixed-response"
    order            = local.forward_order
    target_group_arn = var.cdn == null && var.targets[local.default_target].weight == null ? aws_lb_target_group.this[local.default_target].arn : null

    dynamic "fixed_response" {
      for_each = var.cdn == null ? [] : [1]

      content {
        content_type = "text/plain"
        status_code  = "403"
      }
    }

    dynamic "forward" {
      for_each = var.cdn == null && var.targets[local.default_target].weight != null ? [1] : []

      content {
        dynamic "target_group" {
          for_each = local.weighted

          content {
            arn    = aws_lb_target_group.this[target_group.key].arn
            weight = target_group.value.weight
          }
        }

        dynamic "stickiness" {
          for_each = local.sticky_seconds

          content {
            enabled  = true
            duration = stickiness.value
          }
        }
      }
    }
  }

  tags = local.tags
}

resource "aws_lb_listener_rule" "this" {
  for_each = var.routes

  region       = var.context.region
  listener_arn = aws_lb_listener.main[0].arn
  priority     = each.value.priority

  condition {
    path_pattern {
      values = [each.value.path]
    }
  }

  dynamic "condition" {
    for_each = each.value.method[*]

    content {
      http_request_method {
        values = [condition.value]
      }
    }
  }

  dynamic "condition" {
    for_each = var.cdn == null ? [] : [1]

    content {
      http_header {
        http_header_name = "X-Origin-Token"
        values           = [var.cdn_token]
      }
    }
  }

  dynamic "action" {
    for_each = var.cognito[*]

    content {
      type  = "authenticate-cognito"
      order = 1

      authenticate_cognito {
        user_pool_arn       = var.cognito.user_pool_arn
        user_pool_client_id = var.cognito.user_pool_client_id
        user_pool_domain    = var.cognito.user_pool_domain
      }
    }
  }

  dynamic "action" {
    for_each = var.oidc[*]

    content {
      type  = "authenticate-oidc"
      order = 1

      authenticate_oidc {
        issuer                 = var.oidc.issuer
        authorization_endpoint = var.oidc.authorization_endpoint
        token_endpoint         = var.oidc.token_endpoint
        user_info_endpoint     = var.oidc.user_info_endpoint
        client_id              = var.oidc.client_id
        client_secret          = var.oidc_client_secret
      }
    }
  }

  action {
    type             = "forward"
    order            = local.forward_order
    target_group_arn = var.targets[each.value.target].weight == null ? aws_lb_target_group.this[each.value.target].arn : null

    dynamic "forward" {
      for_each = var.targets[each.value.target].weight[*]

      content {
        dynamic "target_group" {
          for_each = local.weighted

          content {
            arn    = aws_lb_target_group.this[target_group.key].arn
            weight = target_group.value.weight
          }
        }

        dynamic "stickiness" {
          for_each = local.sticky_seconds

          content {
            enabled  = true
            duration = stickiness.value
          }
        }
      }
    }
  }

  tags = local.tags
}

resource "aws_lb_listener" "redirect" {
  count = var.redirect_http ? 1 : 0

  region            = var.context.region
  load_balancer_arn = aws_lb.this.arn
  port              = 80
  protocol          = "HTTP"

  default_action {
    type = "redirect"

    redirect {
      port        = var.port
      protocol    = "HTTPS"
      status_code = "HTTP_301"
    }
  }

  tags = local.tags
}

locals {
  alarms = {
    unhealthy = {
      description = "${var.name} has targets that fail their health checks"
      metric      = "UnHealthyHostCount"
      statistic   = "Maximum"
      threshold   = 0
    }
    refusals = {
      description = "${var.name} returns 5xx errors without a response from its targets"
      metric      = "HTTPCode_ELB_5XX_Count"
      statistic   = "Sum"
      threshold   = 10
    }
    failures = {
      description = "${var.name} gets 5xx errors from its targets for more than 5% of requests"
      sum_of      = ["HTTPCode_Target_5XX_Count"]
      divided_by  = ["RequestCount"]
      threshold   = 0.05
    }
    ports = {
      description = "${var.name} has no ports left for connections to its targets"
      metric      = "PortAllocationErrorCount"
      statistic   = "Sum"
      threshold   = 0
    }
  }
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = local.is_http ? "AWS/ApplicationELB" : "AWS/NetworkELB"

  subjects = merge({ this = { "" = { LoadBalancer = aws_lb.this.arn_suffix } } }, {
    for name, group in aws_lb_target_group.this :
    "target_${name}" => { "" = { LoadBalancer = aws_lb.this.arn_suffix, TargetGroup = group.arn_suffix } }
  })

  defaults = merge(
    { for key in local.is_http ? ["refusals", "failures"] : ["ports"] : key => local.alarms[key] },
    { for name in keys(var.targets) : "${name}_unhealthy" => merge(local.alarms.unhealthy, { of = "target_${name}" }) },
  )
}

output "endpoint" {
  description = "Its port, security_group_id and tags, for the input calls of its callers."
  value = {
    port              = var.port
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

output "host" {
  description = "Its DNS name."
  value       = aws_lb.this.dns_name
}

output "zone_id" {
  description = "Hosted zone of that name, for alias records."
  value       = aws_lb.this.zone_id
}

output "arn" {
  description = "Its ARN, for a firewall."
  value       = aws_lb.this.arn
}

output "arn_suffix" {
  description = "Its name in metrics."
  value       = aws_lb.this.arn_suffix
}

output "listener_arn" {
  description = "ARN of the listener, for a gateway."
  value       = one(aws_lb_listener.main[*].arn)
}

output "targets" {
  description = "The arn, arn_suffix and port of each target group, once a listener forwards to it. ECS rejects it earlier."
  value = {
    for name, group in aws_lb_target_group.this : name => { arn = group.arn, arn_suffix = group.arn_suffix, port = group.port }
  }

  depends_on = [aws_lb_listener.main, aws_lb_listener_rule.this]
}

output "facts" {
  description = "Values for the exported tests."
  value       = { internal = aws_lb.this.internal }
}
