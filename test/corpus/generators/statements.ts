// The statements of a result that a bystander must not change.
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import type { Scorecard } from '../../../src/features/risks/scorecard/card.js';
import type { RankedRisk } from '../../../src/features/risks/scorecard/rows/ranked-risk.js';
import { survives } from '../../../src/features/risks/scorecard/wording.js';
import { isKind, type Architecture } from '../../../src/model/index.js';
import { isWithinNoise, lacksEvents, verdictWord } from './runs.js';

export interface ResultStatement {
  readonly state: string;
  /** Bad seconds a year. */
  readonly harm?: number | null;
  /** Set when a difference would prove nothing. */
  readonly doubt?: 'noise' | 'beyond the limit' | undefined;
}

export interface ResultStatements {
  readonly subjects: readonly string[];
  /** Also answers for a subject that only another result has. */
  readonly about: (subject: string) => ResultStatement;
}

function verdictStatement(verdict: ExpectationResult): ResultStatement {
  const state = verdictWord(verdict.passed);
  if (isWithinNoise(verdict)) return { state, doubt: 'noise' };
  return lacksEvents(verdict) ? { state, doubt: 'beyond the limit' } : { state };
}

/** A metric of the whole design, such as its cost, includes the bystander. */
export function verdictStatements(verdicts: readonly ExpectationResult[]): ResultStatements {
  const all = new Map(verdicts.filter(({ subject }) => subject !== null).map((each) => [each.text, verdictStatement(each)]));
  return { subjects: [...all.keys()], about: (subject) => all.get(subject) ?? { state: 'is absent' } };
}

/** The conditions of those verdicts that a design has without the bystander, with their thresholds. */
export function conditionStatements(verdicts: readonly ExpectationResult[], { expectations }: Architecture): ResultStatements {
  const stateOf = ({ conditions = [] }: ExpectationResult): string =>
    `rests on [${conditions.map(({ text, basis }) => (basis ? `${text} (${basis})` : text)).join('; ')}]`;
  const written = verdicts.filter(({ subject, text }) => subject !== null && expectations.some((each) => each.text === text));
  const all = new Map(written.map((each) => [each.text, { state: stateOf(each) }]));
  return { subjects: [...all.keys()], about: (subject) => all.get(subject) ?? { state: 'is absent' } };
}

/** The id of a finding ends with its position among all findings. */
function rowSubject({ id, component }: RankedRisk): string {
  return id.startsWith('finding/') ? `${id.slice(0, id.lastIndexOf('/'))} ${component ?? ''}`.trim() : id;
}

/** The design without the bystander. */
interface WrittenDesign {
  readonly written: Architecture;
  readonly lines: number;
  /** The faults of its trials. A zone that only the bystander uses has none. */
  readonly faults: readonly string[];
}

/**
 * The rows of a report and the verdicts of its trials, without those of the bystander.
 * The bystander may run in a region of the design, so its harm from the loss of a place is its own.
 */
export function reportStatements(card: Scorecard, { written, lines, faults }: WrittenDesign): ResultStatements {
  const isWritten = (name: string): boolean =>
    written.components.some(({ id }) => id === name) || written.flows.some((flow) => flow.name === name);
  const isPlace = (id: string): boolean => written.components.some((each) => each.id === id && isKind(each, 'place'));
  const totals = [
    'aspect/efficiency',
    ...written.expectations.flatMap(({ subject, text }) => (subject === null ? [`expectation/${text}`, `open/${text}`] : [])),
  ];
  const isLostPlace = (id: string): boolean => id.startsWith('zone/') || id.startsWith('region/');
  const isOwn = ({ id, flows, file, line }: RankedRisk): boolean =>
    !flows.some(isWritten) && ((file === written.file && line > lines) || (isLostPlace(id) && flows.length > 0));
  const isCut = card.budget.leftOut.length > 0;
  const isSearchCut = card.search?.leftOut.some(({ cause }) => cause === 'over-budget') === true;
  const doubtOf = (subject: string): ResultStatement['doubt'] =>
    isCut || (isSearchCut && subject.startsWith('weakness/')) ? 'beyond the limit' : undefined;

  const all = new Map<string, ResultStatement>();
  for (const [subject, rows] of Map.groupBy(
    card.risks.filter((row) => !isOwn(row) && !totals.includes(row.id)),
    rowSubject,
  )) {
    const states = rows.map((row) =>
      [row.class, ...row.flows.filter((flow) => isWritten(flow) || !isLostPlace(row.id)).toSorted()].join(' '),
    );
    // The seconds of a row are those of its first flow.
    const [{ flows, secondsPerYear }] = rows;
    all.set(subject, {
      state: `is ${states.toSorted().join(', ')}`,
      harm: flows.length === 1 ? secondsPerYear : null,
      doubt: doubtOf(subject),
    });
  }
  for (const trial of card.faults.filter(({ fault }) => faults.includes(fault))) {
    const objectives = trial.objectives.filter(({ flow }) => flow === undefined || isWritten(flow) || !isPlace(trial.component));
    const passed = survives({ ...trial, objectives });
    all.set(trial.fault, { state: verdictWord(passed), doubt: passed === null ? doubtOf(trial.fault) : undefined });
  }
  return { subjects: [...all.keys()], about: (subject) => all.get(subject) ?? { state: 'is absent', doubt: doubtOf(subject) } };
}
