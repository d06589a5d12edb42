import type { Finding } from '../../../model/index.js';
import type { ExpectationResult } from '../../../modelling/metrics/results.js';
import { compareRuns } from '../../../report/comparison.js';
import { metricText, outcomeText, verdict } from '../../../report/metric-text.js';
import { assumptions } from '../answer/assumptions.js';
import { fitted, rows, section } from '../answer/budget.js';
import { busiestFirst, verdictSummary } from '../answer/results.js';
import { solveDraft, type Solved } from '../design.js';
import type { Input, Output } from '../schemas.js';
import type { Workspace } from '../workspace.js';

/** The tool `compare`. */
export async function compare(input: Input<'compare'>, workspace: Workspace): Promise<Output<'compare'>> {
  const before = await solveDraft(await workspace.open(input.before), workspace, 'The design `before`');
  const after = await solveDraft(await workspace.open(input.after), workspace, 'The design `after`');
  const { summary, sections } = differenceOf(before, after);
  return fitted({ summary }, sections, input.max_tokens);
}

/** The parts of an answer about two designs. */
export function differenceOf(before: Solved, after: Solved) {
  const outcome = (each: ExpectationResult | undefined): string => (each ? `${verdict(each)} (${outcomeText(each)})` : 'absent');
  const key = ({ code, component }: Finding): string => `${code} ${component ?? ''}`;
  const only = (a: Solved, b: Solved): Finding[] => a.findings.filter((each) => !b.findings.some((other) => key(other) === key(each)));
  const ids = ({ architecture }: Solved): string[] => architecture.components.map(({ id }) => id);
  return {
    summary: verdictSummary(after.results),
    sections: {
      changes: rows(2, [
        ...ids(after).flatMap((id) => (ids(before).includes(id) ? [] : [`added ${id}`])),
        ...ids(before).flatMap((id) => (ids(after).includes(id) ? [] : [`removed ${id}`])),
      ]),
      expectations: section(3, after.results.expectations, (each) => ({
        expect: each.text,
        before: outcome(before.results.expectations.find(({ text }) => text === each.text)),
        after: outcome(each),
      })),
      metrics: section(4, compareRuns(before.results, after.results), (each) => ({
        metric: `${each.metric}(${each.subject})`,
        before: metricText(each.before, each.unit),
        after: metricText(each.after, each.unit),
      })),
      new_findings: section(4, only(after, before), after.rowOf),
      resolved_findings: section(1, only(before, after), key),
      assumed: rows(2, assumptions(after.architecture, after.results, busiestFirst(after.architecture, after.results))),
    },
  };
}
