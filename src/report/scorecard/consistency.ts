import { isStateful } from '../../modelling/declarations.js';
import type { MetricValue, Results } from '../../modelling/metrics/results.js';
import type { PartitionOutcome } from '../../analysis/partition/index.js';
import { isKind, type Architecture } from '../../model/index.js';
import { metricText } from '../metric-text.js';
import { verdictOf, type Verdict } from '../verdict.js';
import { heldBack, measured, scored, type HeldBack, type ScoreLine, type StoreLine } from './card.js';

/** Share of stale reads from which a store needs a review (our estimate). */
const NOTABLY_STALE = 0.01;

/** Stale reads of every store in a run without faults, and its largest loss of writes over all single faults. */
export function storesOf(architecture: Architecture, run: Results, trials: readonly Results[]): readonly StoreLine[] {
  return architecture.components
    .filter(
      (component) =>
        isStateful(architecture, component) ||
        isKind(component, 'message_queue') ||
        run.components[component.id]?.metrics.stale_reads?.value != null,
    )
    .map(({ id, kind }) => ({
      component: id,
      kind,
      staleReads: run.components[id]?.metrics.stale_reads ?? null,
      lostWrites: worstLoss(id, trials),
    }));
}

function worstLoss(component: string, trials: readonly Results[]): MetricValue | null {
  const figures = trials.flatMap(({ components }) => {
    const metrics = components[component]?.metrics;
    return metrics?.lost_writes ?? metrics?.lost_messages ?? [];
  });
  const known = figures.filter(({ value }) => value !== null);
  const worst = known.sort((a, b) => (b.value ?? 0) - (a.value ?? 0))[0] ?? figures[0];
  return worst ?? null;
}

export function consistency(architecture: Architecture, stores: readonly StoreLine[], partitions: readonly PartitionOutcome[]): ScoreLine {
  const tried = partitions.filter(({ cap }) => cap !== null);
  const consistent = tried.filter(({ cap }) => cap === 'CP').length;
  const stale = stores.flatMap(({ staleReads }) => staleReads?.value ?? []);
  const lost = stores.flatMap(({ lostWrites }) => lostWrites?.value ?? []);
  const nowhere = 'no store has such requests';
  return {
    aspect: 'consistency',
    verdict: rate(stores, tried),
    figures: [
      scored('stale reads of the worst store', measured(largest(stale), 'ratio', stale.length > 0 ? 'counted without faults' : nowhere)),
      scored(
        'acknowledged writes lost at worst',
        measured(largest(lost), '1', lost.length > 0 ? 'counted with one thing failing at a time' : nowhere),
      ),
      scored(
        'stores that are consistent in a partition (CP)',
        measured(
          tried.length > 0 ? consistent / tried.length : null,
          'ratio',
          tried.length > 0
            ? `${consistent} of ${tried.length}, each partitioned in a run of its own`
            : 'no store has replicas to partition',
        ),
      ),
    ],
    heldBackBy: [
      ...stores.flatMap((store) => complaint(architecture, store)),
      ...tried.flatMap(({ component, cap, pacelc, text }) =>
        cap === 'CP' ? [] : heldBack(architecture, component, `in a partition it ${text} (${cap ?? ''}, ${pacelc ?? ''})`),
      ),
    ],
  };
}

function rate(stores: readonly StoreLine[], partitions: readonly PartitionOutcome[]): Verdict {
  const worst = (metric: 'lostWrites' | 'staleReads'): { readonly name: string; readonly value: number } | undefined =>
    stores
      .flatMap((store) => (store[metric]?.value == null ? [] : [{ name: `\`${store.component}\``, value: store[metric].value }]))
      .sort((a, b) => b.value - a.value)[0];
  const [lost, stale] = [worst('lostWrites'), worst('staleReads')];
  if (!lost && !stale) return verdictOf('unrated', 'no stores', 'No store was measured.');
  if (lost && lost.value > 0) {
    const [count, noun] = [metricText(lost.value, '1'), lost.value === 1 ? 'write' : 'writes'];
    return verdictOf('warning', `${count} lost ${noun}`, `${lost.name} loses ${count} acknowledged ${noun} in its worst single fault.`);
  }
  if (stale && stale.value > 0) {
    const share = metricText(stale.value, 'ratio', 'fair');
    const sentence = `${share} of the reads of ${stale.name} are stale, and no single fault lost a write.`;
    return verdictOf(stale.value < NOTABLY_STALE ? 'good' : 'warning', `${share} stale reads`, sentence);
  }
  const diverging = partitions.find(({ cap }) => cap !== 'CP');
  const exception = diverging ? `; only a network partition makes \`${diverging.component}\` inconsistent` : '';
  return verdictOf('good', 'no lost writes', `No read was stale and no single fault lost a write${exception}.`);
}

function largest(values: readonly number[]): number | null {
  return values.length > 0 ? Math.max(...values) : null;
}

function complaint(architecture: Architecture, { component, staleReads, lostWrites }: StoreLine): HeldBack[] {
  const what = [
    ...((staleReads?.value ?? 0) > 0 ? [`${metricText(staleReads?.value ?? 0, 'ratio')} of its reads are stale`] : []),
    ...((lostWrites?.value ?? 0) > 0 ? [`it loses ${metricText(lostWrites?.value ?? 0, '1')} acknowledged writes in a fault`] : []),
  ];
  return what.length > 0 ? heldBack(architecture, component, what.join(', ')) : [];
}
