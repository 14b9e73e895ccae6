locals {
  engine = "postgres"
}

resource "aws_db_instance" "db" {
  engine                  = local.engine
  multi_az                = var.standby
  backup_retention_period = var.retention
  deletion_protection     = true
}

resource "aws_lambda_function" "api" {
  function_name = "api"
  memory_size   = var.memory
  timeout       = var.timeout
  environment {
    variables = { DB = aws_db_instance.db.address, MODE = "fast" }
  }
}

resource "aws_lambda_function_url" "api" {
  function_name      = aws_lambda_function.api.function_name
  authorization_type = "NONE"
}

output "address" {
  value = aws_lambda_function_url.api.function_url
}
