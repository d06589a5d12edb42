/** The texts about modules, for the README and the report of an export. */
import { groupBy, listed } from '../../../../../base/index.js';
import type { PlanNote } from '../../../../../catalogue/plan-parts/note.js';
import { TERRAFORM_ROLES, type TerraformSettings } from '../../../../../model/terraform-settings.js';
import type { Block } from '../syntax/hcl.js';
import { ALLOW_DESTROY } from '../protection.js';
import type { Call, Calls } from './call.js';
import type { ModularFolder } from './folder.js';
import { EARLIER_ADDRESSES } from './moves.js';

export function modulesSection(hidden: ReadonlyMap<string, Block>): string {
  const options = ['variable', 'output'].flatMap((kind) => {
    const names = [...hidden.values()].filter(({ type }) => type === kind).map(({ labels }) => `\`${labels.join()}\``);
    return names.length === 0
      ? []
      : `\n- These ${kind}s exist only when \`terraform.expose\` in \`.archrc.json\` lists them: ${names.join(', ')}.`;
  });
  return `## Modules

\`main.tf\` has the calls. The files in \`modules/\` are the same for every design, and \`variables.tf\` of a module describes its inputs.

- Edit a call to change one component, or a module to change all its callers. The next export merges both.
- \`terraform.modules\` in \`.archrc.json\` replaces a module with your own.
- Run \`terraform init\` after an export that adds or renames a call.
- A module with \`prevent_destroy\` has its own \`${ALLOW_DESTROY}.example\`.${options.join('')}`;
}

const SHORTER = `\`${EARLIER_ADDRESSES}\` and the optional variables serve a state of version 0.2. For a new deployment without them, set \`terraform.layout\` to \`"modules"\` in .archrc.json and export into an empty folder.`;

export function layoutNotes({ scope, blocks }: Calls, folder: ModularFolder): PlanNote[] {
  const { settings, adopted, hasUnknownState } = folder;
  const isLong = hasUnknownState || (settings.layout === undefined && folder.entries('moved').length > 0);
  const component = scope.plan.name;
  const unknown = (settings.expose ?? []).filter((name) => name !== '*' && !blocks.has(`var.${name}`) && !blocks.has(`output.${name}`));
  const message =
    'Resources move into modules. Run `terraform init`, and check that the plan destroys nothing. Your own references to these resources need outputs.';
  const inputs = folder.addedInputs.filter((name) => blocks.has(`var.${name}`)).map((name) => `\`${name}\``);
  const declared = `The root module now declares ${listed(inputs)}. Terraform has ignored your values for them until now. Remove such a value, because another key, VPC or prefix replaces the stores. Run \`terraform init\`.`;
  return [
    ...(inputs.length > 0 ? [{ component, message: declared, warning: 'action', harm: 'data' } as const] : []),
    ...unknown.map((name) => ({
      component,
      message: `\`terraform.expose\` has \`${name}\`, which is neither a variable nor an output of this export.`,
    })),
    ...(isLong ? [{ component, message: SHORTER }] : []),
    ...(adopted.length > 0 && !hasUnknownState ? [{ component, message, warning: 'action' } as const] : []),
  ];
}

/** Names each replaced role as not judged, and each replacement without effect. */
export function replacementNotes(
  design: string,
  calls: readonly Call[],
  folder: ModularFolder | null,
  { modules = {} }: TerraformSettings = {},
): PlanNote[] {
  const byRole = groupBy(calls, ({ role }) => role);
  return TERRAFORM_ROLES.filter((role) => modules[role]).map((role): PlanNote => {
    const labels = byRole.get(role)?.map(({ label }) => `\`${label}\``);
    const subject = `Your module for \`${role}\``;
    if (!folder?.roles.includes(role))
      return {
        component: design,
        warning: 'action',
        message: `${subject} is not used, because the folder has the flat layout. Set \`terraform.layout\` to \`"modules"\`.`,
      };
    if (!labels) return { component: design, message: `${subject} is not used, because nothing in this export has that role.` };
    return {
      component: design,
      warning: 'unjudged',
      message: `${subject} is not judged. The verdicts, protections and costs of ${listed(labels)} assume the module of Spandrel.`,
    };
  });
}
