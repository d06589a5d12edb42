variable "names" {
  description = "Shorter names by purpose, where a usual name exceeds a limit of AWS."
  type        = map(string)
  default     = {}
}
