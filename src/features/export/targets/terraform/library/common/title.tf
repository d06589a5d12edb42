variable "title" {
  description = "Name of the component in descriptions, if it differs from name. A change replaces the security group."
  type        = string
  default     = null
}

locals {
  title = coalesce(var.title, var.name)
}
