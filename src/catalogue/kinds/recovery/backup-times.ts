import type { Architecture } from '../../../model/index.js';
import type { View } from '../../contracts/behaviour.js';
import { sizeOf } from '../../contracts/declarations.js';
import { regionOf } from '../../contracts/primitives/network-distance.js';
import { componentAt } from '../../contracts/view.js';

const DAY = 86_400;

/** Size of the data that a backup covers, in bytes, in one region or in all. */
export function coveredBytes(backup: View<'backup'>, architecture: Architecture, region?: string): number {
  return (backup.of ?? []).reduce((sum, id) => {
    const component = componentAt(architecture, id);
    if (!component || (region !== undefined && regionOf(architecture, component)?.id !== region)) return sum;
    return sum + sizeOf(architecture, component);
  }, 0);
}

/** Size of one backup, in bytes: all data, or the changes since the previous backup. */
export function backupSize(backup: View<'backup'>, architecture: Architecture): number {
  const all = coveredBytes(backup, architecture);
  return backup.kind === 'full' ? all : Math.min(all, (all * backup.change * backup.every) / DAY);
}

/**
 * RPO of a backup in seconds. In the worst case, the loss occurs just before a backup ends, which began an interval after the previous one. A backup that
 * takes longer than its window continues in the next window.
 */
export function backupRpo(backup: View<'backup'>, architecture: Architecture): number {
  const takes = backupSize(backup, architecture) / Math.max(1, backup.bandwidth);
  const windows = backup.window && backup.window.length > 0 ? Math.max(1, Math.ceil(takes / backup.window.length)) : 1;
  return backup.every * windows + takes;
}
