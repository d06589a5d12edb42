import type { ExpectationResult, Metrics, Results } from '../modelling/metrics/results.js';
import { formatQuantity } from '../model/index.js';
import { expectationCountText, mark, outcomeText, overallOutcome, verdict, withInterval } from './metric-text.js';
import { escaped } from './markdown.js';

/** A short text beside a line of the editor, with a Markdown tooltip. */
export interface Hint {
  readonly label: string;
  readonly tooltip: string;
  /** True when a simulation can tell what the solver does not know. */
  readonly needsSimulation?: boolean;
}

/** The hint beside a component's name: `61% · p99 24ms`. Null without results. */
export function hintOf(results: Results | null, id: string): string | null {
  const metrics = metricsOf(results, id);
  // A component that no flow calls has no metrics worth a hint.
  if (!metrics || (metrics.utilisation?.value === 0 && !metrics.throughput?.value && !metrics.errors?.value)) return null;
  const parts = [
    utilisation(metrics),
    metrics.hit_ratio?.value == null ? null : `hits ${percentText(metrics.hit_ratio.value)}`,
    // DNS answers from resolver caches have a latency of 0, which is not worth showing.
    metrics.p99?.value === 0 ? null : metricPart(metrics, 'p99', 'p99 '),
    // An error ratio of 0 is not shown.
    (metrics.errors?.value ?? 0) > 0.0005 ? metricPart(metrics, 'errors', 'errors ') : null,
  ].filter((text) => text !== null);
  return parts.length > 0 ? parts.join(' · ') : null;
}

/** The hint behind an expectation: `✓ 241ms, holds`. `index` counts the expectations of the results. */
export function expectationHint(results: Results | null, index: number): Hint | null {
  const expectation = results?.expectations[index];
  if (!expectation) return null;
  // An editor shows all hints in one colour, so a failure needs another form.
  const label = expectation.passed === false ? `FAILS: ${outcomeText(expectation)}` : expectationLabel(expectation);
  const hint = { label: `${mark(expectation)} ${label}`, tooltip: tooltipOf(expectation, results) };
  return expectation.needsSimulation ? { ...hint, needsSimulation: true } : hint;
}

/** The measured value and the outcome: `241ms, holds`. Without a value, `not known`. */
function expectationLabel(expectation: ExpectationResult): string {
  return expectation.passed === null ? verdict(expectation) : `${outcomeText(expectation)}, ${verdict(expectation)}`;
}

function tooltipOf(expectation: ExpectationResult, results: Results): string {
  const engine = results.engine === 'solver' ? 'solved with queueing theory, without simulation' : 'simulated';
  const reason = expectation.reason === null ? '' : `\n\n${escaped(expectation.reason)}`;
  return `${mark(expectation)} ${escaped(expectation.text)}: ${expectationLabel(expectation)}, ${engine}${reason}`;
}

/** The utilisation in whole percent. Small values above 0 are shown as `<1%`. */
function utilisation({ utilisation: figure }: Metrics): string | null {
  if (figure?.value == null) return null;
  return figure.value > 0 && figure.value < 0.005 ? '<1%' : percentText(figure.value);
}

/** A percentage without decimals, as in the diagram. Values above 99% have more digits, to tell 99.9% from 99.99%. */
function percentText(value: number): string {
  return value > 0.99 && value < 1 ? formatQuantity(value, 'percent', 2) : `${Math.round(value * 100)}%`;
}

function metricPart(metrics: Metrics, name: string, before: string): string | null {
  const figure = metrics[name];
  return figure?.value == null ? null : `${before}${withInterval({ ...figure, ci: null })}`;
}

function metricsOf(results: Results | null, id: string): Metrics | null {
  return results?.components[id]?.metrics ?? null;
}

/**
 * The hint beside a scenario: the outcomes of the expectations in its last run, with each of them in the tooltip. Null without
 * expectations.
 */
export function runHint({ expectations, seed }: Results): Hint | null {
  if (expectations.length === 0) return null;
  const lines = expectations.map((each) => `${mark(each)} ${each.text}: ${outcomeText(each)}`);
  return {
    label: `${mark({ passed: overallOutcome(expectations) })} ${expectationCountText(expectations)}`,
    tooltip: [`Last simulation, seed ${seed ?? 1}:`, ...lines].join('\n'),
  };
}
