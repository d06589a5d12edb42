resource "aws_elasticache_subnet_group" "main" {
  name        = local.name
  description = "Caches of ${local.name}"
  subnet_ids  = [for subnet in aws_subnet.isolated : subnet.id]

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-main"
  })
}

# Cache: pages (cache), site.arch:20
resource "aws_elasticache_parameter_group" "pages" {
  name        = "${local.name}-pages-valkey8"
  family      = "valkey8"
  description = "Settings of pages"

  parameter {
    name  = "maxmemory-policy"
    value = "allkeys-lru"
  }

  tags = local.tags.pages

  lifecycle {
    create_before_destroy = true
  }
}

ephemeral "aws_secretsmanager_random_password" "pages" {
  password_length     = 32
  exclude_punctuation = true
}

resource "aws_secretsmanager_secret" "pages" {
  name_prefix             = "${local.name}-pages-"
  description             = "Token of pages"
  kms_key_id              = aws_kms_key.data.arn
  recovery_window_in_days = 30

  tags = local.tags.pages
}

resource "aws_secretsmanager_secret_version" "pages" {
  secret_id                = aws_secretsmanager_secret.pages.id
  secret_string_wo         = ephemeral.aws_secretsmanager_random_password.pages.random_password
  secret_string_wo_version = var.secrets_version
}

ephemeral "aws_secretsmanager_secret_version" "pages" {
  secret_id = aws_secretsmanager_secret_version.pages.secret_id
}

resource "aws_elasticache_replication_group" "pages" {
  replication_group_id       = "${local.name}-pages"
  description                = "pages"
  engine                     = "valkey"
  engine_version             = "8.0"
  node_type                  = var.small ? "cache.t4g.small" : "cache.m7g.large"
  port                       = 6379
  parameter_group_name       = aws_elasticache_parameter_group.pages.name
  subnet_group_name          = aws_elasticache_subnet_group.main.name
  security_group_ids         = [aws_security_group.pages.id]
  transit_encryption_enabled = true
  apply_immediately          = var.apply_immediately
  transit_encryption_mode    = "required"
  at_rest_encryption_enabled = true
  kms_key_id                 = aws_kms_key.data.arn
  num_cache_clusters         = var.small ? 1 : 2
  automatic_failover_enabled = !var.small
  multi_az_enabled           = !var.small
  auth_token_wo              = ephemeral.aws_secretsmanager_secret_version.pages.secret_string
  auth_token_wo_version      = aws_secretsmanager_secret_version.pages.secret_string_wo_version
  snapshot_retention_limit   = 0
  # After an automatic upgrade, Terraform would replace the cache to restore this version.
  auto_minor_version_upgrade = false

  tags = local.tags.pages
}

resource "aws_db_subnet_group" "main" {
  name        = local.name
  description = "Databases of ${local.name}"
  subnet_ids  = [for subnet in aws_subnet.isolated : subnet.id]

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-main"
  })
}

# Role for RDS Enhanced Monitoring.
resource "aws_iam_role" "database_monitoring" {
  name = "${local.name}-database-monitoring"
  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = "sts:AssumeRole"
      Principal = {
        Service = "monitoring.rds.amazonaws.com"
      }
    }]
  })

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-database-monitoring"
  })
}

resource "aws_iam_role_policy_attachment" "database_monitoring" {
  role       = aws_iam_role.database_monitoring.name
  policy_arn = "arn:aws:iam::aws:policy/service-role/AmazonRDSEnhancedMonitoringRole"
}

# Database: store (sql_database), site.arch:22
resource "aws_db_parameter_group" "store" {
  name_prefix = "${local.name}-store-"
  family      = "postgres17"
  description = "Settings of store"

  parameter {
    name         = "rds.force_ssl"
    value        = "1"
    apply_method = "immediate"
  }

  tags = local.tags.store

  lifecycle {
    create_before_destroy = true
  }
}

ephemeral "aws_secretsmanager_random_password" "store" {
  password_length     = 32
  exclude_punctuation = true
}

resource "aws_secretsmanager_secret" "store" {
  name_prefix             = "${local.name}-store-"
  description             = "Master user of store"
  kms_key_id              = aws_kms_key.data.arn
  recovery_window_in_days = 30

  tags = local.tags.store
}

resource "aws_secretsmanager_secret_version" "store" {
  secret_id = aws_secretsmanager_secret.store.id
  secret_string_wo = jsonencode({
    username = "app"
    password = ephemeral.aws_secretsmanager_random_password.store.random_password
  })
  secret_string_wo_version = var.secrets_version
}

ephemeral "aws_secretsmanager_secret_version" "store" {
  secret_id = aws_secretsmanager_secret_version.store.secret_id
}

resource "aws_cloudwatch_log_group" "store_database" {
  for_each = toset(["postgresql", "upgrade"])

  name              = "/aws/rds/instance/${local.name}-store/${each.key}"
  retention_in_days = var.log_retention_days
  kms_key_id        = aws_kms_key.logs.arn

  tags = local.tags.store
}

resource "aws_db_instance" "store_primary" {
  identifier                  = "${local.name}-store"
  engine                      = "postgres"
  engine_version              = "17"
  allow_major_version_upgrade = true
  instance_class              = var.small ? "db.t4g.medium" : "db.m7g.large"
  storage_type                = "gp3"
  storage_encrypted           = true
  allocated_storage           = 100
  kms_key_id                  = aws_kms_key.data.arn
  multi_az                    = !var.small

  db_name             = "store_db"
  username            = "app"
  password_wo         = jsondecode(ephemeral.aws_secretsmanager_secret_version.store.secret_string)["password"]
  password_wo_version = aws_secretsmanager_secret_version.store.secret_string_wo_version

  db_subnet_group_name                = aws_db_subnet_group.main.name
  port                                = 5432
  vpc_security_group_ids              = [aws_security_group.store.id]
  publicly_accessible                 = false
  iam_database_authentication_enabled = true

  backup_retention_period               = 14
  skip_final_snapshot                   = false
  final_snapshot_identifier             = "${local.name}-store-final-${formatdate("YYYYMMDDhhmmss", timestamp())}"
  parameter_group_name                  = aws_db_parameter_group.store.name
  auto_minor_version_upgrade            = true
  apply_immediately                     = var.apply_immediately
  deletion_protection                   = var.deletion_protection
  copy_tags_to_snapshot                 = true
  enabled_cloudwatch_logs_exports       = ["postgresql", "upgrade"]
  monitoring_interval                   = 60
  monitoring_role_arn                   = aws_iam_role.database_monitoring.arn
  performance_insights_enabled          = true
  performance_insights_kms_key_id       = aws_kms_key.data.arn
  performance_insights_retention_period = 7

  tags = local.tags.store

  depends_on = [aws_cloudwatch_log_group.store_database]

  lifecycle {
    ignore_changes = [final_snapshot_identifier]
  }
}
