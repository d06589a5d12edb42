// Reads that can come before a write of their request has taken effect, even at a primary.
import { selector } from '../../catalogue/contracts/selector.js';
import type { Architecture } from '../../model/index.js';
import type { MissedOwnWrite, SameRecord } from './hazard.js';
import { groupsOf, pathOf, precedes, sameRecordOf, separationOf, sitesOf, transactionOf, type Site } from '../sites/sites.js';

export interface EarlyRead {
  readonly read: Site;
  readonly write: Site;
  readonly sameRecord: SameRecord;
  /** The read does not wait for the `commit` of the write, or for the `write` itself. */
  readonly before: 'commit' | 'write';
}

export const earlyReadsOf = selector((architecture): readonly EarlyRead[] =>
  groupsOf(sitesOf(architecture), ({ store }) => store).flatMap((group) =>
    group
      .filter(({ isWrite }) => isWrite)
      .flatMap((write) =>
        group.flatMap((read): EarlyRead | [] => {
          const sameRecord = read.isWrite ? null : sameRecordOf(write, read);
          const before = sameRecord && raceOf(read, write);
          return before ? { read, write, sameRecord, before } : [];
        }),
      ),
  ),
);

export function uncommittedReads(architecture: Architecture): MissedOwnWrite[] {
  return earlyReadsOf(architecture).flatMap(({ read: { call, flow }, write, sameRecord, before }): MissedOwnWrite | [] =>
    before === 'commit' && sameRecord === 'stated'
      ? { anomaly: 'missed_own_write', component: call.to, flow, write: write.call, read: call, sameRecord, isUncommitted: true }
      : [],
  );
}

function raceOf(read: Site, write: Site): EarlyRead['before'] | null {
  const [toRead, toWrite] = [pathOf(read), pathOf(write)];
  const isDetached = (path: readonly Site[], other: readonly Site[]): boolean =>
    path.some((each) => each.call.mode === 'async' && !other.includes(each));
  if (precedes(write, read) && isDetached(toWrite, toRead)) return 'write';
  // An outbox and a change feed wait for the commit.
  if (toRead.some((each) => each === write || each.call.options.outbox === write.store)) return null;
  if (!precedes(write, read)) return separationOf(write, read) !== 'exclusive' && isDetached(toRead, toWrite) ? 'write' : null;
  const transaction = transactionOf(write);
  return transaction && transactionOf(read) !== transaction && read.startedIn.includes(transaction) ? 'commit' : null;
}
