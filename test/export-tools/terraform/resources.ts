/** The resources of an export. Terraform applies it in the release tier, and CI evaluates it in this process. */
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { isExhaustive } from '../../support/sample.js';
import { checkTerraform, filledIn } from './check.js';
import { evaluatedState } from './evaluated-state.js';
import type { Resource } from './facts.js';

/** Throws for each error or warning of Terraform. */
export async function terraformResources(files: readonly ExportFile[], isApplied = isExhaustive): Promise<readonly Resource[]> {
  if (!isApplied) return evaluatedState(filledIn(files)).resources;
  const { plan, resources } = await checkTerraform(files, 'build');
  if (plan.code !== 0 || plan.stderr !== '') throw new Error(`terraform ended with ${plan.code}: ${plan.stderr}`);
  return resources;
}
