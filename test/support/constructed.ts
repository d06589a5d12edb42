/** Small results for tests of rankings, sentences and exit codes. No engine computes them. */
import { judge, judgeTrial } from '../../src/analysis/judge/verdict/judge.js';
import type { ExpectationResult, MetricValue, RunResults } from '../../src/catalogue/contracts/metrics/results.js';
import type { VerdictCause } from '../../src/catalogue/contracts/scenarios/cause.js';
import { compareWithLimit } from '../../src/catalogue/contracts/scenarios/expectations.js';
import { verdictWith } from '../../src/catalogue/contracts/scenarios/verdict.js';
import type { FaultTrial, Scorecard } from '../../src/features/risks/scorecard/card.js';
import type { FixFields, TestedFix } from '../../src/features/fixes/record/tested-fix.js';
import type { Weakness } from '../../src/features/risks/weaknesses/weakness.js';
import type { Architecture } from '../../src/model/index.js';

const PLACE = { file: 'file:///design.arch', line: 2 };

/** A failure without a cause starts the simulations that search for one. */
export const KNOWN_CAUSE: VerdictCause = { type: 'latency', percentile: null, total: 1, delays: [] };

export function expectationResult({ passed = true, ...fields }: Partial<ExpectationResult> = {}): ExpectationResult {
  return judge({ text: 'p99(f) < 1s', value: 0.5, limit: 1, unit: 's', meets: passed, reason: null, ...PLACE, ...fields }, []);
}

interface RunValues {
  /** Seconds, for every flow. Null when it was not measured. */
  readonly latency?: number | null;
  /** Half the width of its confidence interval. */
  readonly half?: number;
  readonly isAborted?: boolean;
}

/** A run of two replications with only the mean and the p99 of each flow, and the verdicts that follow from them. */
export function constructedRun(architecture: Architecture, scenario: string | null, values: RunValues = {}): RunResults {
  const { latency = 0.01, half = 0.001, isAborted = false } = values;
  const ci = latency === null ? null : ([latency - half, latency + half] as const);
  const time: MetricValue = { value: latency, ci, unit: 's', accuracy: 'simulated', method: 'constructed' };
  const flows = Object.fromEntries(architecture.flows.map(({ name }) => [name, { mean: time, p99: time }]));
  const run = { events: 1000, simulatedSeconds: 10, warmupSeconds: 0, wallSeconds: 0, replications: 2, ...(isAborted && { abortedAt: 7 }) };
  const figures = { flows, components: {}, whole: {}, run };
  const owner = scenario === null ? architecture : architecture.scenarios.find(({ name }) => name === scenario);
  if (!owner) throw new Error(`There is no scenario ${scenario ?? ''}`);
  const expectations = owner.expectations
    .map((each) => judge({ ...compareWithLimit(each, figures, run.abortedAt), engine: 'simulator' }, []))
    .map((each) => (each.passed === false ? verdictWith(each, { cause: KNOWN_CAUSE }) : each));
  return {
    architecture: architecture.name,
    engine: 'simulator',
    scenario,
    seed: 1,
    ...figures,
    expectations,
    faults: [],
    timeline: null,
    notes: [],
  };
}

/** The loss of a target such as `db.primary`, with the verdict on whether the flow `f` is served. */
export function faultTrial(target: string, holds: boolean | null): FaultTrial {
  const [component = target] = target.split('.');
  const objectives = [judgeTrial({ text: 'f is served', flow: 'f', meets: holds }, [])];
  return { fault: `fail ${target}`, component, scenario: '', objectives, servedAfter: holds ? 0 : null, lostWrites: null, losses: [] };
}

export function constructedCard(fields: Partial<Scorecard>): Scorecard {
  return {
    architecture: 'design',
    lines: [],
    expectations: [],
    scenarios: [],
    errorBudget: [],
    risks: [],
    firstSteps: [],
    growth: null,
    faults: [],
    leftOut: [],
    stores: [],
    anomalies: [],
    partitions: [],
    strategies: [],
    gaps: [],
    budget: { events: 1000, spent: 0, trials: 0, decided: 0, leftOut: [] },
    notes: [],
    ...fields,
  };
}

export function weakness(fields: Partial<Weakness> = {}): Weakness {
  return {
    id: 'retry-storm/api',
    mechanism: 'retry-storm',
    harm: 'lasts',
    cause: null,
    trials: [],
    component: 'api',
    flows: ['f'],
    text: 'A pause of `api` stops `f`.',
    why: 'Retries overload it.',
    impacts: [],
    trigger: { faults: ['pause api'], seconds: 8, load: 1, isSmallest: true },
    otherTriggers: [],
    scenario: '',
    isConfirmed: true,
    remedies: null,
    ...PLACE,
    ...fields,
  };
}

/** Only the gate constructs one in the product. */
export function testedFix(fields: Partial<FixFields> = {}, after = expectationResult()): TestedFix {
  const title = 'Set `replicas: 3` on api';
  const before = expectationResult({ ...after, value: 2 * after.limit, passed: false });
  return {
    title,
    steps: [title],
    effect: 'cures',
    outcome: { type: 'verdicts', verdicts: [{ before, after, missesLimit: after.passed === false }] },
    price: 0,
    breaks: [],
    notChecked: [],
    sideEffects: [],
    conditions: [],
    tradeOffs: [],
    changes: [],
    replacements: [],
    ...fields,
  } as TestedFix;
}
