// Sizes an option for a load.
import { designAtLoad, SizingDraft, valueOfSizeChange, type SizeChange } from '../../analysis/probe/index.js';
import { isDeepEqual } from '../../base/index.js';
import { SkippedCandidates } from '../../base/skipped-candidates.js';
import { hasFixedSizes } from '../../catalogue/contracts/bill.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { writtenAs, type Architecture, type Scenario } from '../../model/index.js';
import { sized } from '../edits/sized.js';
import type { CostCurve, SizeEdit } from './comparison.js';
import { priceGapsOf, type PriceGap } from './price-gaps.js';
import { lastingOverloads } from './solved-column.js';

export interface Sizing {
  readonly changes: readonly SizeChange[];
  /** US dollars a month. */
  readonly cost: number;
  readonly lacksPrices: boolean;
  readonly priceGaps: readonly PriceGap[];
  /** A mechanism that the formulas of the cost ignore. */
  readonly ignores: string | null;
  /** Null when the sizes carry the load. */
  readonly shortfall: Omit<NonNullable<CostCurve['end']>, 'load'> | null;
}

/**
 * `load` is a multiple of the written one, and the sizes are those for `headroom` times as much. Engines and structure stay. `tolerated` has
 * the texts of the expectations whose failure is no shortfall.
 */
export function sizingOf(written: Architecture, load: number, headroom: number, tolerated: readonly string[]): Sizing {
  // A limit on a cost or a throughput is for the written load, and no size helps it.
  const expectations = written.expectations.filter(({ metric }) => !/^(?:cost\w*|throughput|goodput)$/.test(metric));
  const design = { ...written, expectations, scenarios: written.scenarios.map((each) => withStatedRates(each, load)) };
  const kept = new Set<string>();
  const canChange = ({ component: id }: SizeChange): boolean => {
    const component = componentAt(written, id);
    if (component && hasFixedSizes(component)) kept.add(id);
    return !kept.has(id);
  };
  const chosen = sized(designAtLoad(design, load * headroom), canChange, new SkippedCandidates(), { shrinks: true });
  const draft = headroom === 1 ? chosen : new SizingDraft(designAtLoad(design, load), chosen.changes);
  const results = draft.solved();
  const [bottleneck = null] = lastingOverloads(draft.design, results);
  const expectation = results.expectations.find(({ passed, text }) => passed === false && !tolerated.includes(text))?.text ?? null;
  const fallsShort = bottleneck !== null || expectation !== null || results.error !== undefined;
  const writtenCost = [...kept].find((id) => bottleneck === null || bottleneck.component === id);
  return {
    changes: draft.changes.filter((change) => {
      const component = componentAt(written, change.component);
      return (
        !component ||
        !writtenAs(component, change.property) ||
        !isDeepEqual(valueOfSizeChange(component, change), component.properties[change.property])
      );
    }),
    cost: draft.cost(),
    lacksPrices: typeof results.whole.cost?.value !== 'number',
    priceGaps: priceGapsOf(draft.design, results),
    ignores: results.whole.cost?.ignores ?? null,
    shortfall: fallsShort ? { bottleneck, expectation, ...(writtenCost !== undefined && { writtenCost }) } : null,
  };
}

/** A surge to a stated rate keeps that rate at another load, and ends where the load is as high. */
function withStatedRates(scenario: Scenario, load: number): Scenario {
  const events = scenario.events.map((event) =>
    event.level === undefined || event.amount === null ? event : { ...event, amount: Math.max(1, event.amount / load) },
  );
  return load === 1 ? scenario : { ...scenario, events };
}

/** The design with other sizes, and the edits that give its text those sizes. */
export function withSizes(written: Architecture, { changes }: Sizing): { design: Architecture; edits: SizeEdit[] } {
  const draft = new SizingDraft(written, changes);
  const edits = draft.edits.flatMap(({ component: id, property: name, value }) => {
    const component = componentAt(written, id);
    if (!component) return [];
    return { component: id, property: name, from: writtenAs(component, name)?.text ?? null, to: value };
  });
  return { design: draft.design, edits };
}
