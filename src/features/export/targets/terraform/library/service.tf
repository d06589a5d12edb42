# A server or a worker on ECS, with its roles, its connections and its autoscaling.
# include: component context networked title names caller program alarmed

variable "image" {
  description = "Container image, with a tag or digest."
  type        = string

  validation {
    condition     = can(regex("^[^\\s@:]+(:\\d+)?(/[^\\s@:]+)*(:[\\w.-]+|@sha256:[0-9a-f]{64})$", var.image))
    error_message = "Write the image with a tag or digest, so that every replica runs the same one."
  }
}

variable "cluster" {
  description = "The outputs of the module cluster."
  type = object({
    name      = string
    arn       = string
    is_shared = bool
  })
}

variable "replicas" {
  description = "Number of tasks; with autoscaling, the first number. Null creates only the task definition, for a schedule."
  type        = number
}

variable "cores" {
  description = "vCPUs of a task."
  type        = number
}

variable "memory_mib" {
  description = "Memory of a task."
  type        = number
}

variable "port" {
  description = "Port that the program listens on."
  type        = number
  default     = 8080
}

variable "protocol" {
  description = "Protocol on that port: http, http2, grpc or tcp."
  type        = string
  default     = "http"
}

variable "behind" {
  description = "Its target groups, from the output targets of load balancers."
  type = list(object({
    arn  = string
    port = number
  }))
  default = []
}

variable "secrets" {
  description = "Secrets of its callees by the name of their variable: an ARN, optionally followed by :FIELD::."
  type        = map(string)
  default     = {}
}

variable "secret_key_arns" {
  description = "KMS keys of these secrets. Null is the key of the region."
  type        = list(string)
  default     = null
}

variable "restart_on_rotation" {
  description = "Restarts a service with secrets when secrets_version changes. Tasks read passwords only when they start."
  type        = bool
  default     = true
}

variable "autoscaling" {
  description = "Limits of the number of tasks, and the load of one task to aim at: CPU, requests of a target group, or messages in queues."
  type = object({
    min                 = number
    max                 = number
    cooldown_seconds    = number
    cpu_percent         = optional(number)
    requests_per_minute = optional(number)
    requests_label      = optional(string)
    backlog             = optional(number)
    queues              = optional(list(string), [])
  })
  default = null
}

variable "discovery" {
  description = "Service Connect, with which services call each other by name. Timeouts are in seconds."
  type = object({
    namespace_arn   = string
    callable        = optional(bool, false)
    idle_timeout    = optional(number)
    request_timeout = optional(number)
  })
  default = null
}

variable "on_machines" {
  description = "Runs on Managed Instances instead of Fargate."
  type        = bool
  default     = false
}

variable "spot" {
  description = "True if some capacity is Spot. A change of the weights needs a new deployment."
  type        = bool
  default     = false
}

variable "capacity" {
  description = "Capacity providers. Without any, it runs on Fargate."
  type = list(object({
    capacity_provider = string
    weight            = number
  }))
  default = []
}

variable "grace_seconds" {
  description = "Time after a start in which failed health checks do not count. Behind a load balancer, null is 60."
  type        = number
  default     = null
}

variable "stop_seconds" {
  description = "Time from SIGTERM until the program is killed."
  type        = number
  default     = 30
}

variable "deployment_maximum_percent" {
  description = "Limit of the tasks during a deployment."
  type        = number
  default     = null
}

variable "deployment_timeout" {
  description = "Time that an apply waits for healthy tasks, such as 30m."
  type        = string
  default     = null
}

variable "writable" {
  description = "Paths beside /tmp that the program may write to."
  type        = list(string)
  default     = []
}

variable "writable_root" {
  description = "Lets the program write to its whole file system."
  type        = bool
  default     = false
}

variable "tmpfs_mib" {
  description = "Memory that /tmp and each writable path can take. With null they are on the disk, and belong to root."
  type        = number
  default     = null
}

variable "file_systems" {
  description = "EFS file systems that it mounts."
  type = list(object({
    name            = string
    path            = string
    file_system_id  = string
    access_point_id = string
  }))
  default = []
}

variable "container" {
  description = "Further fields of its container definition, as in the API of ECS."
  type        = any
  default     = {}
}

variable "sidecars" {
  description = "Further container definitions, as in the API of ECS."
  type        = any
  default     = []
}

locals {
  service_name = var.cluster.is_shared ? local.name : local.slug
  subnet_ids   = [for zone in coalesce(var.zones, keys(var.network.private_subnets)) : var.network.private_subnets[zone].id]
  restarts     = var.restart_on_rotation && length(var.secrets) > 0

  # Only a tmpfs takes a mode. With a writable root, the /tmp of the image has the whole disk of the task.
  folders = merge({ tmp = "/tmp" }, { for index, path in var.writable : "writable-${index + 1}" => path })
  volumes = { for name, path in local.folders : name => path if var.tmpfs_mib == null }
  tmpfs = [
    for path in concat(var.writable_root ? [] : ["/tmp"], var.writable) :
    { containerPath = path, size = var.tmpfs_mib, mountOptions = ["exec", "mode=1777"] } if var.tmpfs_mib != null
  ]
  linux = {
    for field in ["linuxParameters"] : field => merge({ tmpfs = local.tmpfs }, try(var.container[field], {})) if length(local.tmpfs) > 0
  }

  # Empty for an image from another registry than ECR.
  repositories = [
    for found in regexall("^(\\d{12})\\.dkr\\.ecr\\.([a-z0-9-]+)\\.amazonaws\\.com/([^:@]+)", var.image) :
    "arn:aws:ecr:${found[1]}:${found[0]}:repository/${found[2]}"
  ]

  container = {
    name                   = local.slug
    image                  = coalesce(local.released, var.image)
    command                = var.command
    essential              = true
    readonlyRootFilesystem = !var.writable_root
    stopTimeout            = var.stop_seconds
    environment            = [for name, value in var.environment : { name = name, value = value }]
    secrets                = [for name, arn in merge(var.secrets, var.own_secrets) : { name = name, valueFrom = arn }]
    portMappings = [{
      name          = "http"
      containerPort = var.port
      protocol      = "tcp"
      appProtocol   = var.protocol == "tcp" ? null : var.protocol
    }]
    mountPoints = concat(
      [for name, path in local.volumes : { sourceVolume = name, containerPath = path }],
      [for files in var.file_systems : { sourceVolume = files.name, containerPath = files.path }],
    )
    logConfiguration = {
      logDriver = "awslogs"
      options = {
        awslogs-group         = aws_cloudwatch_log_group.this.name
        awslogs-region        = var.context.region
        awslogs-stream-prefix = local.slug
      }
    }
  }
}

module "security_group" {
  source = "../security_group"

  name    = local.name
  title   = local.title
  context = var.context
  vpc_id  = var.network.vpc_id
  tags    = local.tags

  # A task fetches its image and its secrets, and sends its logs.
  calls = merge({ internet-443 = { port = 443, cidr = "0.0.0.0/0" } }, var.calls)
}

# ECS starts the tasks with this role.
resource "aws_iam_role" "execution" {
  name                 = lookup(var.names, "execution_role", "${local.name}-execution")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "ecs-tasks.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy" "execution" {
  name = "start-tasks"
  role = aws_iam_role.execution.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = flatten([
      {
        Effect   = "Allow"
        Action   = ["logs:CreateLogStream", "logs:PutLogEvents"]
        Resource = ["${aws_cloudwatch_log_group.this.arn}:*"]
      },
      {
        Effect   = "Allow"
        Action   = ["ecr:GetAuthorizationToken"]
        Resource = ["*"]
      },
      {
        Effect   = "Allow"
        Action   = ["ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"]
        Resource = coalescelist(local.repositories, ["arn:aws:ecr:${var.context.region}:${var.context.account_id}:repository/${local.slug}"])
      },
      length(var.secrets) == 0 ? [] : [
        {
          Effect   = "Allow"
          Action   = ["secretsmanager:GetSecretValue"]
          Resource = distinct([for arn in var.secrets : replace(arn, "/:\\w+::$/", "")])
        },
        {
          Effect   = "Allow"
          Action   = ["kms:Decrypt"]
          Resource = coalesce(var.secret_key_arns, [var.context.data_key_arn])
        },
      ],
    ])
  })
}

resource "aws_iam_role_policy" "own_secrets" {
  count = min(1, length(var.own_secrets))

  role = aws_iam_role.execution.id
  name = "read-secrets"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect   = "Allow"
        Action   = ["secretsmanager:GetSecretValue"]
        Resource = values(var.own_secrets)
      },
      {
        Effect   = "Allow"
        Action   = ["kms:Decrypt"]
        Resource = [var.context.data_key_arn]
      },
    ]
  })
}

# The program runs with this role.
resource "aws_iam_role" "task" {
  name                 = lookup(var.names, "task_role", "${local.name}-task")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "ecs-tasks.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy" "task" {
  count = min(1, length(var.permissions) + length(var.database_logins))

  name = "calls-of-the-design"
  role = aws_iam_role.task.id
  policy = jsonencode({
    Version   = "2012-10-17"
    Statement = local.statements
  })
}

resource "aws_ecs_task_definition" "this" {
  region                   = var.context.region
  family                   = local.name
  requires_compatibilities = [var.on_machines ? "MANAGED_INSTANCES" : "FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = var.cores * 1024
  memory                   = var.memory_mib
  execution_role_arn       = aws_iam_role.execution.arn
  task_role_arn            = aws_iam_role.task.arn
  container_definitions    = jsonencode(concat([merge(local.container, var.container, local.linux)], var.sidecars))

  runtime_platform {
    cpu_architecture        = var.cpu_architecture
    operating_system_family = "LINUX"
  }

  dynamic "volume" {
    for_each = local.volumes

    content {
      name = volume.key
    }
  }

  dynamic "volume" {
    for_each = var.file_systems

    content {
      name = volume.value.name

      efs_volume_configuration {
        file_system_id     = volume.value.file_system_id
        transit_encryption = "ENABLED"

        authorization_config {
          access_point_id = volume.value.access_point_id
          iam             = "ENABLED"
        }
      }
    }
  }

  tags = local.tags
}

# The apply fails when the new tasks do not become healthy.
resource "aws_ecs_service" "fixed" {
  count = var.replicas != null && var.autoscaling == null ? 1 : 0

  region                            = var.context.region
  name                              = local.service_name
  cluster                           = var.cluster.arn
  task_definition                   = aws_ecs_task_definition.this.arn
  desired_count                     = var.replicas
  launch_type                       = length(var.capacity) == 0 ? "FARGATE" : null
  enable_execute_command            = false
  availability_zone_rebalancing     = length(local.subnet_ids) > 1 && !var.on_machines ? "ENABLED" : "DISABLED"
  health_check_grace_period_seconds = length(var.behind) > 0 ? coalesce(var.grace_seconds, 60) : var.grace_seconds
  deployment_maximum_percent        = var.deployment_maximum_percent
  propagate_tags                    = "SERVICE"
  enable_ecs_managed_tags           = true
  wait_for_steady_state             = true
  force_new_deployment              = local.restarts || var.spot ? true : null
  triggers                          = local.restarts ? { secrets_version = var.context.secrets_version } : null

  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }

  network_configuration {
    subnets          = local.subnet_ids
    security_groups  = concat([module.security_group.id], var.security_group_ids)
    assign_public_ip = false
  }

  dynamic "capacity_provider_strategy" {
    for_each = var.capacity

    content {
      capacity_provider = capacity_provider_strategy.value.capacity_provider
      weight            = capacity_provider_strategy.value.weight
    }
  }

  dynamic "load_balancer" {
    for_each = var.behind

    content {
      target_group_arn = load_balancer.value.arn
      container_name   = local.slug
      container_port   = load_balancer.value.port
    }
  }

  dynamic "service_connect_configuration" {
    for_each = var.discovery[*]

    content {
      enabled   = true
      namespace = var.discovery.namespace_arn

      dynamic "service" {
        for_each = var.discovery.callable ? [1] : []

        content {
          port_name      = "http"
          discovery_name = local.slug

          timeout {
            idle_timeout_seconds        = var.discovery.idle_timeout
            per_request_timeout_seconds = var.discovery.request_timeout
          }

          client_alias {
            dns_name = local.slug
            port     = var.port
          }
        }
      }
    }
  }

  dynamic "timeouts" {
    for_each = var.deployment_timeout[*]

    content {
      create = timeouts.value
      update = timeouts.value
    }
  }

  tags = local.tags

  depends_on = [
    var.after,
    module.security_group,
    aws_iam_role_policy.execution,
    aws_iam_role_policy.own_secrets,
    aws_iam_role_policy.task,
  ]
}

# The same service with autoscaling. Terraform accepts no variable in ignore_changes.
resource "aws_ecs_service" "scaled" {
  count = var.autoscaling == null ? 0 : 1

  region                            = var.context.region
  name                              = local.service_name
  cluster                           = var.cluster.arn
  task_definition                   = aws_ecs_task_definition.this.arn
  desired_count                     = var.replicas
  launch_type                       = length(var.capacity) == 0 ? "FARGATE" : null
  enable_execute_command            = false
  availability_zone_rebalancing     = length(local.subnet_ids) > 1 && !var.on_machines ? "ENABLED" : "DISABLED"
  health_check_grace_period_seconds = length(var.behind) > 0 ? coalesce(var.grace_seconds, 60) : var.grace_seconds
  deployment_maximum_percent        = var.deployment_maximum_percent
  propagate_tags                    = "SERVICE"
  enable_ecs_managed_tags           = true
  wait_for_steady_state             = true
  force_new_deployment              = local.restarts || var.spot ? true : null
  triggers                          = local.restarts ? { secrets_version = var.context.secrets_version } : null

  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }

  network_configuration {
    subnets          = local.subnet_ids
    security_groups  = concat([module.security_group.id], var.security_group_ids)
    assign_public_ip = false
  }

  dynamic "capacity_provider_strategy" {
    for_each = var.capacity

    content {
      capacity_provider = capacity_provider_strategy.value.capacity_provider
      weight            = capacity_provider_strategy.value.weight
    }
  }

  dynamic "load_balancer" {
    for_each = var.behind

    content {
      target_group_arn = load_balancer.value.arn
      container_name   = local.slug
      container_port   = load_balancer.value.port
    }
  }

  dynamic "service_connect_configuration" {
    for_each = var.discovery[*]

    content {
      enabled   = true
      namespace = var.discovery.namespace_arn

      dynamic "service" {
        for_each = var.discovery.callable ? [1] : []

        content {
          port_name      = "http"
          discovery_name = local.slug

          timeout {
            idle_timeout_seconds        = var.discovery.idle_timeout
            per_request_timeout_seconds = var.discovery.request_timeout
          }

          client_alias {
            dns_name = local.slug
            port     = var.port
          }
        }
      }
    }
  }

  dynamic "timeouts" {
    for_each = var.deployment_timeout[*]

    content {
      create = timeouts.value
      update = timeouts.value
    }
  }

  tags = local.tags

  depends_on = [
    var.after,
    module.security_group,
    aws_iam_role_policy.execution,
    aws_iam_role_policy.own_secrets,
    aws_iam_role_policy.task,
  ]

  lifecycle {
    ignore_changes = [desired_count]
  }
}

resource "aws_appautoscaling_target" "this" {
  count = var.autoscaling == null ? 0 : 1

  region             = var.context.region
  service_namespace  = "ecs"
  scalable_dimension = "ecs:service:DesiredCount"
  resource_id        = "service/${var.cluster.name}/${aws_ecs_service.scaled[0].name}"
  min_capacity       = var.autoscaling.min
  max_capacity       = var.autoscaling.max

  tags = local.tags
}

locals {
  signals = var.autoscaling == null ? {} : {
    cpu      = var.autoscaling.cpu_percent
    requests = var.autoscaling.requests_per_minute
    backlog  = var.autoscaling.backlog
  }

  message_counts = flatten([
    for queue in flatten(var.autoscaling[*].queues) : [
      for metric in ["ApproximateNumberOfMessagesVisible", "ApproximateNumberOfMessagesNotVisible"] :
      { namespace = "AWS/SQS", name = metric, dimensions = { QueueName = queue } }
    ]
  ])

  dimensions = { ClusterName = var.cluster.name, ServiceName = local.service_name }
  backlog_metrics = merge(
    { for index, metric in local.message_counts : "m${index}" => metric },
    { tasks = { namespace = "ECS/ContainerInsights", name = "RunningTaskCount", dimensions = local.dimensions } },
  )
}

resource "aws_appautoscaling_policy" "this" {
  for_each = { for signal, target in local.signals : signal => target if target != null }

  region             = var.context.region
  name               = "${local.slug}-${each.key}"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = aws_appautoscaling_target.this[0].service_namespace
  scalable_dimension = aws_appautoscaling_target.this[0].scalable_dimension
  resource_id        = aws_appautoscaling_target.this[0].resource_id

  target_tracking_scaling_policy_configuration {
    target_value       = each.value
    scale_in_cooldown  = var.autoscaling.cooldown_seconds
    scale_out_cooldown = min(60, var.autoscaling.cooldown_seconds)

    dynamic "predefined_metric_specification" {
      for_each = each.key == "backlog" ? [] : [1]

      content {
        predefined_metric_type = each.key == "cpu" ? "ECSServiceAverageCPUUtilization" : "ALBRequestCountPerTarget"
        resource_label         = each.key == "cpu" ? null : var.autoscaling.requests_label
      }
    }

    dynamic "customized_metric_specification" {
      for_each = each.key == "backlog" ? [1] : []

      content {
        dynamic "metrics" {
          for_each = local.backlog_metrics

          content {
            id          = metrics.key
            return_data = false

            metric_stat {
              stat = "Average"

              metric {
                namespace   = metrics.value.namespace
                metric_name = metrics.value.name

                dynamic "dimensions" {
                  for_each = metrics.value.dimensions

                  content {
                    name  = dimensions.key
                    value = dimensions.value
                  }
                }
              }
            }
          }
        }

        metrics {
          id          = "backlog"
          expression  = "(${join(" + ", [for index, metric in local.message_counts : "m${index}"])}) / tasks"
          return_data = true
        }
      }
    }
  }
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/ECS"
  subjects  = { this = { "" = local.dimensions } }

  defaults = {
    cpu = {
      description = "${var.name} uses more than 90% of its CPU"
      metric      = "CPUUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }
    memory = {
      description = "${var.name} uses more than 90% of its memory"
      metric      = "MemoryUtilization"
      statistic   = "Average"
      threshold   = 90
      periods     = 15
    }
  }
}

output "endpoint" {
  description = "Its port, security_group_id and tags, for the input calls of its callers."
  value = {
    port              = var.port
    security_group_id = module.security_group.id
    tags              = local.tags
  }
}

output "service_name" {
  description = "Name of the ECS service, once it runs."
  value       = one(concat(aws_ecs_service.fixed[*].name, aws_ecs_service.scaled[*].name))
}

output "task_definition_arn" {
  description = "ARN of the task definition."
  value       = aws_ecs_task_definition.this.arn
}

output "role" {
  description = "Name and ARN of the IAM role of the program."
  value       = { name = aws_iam_role.task.name, arn = aws_iam_role.task.arn }
}

output "execution_role_arn" {
  description = "Role with which ECS starts the tasks."
  value       = aws_iam_role.execution.arn
}

output "facts" {
  description = "Values for the exported tests."
  value       = { desired_count = one(concat(aws_ecs_service.fixed[*].desired_count, aws_ecs_service.scaled[*].desired_count)) }
}
