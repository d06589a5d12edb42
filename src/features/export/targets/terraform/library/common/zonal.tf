variable "zones" {
  description = "Zones in which it runs. Null is all zones of the network."
  type        = list(string)
  default     = null
}
