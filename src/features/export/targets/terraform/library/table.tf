# A DynamoDB table with point-in-time recovery.
# include: component context

variable "partition_key" {
  description = "Partition key, with the type S, N or B. A change replaces the table."
  type        = object({ name = string, type = string })
}

variable "sort_key" {
  description = "Sort key. A change replaces the table."
  type        = object({ name = string, type = string })
  default     = null
}

variable "capacity" {
  description = "Provisioned capacity units. With null, each request is billed."
  type        = object({ read = number, write = number })
  default     = null
}

variable "ttl" {
  description = "Attribute with the time at which an item expires. Null leaves the TTL of a table as it is."
  type        = object({ attribute = string, enabled = bool })
  default     = null
}

variable "replicas" {
  description = "KMS keys of the other regions that have a replica, by region."
  type        = map(string)
  default     = {}
}

resource "aws_dynamodb_table" "this" {
  region                      = var.context.region
  name                        = local.name
  billing_mode                = var.capacity == null ? "PAY_PER_REQUEST" : "PROVISIONED"
  read_capacity               = one(var.capacity[*].read)
  write_capacity              = one(var.capacity[*].write)
  hash_key                    = var.partition_key.name
  range_key                   = one(var.sort_key[*].name)
  stream_enabled              = length(var.replicas) > 0 ? true : null
  stream_view_type            = length(var.replicas) > 0 ? "NEW_AND_OLD_IMAGES" : null
  deletion_protection_enabled = var.context.deletion_protection

  dynamic "attribute" {
    for_each = concat([var.partition_key], var.sort_key[*])

    content {
      name = attribute.value.name
      type = attribute.value.type
    }
  }

  dynamic "ttl" {
    for_each = var.ttl[*]

    content {
      attribute_name = ttl.value.attribute
      enabled        = ttl.value.enabled
    }
  }

  point_in_time_recovery {
    enabled = true
  }

  server_side_encryption {
    enabled     = true
    kms_key_arn = var.context.data_key_arn
  }

  dynamic "replica" {
    for_each = var.replicas

    content {
      region_name                 = replica.key
      kms_key_arn                 = replica.value
      point_in_time_recovery      = true
      deletion_protection_enabled = var.context.deletion_protection
      propagate_tags              = true
    }
  }

  tags = local.tags
}

output "name" {
  description = "Name of the table."
  value       = aws_dynamodb_table.this.name
}

output "arn" {
  description = "ARN of the table."
  value       = aws_dynamodb_table.this.arn
}

output "facts" {
  description = "Values for the exported tests."
  value       = { point_in_time_recovery = aws_dynamodb_table.this.point_in_time_recovery }
}
