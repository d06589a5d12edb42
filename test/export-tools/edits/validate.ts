// `npx --no-install tsx test/export-tools/edits/validate.ts PROVIDER [DESIGN…]`: plans the designs of these tests with the real AWS provider. Unlike the schema, it
// checks ranges, patterns and combinations of arguments.
import { exportArchitecture } from '../../../src/features/export/index.js';
import { design } from '../../features/export/design.js';
import { designs } from '../designs.js';
import { COMBINATIONS } from './design.js';
import { startRelay } from './relay.js';
import { workspace } from './terraform-changes.js';

const [binary = '', ...names] = process.argv.slice(2);
const relay = await startRelay(binary);
const all = [{ name: 'combinations', terraform: exportArchitecture(await design(COMBINATIONS), 'terraform').files }, ...(await designs())];
for (const each of all.filter(({ name }) => names.length === 0 || names.includes(name))) {
  const terraform = await workspace(relay);
  const error = await terraform.check(each.terraform).then(() => null, String);
  process.stdout.write(`${each.name}: ${error ?? 'valid'}\n`);
  if (error !== null) process.exitCode = 1;
  terraform.stop();
}
await relay.stop();
