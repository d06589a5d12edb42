import { SECONDS_PER_MONTH, isKind, type Architecture, type Component } from '../../../model/index.js';
import type { Estimate } from '../../../network/index.js';
import type { Behaviour, View } from '../../../modelling/behaviour.js';
import { incompleteCost } from '../../../modelling/bill.js';
import { GIB, pricesFor } from '../../../clouds/aws/resources/prices.js';
import { known, unknown } from '../../../modelling/metrics/estimate.js';
import { componentAt } from '../../../modelling/view.js';
import { backupRpo, coveredBytes, backupSize } from '../backup-times.js';
import { engineOfComponent } from '../../engine-registry.js';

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
        cost: missing,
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
      cost: costOf(view, architecture, kept * regions, one),
    };
  },
};

/** The price list entry for backups of a store. Managed services have prices of their own, and disks are stored as snapshots. */
function skuOf(store: Component): string {
  if (isKind(store, 'sql_database')) return 'rds.backup';
  return engineOfComponent(store)?.aws.backupPrice ?? 'ebs.snapshot';
}

/** The monthly cost of the stored backups, with the price of each store, and of the transfer to the other region. */
function costOf(view: View<'backup'>, architecture: Architecture, kept: number, one: number): Estimate {
  const priceOf = pricesFor(architecture, view.component);
  const transfer = priceOf('xfer.region');
  const all = coveredBytes(view, architecture);
  const shares = new Map<string, number>();
  for (const id of view.of ?? []) {
    const store = componentAt(architecture, id);
    const bytes = coveredBytes({ ...view, of: [id] }, architecture);
    if (store && bytes > 0) shares.set(skuOf(store), (shares.get(skuOf(store)) ?? 0) + bytes / all);
  }
  const stored = [...shares].map(([sku, share]) => ({ sku, price: priceOf(sku), bytes: share * kept }));
  const missing = stored.find(({ price }) => price === undefined);
  if (missing || !transfer) return incompleteCost(0, `the price list has no ${missing?.sku ?? 'xfer.region'}; write \`cost\``);
  const sent = view.copy_to === undefined ? 0 : (one * SECONDS_PER_MONTH) / Math.max(1, view.every);
  const lines = [
    ...stored.map(({ price, bytes }) => ({ price, bytes, what: 'kept' })),
    { price: transfer, bytes: sent, what: 'sent to the other region' },
  ];
  const amount = lines.reduce((sum, { price, bytes }) => sum + (bytes / GIB) * (price?.usd ?? 0), 0);
  const method = lines.flatMap(({ price, bytes, what }) =>
    price && bytes > 0 ? [`${Number((bytes / GIB).toPrecision(6))} GB ${what} at $${price.usd} per ${price.per} (${price.date})`] : [],
  );
  return { ...known(amount, method.join(', ')), accuracy: 'fair' };
}
