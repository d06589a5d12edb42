import { solveCandidate } from '../../../analysis/judge/index.js';
import { memoiseByObject } from '../../../base/index.js';
import type { Change } from '../../../model/index.js';
import type { MetricValue, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Answer, Edit } from '../answer.js';
import { valueText } from './conditions.js';
import { CENT, isSkipped, moved, type Candidate, type Space } from './space.js';
import { changesFor, nameOf, sizeOf, type Variable } from '../../edits/variables.js';
import { unservedUsage } from '../../edits/unserved-usage.js';

/** Metrics of a component that show the effect of an edit. */
const SHOWN = ['utilisation', 'hit_ratio', 'p99', 'days_to_full'];
/** A metric that changes by less than this share is not listed. */
const NOTICEABLE = 0.05;

/** The edits that lead to a design, those with the highest savings first, each with its changes of the text. */
export function editsOf(
  space: Space,
  design: Candidate,
  limits: ReadonlyMap<number, string>,
): { readonly edit: Edit; readonly changes: Change[] }[] {
  const written = space.at(space.written);
  const before = solveCandidate(space.architecture);
  const solved = memoiseByObject(({ choice }: Candidate): RunResults => solveCandidate(space.designOf(choice)));
  const after = solved(design);
  const changed = space.variables.flatMap((variable, index) => {
    const to = design.choice[index] ?? variable.written;
    return to === variable.written
      ? []
      : [{ variable: index, to, of: variable, saved: (written.costs[index] ?? 0) - (design.costs[index] ?? 0) }];
  });
  let current = written;
  return [
    ...Map.groupBy(
      changed.toSorted((a, b) => b.saved - a.saved),
      ({ of }) => of.statement.id,
    ),
  ].map(([component, moves]) => {
    const previous = current;
    current = space.at(moved(current.choice, moves));
    // Costs are nearly separate, so those of the component stand in for a design that has none.
    if (isSkipped(current)) current = { ...current, cost: previous.cost - (moves[0]?.saved ?? 0) };
    const components = [...new Set(moves.flatMap(({ of }) => of.components))];
    const usage =
      current.cost > previous.cost && ![previous, current].some(isSkipped) ? unservedUsage(solved(previous), solved(current)) : null;
    const edit: Edit = {
      component,
      sizes: moves.map(({ variable, to, of }) => ({
        name: nameOf(of),
        from: sizeOf(of, of.written).text,
        to: sizeOf(of, to).text,
        limit: limits.get(variable) ?? limitOf(space, design, variable, of),
      })),
      savings: previous.cost - current.cost,
      effects: [
        ...(components.length > 1 ? [`applies to ${components.join(', ')}`] : []),
        ...components.flatMap((id) => {
          const metrics = metricChanges(id, before, after).join(', ');
          return metrics === '' ? [] : [id === component && components.length === 1 ? metrics : `${id}: ${metrics}`];
        }),
        ...(usage ? [usage.text] : []),
        ...moves.flatMap(({ to, of }) => sizeOf(of, to).effect ?? []),
      ],
    };
    return { edit, changes: changesFor(space.variables, moved(space.written, moves)) };
  });
}

function metricChanges(id: string, before: RunResults, after: RunResults): string[] {
  return SHOWN.flatMap((name) => {
    const rounded = (metric: MetricValue): string => valueText({ ...metric, accuracy: 'rough' }, name);
    const [was, now] = [before.components[id]?.metrics[name], after.components[id]?.metrics[name]];
    if (!was || !now || rounded(was) === rounded(now)) return [];
    if (was.value !== null && now.value !== null && Math.abs(now.value - was.value) < NOTICEABLE * was.value) return [];

    return [`${name} ${rounded(was)} → ${rounded(now)}`];
  });
}

/** The variables that stay as written, each with the reason. */
export function keptOf(space: Space, design: Candidate, limits: ReadonlyMap<number, string>): Answer['kept'] {
  return space.variables.flatMap((variable, index) => {
    if (design.choice[index] !== variable.written) return [];
    const reason = limits.get(index) ?? limitOf(space, design, index, variable);
    return [{ variable: variable.id, value: sizeOf(variable, variable.written).text, reason }];
  });
}

/** The reason against the next smaller size. */
function limitOf(space: Space, design: Candidate, index: number, variable: Variable): string {
  const to = (design.choice[index] ?? 0) - 1;
  if (to < 0) return variable.floor;
  const smaller = space.at(moved(design.choice, [{ variable: index, to }]));
  const { text } = sizeOf(variable, to);
  if (!isSkipped(smaller) && smaller.cost > design.cost - CENT && to < variable.written) return `${text} saves nothing`;
  const violations = space.violations(smaller);
  const violation = violations.find((each) => space.reaches(each, variable)) ?? violations[0];
  return violation ? `with ${text}, ${violation.text}` : `${text} passes solver and checks, and was not simulated`;
}
