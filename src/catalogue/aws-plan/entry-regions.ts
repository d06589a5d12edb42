// A public entry has its region in its address. The manifest records that region, so that a move needs consent.
import type { PlanContext } from '../aws-resources/cloud-kind.js';
import type { RegionPlan } from '../aws-resources/plan.js';
import { adviseStaying } from '../aws-resources/region-refusals.js';
import { recording } from '../plan-parts/note.js';
import type { PreviousExport } from '../plan-parts/previous-export.js';

export function recordEntryRegions(regions: readonly RegionPlan[], { sensitive = [] }: PreviousExport, context: PlanContext): void {
  for (const { code, balancers, managed } of regions)
    for (const { origin } of [...balancers.filter((each) => each.public), ...managed.filter(({ is }) => is === 'gateway')]) {
      const component = context.find(origin.component);
      if (!component) continue;
      const start = `${origin.key}.region=`;
      const before = sensitive.find((entry) => entry.startsWith(start))?.slice(start.length) ?? code;
      context.note(
        component,
        recording(
          { name: 'region', value: code, effect: 'address', unrecorded: code },
          `It would move from ${before} to ${code}, and get another address. ${adviseStaying(before)}`,
        ),
      );
    }
}
