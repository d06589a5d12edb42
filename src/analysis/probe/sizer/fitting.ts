// Enlarges a draft (a design with some changed sizes) until each resource meets its goal: a target utilisation, usually with a reserve for
// the loss of a zone. This is the inner loop of the sizer. A shortage is a resource that misses its goal, and its growth is the factor by
// which its capacity must grow.
//
// In each round, every component with a shortage takes one step: an edit from `steps.ts`, such as more replicas. A step without effect is
// taken back. A round uses the offered load, which needs no solver. When that asks for no step, it uses the solved load, which includes
// waits and retries.
import { memoiseByObject } from '../../../base/index.js';
import { isOverloaded, saturationOf } from '../../../catalogue/contracts/metrics/resource.js';
import { SURGE_GOAL, USUAL_GOAL, type UtilisationGoal } from '../../../catalogue/contracts/reserve.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { isOpenToFixes, countName, isInherited, property, type Fix } from '../../../model/index.js';
import { resourceNeedsOf } from '../../measure/capacity/needs.js';
import { worstLoadsOf } from '../../measure/capacity/worst-moment.js';
import { draftContextAtPeak, loadTypeOf, surgeLoads, withPeakRates, type RuleContextOf } from './demand.js';
import { valueOfSizeChange, type SizingDraft, type SizeChange } from './draft.js';
import { neededGrowthOf, saturationWithoutZone, fixSetsProperty, capacityStepsFor, type ResourceLoad } from './steps.js';
import { storageSteps } from './storage-steps.js';
import { softwareProfileOf } from '../../../catalogue/contracts/deployment/software-profiles.js';
import type { SkippedCandidates } from '../../../base/skipped-candidates.js';
import { needsInRuns } from '../../measure/schedules/run-needs.js';
import { relativeToTest } from './tested-loads.js';

/** The parts that the sizer needs from the rules and from the text. */
export interface SizerHost {
  readonly contextOf: RuleContextOf;
  /** The alternative edits for each exceeded limit that is specific to a component type, such as the capacity units of a table. */
  readonly limitSteps: (context: RuleContext) => readonly (readonly Fix[])[];
  readonly canChange: (change: SizeChange) => boolean;
  /** False leaves a single machine alone while it carries its load. */
  readonly addsStandbys: boolean;
  /** Receives the alternatives whose evaluation has thrown an exception. */
  readonly skipped: SkippedCandidates;
}

export interface CapacityShortage {
  readonly load: ResourceLoad;
  readonly goal: UtilisationGoal;
  readonly growth: number;
}

/** Lower targets than the usual one, by the name of a resource. */
export type UtilisationTargets = ReadonlyMap<string, number>;

interface FitOptions {
  readonly targets?: UtilisationTargets;
  /** The components that keep their machine type. */
  readonly typed?: readonly string[];
  /** True when the offered load is enough. It needs no solution, and lacks waits, retries and telemetry. */
  readonly isRough?: boolean;
}

/** Saturation up to which a component keeps its sizes. The rules report a higher one. */
const HIGH_SATURATION = 0.85;
/** Growth below which a resource has reached its goal. */
const GOAL_REACHED_GROWTH = 1.01;
const MAX_ROUNDS = 24;

/** A step that a round has taken, with the growth that was needed and the draft before it. */
interface TakenStep {
  readonly growth: number;
  readonly before: SizingDraft;
  readonly round: number;
}

/** True when the previous round has taken the step, and the needed growth has not fallen. */
function hadNoEffect(last: TakenStep, round: number, growth: number): boolean {
  return last.round === round - 1 && growth >= last.growth * (1 - 1e-3);
}

export class CapacityFitter {
  constructor(
    readonly host: SizerHost,
    /** The draft whose solved hit ratios are used to compute the offered load of other drafts. */
    private readonly base: SizingDraft,
  ) {}

  /** Repeats rounds of steps until a round changes nothing. */
  fit(start: SizingDraft, { targets = new Map(), typed = [], isRough = false }: FitOptions = {}): SizingDraft {
    const tried = new Map<string, TakenStep>();
    const useless = new Set<string>();
    let draft = start;
    const afterRound = (round: number, isSolved: boolean): SizingDraft => {
      const context = isSolved ? draftContextAtPeak(draft, this.host.contextOf) : this.unsolved(draft);
      let next = draft;
      // More machines also enlarge the pools on them, so a component takes one step in a round.
      for (const [id, own] of Map.groupBy(this.shortages(draft, context, targets), ({ load }) => load.component)) {
        const [step] = own.flatMap(({ load, goal, growth }) =>
          capacityStepsFor(load, context, goal).flatMap((fix) => {
            const changes = typed.includes(id) && fixSetsProperty(fix, 'instance') ? [] : this.allowed([fix], next);
            const key = `${load.name} ${changes.map((each) => each.property).join()}`;
            return changes.length === 0 || useless.has(key) ? [] : { changes, key, growth, load: `${key} ${goal.hasReserve} ${isSolved}` };
          }),
        );
        if (!step) continue;
        const last = tried.get(step.load);
        // A step without effect is taken back. For example, a hot key stays on one shard, however many there are.
        if (last && hadNoEffect(last, round, step.growth)) {
          useless.add(step.key);
          next = next.taking([id], last.before);
        } else next = next.with(step.changes);
        tried.set(step.load, { growth: step.growth, before: draft, round });
      }
      if (next !== draft) return next;
      const limits = isSolved ? this.host.limitSteps(context) : draft.design.components.map((each) => storageSteps(each, context));
      return limits.reduce((sized, fixes) => sized.with(this.allowed(fixes, sized)), draft);
    };
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const rough = afterRound(round, false);
      const next = rough === draft && !isRough ? afterRound(round, true) : rough;
      if (next === draft) break;
      draft = next;
    }
    return draft;
  }

  /** The offered load of a draft. It includes the requests that an overload holds back on their way. */
  readonly unsolved = memoiseByObject(({ design }: SizingDraft): RuleContext => {
    const context = { ...this.host.contextOf(design, this.base.solved()), results: null };
    return loadTypeOf(context) === 'patient' ? withPeakRates(context) : context;
  });

  /** The resources that miss their goals: machines before the pools on them, and then the fullest first. */
  shortages(draft: SizingDraft, context: RuleContext, targets: UtilisationTargets = new Map()): CapacityShortage[] {
    // An `open` load has a fixed rate. `patient` users wait for responses, but think so long that their rate is nearly fixed. `closed`
    // users fill any capacity, so only their sockets and explicit targets count.
    const type = loadTypeOf(context);
    const isShort = (load: ResourceLoad): boolean =>
      draft.changes.some(({ component }) => component === load.component) ||
      saturationOf(load) > HIGH_SATURATION ||
      isOverloaded(saturationWithoutZone(load, context) ?? 0);
    // The load during the runs of a schedule counts where its backlog would delay other flows (`isShared`), or where it has a target.
    const inRuns = needsInRuns(draft.design).flatMap(({ load, isShared }) => (isShared || targets.has(load.name) ? load : []));
    const usual = [...(context.results || type !== 'open' ? resourceNeedsOf(context) : worstLoadsOf(context, null, 'lasting')), ...inRuns]
      .map((load) => relativeToTest(load, context))
      .filter((load) => targets.has(load.name) || ((type !== 'closed' || load.type === 'sockets') && isShort(load)))
      .map((load) => ({ load, goal: { ...USUAL_GOAL, target: Math.min(USUAL_GOAL.target, targets.get(load.name) ?? 1) } }));
    const surges = surgeLoads(context).map((load) => relativeToTest(load, context));
    // A station is the queue of the machines, a split their long-lived connections, and a group their queue consumers.
    const rank = ({ load: { part } }: CapacityShortage): number => ['station', 'split', 'group', 'pool'].indexOf(part.primitive);
    return [...usual, ...surges.map((load) => ({ load, goal: SURGE_GOAL }))]
      .map((each) => ({ ...each, growth: neededGrowthOf(each.load, context, each.goal) }))
      .filter(({ load, growth }) => load.type !== 'rate limit' && growth > GOAL_REACHED_GROWTH)
      .sort((a, b) => rank(a) - rank(b) || b.growth - a.growth);
  }

  /** The changes of the first fix that the text allows and that only raises sizes. */
  allowed(fixes: readonly Fix[], { design }: SizingDraft): SizeChange[] {
    const isAllowed = (change: SizeChange): boolean => {
      const component = componentAt(design, change.component);
      // A standby that a recovery plan derives inherits its sizes from the original component.
      if (!component || isInherited(component, change.property) || !this.host.canChange(change)) return false;
      if (!isOpenToFixes(component, change.property)) return false;
      if (change.property === countName(component) && softwareProfileOf(component).hasNoReplicas) return false;
      const before = property(component, change.property);
      return typeof before !== 'number' || Number(valueOfSizeChange(component, change)) > before;
    };
    const fix = fixes.find(({ changes }) => changes.every((each) => each.change === 'set' && isAllowed(each)));
    return fix?.changes.filter((each) => each.change === 'set') ?? [];
  }
}
