# The security group of a component, with both sides of each connection that it opens.
# include: context caller

variable "name" {
  description = "Start of the name of the group."
  type        = string
}

variable "title" {
  description = "Name of the component in descriptions."
  type        = string
}

variable "vpc_id" {
  description = "VPC of the group."
  type        = string
}

variable "public_ports" {
  description = "Ports that are open to the internet."
  type        = list(number)
  default     = []
}

resource "aws_security_group" "this" {
  region      = var.context.region
  name_prefix = "${var.name}-"
  description = "Connections of ${var.title}"
  vpc_id      = var.vpc_id

  tags = merge(var.tags, { Name = var.name })

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_vpc_security_group_ingress_rule" "public" {
  for_each = { for port in var.public_ports : port => port }

  region            = var.context.region
  security_group_id = aws_security_group.this.id
  description       = "users call ${var.title}"
  ip_protocol       = "tcp"
  from_port         = each.value
  to_port           = each.value
  cidr_ipv4         = "0.0.0.0/0"

  tags = var.tags
}

resource "aws_vpc_security_group_egress_rule" "call" {
  for_each = var.calls

  region                       = var.context.region
  security_group_id            = aws_security_group.this.id
  description                  = "${var.title} calls ${each.key}"
  ip_protocol                  = "tcp"
  from_port                    = each.value.port
  to_port                      = each.value.port
  referenced_security_group_id = each.value.security_group_id
  cidr_ipv4                    = each.value.cidr

  tags = var.tags
}

resource "aws_vpc_security_group_ingress_rule" "call" {
  for_each = { for name, callee in var.calls : name => callee if callee.cidr == null }

  region                       = var.context.region
  security_group_id            = each.value.security_group_id
  description                  = "${var.title} calls ${each.key}"
  ip_protocol                  = "tcp"
  from_port                    = each.value.port
  to_port                      = each.value.port
  referenced_security_group_id = aws_security_group.this.id

  tags = each.value.tags == null ? var.tags : each.value.tags
}

output "id" {
  description = "ID of the group."
  value       = aws_security_group.this.id
}
