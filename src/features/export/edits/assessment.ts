import type { Architecture } from '../../../model/index.js';
import { handOverNotes, withHandOver } from './handed-over.js';
import { isSameStore, type ExportedStore } from '../../../catalogue/plan-parts/exported-stores.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { plan } from '../../../catalogue/aws-plan/plan.js';
import { falseAlarmsOf } from './false-alarms.js';
import { versionWarnings } from '../../../catalogue/aws-plan/engine-version.js';
import { ExportRefused } from '../folder/export-lock.js';
import { fixedSettings } from './fixed-settings.js';
import { deployableStores, historyAfter, keysOf, withoutLastChange } from './history.js';
import { lossesBetween } from './losses.js';
import { manualSteps } from './manual-steps.js';
import { describeReleases, findRebuiltStores, findReleasedStores } from './releases.js';
import { findMisroutingRenames } from './renamed-queues.js';
import { recordRetentionTimes } from './retention-times.js';
import { storesIn, withRemoved } from './stores.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import type { Decisions } from './decisions.js';
import type { DataLoss } from './data-loss.js';

/** The plan of a design, compared with the earlier exports. */
export interface Assessment {
  readonly plan: Plan;
  /** The last export, without the changes that were not deployed. */
  readonly earlier: PreviousExport;
  /** Notes on the edit. */
  readonly notes: readonly PlanNote[];
  /** The losses that the user has not accepted, also those of earlier exports. */
  readonly losses: readonly DataLoss[];
  /** The stores of the last export that stay in the account, and leave the deployment. */
  readonly released: readonly ExportedStore[];
  /** For the next manifest. */
  readonly kept: Pick<PreviousExport, 'stores' | 'history' | 'fixed'>;
}

interface Attempt {
  readonly earlier: PreviousExport;
  readonly plan: Plan;
  readonly stores: readonly ExportedStore[];
}

export function assess(architecture: Architecture, tool: Tool, last: PreviousExport, decisions: Decisions): Assessment {
  const attempt = (earlier: PreviousExport): Attempt => {
    const planned = plan(architecture, earlier);
    return { earlier, plan: planned, stores: storesIn(planned, tool) };
  };
  let current = attempt(last);
  const known = [last, { ...current.plan.kept, stores: current.stores }];
  const keysFor = (component: string): Set<string> => {
    const keys = keysOf(component, known);
    if (keys.size === 0) throw new ExportRefused(`neither the design nor its last export has a component ${component}`);
    return keys;
  };
  for (const component of new Set(decisions.notDeployed)) {
    const keys = keysFor(component);
    const obstacles = obstaclesOf(current, component, keys, tool);
    // Each further change that is undone could be a deployed one, so this ends with the first that makes a difference.
    while (obstacles !== '' && obstaclesOf(current, component, keys, tool) === obstacles) {
      const earlier = withoutLastChange(current.earlier, keys);
      if (!earlier) break;
      current = attempt(earlier);
    }
  }
  const { earlier, stores: after } = current;
  const accepted = new Set(decisions.acceptLoss?.flatMap((component) => [...keysFor(component)]));
  const released = findReleasedStores(current.plan, earlier, tool, decisions);
  const lossesOf = (stores: readonly ExportedStore[], isAccepted: boolean): DataLoss[] => {
    const losses = lossesBetween(
      stores.filter((store) => accepted.has(store.key) === isAccepted && !released.some((each) => isSameStore(each, store))),
      after,
      tool,
    );
    return [...new Map(losses.map((loss) => [`${loss.component} ${loss.message}`, loss])).values()];
  };
  const stores = withRemoved(after, earlier.stores ?? []);
  const history = historyAfter(earlier, { ...current.plan.kept, stores }, (before) => lossesOf(before, false).length > 0);
  const { fixed, notes } = fixedSettings(current.plan, tool, earlier);
  const deployable = deployableStores(earlier);
  const falseAlarms = falseAlarmsOf(architecture, current.plan);
  const releases = describeReleases(released, earlier, current.plan, tool);
  const unaccepted = after.filter(({ key }) => !accepted.has(key));
  const planned = falseAlarms.size > 0 ? plan(architecture, earlier, falseAlarms) : current.plan;
  return {
    plan: { ...planned, notes: [...planned.notes, ...recordRetentionTimes(planned)] },
    earlier,
    notes: [
      ...versionWarnings(current.plan, tool),
      ...manualSteps(earlier.stores ?? [], after),
      ...notes,
      ...releases,
      ...findMisroutingRenames(earlier, after, decisions),
      ...handOverNotes(current.plan, earlier, [...releases, ...lossesOf(deployable, false), ...lossesOf(deployable, true)], tool),
      ...lossesOf(deployable, true).map(({ component, message }) => ({ component, message: `${message} This loss is accepted.` })),
    ],
    losses: [
      ...lossesOf(deployable, false).map((loss) => withHandOver(loss, current.plan, tool)),
      ...findRebuiltStores(earlier, unaccepted, tool),
    ],
    released,
    kept: { stores, ...(history.length > 0 && { history }), fixed },
  };
}

/** The effects of the last export on a component, as one text. Empty if there are none. */
function obstaclesOf({ earlier, plan: { notes }, stores }: Attempt, component: string, keys: ReadonlySet<string>, tool: Tool): string {
  const before = (earlier.stores ?? []).filter(({ key }) => keys.has(key));
  const kept = notes.filter((note) => note.component === component && note.warning === 'kept');
  const losses = [...lossesBetween(before, stores, tool), ...findRebuiltStores({ ...earlier, stores: before }, stores, tool)];
  return [...kept, ...manualSteps(before, stores), ...losses].map(({ message }) => message).join('\n');
}
