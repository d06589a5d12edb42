// Applies the export of an earlier version with edits of its owner, exports again with this version, and plans.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { useExample, valuesFor } from './deployment.mjs';
import { exportTerraform } from './export.mjs';
import { apply, plan } from './terraform.mjs';

const OWN_RESOURCE = 'resource "aws_sqs_queue" "own" {\n  name_prefix = "own-"\n}\n';

function replaceIn(file, before, after) {
  const text = fs.readFileSync(file, 'utf8');
  assert.notEqual(text.replace(before, after), text, `${file} lacks ${before}`);
  fs.writeFileSync(file, text.replace(before, after));
}

export async function upgrade({ design, region, ownerEdit }, { root, cli, earlier, environment, report }) {
  const env = { ...environment, AWS_REGION: region };
  const account = path.join(root, 'account');
  const folder = path.join(root, 'terraform');
  fs.cpSync(path.join(import.meta.dirname, '../../../examples', design), path.join(root, design));
  fs.cpSync(path.join(import.meta.dirname, 'account.tf'), path.join(account, 'main.tf'));
  const { certificate } = (await apply(account, env, { zones: [] })).outputs;
  const write = (program, ...options) => exportTerraform(program, [design, '-o', folder, ...options], root, env);
  const check = async (name) => {
    const changes = await plan(folder, env);
    const named = (...actions) =>
      changes.filter(({ change }) => change.actions.some((each) => actions.includes(each))).map(({ address }) => address);
    const moves = changes.filter((each) => each.previous_address).length;
    report(`${name}: ${moves} moved; added: ${named('create').join(', ') || 'none'}; changed: ${named('update').join(', ') || 'none'}`);
    assert.deepEqual(named('delete', 'forget'), [], `${name} replaces or destroys ${named('delete', 'forget').join(', ')}`);
    return changes.map(({ change }) => change.after);
  };

  write(earlier);
  const { file, moved, before, after, shows } = ownerEdit;
  const edited = path.join(folder, fs.existsSync(path.join(folder, moved)) ? moved : file);
  replaceIn(edited, before, after);
  fs.writeFileSync(path.join(folder, 'own.tf'), OWN_RESOURCE);
  useExample(folder, 'terraform.tfvars');
  const applied = await apply(folder, env, valuesFor(folder, { monthly_budget: null, log_retention_days: 90 }, certificate));
  report(`earlier version: ${applied.added} added`);

  // An edit cannot follow its resource into a module, so the export must stop. The owner then makes the edit again.
  if (edited !== path.join(folder, moved)) {
    const text = fs.readFileSync(edited, 'utf8');
    assert.throws(() => write(cli, '--no-simulate'), /Nothing was written/, 'The modules replace the edit without a conflict');
    assert.equal(fs.readFileSync(edited, 'utf8'), text);
    write(cli, '--no-simulate', '--force');
    replaceIn(path.join(folder, moved), before, after);
  } else write(cli, '--no-simulate');
  const planned = await check('upgrade');
  assert.ok(planned.some(shows), 'The upgrade loses the edit');
  assert.ok(
    planned.some((resource) => resource.retention_in_days === 90),
    'The upgrade ignores an optional variable',
  );
}
