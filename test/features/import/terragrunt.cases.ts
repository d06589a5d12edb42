import { describe, expect, test } from 'vitest';
import { imported, importFiles } from './imported.js';

const environment = (name: string, size: string) => ({
  [`live/${name}/env.hcl`]: `locals { size = "${size}" }`,
  [`live/${name}/ledger/terragrunt.hcl`]: `include "root" { path = find_in_parent_folders("root.hcl") }
terraform { source = "\${get_parent_terragrunt_dir()}/../catalog//database" }
inputs = { password = get_env("PASSWORD", "hunter2") }`,
  [`live/${name}/billing/terragrunt.hcl`]: `include "root" { path = find_in_parent_folders("root.hcl") }
terraform { source = "tfr:///terraform-aws-modules/lambda/aws?version=7.14.0" }
dependency "db" { config_path = "../ledger" }
inputs = { environment_variables = { DB_URL = "postgres://\${dependency.db.outputs.endpoints.writer}/billing" } }`,
});
const FILES = {
  'live/root.hcl': `locals { env = read_terragrunt_config(find_in_parent_folders("env.hcl")) }
generate "provider" {
  contents = <<END
provider "aws" { region = "eu-north-1" }
END
}
inputs = merge(local.env.locals, { password = "" })`,
  'catalog/database/main.tf': `variable "size" {}
resource "aws_db_instance" "this" {
  engine         = "postgres"
  instance_class = var.size
}
output "endpoints" { value = { writer = aws_db_instance.this.address } }`,
  ...environment('prod', 'db.r6g.large'),
  ...environment('dev', 'db.t4g.small'),
};

describe('Terragrunt', () => {
  test('units get their includes, local modules and dependencies, one environment at a time', async () => {
    const { text, calls } = await imported(FILES);
    expect(calls).toEqual(['billing -> ledger']);
    expect(text).toContain('"eu-north-1"');
    expect(text).toMatch(/sql_database ledger \{[^}]*instance: "r6g.large"/);
    expect(text).toMatch(/environment development \{[^}]*"t4g.small"/);
    expect(importFiles(FILES).otherDeployments).toEqual([{ paths: ['live/dev'], environment: 'development' }]);
  });

  test('one unit brings the units that it depends on', () => {
    expect(importFiles(FILES, ['live/dev/billing/terragrunt.hcl']).calls).toEqual([{ from: 'billing', to: 'ledger', async: false }]);
  });

  test('a remote module is read from the cache, or else named with the next step', () => {
    const unit = { 'files/terragrunt.hcl': 'terraform { source = "git::https://ci:hunter2@example.com/m.git//store?ref=v1" }' };
    expect(() => importFiles(unit)).toThrow(/^files\/terragrunt.hcl:1: the module files is not on the disk; run `terragrunt/);
    const cached = { ...unit, 'files/.terragrunt-cache/a/b/store/main.tf': 'resource "aws_s3_bucket" "this" {}' };
    expect(importFiles(cached).components).toMatchObject([{ name: 'files', kind: 'object_storage' }]);
  });

  test('the inputs of an unknown module can tell its main resource', async () => {
    const { text } = await imported({
      'orders/terragrunt.hcl': `terraform { source = "git::git@example.com:m.git//mysql?ref=v1" }
inputs = { instance_class = "db.t4g.small", allocated_storage = 20 }`,
    });
    expect(text).toMatch(/sql_database orders \{[^}]*engine: mysql/);
  });

  test.each([
    ['include { path = "terragrunt.hcl" }', 'includes or reads itself'],
    ['include { path = find_in_parent_folders("root.hcl") }', 'the included file is missing'],
  ])('%s is refused', (content, message) => {
    expect(() => importFiles({ 'a/terragrunt.hcl': content })).toThrow(message);
  });
});
