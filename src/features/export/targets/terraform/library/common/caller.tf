variable "calls" {
  description = "The components that it may connect to, by name: the output endpoint of each, or a port with a CIDR block."
  type = map(object({
    port              = number
    security_group_id = optional(string)
    cidr              = optional(string)
    tags              = optional(map(string))
  }))
  default = {}
}
