resource "aws_ecs_service" "checkout" {
  name            = "checkout"
  launch_type     = "FARGATE"
  task_definition = aws_ecs_task_definition.checkout.arn
  desired_count   = 6
  network_configuration {
    subnets = aws_subnet.private[*].id
  }
  load_balancer {
    target_group_arn = aws_lb_target_group.checkout.arn
    container_name   = "checkout"
    container_port   = 8080
  }
}

resource "aws_ecs_task_definition" "checkout" {
  family = "checkout"
  container_definitions = jsonencode([{
    name        = "checkout"
    image       = "checkout:1"
    environment = [{ name = "STRIPE_URL", value = "https://api.stripe.com" }]
  }])
}

resource "aws_lb" "shop" {
  name    = "shop"
  subnets = aws_subnet.public[*].id
}

resource "aws_lb_target_group" "checkout" {
  name        = "checkout"
  target_type = "ip"
}

resource "aws_lb_listener" "https" {
  load_balancer_arn = aws_lb.shop.arn
  port              = 443
  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.checkout.arn
  }
}
