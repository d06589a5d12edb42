import { TRACE_NAMES, type Explanation } from '../../../analysis/explain/explanation.js';
import { explanationTitle } from '../../../analysis/explain/labels.js';
import { withLines } from '../../../analysis/explain/lines.js';
import type { Architecture } from '../../../model/index.js';
import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { legendLine, splitLines, waterfallLines } from '../../../features/report/explanation/text.js';

/** The flow to show first: one with a failing objective, or else the slowest. Null without flows. */
export function firstFlow({ flows }: Explanation, { expectations }: Results): string | null {
  const failing = flows.filter(({ flow }) => expectations.some(({ subject, passed }) => subject === flow && passed === false));
  return [...(failing.length > 0 ? failing : flows)].sort((a, b) => (b.p99 ?? 0) - (a.p99 ?? 0))[0]?.flow ?? null;
}

/** The text of `spandrel explain` as a code block. */
export function latencyMarkdown(measured: Explanation, architecture: Architecture, nameOf: (uri: string) => string): string {
  const explanation = withLines(measured, architecture, nameOf);
  const flows = explanation.flows.flatMap((flow) => [
    splitLines(flow, {}),
    ...TRACE_NAMES.flatMap((name) => (flow.traces[name] ? [waterfallLines(name, flow.traces[name], {})] : [])),
  ]);
  const blocks = [[explanationTitle(explanation)], ...flows, [legendLine({})]];
  return blocks.map((lines) => lines.map((line) => `${`    ${line}`.trimEnd()}\n`).join('')).join('\n');
}
