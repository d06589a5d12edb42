import type { ExportedStore } from '../../catalogue/plan-parts/exported-stores.js';
import { lossesBetween } from '../export/edits/losses.js';
import { manualSteps } from '../export/edits/manual-steps.js';
import { findReleasable } from '../export/edits/releases.js';
import { recordRetentionTimes } from '../export/edits/retention-times.js';
import { storesIn } from '../export/edits/stores.js';
import { needsConsent } from '../export/judgement/refusals.js';
import type { Plan } from '../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../catalogue/plan-parts/note.js';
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
  const { component: renamed } = matching.names;
  const components = deployed.kept.components.map((each) => ({ ...each, id: renamed(each.id) }));
  const edited = plan(after, { ...deployed.kept, components, stores });
  const next = storesIn(edited, 'terraform');
  // A folder with modules can release each store.
  const released = findReleasable(edited, { ...deployed.kept, stores }, () => true);
  const managed = stores.filter((store) => !released.includes(store));
  const losses = lossesBetween(managed, next, 'terraform');
  const hasRenames = [...matching.components].some(([old, id]) => old !== id);
  const withoutRenames = (): ExportedStore[] => storesIn(plan(after, { ...deployed.kept, stores }), 'terraform');
  const unrecognised = (hasRenames ? lossesBetween(managed, withoutRenames(), 'terraform') : []).filter(
    ({ component }) => renamed(component) !== component && !losses.some((each) => each.component === component),
  );
  return [
    ...losses.map(({ component, message }): InfrastructureChange => ({ component: renamed(component), effect: 'loss', message })),
    ...findDeletions(deployed, edited, renamed),
    ...manualSteps(stores, next).map(({ component, message }): InfrastructureChange => ({ component, effect: 'step', message })),
    ...[...new Set(unrecognised.map(({ component }) => component))].map((old): InfrastructureChange => ({
      component: renamed(old),
      effect: 'step',
      message: `An export does not recognise this rename. To keep the data, replace ${old} by ${renamed(old)} in .spandrel.json before the next export.`,
    })),
  ];
}

/** The settings with which a store that stays would delete a part of its data, such as a shorter `retention`. */
function findDeletions(deployed: Plan, edited: Plan, renamed: (id: string) => string): InfrastructureChange[] {
  const deletionsIn = (of: Plan): PlanNote[] =>
    [...of.notes, ...recordRetentionTimes(of)].filter(({ sensitive }) => sensitive?.effect === 'deletion');
  const earlier = deletionsIn(deployed);
  const existing = new Set(storesIn(deployed, 'terraform').map(({ component }) => renamed(component)));
  const changes = deletionsIn(edited).flatMap(({ component, message, sensitive }): InfrastructureChange | [] => {
    if (!sensitive || !existing.has(component)) return [];
    const recorded = earlier.find((each) => renamed(each.component) === component && each.sensitive?.name === sensitive.name)?.sensitive;
    return needsConsent(sensitive, recorded && String(recorded.value)) ? { component, effect: 'loss', message } : [];
  });
  return [...new Map(changes.map((change) => [`${change.component} ${change.message}`, change])).values()];
}
