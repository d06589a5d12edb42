resource "aws_ecs_cluster" "main" {
  name = local.name

  setting {
    name  = "containerInsights"
    value = "enabled"
  }

  tags = merge(local.tags.main_2, {
    Name = "${local.name}-main"
  })
}

locals {
  # Only ECS can assume the task roles.
  task_trust = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = "sts:AssumeRole"
      Principal = {
        Service = "ecs-tasks.amazonaws.com"
      }
    }]
  })

  # ECR repositories of the images, by service. Empty for images from other registries.
  images = {
    api = var.api_image
  }
  ecr_image    = "^(\\d{12})\\.dkr\\.ecr\\.([a-z0-9-]+)\\.amazonaws\\.com/([^:@]+)"
  repositories = { for service, image in local.images : service => [for found in regexall(local.ecr_image, image) : "arn:aws:ecr:${found[1]}:${found[0]}:repository/${found[2]}"] }
}

# Service: api (app_server), site.arch:16
resource "aws_cloudwatch_log_group" "api_tasks" {
  name              = "/${local.name}/api"
  retention_in_days = var.log_retention_days
  kms_key_id        = aws_kms_key.logs.arn

  tags = local.tags.api
}

resource "aws_iam_role" "api_execution" {
  name               = "${local.name}-api-execution"
  assume_role_policy = local.task_trust

  tags = local.tags.api
}

resource "aws_iam_role" "api_task" {
  name               = "${local.name}-api-task"
  assume_role_policy = local.task_trust

  tags = local.tags.api
}

resource "aws_iam_role_policy" "api_execution" {
  name = "start-tasks"
  role = aws_iam_role.api_execution.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Effect   = "Allow"
        Action   = ["logs:CreateLogStream", "logs:PutLogEvents"]
        Resource = ["${aws_cloudwatch_log_group.api_tasks.arn}:*"]
      },
      {
        Effect   = "Allow"
        Action   = ["ecr:GetAuthorizationToken"]
        Resource = ["*"]
      },
      {
        Effect   = "Allow"
        Action   = ["ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"]
        Resource = coalescelist(local.repositories.api, ["arn:aws:ecr:us-east-1:${data.aws_caller_identity.current.account_id}:repository/api"])
      },
      {
        Effect   = "Allow"
        Action   = ["secretsmanager:GetSecretValue"]
        Resource = [aws_secretsmanager_secret.pages.arn, aws_secretsmanager_secret.store.arn]
      },
      {
        Effect   = "Allow"
        Action   = ["kms:Decrypt"]
        Resource = [aws_kms_key.data.arn]
      },
    ]
  })
}

resource "aws_iam_role_policy" "api_task" {
  name = "calls-of-the-design"
  role = aws_iam_role.api_task.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = ["rds-db:connect"]
      Resource = [
        "arn:aws:rds-db:us-east-1:${data.aws_caller_identity.current.account_id}:dbuser:${aws_db_instance.store_primary.resource_id}/api",
      ]
    }]
  })
}

resource "aws_ecs_task_definition" "api" {
  family                   = "${local.name}-api"
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = 8192
  memory                   = 16384
  execution_role_arn       = aws_iam_role.api_execution.arn
  task_role_arn            = aws_iam_role.api_task.arn
  container_definitions = jsonencode([{
    name                   = "api"
    image                  = var.api_image
    essential              = true
    readonlyRootFilesystem = true
    stopTimeout            = 30
    portMappings = [{
      name          = "http"
      containerPort = 8080
      protocol      = "tcp"
      appProtocol   = "http"
    }]
    environment = [
      {
        name  = "PORT"
        value = "8080"
      },
      {
        name  = "PAGES_ADDRESS"
        value = "${aws_elasticache_replication_group.pages.primary_endpoint_address}:6379"
      },
      {
        name  = "STORE_HOSTS"
        value = aws_db_instance.store_primary.address
      },
      {
        name  = "STORE_PORT"
        value = "5432"
      },
      {
        name  = "STORE_DATABASE"
        value = "store_db"
      },
    ]
    secrets = [
      {
        name      = "PAGES_AUTH_TOKEN"
        valueFrom = aws_secretsmanager_secret.pages.arn
      },
      {
        name      = "STORE_CREDENTIALS"
        valueFrom = aws_secretsmanager_secret.store.arn
      },
    ]
    mountPoints = [{
      sourceVolume  = "tmp"
      containerPath = "/tmp"
    }]
    logConfiguration = {
      logDriver = "awslogs"
      options = {
        "awslogs-group"         = aws_cloudwatch_log_group.api_tasks.name
        "awslogs-region"        = "us-east-1"
        "awslogs-stream-prefix" = "api"
      }
    }
  }])

  runtime_platform {
    cpu_architecture        = var.cpu_architecture
    operating_system_family = "LINUX"
  }

  volume {
    name = "tmp"
  }

  tags = local.tags.api
}

resource "aws_ecs_service" "api" {
  name                              = "api"
  cluster                           = aws_ecs_cluster.main.id
  task_definition                   = aws_ecs_task_definition.api.arn
  desired_count                     = var.small ? 1 : 6
  launch_type                       = "FARGATE"
  enable_execute_command            = false
  availability_zone_rebalancing     = "ENABLED"
  health_check_grace_period_seconds = 60
  propagate_tags                    = "SERVICE"
  enable_ecs_managed_tags           = true
  # The apply fails when the new tasks do not become healthy.
  wait_for_steady_state = true
  # Tasks read passwords when they start, so new passwords restart them.
  force_new_deployment = true
  triggers = {
    secrets_version = var.secrets_version
  }

  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }

  network_configuration {
    subnets          = [for subnet in aws_subnet.private : subnet.id]
    security_groups  = [aws_security_group.api.id]
    assign_public_ip = false
  }

  load_balancer {
    target_group_arn = aws_lb_target_group.entry_api.arn
    container_name   = "api"
    container_port   = 8080
  }

  tags = local.tags.api

  depends_on = [
    aws_route.private,
    aws_route_table_association.private,
    aws_vpc_security_group_egress_rule.api_to_internet_443,
    aws_iam_role_policy.api_execution,
    aws_iam_role_policy.api_task,
    aws_lb_listener.entry_main,
  ]
}
