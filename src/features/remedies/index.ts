// The remedies of weaknesses. Each is applied to the text, and run against its scenario and the expectations of the design.
import { RECOVERY_TIME } from '../../analysis/metrics/recoveries.js';
import { solveOnDemand } from '../../analysis/solve.js';
import { problemOf as problemIn } from '../../analysis/trials/outcome.js';
import { withScenario } from '../../analysis/trials/trial.js';
import { regressionsInSteps } from '../../analysis/verdict/regressions.js';
import { answeredLater } from '../../base/answered.js';
import { lazy, shortList, isDeepEqual } from '../../base/index.js';
import type { ExpectationResult, Results } from '../../catalogue/contracts/metrics/results.js';
import { componentAt, viewOf } from '../../catalogue/contracts/view.js';
import { contextOf } from '../checks/context.js';
import type { DesignText } from '../edits/design-text.js';
import { priceOfChanges } from '../edits/price.js';
import type { Option } from '../suggest/lever.js';
import { sizingFor } from '../suggest/sizing.js';
import { reaches, servedFlows } from '../weaknesses/exposure.js';
import { idOf, isSameHarm, type Harm } from '../weaknesses/harm.js';
import { harmsIn } from '../weaknesses/harms.js';
import { outageIn } from '../weaknesses/observation.js';
import { probeOf, scenarioFor, triggerCode, type Probe, type Stage } from '../weaknesses/probe.js';
import { Prober, type Effort } from '../weaknesses/prober.js';
import { confirm, type Entry, type Search, type SearchOptions } from '../weaknesses/search.js';
import { floodOf, mapEvents, type Design } from '../weaknesses/triggers.js';
import type { Remedy } from '../weaknesses/weakness.js';
import { repairedAndMerged } from '../weaknesses/merging.js';
import { repairsFor } from '../repairs/catalogue.js';
import { dividedPool, missLimit } from '../repairs/limits.js';
import { isRebuild, rebuildOf } from '../weaknesses/read-replicas.js';
import { moreReplicas } from '../repairs/processes.js';
import type { Site } from '../repairs/site.js';
import { unprotectedAt } from '../repairs/unprotected.js';
import { faultyIn } from '../suggest/diagnosis.js';
import { MOST_ERRORS, risesBetween, type Rise } from '../suggest/rises.js';
import { freeBytesOf } from '../weaknesses/full-disk.js';
import { SkippedCandidates } from '../../base/skipped-candidates.js';

/** Forms of one repair, the mildest first. */
type Ladder = readonly Option[];

const NOT_ENOUGH = 'not enough for';
const MOST_REMEDIES = 2;
/** The events without which no edit is tried, in mean screenings: its own, and its confirmation. */
const LEAST = 3;
/** The most events for the expectations and scenarios of an edited design. */
const REGRESSION_EVENTS = 4_000_000;
/** Share of a flow's requests that a remedy may fail without a fault. */
const MORE_ERRORS = 0.002;
/** Utilisations at the worst moment, for more capacity. */
const TARGETS = [0.7, 0.4];

interface Task {
  readonly text: DesignText;
  readonly stage: Stage;
  readonly entry: Entry;
  readonly prober: Prober;
  /** The screening of the entry without an edit. */
  readonly unrepaired: () => Promise<Results>;
  /** The edit of each remedy so far. */
  readonly edits: Map<Remedy, Option>;
  readonly skipped: SkippedCandidates;
}

/** Adds remedies to the worst entries of a search. */
export async function withRemedies(search: Search, text: DesignText, options: SearchOptions): Promise<Search> {
  const { stage } = search;
  const before = options.budget.spent;
  const edits = new Map<Remedy, Option>();
  const skipped = new SkippedCandidates();
  skipped.include(search.coverage.skipped);
  const stateOf = (entries: readonly Entry[]): Search => ({
    ...search,
    entries,
    coverage: { ...search.coverage, ...skipped.field, events: search.coverage.events + options.budget.spent - before },
  });
  const taskOf = (entry: Entry, prober: Prober): Task => {
    const unrepaired = lazy(() => prober.run(stage.architecture, entry.probe, entry.harm.witnesses, 'screen'));
    return { text, stage, entry, prober, unrepaired, edits, skipped };
  };
  const repaired = await repairedAndMerged(search.entries, new Prober(options), {
    remediesOf: async (entry, prober) =>
      (await skipped.attemptAsync(`the fixes for ${idOf(entry.harm)}`, () => remediesOf(taskOf(entry, prober), search))) ?? null,
    retried: async (remedy, entry, prober) => {
      const option = edits.get(remedy);
      const own = option && (await verified(option, taskOf(entry, prober)));
      return own && !prober.isCut && !own.isPartial ? own : null;
    },
    least: LEAST * search.probeEvents,
    onChange: (entries, ratio) => options.onProgress?.(stateOf(entries), ratio),
  });
  return stateOf(repaired);
}

/** Null when the budget has ended before the first remedy. Machines are bought only when no defence is enough. */
async function remediesOf(task: Task, { probeEvents, entries }: Search): Promise<Remedy[] | null> {
  const remedies: Remedy[] = [];
  const partial: Remedy[] = [];
  const { budget } = task.prober;
  const hasBudget = (): boolean => !task.prober.isCut && budget.left > (remedies.length > 0 ? budget.events / 2 : probeEvents);
  const climb = async (ladder: Ladder, excused: readonly string[] = []): Promise<void> => {
    for (const option of ladder) {
      // An edit that contains a remedy adds nothing.
      if (remedies.some((each) => contains(option, task.edits.get(each)))) return;
      const remedy = hasBudget() && remedies.length < MOST_REMEDIES ? await verified(option, task, excused) : null;
      if (!remedy || task.prober.isCut) continue;
      task.edits.set(remedy, option);
      const { isPartial } = remedy;
      (isPartial ? partial : remedies).push(remedy);
      if (!isPartial || excused.length > 0) return;
    }
  };
  const { harm } = task.entry;
  const lesser = entries.slice(entries.indexOf(task.entry) + 1).map((each) => each.harm);
  await climb(
    dividedPool(
      siteOf(task),
      lesser.flatMap((each) => (sharePool(harm, each) ? (each.source ?? []) : [])),
    ),
  );
  if (remedies.length > 0) return remedies;
  for (const ladder of laddersOf(task)) await climb(ladder);
  if (remedies.length === 0 && harm.mechanism === 'cold-cache') {
    // A limit rejects the readers of a cache while it fills. That must end a collapse, or save another flow.
    const site = siteOf(task);
    const readers = site.flows.filter((flow) => reaches(flow, site.source)).map(({ name }) => name);
    await climb(missLimit(site), harm.lasts || readers.length < harm.flows.length ? readers : []);
  }
  if (remedies.length + partial.length === 0 && hasBudget()) await climb(await moreCapacity(task));
  const all = [...remedies, ...partial].slice(0, MOST_REMEDIES);
  return all.length > 0 || hasBudget() ? all : null;
}

function contains({ changes }: Option, part: Option | undefined): boolean {
  return part?.changes.every((change) => changes.some((each) => isDeepEqual(each, change))) ?? false;
}

function sharePool(one: Harm, other: Harm): boolean {
  return one.mechanism === 'spread' && other.mechanism === 'spread' && one.component === other.component;
}

function siteOf({ text, stage: { architecture, results }, entry: { harm, probe } }: Task): Site {
  const { events } = probe.trigger;
  return {
    architecture,
    results,
    context: contextOf(architecture, results),
    text: text.edited([]),
    component: harm.component,
    source: harm.mechanism === 'noisy-client' ? events[0].target.component : (harm.source ?? events[0].target.component),
    flows: architecture.flows.filter(({ name }) => harm.flows.includes(name)),
    faulty: faultyIn(events, architecture),
    freeBytes: freeBytesOf(harm.component, architecture, events),
    ...(harm.anomaly && { unprotected: unprotectedAt(harm.anomaly, [harm.anomaly], architecture) }),
  };
}

function laddersOf(task: Task): Ladder[] {
  const { mechanism } = task.entry.harm;
  const cause = mechanism === 'no-reserve' && isRebuild(task.entry.probe.trigger.events) ? 'lost-read-replicas' : mechanism;
  const ladders = repairsFor([[cause, siteOf(task)]]).map(({ options }) => options);
  // The protections of a record are alternatives, and not forms of one repair.
  return cause === 'wrong-data' ? ladders.flat().map((each) => [each]) : ladders;
}

async function moreCapacity(task: Task): Promise<Ladder> {
  const { text, stage } = task;
  const { harm, probe } = task.entry;
  const [expectation] = harm.witnesses;
  if (!expectation || harm.mechanism === 'no-alert' || harm.anomaly) return [];
  const scenario = scenarioFor(stage.architecture, probe, harm.witnesses);
  const architecture = withScenario(stage.architecture, scenario);
  const problem = {
    architecture,
    scenario,
    expectation,
    text: text.edited([]),
    solved: stage.results,
    cause: undefined,
    loads: [],
    isOverloaded: true,
  };
  const options: Option[] = [];
  for (const target of TARGETS) {
    const sizing = await sizingFor(text, problem, target, task.skipped);
    if (sizing) options.push(sizing.option);
  }
  return [...options, ...moreReplicas(siteOf(task))];
}

/** Null for an edit that does not remove the weakness, and for one whose trial throws. */
async function verified(option: Option, task: Task, excused: readonly string[] = []): Promise<Remedy | null> {
  return (await task.skipped.attemptAsync(option.title, () => remedyOf(option, task, excused))) ?? null;
}

/** The `excused` flows may still suffer, if their harm is no longer a collapse. */
async function remedyOf(
  { title, changes, condition, tradeOffs = [] }: Option,
  { text, stage: before, entry, prober, unrepaired }: Task,
  excused: readonly string[],
): Promise<Remedy | null> {
  const architecture = text.canEdit(changes) ? (await text.load(changes)).architecture : null;
  if (!architecture) return null;
  const { events } = entry.probe.trigger;
  // No fault names an added replica, so it would only escape from the scenario.
  if (isRebuild(events) && rebuildOf(events[0].target.component, architecture).length > events.length) return null;
  const stage = { ...before, architecture, results: solveOnDemand(architecture) };
  const errorsIn = ({ results }: Design, flow: string): number => results.flows[flow]?.errors?.value ?? 0;
  if (servedFlows(architecture).some(({ name }) => errorsIn(stage, name) > errorsIn(before, name) + MORE_ERRORS)) return null;
  const probe = probeAfter(entry.probe, stage);
  const { harm } = entry;
  const isExcused = (flow?: string | null): boolean => excused.includes(flow ?? '');
  const holds = (run: Results, effort: Effort): boolean => {
    if (problemIn(run) !== null) return false;
    if (harm.mechanism === 'no-alert') return run.faults.some(({ detected }) => detected);
    // A screening, and a weakness without a confirmation, can rest on a scaled system that gives no verdict.
    const isRough = effort === 'screen' || !entry.isConfirmed;
    const passes = ({ passed, metric, subject, limit }: ExpectationResult): boolean =>
      passed ?? (isRough && (metric === RECOVERY_TIME ? outageIn(run, subject ?? '') < limit : effort === 'screen'));
    const remains = (each: Harm): boolean => isSameHarm(each, harm) && (each.lasts ?? !(excused.length > 0 && each.flows.every(isExcused)));
    return run.expectations.every((each) => isExcused(each.subject) || passes(each)) && !harmsIn({ stage, probe, run }).some(remains);
  };
  const screening = await prober.run(architecture, probe, harm.witnesses, 'screen');
  if (!holds(screening, 'screen')) return null;
  const confirmation = await prober.run(architecture, probe, harm.witnesses, 'confirm');
  if (!holds(confirmation, 'confirm')) return null;
  const unmet = confirmation.expectations.filter(({ subject, passed }) => isExcused(subject) && !passed);
  const rises = probe === entry.probe ? risesBetween(await unrepaired(), screening, architecture) : [];
  // A bulkhead gives up the requests that need the faulty component, and a limit those of the noisy client.
  const isBystander = ({ flow }: Rise): boolean =>
    before.architecture.flows.some(
      (each) => each.name === flow && !probe.trigger.events.some(({ target }) => reaches(each, target.component)),
    );
  if (rises.some((each) => each.errors > MOST_ERRORS && isBystander(each))) return null;
  const regressions = await answeredLater(
    regressionsInSteps(before.architecture, architecture, Math.min(REGRESSION_EVENTS, prober.budget.left)),
    (run) => prober.simulate(run),
  );
  if (regressions.some(({ after }) => after.passed === false)) return null;
  const open = regressions.map(({ scenario, after }) => `\`${scenario ?? after.text}\``);
  const fault = triggerCode(probe.trigger);
  const limits = await limitOf(entry, stage, prober);
  const remarks = [
    ...limits,
    ...unmet.map((each) => `${NOT_ENOUGH} \`${each.text}\`, because it rejects misses until the cache has filled`),
    ...rises.map((each) => `${each.text} in the scenario`),
    ...(condition === undefined ? [] : [`only if ${condition}`]),
    ...tradeOffs,
    ...(fault === triggerCode(entry.probe.trigger) ? [] : [`one client is then \`${fault}\``]),
    ...(probe.duration > entry.probe.duration ? [`the scenario then needs \`duration: ${probe.duration}s\``] : []),
    ...(open.length > 0 ? [`its effect on ${shortList(open, 3)} is not known`] : []),
  ];
  return {
    title,
    price: priceOfChanges(changes, before.results, stage.results),
    remarks,
    ...(limits.length + unmet.length > 0 && { isPartial: true }),
    replacements: text.replacements(changes),
  };
}

/** Names the full length of a shortened fault, if the weakness returns with it. */
async function limitOf({ screened, harm }: Entry, stage: Stage, prober: Prober): Promise<string[]> {
  if (!screened) return [];
  const { found } = await confirm(stage, screened, prober);
  return found.some((each) => isSameHarm(each.harm, harm)) ? [`${NOT_ENOUGH} \`${triggerCode(screened)}\``] : [];
}

/** A slower rollout needs a longer run. A surge is spread over its whole group, so it stands for one client only at that client's limit. */
function probeAfter(probe: Probe, design: Stage): Probe {
  const { trigger } = probe;
  const longer = probeOf(design, trigger);
  if (trigger.events[0].fault === 'deploy' && longer.end > probe.end && longer.duration > probe.duration) return longer;
  const users = componentAt(design.architecture, trigger.events[0].target.component);
  if (trigger.nature !== 'client' || !users || viewOf<'users'>(users).clients === 1) return probe;
  const amount = floodOf(users, design)?.events[0].amount ?? 1;
  return { ...probe, trigger: mapEvents(trigger, (event) => ({ ...event, amount })) };
}
