variable "network" {
  description = "The outputs of the module network. Only a function or a gateway can do without."
  type = object({
    vpc_id           = string
    public_subnets   = map(object({ id = string }))
    private_subnets  = map(object({ id = string }))
    isolated_subnets = map(object({ id = string }))
  })
  default = null
}
