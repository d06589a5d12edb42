# A Kinesis stream with provisioned shards.
# include: component context names alarmed

variable "shards" {
  description = "Number of shards."
  type        = number
}

variable "retention_hours" {
  description = "Retention of records."
  type        = number
  default     = 24
}

variable "own_dead_letters" {
  description = "Adds a queue for the records that a function cannot process."
  type        = bool
  default     = false
}

locals {
  half_retention_ms = var.retention_hours * 3600000 / 2
}

resource "aws_kinesis_stream" "this" {
  region           = var.context.region
  name             = lookup(var.names, "stream", local.name)
  shard_count      = var.shards
  retention_period = var.retention_hours
  encryption_type  = "KMS"
  kms_key_id       = var.context.data_key_arn

  stream_mode_details {
    stream_mode = "PROVISIONED"
  }

  tags = local.tags

  lifecycle {
    prevent_destroy = true
  }
}

resource "aws_sqs_queue" "dead_letters" {
  count = var.own_dead_letters ? 1 : 0

  region                    = var.context.region
  name                      = lookup(var.names, "dead_letters", "${local.name}-dead")
  message_retention_seconds = 1209600

  kms_master_key_id                 = var.context.data_key_arn
  kms_data_key_reuse_period_seconds = 300
  max_message_size                  = 1048576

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

output "dead_letters" {
  description = "Name and ARN of its own dead-letter queue, or null."
  value       = one([for queue in aws_sqs_queue.dead_letters : { name = queue.name, arn = queue.arn }])
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/Kinesis"

  subjects = {
    this         = { "" = { StreamName = aws_kinesis_stream.this.name } }
    dead_letters = { for queue in aws_sqs_queue.dead_letters : "" => { QueueName = queue.name } }
  }

  defaults = {
    age = {
      description = "${var.name} has unread records older than half of its retention period"
      metric      = "GetRecords.IteratorAgeMilliseconds"
      statistic   = "Maximum"
      threshold   = local.half_retention_ms
    }
    dead_letters = {
      description = "${var.name} has messages in its dead-letter queue"
      of          = "dead_letters"
      namespace   = "AWS/SQS"
      metric      = "ApproximateNumberOfMessagesVisible"
      statistic   = "Maximum"
      threshold   = 0
    }
  }
}

output "name" {
  description = "Name of the stream."
  value       = aws_kinesis_stream.this.name
}

output "arn" {
  description = "ARN of the stream."
  value       = aws_kinesis_stream.this.arn
}

output "facts" {
  description = "Values for the exported tests."
  value       = { shard_count = aws_kinesis_stream.this.shard_count }
}
