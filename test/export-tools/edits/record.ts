// `npm run record:edits -- PROVIDER SCHEMAS`: records the answers for the edit table, and writes its page. Answers that still fit are kept.
// PROVIDER is the program terraform-provider-aws, version 6. SCHEMAS is a folder with the CloudFormation resource schemas.
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { design } from '../../features/export/design.js';
import {
  BEFORE,
  exportsOf,
  fingerprintOf,
  recordedExports,
  ROUNDS,
  TOOLS,
  type Exports,
  type Round,
} from '../../features/export/edits/rounds.js';
import { ANSWERS, PAGE, pageOf, readAnswers, type Answer } from '../../features/export/edits/table.js';
import { synthesise, writeProject } from '../cdk/check.js';
import { changesBetween, readSchemas } from './cloudformation-changes.js';
import { startRelay } from './relay.js';
import { workspace } from './terraform-changes.js';

const [binary, schemaFolder] = process.argv.slice(2);
const provider = /\d+\.\d+\.\d+/.exec(path.basename(binary ?? ''))?.[0];
if (!binary || !provider || !schemaFolder) {
  process.stderr.write('Usage: npm run record:edits -- PATH/terraform-provider-aws_v6.X.Y FOLDER_WITH_CLOUDFORMATION_SCHEMAS\n');
  process.exit(64);
}

const recorded = existsSync(ANSWERS) ? readAnswers() : null;
const rounds = Object.fromEntries(ROUNDS.map(({ name }) => [name, { ...(recorded?.provider === provider && recorded.rounds[name]) }]));
const first = await recordedExports();
const firstPlan = plan(await design(BEFORE));
const schemas = readSchemas(schemaFolder);
const relay = await startRelay(binary);
const terraform = await workspace(relay);

async function templatesOf({ cdk }: Exports) {
  const [synthesis] = await synthesise([writeProject('edits', cdk.files, firstPlan)]);
  assert.equal(synthesis!.error, null, synthesis!.said);
  return synthesis!.templates;
}

async function applyFirst(): Promise<void> {
  await terraform.apply(first.terraform.files);
  const changes = await terraform.plan(first.terraform.files);
  if (changes.length > 0) throw new Error(`The plan without an edit has changes: ${changes.map(([, change]) => change).join(', ')}`);
}

let applied: Promise<void> | undefined;
let templates: ReturnType<typeof templatesOf> | undefined;
const ask = {
  terraform: async ({ terraform: { files } }: Exports) => {
    await (applied ??= applyFirst());
    const changes = await terraform.plan(files);
    if (changes.some(([, change]) => change.includes('prevent_destroy')))
      await assert.rejects(terraform.check(files), /Instance cannot be destroyed/);
    return changes;
  },
  cdk: async (second: Exports) => changesBetween(await (templates ??= templatesOf(first)), await templatesOf(second), schemas),
};

/** The changes of the edited stores, without those of their alarms. */
function byStore({ edits }: Round, changes: readonly (readonly [string, string])[]): Answer['changes'] {
  const of = (id: string): string[] =>
    changes
      .filter(([name, change]) => new RegExp(`(?:^|topic|prod)${id}`, 'i').test(name) && !/alarm/i.test(change))
      .map(([, change]) => change)
      .sort();
  return Object.fromEntries([...edits.keys()].map((id) => [id, of(id)]));
}

const exported = new Map<Round, Exports>();
const failures = new Set<unknown>();
for (const round of ROUNDS) {
  const second = await exportsOf(round.text, first);
  exported.set(round, second);
  for (const tool of TOOLS) {
    const fingerprint = fingerprintOf(first[tool], second[tool]);
    if (rounds[round.name]![tool]?.fingerprint === fingerprint) continue;
    try {
      rounds[round.name]![tool] = { fingerprint, changes: byStore(round, await ask[tool](second)) };
    } catch (error) {
      if (!failures.has(error)) process.stderr.write(`${round.name}, ${tool}: ${String(error)}\n`);
      failures.add(error);
    }
  }
}
terraform.stop();
const requests = await relay.stop();
writeFileSync(ANSWERS, `${JSON.stringify({ provider, rounds }, null, 2)}\n`);
if (failures.size === 0) writeFileSync(PAGE, pageOf({ provider, rounds }, exported));
process.stdout.write(
  `${ROUNDS.length} rounds, ${failures.size} failures, ${requests.length} requests of the provider to the loopback server\n`,
);
process.exit(failures.size === 0 ? 0 : 1);
