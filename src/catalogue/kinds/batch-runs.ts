// The jobs and the backups of a design, which share the resources of their stores and the network links between them.
import { sumBy } from '../../base/index.js';
import type { Architecture } from '../../model/index.js';
import type { StationDemand, Station } from '../../queueing/network/index.js';
import { flowShareIn, NO_FLOW_SHARE } from '../contracts/deployment/batch-limits.js';
import type { BatchTransfer, FlowShare } from '../contracts/metrics/batch-transfer.js';
import { selector } from '../contracts/selector.js';
import { viewsOf } from '../contracts/view.js';
import { workOf } from './analytics/job-work.js';
import { linkedCopyTransfers } from './recovery/backup-copies.js';
import { backupTransfers } from './recovery/backup-times.js';

interface RepeatedTransfer extends BatchTransfer {
  /** Seconds between two runs. */
  readonly every: number;
}

export function batchTransfersIn(architecture: Architecture, flowShare: FlowShare): RepeatedTransfer[] {
  const repeated = (every: number, transfers: readonly BatchTransfer[]): RepeatedTransfer[] =>
    transfers.map((each) => ({ ...each, every }));
  return [
    ...viewsOf(architecture, 'job').flatMap((job) => {
      const work = workOf(job, architecture, flowShare);
      return typeof work === 'string' ? [] : repeated(job.every, work.transfers);
    }),
    ...viewsOf(architecture, 'backup').flatMap((each) =>
      repeated(each.every, [...backupTransfers(each, architecture, flowShare), ...linkedCopyTransfers(each, architecture, flowShare)]),
    ),
  ];
}

/** The share that each run has of a resource in the long term, by store. */
const meanShares = selector((architecture) => {
  const all = batchTransfersIn(architecture, NO_FLOW_SHARE).flatMap(({ limits, bytes, every }) =>
    limits.map((limit) => ({ ...limit, share: bytes / Math.max(1, every) / limit.rate })),
  );
  return Map.groupBy(all, ({ store }) => store);
});

/** The share of a resource that a run does not get. The other runs take their mean load, and at most equal parts of what the flows leave. */
export function takenShareIn(architecture: Architecture, stations: readonly Station[], demands: readonly StationDemand[]): FlowShare {
  const ofFlows = flowShareIn(stations, demands);
  return (limit) => {
    const flows = Math.min(1, ofFlows(limit));
    const others = (meanShares(architecture).get(limit.store) ?? []).filter(
      ({ by, resource }) => by !== limit.by && resource === limit.resource,
    );
    return (
      flows +
      Math.min(
        sumBy(others, ({ share }) => share),
        ((1 - flows) * others.length) / (others.length + 1),
      )
    );
  };
}
