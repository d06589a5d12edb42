data "aws_caller_identity" "current" {}

resource "aws_kms_key" "data" {
  description             = "Data at rest of ${local.name}"
  enable_key_rotation     = true
  deletion_window_in_days = 30
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid    = "Administration"
        Effect = "Allow"
        Principal = {
          AWS = "arn:aws:iam::${data.aws_caller_identity.current.account_id}:root"
        }
        Action   = "kms:*"
        Resource = "*"
      },
      {
        Sid    = "Alarms"
        Effect = "Allow"
        Principal = {
          Service = "cloudwatch.amazonaws.com"
        }
        Action   = ["kms:Decrypt", "kms:GenerateDataKey*"]
        Resource = ["*"]
        Condition = {
          StringEquals = {
            "aws:SourceAccount" = data.aws_caller_identity.current.account_id
          }
        }
      },
    ]
  })

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-data"
  })
}

resource "aws_kms_alias" "data" {
  name          = "alias/${local.name}-data"
  target_key_id = aws_kms_key.data.key_id
}

resource "aws_kms_key" "logs" {
  description             = "Log groups of ${local.name}"
  enable_key_rotation     = true
  deletion_window_in_days = 30
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid    = "Administration"
        Effect = "Allow"
        Principal = {
          AWS = "arn:aws:iam::${data.aws_caller_identity.current.account_id}:root"
        }
        Action   = "kms:*"
        Resource = "*"
      },
      {
        Sid    = "LogGroups"
        Effect = "Allow"
        Principal = {
          Service = "logs.us-east-1.amazonaws.com"
        }
        Action   = ["kms:Encrypt*", "kms:Decrypt*", "kms:ReEncrypt*", "kms:GenerateDataKey*", "kms:Describe*"]
        Resource = ["*"]
        Condition = {
          ArnLike = {
            "kms:EncryptionContext:aws:logs:arn" = "arn:aws:logs:us-east-1:${data.aws_caller_identity.current.account_id}:log-group:*"
          }
        }
      },
    ]
  })

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-logs"
  })
}

resource "aws_kms_alias" "logs" {
  name          = "alias/${local.name}-logs"
  target_key_id = aws_kms_key.logs.key_id
}

# Security group: entry (load_balancer), site.arch:7
resource "aws_security_group" "entry" {
  name_prefix = "${local.name}-entry-"
  description = "Connections of entry"
  vpc_id      = aws_vpc.main.id

  tags = merge(local.tags.entry, {
    Name = "${local.name}-entry"
  })

  lifecycle {
    create_before_destroy = true
  }
}

# Security group: api (app_server), site.arch:16
resource "aws_security_group" "api" {
  name_prefix = "${local.name}-api-"
  description = "Connections of api"
  vpc_id      = aws_vpc.main.id

  tags = merge(local.tags.api, {
    Name = "${local.name}-api"
  })

  lifecycle {
    create_before_destroy = true
  }
}

# Security group: pages (cache), site.arch:20
resource "aws_security_group" "pages" {
  name_prefix = "${local.name}-pages-"
  description = "Connections of pages"
  vpc_id      = aws_vpc.main.id

  tags = merge(local.tags.pages, {
    Name = "${local.name}-pages"
  })

  lifecycle {
    create_before_destroy = true
  }
}

# Security group: store (sql_database), site.arch:22
resource "aws_security_group" "store" {
  name_prefix = "${local.name}-store-"
  description = "Connections of store"
  vpc_id      = aws_vpc.main.id

  tags = merge(local.tags.store, {
    Name = "${local.name}-store"
  })

  lifecycle {
    create_before_destroy = true
  }
}

resource "aws_vpc_security_group_ingress_rule" "entry_from_internet_443" {
  security_group_id = aws_security_group.entry.id
  description       = "users call entry (read, write)"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = "0.0.0.0/0"

  tags = local.tags.entry
}

resource "aws_vpc_security_group_ingress_rule" "entry_from_internet_80" {
  security_group_id = aws_security_group.entry.id
  description       = "users of entry are sent on to HTTPS"
  ip_protocol       = "tcp"
  from_port         = 80
  to_port           = 80
  cidr_ipv4         = "0.0.0.0/0"

  tags = local.tags.entry
}

resource "aws_vpc_security_group_ingress_rule" "api_from_entry" {
  security_group_id            = aws_security_group.api.id
  description                  = "entry calls api (read, write)"
  ip_protocol                  = "tcp"
  from_port                    = 8080
  to_port                      = 8080
  referenced_security_group_id = aws_security_group.entry.id

  tags = local.tags.api
}

resource "aws_vpc_security_group_egress_rule" "entry_to_api" {
  security_group_id            = aws_security_group.entry.id
  description                  = "entry calls api (read, write)"
  ip_protocol                  = "tcp"
  from_port                    = 8080
  to_port                      = 8080
  referenced_security_group_id = aws_security_group.api.id

  tags = local.tags.entry
}

resource "aws_vpc_security_group_ingress_rule" "pages_from_api" {
  security_group_id            = aws_security_group.pages.id
  description                  = "api calls pages (read)"
  ip_protocol                  = "tcp"
  from_port                    = 6379
  to_port                      = 6379
  referenced_security_group_id = aws_security_group.api.id

  tags = local.tags.pages
}

resource "aws_vpc_security_group_egress_rule" "api_to_pages" {
  security_group_id            = aws_security_group.api.id
  description                  = "api calls pages (read)"
  ip_protocol                  = "tcp"
  from_port                    = 6379
  to_port                      = 6379
  referenced_security_group_id = aws_security_group.pages.id

  tags = local.tags.api
}

resource "aws_vpc_security_group_ingress_rule" "store_from_api" {
  security_group_id            = aws_security_group.store.id
  description                  = "api calls store (read, write)"
  ip_protocol                  = "tcp"
  from_port                    = 5432
  to_port                      = 5432
  referenced_security_group_id = aws_security_group.api.id

  tags = local.tags.store
}

resource "aws_vpc_security_group_egress_rule" "api_to_store" {
  security_group_id            = aws_security_group.api.id
  description                  = "api calls store (read, write)"
  ip_protocol                  = "tcp"
  from_port                    = 5432
  to_port                      = 5432
  referenced_security_group_id = aws_security_group.store.id

  tags = local.tags.api
}

resource "aws_vpc_security_group_egress_rule" "api_to_internet_443" {
  security_group_id = aws_security_group.api.id
  description       = "api fetches its image and secrets and sends its logs"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = "0.0.0.0/0"

  tags = local.tags.api
}

resource "aws_vpc_security_group_egress_rule" "entry_to_internet_443" {
  security_group_id = aws_security_group.entry.id
  description       = "entry calls its identity provider"
  ip_protocol       = "tcp"
  from_port         = 443
  to_port           = 443
  cidr_ipv4         = "0.0.0.0/0"

  tags = local.tags.entry
}
