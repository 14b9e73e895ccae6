variable "zones" {
  default = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
}

variable "nat_gateways" {
  description = "Each costs about 35 USD a month"
  default     = 1
}
