#!/usr/bin/python3
"""Measures the processor time and memory of importing Terraform source of growing size.

The root calls one module for each service. A service has ten resources, and shares subnets, a NAT gateway and a role.
The exit code is 1 if the small root needs more than 2 s, or if the time grows 20 % faster than the number of resources.
"""
import argparse
import sys
import tempfile
from pathlib import Path

from cloud_import import measure

NETWORK = '''
provider "aws" { region = "eu-west-1" }
data "aws_availability_zones" "all" {}
resource "aws_subnet" "private" {
  count             = 3
  availability_zone = data.aws_availability_zones.all.names[count.index]
  cidr_block        = cidrsubnet("10.0.0.0/16", 8, count.index)
}
resource "aws_route_table_association" "private" {
  count          = length(aws_subnet.private)
  subnet_id      = aws_subnet.private[count.index].id
  route_table_id = aws_route_table.private.id
}
resource "aws_route_table" "private" {
  route { nat_gateway_id = aws_nat_gateway.main.id }
}
resource "aws_nat_gateway" "main" { subnet_id = aws_subnet.private[0].id }
resource "aws_iam_role" "tasks" {}
resource "aws_db_subnet_group" "data" { subnet_ids = aws_subnet.private[*].id }
'''
CALL = '''
module "service{number}" {{
  source   = "./service"
  name     = "service{number}"
  subnets  = aws_subnet.private[*].id
  role     = aws_iam_role.tasks.arn
  database = {{ subnet_group = aws_db_subnet_group.data.name, multi_az = {number} % 2 == 0 }}
  upstream = module.service{upstream}.host
}}
'''
SERVICE = '''
variable "name" { type = string }
variable "subnets" { type = list(string) }
variable "role" { type = string }
variable "upstream" { type = string }
variable "database" { type = object({ subnet_group = string, multi_az = bool, ports = optional(set(number), [5432]) }) }
output "host" { value = aws_lb.this.dns_name }
locals {
  settings = { QUEUE = aws_sqs_queue.this.url, TABLE = aws_dynamodb_table.this.name, UPSTREAM = "http://${var.upstream}" }
}
resource "aws_lb" "this" { subnets = var.subnets }
resource "aws_lb_listener" "this" {
  load_balancer_arn = aws_lb.this.arn
  default_action { target_group_arn = aws_lb_target_group.this.arn }
}
resource "aws_lb_target_group" "this" { port = 80 }
resource "aws_ecs_task_definition" "this" {
  task_role_arn         = var.role
  container_definitions = jsonencode([{ environment = [for key, value in local.settings : { name = key, value = value }] }])
}
resource "aws_ecs_service" "this" {
  desired_count   = 3
  task_definition = aws_ecs_task_definition.this.arn
  load_balancer { target_group_arn = aws_lb_target_group.this.arn }
  network_configuration {
    subnets         = var.subnets
    security_groups = [aws_security_group.app.id]
  }
}
resource "aws_security_group" "app" { name = "${var.name}-app" }
resource "aws_security_group" "db" {
  dynamic "ingress" {
    for_each = var.database.ports
    content {
      from_port       = ingress.value
      to_port         = ingress.value
      security_groups = [aws_security_group.app.id]
    }
  }
}
resource "aws_db_instance" "this" {
  db_subnet_group_name   = var.database.subnet_group
  availability_zone      = "eu-west-1b"
  multi_az               = var.database.multi_az
  vpc_security_group_ids = [aws_security_group.db.id]
}
resource "aws_sqs_queue" "this" { name = format("%s-jobs", var.name) }
resource "aws_dynamodb_table" "this" { name = "${var.name}-items" }
'''


def write_root(root: Path, size: int) -> None:
    calls = (CALL.format(number=number, upstream=number // 4) for number in range(size // 10 - 1))
    (root / 'service').mkdir(exist_ok=True)
    (root / 'service/main.tf').write_text(SERVICE, encoding='utf-8')
    (root / 'main.tf').write_text(NETWORK + ''.join(calls), encoding='utf-8')


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument('program', type=Path)
    parser.add_argument('--no-goal', action='store_true', help='no figure decides the exit code')
    parser.add_argument('--sizes', type=int, nargs=2, default=[1000, 10000], help='numbers of resources')
    parser.add_argument('--runs', type=int, default=3, help='the fastest counts (3)')
    arguments = parser.parse_args()
    times = []
    with tempfile.TemporaryDirectory() as folder:
        for size in arguments.sizes:
            write_root(Path(folder), size)
            seconds, megabytes = min(measure(arguments.program.resolve(), Path(folder)) for _ in range(arguments.runs))
            print(f'{size:6} resources: {seconds:5.2f} s, {megabytes:4.0f} MB')
            times.append(seconds)
    growth = times[1] / times[0]
    print(f'{growth:.1f} times the processor time')
    return 0 if arguments.no_goal else int(times[0] > 2 or growth > 1.2 * arguments.sizes[1] / arguments.sizes[0])


if __name__ == '__main__':
    sys.exit(main())
