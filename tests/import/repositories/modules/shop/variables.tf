variable "standby" {}

variable "retention" {}

variable "memory" {}

variable "timeout" {
  default = 30
}
