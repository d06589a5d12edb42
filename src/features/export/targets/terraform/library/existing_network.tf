# Finds the subnets of an existing VPC, and creates nothing.
# include: context

variable "zones" {
  description = "Zones of the design."
  type        = list(string)
}

variable "vpc" {
  description = "The VPC. Each list has one entry for each zone of the design. Without isolated subnets, stores use the private ones."
  type = object({
    id                  = string
    cidr                = string
    zones               = list(string)
    public_subnet_ids   = optional(list(string), [])
    private_subnet_ids  = list(string)
    isolated_subnet_ids = optional(list(string), [])
  })
}

locals {
  isolated_ids = coalescelist(var.vpc.isolated_subnet_ids, var.vpc.private_subnet_ids)
}

# A subnet in another VPC or zone than the variable says is not found.
data "aws_subnet" "public_in_given_vpc_and_zone" {
  for_each = { for index, zone in var.zones : zone => index if index < length(var.vpc.public_subnet_ids) }

  region            = var.context.region
  id                = var.vpc.public_subnet_ids[each.value]
  vpc_id            = var.vpc.id
  availability_zone = var.vpc.zones[each.value]
}

data "aws_subnet" "private_in_given_vpc_and_zone" {
  for_each = { for index, zone in var.zones : zone => index }

  region            = var.context.region
  id                = var.vpc.private_subnet_ids[each.value]
  vpc_id            = var.vpc.id
  availability_zone = var.vpc.zones[each.value]
}

data "aws_subnet" "isolated_in_given_vpc_and_zone" {
  for_each = { for index, zone in var.zones : zone => index }

  region            = var.context.region
  id                = local.isolated_ids[each.value]
  vpc_id            = var.vpc.id
  availability_zone = var.vpc.zones[each.value]
}

output "vpc_id" {
  description = "ID of the VPC."
  value       = var.vpc.id
}

output "cidr" {
  description = "CIDR block of the VPC."
  value       = var.vpc.cidr
}

output "public_subnets" {
  description = "Subnets of public load balancers by zone, each with its id."
  value       = data.aws_subnet.public_in_given_vpc_and_zone
}

output "private_subnets" {
  description = "Subnets of programs by zone, each with its id and availability_zone_id."
  value       = data.aws_subnet.private_in_given_vpc_and_zone
}

output "isolated_subnets" {
  description = "Subnets of stores by zone, each with its id."
  value       = data.aws_subnet.isolated_in_given_vpc_and_zone
}

output "outbound_addresses" {
  description = "Empty, because the NAT gateways belong to the owner of the VPC."
  value       = []
}
