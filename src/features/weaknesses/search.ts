// Screens each trigger in a short run, confirms the suspects, and looks for their smallest triggers.
import { problemOf } from '../../analysis/trials/outcome.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { idOf, isSameHarm, type Harm } from './harm.js';
import { harmsIn } from './harms.js';
import { fullAmong } from './observation.js';
import { probeOf, triggerCode, type Stage } from './probe.js';
import { budgetOf, Prober, type Runner } from './prober.js';
import { ranked } from './ranking.js';
import { smallestOf, type Smallest } from './smallest.js';
import { stageOf, type Found } from './stage.js';
import { secondsOf, triggersOf, withSeconds, type Design, type Trigger } from './triggers.js';
import type { Coverage, Mechanism, Remedy } from './weakness.js';

export interface Entry extends Found {
  readonly others: readonly Trigger[];
  /** The trigger at its full length, when the probe may have a shorter one. */
  readonly screened?: Trigger;
  readonly smallest?: Smallest;
  readonly remedies?: readonly Remedy[];
}

export interface Search {
  readonly stage: Stage;
  /** The worst first. */
  readonly entries: readonly Entry[];
  readonly coverage: Coverage;
}

export interface SearchOptions extends Runner {
  /** The budget. Default: one that grows with the design. */
  readonly events?: number | undefined;
  /** The faults to try. Default: all. */
  readonly triggers?: readonly Trigger[];
  /** Called with each new state, and with the progress from 0 to 1. */
  readonly onProgress?: ((search: Search, ratio: number) => void) | undefined;
}

/** Share of the budget for the triggers. The rest is for their smallest forms. */
const SCREENING = 0.75;
/** Multiple of the time for a recovery that a confirmation waits. */
const PATIENCE = 2;
/** Seconds of a fault whose usual length accumulates too much work for the simulator. */
const SHORT = 8;
/** Multiple of the shortest fault that starts a loop with any seed. */
const CLEARLY = 4;
const LOOPS: readonly Mechanism[] = ['retry-storm', 'health-check-cascade', 'out-of-memory', 'liveness-restarts'];

interface Screened {
  readonly trigger: Trigger;
  readonly harms: readonly Harm[];
  /** True when a fault that should change nothing fills a component. Another replication may have an outage then. */
  readonly isClose: boolean;
  readonly problem: string | null;
}

export async function searchWeaknesses(design: Design, options: SearchOptions): Promise<Search> {
  const { events = budgetOf(design.architecture), onProgress } = options;
  const prober = new Prober(options);
  const triggers = options.triggers ?? triggersOf(design);
  const { stage, found, problem } = await stageOf(design, prober);
  const entries = new Map<string, Entry>(found.map((each) => [idOf(each.harm), { ...each, others: [] }]));
  const screened: Screened[] = [];
  const state = (reason: string): Search => {
    const all = [...screened, ...triggers.slice(screened.length).map((trigger) => ({ trigger, problem: reason }))];
    const tried = all.flatMap((each) => (each.problem === null ? triggerCode(each.trigger) : []));
    const leftOut = [
      ...all.flatMap((each) => (each.problem === null ? [] : { fault: triggerCode(each.trigger), reason: each.problem })),
      ...stage.unhealthy.map((name) => ({ fault: `any, for ${name}`, reason: `${name} is not healthy without a fault` })),
    ];
    const coverage = { load: stage.load, tried, leftOut, events: prober.spent };
    return { stage, entries: ranked([...entries.values()], design.results), coverage };
  };
  if (problem !== null) return state(problem);

  for await (const batch of prober.batches(triggers, SCREENING * events, (trigger) => screen(stage, trigger, prober))) {
    screened.push(...(await record(batch, entries, stage, prober)));
    onProgress?.(
      state('the search has not reached it'),
      SCREENING * Math.min(1, Math.max(screened.length / triggers.length, prober.spent / events / SCREENING)),
    );
  }
  const result = (): Search => state('the budget of events has ended');
  const open = result().entries.filter(({ harm }) => harm.mechanism !== 'peak-overload');
  let done = 0;
  // The worst entries get their smallest triggers also when the screening has taken the whole budget.
  for await (const batch of prober.batches(open, Math.max(events, prober.spent + 1), (entry) => shrunk(entry, stage, prober))) {
    for (const entry of batch) entries.set(idOf(entry.harm), entry);
    done += batch.length;
    onProgress?.(result(), SCREENING + ((1 - SCREENING) * done) / open.length);
  }
  return result();
}

async function shrunk(entry: Entry, stage: Stage, prober: Prober): Promise<Entry> {
  const { harm, probe } = entry;
  const smallest = await smallestOf(stage, probe.trigger, harm, prober);
  const seconds = Math.max(SHORT, CLEARLY * (smallest.seconds ?? Infinity));
  const isLoop = LOOPS.includes(harm.mechanism);
  if (!isLoop || seconds >= (secondsOf(probe.trigger) ?? 0)) return { ...entry, smallest };
  // The backlog of a long fault would fail the scenario also after the loop has been removed.
  const { found } = await confirm(stage, withSeconds(probe.trigger, seconds), prober);
  return { ...entry, ...found.find((each) => isSameHarm(each.harm, harm)), smallest, screened: probe.trigger };
}

function isWhole({ run }: Results): boolean {
  return run !== null && run.abortedAt === undefined;
}

async function screen(stage: Stage, trigger: Trigger, prober: Prober): Promise<Screened> {
  const probe = probeOf(stage, trigger);
  const run = await prober.run(stage.architecture, probe, stage.expectations, 'screen');
  if (!isWhole(run) && (secondsOf(trigger) ?? 0) > SHORT) return screen(stage, withSeconds(trigger, SHORT), prober);
  const seen = { stage, probe, run };
  const harms = run.run ? harmsIn(seen) : [];
  const isMild = trigger.nature === 'routine' || (trigger.nature === 'machine' && trigger.events[0].target.part === 'replica');
  const isClose = isMild && harms.length === 0 && fullAmong(Object.keys(run.components), seen).length > 0;
  return { trigger, harms, isClose, problem: run.run ? problemOf(run) : 'the run needs too many events' };
}

/** Confirms the harms that are new, and adds them to the entries. */
async function record(batch: readonly Screened[], entries: Map<string, Entry>, stage: Stage, prober: Prober): Promise<Screened[]> {
  const isNew = (harm: Harm): boolean => {
    const known = entries.get(idOf(harm));
    return !known || (harm.lasts === true && !known.harm.lasts);
  };
  const problems = new Map<Trigger, string | null>();
  for (;;) {
    const open = batch.filter(({ trigger, harms, isClose }) => !problems.has(trigger) && (isClose || harms.some(isNew)));
    if (open.length === 0) break;
    // A further suspect of the same cause waits for the outcome of the first.
    const causes = open.map(({ harms }) => harms.filter(isNew).map(idOf)[0]);
    const suspects = open.filter((_, index) => causes.indexOf(causes[index]) === index);
    for (const { trigger, found, problem } of await prober.all(suspects, (each) => confirm(stage, each.trigger, prober))) {
      problems.set(trigger, problem);
      for (const each of found.filter(({ harm }) => isNew(harm))) {
        const known = entries.get(idOf(each.harm));
        entries.set(idOf(each.harm), { ...each, others: known ? [known.probe.trigger, ...known.others] : [] });
      }
    }
  }
  for (const { trigger, harms } of batch)
    for (const id of harms.map(idOf)) {
      const entry = entries.get(id);
      if (entry && entry.probe.trigger !== trigger) entries.set(id, { ...entry, others: [...entry.others, trigger] });
    }
  return batch.map((each) => ({ ...each, problem: problems.get(each.trigger) ?? each.problem }));
}

/** The harms of a trigger in a longer run with several replications. */
export async function confirm(
  stage: Stage,
  trigger: Trigger,
  prober: Prober,
): Promise<{ trigger: Trigger; found: Found[]; problem: string | null }> {
  let probe = probeOf(stage, trigger, PATIENCE);
  let run = await prober.run(stage.architecture, probe, stage.expectations, 'confirm');
  const isConfirmed = isWhole(run) && run.run?.shortcut?.problem === undefined;
  if (!isWhole(run)) {
    probe = probeOf(stage, trigger);
    run = await prober.run(stage.architecture, probe, stage.expectations, 'screen');
  }
  const found = (run.run ? harmsIn({ stage, probe, run }) : []).map((harm) => ({ harm, probe, isConfirmed }));
  return { trigger, found, problem: problemOf(run) };
}
