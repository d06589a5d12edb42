# An SQS queue with its dead-letter queue.
# include: component context names alarmed

variable "ordered" {
  description = "Keeps the order within each message group. A change replaces the queue."
  type        = bool
  default     = false
}

variable "retention_seconds" {
  description = "Time after which an unconsumed message is dropped."
  type        = number
}

variable "visibility_seconds" {
  description = "Time after which an unacknowledged message is delivered again."
  type        = number
}

variable "attempts" {
  description = "Deliveries before a message becomes a dead letter."
  type        = number
}

variable "own_dead_letters" {
  description = "Creates a dead-letter queue."
  type        = bool
  default     = true
}

variable "dead_letter_arn" {
  description = "Another queue that gets the dead letters."
  type        = string
  default     = null
}

variable "topic_arns" {
  description = "Topics that may send to it."
  type        = list(string)
  default     = []
}

locals {
  suffix = var.ordered ? ".fifo" : ""

  # The limit of SQS. The default of the provider is a quarter of it.
  max_message_bytes = 1048576
}

resource "aws_sqs_queue" "this" {
  region                     = var.context.region
  name                       = lookup(var.names, "queue", "${local.name}${local.suffix}")
  message_retention_seconds  = var.retention_seconds
  visibility_timeout_seconds = var.visibility_seconds
  receive_wait_time_seconds  = 20
  redrive_policy = jsonencode({
    deadLetterTargetArn = coalesce(var.dead_letter_arn, one(aws_sqs_queue.dead_letters[*].arn))
    maxReceiveCount     = var.attempts
  })

  kms_master_key_id                 = var.context.data_key_arn
  kms_data_key_reuse_period_seconds = 300
  max_message_size                  = local.max_message_bytes

  fifo_queue                  = var.ordered ? true : null
  content_based_deduplication = var.ordered ? true : null
  deduplication_scope         = var.ordered ? "messageGroup" : null
  fifo_throughput_limit       = var.ordered ? "perMessageGroupId" : null

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_sqs_queue_policy" "this" {
  region    = var.context.region
  queue_url = aws_sqs_queue.this.url
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = flatten([
      {
        Sid       = "EncryptedTransportOnly"
        Effect    = "Deny"
        Principal = "*"
        Action    = "sqs:*"
        Resource  = aws_sqs_queue.this.arn
        Condition = { Bool = { "aws:SecureTransport" = "false" } }
      },
      length(var.topic_arns) == 0 ? [] : [{
        Sid       = "Topic"
        Effect    = "Allow"
        Principal = { Service = "sns.amazonaws.com" }
        Action    = ["sqs:SendMessage"]
        Resource  = aws_sqs_queue.this.arn
        Condition = { ArnEquals = { "aws:SourceArn" = var.topic_arns } }
      }],
    ])
  })
}

resource "aws_sqs_queue" "dead_letters" {
  count = var.own_dead_letters ? 1 : 0

  region                    = var.context.region
  name                      = lookup(var.names, "dead_letters", "${local.name}-dead${local.suffix}")
  message_retention_seconds = 1209600

  kms_master_key_id                 = var.context.data_key_arn
  kms_data_key_reuse_period_seconds = 300
  max_message_size                  = local.max_message_bytes

  fifo_queue                  = var.ordered ? true : null
  content_based_deduplication = var.ordered ? true : null
  deduplication_scope         = var.ordered ? "messageGroup" : null
  fifo_throughput_limit       = var.ordered ? "perMessageGroupId" : null

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_sqs_queue_policy" "dead_letters" {
  count = var.own_dead_letters ? 1 : 0

  region    = var.context.region
  queue_url = aws_sqs_queue.dead_letters[0].url
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid       = "EncryptedTransportOnly"
        Effect    = "Deny"
        Principal = "*"
        Action    = "sqs:*"
        Resource  = aws_sqs_queue.dead_letters[0].arn
        Condition = { Bool = { "aws:SecureTransport" = "false" } }
      },
    ]
  })
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/SQS"

  subjects = {
    this         = { "" = { QueueName = aws_sqs_queue.this.name } }
    dead_letters = { for queue in aws_sqs_queue.dead_letters : "" => { QueueName = queue.name } }
  }

  defaults = {
    age = {
      description = "${var.name} has messages that wait too long"
      metric      = "ApproximateAgeOfOldestMessage"
      statistic   = "Maximum"
      threshold   = 300
    }
    dead_letters = {
      description = "${var.name} has messages in its dead-letter queue"
      of          = "dead_letters"
      metric      = "ApproximateNumberOfMessagesVisible"
      statistic   = "Maximum"
      threshold   = 0
    }
  }
}

output "name" {
  description = "Name of the queue."
  value       = aws_sqs_queue.this.name
}

output "url" {
  description = "URL of the queue."
  value       = aws_sqs_queue.this.url
}

output "arn" {
  description = "ARN of the queue, once its topics may send to it."
  value       = aws_sqs_queue.this.arn

  depends_on = [aws_sqs_queue_policy.this]
}

output "dead_letters" {
  description = "Name and ARN of its own dead-letter queue, or null."
  value       = one([for queue in aws_sqs_queue.dead_letters : { name = queue.name, arn = queue.arn }])
}

output "facts" {
  description = "Values for the exported tests."
  value       = { message_retention_seconds = aws_sqs_queue.this.message_retention_seconds }
}
