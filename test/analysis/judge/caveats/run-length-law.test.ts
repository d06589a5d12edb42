// A longer run turns no verdict about recovery. The cases are the scenarios of the corpus, with limits on the recovery of each flow.
import { expect, test } from 'vitest';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { plannedEvents } from '../../../../src/analysis/judge/verdicts.js';
import type { ExpectationResult } from '../../../../src/catalogue/contracts/metrics/results.js';
import { scenarioDurationOf } from '../../../../src/catalogue/contracts/scenarios/duration.js';
import { copyTable, type Architecture, type Expectation, type Scenario } from '../../../../src/model/index.js';
import { design } from '../../../catalogue/kinds/design.js';
import { corpusDesigns } from '../../../corpus/designs.js';
import { sampled } from '../../../support/sample.js';

/** Seconds. They lie beside the round times of faults and failovers, where chance would decide. */
const LIMITS = [23, 83, 203];
/** Planned events of the longest run. A larger design has its load reduced to them. */
const EVENTS = 1_500_000;
const LONGEST_SCENARIO = 900;

/** The known misses, which the manual names as limits. */
const MISSES: Readonly<Record<string, readonly string[]>> = {
  // The autoscaler scales in after the shorter run, and the backlog returns.
  'outside/vendor-sqs-backlog doubled': ['recovery_time(upload) < 203s without a duration'],
  // A burst of errors of one second is below the tolerated ratio in the steps of the long run.
  'round-2/mobile-api promo': [23, 83].flatMap((limit) =>
    ['in a short run', 'without a duration'].map((run) => `recovery_time(save) < ${limit}s ${run}`),
  ),
};

const CASES = corpusDesigns().flatMap(({ name, text }) =>
  /^import /m.test(text)
    ? []
    : [...text.matchAll(/^scenario (\w+) [^{]*\{[^}]*?\bat \S+:/gm)].map(([, scenario]) => ({
        name: `${name} ${scenario}`,
        text,
        scenario,
      })),
);

function withScenario(architecture: Architecture, written: Scenario, duration?: number): Architecture {
  const expectations = architecture.flows.flatMap(({ name }) =>
    LIMITS.map((limit): Expectation => ({
      text: `recovery_time(${name}) < ${limit}s`,
      metric: 'recovery_time',
      subject: name,
      subjectKind: 'flow',
      comparison: '<',
      limit,
      source: written.source,
    })),
  );
  const { duration: _, ...others } = written.properties;
  return {
    ...architecture,
    scenarios: [{ ...written, expectations, properties: copyTable({ ...others, ...(duration && { duration }) }) }],
  };
}

test.for(sampled('run length', CASES, 1, ({ name }) => name))(
  'a longer run turns no verdict about recovery: $name',
  { timeout: 300_000 },
  async ({ name: title, text, scenario: name }, { skip }) => {
    const architecture = await design(text);
    const written = architecture.scenarios.find((each) => each.name === name);
    if (!written) return skip('the default environment leaves it out');
    const usual = scenarioDurationOf(withScenario(architecture, written).scenarios[0]) ?? Infinity;
    if (usual > LONGEST_SCENARIO) return skip('its events take too long');
    const longest = usual + 2 * Math.max(...LIMITS);
    const factor = Math.min(1, EVENTS / plannedEvents(withScenario(architecture, written, longest), name));
    const users = [...new Set(architecture.flows.map(({ origin }) => origin))];
    const scenario = { ...written, load: [...written.load, ...users.map((id) => ({ ...written.load[0], users: id, factor }))] };
    const verdictsIn = (duration?: number): readonly ExpectationResult[] =>
      simulateArchitecture(withScenario(architecture, scenario, duration), { scenario: name, seed: 1, replications: 3, explains: false })
        .expectations;
    const [short, unwritten, long] = [verdictsIn(usual - 45), verdictsIn(), verdictsIn(longest)];
    const turned = long.flatMap(({ text: expectation, passed }, index) => [
      ...(passed !== null && short[index].passed === !passed ? [`${expectation} in a short run`] : []),
      ...(passed !== null && unwritten[index].passed !== passed ? [`${expectation} without a duration`] : []),
    ]);
    expect(turned).toEqual(MISSES[title] ?? []);
  },
);
