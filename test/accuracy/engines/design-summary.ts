import type { AccuracyGrade } from '../../../src/queueing/network/index.js';
import { isWithinLabel, type DesignDifference, type MetricDifference } from './design-difference.js';

export const LABELS: readonly AccuracyGrade[] = ['exact', 'close', 'fair', 'rough'];

/** Totals over many random designs. */
export interface DesignSummary {
  /** Number of metrics with an interval that is narrow enough, and of those outside their label. */
  readonly judged: number;
  readonly outside: readonly (MetricDifference & Pick<DesignDifference, 'id'>)[];
  /** Ratio of the solved flow metrics that are `rough`. */
  readonly roughRatio: number;
  readonly expectations: number;
  /** Expectations that the solver leaves unknown, that only the solver passes, and that only the simulator passes. */
  readonly unknown: number;
  readonly falsePasses: readonly string[];
  readonly falseFailures: readonly string[];
}

export function summarise(designs: readonly DesignDifference[]): DesignSummary {
  const metrics = metricsOf(designs);
  const labels = designs.flatMap(({ flowLabels }) => flowLabels);
  const expectations = designs.flatMap(({ id, expectations: list }) => list.map((each) => ({ id, ...each })));
  const wrong = expectations.filter(({ isWrong }) => isWrong);
  const texts = (passed: boolean): string[] =>
    wrong
      .filter(({ solved }) => solved.passed === passed)
      .map(
        ({ id, text, solved, simulated }) =>
          `${id}: ${text}: solved ${show(solved.value)} (${solved.accuracy}), simulated ${show(simulated)}`,
      );
  return {
    judged: metrics.length,
    outside: metrics.filter((each) => !isWithinLabel(each)),
    roughRatio: labels.filter((label) => label === 'rough').length / Math.max(1, labels.length),
    expectations: expectations.length,
    unknown: expectations.filter(({ solved }) => solved.passed === null).length,
    falsePasses: texts(true),
    falseFailures: texts(false),
  };
}

function metricsOf(designs: readonly DesignDifference[]): DesignSummary['outside'] {
  return designs.flatMap(({ id, metrics }) => metrics.map((each) => ({ id, ...each })));
}

/** Prints the summary: tables by label and by metric, wrong expectations, and the smallest designs with wrong metrics. */
export function describeDesigns(designs: readonly DesignDifference[], examples: number): string {
  const all = metricsOf(designs);
  const { judged, outside, roughRatio, expectations, unknown, falsePasses, falseFailures } = summarise(designs);
  const percent = (part: number, whole: number): string => `${((100 * part) / Math.max(1, whole)).toFixed(2)} %`;
  const lines: string[] = [];
  const table = (title: string, groups: ReadonlyMap<string, readonly MetricDifference[]>): void => {
    lines.push('', `${title.padEnd(34)}${['judged', 'outside', 'ratio', 'median', 'p95'].map((head) => head.padStart(9)).join('')}`);
    for (const [name, list] of groups) {
      const wrong = list.filter((each) => !isWithinLabel(each)).length;
      const errors = list
        .filter(({ simulated }) => simulated !== 0)
        .map((each) => Math.abs(each.solved - each.simulated) / Math.abs(each.simulated))
        .sort((a, b) => a - b);
      const at = (ratio: number): string => percent(errors[Math.floor(ratio * errors.length)] ?? 0, 1);
      lines.push(
        name.padEnd(34) +
          [`${list.length}`, `${wrong}`, percent(wrong, list.length), at(0.5), at(0.95)].map((cell) => cell.padStart(9)).join(''),
      );
    }
  };
  for (const isFlow of [true, false])
    table(
      isFlow ? 'Flow metrics by label' : 'Component metrics by label',
      new Map(LABELS.map((label) => [label, all.filter((each) => each.accuracy === label && (each.subject === 'flow') === isFlow)])),
    );
  const byMetric = Map.groupBy(all, ({ subject, metric }) => (subject === 'flow' ? `flow ${metric}` : metric));
  table('Metrics with values outside', new Map([...byMetric].filter(([, list]) => list.some((each) => !isWithinLabel(each)))));
  lines.push(
    '',
    `${designs.length} designs, ${judged} metrics judged, ${outside.length} outside of their label (${percent(outside.length, judged)})`,
    `flow metrics labelled rough: ${percent(roughRatio, 1)}`,
    `expectations: ${expectations}, unknown ${percent(unknown, expectations)}, wrongly passed ${falsePasses.length}, wrongly failed ${falseFailures.length}`,
    ...falsePasses.map((text) => `  passes only when solved   ${text}`),
    ...falseFailures.map((text) => `  fails only when solved    ${text}`),
  );
  const wrong = designs
    .map((design) => ({ design, found: design.metrics.filter((each) => !isWithinLabel(each)) }))
    .filter(({ found }) => found.length > 0)
    .sort((a, b) => a.design.text.length - b.design.text.length);
  for (const { design, found } of wrong.slice(0, examples)) {
    lines.push('', `Design ${design.id}`, design.text.trimEnd());
    lines.push(...found.map((each) => `  // ${describeMiss(each)}`));
  }
  return `${lines.join('\n')}\n`;
}

export function describeMiss({ subject, name, metric, accuracy, solved, simulated, half }: MetricDifference): string {
  return `${subject} ${name} ${metric}: solved ${show(solved)} (${accuracy}), simulated ${show(simulated)} ± ${show(half)}`;
}

const show = (value: number | null): string => (value === null ? 'unbounded' : String(Number(value.toPrecision(4))));
