# main, site.arch:3
provider "aws" {
  region = "us-east-1"

  default_tags {
    tags = local.default_tags
  }
}
