// The notes of an export on the settings in `.archrc.json`.
import { listed } from '../../../../base/index.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { TERRAFORM_ROLES, type TerraformSettings } from '../../../../model/terraform-settings.js';
import { PROVIDER_INPUTS } from './root/providers.js';
import type { ModuleCall, Root } from './root/root.js';
import type { Input } from './variables/input.js';

/** Names each entry of `expose` that the export does not have. */
export function exposureNotes({ plan, outputs }: Root, inputs: readonly Input[], { expose = [] }: TerraformSettings): PlanNote[] {
  const known = new Set(['*', ...[...inputs, ...PROVIDER_INPUTS, ...outputs].map(({ name }) => name)]);
  return expose
    .filter((name) => !known.has(name))
    .map((name) => ({
      component: plan.name,
      message: `\`terraform.expose\` has \`${name}\`, which is neither a variable nor an output of this export.`,
    }));
}

/** Names each replaced role as not judged, and each replacement without effect. */
export function replacementNotes({ plan, folder }: Root, calls: readonly ModuleCall[]): PlanNote[] {
  const byRole = Map.groupBy(calls, ({ role }) => role);
  return TERRAFORM_ROLES.filter((role) => folder.replaces(role)).map((role): PlanNote => {
    const labels = byRole.get(role)?.map(({ label }) => `\`${label}\``);
    const subject = `Your module for \`${role}\``;
    if (!labels) return { component: plan.name, message: `${subject} is not used, because nothing in this export has that role.` };
    return {
      component: plan.name,
      warning: 'unjudged',
      message: `${subject} is not judged. The verdicts, protections and costs of ${listed(labels)} assume the module of Spandrel.`,
    };
  });
}
