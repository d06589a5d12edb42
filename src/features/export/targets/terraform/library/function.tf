# A Lambda function with its role, its connections and its event sources.
# include: component context networked title names caller program alarmed

variable "image" {
  description = "Container image, with a tag or digest. Null with an archive."
  type        = string
  default     = null

  validation {
    condition     = var.archive != null || can(regex("^[^\\s@:]+(:\\d+)?(/[^\\s@:]+)*(:[\\w.-]+|@sha256:[0-9a-f]{64})$", var.image))
    error_message = "Write the image with a tag or digest, so that every replica runs the same one."
  }
}

variable "archive" {
  description = "Zip archive in place of an image. Its location is a file, or s3://BUCKET/KEY in the region."
  type = object({
    location = string
    runtime  = string
    handler  = string
  })
  default = null
}

variable "layers" {
  description = "ARNs of the layers of the archive, with their versions."
  type        = list(string)
  default     = null
}

variable "memory_mb" {
  description = "Memory of an instance."
  type        = number
}

variable "timeout_seconds" {
  description = "Time limit of an invocation."
  type        = number
}

variable "concurrency" {
  description = "Reserved and maximum number of concurrent invocations."
  type        = number
  default     = null
}

variable "provisioned" {
  description = "Instances that stay warm. Callers then use the alias live."
  type        = number
  default     = 0
}

variable "async_retries" {
  description = "Repetitions of a failed asynchronous invocation."
  type        = number
  default     = null
}

variable "file_system" {
  description = "The access point of EFS that it mounts."
  type = object({
    arn              = string
    local_mount_path = string
  })
  default = null
}

variable "sources" {
  description = "The queues, streams and brokers that it consumes, by name."
  type = map(object({
    arn              = string
    batch_size       = number
    batch_seconds    = optional(number)
    topics           = optional(list(string))
    queues           = optional(list(string))
    secret_arns      = optional(list(string), [])
    partial_failures = optional(bool, false)
    start            = optional(string)
    retries          = optional(number)
    concurrency      = optional(number)
    pollers          = optional(number)
    dead_letters     = optional(list(string), [])
  }))
  default = {}
}

locals {
  arn          = var.provisioned > 0 ? aws_lambda_alias.live[0].arn : aws_lambda_function.this.arn
  polls_broker = anytrue([for source in var.sources : source.topics != null || source.queues != null])

  code    = coalesce(local.released, one(var.archive[*].location), var.image)
  in_s3   = var.archive != null && startswith(local.code, "s3://")
  is_file = var.archive != null && !local.in_s3

  # Traces and network interfaces have no ARN before they exist.
  unscoped_actions = concat(
    ["xray:PutTelemetryRecords", "xray:PutTraceSegments"],
    local.polls_broker ? ["ec2:DescribeSecurityGroups", "ec2:DescribeVpcs"] : [],
    var.network == null && !local.polls_broker ? [] : [
      "ec2:AssignPrivateIpAddresses",
      "ec2:CreateNetworkInterface",
      "ec2:DeleteNetworkInterface",
      "ec2:DescribeNetworkInterfaces",
      "ec2:DescribeSubnets",
      "ec2:UnassignPrivateIpAddresses",
    ],
  )
}

module "security_group" {
  source = "../security_group"
  count  = var.network == null ? 0 : 1

  name    = local.name
  title   = local.title
  context = var.context
  vpc_id  = var.network.vpc_id
  tags    = local.tags
  calls   = var.calls
}

resource "aws_iam_role" "this" {
  name                 = lookup(var.names, "role", "${local.name}-function")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "lambda.amazonaws.com" }
    }]
  })

  tags = local.tags
}

resource "aws_iam_role_policy" "this" {
  name = "run"
  role = aws_iam_role.this.id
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
        Action   = local.unscoped_actions
        Resource = ["*"]
      },
      {
        Effect   = "Allow"
        Action   = ["kms:Decrypt"]
        Resource = [var.context.data_key_arn]
      },
      local.statements,
    ])
  })
}

resource "aws_iam_role_policy" "own_secrets" {
  count = min(1, length(var.own_secrets))

  role = aws_iam_role.this.id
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

resource "aws_lambda_function" "this" {
  region                         = var.context.region
  function_name                  = lookup(var.names, "function", local.name)
  role                           = aws_iam_role.this.arn
  package_type                   = var.archive == null ? "Image" : "Zip"
  image_uri                      = var.archive == null ? local.code : null
  runtime                        = one(var.archive[*].runtime)
  handler                        = one(var.archive[*].handler)
  filename                       = local.is_file ? local.code : null
  source_code_hash               = local.is_file ? filebase64sha256(local.code) : null
  s3_bucket                      = local.in_s3 ? split("/", local.code)[2] : null
  s3_key                         = local.in_s3 ? replace(local.code, "/^s3:..[^/]+./", "") : null
  layers                         = var.layers
  architectures                  = [lower(var.cpu_architecture)]
  memory_size                    = var.memory_mb
  timeout                        = var.timeout_seconds
  reserved_concurrent_executions = var.concurrency
  kms_key_arn                    = var.context.data_key_arn
  publish                        = var.provisioned > 0

  environment {
    variables = merge(var.environment, { for name, arn in var.own_secrets : "${name}_ARN" => arn })
  }

  dynamic "image_config" {
    for_each = var.command == null ? [] : [1]

    content {
      command = var.command
    }
  }

  dynamic "vpc_config" {
    for_each = var.network[*].private_subnets

    content {
      subnet_ids         = [for zone in coalesce(var.zones, keys(vpc_config.value)) : vpc_config.value[zone].id]
      security_group_ids = concat([module.security_group[0].id], var.security_group_ids)
    }
  }

  dynamic "file_system_config" {
    for_each = var.file_system[*]

    content {
      arn              = var.file_system.arn
      local_mount_path = var.file_system.local_mount_path
    }
  }

  tracing_config {
    mode = "Active"
  }

  logging_config {
    log_format = "JSON"
    log_group  = aws_cloudwatch_log_group.this.name
  }

  tags = local.tags

  depends_on = [var.after, aws_iam_role_policy.this, aws_iam_role_policy.own_secrets]
}

resource "aws_lambda_alias" "live" {
  count = min(1, var.provisioned)

  region           = var.context.region
  name             = "live"
  function_name    = aws_lambda_function.this.function_name
  function_version = aws_lambda_function.this.version
}

resource "aws_lambda_provisioned_concurrency_config" "this" {
  count = min(1, var.provisioned)

  region                            = var.context.region
  function_name                     = aws_lambda_function.this.function_name
  qualifier                         = aws_lambda_alias.live[0].name
  provisioned_concurrent_executions = var.provisioned
}

resource "aws_lambda_function_event_invoke_config" "this" {
  count = var.async_retries == null ? 0 : 1

  region                 = var.context.region
  function_name          = aws_lambda_function.this.function_name
  qualifier              = one(aws_lambda_alias.live[*].name)
  maximum_retry_attempts = var.async_retries
}

resource "aws_lambda_event_source_mapping" "this" {
  for_each = var.sources

  region                             = var.context.region
  event_source_arn                   = each.value.arn
  function_name                      = local.arn
  topics                             = each.value.topics
  queues                             = each.value.queues
  batch_size                         = each.value.batch_size
  maximum_batching_window_in_seconds = each.value.batch_seconds
  function_response_types            = each.value.partial_failures ? ["ReportBatchItemFailures"] : null
  starting_position                  = each.value.start
  maximum_retry_attempts             = each.value.retries
  bisect_batch_on_function_error     = length(each.value.dead_letters) > 0 ? true : null

  dynamic "source_access_configuration" {
    for_each = each.value.secret_arns

    content {
      type = "BASIC_AUTH"
      uri  = source_access_configuration.value
    }
  }

  dynamic "scaling_config" {
    for_each = each.value.concurrency[*]

    content {
      maximum_concurrency = scaling_config.value
    }
  }

  dynamic "destination_config" {
    for_each = each.value.dead_letters

    content {
      on_failure {
        destination_arn = destination_config.value
      }
    }
  }

  # A provisioned poller can reach Lambda from subnets without a route to the internet.
  dynamic "provisioned_poller_config" {
    for_each = each.value.pollers[*]

    content {
      minimum_pollers = 1
      maximum_pollers = provisioned_poller_config.value
    }
  }

  tags = local.tags
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/Lambda"
  subjects  = { this = { "" = { FunctionName = aws_lambda_function.this.function_name } } }

  defaults = {
    failures = {
      description = "${var.name} fails in more than 5% of its invocations"
      sum_of      = ["Errors"]
      divided_by  = ["Invocations"]
      threshold   = 0.05
    }
    refusals = {
      description = "${var.name} is throttled at its concurrency limit"
      metric      = "Throttles"
      statistic   = "Sum"
      threshold   = 0
    }
  }
}

output "name" {
  description = "Name of the function."
  value       = aws_lambda_function.this.function_name
}

output "arn" {
  description = "ARN of the function."
  value       = aws_lambda_function.this.arn
}

output "invoke_arn" {
  description = "Its URI for API Gateway."
  value       = aws_lambda_function.this.invoke_arn
}

output "alias" {
  description = "The name, arn and invoke_arn of the alias of the warm instances, or null."
  value       = one([for alias in aws_lambda_alias.live : { name = alias.name, arn = alias.arn, invoke_arn = alias.invoke_arn }])
}

output "role" {
  description = "Name and ARN of its IAM role."
  value       = { name = aws_iam_role.this.name, arn = aws_iam_role.this.arn }
}

output "endpoint" {
  description = "Its security_group_id, which is null outside a network."
  value       = { security_group_id = var.network == null ? null : module.security_group[0].id }
}

output "facts" {
  description = "Values for the exported tests."
  value       = { timeout = aws_lambda_function.this.timeout }
}
