import { isKind } from '../../model/index.js';
import { dropsDuplicates, overwrites, repeatersOf } from '../sites/repetitions.js';
import { pathOf, type Site } from '../sites/sites.js';
import type { DuplicateEffect } from './hazard.js';

export function duplicateEffects(sites: readonly Site[]): DuplicateEffect[] {
  const delegating = new Set(sites.flatMap((site) => (site.isWrite ? pathOf(site).slice(1) : [])));
  const hasEffect = (site: Site): boolean =>
    site.isWrite &&
    !overwrites(site) &&
    (isKind(site.callee, 'data_store') || isKind(site.callee, 'message_queue') || !delegating.has(site));
  return sites.filter(hasEffect).flatMap((site): DuplicateEffect | [] => {
    const path = pathOf(site);
    const end = path.findIndex(dropsDuplicates);
    const [nearest, ...others] = (end < 0 ? path : path.slice(0, end)).flatMap((each) => repeatersOf(each, site));
    if (!nearest) return [];
    const { flow, call: write } = site;
    return { anomaly: 'duplicate_effect', component: write.to, flow, write, sameRecord: 'implied', repeaters: [nearest, ...others] };
  });
}
