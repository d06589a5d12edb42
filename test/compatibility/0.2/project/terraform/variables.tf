variable "environment" {
  description = "Name of the environment, at most 8 characters. It is part of resource names, and a tag."
  type        = string
  default     = "prod"

  validation {
    condition     = can(regex("^[a-z][a-z0-9]{0,7}$", var.environment))
    error_message = "Use 1 to 8 lower-case letters and digits, and start with a letter."
  }
}

variable "vpc_cidr" {
  description = "CIDR block of the VPC in us-east-1."
  type        = string
  default     = "10.0.0.0/16"

  validation {
    condition     = can(cidrsubnet(var.vpc_cidr, 12, 0))
    error_message = "Use a CIDR block such as 10.0.0.0/16. Its prefix can have at most 20 bits, so that the subnets fit."
  }
}

variable "entry_oidc_issuer" {
  description = "Issuer for the OIDC authentication of entry."
  type        = string
}

variable "entry_oidc_authorization_endpoint" {
  description = "Authorization endpoint for the OIDC authentication of entry."
  type        = string
}

variable "entry_oidc_token_endpoint" {
  description = "Token endpoint for the OIDC authentication of entry."
  type        = string
}

variable "entry_oidc_user_info_endpoint" {
  description = "User info endpoint for the OIDC authentication of entry."
  type        = string
}

variable "entry_oidc_client_id" {
  description = "Client ID for the OIDC authentication of entry."
  type        = string
}

variable "entry_oidc_client_secret" {
  description = "Client secret for the OIDC authentication of entry."
  type        = string
  sensitive   = true
}

variable "entry_certificate_arn" {
  description = "ARN of the ACM certificate of entry in us-east-1. The design has no domain for it, so no certificate is created."
  type        = string

  validation {
    condition     = startswith(var.entry_certificate_arn, "arn:aws:acm:us-east-1:")
    error_message = "Use the ARN of an ACM certificate in us-east-1."
  }
}

variable "api_image" {
  description = "Container image of api, with a tag or digest."
  type        = string

  validation {
    condition     = can(regex("^[^\\s@:]+(:\\d+)?(/[^\\s@:]+)*(:[\\w.-]+|@sha256:[0-9a-f]{64})$", var.api_image))
    error_message = "Write the image with a tag or digest, so that every task runs the same one."
  }
}

variable "cpu_architecture" {
  description = "CPU architecture of the images: X86_64 or ARM64."
  type        = string
  default     = "X86_64"

  validation {
    condition     = contains(["X86_64", "ARM64"], var.cpu_architecture)
    error_message = "Use X86_64 or ARM64."
  }
}

variable "alert_email" {
  description = "Email address for alarms. Its owner must confirm the subscription. With null, subscribe to the topics in the outputs."
  type        = string
  default     = null

  validation {
    condition     = var.alert_email == null || can(regex("^[^\\s@]+@[^\\s@]+\\.[^\\s@]+$", var.alert_email))
    error_message = "Use an email address such as team@example.com."
  }
}

variable "apply_immediately" {
  description = "Changes databases and caches during the apply, which can restart them. With false, changes wait for the maintenance window."
  type        = bool
  default     = true
}

variable "small" {
  description = "Creates a small test environment: one task per service, small instances for relational databases and caches, no standbys and no read replicas."
  type        = bool
  default     = false
}

variable "tags" {
  description = "Additional tags on all resources, such as a cost centre or an owner."
  type        = map(string)
  default     = {}
}

variable "deletion_protection" {
  description = "Protects load balancers, databases and log buckets with content from deletion. Before you destroy an environment, set this to false and apply."
  type        = bool
  default     = true
}

variable "log_retention_days" {
  description = "Log retention in days."
  type        = number
  default     = 365

  validation {
    condition     = contains([30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653], var.log_retention_days)
    error_message = "CloudWatch supports 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, … 3653 days."
  }
}

variable "secrets_version" {
  description = "Version of the generated passwords. Raise it by one to rotate them, at a time of low traffic: running tasks cannot open new database connections until they are replaced. Caches also accept the old token until you remove it with the update strategy SET."
  type        = number
  default     = 1

  validation {
    condition     = var.secrets_version >= 1
    error_message = "The first version is 1."
  }
}
