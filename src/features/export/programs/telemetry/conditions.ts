import type { Architecture, Comparison, Expectation } from '../../../../model/index.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { viewsOf } from '../../../../catalogue/contracts/view.js';
import { DEFAULT_WINDOW, isRateMetric, windowOf } from '../../../../catalogue/kinds/observability/alert-window.js';

/** The condition of an alert rule, from an alert or an expectation of the design. */
export interface Condition {
  /** The name of the alert: letters, digits and `_`. */
  readonly name: string;
  /** The ID of the alert in the design. It is null for an expectation, whose objective has an error budget. */
  readonly alert: string | null;
  readonly text: string;
  readonly metric: string;
  /** Labels that select the series of a component or a flow. Without labels, all series count. */
  readonly labels: Readonly<Record<string, string>>;
  /** The comparison that raises the alert. */
  readonly comparison: AlertComparison;
  readonly limit: number;
  /** Seconds over which the metric is taken. 0 for the last sample of a gauge. */
  readonly window: number;
  /** Seconds for which the condition must hold. */
  readonly seconds: number;
  readonly severity: 'page' | 'ticket' | 'info';
  readonly runbook: string | null;
}

/** Comparison operators of PromQL. */
export type AlertComparison = Comparison | '!=';

const OPPOSITE: Readonly<Record<Comparison, AlertComparison>> = { '<': '>=', '<=': '>', '>': '<=', '>=': '<', '==': '!=' };

/** Seconds before an alert for an expectation, which has no duration of its own. A single bad minute should page nobody. */
const DEFAULT_SECONDS = 300;

export function conditionsOf(architecture: Architecture): Condition[] {
  const taken = new Set<string>();
  const named = (wanted: string): string => {
    const base = pascal(wanted);
    let name = base;
    for (let i = 2; taken.has(name); i++) name = `${base}${i}`;
    taken.add(name);
    return name;
  };
  const alerts = viewsOf(architecture, 'alert').flatMap((view): Condition[] =>
    view.when
      ? [
          {
            name: named(view.id),
            alert: view.id,
            text: view.when.text,
            metric: view.when.metric,
            labels: labelsOf(view.when.subjectKind, view.when.subject ?? null),
            comparison: view.when.comparison,
            limit: view.when.limit,
            window: windowOf(view),
            seconds: view.for,
            severity: view.severity,
            runbook: view.runbook ?? null,
          },
        ]
      : [],
  );
  const written = architecture.expectations.filter(({ isImplied }) => !isImplied);
  const expected = written.map(({ text, metric, subject, subjectKind, endpoint, comparison, limit }): Condition => ({
    name: named(`${subject ?? 'whole'}_${endpoint === undefined ? '' : `${endpoint}_`}${metric}`),
    alert: null,
    text,
    metric,
    // The Prometheus Operator sets the label `endpoint` to the name of the scraped port.
    labels: { ...labelsOf(subjectKind, subject), ...(endpoint !== undefined && { operation: endpoint }) },
    comparison: OPPOSITE[comparison],
    limit,
    window: isRateMetric(metric) ? DEFAULT_WINDOW : 0,
    seconds: DEFAULT_SECONDS,
    severity: 'ticket',
    runbook: null,
  }));
  return [...alerts, ...expected];
}

function labelsOf(kind: Expectation['subjectKind'], subject: string | null): Record<string, string> {
  return subject === null || kind === 'architecture' ? {} : { [kind]: subject };
}

function pascal(text: string): string {
  return slug(text)
    .split('_')
    .map((part) => (part[0] ?? '').toUpperCase() + part.slice(1))
    .join('');
}
