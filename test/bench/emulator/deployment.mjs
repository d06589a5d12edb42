// Applies, edits and destroys one case.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { exportTerraform } from './export.mjs';
import { apply } from './terraform.mjs';

const STORES = /^aws_(?:db_instance|dynamodb_table|elasticache_replication_group|s3_bucket|sqs_queue|cognito_user_pool|kms_key)$/;
const storesOf = ({ resources }) => resources.filter(({ type }) => STORES.test(type)).map(({ id }) => id);

/** Provider 6.46 has no write-only token, and moto reports other settings of a cache than it was given. */
export function adaptCaches(folder) {
  const file = path.join(folder, 'main.tf');
  if (!fs.existsSync(file)) return;
  const text = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, text.replace(/^ *auth_token_\w+ .*\n/gm, ''));
  const caches = text.match(/^resource "aws_elasticache_replication_group" .*/gm) ?? [];
  fs.writeFileSync(
    path.join(folder, 'cache_override.tf'),
    caches.map((head) => `${head}\n  lifecycle {\n    ignore_changes = all\n  }\n}\n`).join(''),
  );
}

/** The values for those variables that a module declares. The others have the values of its example file. */
export function valuesFor(folder, known, certificate) {
  const texts = fs
    .readdirSync(folder)
    .filter((file) => file.endsWith('.tf'))
    .map((file) => fs.readFileSync(path.join(folder, file), 'utf8'));
  const names = [...texts.join('\n').matchAll(/^variable "(\w+)"/gm)].map(([, name]) => name);
  return Object.fromEntries(names.map((name) => [name, name.endsWith('_certificate_arn') ? certificate : known[name]]));
}

export function useExample(folder, name) {
  const file = path.join(folder, name);
  if (fs.existsSync(`${file}.example`)) fs.copyFileSync(`${file}.example`, file);
}

export async function deploy({ design, region, zones = [], main, systems = [''], edit, shows }, { root, cli, environment, report }) {
  const env = { ...environment, AWS_REGION: region };
  const account = path.join(root, 'account');
  fs.cpSync(path.join(import.meta.dirname, '../../../examples'), root, { recursive: true });
  fs.cpSync(path.join(import.meta.dirname, 'account.tf'), path.join(account, 'main.tf'));
  const { certificate, inputs } = (await apply(account, env, { zones })).outputs;
  const known = { ...inputs, monthly_budget: null, account_id: '123456789012', assume_role_arn: 'arn:aws:iam::123456789012:role/deploy' };
  fs.writeFileSync(path.join(root, '.archrc.json'), JSON.stringify({ terraform: { expose: ['account_id', 'assume_role_arn'] } }));
  const folder = path.join(root, 'terraform');
  if (main) fs.cpSync(path.join(import.meta.dirname, main), path.join(folder, 'main.tf'));
  const step = async (name, ...options) => {
    const values = { ...valuesFor(folder, known, certificate), deletion_protection: name === 'apply' };
    const result = await apply(folder, env, values, ...options);
    report(`${name}: ${result.added} added, ${result.changed} changed, ${result.destroyed} destroyed`);
    return result;
  };
  const write = () => {
    for (const system of systems) {
      const options = ['-o', path.join(folder, system), ...(system ? ['--system', system] : [])];
      exportTerraform(cli, [design, ...options], root, env);
      adaptCaches(path.join(folder, system, 'modules/cache'));
    }
    useExample(folder, 'terraform.tfvars');
  };

  write();
  const applied = await step('apply');
  const vpcs = new Set(applied.resources.map((each) => each.vpc_id).filter(Boolean));
  if (inputs) assert.deepEqual([...vpcs], [inputs.vpc.id], 'Another VPC is in use');

  const [file, before, after] = edit;
  fs.writeFileSync(path.join(root, file), fs.readFileSync(path.join(root, file), 'utf8').replace(before, after));
  write();
  const edited = await step('edit');
  assert.ok(edited.resources.some(shows) && !applied.resources.some(shows), 'The edit has not changed the state');
  assert.deepEqual(storesOf(edited), storesOf(applied), 'The edit replaced a store');

  for (const system of systems)
    for (const module of ['', 'modules/queue', 'modules/cache']) useExample(path.join(folder, system, module), 'allow_destroy_override.tf');
  assert.deepEqual((await step('destroy', '-destroy')).resources, []);
}
