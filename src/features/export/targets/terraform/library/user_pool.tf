# A Cognito user pool, with a client for applications and one for each load balancer that signs users in.
# include: component context names

variable "token_minutes" {
  description = "Lifetime of access tokens and ID tokens."
  type        = number
  default     = 60
}

variable "mfa" {
  description = "Requires a second factor of each user."
  type        = bool
  default     = false
}

variable "threat_protection" {
  description = "Blocks risky sign-ins, in the tier Plus."
  type        = bool
  default     = false
}

variable "admin_only" {
  description = "Only callers with IAM permissions create users and sign them in."
  type        = bool
  default     = false
}

variable "sign_up" {
  description = "Lets anyone create an account. Null keeps the setting of the pool, and a new pool is then open."
  type        = bool
  default     = null
}

variable "ignore_case" {
  description = "Treats an email address as one user in any letter case. It applies only to a new pool."
  type        = bool
  default     = false
}

variable "sender" {
  description = "Email address in a domain that Amazon SES has verified. With null, Cognito sends at most 50 messages a day."
  type        = string
  default     = null
}

variable "sign_in_pages" {
  description = "Adds a domain with the sign-in pages of Cognito."
  type        = bool
  default     = false
}

variable "callback_urls" {
  description = "URLs to which users return from these pages, by the name of a load balancer."
  type        = map(list(string))
  default     = {}
}

resource "aws_cognito_user_pool" "this" {
  region                   = var.context.region
  name                     = lookup(var.names, "pool", local.name)
  user_pool_tier           = var.threat_protection ? "PLUS" : "ESSENTIALS"
  deletion_protection      = var.context.deletion_protection ? "ACTIVE" : "INACTIVE"
  mfa_configuration        = var.mfa ? "ON" : "OPTIONAL"
  username_attributes      = ["email"]
  auto_verified_attributes = ["email"]

  software_token_mfa_configuration {
    enabled = true
  }

  dynamic "user_pool_add_ons" {
    for_each = var.threat_protection ? [1] : []

    content {
      advanced_security_mode = "ENFORCED"
    }
  }

  dynamic "admin_create_user_config" {
    for_each = var.admin_only || var.sign_up != null ? [1] : []

    content {
      allow_admin_create_user_only = var.admin_only || var.sign_up == false
    }
  }

  dynamic "username_configuration" {
    for_each = var.ignore_case ? [1] : []

    content {
      case_sensitive = false
    }
  }

  dynamic "email_configuration" {
    for_each = var.sender[*]

    content {
      email_sending_account = "DEVELOPER"
      from_email_address    = var.sender
      source_arn            = "arn:aws:ses:${var.context.region}:${var.context.account_id}:identity/${split("@", var.sender)[1]}"
    }
  }

  # A change would replace the pool, with all its users.
  lifecycle {
    ignore_changes = [username_configuration]
  }

  password_policy {
    minimum_length    = 12
    require_lowercase = true
    require_numbers   = true
    require_symbols   = true
    require_uppercase = true
  }

  account_recovery_setting {
    recovery_mechanism {
      name     = var.admin_only ? "admin_only" : "verified_email"
      priority = 1
    }
  }

  tags = local.tags
}

resource "aws_cognito_user_pool_client" "applications" {
  region                        = var.context.region
  name                          = "applications"
  user_pool_id                  = aws_cognito_user_pool.this.id
  explicit_auth_flows           = ["ALLOW_REFRESH_TOKEN_AUTH", var.admin_only ? "ALLOW_ADMIN_USER_PASSWORD_AUTH" : "ALLOW_USER_SRP_AUTH"]
  prevent_user_existence_errors = "ENABLED"
  enable_token_revocation       = true
  access_token_validity         = var.token_minutes
  id_token_validity             = var.token_minutes
  refresh_token_validity        = 30

  token_validity_units {
    access_token  = "minutes"
    id_token      = "minutes"
    refresh_token = "days"
  }
}

resource "aws_cognito_user_pool_client" "sign_in" {
  for_each = var.callback_urls

  region                               = var.context.region
  name                                 = lookup(var.names, "${each.key}_client", "${var.context.prefix}-${replace(each.key, "_", "-")}")
  user_pool_id                         = aws_cognito_user_pool.this.id
  generate_secret                      = true
  allowed_oauth_flows_user_pool_client = true
  allowed_oauth_flows                  = ["code"]
  allowed_oauth_scopes                 = ["openid"]
  callback_urls                        = each.value
  supported_identity_providers         = ["COGNITO"]
  prevent_user_existence_errors        = "ENABLED"
}

# The ID of the client makes the domain unique among all accounts.
resource "aws_cognito_user_pool_domain" "this" {
  count = var.sign_in_pages ? 1 : 0

  region       = var.context.region
  domain       = "sign-in-${aws_cognito_user_pool_client.applications.id}"
  user_pool_id = aws_cognito_user_pool.this.id
}

output "id" {
  description = "ID of the pool."
  value       = aws_cognito_user_pool.this.id
}

output "arn" {
  description = "ARN of the pool."
  value       = aws_cognito_user_pool.this.arn
}

output "issuer" {
  description = "Issuer of its tokens, without the scheme."
  value       = aws_cognito_user_pool.this.endpoint
}

output "client_id" {
  description = "ID of the client for applications."
  value       = aws_cognito_user_pool_client.applications.id
}

output "sign_in_client_ids" {
  description = "ID of the client of each load balancer, by its name."
  value       = { for name, client in aws_cognito_user_pool_client.sign_in : name => client.id }
}

output "domain" {
  description = "Prefix of the domain of the sign-in pages, or null."
  value       = one(aws_cognito_user_pool_domain.this[*].domain)
}
