# A Kafka cluster on MSK with its topics. Clients authenticate with IAM.
# include: component context networked title names zonal caller alarmed

variable "engine_version" {
  description = "Version of the engine."
  type        = string
}

variable "instance" {
  description = "Instance type of the brokers."
  type        = string
}

variable "brokers" {
  description = "Number of brokers: a multiple of the number of zones."
  type        = number
}

variable "storage_gib" {
  description = "Storage of each broker."
  type        = number
}

variable "properties" {
  description = "Lines of server.properties."
  type        = list(string)
}

variable "topics" {
  description = "Topics by name. Messages in the topic dead_letters raise an alarm."
  type = map(object({
    partitions = number
    replicas   = number
    settings   = map(string)
  }))
  default = {}
}

locals {
  brokers = { for id in range(1, var.brokers + 1) : id => { "Cluster Name" = aws_msk_cluster.this.cluster_name, "Broker ID" = id } }
}

module "security_group" {
  source = "../security_group"

  name    = local.name
  title   = local.title
  context = var.context
  vpc_id  = var.network.vpc_id
  calls   = var.calls
  tags    = local.tags
}

output "endpoint" {
  description = "Its port, security_group_id and tags, for the input calls of its callers."
  value = {
    port              = 9098
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

resource "aws_cloudwatch_log_group" "brokers" {
  region            = var.context.region
  name              = "/${var.context.prefix}/${local.slug}-brokers"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

# It has no kafka_versions, because a change of that list would need a new name.
resource "aws_msk_configuration" "this" {
  region            = var.context.region
  name              = local.name
  description       = "Settings of ${local.title}"
  server_properties = join("\n", var.properties)
}

resource "aws_msk_cluster" "this" {
  region                 = var.context.region
  cluster_name           = lookup(var.names, "cluster", local.name)
  kafka_version          = var.engine_version
  number_of_broker_nodes = var.brokers
  enhanced_monitoring    = "PER_TOPIC_PER_BROKER"

  configuration_info {
    arn      = aws_msk_configuration.this.arn
    revision = aws_msk_configuration.this.latest_revision
  }

  broker_node_group_info {
    instance_type   = var.instance
    client_subnets  = [for zone in coalesce(var.zones, keys(var.network.isolated_subnets)) : var.network.isolated_subnets[zone].id]
    security_groups = [module.security_group.id]

    storage_info {
      ebs_storage_info {
        volume_size = var.storage_gib
      }
    }
  }

  client_authentication {
    unauthenticated = false

    sasl {
      iam = true
    }
  }

  encryption_info {
    encryption_at_rest_kms_key_arn = var.context.data_key_arn

    encryption_in_transit {
      client_broker = "TLS"
      in_cluster    = true
    }
  }

  open_monitoring {
    prometheus {
      jmx_exporter {
        enabled_in_broker = true
      }

      node_exporter {
        enabled_in_broker = true
      }
    }
  }

  logging_info {
    broker_logs {
      cloudwatch_logs {
        enabled   = true
        log_group = aws_cloudwatch_log_group.brokers.name
      }
    }
  }

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_msk_topic" "this" {
  for_each = var.topics

  region             = var.context.region
  cluster_arn        = aws_msk_cluster.this.arn
  name               = each.key
  partition_count    = each.value.partitions
  replication_factor = each.value.replicas
  configs            = jsonencode(each.value.settings)

  lifecycle {
    prevent_destroy = true
  }
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/Kafka"

  subjects = {
    this = local.brokers
    dead_letters = {
      for id, broker in local.brokers : id => merge(broker, { Topic = "dead_letters" }) if contains(keys(var.topics), "dead_letters")
    }
  }

  defaults = {
    storage = {
      description = "${var.name} has a broker that uses more than 85% of its storage"
      metric      = "KafkaDataLogsDiskUsed"
      statistic   = "Maximum"
      threshold   = 85
    }
    dead_letters = {
      description = "${var.name} has new messages in its dead-letter topic"
      of          = "dead_letters"
      metric      = "MessagesInPerSec"
      statistic   = "Maximum"
      threshold   = 0
    }
  }
}

output "name" {
  description = "Name of the cluster."
  value       = aws_msk_cluster.this.cluster_name
}

output "arn" {
  description = "ARN of the cluster."
  value       = aws_msk_cluster.this.arn
}

output "brokers" {
  description = "Bootstrap brokers, separated by commas."
  value       = aws_msk_cluster.this.bootstrap_brokers_sasl_iam
}

output "topics" {
  description = "The name and arn of each topic, by its name."
  value       = { for name, topic in aws_msk_topic.this : name => { name = topic.name, arn = topic.arn } }
}

output "facts" {
  description = "Values for the exported tests."
  value       = { number_of_broker_nodes = aws_msk_cluster.this.number_of_broker_nodes }
}
