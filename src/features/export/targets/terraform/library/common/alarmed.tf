variable "alarms" {
  description = "Alarms for the expectations and alerts of the design. An entry with the key of a default alarm changes the given fields of that alarm."
  type = map(object({
    enabled        = optional(bool)
    name           = optional(string)
    description    = optional(string)
    severity       = optional(string)
    of             = optional(string)
    namespace      = optional(string)
    metric         = optional(string)
    statistic      = optional(string)
    sum_of         = optional(list(string))
    divided_by     = optional(list(string))
    fires_if       = optional(string)
    threshold      = optional(number)
    periods        = optional(number)
    period_seconds = optional(number)
    missing_data   = optional(string)
    tags           = optional(map(string))
  }))
  default = {}
}
