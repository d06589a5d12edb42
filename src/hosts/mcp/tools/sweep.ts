import { sweep as sweepDesign } from '../../../api/sweep.js';
import { filesOf, withStatements } from '../../../api/what-if/draft.js';
import { counted } from '../../../base/index.js';
import type { Point, SweepHead } from '../../../features/sweep/sweep.js';
import { cellText, engineText } from '../../../features/sweep/table.js';
import { CommandError } from '../../cli/host.js';
import { fitted, section } from '../answer/budget.js';
import { inVariant } from '../answer/results.js';
import { solveDraft } from '../design.js';
import type { Input, Output } from '../schemas.js';
import type { Workspace } from '../workspace.js';
import { secondsOf } from './simulate.js';

const MAX_DESIGNS = 100;
const NAMES = { vary: '`vary`', metric: '`metrics`', scenario: '`scenario`', set: '`set`' };

/** The tool `simulate` with `vary`. It has the results of `spandrel sweep --simulate`. */
export async function sweep(
  input: Input<'simulate'>,
  workspace: Workspace,
  onProgress?: (ratio: number) => void,
): Promise<Output<'simulate'>> {
  const { vary = [], metrics: metric = [], scenario, seed, replications } = input;
  if (input.only) throw new CommandError('With `vary`, name `metrics` in place of `only`');
  const duration = input.duration === undefined ? null : secondsOf(input.duration);
  const draft = withStatements(await workspace.open(input), input.add);
  // Errors in the text are refused with their lines.
  await solveDraft(draft, workspace);
  const { source, disk } = filesOf(draft, workspace.disk);
  const options = { vary, metric, scenario, seed, replications, duration, simulate: true, names: NAMES, onPlanned: checkSize };
  const done = await sweepDesign(source, disk, options, { onProgress: (_, ratio) => onProgress?.(ratio) });
  const counts = [...Map.groupBy(done.points, verdictOf)].map(([verdict, points]) => `${verdict}: ${points.length}`);
  const summary = inVariant(done, `${counted(done.points.length, 'design')} (${counts.join(', ')}), ${engineText(done)}.`);
  return fitted(
    { summary, faults: [], expectations: [], flows: [], components: [], assumed: [] },
    { sweep: section(1, done.points, (point) => rowOf(point, done)) },
    input.max_tokens,
  );
}

function checkSize({ axes }: SweepHead): void {
  const count = axes.reduce((product, { values }) => product * values.length, 1);
  if (count > MAX_DESIGNS) throw new CommandError(`\`vary\` has ${count} combinations; the limit is ${MAX_DESIGNS}`);
}

function verdictOf({ held, failed, unknown, error }: Point): string {
  if (failed.length > 0) return 'fails';
  if (error !== null || unknown.length > 0) return 'not known';
  return held > 0 ? 'holds' : 'no expectations';
}

function rowOf(point: Point, { axes, columns }: SweepHead): Record<string, string> {
  const { values, metrics, failed, unknown, error } = point;
  return {
    values: axes.map(({ name }, at) => `${name}=${values[at] ?? ''}`).join(', '),
    verdict: verdictOf(point),
    ...(failed.length > 0 && { failed: failed.join('; ') }),
    ...(unknown.length > 0 && { not_known: unknown.join('; ') }),
    ...(error !== null && { error }),
    ...Object.fromEntries(columns.map(({ name, metric }, at) => [name, cellText(metrics[at], metric)])),
  };
}
