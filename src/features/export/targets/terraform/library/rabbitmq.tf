# A RabbitMQ broker on Amazon MQ, with the secret of its user.
# include: component context networked title names zonal caller alarmed

variable "engine_version" {
  description = "Version of the engine."
  type        = string
}

variable "instance" {
  description = "Instance type of the nodes."
  type        = string
}

variable "clustered" {
  description = "Runs three nodes instead of one. A change replaces the broker."
  type        = bool
  default     = false
}

variable "username" {
  description = "First user of the broker."
  type        = string
  default     = "app"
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
    port              = 5671
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

# The state contains this password, because a broker has no write-only argument.
data "aws_secretsmanager_random_password" "user" {
  region              = var.context.region
  password_length     = 32
  exclude_punctuation = true
}

resource "aws_secretsmanager_secret" "user" {
  region                  = var.context.region
  name_prefix             = "${local.name}-"
  description             = "User of ${local.title}"
  kms_key_id              = var.context.data_key_arn
  recovery_window_in_days = 30

  tags = local.tags
}

# Each plan generates another password, and the secret keeps the first.
resource "aws_secretsmanager_secret_version" "user" {
  region    = var.context.region
  secret_id = aws_secretsmanager_secret.user.id
  secret_string = jsonencode({
    username = var.username
    password = data.aws_secretsmanager_random_password.user.random_password
  })

  lifecycle {
    ignore_changes = [secret_string]
  }
}

resource "aws_mq_broker" "this" {
  region                     = var.context.region
  broker_name                = lookup(var.names, "broker", local.name)
  engine_type                = "RabbitMQ"
  engine_version             = var.engine_version
  auto_minor_version_upgrade = true
  host_instance_type         = var.instance
  deployment_mode            = var.clustered ? "CLUSTER_MULTI_AZ" : "SINGLE_INSTANCE"
  apply_immediately          = var.context.apply_immediately
  publicly_accessible        = false
  security_groups            = [module.security_group.id]

  # The pollers of Lambda need the NAT gateways, and a broker cannot change its subnets later.
  subnet_ids = [for zone in coalesce(var.zones, keys(var.network.private_subnets)) : var.network.private_subnets[zone].id]

  encryption_options {
    kms_key_id        = var.context.data_key_arn
    use_aws_owned_key = false
  }

  logs {
    general = true
  }

  user {
    username = var.username
    password = jsondecode(aws_secretsmanager_secret_version.user.secret_string).password
  }

  tags = local.tags

  lifecycle {
    prevent_destroy = true
    ignore_changes  = [user]
  }
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/AmazonMQ"
  subjects  = { this = { "" = { Broker = aws_mq_broker.this.broker_name } } }

  defaults = {
    cpu = {
      description = "${var.name} uses more than 90% of its CPU"
      metric      = "SystemCpuUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }
  }
}

output "url" {
  description = "AMQP endpoint of the broker."
  value       = aws_mq_broker.this.instances[0].endpoints[0]
}

output "arn" {
  description = "ARN of the broker."
  value       = aws_mq_broker.this.arn
}

output "secret_arn" {
  description = "Secret with the JSON fields username and password."
  value       = aws_secretsmanager_secret.user.arn
}

output "facts" {
  description = "Values for the exported tests."
  value       = { publicly_accessible = aws_mq_broker.this.publicly_accessible }
}
