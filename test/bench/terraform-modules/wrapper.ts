// `npx --no-install tsx test/bench/terraform-modules/wrapper.ts PROVIDER VPC_MODULE`: exports the first example with the built command, replaces its
// network with a wrapper around a public module, and validates it. PROVIDER is the program of the AWS provider, and VPC_MODULE a checkout of
// github.com/terraform-aws-modules/terraform-aws-vpc. A validation calls no API.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { MODULES } from '../../../src/features/export/targets/terraform/generated/library.js';

const [provider, vpc] = process.argv.slice(2).map((each) => path.resolve(each));
assert.ok(provider && vpc, 'Pass the program of the AWS provider and the folder of the VPC module');
const here = (file: string): string => fileURLToPath(new URL(file, import.meta.url));
const root = mkdtempSync(path.join(os.tmpdir(), 'wrapper-'));
const at = (file: string): string => path.join(root, file);
const env = { PATH: process.env.PATH, HOME: root, CHECKPOINT_DISABLE: '1', AWS_EC2_METADATA_DISABLED: 'true' };
const run = (program: string, ...args: string[]): string => execFileSync(program, args, { cwd: root, env, encoding: 'utf8' });

try {
  cpSync(here('../../../examples/first.arch'), at('first.arch'));
  cpSync(here('network'), at('platform/network'), { recursive: true });
  writeFileSync(at('platform/network/variables.tf'), MODULES.network.variables);
  symlinkSync(vpc, at('platform/vpc'));
  writeFileSync(at('.archrc.json'), JSON.stringify({ terraform: { modules: { network: { source: '../platform/network' } } } }));
  run(process.execPath, here('../../../dist/cli.js'), 'export', 'terraform', 'first.arch', '-o', 'infra', '--no-simulate');
  assert.ok(!existsSync(at('infra/modules/network')), 'The replaced module was written');

  // The folder claims a version that satisfies the export, whatever the program has.
  const { platform } = JSON.parse(run('terraform', 'version', '-json')) as { platform: string };
  const plugin = at(`plugins/registry.terraform.io/hashicorp/aws/6.99.0/${platform}`);
  mkdirSync(plugin, { recursive: true });
  symlinkSync(provider, path.join(plugin, 'terraform-provider-aws_v6.99.0'));
  run('terraform', '-chdir=infra', 'init', '-no-color', `-plugin-dir=${at('plugins')}`);
  process.stdout.write(run('terraform', '-chdir=infra', 'validate', '-no-color'));
} finally {
  rmSync(root, { recursive: true, force: true });
}
