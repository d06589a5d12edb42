# A hosted zone of Route 53, with its alias records and their health checks.
# include: component context

variable "domain" {
  description = "Name of the domain."
  type        = string
}

variable "existing_zone_id" {
  description = "Hosted zone that gets the records. With null, one is created."
  type        = string
  default     = null
}

variable "records" {
  description = "Aliases for a host in the zone zone_id. Records of one name have an identifier, and a weight, region, continent or failover role. The continent * is the default location."
  type = map(object({
    host          = string
    zone_id       = string
    subdomain     = optional(string)
    target_health = optional(bool, true)
    identifier    = optional(string)
    weight        = optional(number)
    region        = optional(string)
    continent     = optional(string)
    failover      = optional(string)
  }))
  default = {}
}

variable "health_checks" {
  description = "Health checks, by the key of their record. The interval is in seconds."
  type = map(object({
    host     = string
    protocol = optional(string, "HTTPS")
    port     = optional(number, 443)
    path     = optional(string)
    interval = optional(number, 30)
    failures = optional(number, 3)
  }))
  default = {}
}

locals {
  zone_id = var.existing_zone_id == null ? aws_route53_zone.this[0].zone_id : var.existing_zone_id
}

resource "aws_route53_zone" "this" {
  count = var.existing_zone_id == null ? 1 : 0

  name    = var.domain
  comment = "Managed by Terraform for ${var.context.prefix}"

  tags = local.tags
}

resource "aws_route53_health_check" "this" {
  for_each = var.health_checks

  type              = each.value.protocol
  fqdn              = each.value.host
  port              = each.value.port
  resource_path     = each.value.path
  request_interval  = each.value.interval
  failure_threshold = each.value.failures

  tags = merge(local.tags, { Name = "${var.context.prefix}-${replace(each.key, "_", "-")}" })

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_route53_record" "this" {
  for_each = var.records

  zone_id         = local.zone_id
  name            = each.value.subdomain == null ? var.domain : "${each.value.subdomain}.${var.domain}"
  type            = "A"
  set_identifier  = each.value.identifier
  health_check_id = contains(keys(var.health_checks), each.key) ? aws_route53_health_check.this[each.key].id : null

  alias {
    name                   = each.value.host
    zone_id                = each.value.zone_id
    evaluate_target_health = each.value.target_health
  }

  dynamic "weighted_routing_policy" {
    for_each = each.value.weight[*]

    content {
      weight = each.value.weight
    }
  }

  dynamic "latency_routing_policy" {
    for_each = each.value.region[*]

    content {
      region = each.value.region
    }
  }

  dynamic "geolocation_routing_policy" {
    for_each = each.value.continent[*]

    content {
      continent = each.value.continent == "*" ? null : each.value.continent
      country   = each.value.continent == "*" ? "*" : null
    }
  }

  dynamic "failover_routing_policy" {
    for_each = each.value.failover[*]

    content {
      type = each.value.failover
    }
  }
}

output "zone_id" {
  description = "ID of the hosted zone. It must not depend on the records, whose targets need it for their certificates."
  value       = local.zone_id
}

output "name_servers" {
  description = "A list with the name servers of the created zone as its only item. Empty for an existing zone."
  value       = aws_route53_zone.this[*].name_servers
}
