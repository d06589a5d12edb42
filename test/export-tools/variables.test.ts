// Terraform only warns of a value for an undeclared variable, and says nothing of one in the environment.
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { needs } from '../support/platform.js';
import { ENVIRONMENT, run, TERRAFORM, writeFiles } from './terraform/run.js';

const { files } = exportArchitecture(await design('app_server api  sql_database db  api -> db'), 'terraform');
const textOf = (name: string): string => files.find((file) => file.path === name)!.text;

/** The variables that the manual of 0.6.0 shows for such a design. */
const USED =
  'api_image deletion_protection secrets_version vpc ecs_cluster kms_key account_id assume_role_arn permissions_boundary name_prefix';
const OPTIONAL = ['tags', 'api_env', 'api_secrets'];

test('A new folder uses each other variable of the manual', () => {
  const code = ['main.tf', 'locals.tf', 'providers.tf'].map(textOf).join('');
  expect(USED.split(' ').filter((name) => !new RegExp(`\\bvar\\.${name}\\b`).test(code))).toEqual([]);
});

test('A value for an optional variable stops the plan of a new folder, and names the step', async () => {
  needs(TERRAFORM);
  const folder = mkdtempSync(path.join(os.tmpdir(), 'variables-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const plan = (values = {}) =>
    run('terraform', ['plan', '-no-color', '-input=false'], folder, { ...ENVIRONMENT, HOME: folder, ...values });
  writeFiles(folder, [{ path: 'unexposed.tf', text: textOf('unexposed.tf') }]);
  expect((await plan()).code).toBe(0);
  const fromEnvironment = await plan(Object.fromEntries(OPTIONAL.map((name) => [`TF_VAR_${name}`, '{}'])));
  expect(fromEnvironment).toMatchObject({ code: 1, stderr: expect.stringContaining('Add api_env, api_secrets, tags to terraform.expose') });
  writeFiles(folder, [{ path: 'terraform.tfvars', text: 'tags = {}\n' }]);
  expect(await plan()).toMatchObject({ code: 1, stderr: expect.stringContaining('Add tags to terraform.expose') });
});
