variable "name" {
  description = "Name of the component in its first export. A change replaces the resources."
  type        = string
}

locals {
  slug = replace(var.name, "_", "-")
  name = "${var.context.prefix}-${local.slug}"
  tags = merge({ Component = var.name }, var.tags)
}
