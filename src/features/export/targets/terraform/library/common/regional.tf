locals {
  name = trimsuffix("${var.context.prefix}-${var.context.qualifier}", "-")
}
