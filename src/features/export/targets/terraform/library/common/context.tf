variable "context" {
  description = "The output context of the module shared: names, keys and rules of the environment in one region."
  type = object({
    prefix               = string
    qualifier            = string
    region               = string
    account_id           = string
    data_key_arn         = string
    logs_key_arn         = string
    alarm_topic_arns     = map(string)
    log_retention_days   = number
    deletion_protection  = bool
    apply_immediately    = bool
    secrets_version      = number
    permissions_boundary = string
  })
}

variable "tags" {
  description = "Further tags of the resources."
  type        = map(string)
  default     = {}
}
