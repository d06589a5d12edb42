import { BURN_RATES } from '../../../../catalogue/kinds/observability/burn-rates.js';
import type { Condition } from '../../programs/telemetry/conditions.js';

/**
 * The time series of the rules, with the component and the flow as labels. The names are those of the OpenTelemetry conventions after a collector has
 * exported them to Prometheus. For services with other names, add a recording rule, or rename the series in the collector.
 */
export const SERIES = {
  durations: 'http_server_request_duration_seconds',
  requests: 'http_server_requests_total',
  utilisation: 'component_utilisation_ratio',
  waiting: 'component_queue_length',
  lag: 'component_lag_messages',
  oldest: 'component_oldest_message_age_seconds',
} as const;

/** The gauge of a metric, and its aggregation over replicas or consumer groups. */
const GAUGES: ReadonlyMap<string, readonly [series: string, by: string]> = new Map([
  ['utilisation', [SERIES.utilisation, 'avg']],
  ['queue_length', [SERIES.waiting, 'sum']],
  ['lag', [SERIES.lag, 'max']],
  ['oldest_age', [SERIES.oldest, 'max']],
]);

interface AlertRule {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** A rule, with series for its tests: bad ones that fire it, and good ones that do not. */
export interface TestedRule {
  readonly rule: AlertRule;
  readonly bad: readonly Samples[];
  readonly good: readonly Samples[];
  /** Labels that the alert takes from the bad series. */
  readonly found?: Readonly<Record<string, string>>;
  /** Seconds after which it must fire, with bad series from the start. */
  readonly after: number;
  /** Seconds between two samples of the series. Default: a minute. */
  readonly interval?: number;
}

export interface Samples {
  readonly series: string;
  /** The notation of Prometheus for series in tests: `0+60x90`. */
  readonly values: string;
}

const QUANTILES: Readonly<Record<string, number>> = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99, p999: 0.999 };

/** The rules of a condition; null when no time series measures its metric. */
export function rulesOf(condition: Condition): TestedRule[] | null {
  const { metric } = condition;
  // No series tells the calls into a system from those inside of it.
  if ('system' in condition.labels) return null;
  if (metric in QUANTILES || metric === 'mean') return [latency(condition)];
  if (metric === 'errors' || metric === 'availability') return failures(condition);
  const measured = GAUGES.get(metric);
  if (measured) return [gauge(condition, ...measured)];
  if (metric === 'throughput' || metric === 'goodput') return [throughput(condition)];
  return null;
}

/** The name of the series that the rules of a condition read. */
export function seriesOf({ metric }: Condition): string {
  if (metric in QUANTILES || metric === 'mean') return `${SERIES.durations}_count`;
  return GAUGES.get(metric)?.[0] ?? SERIES.requests;
}

/** A selector such as `{component="web",outcome="error"}`. Names from the design occur only inside strings. */
export function selector(labels: Readonly<Record<string, string>>): string {
  const entries = Object.entries(labels);
  return entries.length === 0 ? '' : `{${entries.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}}`;
}

function duration(seconds: number): string {
  const rounded = Math.max(0, Math.round(seconds));
  if (rounded > 0 && rounded % 3600 === 0) return `${rounded / 3600}h`;
  return rounded > 0 && rounded % 60 === 0 ? `${rounded / 60}m` : `${rounded}s`;
}

function ruleOf(
  condition: Condition,
  expr: string,
  { suffix = '', seconds = condition.seconds, severity = condition.severity } = {},
): AlertRule {
  return {
    alert: `${condition.name}${suffix}`,
    expr,
    for: duration(seconds),
    labels: { severity, ...condition.labels },
    annotations: {
      // Prometheus expands `{{` as a template, so it is split.
      summary: `${condition.alert === null ? 'expectation failed: ' : ''}${condition.text}`.replaceAll('{{', '{ {'),
      ...(condition.runbook === null ? {} : { runbook_url: condition.runbook.replaceAll('{{', '{ {') }),
    },
  };
}

/** A number in the notation of PromQL. */
function number(value: number): string {
  return String(Number(value.toPrecision(12)));
}

/** True if values above the limit raise the alert. */
function above({ comparison }: Condition): boolean {
  return comparison === '>' || comparison === '>=' || comparison === '!=';
}

function latency(condition: Condition): TestedRule {
  const { metric, limit, comparison, labels } = condition;
  const quantile = QUANTILES[metric];
  const window = duration(condition.window);
  const buckets = `${SERIES.durations}_bucket${selector(labels)}`;
  const expr =
    quantile === undefined
      ? `sum(rate(${SERIES.durations}_sum${selector(labels)}[${window}])) / sum(rate(${SERIES.durations}_count${selector(labels)}[${window}])) ${comparison} ${number(limit)}`
      : `histogram_quantile(${quantile}, sum by (le) (rate(${buckets}[${window}]))) ${comparison} ${number(limit)}`;
  /** Series in which all requests take about `seconds`. */
  const requestsTaking = (seconds: number): Samples[] => {
    const samples = samplesOf(condition);
    if (quantile === undefined)
      return [
        { series: `${SERIES.durations}_sum${selector(labels)}`, values: `0+${number(seconds * 600)}x${samples}` },
        { series: `${SERIES.durations}_count${selector(labels)}`, values: `0+600x${samples}` },
      ];
    const bounds = [limit / 4, limit / 2, limit, limit * 2, limit * 4];
    return [...bounds.map((bound) => [number(bound), seconds <= bound] as const), ['+Inf', true] as const].map(([le, inside]) => ({
      series: `${SERIES.durations}_bucket${selector({ ...labels, le })}`,
      values: `0+${inside ? 600 : 0}x${samples}`,
    }));
  };
  const [slow, fast] = [requestsTaking(limit * 3.9), requestsTaking(limit / 3.9)];
  return {
    rule: ruleOf(condition, expr),
    bad: above(condition) ? slow : fast,
    good: above(condition) ? fast : slow,
    ...timingOf(condition),
  };
}

/** A test has two samples in the window, and looks at the alert when the window is full. */
function timingOf({ seconds, window }: Condition): Required<Pick<TestedRule, 'after' | 'interval'>> {
  return { after: seconds + 300 + Math.max(300, window), interval: window > 0 ? Math.min(60, window / 2) : 60 };
}

/** The number of samples of a test, which last for 20 minutes more than it needs. */
function samplesOf(condition: Condition): number {
  const { after, interval } = timingOf(condition);
  return Math.ceil((after + 1200) / interval);
}

function share(labels: Readonly<Record<string, string>>, window: string): string {
  const failed = `sum(rate(${SERIES.requests}${selector({ ...labels, outcome: 'error' })}[${window}]))`;
  // Without failed requests, this series does not exist.
  return `(${failed} or vector(0)) / sum(rate(${SERIES.requests}${selector(labels)}[${window}]))`;
}

function failing(labels: Readonly<Record<string, string>>, part: number, samples: number): Samples[] {
  return [
    { series: `${SERIES.requests}${selector({ ...labels, outcome: 'error' })}`, values: `0+${number(6000 * part)}x${samples}` },
    { series: `${SERIES.requests}${selector({ ...labels, outcome: 'success' })}`, values: `0+${number(6000 * (1 - part))}x${samples}` },
  ];
}

/** The end of the name of each rule on a burn rate, and the length of its test. */
const BURN_RULES = { fast: { suffix: 'BurnsFast', minutes: 90 }, slowly: { suffix: 'BurnsSlowly', minutes: 400 } } as const;

/**
 * The rules for a failure ratio. For an objective of less than one failure in twenty, two rules watch the burn rate of the error budget, each over a
 * long window and a twelfth of it. The short one ends the alert soon after the fault.
 */
function failures(condition: Condition): TestedRule[] {
  const { metric, limit, labels } = condition;
  const allowed = metric === 'availability' ? 1 - limit : limit;
  const flipped = metric === 'availability' ? MIRROR[condition.comparison] : condition.comparison;
  const hasErrorBudget = condition.alert === null && flipped.startsWith('>') && allowed > 0 && allowed < 0.05;
  if (!hasErrorBudget) {
    const up = flipped.startsWith('>') || flipped === '!=';
    const samples = samplesOf(condition);
    const bad = Math.min(1, up ? allowed * 2 + 0.01 : allowed / 2);
    const good = up ? allowed / 2 : Math.min(1, allowed * 2 + 0.01);
    return [
      {
        rule: ruleOf(condition, `${share(labels, duration(condition.window))} ${flipped} ${number(allowed)}`),
        bad: failing(labels, bad, samples),
        good: failing(labels, good, samples),
        ...timingOf(condition),
      },
    ];
  }
  return BURN_RATES.map(({ pace, factor, window, severity }) => {
    const { suffix, minutes } = BURN_RULES[pace];
    const threshold = number(Math.min(1, factor * allowed));
    const expr = `${share(labels, duration(window))} > ${threshold} and ${share(labels, duration(window / 12))} > ${threshold}`;
    return {
      rule: ruleOf(condition, expr, { suffix, seconds: 120, severity }),
      bad: failing(labels, Math.min(1, allowed * factor * 1.2), minutes),
      good: failing(labels, allowed / 2, minutes),
      after: minutes * 60,
    };
  });
}

const MIRROR: Readonly<Record<Condition['comparison'], string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=', '==': '==', '!=': '!=' };

function gauge(condition: Condition, series: string, by: string): TestedRule {
  const { labels, comparison, limit } = condition;
  const samples = samplesOf(condition);
  const constantSeries = (value: number): Samples[] => [{ series: `${series}${selector(labels)}`, values: `${number(value)}x${samples}` }];
  const [high, low] = [constantSeries(limit * 1.5 + 0.01), constantSeries(limit / 2)];
  const selected = `${series}${selector(labels)}`;
  const value = condition.window > 0 ? `avg_over_time(${selected}[${duration(condition.window)}])` : selected;
  return {
    rule: ruleOf(condition, `${by}(${value}) ${comparison} ${number(limit)}`),
    bad: above(condition) ? high : low,
    good: above(condition) ? low : high,
    ...timingOf(condition),
  };
}

function throughput(condition: Condition): TestedRule {
  const { metric, labels, comparison, limit } = condition;
  // The throughput of an expectation has only the answered requests, and that of an alert has all.
  const picked = metric === 'goodput' || condition.alert === null ? { ...labels, outcome: 'success' } : labels;
  const samples = samplesOf(condition);
  const requestSeries = (perSecond: number): Samples[] => [
    {
      series: `${SERIES.requests}${selector({ ...labels, outcome: 'success' })}`,
      values: `0+${number(perSecond * timingOf(condition).interval)}x${samples}`,
    },
  ];
  const [high, low] = [requestSeries(limit * 1.5 + 1), requestSeries(limit / 2)];
  return {
    rule: ruleOf(
      condition,
      `sum(rate(${SERIES.requests}${selector(picked)}[${duration(condition.window)}])) ${comparison} ${number(limit)}`,
    ),
    bad: above(condition) ? high : low,
    good: above(condition) ? low : high,
    ...timingOf(condition),
  };
}
