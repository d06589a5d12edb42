import { ACCURACY_LABELS, hasRoughFormula } from '../../analysis/measure/index.js';
import { DIMENSION_OF } from '../../catalogue/contracts/metrics/units.js';
import type { ExpectationResult, MetricValues, MetricValue, FlowProgress, BaseUnit } from '../../catalogue/contracts/metrics/results.js';
import { formatHalfWidth } from '../../model/index.js';
import {
  fitRangeText,
  intervalHalfWidth,
  infiniteText,
  significantText,
  likelyRangeText,
  metricText,
  smallestShown,
} from '../../catalogue/contracts/metrics/value-text.js';
import { ifUpText, failsOnGuess, isQualifiedPass } from '../../analysis/judge/index.js';
import type { Span } from './text.js';

export { metricText };
export { expectationCountText, expectationSentence, expectationValueText, overallOutcome } from '../../analysis/judge/index.js';

/** The metrics of a flow while its simulation runs: `browse 184/s, p99 21.3ms, errors 0.3%`. */
export function progressText({ flow, throughput, p99, errors }: FlowProgress): string {
  return `${flow} ${metricText(throughput, '1/s')}, p99 ${metricText(p99, 's')}, errors ${metricText(errors, 'ratio')}`;
}

/** The value with half of its 95 % confidence interval, when it has one: `24.1ms ± 0.3ms`. */
export function withInterval(figure: MetricValue, metric?: string): string {
  const { value, half } = measured(figure, metric);
  return half === null ? value : `${value} ± ${half}`;
}

/** The likely range of a guess, or else the value. */
export function rangeOrValue(figure: MetricValue, metric?: string): string {
  return figure.likely ? likelyRangeText(figure.likely, figure.unit) : withInterval(figure, metric);
}

/** The same without a confidence interval. */
export function shortValue(figure: MetricValue, metric?: string): string {
  return figure.likely ? likelyRangeText(figure.likely, figure.unit) : measured(figure, metric).value;
}

/** Factor by which the range of a saturation may reach further than that of the utilisation of the same processors. */
const SAME_RESOURCE = 1.4;

/** True when the processors are the fullest resource, but another one gives the upper end of the range of the saturation. */
export function rangeSpansResources({ saturation, utilisation }: MetricValues): boolean {
  if (saturation?.resource !== 'cpu' || !saturation.likely || !saturation.value || !utilisation?.value) return false;
  const busiest = utilisation.likely?.[1] ?? utilisation.value;
  const reach = Math.min(1, saturation.likely[1] ?? 1) / saturation.value;
  return reach > (SAME_RESOURCE * busiest) / utilisation.value;
}

/** Intervals below this share of the value are not shown, because the digits of the value say as much. */
const NARROW = 0.0005;

/**
 * A value with its known digits, and half of its 95 % confidence interval. `half` is null without an interval, or when it is
 * negligible. The name of the `metric` gives an infinite value its meaning.
 */
export function measured(
  { value, unbounded, atLeast, lacks, ci, unit, accuracy }: MetricValue,
  metric?: string,
): {
  readonly value: string;
  readonly half: string | null;
} {
  const half = intervalHalfWidth(ci);
  if (unbounded) return { value: infiniteText(metric), half: null };
  if (atLeast !== undefined) return { value: `at least ${metricText(atLeast, unit, accuracy)}`, half: null };
  if (value === null && (lacks === 'price' || lacks === 'mechanism')) return { value: 'not known', half: null };
  // No event or nothing else was seen, and the interval has the values that are still likely.
  if (ci && unit === 'ratio' && half >= smallestShown(unit)) {
    if (value === 0 && ci[0] === 0) return { value: `< ${metricText(ci[1], unit, 'rough')}`, half: null };
    if (value === 1 && ci[1] === 1) return { value: `> ${metricText(ci[0], unit)}`, half: null };
  }
  if (value === null) return { value: metricText(value, unit), half: null };
  const isNegligible = half <= NARROW * Math.abs(value) || half < smallestShown(unit);
  return {
    value: significantText({ value, ci, unit, accuracy }),
    half: isNegligible ? null : formatHalfWidth(value, half, DIMENSION_OF[unit]),
  };
}

/** From this share of the value on, an interval is wide. */
const WIDE = 0.03;

/** The same for a panel, with only a wide interval. That of a ratio near 100 % is compared with the rest. */
export function measuredBriefly(figure: MetricValue, metric?: string): ReturnType<typeof measured> {
  const { value, ci, unit } = figure;
  const size = Math.min(Math.abs(value ?? 0), unit === 'ratio' && value !== null && value > 0.99 && value <= 1 ? 1 - value : Infinity);
  const text = measured(figure, metric);
  return intervalHalfWidth(ci) >= WIDE * size ? text : { ...text, half: null };
}

/** The utilisation or saturation of a nearly idle component: `<0.1%`. Null for any other metric or value. */
export function idleText(metric: string, value: number | null): string | null {
  return /(?:utilisation|saturation)$/.test(metric) && value !== null && value > 0 && value < 0.001 ? '<0.1%' : null;
}

/** True for a value that is 0 by construction, such as the rejections of a component without a limit. */
export function isExactZero({ value, accuracy }: MetricValue): boolean {
  return value === 0 && accuracy === 'exact';
}

/** The accuracy of the engine, and the range of a fit: `exact formula; the measurements allow 80ms to 95ms`. */
export function accuracyText({
  accuracy,
  likely,
  restsOn = likely && 'defaults',
  ifUp,
  fitRange,
  unit = '1',
}: Pick<MetricValue, 'accuracy'> & Partial<MetricValue>): string {
  const own = restsOn && !hasRoughFormula(accuracy, unit) && accuracy !== 'simulated' ? `rests on ${restsOn}` : ACCURACY_LABELS[accuracy];
  const marked = restsOn === 'assumptions' && own === ACCURACY_LABELS[accuracy] ? `${own}, rests on assumptions` : own;
  const label = ifUp ? `${marked}, ${ifUpText(ifUp)}` : marked;
  return fitRange ? `${label}; the measurements allow ${fitRangeText(fitRange, unit)}` : label;
}

/** The difference of two values with its unit: `+12ms`, `−3%`. */
export function changeText(before: number, after: number, unit: BaseUnit): string {
  const sign = after > before ? '+' : after < before ? '−' : '±';
  return `${sign}${metricText(Math.abs(after - before), unit)}`;
}

/** The method and the accuracy of a metric: `M/M/c (Erlang C); exact formula`. For an undefined metric, the reason. */
export function provenance(figure: MetricValue): string {
  return figure.value === null ? figure.method : [figure.method, accuracyText(figure)].filter((part) => part !== '').join('; ');
}

/** The symbol of an outcome: ✓, ✗ or ?. */
export function mark(result: Pick<ExpectationResult, 'passed' | 'conditions'>): string {
  const { passed } = result;
  return passed === null || failsOnGuess(result) ? '?' : passed ? '✓' : '✗';
}

/** The same for a table. */
export function markCell(passed: boolean | null): Span {
  return { text: mark({ passed }), tone: passed === null ? 'warning' : passed ? 'good' : 'bad' };
}

export function toneOf(result: ExpectationResult): 'good' | 'bad' | 'warning' {
  return result.passed === null || isQualifiedPass(result) || failsOnGuess(result) ? 'warning' : result.passed ? 'good' : 'bad';
}

/** True for a metric that applies and has a value or a bound. */
export function isKnown(figure: MetricValue | undefined): boolean {
  return (
    figure !== undefined && !figure.inapplicable && (figure.value !== null || figure.unbounded === true || figure.atLeast !== undefined)
  );
}

/** True for a metric that gets a cell in a table. A missing price is shown too. */
export function isShown(figure: MetricValue | undefined): boolean {
  return isKnown(figure) || figure?.lacks === 'price';
}
