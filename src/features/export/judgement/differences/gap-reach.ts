// The expectations that a gap of an export can turn.
import { callsIn } from '../../../../catalogue/contracts/call-graph.js';
import { componentsIn } from '../../../../catalogue/contracts/design-index.js';
import { viewAt } from '../../../../catalogue/contracts/view.js';
import type { Gap } from '../../../../catalogue/plan/gaps.js';
import { systemsOf, type Architecture, type Expectation, type Scenario } from '../../../../model/index.js';

/** The metrics that count the copies of a store. */
const OF_COPIES: ReadonlySet<string> = new Set(['rpo', 'durability', 'annual_loss', 'lost_writes', 'replication_lag', 'standby_cost']);
/** The metrics that count a failover without a scenario. */
const OF_FAILOVER: ReadonlySet<string> = new Set(['rto', 'availability', 'failover_time', 'recovery_time']);

/** The worst gap that an expectation depends on. Only the expectations of a stopped flow and of the whole design fail with it. */
export function gapBehind(
  design: Architecture,
  gaps: readonly Gap[],
  expectation: Expectation,
  scenario: Scenario | null,
): { readonly cause: string; readonly fails: boolean } | null {
  const own = gaps.filter((gap) => reaches(design, gap, expectation, scenario));
  const stopping = own.find(({ effect }) => effect === 'fail');
  const gap = stopping ?? own[0];
  return gap ? { cause: gap.cause, fails: gap === stopping && ['flow', 'architecture'].includes(expectation.subjectKind) } : null;
}

function reaches(design: Architecture, gap: Gap, expectation: Expectation, scenario: Scenario | null): boolean {
  const { metric, subject, subjectKind } = expectation;
  const { component, effect, flows, stores = [] } = gap;
  const isAbout = (ids: readonly string[]): boolean => ids.some((id) => covers(design, expectation, id));
  if (subject === component && stores.length > 0) return true;
  if (metric === 'cost') return false;
  if (OF_COPIES.has(metric)) return isAbout(stores);
  const hasFault = scenario?.events.some(({ fault }) => fault !== 'surge') ?? false;
  if (effect === 'restore' && !hasFault && metric !== 'rto') return false;
  if (effect === 'failover' && !hasFault && !OF_FAILOVER.has(metric)) return subject === component;
  if (subjectKind === 'flow') return flows.includes(subject ?? '');
  const calls = design.flows.filter(({ name }) => flows.includes(name)).flatMap((flow) => callsIn(flow));
  return isAbout([component, ...stores, ...calls.flatMap(({ from, to }) => [from, to])]);
}

/** True when the subject of an expectation is a component, contains it, or recovers it. */
function covers(design: Architecture, { subject }: Expectation, id: string): boolean {
  if (subject === null || subject === id || systemsOf(design, id).some((system) => system.id === subject)) return true;
  const region = viewAt(design, subject, 'disaster_recovery')?.primary ?? subject;
  return componentsIn(design, region).some((each) => each.id === id);
}
