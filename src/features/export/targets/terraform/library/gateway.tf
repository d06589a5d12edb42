# An HTTP API of API Gateway in front of functions and load balancers.
# include: component context networked title names caller alarmed

variable "rate_limit" {
  description = "Requests per second."
  type        = number
}

variable "burst" {
  description = "Requests that may exceed that rate at once."
  type        = number
}

variable "targets" {
  description = "Its callees by name: functions, or else listeners of load balancers. client_header gets the address of the client."
  type = map(object({
    arn           = string
    timeout_ms    = number
    function      = optional(object({ name = string, alias = optional(string) }))
    client_header = optional(string)
  }))
}

variable "payload_format" {
  description = "Version of the events that its functions get. 1.0 has the fields of a REST API."
  type        = string
  default     = "2.0"
}

variable "routes" {
  description = "Routes by name. A request is a route key, such as GET /items or $default."
  type        = map(object({ request = string, target = string }))
}

variable "link_subnet_ids" {
  description = "Subnets of its link to load balancers."
  type        = list(string)
  default     = null
}

variable "authorization" {
  description = "NONE, AWS_IAM, JWT for tokens, or CUSTOM for a function."
  type        = string
}

variable "tokens" {
  description = "The tokens that JWT accepts."
  type = object({
    issuer   = string
    audience = list(string)
    scopes   = optional(list(string))
  })
  default = null
}

variable "authorizer_arn" {
  description = "The function that decides for CUSTOM."
  type        = string
  default     = null
}

variable "cors" {
  description = "Its answer to CORS preflights."
  type = object({
    allow_origins  = list(string)
    allow_methods  = list(string)
    allow_headers  = list(string)
    expose_headers = list(string)
    max_age        = number
  })
  default = null
}

variable "preflight_routes" {
  description = "Route keys of these preflights. They need no authorization."
  type        = set(string)
  default     = []
}

variable "domains" {
  description = "Its custom domain names."
  type        = set(string)
  default     = []
}

variable "certificate_arn" {
  description = "ACM certificate of these names."
  type        = string
  default     = null
}

locals {
  functions             = { for name, target in var.targets : name => target.function if target.function != null }
  has_custom_authorizer = var.authorization == "CUSTOM"
}

module "security_group" {
  source = "../security_group"
  count  = var.network == null ? 0 : 1

  name    = local.name
  title   = local.title
  context = var.context
  vpc_id  = var.network.vpc_id
  tags    = local.tags
  calls   = var.calls
}

resource "aws_apigatewayv2_api" "this" {
  region        = var.context.region
  name          = lookup(var.names, "api", local.name)
  protocol_type = "HTTP"

  dynamic "cors_configuration" {
    for_each = var.cors[*]

    content {
      allow_origins  = var.cors.allow_origins
      allow_methods  = var.cors.allow_methods
      allow_headers  = var.cors.allow_headers
      expose_headers = var.cors.expose_headers
      max_age        = var.cors.max_age
    }
  }

  tags = local.tags
}

resource "aws_apigatewayv2_vpc_link" "this" {
  count = length(var.targets) > length(local.functions) ? 1 : 0

  region             = var.context.region
  name               = aws_apigatewayv2_api.this.name
  security_group_ids = [module.security_group[0].id]
  subnet_ids         = var.link_subnet_ids

  tags = local.tags
}

resource "aws_apigatewayv2_authorizer" "this" {
  count = contains(["JWT", "CUSTOM"], var.authorization) ? 1 : 0

  region          = var.context.region
  api_id          = aws_apigatewayv2_api.this.id
  name            = local.has_custom_authorizer ? "sessions" : "tokens"
  authorizer_type = local.has_custom_authorizer ? "REQUEST" : "JWT"

  # Without identity sources, the function also decides on requests without a session, such as a login.
  identity_sources                  = local.has_custom_authorizer ? null : ["$request.header.Authorization"]
  authorizer_uri                    = local.has_custom_authorizer ? "arn:aws:apigateway:${var.context.region}:lambda:path/2015-03-31/functions/${var.authorizer_arn}/invocations" : null
  authorizer_payload_format_version = local.has_custom_authorizer ? "2.0" : null
  authorizer_result_ttl_in_seconds  = local.has_custom_authorizer ? 0 : null
  enable_simple_responses           = local.has_custom_authorizer ? true : null

  dynamic "jwt_configuration" {
    for_each = var.tokens[*]

    content {
      audience = var.tokens.audience
      issuer   = var.tokens.issuer
    }
  }
}

resource "aws_lambda_permission" "authorizer" {
  count = local.has_custom_authorizer ? 1 : 0

  region        = var.context.region
  action        = "lambda:InvokeFunction"
  function_name = var.authorizer_arn
  principal     = "apigateway.amazonaws.com"
  source_arn    = "${aws_apigatewayv2_api.this.execution_arn}/*"
}

resource "aws_apigatewayv2_integration" "this" {
  for_each = var.targets

  region                 = var.context.region
  api_id                 = aws_apigatewayv2_api.this.id
  integration_uri        = each.value.arn
  timeout_milliseconds   = each.value.timeout_ms
  integration_type       = each.value.function == null ? "HTTP_PROXY" : "AWS_PROXY"
  integration_method     = each.value.function == null ? "ANY" : "POST"
  payload_format_version = each.value.function == null ? "1.0" : var.payload_format
  connection_type        = each.value.function == null ? "VPC_LINK" : null
  connection_id          = each.value.function == null ? aws_apigatewayv2_vpc_link.this[0].id : null
  request_parameters = each.value.client_header == null ? null : {
    "overwrite:header.${each.value.client_header}" = "$context.identity.sourceIp"
  }
}

resource "aws_lambda_permission" "target" {
  for_each = local.functions

  region        = var.context.region
  action        = "lambda:InvokeFunction"
  function_name = each.value.name
  qualifier     = each.value.alias
  principal     = "apigateway.amazonaws.com"
  source_arn    = "${aws_apigatewayv2_api.this.execution_arn}/*"
}

resource "aws_apigatewayv2_route" "this" {
  for_each = var.routes

  region               = var.context.region
  api_id               = aws_apigatewayv2_api.this.id
  route_key            = each.value.request
  target               = "integrations/${aws_apigatewayv2_integration.this[each.value.target].id}"
  authorization_type   = var.authorization
  authorizer_id        = one(aws_apigatewayv2_authorizer.this[*].id)
  authorization_scopes = one(var.tokens[*].scopes)
}

# The API answers CORS preflights itself. These routes have no target.
resource "aws_apigatewayv2_route" "preflight" {
  for_each = var.preflight_routes

  region             = var.context.region
  api_id             = aws_apigatewayv2_api.this.id
  route_key          = each.key
  authorization_type = "NONE"
}

resource "aws_cloudwatch_log_group" "requests" {
  region            = var.context.region
  name              = "/${var.context.prefix}/${local.slug}-requests"
  retention_in_days = var.context.log_retention_days
  kms_key_id        = var.context.logs_key_arn

  tags = local.tags
}

resource "aws_apigatewayv2_stage" "this" {
  region      = var.context.region
  api_id      = aws_apigatewayv2_api.this.id
  name        = "$default"
  auto_deploy = true

  access_log_settings {
    destination_arn = aws_cloudwatch_log_group.requests.arn
    format = jsonencode({
      requestId = "$context.requestId"
      ip        = "$context.identity.sourceIp"
      time      = "$context.requestTime"
      method    = "$context.httpMethod"
      route     = "$context.routeKey"
      status    = "$context.status"
      latency   = "$context.responseLatency"
    })
  }

  default_route_settings {
    detailed_metrics_enabled = true
    throttling_rate_limit    = var.rate_limit
    throttling_burst_limit   = var.burst
  }

  tags = local.tags
}

resource "aws_apigatewayv2_domain_name" "this" {
  for_each = var.domains

  region      = var.context.region
  domain_name = each.key

  domain_name_configuration {
    certificate_arn = var.certificate_arn
    endpoint_type   = "REGIONAL"
    security_policy = "TLS_1_2"
  }

  tags = local.tags
}

resource "aws_apigatewayv2_api_mapping" "this" {
  for_each = aws_apigatewayv2_domain_name.this

  region      = var.context.region
  api_id      = aws_apigatewayv2_api.this.id
  domain_name = each.value.id
  stage       = aws_apigatewayv2_stage.this.id
}

module "alarms" {
  source = "../alarms"

  name      = var.name
  context   = var.context
  alarms    = var.alarms
  tags      = local.tags
  namespace = "AWS/ApiGateway"
  subjects  = { this = { "" = { ApiId = aws_apigatewayv2_api.this.id } } }
  defaults  = {}
}

output "id" {
  description = "ID of the API."
  value       = aws_apigatewayv2_api.this.id
}

output "url" {
  description = "URL of the API."
  value       = aws_apigatewayv2_api.this.api_endpoint
}

output "execution_arn" {
  description = "Start of its ARNs in IAM policies."
  value       = aws_apigatewayv2_api.this.execution_arn
}

output "domains" {
  description = "The domain_name_configuration of each custom domain, for alias records."
  value = {
    for name, domain in aws_apigatewayv2_domain_name.this : name => { domain_name_configuration = domain.domain_name_configuration }
  }
}

output "endpoint" {
  description = "Its security_group_id, which is null outside a network."
  value       = { security_group_id = var.network == null ? null : module.security_group[0].id }
}
