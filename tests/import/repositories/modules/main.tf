provider "aws" {
  region = "eu-west-1"
}

module "shop" {
  source    = "./shop"
  standby   = var.standby
  retention = var.retention
  memory    = 512
}

resource "aws_route53_record" "shop" {
  name    = "shop"
  ttl     = 60
  records = [module.shop.address]
}
