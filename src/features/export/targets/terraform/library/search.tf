# An OpenSearch domain in the network.
# include: component context networked title names zonal

variable "engine_version" {
  description = "Version of the engine."
  type        = string
}

variable "instance" {
  description = "Instance type of the data nodes."
  type        = string
}

variable "nodes" {
  description = "Number of data nodes."
  type        = number
}

variable "storage_gib" {
  description = "Storage of each data node."
  type        = number
}

variable "masters" {
  description = "Dedicated master nodes."
  type        = object({ instance = string, nodes = number })
  default     = null
}

variable "maps_roles" {
  description = "Enables fine-grained access control, with an IAM role for its administrators."
  type        = bool
  default     = false
}

locals {
  domain     = lookup(var.names, "domain", local.name)
  account    = "arn:aws:iam::${var.context.account_id}:root"
  subnet_ids = [for zone in coalesce(var.zones, keys(var.network.isolated_subnets)) : var.network.isolated_subnets[zone].id]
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
    port              = 443
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

resource "aws_cloudwatch_log_group" "search" {
  region            = var.context.region
  name              = "/${var.context.prefix}/${local.slug}-search"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

resource "aws_cloudwatch_log_resource_policy" "this" {
  region      = var.context.region
  policy_name = "${local.name}-search"
  policy_document = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "es.amazonaws.com" }
      Action    = ["logs:CreateLogStream", "logs:PutLogEvents"]
      Resource  = ["${aws_cloudwatch_log_group.search.arn}:*"]
    }]
  })
}

resource "aws_iam_role" "administrators" {
  count = var.maps_roles ? 1 : 0

  name                 = lookup(var.names, "role", "${local.name}-administrators")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { AWS = local.account }
    }]
  })

  tags = local.tags
}

resource "aws_opensearch_domain" "this" {
  region         = var.context.region
  domain_name    = local.domain
  engine_version = var.engine_version
  access_policies = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { AWS = local.account }
      Action    = ["es:ESHttpDelete", "es:ESHttpGet", "es:ESHttpHead", "es:ESHttpPost", "es:ESHttpPut"]
      Resource  = ["arn:aws:es:${var.context.region}:${var.context.account_id}:domain/${local.domain}/*"]
    }]
  })

  cluster_config {
    instance_type            = var.instance
    instance_count           = var.nodes
    dedicated_master_enabled = var.masters != null
    dedicated_master_type    = one(var.masters[*].instance)
    dedicated_master_count   = one(var.masters[*].nodes)
    zone_awareness_enabled   = length(local.subnet_ids) > 1

    dynamic "zone_awareness_config" {
      for_each = length(local.subnet_ids) > 1 ? [1] : []

      content {
        availability_zone_count = length(local.subnet_ids)
      }
    }
  }

  vpc_options {
    subnet_ids         = local.subnet_ids
    security_group_ids = [module.security_group.id]
  }

  ebs_options {
    ebs_enabled = true
    volume_type = "gp3"
    volume_size = var.storage_gib
  }

  encrypt_at_rest {
    enabled    = true
    kms_key_id = var.context.data_key_arn
  }

  node_to_node_encryption {
    enabled = true
  }

  domain_endpoint_options {
    enforce_https       = true
    tls_security_policy = "Policy-Min-TLS-1-2-PFS-2023-10"
  }

  dynamic "advanced_security_options" {
    for_each = var.maps_roles ? [1] : []

    content {
      enabled                        = true
      anonymous_auth_enabled         = false
      internal_user_database_enabled = false

      master_user_options {
        master_user_arn = aws_iam_role.administrators[0].arn
      }
    }
  }

  # AWS refuses Auto-Tune on burstable instances.
  dynamic "auto_tune_options" {
    for_each = startswith(var.instance, "t") ? [] : [1]

    content {
      desired_state = "ENABLED"
    }
  }

  software_update_options {
    auto_software_update_enabled = true
  }

  # Audit logs need fine-grained access control.
  dynamic "log_publishing_options" {
    for_each = concat(var.maps_roles ? ["AUDIT_LOGS"] : [], ["ES_APPLICATION_LOGS", "INDEX_SLOW_LOGS", "SEARCH_SLOW_LOGS"])

    content {
      log_type                 = log_publishing_options.value
      cloudwatch_log_group_arn = aws_cloudwatch_log_group.search.arn
    }
  }

  tags = local.tags

  depends_on = [aws_cloudwatch_log_resource_policy.this]

  lifecycle {
    prevent_destroy = true
  }
}

output "host" {
  description = "Host name of the domain."
  value       = aws_opensearch_domain.this.endpoint
}

output "arn" {
  description = "ARN of the domain."
  value       = aws_opensearch_domain.this.arn
}
