import { wholePercent } from '../../base/index.js';
import { fullnessOf, fullnessText, resourceWord } from '../../catalogue/contracts/metrics/fullness.js';
import type { Metrics, Results } from '../../catalogue/contracts/metrics/results.js';
import { formatQuantity } from '../../model/index.js';
import { rangeOrValue } from './metric-text.js';

/** A short text beside a line of the editor, with a Markdown tooltip. */
export interface Hint {
  readonly label: string;
  readonly tooltip: string;
  /** True when a full run can tell what is not known or not confirmed. */
  readonly needsSimulation?: boolean;
}

/** A lower saturation is not worth a hint. */
const IDLE = 0.01;

/** The hint beside a component's name: `cpu 61% · p99 24ms`. Null without results. */
export function hintOf(results: Results | null, id: string): string | null {
  const system = results?.systems?.[id]?.metrics;
  if (system)
    return (
      [system.availability?.ifUp ? null : metricPart(system, 'availability', 'available '), metricPart(system, 'cost', '')]
        .filter((text) => text !== null)
        .join(' · ') || null
    );
  const metrics = metricsOf(results, id);
  // A component that no flow calls has no metrics worth a hint.
  if (!metrics || (metrics.utilisation?.value === 0 && !metrics.throughput?.value && !metrics.errors?.value)) return null;
  const saturation = fullnessOf(metrics);
  const isIdle = !saturation || (metrics.saturation?.likely ? (metrics.saturation.likely[1] ?? Infinity) : saturation.ratio) < IDLE;
  const isRange = Boolean(!isIdle && metrics.saturation?.likely) || Boolean(metrics.p99?.value && metrics.p99.likely);
  const parts = [
    isIdle ? null : (likelyFullness(metrics) ?? fullnessText(saturation)),
    lagText(metrics),
    metrics.hit_ratio?.value == null
      ? null
      : `hits ${percentText(metrics.hit_ratio.value)}${metrics.hit_ratio.restsOn === 'defaults' ? ' (default)' : ''}`,
    // DNS answers from resolver caches have a latency of 0, which is not worth showing.
    metrics.p99?.value === 0 ? null : metricPart(metrics, 'p99', 'p99 '),
    // An error ratio of 0 is not shown.
    (metrics.errors?.value ?? 0) > 0.0005 ? metricPart(metrics, 'errors', 'errors ') : null,
    isRange ? 'estimated from defaults' : null,
    results?.components[id]?.beyondMeasured ? 'far beyond the measured load' : null,
  ].filter((text) => text !== null);
  return parts.length > 0 ? parts.join(' · ') : null;
}

function likelyFullness({ saturation }: Metrics): string | null {
  if (!saturation?.likely) return null;
  return `${resourceWord(saturation.resource ?? '')} ${rangeOrValue(saturation)}`.trimStart();
}

function lagText({ lag }: Metrics): string | null {
  if (lag?.unbounded) return 'lag grows';
  const messages = Math.round(lag?.value ?? 0);
  return messages === 0 ? null : `lag ${formatQuantity(messages, 'number')} ${messages === 1 ? 'message' : 'messages'}`;
}

/** A percentage without decimals, as in the diagram. Values above 99% have more digits, to tell 99.9% from 99.99%. */
function percentText(value: number): string {
  return value > 0.99 && value < 1 ? formatQuantity(value, 'percent', 2) : wholePercent(value);
}

function metricPart(metrics: Metrics, name: string, before: string): string | null {
  const figure = metrics[name];
  return figure?.value == null ? null : `${before}${rangeOrValue({ ...figure, ci: null })}`;
}

function metricsOf(results: Results | null, id: string): Metrics | null {
  return results?.components[id]?.metrics ?? null;
}
