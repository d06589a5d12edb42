// From the runs of trials to their weaknesses. Each has a measured harm, and a cause only if a run without that cause has shown that the
// harm goes. All harms with one suspected cause share that run, and one weakness.
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { removalKey, type CauseRemoval } from '../../../catalogue/contracts/scenarios/fault-cause.js';
import type { Weakness } from '../weaknesses/weakness.js';
import { confirmedCauseOf } from './confirmation.js';
import type { ConfirmedCause, HarmType } from './confirmed-cause.js';
import type { Finding, ObservedTrial, TrialHarm } from './harm.js';
import { trialHarmsIn } from './harms.js';
import { bystandersIn } from './outages.js';
import { weaknessIdOf, weaknessOfFindings } from './weakness-of.js';

export type { ObservedTrial } from './harm.js';

/** Repeats a trial with the same part, seed and size, and with `without` in its settings. */
export type Rerun = (trial: ObservedTrial, without: readonly CauseRemoval[]) => Promise<RunResults>;

/** The cell of the table shows these harms. Only a cause adds something. */
const NEED_CAUSE: readonly HarmType[] = ['until-repair', 'outlasts'];

/** The trials in which one suspect is tested, while the harm stays without it. */
const MOST_TRIALS = 2;

/** The counterfactual runs of each run of a trial, so that a call with further trials repeats none. */
const reruns = new WeakMap<RunResults, Map<string, Promise<RunResults>>>();

/** The weaknesses in the order of their first trials. The counterfactual runs of different causes start side by side. */
export async function weaknessesOfTrials(trials: readonly ObservedTrial[], rerun: Rerun): Promise<Weakness[]> {
  const findings = trials.flatMap((trial) => (trial.run.run ? findingsIn(trial) : []));
  const groups = [...Map.groupBy(findings, ({ harm }) => suspicionOf(harm)).values()];
  const judged = (await Promise.all(groups.map((same) => withCauses(widestFirst(same), rerun)))).flat();
  const shown = judged
    .filter(({ harm, cause }) => cause !== null || !NEED_CAUSE.includes(harm.type))
    .sort((a, b) => trials.indexOf(a.trial) - trials.indexOf(b.trial));
  const weaknesses = [...Map.groupBy(shown, entryKeyOf).values()]
    .map(widestFirst)
    .flatMap(([first, ...others]) => (first ? weaknessOfFindings(first, others) : []));
  // Two resources of one component, and two trials without a cause, can have one id.
  return weaknesses.map((each, index) => {
    const earlier = weaknesses.slice(0, index).filter(({ id }) => id === each.id).length;
    return earlier === 0 ? each : { ...each, id: `${each.id}/${earlier + 1}` };
  });
}

/** The hang that spreads to the most flows stands for a shared resource. */
function widestFirst(same: readonly Finding[]): Finding[] {
  const widthOf = ({ harm, trial }: Finding): number => (harm.type === 'spreads' ? bystandersIn(trial).length : 0);
  return same.toSorted((a, b) => widthOf(b) - widthOf(a));
}

/** The weakness of a harm that needs no cause, such as an overload without a fault. */
export function weaknessOfHarm(harm: TrialHarm, trial: ObservedTrial): Weakness {
  return weaknessOfFindings({ harm, trial, cause: null }, []);
}

/** The harms of a trial, with the flows that have the same first suspect together. */
function findingsIn(trial: ObservedTrial): Finding[] {
  const keyOf = (harm: TrialHarm): string => `${weaknessIdOf({ harm, trial, cause: null })} ${harm.type} ${suspicionOf(harm)}`;
  return [...Map.groupBy(trialHarmsIn(trial), keyOf).values()].map((same) => ({ harm: same.reduce(joined), trial, cause: null }));
}

function joined(one: TrialHarm, other: TrialHarm): TrialHarm {
  const further = other.witnesses.filter(({ subject }) => one.witnesses.every((known) => known.subject !== subject));
  return { ...one, flows: [...new Set([...one.flows, ...other.flows])], witnesses: [...one.witnesses, ...further] };
}

/** A surge and a fault that fill one resource are one weakness. */
function classOf({ type }: TrialHarm): HarmType {
  return type === 'takes-over' ? 'spreads' : type;
}

/** Empty for a harm without a suspect. */
function suspicionOf(harm: TrialHarm): string {
  const [first] = harm.suspects ?? [];
  return first ? `${classOf(harm)} ${removalKey(first.removal)}` : '';
}

function entryKeyOf(finding: Finding): string {
  const { harm, cause, trial } = finding;
  if (cause) return `${classOf(harm)} ${removalKey(cause.removal)}`;
  return harm.suspects ? `${harm.type} ${trial.id}` : weaknessIdOf(finding);
}

/** Confirms the cause in the first trial. The flows that still suffer in that run have a harm without a cause. */
async function withCauses([first, ...others]: readonly Finding[], rerun: Rerun, trials = MOST_TRIALS): Promise<Finding[]> {
  if (!first) return [];
  const { harm, trial } = first;
  const cause = await confirmedCauseOf(harm, trial, (without) => rerunOnce(trial, without, rerun));
  if (!cause) return [first, ...(trials > 1 ? await withCauses(others, rerun, trials - 1) : others)];
  const rest = harm.flows.filter((flow) => !cause.relieved.includes(flow));
  const isSuspected = ({ suspects = [] }: TrialHarm): boolean =>
    suspects.some(({ removal }) => removalKey(removal) === removalKey(cause.removal));
  return [
    explained({ ...first, harm: ofFlows(harm, cause.relieved) }, cause),
    ...(rest.length > 0 ? [{ ...first, harm: ofFlows(harm, rest) }] : []),
    ...others.filter((each) => isSuspected(each.harm)).map((each) => explained(each, cause)),
    // Their common first suspect was innocent only in the first trial.
    ...(await withCauses(
      others.filter((each) => !isSuspected(each.harm)),
      rerun,
    )),
  ];
}

/** A feedback loop after a loss does not wait for the repair. */
function explained({ harm, trial }: Finding, cause: ConfirmedCause): Finding {
  const isLoop = harm.type === 'until-repair' && cause.removal.type !== 'resource' && cause.removal.type !== 'no_health_check';
  return { harm: isLoop ? { ...harm, type: 'lasts' } : harm, trial, cause };
}

function ofFlows(harm: TrialHarm, flows: readonly string[]): TrialHarm {
  const witnesses = harm.witnesses.filter(({ subject, subjectKind }) => subjectKind !== 'flow' || flows.includes(subject ?? ''));
  return { ...harm, flows, witnesses };
}

function rerunOnce(trial: ObservedTrial, without: readonly CauseRemoval[], rerun: Rerun): Promise<RunResults> {
  const known = reruns.get(trial.run) ?? new Map<string, Promise<RunResults>>();
  const key = without.map(removalKey).join();
  const run = known.get(key) ?? rerun(trial, without);
  reruns.set(trial.run, known.set(key, run));
  return run;
}
