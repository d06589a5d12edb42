import { holds } from '../../modelling/scenarios/expectations.js';
import type { Results } from '../../modelling/metrics/results.js';
import { componentAt } from '../../modelling/view.js';
import { isKind, type Architecture, type Expectation } from '../../model/index.js';
import { metricText } from '../metric-text.js';
import { countText, verdictOf, type Verdict } from '../verdict.js';
import { heldBack, measured, scored, type FaultTrial, type HeldBack, type ScoreLine } from './card.js';
import { BEFORE, courseFrom, meanOf } from './trials.js';
import { survives } from './wording.js';

/** Additional error ratio that a flow without expectations may have during a fault (our estimate). */
const LOST = 0.01;

/** The outcome of each objective after a fault. `reaction` is the time in seconds that the design has to react. */
export function verdictsOf(architecture: Architecture, solved: Results, run: Results, reaction: number): FaultTrial | null {
  const [fault] = run.faults;
  if (!fault) return null;
  const from = fault.at + reaction;
  const objectives = architecture.flows.flatMap(({ name }) => {
    const expected = architecture.expectations.filter(
      ({ subject, subjectKind, metric }) => subjectKind === 'flow' && subject === name && metric !== 'throughput',
    );
    if (expected.length > 0) return expected.map((each) => ({ text: each.text, holds: holdsAfter(each, name, run, solved, from) }));
    const unserved = unservedIn(name, run, solved, from);
    return [{ text: `${name} is served`, holds: unserved === null ? null : unserved <= usual(name, solved) + LOST }];
  });
  return {
    fault: fault.text,
    component: fault.component,
    objectives,
    servedAfter: servedAfter(architecture, run, solved),
    lostWrites: lostIn(run),
  };
}

/**
 * Evaluates an expectation over the time after the reaction. Percentiles that the timeline does not contain are evaluated over the whole
 * run.
 */
function holdsAfter(expectation: Expectation, flow: string, run: Results, solved: Results, from: number): boolean | null {
  const { metric, comparison, limit } = expectation;
  const unserved = unservedIn(flow, run, solved, from);
  const value =
    metric === 'availability'
      ? unserved === null
        ? null
        : 1 - unserved
      : metric === 'errors'
        ? unserved
        : metric === 'p99'
          ? meanOf(courseFrom(run, `flows.${flow}.p99`, from))
          : (run.flows[flow]?.[metric]?.value ?? null);
  // An unanswered request has no latency, so the expectation fails.
  if (value === null) return unserved === null ? null : unserved < 1 ? null : false;
  return holds(value, comparison, limit);
}

/**
 * Share of a flow's requests without a response in a part of the run. Hanging requests cause no error, but are missing among the responses.
 */
function unservedIn(flow: string, run: Results, solved: Results, from: number, until = Infinity): number | null {
  const errors = meanOf(courseFrom(run, `flows.${flow}.errors`, from, until));
  const answered = meanOf(courseFrom(run, `flows.${flow}.throughput`, from, until));
  if (errors === null || answered === null) return null;
  const usually = solved.flows[flow]?.throughput?.value ?? null;
  const missing = usually === null || usually === 0 ? 0 : 1 - answered / usually;
  // A small difference in throughput is random.
  return Math.max(errors, missing > 0.5 ? missing : 0);
}

function usual(flow: string, solved: Results): number {
  return solved.flows[flow]?.errors?.value ?? 0;
}

/**
 * The error ratio above which a flow counts as not served: five times the tolerated increase above the usual ratio, and three standard
 * deviations of the binomial distribution for that number of requests.
 */
function unusual(usually: number, requests: number): number {
  const most = Math.min(1, usually + 5 * LOST);
  return most + 3 * Math.sqrt((most * (1 - most)) / Math.max(1, requests));
}

/**
 * Minimum number of requests in a part of the run. With 60, a random loss of half of them is practically impossible in some thousand parts
 * (Poisson).
 */
const ENOUGH = 60;

/** Seconds after the fault until every flow is served as before. Null when one is not until the end. */
function servedAfter(architecture: Architecture, run: Results, solved: Results): number | null {
  const end = run.run?.simulatedSeconds ?? 0;
  let last = BEFORE;
  for (const { name } of architecture.flows) {
    const rate = solved.flows[name]?.throughput?.value ?? 0;
    const stretch = Math.max(1, run.timeline?.step ?? 1, rate > 0 ? ENOUGH / rate : 1);
    for (let from = BEFORE; from + stretch <= end; from += stretch) {
      const unserved = unservedIn(name, run, solved, from, from + stretch);
      if (unserved !== null && unserved > unusual(usual(name, solved), rate * stretch)) last = Math.max(last, from + stretch);
    }
    // A flow that fails in the last complete part has not recovered.
    if (last + stretch > end) return null;
  }
  return last - BEFORE;
}

function lostIn(run: Results): number | null {
  const lost = Object.values(run.components).flatMap(({ metrics }) => metrics.lost_writes?.value ?? metrics.lost_messages?.value ?? []);
  return lost.length > 0 ? lost.reduce((sum, each) => sum + each, 0) : null;
}

/** `run` is the simulation without faults. */
export function faultTolerance(architecture: Architecture, run: Results, trials: readonly FaultTrial[]): ScoreLine {
  const survived = trials.filter(survives);
  const times = trials.flatMap(({ servedAfter: seconds }) => seconds ?? []);
  const never = trials.filter(({ servedAfter: seconds }) => seconds === null).length;
  return {
    aspect: 'fault tolerance',
    verdict: rate(architecture, run, trials),
    figures: [
      scored(
        'single faults that every objective survives',
        measured(
          trials.length > 0 ? survived.length / trials.length : null,
          'ratio',
          `${survived.length} of ${trials.length}: every machine, zone and region lost alone, each in a run of its own`,
        ),
      ),
      scored(
        'longest time until all flows are served again',
        measured(
          times.length > 0 ? Math.max(...times) : null,
          's',
          never > 0 ? `without ${countText(never, 'fault')} after which they are not` : 'worst of the faults',
        ),
      ),
    ],
    heldBackBy: trials.filter((trial) => !survives(trial)).flatMap((trial) => complaint(architecture, trial)),
  };
}

function rate(architecture: Architecture, run: Results, trials: readonly FaultTrial[]): Verdict {
  if (trials.length === 0 || architecture.flows.length === 0) {
    return verdictOf('unrated', 'no faults', 'The design has no flow through a machine that can fail alone.');
  }
  const fatal = trials.filter((trial) => !survives(trial));
  const headline = `survives ${trials.length - fatal.length} of ${trials.length}`;
  const isRegion = ({ fault, component }: FaultTrial): boolean => {
    const target = componentAt(architecture, component);
    return target != null && isKind(target, 'region') && fault === `fail ${component}`;
  };
  const [first, ...others] = [...fatal.filter((trial) => !isRegion(trial)), ...fatal.filter(isRegion)];
  if (!first) {
    const times = trials.map(({ servedAfter: seconds }) => seconds ?? Infinity);
    const longest = Math.max(...times);
    if (longest === Infinity) {
      const lasting = trials[times.indexOf(longest)]?.fault ?? '';
      return verdictOf('warning', headline, `All objectives hold, but requests keep failing after \`${lasting}\`.`);
    }
    const outage = longest === 0 ? 'without an outage' : `after an outage of at most ${metricText(longest, 's')}`;
    return verdictOf('good', headline, `All objectives hold in every single fault, ${outage}.`);
  }
  const broken = first.objectives.filter(({ holds: kept }) => kept === false).map(({ text }) => text);
  const always = broken.find((text) => run.expectations.some((each) => each.text === text && each.passed === false));
  if (always !== undefined) return verdictOf('bad', headline, `\`${always}\` fails even without a fault.`);
  if (isRegion(first)) {
    return verdictOf(
      'warning',
      headline,
      `The design survives the loss of any machine or zone, but not of the region \`${first.component}\`.`,
    );
  }
  const part = first.fault.slice(`fail ${first.component}`.length);
  const lost = part === '' ? '' : `${part.startsWith('.zone') ? 'a zone' : 'one machine'} of `;
  const more = others.length === 0 ? '' : `, as ${others.length === 1 ? 'does' : 'do'} ${countText(others.length, 'other fault')}`;
  return verdictOf('bad', headline, `The loss of ${lost}\`${first.component}\` breaks an objective${more}.`);
}

function complaint(architecture: Architecture, { fault, component, objectives }: FaultTrial): HeldBack[] {
  const broken = objectives.filter(({ holds: kept }) => kept === false).map(({ text }) => text);
  return heldBack(architecture, component, `\`${fault}\` breaks ${broken.join(', ')}`);
}
