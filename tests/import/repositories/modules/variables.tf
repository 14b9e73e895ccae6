variable "standby" {}

variable "retention" {}
