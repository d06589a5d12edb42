# The role `network` with the public module terraform-aws-modules/vpc/aws. Its variables.tf is that of the exported module.
locals {
  zones = coalesce(var.account_zones, var.zones)
  cidrs = [for first in [0, 6, 12] : [for index, zone in var.zones : cidrsubnet(var.cidr, var.subnet_bits, first + index)]]
}

module "vpc" {
  source = "../vpc"

  name                   = trimsuffix("${var.context.prefix}-${var.context.qualifier}", "-")
  cidr                   = var.cidr
  azs                    = local.zones
  public_subnets         = local.cidrs[0]
  private_subnets        = local.cidrs[1]
  intra_subnets          = local.cidrs[2]
  enable_nat_gateway     = var.nat
  one_nat_gateway_per_az = true
  tags                   = var.tags
}

resource "aws_vpc_endpoint" "gateway" {
  for_each = var.gateway_endpoints

  vpc_id          = module.vpc.vpc_id
  service_name    = "com.amazonaws.${var.context.region}.${each.key}"
  route_table_ids = concat(module.vpc.private_route_table_ids, module.vpc.intra_route_table_ids)
}

output "vpc_id" {
  value = module.vpc.vpc_id
}

output "cidr" {
  value = module.vpc.vpc_cidr_block
}

output "public_subnets" {
  value = zipmap(var.zones, module.vpc.public_subnet_objects)
}

output "private_subnets" {
  value = zipmap(var.zones, module.vpc.private_subnet_objects)
}

output "isolated_subnets" {
  value = zipmap(var.zones, module.vpc.intra_subnet_objects)
}

output "private_route_table_ids" {
  value = zipmap(var.zones, module.vpc.private_route_table_ids)
}

output "isolated_route_table_id" {
  value = module.vpc.intra_route_table_ids[0]
}

output "outbound_addresses" {
  value = module.vpc.nat_public_ips
}
