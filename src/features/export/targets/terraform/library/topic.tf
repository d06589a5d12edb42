# An SNS topic that copies each message to the queue of each consumer.
# include: component context

variable "ordered" {
  description = "Keeps the order within each message group."
  type        = bool
  default     = false
}

variable "enveloped" {
  description = "Names of the queues that get the notification of SNS around each message."
  type        = list(string)
  default     = []
}

variable "queues" {
  description = "ARNs of the queues, by name."
  type        = map(string)
}

resource "aws_sns_topic" "this" {
  region                      = var.context.region
  name                        = var.ordered ? "${local.name}.fifo" : local.name
  fifo_topic                  = var.ordered ? true : null
  content_based_deduplication = var.ordered ? true : null
  fifo_throughput_scope       = var.ordered ? "MessageGroup" : null
  kms_master_key_id           = var.context.data_key_arn

  tags = local.tags
}

resource "aws_sns_topic_subscription" "this" {
  for_each = var.queues

  region               = var.context.region
  topic_arn            = aws_sns_topic.this.arn
  protocol             = "sqs"
  endpoint             = each.value
  raw_message_delivery = !contains(var.enveloped, each.key)
}

output "arn" {
  description = "ARN of the topic."
  value       = aws_sns_topic.this.arn
}
