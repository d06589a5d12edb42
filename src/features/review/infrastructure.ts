import type { ExportedStore } from '../../catalogue/plan-parts/exported-stores.js';
import { lossesBetween } from '../export/edits/losses.js';
import { manualSteps } from '../export/edits/manual-steps.js';
import { storesIn } from '../export/edits/stores.js';
import { plan } from '../../catalogue/aws-plan/plan.js';
import type { InfrastructureChange } from './comparison.js';
import type { Sides } from './sides.js';

/**
 * The effects of the new design on a deployed Terraform export of the old one. The export recognises fewer renames than a comparison does.
 * For the others, the result names the step that keeps the data.
 */
export function infrastructureChanges({ before, after, matching }: Sides): InfrastructureChange[] {
  // Two environments are separate deployments.
  if (before.environment !== after.environment) return [];
  const deployed = plan(before);
  const stores = storesIn(deployed, 'terraform');
  if (stores.length === 0) return [];
  const planned = (kept: typeof deployed.kept): ExportedStore[] => storesIn(plan(after, { ...kept, stores }), 'terraform');
  const { component: renamed } = matching.names;
  const next = planned({ ...deployed.kept, components: deployed.kept.components.map((each) => ({ ...each, id: renamed(each.id) })) });
  const losses = lossesBetween(stores, next, 'terraform');
  const hasRenames = [...matching.components].some(([old, id]) => old !== id);
  const unrecognised = (hasRenames ? lossesBetween(stores, planned(deployed.kept), 'terraform') : []).filter(
    ({ component }) => renamed(component) !== component && !losses.some((each) => each.component === component),
  );
  return [
    ...losses.map(({ component, message }): InfrastructureChange => ({ component: renamed(component), effect: 'loss', message })),
    ...manualSteps(stores, next).map(({ component, message }): InfrastructureChange => ({ component, effect: 'step', message })),
    ...[...new Set(unrecognised.map(({ component }) => component))].map((old): InfrastructureChange => ({
      component: renamed(old),
      effect: 'step',
      message: `An export does not recognise this rename. To keep the data, replace ${old} by ${renamed(old)} in .spandrel.json before the next export.`,
    })),
  ];
}
