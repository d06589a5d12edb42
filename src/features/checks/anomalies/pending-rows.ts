import { pollsOf, type CallSite } from '../../../analysis/compile/index.js';
import { sumBy } from '../../../base/index.js';
import { itemsPerSecond } from '../../../catalogue/contracts/call-graph.js';
import { isOverloaded } from '../../../catalogue/contracts/metrics/resource.js';
import { designRule } from '../../../catalogue/contracts/rule.js';
import { formatQuantity } from '../../../model/index.js';

export const pendingRowsGrow = designRule(
  'data/pending-rows-grow',
  {
    concern: 'capacity',
    severity: 'warning',
    solved: true,
    title: 'A polled table gets more rows than its pollers take',
    doc: 'Each poll takes at most one row. With more inserts than polls, the pending rows grow without end, and each waits longer than the one before. Poll more often, add pollers, or put the read and its later calls into `repeat`.',
    sources: [{ text: 'The manual, “Polled tables”', url: 'reference/consistency.md#polled-tables' }],
  },
  (found, context) => {
    const { architecture } = context;
    const rateOf = ({ call }: CallSite): number =>
      itemsPerSecond(call.to, architecture, context.callRates().demanded, (row) => Number(row.call === call));
    for (const polls of Map.groupBy(pollsOf(architecture), ({ inserts }) => inserts[0]).values()) {
      const [first] = polls;
      if (!first) continue;
      const [inserted, taken] = [sumBy(first.inserts, rateOf), sumBy(polls, ({ take }) => rateOf(take))];
      if (taken === 0 || !isOverloaded(inserted / taken)) continue;
      found(
        first.take.call.source,
        `${first.take.store} gets pending rows at ${formatQuantity(inserted, 'rate')}, and its polls take at most ${formatQuantity(taken, 'rate')}, so its backlog never shrinks`,
      );
    }
  },
);
