// `npx --no-install tsx test/export-tools/edits/stateless.ts PROVIDER SCHEMAS [ROUND…]`: lists the resources without data that edits replace, as `npm run record:edits` does for
// stores. It fails for a replacement that can stop a deployment, unless the export warns of it.
import assert from 'node:assert/strict';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { design } from '../../features/export/design.js';
import { exportsOf, TOOLS, type Exports } from '../../features/export/edits/rounds.js';
import { STATELESS, STATELESS_EDITS } from '../../features/export/edits/stateless.js';
import { synthesise, writeProject } from '../cdk/check.js';
import { changesBetween, readSchemas } from './cloudformation-changes.js';
import { startRelay } from './relay.js';
import { workspace } from './terraform-changes.js';

/** Task definitions, target groups and EMR applications are replaced beside their predecessor. */
const HARMLESS = /^replace (?:(?:module\.\w+\.)?aws_(?:ecs_task_definition|lb_target_group)\.|\w+(?:Task|Targets|Application)$)/;

const [binary = '', schemaFolder = '', ...names] = process.argv.slice(2);
const schemas = readSchemas(schemaFolder);
const first = await exportsOf(STATELESS);
const rounds = [...STATELESS_EDITS].filter(([name]) => names.length === 0 || names.includes(name));
for (const [, text] of rounds) await design(text);
const relay = await startRelay(binary);
const terraform = await workspace(relay);

async function templatesOf({ cdk }: Exports, text: string) {
  const [synthesis] = await synthesise([writeProject('stateless', cdk.files, plan(await design(text), cdk.kept!))]);
  assert.equal(synthesis!.error, null, synthesis!.said);
  return synthesis!.templates;
}

/** The resources in the errors of a plan. */
function rejections(error: unknown): (readonly [string, string])[] {
  const found = [...String(error).matchAll(/^(?:module|aws_\w+)\.(\w+)\b.*/gm)].map(([line, label]) => [label!, `reject ${line}`] as const);
  if (found.length === 0) throw error;
  return found;
}

await terraform.apply(first.terraform.files);
assert.deepEqual(await terraform.plan(first.terraform.files), []);
const templates = await templatesOf(first, STATELESS);
for (const [name, text] of rounds) {
  const second = await exportsOf(text, first);
  for (const tool of TOOLS) {
    const changes =
      tool === 'cdk'
        ? changesBetween(templates, await templatesOf(second, text), schemas)
        : await terraform.plan(second.terraform.files).catch(rejections);
    const warned = second[tool].warnings.map(({ component }) => component);
    for (const [resource, change] of changes.filter(([, each]) => /^(?:replace|reject) /.test(each))) {
      const verdict = HARMLESS.test(change)
        ? 'harmless'
        : warned.some((each) => resource.toLowerCase().startsWith(each))
          ? 'warned'
          : 'UNEXPECTED';
      if (verdict === 'UNEXPECTED') process.exitCode = 1;
      process.stdout.write(`${name}, ${tool}: ${change}: ${verdict}\n`);
    }
  }
}
terraform.stop();
await relay.stop();
process.exit();
