# A VPC with a public, a private and an isolated subnet in each zone.
# include: context names regional

variable "zones" {
  description = "Zones of the design. The position of a zone decides the addresses of its subnets, so only append."
  type        = list(string)
}

variable "account_zones" {
  description = "The zones of the account that stand for them, if their names differ."
  type        = list(string)
  default     = null
}

variable "cidr" {
  description = "CIDR block of the VPC."
  type        = string
  default     = "10.0.0.0/16"
}

variable "subnet_bits" {
  description = "Bits that a subnet adds to the prefix of the VPC."
  type        = number
  default     = 5
}

variable "nat" {
  description = "Lets the private subnets open connections to the internet."
  type        = bool
  default     = true
}

variable "gateway_endpoints" {
  description = "Services whose traffic stays inside the network: s3 and dynamodb."
  type        = set(string)
  default     = ["s3"]
}

locals {
  zones         = { for index, zone in var.zones : zone => index }
  account_zones = coalesce(var.account_zones, var.zones)
}

resource "aws_vpc" "this" {
  region               = var.context.region
  cidr_block           = var.cidr
  enable_dns_hostnames = true
  enable_dns_support   = true

  tags = merge(var.tags, { Name = local.name })
}

# The default security group allows no connections.
resource "aws_default_security_group" "this" {
  region = var.context.region
  vpc_id = aws_vpc.this.id
}

resource "aws_internet_gateway" "this" {
  region = var.context.region
  vpc_id = aws_vpc.this.id

  tags = merge(var.tags, { Name = local.name })
}

resource "aws_subnet" "public" {
  for_each = local.zones

  region            = var.context.region
  vpc_id            = aws_vpc.this.id
  availability_zone = local.account_zones[each.value]
  cidr_block        = cidrsubnet(var.cidr, var.subnet_bits, each.value)

  tags = merge(var.tags, { Name = "${local.name}-public-${each.key}" })
}

resource "aws_route_table" "public" {
  region = var.context.region
  vpc_id = aws_vpc.this.id

  tags = merge(var.tags, { Name = "${local.name}-public" })
}

resource "aws_route_table_association" "public" {
  for_each = local.zones

  region         = var.context.region
  route_table_id = aws_route_table.public.id
  subnet_id      = aws_subnet.public[each.key].id
}

resource "aws_route" "public" {
  region                 = var.context.region
  route_table_id         = aws_route_table.public.id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.this.id
}

resource "aws_subnet" "private" {
  for_each = local.zones

  region            = var.context.region
  vpc_id            = aws_vpc.this.id
  availability_zone = local.account_zones[each.value]
  cidr_block        = cidrsubnet(var.cidr, var.subnet_bits, each.value + 6)

  tags = merge(var.tags, { Name = "${local.name}-private-${each.key}" })
}

resource "aws_route_table" "private" {
  for_each = local.zones

  region = var.context.region
  vpc_id = aws_vpc.this.id

  tags = merge(var.tags, { Name = "${local.name}-private-${each.key}" })
}

resource "aws_route_table_association" "private" {
  for_each = local.zones

  region         = var.context.region
  route_table_id = aws_route_table.private[each.key].id
  subnet_id      = aws_subnet.private[each.key].id
}

# One NAT gateway per zone, so that the failure of one zone does not cut off the others.
resource "aws_eip" "nat" {
  for_each = var.nat ? local.zones : {}

  region = var.context.region
  domain = "vpc"

  tags = merge(var.tags, { Name = "${local.name}-nat-${each.key}" })
}

resource "aws_nat_gateway" "this" {
  for_each = aws_eip.nat

  region        = var.context.region
  allocation_id = each.value.id
  subnet_id     = aws_subnet.public[each.key].id

  tags = merge(var.tags, { Name = "${local.name}-nat-${each.key}" })

  depends_on = [aws_internet_gateway.this]
}

resource "aws_route" "private" {
  for_each = aws_nat_gateway.this

  region                 = var.context.region
  route_table_id         = aws_route_table.private[each.key].id
  destination_cidr_block = "0.0.0.0/0"
  nat_gateway_id         = each.value.id
}

# Subnets of caches and databases have no route to the internet.
resource "aws_subnet" "isolated" {
  for_each = local.zones

  region            = var.context.region
  vpc_id            = aws_vpc.this.id
  availability_zone = local.account_zones[each.value]
  cidr_block        = cidrsubnet(var.cidr, var.subnet_bits, each.value + 12)

  tags = merge(var.tags, { Name = "${local.name}-isolated-${each.key}" })
}

resource "aws_route_table" "isolated" {
  region = var.context.region
  vpc_id = aws_vpc.this.id

  tags = merge(var.tags, { Name = "${local.name}-isolated" })
}

resource "aws_route_table_association" "isolated" {
  for_each = local.zones

  region         = var.context.region
  route_table_id = aws_route_table.isolated.id
  subnet_id      = aws_subnet.isolated[each.key].id
}

resource "aws_vpc_endpoint" "gateway" {
  for_each = var.gateway_endpoints

  region            = var.context.region
  vpc_id            = aws_vpc.this.id
  service_name      = "com.amazonaws.${var.context.region}.${each.key}"
  vpc_endpoint_type = "Gateway"
  route_table_ids   = concat([for table in aws_route_table.private : table.id], [aws_route_table.isolated.id])

  tags = merge(var.tags, { Name = "${local.name}-${each.key}" })
}

# Flow logs: accepted and rejected connections.
resource "aws_cloudwatch_log_group" "flow_logs" {
  region            = var.context.region
  name              = "/${var.context.prefix}/${trimprefix("${var.context.qualifier}-flow-logs", "-")}"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = merge(var.tags, { Name = "${local.name}-flow-logs" })
}

resource "aws_iam_role" "flow_logs" {
  name                 = lookup(var.names, "role", "${local.name}-flow-logs")
  permissions_boundary = var.context.permissions_boundary
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "vpc-flow-logs.amazonaws.com" }
    }]
  })

  tags = merge(var.tags, { Name = "${local.name}-flow-logs" })
}

resource "aws_iam_role_policy" "flow_logs" {
  name = "write-logs"
  role = aws_iam_role.flow_logs.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect   = "Allow"
        Action   = ["logs:CreateLogStream", "logs:PutLogEvents", "logs:DescribeLogStreams"]
        Resource = ["${aws_cloudwatch_log_group.flow_logs.arn}:*"]
      },
    ]
  })
}

resource "aws_flow_log" "this" {
  region               = var.context.region
  vpc_id               = aws_vpc.this.id
  traffic_type         = "ALL"
  log_destination      = aws_cloudwatch_log_group.flow_logs.arn
  log_destination_type = "cloud-watch-logs"
  iam_role_arn         = aws_iam_role.flow_logs.arn

  tags = merge(var.tags, { Name = "${local.name}-flow-logs" })
}

output "vpc_id" {
  description = "ID of the VPC."
  value       = aws_vpc.this.id
}

output "cidr" {
  description = "CIDR block of the VPC."
  value       = aws_vpc.this.cidr_block
}

output "public_subnets" {
  description = "Subnets of public load balancers by zone, each with its id."
  value       = { for zone, subnet in aws_subnet.public : zone => { id = subnet.id } }

  depends_on = [aws_route.public, aws_route_table_association.public]
}

output "private_subnets" {
  description = "Subnets of programs by zone, each with its id and availability_zone_id."
  value = {
    for zone, subnet in aws_subnet.private : zone => { id = subnet.id, availability_zone_id = subnet.availability_zone_id }
  }

  depends_on = [aws_route.private, aws_route_table_association.private]
}

output "isolated_subnets" {
  description = "Subnets of stores by zone, each with its id."
  value       = { for zone, subnet in aws_subnet.isolated : zone => { id = subnet.id } }
}

output "private_route_table_ids" {
  description = "Route tables of the private subnets by zone, for peering."
  value       = { for zone, table in aws_route_table.private : zone => table.id }
}

output "isolated_route_table_id" {
  description = "Route table of the isolated subnets, for peering."
  value       = aws_route_table.isolated.id
}

output "outbound_addresses" {
  description = "Public addresses of outgoing connections, for allow lists."
  value       = [for address in aws_eip.nat : address.public_ip]
}
