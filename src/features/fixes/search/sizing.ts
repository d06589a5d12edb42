// One edit that sizes all components for the worst moment of a run. It needs no simulation.
import {
  isOverloaded,
  saturationOf,
  worstLoadsOf,
  type MomentLoad,
  needsInRuns,
  changedDesignIn,
} from '../../../analysis/measure/index.js';
import { listed, memoiseByObject, wholePercent } from '../../../base/index.js';
import { callsInSteps } from '../../../catalogue/contracts/call-graph.js';
import { isMessageTime } from '../../../catalogue/contracts/metrics/message-times.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import { failedCallsIn } from './failed-calls.js';
import type { Architecture, Change, Scenario } from '../../../model/index.js';
import { withDoubt } from '../../checks/capacity-doubts.js';
import { contextOf } from '../../checks/context.js';
import type { DesignText } from '../../edits/design-text.js';
import { withCatchUpLoad } from './backlog.js';
import {
  involvementTest,
  involvementTestOfAll,
  isCostExpectation,
  type CandidateEdit,
  type FailingExpectation,
} from './failing-expectation.js';
import { allowedOutage, redundancyChanges } from './redundancy.js';
import {
  conditionOfHigherLimit,
  missesExpectation,
  worstMomentSteps,
  rateLimitStep,
  asAutoscalingChanges,
} from '../../../analysis/probe/index.js';
import { TARGET_UTILISATION } from '../../../catalogue/contracts/target-utilisation.js';
import { editsOfSized, sizedDesigns } from '../../edits/restructured.js';
import { changeKeyOf } from '../candidates/candidate-edit.js';
import { joinedEdit } from '../candidates/fix-context.js';
import { SkippedCandidates } from '../../../base/skipped-candidates.js';
import { fixTitleWithPlace } from '../../../catalogue/contracts/fix-title.js';

export interface SizingEdit {
  readonly option: CandidateEdit;
  /** The design with the edit. Null when the edit is outside of the design's own file. */
  readonly architecture: Architecture | null;
}

/** Edits that build on each other: zones, standbys, machines, and the pools on them. */
const MOST_ROUNDS = 6;
/** Saturation from which a resource can fail a scenario without an overload. */
const HIGH = 0.85;

export function worstMomentLoadsIn(context: RuleContext, scenario: Scenario | null): MomentLoad[] {
  const inRuns = scenario
    ? []
    : needsInRuns(context.architecture).map(({ load }) => ({ ...load, moment: 0, fullSize: load.size, lostZones: 0 }));
  return [...inRuns, ...worstLoadsOf(changedDesignIn(scenario, context) ?? context, scenario, scenario ? 'sudden' : 'lasting')];
}

/** Null when no component behind the expectation lacks capacity or redundancy. `target` is a utilisation. */
export async function sizingEditFor(
  design: DesignText,
  problem: FailingExpectation,
  target: number,
  skipped: SkippedCandidates,
): Promise<SizingEdit | null> {
  const name = `sizes for a utilisation of ${wholePercent(target)}`;
  return (await skipped.attemptAsync(name, () => sizingAt(design, problem, target, skipped))) ?? null;
}

/** The zones, standbys and health checks with which the components outlast the lost machines of the scenario. It buys no capacity. */
export async function redundancyEditFor(
  design: DesignText,
  problem: FailingExpectation,
  skipped: SkippedCandidates,
): Promise<SizingEdit | null> {
  return (await skipped.attemptAsync('the standbys', () => sizingAt(design, problem, null, skipped))) ?? null;
}

async function sizingAt(
  design: DesignText,
  problem: FailingExpectation,
  target: number | null,
  skipped: SkippedCandidates,
): Promise<SizingEdit | null> {
  const { scenario, solved, expectation } = problem;
  if (isCostExpectation(expectation)) return null;
  const whole = !scenario && problem.isOverloaded && target === TARGET_UTILISATION ? await sizingForLoad(design, problem, skipped) : null;
  if (whole) return whole;
  const isInvolved = involvementTestOfAll(problem);
  const awaited = new Set(problem.architecture.flows.flatMap(({ steps }) => [...callsInSteps(steps, 'awaited')].map(({ to }) => to)));
  const isShort = (load: MomentLoad): boolean =>
    isInvolved(load.component)
      ? saturationOf(load) > (scenario ? HIGH : (target ?? HIGH))
      : isOverloaded(load) && (awaited.has(load.component) || delaysMessages(load, problem));
  let { architecture } = problem;
  let changes: Change[] = [];
  const done = new Set<string>();
  for (let round = 0; round < MOST_ROUNDS; round++) {
    const context = contextOf(architecture, solved);
    let next = redundancyChanges(scenario?.events ?? [], context, isInvolved, allowedOutage(problem));
    if (next.length === 0 && target !== null) {
      const short = withCatchUpLoad(worstMomentLoadsIn(context, scenario), problem).filter((load) => isShort(load) && !done.has(load.name));
      if (round === 0 && !short.some(({ component }) => isInvolved(component))) return null;
      // More machines also enlarge the pools on them, so a component gets one edit in a round.
      next = [...Map.groupBy(short, ({ component }) => component).values()].flatMap((own) => {
        for (const load of own) {
          done.add(load.name);
          const found = capacityChanges(load, context, problem, target);
          if (found.length > 0) return found;
        }
        return [];
      });
    }
    if (next.length === 0) break;
    const all = merged([...changes, ...next.flatMap((change) => asAutoscalingChanges(change, context, scenario))]);
    if (!design.canEdit(all)) return { option: optionOf(all), architecture: null };
    const edited = (await design.load(all)).architecture;
    if (!edited) break;
    [architecture, changes] = [edited, all];
  }
  return changes.length === 0 ? null : { option: optionOf(changes), architecture };
}

/** True when the backlog of an overload can break a limit of the scenario on the time of messages. A bottleneck before it may still hide that. */
function delaysMessages(load: MomentLoad, { architecture, scenario }: FailingExpectation): boolean {
  if (!scenario) return false;
  const wait = (saturationOf(load) - 1) * Math.max(0, ...scenario.events.map(({ duration }) => duration ?? Infinity));
  return scenario.expectations.some(
    (expectation) =>
      isMessageTime(expectation.metric) && wait > expectation.limit && involvementTest({ architecture, expectation })(load.component),
  );
}

const draftOf = memoiseByObject((design: DesignText) => {
  const skipped = new SkippedCandidates();
  const canEdit = (changes: readonly Change[]): boolean => design.canEdit(changes) && !design.losesExpression(changes);
  // A standby removes no overload, and the loss of a machine has a fix of its own.
  const [best] = sizedDesigns(design.architecture, canEdit, skipped, { addsStandbys: false });
  return { best, failures: skipped.all };
});

/** The edit of "Size for this load". Null when the expectation needs more, such as a higher rate limit or an edit of another file. */
async function sizingForLoad(
  design: DesignText,
  { architecture: written, expectation }: FailingExpectation,
  skipped: SkippedCandidates,
): Promise<SizingEdit | null> {
  const { best, failures } = draftOf(design);
  const { draft, structure } = best;
  const edits = editsOfSized(best);
  skipped.include(failures);
  if (edits.length === 0 || missesExpectation(draft, written.expectations.indexOf(expectation))) return null;
  const { architecture } = await design.load(edits);
  if (!architecture) return null;
  const sizes = draft.edits.length > 0 ? [optionOf(draft.edits)] : [];
  return { option: { ...joinedEdit([...structure, ...sizes]), approach: 'tune', sizesForLoad: true }, architecture };
}

function capacityChanges(
  load: MomentLoad,
  context: RuleContext,
  { cause, scenario }: FailingExpectation,
  target: number,
): readonly Change[] {
  const component = context.component(load.component);
  if (!component) return [];
  if (load.part.primitive === 'limiter') {
    // A rate limit is there to reject requests, so it stays unless it is the cause.
    const failed = failedCallsIn(cause);
    const isCause = failed?.failure.by === 'rate_limit' && failed.component === component.id;
    return isCause ? rateLimitStep(load, component, target) : [];
  }
  const [, first] = withDoubt({ component }, '', worstMomentSteps(load, context, { target, hasReserve: scenario === null }), context);
  return first?.changes.flatMap((change) => asAutoscalingChanges(change, context, scenario, load.part.primitive === 'station')) ?? [];
}

/** One change for each property: the largest count, or else the last value. */
function merged(changes: readonly Change[]): Change[] {
  const countOf = (change: Change): number => (change.change === 'set' ? Number(change.value) : NaN);
  return [...Map.groupBy(changes, changeKeyOf).values()].map((same) =>
    same.reduce((kept, each) => (countOf(kept) > countOf(each) ? kept : each)),
  );
}

function optionOf(changes: readonly Change[]): CandidateEdit {
  const values = changes.filter((each) => each.change === 'set');
  const settings = [...Map.groupBy(values, ({ component }) => component)].map(([id, own]) =>
    fixTitleWithPlace(own.map((each) => `\`${each.property}: ${each.value.replaceAll(/\s+/g, ' ')}\``).join(', '), id),
  );
  const spread = changes.flatMap((each) => (each.change === 'remove' ? each.component : []));
  const title = [
    ...(spread.length > 0 ? [`Spread ${listed(spread)} over all zones`] : []),
    ...(settings.length > 0 ? [`${spread.length > 0 ? 'set' : 'Set'} ${listed(settings)}`] : []),
  ].join(', and ');
  const conditions = values.flatMap((each) => conditionOfHigherLimit(each.component, each.property) ?? []);
  const steps = [...spread.map((id) => `Spread ${id} over all zones`), ...settings.map((each) => `Set ${each}`)];
  return { title, steps, changes, condition: conditions.length > 0 ? listed(conditions) : undefined };
}
