/** The results of Terraform for an exported module. */
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { ENVIRONMENT, run, terraformRun, writeFiles, type Ran } from './run.js';
import type { Resource } from './facts.js';

interface Diagnostic {
  readonly severity: string;
  readonly summary: string;
  readonly detail: string;
}

export interface TerraformResult {
  readonly validate: { readonly valid: boolean; readonly diagnostics: readonly Diagnostic[] };
  /** The plan, and the apply if there was one. */
  readonly plan: Ran;
  /** The module's own tests. */
  readonly test: Ran;
  /** The state after an apply. The provider generates the values that AWS would set. */
  readonly resources: readonly Resource[];
  /** A second plan. Its exit code is 0 without changes, and 2 with changes. */
  readonly again: Ran;
}

/** The email address for alarms in these tests. */
export const ALERT_EMAIL = 'alarms@example.com';

/** Values for the optional variables. Terraform warns of a value for a variable that the root does not declare. */
const CHOSEN = { alert_email: `"${ALERT_EMAIL}"`, tags: '{ Team = "platform" }' };

export function declares(files: readonly ExportFile[], variable: string): boolean {
  return files.some(({ path, text }) => path === 'variables.tf' && text.includes(`variable "${variable}"`));
}

/** The files with values: those of the example file, and the other options. */
export function filledIn(files: readonly ExportFile[]): ExportFile[] {
  const chosen = Object.entries(CHOSEN)
    .flatMap(([name, value]) => (declares(files, name) ? `${name} = ${value}\n` : []))
    .join('\n');
  return [
    ...files,
    ...files.filter(({ path }) => path === 'terraform.tfvars.example').map(({ text }) => ({ path: 'terraform.tfvars', text })),
    { path: 'chosen.auto.tfvars', text: chosen },
  ];
}

const results = new Map<string, Promise<TerraformResult>>();

/**
 * Validates and plans a module (`plan`), applies it too (`build`), or also runs its own tests and a second plan (`everything`). Several test files
 * check the same modules, so that the result is kept.
 */
export function checkTerraform(
  files: readonly ExportFile[],
  upTo: 'plan' | 'build' | 'everything' = 'everything',
): Promise<TerraformResult> {
  const key = JSON.stringify([upTo, files]);
  const result = results.get(key) ?? check(files, upTo);
  results.set(key, result);
  if (upTo === 'everything') results.set(JSON.stringify(['build', files]), result);
  return result;
}

async function check(files: readonly ExportFile[], upTo: 'plan' | 'build' | 'everything'): Promise<TerraformResult> {
  const module = await terraformRun(filledIn(files));
  const only = (ran: Ran, validate: TerraformResult['validate']): TerraformResult => ({
    validate,
    plan: ran,
    test: ran,
    resources: module.resources(),
    again: ran,
  });
  try {
    const init = await module.terraform('init', '-input=false', '-no-color');
    // Terraform rejects unreadable files before the validation.
    if (init.code !== 0) return only(init, { valid: false, diagnostics: [{ severity: 'error', summary: init.stderr, detail: '' }] });
    if (upTo === 'plan') {
      const validated = await module.terraform('validate', '-json');
      const validate = JSON.parse(validated.stdout) as TerraformResult['validate'];
      return only(validate.valid ? await module.terraform('plan', '-json', '-input=false') : validated, validate);
    }
    // An apply starts with the same validation as `terraform validate`.
    const applied = await module.terraform('apply', '-json', '-input=false', '-auto-approve');
    const diagnostics = diagnosticsIn(applied.stdout);
    const plan = { ...applied, stderr: applied.stderr + messagesOf(diagnostics) };
    const validate = { valid: plan.code === 0, diagnostics };
    if (plan.code !== 0 || upTo === 'build') return only(plan, validate);
    const test = await module.terraform('test', '-no-color');
    // The resources have not changed, so a refresh would only cost time.
    const again = await module.terraform('plan', '-json', '-input=false', '-detailed-exitcode', '-refresh=false');
    return { ...only(plan, validate), test, again };
  } finally {
    await module.stop();
  }
}

/** The errors and warnings in the output of a command with `-json`: one object a line. */
function diagnosticsIn(output: string): Diagnostic[] {
  return output
    .split('\n')
    .filter((line) => line.includes('"type":"diagnostic"'))
    .map((line) => (JSON.parse(line) as { diagnostic: Diagnostic }).diagnostic);
}

function messagesOf(diagnostics: readonly Diagnostic[]): string {
  return diagnostics.map(({ severity, summary, detail }) => `${severity}: ${summary}: ${detail}\n`).join('');
}

/** Checks the format of several modules with one command. The output has the differences of each file, by the name of its module. */
export async function checkFormat(modules: ReadonlyMap<string, readonly ExportFile[]>): Promise<Ran> {
  const root = mkdtempSync(path.join(os.tmpdir(), 'format-'));
  try {
    for (const [name, files] of modules) writeFiles(path.join(root, name), files);
    return await run('terraform', ['fmt', '-check', '-diff', '-recursive', '-no-color'], root, ENVIRONMENT);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
