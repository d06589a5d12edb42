// Sizes an option for a load. The sizer only raises sizes, so it also starts from the smallest machines that the kinds allow.
import { atLoad } from '../../analysis/capacity/at-load.js';
import { Draft, valueOf, type SizeChange } from '../../analysis/sizer/draft.js';
import { isDeepEqual } from '../../base/index.js';
import { SkippedCandidates } from '../../base/skipped-candidates.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { inOwnSpelling, writtenAs, type Architecture } from '../../model/index.js';
import { changesOf } from '../edits/design-text.js';
import { sized } from '../edits/sized.js';
import { variablesOf } from '../edits/variables.js';
import type { CostCurve, SizeEdit } from './comparison.js';
import { lastingOverloads } from './solved-column.js';

export interface Sizing {
  readonly changes: readonly SizeChange[];
  /** US dollars a month. */
  readonly cost: number;
  readonly lacksPrices: boolean;
  /** Null when the sizes carry the load. */
  readonly shortfall: Omit<NonNullable<CostCurve['end']>, 'load'> | null;
}

/** `load` is a multiple of the written one, and the sizes are those for `headroom` times as much. Engines and structure stay. */
export function sizingOf(written: Architecture, load: number, headroom: number): Sizing {
  // A limit on a cost or a throughput is for the written load, and no size helps it.
  const expectations = written.expectations.filter(({ metric }) => !/^(?:cost\w*|throughput|goodput)$/.test(metric));
  const design = { ...written, expectations };
  const start = new Draft(atLoad(design, load * headroom));
  const raised = grown(start);
  const smallest = smallestSizes(start);
  const refitted = smallest.length > 0 ? grown(start.with(smallest)) : raised;
  const chosen = refitted.cost() < raised.cost() && isNoWorse(refitted, raised) ? refitted : raised;
  const draft = headroom === 1 ? chosen : new Draft(atLoad(design, load), chosen.changes);
  const results = draft.solved();
  const [bottleneck = null] = lastingOverloads(draft.design, results);
  const expectation = results.expectations.find(({ passed }) => passed === false)?.text ?? null;
  return {
    changes: draft.changes.filter((change) => {
      const component = componentAt(written, change.component);
      return (
        !component ||
        !writtenAs(component, change.property) ||
        !isDeepEqual(valueOf(component, change), component.properties[change.property])
      );
    }),
    cost: draft.cost(),
    lacksPrices: typeof results.whole.cost?.value !== 'number',
    shortfall: bottleneck || expectation !== null || results.error !== undefined ? { bottleneck, expectation } : null,
  };
}

/** The design with other sizes, and the edits that give its text those sizes. */
export function withSizes(written: Architecture, { changes }: Sizing): { design: Architecture; edits: SizeEdit[] } {
  const draft = new Draft(written, changes);
  const edits = draft.edits.flatMap(({ component: id, property: name, value }) => {
    const component = componentAt(written, id);
    if (!component) return [];
    const before = writtenAs(component, name);
    const [property, to] = inOwnSpelling(component, name, value);
    return { component: id, property, from: before ? (before.aliasText ?? inOwnSpelling(component, name, before.text)[1]) : null, to };
  });
  return { design: draft.design, edits };
}

function grown(start: Draft): Draft {
  return start.with(sized(start.design, () => true, new SkippedCandidates()).changes);
}

/** Pools and machine types may shrink. The copies and the shards of data stay. */
function smallestSizes({ design, solved }: Draft): SizeChange[] {
  const assignments = variablesOf(design, solved())
    .filter(({ name, isPool, written }) => written > 0 && (isPool ?? name === 'instance'))
    .flatMap(({ components, sizes: [least] }) =>
      components
        .flatMap((id) => componentAt(design, id) ?? [])
        .flatMap((component) => least?.settings.map((setting) => ({ ...setting, component })) ?? []),
    );
  return changesOf(assignments).filter((each) => each.change === 'set');
}

function isNoWorse(draft: Draft, other: Draft): boolean {
  const overloads = ({ design, solved }: Draft): number => lastingOverloads(design, solved()).length;
  const before = other.solved().expectations;
  return (
    overloads(draft) <= overloads(other) &&
    (draft.solved().whole.cost?.value !== null || other.solved().whole.cost?.value === null) &&
    draft.solved().expectations.every(({ passed }, index) => passed === true || passed === before[index]?.passed)
  );
}
