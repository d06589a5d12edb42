// Edits after which a component stays in the design, and leaves the export.
import { reasonText } from '../../../catalogue/aws-plan/border.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import type { DataLoss } from './data-loss.js';

const STEPS: Readonly<Record<Tool, string>> = {
  terraform: 'To keep it, run `terraform state rm` before you apply, for each of its resources in the README of the last export.',
  cdk: 'To keep it, first deploy the last export with `RemovalPolicies.of(…).retain()` on each of its constructs in the README.',
};

/** A loss with the steps that hand its store over, if the design still has the store. */
export function withHandOver(loss: DataLoss, { unbuilt = [] }: Plan, tool: Tool): DataLoss {
  const other = unbuilt.find(({ component }) => component === loss.component);
  if (!other) return loss;
  return { ...loss, message: `${loss.message} The export no longer builds it, because it ${reasonText(other)}.`, migration: STEPS[tool] };
}

/** Warnings for the components that the last export has built, and this one does not. Those in `reported` have a loss or a release already. */
export function handOverNotes(
  { unbuilt = [] }: Plan,
  { components, unbuilt: before = [] }: PreviousExport,
  reported: readonly { readonly component: string }[],
  tool: Tool,
): PlanNote[] {
  return unbuilt.flatMap((other): PlanNote | [] => {
    const { component } = other;
    const key = components.find(({ id }) => id === component)?.key;
    if (key === undefined || before.includes(key) || reported.some((each) => each.component === component)) return [];
    const message = `It ${reasonText(other)}, so a deployment deletes the resources that the last export has for it. ${STEPS[tool]}`;
    return { component, message, warning: 'action' };
  });
}
