# A keyspace of Amazon Keyspaces.
# include: component context networked title names

variable "vpc_endpoint" {
  description = "Creates the interface endpoint that all keyspaces of the region use."
  type        = bool
  default     = true
}

variable "replica_region" {
  description = "Second region of the keyspace. It is fixed when the keyspace is created."
  type        = string
  default     = null
}

module "security_group" {
  source = "../security_group"

  name    = local.name
  title   = local.title
  context = var.context
  vpc_id  = var.network.vpc_id
  tags    = local.tags
}

output "endpoint" {
  description = "Its port, security_group_id and tags, for the input calls of its callers."
  value = {
    port              = 9142
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

resource "aws_keyspaces_keyspace" "this" {
  region = var.context.region
  name   = replace(lookup(var.names, "keyspace", local.name), "-", "_")

  dynamic "replication_specification" {
    for_each = var.replica_region[*]

    content {
      replication_strategy = "MULTI_REGION"
      region_list          = [var.context.region, var.replica_region]
    }
  }

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_vpc_endpoint" "this" {
  count = var.vpc_endpoint ? 1 : 0

  region              = var.context.region
  vpc_id              = var.network.vpc_id
  service_name        = "com.amazonaws.${var.context.region}.cassandra"
  vpc_endpoint_type   = "Interface"
  private_dns_enabled = true
  subnet_ids          = [for subnet in var.network.isolated_subnets : subnet.id]
  security_group_ids  = [module.security_group.id]

  tags = merge(local.tags, { Name = local.name })
}

output "name" {
  description = "Name of the keyspace."
  value       = aws_keyspaces_keyspace.this.name
}
