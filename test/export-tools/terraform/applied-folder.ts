/** A folder with a state, against which later exports are planned. Terraform has that state in the release tier, and CI evaluates it. */
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { isExhaustive } from '../../support/sample.js';
import { evaluatedPlan, writtenOver, type TerraformPlan } from './evaluated-plan.js';
import { evaluatedState } from './evaluated-state.js';
import { terraformRun, writeFiles } from './run.js';

export interface AppliedFolder {
  /** The addresses of the resources in the state. */
  addresses(): string[];
  /** Writes files over those of the folder, and plans them. */
  plan(files: readonly ExportFile[]): Promise<TerraformPlan>;
  /** Applies the last plan. */
  apply(): Promise<void>;
  stop(): Promise<void>;
}

/** Applies `files`. The provider also supports the resources in `later`. */
export async function appliedFolder(
  files: readonly ExportFile[],
  later: readonly ExportFile[],
  runsTerraform = isExhaustive,
): Promise<AppliedFolder> {
  return runsTerraform ? terraformFolder(files, later) : evaluatedFolder(files);
}

function evaluatedFolder(first: readonly ExportFile[]): AppliedFolder {
  let [applied, written] = [first, first];
  return {
    addresses: () => evaluatedState(applied).resources.map(({ address }) => address),
    plan: async (files) => evaluatedPlan(applied, (written = writtenOver(written, files))),
    apply: async () => void (applied = written),
    stop: () => Promise.resolve(),
  };
}

async function terraformFolder(first: readonly ExportFile[], later: readonly ExportFile[]): Promise<AppliedFolder> {
  const run = await terraformRun(first, later);
  const terraform = async (command: string, ...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await run.terraform(command, '-no-color', ...args);
    if (code !== 0 || stderr !== '') throw new Error(`terraform ${command}: ${stderr || stdout}`);
    return stdout;
  };
  try {
    await terraform('init', '-input=false');
    await terraform('apply', '-input=false', '-auto-approve');
  } catch (error) {
    await run.stop();
    throw error;
  }
  return {
    addresses: () => run.resources().map(({ address }) => address),
    plan: async (files) => {
      writeFiles(run.folder, files);
      await terraform('get');
      await terraform('plan', '-input=false', '-refresh=false', '-out=next');
      return JSON.parse(await terraform('show', '-json', 'next')) as TerraformPlan;
    },
    apply: async () => void (await terraform('apply', '-input=false', 'next')),
    stop: () => run.stop(),
  };
}
