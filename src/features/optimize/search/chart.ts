import type { ChartedDesign } from '../answer.js';
import { budgetOf } from './cheapest.js';
import { CENT, isSkipped, type Candidate, type Space } from './space.js';
import { sizeOf } from '../../edits/variables.js';

/** Number of designs in the chart that pass solver and checks, that are cheaper than the proposal and fail them, and that fail a simulation. */
const MOST = { passing: 10, failing: 5, rejected: 4 };
/** Solves for the dearer designs that the search has ruled out, as a share of its budget. The cheapest come first. */
const DEARER_SHARE = 0.1;

/** The designs for the chart: the written one, the proposal, and those on the frontier of cost and latency among the ones that the search has solved. */
export function chartedDesigns(
  space: Space,
  proposal: Candidate | null,
  rejected: ReadonlyMap<Candidate, string>,
): { readonly design: ChartedDesign; readonly candidate: Candidate }[] {
  const written = space.at(space.written);
  const dearer = space.dearer
    .toSorted((a, b) => Math.round(a.price) - Math.round(b.price))
    .slice(0, DEARER_SHARE * budgetOf(space.architecture))
    .map(({ choice }) => space.at(choice));
  const others = space.candidates.filter((each) => each !== written && each !== proposal && !rejected.has(each) && !isSkipped(each));
  const isFailing = (each: Candidate): boolean => space.violations(each, 'known').length > 0;
  const reference = proposal ?? written;
  const passing = others.filter((each) => (each.higher !== null || dearer.includes(each)) && !isFailing(each));
  const failing = others.filter((each) => isFailing(each) && (each.cost < reference.cost || isFailing(written)));
  const chosen = new Set([
    written,
    reference,
    ...spread(
      frontier(passing, written, (each) => space.passes(each)),
      MOST.passing,
    ),
    ...spread(frontier(failing, written, isFailing), MOST.failing),
    ...spread([...rejected.keys()].sort(byCost), MOST.rejected),
  ]);
  return [...chosen].sort(byCost).map((candidate) => {
    const failure = space.violations(candidate, 'all')[0]?.text ?? rejected.get(candidate) ?? null;
    const sizes = space.variables.flatMap((variable, index) =>
      candidate.choice[index] === variable.written
        ? []
        : [{ variable: variable.id, value: sizeOf(variable, candidate.choice[index]).text }],
    );
    const role = candidate === written ? 'written' : candidate === proposal ? 'proposal' : failure === null ? 'passes' : 'fails';
    const { cost, flows, higher } = candidate;
    return { candidate, design: { role, cost, flows, flowsWithHeadroom: higher ?? flows, sizes, failure } };
  });
}

function byCost(a: Candidate, b: Candidate): number {
  return a.cost - b.cost;
}

/** The designs that are faster than all cheaper ones. Flows count equally, each relative to its p99 as written. Only they are asked whether they qualify. */
function frontier(candidates: readonly Candidate[], written: Candidate, qualifies: (candidate: Candidate) => boolean): Candidate[] {
  const slowness = ({ flows }: Candidate): number =>
    flows.reduce((sum, { p99 }, flow) => sum + (p99 === null ? 1e6 : p99 / (written.flows[flow]?.p99 ?? 1)), 0);
  let [fastest, cost] = [Infinity, -Infinity];
  return candidates.toSorted(byCost).filter((each) => {
    if (!(slowness(each) < fastest) || each.cost < cost + CENT || !qualifies(each)) return false;
    [fastest, cost] = [slowness(each), each.cost];
    return true;
  });
}

/** At most `count` designs, with about equal distances in cost. */
function spread(sorted: readonly Candidate[], count: number): readonly Candidate[] {
  if (sorted.length <= count) return sorted;
  const [low, high] = [sorted[0]?.cost ?? 0, sorted.at(-1)?.cost ?? 0];
  return Array.from({ length: count }, (_, index) => low + ((high - low) * index) / (count - 1)).flatMap(
    (cost) => sorted.find((each) => each.cost >= cost - CENT) ?? [],
  );
}
