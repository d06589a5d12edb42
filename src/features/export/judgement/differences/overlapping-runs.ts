// EventBridge starts each run on time. In the model, the runs of a schedule share their `concurrency`, and `overlap: skip` leaves one out.
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { RunResults } from '../../../../catalogue/contracts/metrics/results.js';
import { outlastsInterval, scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import { viewAt } from '../../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../../model/index.js';
import type { Consequence } from './consequence.js';

const SKIPPED = 'although `overlap` is `skip`. Raise `every`, or let the program take a lock and remove `overlap`';
const CROWDED = 'so the runs can exceed their `concurrency`. Raise `every` or `concurrency`';

export function overlappingRuns(
  { regions }: Plan,
  design: Architecture,
  deployed: Architecture,
  { components }: RunResults,
): Consequence[] {
  return regions
    .flatMap(({ managed }) => managed.flatMap(({ origin }) => viewAt(deployed, origin.component, 'schedule') ?? []))
    .flatMap((view): Consequence | [] => {
      const run = scheduleOf(view);
      const skips = viewAt(design, view.id, 'schedule')?.overlap === 'skip';
      // `skip` limits the requests in progress to those of one run.
      const limited = skips ? { ...run, concurrency: run.count } : run;
      if (!outlastsInterval(limited, () => components[view.id]?.metrics.makespan?.value ?? 0)) return [];
      return {
        about: 'flow',
        harm: 'outage',
        cause: { type: 'overlapping runs', component: view.id },
        message: `A run of \`${view.id}\` outlasts its interval. EventBridge starts the next one anyway, ${skips ? SKIPPED : CROWDED}.`,
        isBlocking: true,
      };
    });
}
