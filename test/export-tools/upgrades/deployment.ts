/**
 * Applies a folder with Terraform, and plans other folders against its state. The provider is the stand-in of these tests, or the real one that
 * SPANDREL_AWS_PROVIDER names. SPANDREL_STATES names a folder that keeps the states of the real provider between runs.
 */
import { hash } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { startRelay, type Relay } from '../edits/relay.js';
import { WITH_DATA } from '../edits/terraform-changes.js';
import { filledIn } from '../terraform/check.js';
import { attachProvider, type AttachedProvider } from '../terraform/provider.js';
import { ENVIRONMENT, run, writeFiles } from '../terraform/run.js';
import { awsSchema } from '../terraform/schema.js';
import { keepState } from '../terraform/state.js';

type Texts = ReadonlyMap<string, string>;

const { SPANDREL_AWS_PROVIDER: REAL_PROVIDER, SPANDREL_STATES: STATES } = process.env;

export interface Change {
  readonly address: string;
  readonly type: string;
  readonly previous_address?: string;
  readonly change: {
    readonly actions: readonly string[];
    readonly before: Readonly<Record<string, unknown>> | null;
    readonly after: Readonly<Record<string, unknown>> | null;
    readonly replace_paths?: readonly (readonly unknown[])[];
  };
}

/** A store cannot be read without its key, and its password is in a secret. */
export function holdsData(type: string): boolean {
  return WITH_DATA.test(type) || ['aws_kms_key', 'aws_secretsmanager_secret'].includes(type);
}

/** The arguments of stores that an upgrade changes, and that the real provider updates in place. */
const IN_PLACE = [
  'tags',
  'tags_all',
  'description',
  'policy',
  'apply_immediately',
  'allow_major_version_upgrade',
  'admin_create_user_config',
  'user_pool_add_ons',
  'user_pool_tier',
  'max_message_size',
  'redrive_policy',
  'visibility_timeout_seconds',
];

/** The stand-in replaces a store for any other change, and another resource for a new name. */
function forcesReplacement(type: string, argument: string, before: unknown): boolean {
  // The stand-in invents the region of a resource that states none.
  if (argument === 'region' && String(before).startsWith(type)) return false;
  return holdsData(type) ? !IN_PLACE.includes(argument) : ['name', 'name_prefix', 'vpc_id', 'cidr_block'].includes(argument);
}

let relay: Promise<Relay> | undefined;

export async function stopRealProvider(): Promise<void> {
  await (await relay)?.stop();
}

async function startProvider(text: string): Promise<AttachedProvider> {
  if (!REAL_PROVIDER) return attachProvider(awsSchema(), text, forcesReplacement);
  const real = await (relay ??= startRelay(REAL_PROVIDER));
  real.use(text);
  return { reattach: real.reattach, stop: () => Promise.resolve() };
}

/** Runs commands in a new folder. Returns the output of the last one, and the state. The provider supports the resources in all `folders`. */
async function runTerraform(texts: Texts, folders: readonly Texts[], first: Buffer | undefined, ...commands: readonly string[]) {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'upgrade-'));
  const state = await keepState(first);
  const provider = await startProvider(folders.flatMap((each) => [...each.values()]).join('\n'));
  const hasToken = (await relay)?.hasArgument('aws_elasticache_replication_group', 'auth_token_wo') ?? true;
  // Older providers lack the write-only token.
  const files = [...texts].map(([file, text]) => ({ path: file, text: hasToken ? text : text.replace(/^ *auth_token_wo.*\n/gm, '') }));
  writeFiles(folder, [...filledIn(files), state.file]);
  const environment = { ...ENVIRONMENT, HOME: folder, TF_REATTACH_PROVIDERS: provider.reattach };
  try {
    let output = '';
    for (const command of ['init -input=false', ...commands]) {
      const { code, stdout, stderr } = await run('terraform', command.split(' ').toSpliced(1, 0, '-no-color'), folder, environment);
      if (code !== 0) throw new Error(`terraform ${command}: ${stderr || stdout}`);
      output = stdout;
    }
    return { output, state: Buffer.from(state.text()) };
  } finally {
    state.stop();
    await provider.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Applies a folder, and returns a function that plans one of the `later` folders against its state. */
export async function deploy(texts: Texts, later: readonly Texts[]): Promise<(folder: Texts) => Promise<Change[]>> {
  const folders = [texts, ...later];
  const stored = REAL_PROVIDER && STATES && path.join(STATES, `${hash('sha256', JSON.stringify([...texts]))}.tfstate`);
  const apply = async (): Promise<Buffer> => (await runTerraform(texts, folders, undefined, 'apply -input=false -auto-approve')).state;
  const state = stored && existsSync(stored) ? readFileSync(stored) : await apply();
  if (stored) writeFileSync(stored, state);
  return async (folder) => {
    const { output } = await runTerraform(folder, folders, state, 'plan -input=false -refresh=false -out=next', 'show -json next');
    return (JSON.parse(output) as { resource_changes: Change[] }).resource_changes;
  };
}
