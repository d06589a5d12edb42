import type { Behaviour } from '../../../contracts/behaviour.js';
import { known, unknown } from '../../../contracts/metrics/estimate.js';
import { backupRpo, coveredBytes, backupSize } from '../backup-times.js';

/** A backup serves no requests. Its metrics are calculated from sizes and bandwidths. */
export const backup: Behaviour<'backup'> = {
  build: () => undefined,
  visit: (_, visit) => visit.then(),
  measure: (view, { architecture }) => {
    const size = coveredBytes(view, architecture);
    if (size === 0) {
      const missing = unknown('the size of its data is unknown');
      return {
        rpo: known(view.every, 'interval'),
        restore_time: missing,
        storage_used: missing,
        window_used: missing,
      };
    }
    const one = backupSize(view, architecture);
    const count = Math.max(1, Math.floor(view.keep / Math.max(1, view.every)));
    const kept = view.kind === 'full' ? size * count : size + one * (count - 1);
    const regions = view.copy_to === undefined ? 1 : 2;
    return {
      rpo: known(backupRpo(view, architecture), 'interval + duration of a backup; longer when its window is too short'),
      restore_time: known(size / Math.max(1, view.bandwidth), 'size / bandwidth'),
      storage_used: known(
        kept * regions,
        `${view.kind === 'full' ? 'size × backups' : 'size + changes in each backup'}${regions === 1 ? '' : ', in two regions'}`,
      ),
      window_used: known(one / Math.max(1, view.bandwidth), 'size of a backup / bandwidth'),
    };
  },
};
