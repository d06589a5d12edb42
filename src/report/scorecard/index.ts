import { metricText } from '../metric-text.js';
import type { Results } from '../../modelling/metrics/results.js';
import { runGapOf } from '../../modelling/metrics/run-gap.js';
import { partitions } from '../../analysis/partition/index.js';
import type { Architecture, Finding } from '../../model/index.js';
import { isMeasured } from '../recovery.js';
import { availability } from './availability.js';
import type { FaultTrial, Scorecard } from './card.js';
import { concurrency } from './concurrency.js';
import { consistency, storesOf } from './consistency.js';
import { efficiency } from './efficiency.js';
import { faultTolerance, verdictsOf } from './faults.js';
import { scalability } from './scalability.js';
import { attackOn, attackSeconds, security } from './security.js';
import { BEFORE, lengthOf, reactionOf, runOf, singleFaults, trialOf, VERDICT, type Reaction, type Run } from './trials.js';

export type { Scorecard } from './card.js';
export type { Run } from './trials.js';
export { scorecardHtml, scorecardMarkdown, scorecardText } from './print.js';

export interface ScorecardInput {
  readonly architecture: Architecture;
  /** The solver's results. */
  readonly solved: Results;
  readonly findings: readonly Finding[];
  /** Runs a simulation. When it rejects, for example after a cancellation, the scorecard rejects as well. */
  readonly simulate: (run: Run) => Promise<Results>;
  /** Maximum number of simultaneous simulations. */
  readonly atOnce: number;
  /** Called with the progress from 0 to 1. */
  readonly onProgress?: (ratio: number) => void;
}

/** Number of replications without faults. Runs with a fault have one, because they only give a yes or no. */
const REPLICATIONS = 3;
/** Minimum number of responses of the rarest flow in each replication, which percentiles need. */
const PERCENTILES = 2000;

/**
 * Computes the scorecard. The design is solved at growing load, and simulated without faults, with each machine, zone and region failing
 * alone, and under attack. It never fails because of the design: an unknown value is null and has a reason.
 */
export async function scorecardOf(occasion: ScorecardInput): Promise<Scorecard> {
  const { architecture, solved, findings } = occasion;
  const faults = singleFaults(architecture).map((event) => {
    const reaction = reactionOf(architecture, solved, event);
    return { reaction, trial: trialOf(architecture, event, [], BEFORE + reaction.seconds + lengthOf(solved, VERDICT)) };
  });
  const [first, ...others] = attackOn(architecture);
  const seconds = attackSeconds(solved);
  const attack = first ? trialOf(architecture, first, others, BEFORE + seconds) : null;
  const plain: Run = { architecture, scenario: null, replications: REPLICATIONS, duration: lengthOf(solved, PERCENTILES) };
  const runs = await allOf([plain, ...faults.map(({ trial }) => runOf(trial)), ...(attack ? [runOf(attack)] : [])], occasion);

  const run = runs[0] ?? solved;
  const failed = runs.slice(1, 1 + faults.length);
  const trials = faults.flatMap(({ reaction }, index): FaultTrial[] => {
    const its = failed[index];
    const trial = its && verdictsOf(architecture, solved, its, reaction.seconds);
    return trial ? [trial] : [];
  });
  const underAttack = attack ? runs.at(-1) : undefined;
  const stores = storesOf(architecture, run, failed);
  const { line, growth } = scalability(architecture, solved);
  const cut = partitions(architecture);
  return {
    architecture: architecture.name,
    lines: [
      line,
      concurrency(architecture, solved, run),
      consistency(architecture, stores, cut),
      faultTolerance(architecture, run, trials),
      availability(architecture, run),
      efficiency(architecture, run),
      security(architecture, findings, underAttack ? { run: underAttack, seconds } : null),
    ],
    growth,
    faults: trials,
    stores,
    partitions: cut,
    strategies: failed.flatMap(({ strategies: all = [] }) => all.filter(isMeasured)),
    gaps: [solved, ...runs].flatMap((each) => runGapOf(each) ?? []).map(({ cause, reason }) => ({ cause, reason })),
    notes: [...new Set([...judgement(faults.map(({ reaction }) => reaction)), ...runs.flatMap(({ error }) => error ?? []), ...run.notes])],
  };
}

function judgement(reactions: readonly Reaction[]): string[] {
  if (reactions.length === 0) return ['No fault was simulated, because the design has no machine that can fail alone.'];
  const times = reactions.map(({ seconds }) => seconds);
  const [least, most] = [Math.min(...times), Math.max(...times)].map((time) => metricText(time, 's'));
  return [
    `Each fault happens after ${BEFORE}s and is permanent. Objectives are evaluated from ${least === most ? '' : `${least ?? ''} to `}${most ?? ''} after it, the time of the slowest failover, takeover or health check that responds to it${reactions.every(({ scales }) => scales) ? '' : '. At this load, the run does not wait for autoscaling'}.`,
  ];
}

/** Runs all simulations, at most `atOnce` at a time, and keeps their order. */
async function allOf(runs: readonly Run[], { simulate, atOnce, onProgress }: ScorecardInput): Promise<Results[]> {
  const results: Results[] = [];
  let next = 0;
  let done = 0;
  const work = async (): Promise<void> => {
    for (let index = next++; index < runs.length; index = next++) {
      const run = runs[index];
      if (!run) return;
      results[index] = await simulate(run);
      onProgress?.(++done / runs.length);
    }
  };
  await Promise.all(Array.from({ length: Math.max(1, atOnce) }, work));
  return results;
}
