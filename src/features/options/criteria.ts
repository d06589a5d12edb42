// The union of the expectations and scenarios of all options. Each option is judged as if its text had all that apply to it.
import type { Architecture, Expectation, FaultEvent, Scenario, Span } from '../../model/index.js';
import { conditionText, experimentText, SAME_NAMES } from '../review/canonical.js';
import type { Lack } from './comparison.js';
import { lackForExpectation, lackForScenario } from './lacks.js';
import { loadsOf, totalLoad } from './loads.js';

export interface Criterion {
  readonly key: string;
  /** As the first option with it has written it. */
  readonly expectation: Expectation;
  readonly scenario: string | null;
  readonly hasOtherEvents: boolean;
  /** By option. Null for one with errors. */
  readonly uses: readonly ('written' | 'borrowed' | Lack | null)[];
}

interface Statement {
  readonly key: string;
  readonly expectation: Expectation;
  readonly scenario: Scenario | null;
  readonly design: Architecture;
}

/** Expectations with the same meaning have the same key. Those outside of scenarios come first. */
export function statementsOf(design: Architecture): Statement[] {
  return [null, ...design.scenarios].flatMap((scenario) =>
    (scenario ?? design).expectations.map((expectation) => {
      const key = JSON.stringify([scenario?.name, expectation.metric, conditionText(expectation, SAME_NAMES)]);
      return { key, expectation, scenario, design };
    }),
  );
}

/** Returns the criteria, and each design with those that it borrows. */
export function shareCriteria(written: readonly (Architecture | null)[]): { criteria: Criterion[]; designs: (Architecture | null)[] } {
  const all = written.flatMap((design) => (design ? statementsOf(design) : []));
  const names = [undefined, ...all.map(({ scenario }) => scenario?.name)];
  const ordered = all.toSorted((a, b) => names.indexOf(a.scenario?.name) - names.indexOf(b.scenario?.name));
  const designs = [...written];
  const criteria = [...Map.groupBy(ordered, ({ key }) => key).values()].flatMap((same): Criterion | [] => {
    const [first] = same;
    if (!first) return [];
    const uses = designs.map((design, index) => {
      if (!design) return null;
      if (same.some((each) => each.design === written[index])) return 'written';
      const fitting = same.find((each) => !lackFor(each, design));
      if (!fitting) return lackFor(first, design);
      designs[index] = withStatement(design, fitting);
      return 'borrowed';
    });
    const runs = designs.flatMap((design, index) => (design && typeof uses[index] === 'string' ? (namesake(first, design) ?? []) : []));
    const hasOtherEvents = new Set(runs.map(eventsOf)).size > 1;
    return { key: first.key, expectation: first.expectation, scenario: first.scenario?.name ?? null, hasOtherEvents, uses };
  });
  return { criteria, designs };
}

function eventsOf(scenario: Scenario): string {
  return experimentText(scenario, SAME_NAMES);
}

function namesake({ scenario }: Statement, { scenarios }: Architecture): Scenario | undefined {
  return scenarios.find(({ name }) => name === scenario?.name);
}

function lackFor(statement: Statement, design: Architecture): Lack | null {
  const { expectation, scenario } = statement;
  const own = namesake(statement, design);
  // A period belongs to the times of its own events.
  if (scenario && own && expectation.period && eventsOf(own) !== eventsOf(scenario)) return { type: 'scenario', name: scenario.name };
  return (scenario && !own ? lackForScenario(scenario, design) : null) ?? lackForExpectation(expectation, design);
}

/** A borrowed statement points at the start of the file, so that moved lines of its lender leave the design as it is. */
function withStatement(design: Architecture, statement: Statement): Architecture {
  const source: Span = { file: design.file, start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
  const { nameSource: _, ...expectation } = { ...statement.expectation, source };
  const { scenario } = statement;
  if (!scenario) return { ...design, expectations: [...design.expectations, expectation] };
  const own = namesake(statement, design);
  if (own) {
    const extended = { ...own, expectations: [...own.expectations, expectation] };
    return { ...design, scenarios: design.scenarios.map((each) => (each === own ? extended : each)) };
  }
  const events = scenario.events.map((event) => ({ ...borrowedEvent(event, statement.design, design), source }));
  return { ...design, scenarios: [...design.scenarios, { ...scenario, events, expectations: [expectation], source, nameSource: source }] };
}

/** A surge hits the source of its flow, and one to a rate has the factor that gives this rate. */
function borrowedEvent(event: FaultEvent, lender: Architecture, design: Architecture): FaultEvent {
  const component = design.flows.find(({ name }) => name === event.flow)?.origin ?? event.target.component;
  const moved = { ...event, target: { ...event.target, component } };
  if (event.level === undefined || event.amount === null) return moved;
  const rateIn = (each: Architecture): number =>
    totalLoad(loadsOf(each).filter(({ flow, origin }) => (event.flow === undefined ? origin === component : flow === event.flow))).mean;
  const factor = rateIn(lender) / rateIn(design);
  return Number.isFinite(factor) ? { ...moved, amount: event.amount * factor } : moved;
}
