// Collects the open cases of a design. An open case is a call at which a consistency anomaly remains possible, because no proof rules it
// out for every interleaving and every crash. A simulation without a case of an anomaly proves nothing, so these cases tell a possible
// anomaly from an impossible one.
import type { AnomalyMetric } from '../../../../catalogue/contracts/metrics/anomalies.js';
import { selector } from '../../../../catalogue/contracts/selector.js';
import type { Architecture } from '../../../../model/index.js';
import { volatileWritesOf } from '../../call-sites/volatile-writes.js';
import { arrivesOnce, effectfulWritesOf, repetitionEffectOf } from '../effects.js';
import { dataCallsOf, isStoreCall } from '../program-order.js';
import { openDivergedWrites } from './diverged-writes.js';
import type { OpenCase } from './open-case.js';
import { openMissedOwnWrites } from './own-reads.js';
import { openLostUpdates } from './lost-updates.js';
import { mergesWritesLater } from '../../call-sites/store-guarantees.js';
import { divergenceHolderOf } from '../write-lineage.js';
import { editFormsOf } from '../state/forms.js';
import { isRowUnclaimed, pollsOf, rowStaysPending } from '../state/polls.js';
import { reconciliationsOf } from '../state/reconciliations.js';

/** The open cases by the callee that has their metric. */
export const openCasesByComponent = selector((architecture) => {
  const repeated = [...effectfulWritesOf(architecture)].filter(
    (site) => !arrivesOnce(site, architecture) && repetitionEffectOf(site, architecture) === 'adds',
  );
  const cases: OpenCase[] = [
    ...repeated.map((site): OpenCase => ({ metric: 'duplicate_effects', site, record: 'certain' })),
    ...volatileWritesOf(dataCallsOf(architecture), architecture).map(({ site }): OpenCase => ({
      metric: 'lost_writes',
      site,
      record: 'certain',
    })),
    ...openMissedOwnWrites(architecture),
    ...openLostUpdates(architecture),
    ...openDivergedWrites(architecture),
    ...openCasesBetweenRequests(architecture),
  ];
  return Map.groupBy(cases, ({ site }) => site.call.to);
});

export function openCasesAt(id: string, metric: AnomalyMetric, architecture: Architecture): OpenCase[] {
  return (openCasesByComponent(architecture).get(id) ?? []).filter((each) => each.metric === metric);
}

/**
 * The open cases that span requests: a polled row that is processed twice, a form that overwrites a change, and a scheduled copy that
 * overwrites a newer write.
 */
function openCasesBetweenRequests(architecture: Architecture): OpenCase[] {
  const resent = pollsOf(architecture).flatMap((poll) =>
    poll.effects.filter(
      (each) => isRowUnclaimed(poll, each) || rowStaysPending(poll, each) || mergesWritesLater(poll.take.callee, architecture),
    ),
  );
  const unchecked = [...editFormsOf(architecture).values()].filter(
    ({ isChecked, save }) => !isChecked || mergesWritesLater(save.callee, architecture),
  );
  // A copy without a condition can replace a write that came after its read.
  const overwritten = reconciliationsOf(architecture).flatMap(({ copy, repaired: [first] }) =>
    first && isStoreCall(copy) && !copy.call.options.conditional ? (divergenceHolderOf(first.write, first.companions) ?? []) : [],
  );
  return [
    ...resent.map((site): OpenCase => ({ metric: 'duplicate_effects', site, record: 'certain' })),
    ...unchecked.map(({ save }): OpenCase => ({ metric: 'lost_updates', site: save, record: 'certain' })),
    ...overwritten.map((site): OpenCase => ({ metric: 'diverged_writes', site, record: 'certain' })),
  ];
}
