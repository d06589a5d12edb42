// All rows of a scorecard, in the order of the sections. Nothing is ranked across sections.
import type { ScheduledOutcome } from '../../../../analysis/probe/index.js';
import { memoiseByObject } from '../../../../base/index.js';
import type { RunResults } from '../../../../catalogue/contracts/metrics/results.js';
import type { RuleContext } from '../../../../catalogue/contracts/rule.js';
import type { Architecture, Finding } from '../../../../model/index.js';
import { contextOf } from '../../../checks/context.js';
import type { Anomaly } from '../../../report/anomalies.js';
import type { Weakness } from '../../weaknesses/weakness.js';
import type { FaultLosses, FirstStep, Scorecard } from '../card.js';
import { assumedPassRows, withAssumedHarms } from './assumed-rows.js';
import { budgetRows } from './budget-rows.js';
import { copyRows } from './copy-rows.js';
import { anomalyRows, lostWorkRows, lostWriteRows } from './data-rows.js';
import { faultRows, isExpected } from './fault-rows.js';
import { aspectRows, findingRows } from './finding-rows.js';
import { fillingDiskRows } from './full-storage.js';
import { redundancyQuestions } from './guessed-rows.js';
import { lateRows } from './late-rows.js';
import { RISK_SECTIONS, type RankedRisk } from './ranked-risk.js';
import { expectationRows, openVerdictRows, scenarioRows } from './verdict-rows.js';
import { weaknessRows } from './weakness-rows.js';

const FIRST_STEPS = 3;

export interface RowSources {
  readonly architecture: Architecture;
  readonly solved: RunResults;
  readonly findings: readonly Finding[];
  /** The anomalies of the run without faults and of the fixed list. */
  readonly anomalies: readonly Anomaly[];
  /** The runs of the schedules without a fault. */
  readonly scheduled: readonly ScheduledOutcome[];
  /** The simulated partitions. */
  readonly cuts: readonly FaultLosses[];
}

type Measurements = Pick<
  Scorecard,
  'lines' | 'expectations' | 'scenarios' | 'faults' | 'anomalies' | 'errorBudget' | 'table' | 'weaknesses' | 'assumedStructure'
>;

const contextsOf = memoiseByObject((architecture: Architecture) =>
  memoiseByObject((solved: RunResults): RuleContext => contextOf(architecture, solved)),
);

/**
 * The rows that need no run come first in their section, and no later result changes their lines. The rows that only the trials of a whole
 * report show follow all sections, so the others have the same numbers in both extents.
 */
export function riskRows(card: Measurements, sources: RowSources): Pick<Scorecard, 'risks' | 'firstSteps'> {
  const { architecture: design, findings, cuts } = sources;
  const context = contextsOf(design)(sources.solved);
  const { faults, weaknesses = [] } = card;
  const found = findingRows(findings, design);
  const aspects = aspectRows(card.lines, design);
  const budget = budgetRows(card.errorBudget, design);
  const verdicts = expectationRows(card.expectations, card.errorBudget, design);
  // The question of a verdict is shorter than that of its finding.
  const failing = [...verdicts.filter(isQuestion), ...found, ...fillingDiskRows(context), ...verdicts.filter((row) => !isQuestion(row))];
  const hasOverload = failing.some(({ covers }) => covers.some((id) => id.startsWith('load/')));
  const harmful = faultRows(card, budget, context);
  const scenarios = scenarioRows(card.scenarios, budget, design);
  const taken = new Set([...harmful, ...scenarios].flatMap(({ covers }) => covers));
  const asked = new Set(harmful.flatMap(({ id, question }) => (question ? id : [])));
  const ids = new Set(card.table?.rows.map(({ id }) => id));
  const isListed = ({ trials, trigger }: Weakness): boolean => trigger.faults.length === 0 || trials.some((id) => ids.has(id));
  const tried = new Set(card.table?.rows.map(({ fault }) => fault));
  const losses = Map.groupBy(faults, ({ fault }) => tried.has(fault));
  const lostWrites = lostWriteRows(losses.get(true) ?? [], card, design);
  const own = [
    ...copyRows(findings, context),
    ...failing,
    ...lateRows(sources.scheduled, design),
    ...aspects.filter((row) => row.class === 'failing' && !hasOverload).slice(0, 1),
    ...lostWrites.filter(({ priority }) => priority === 'urgent'),
    ...lostWorkRows(card.table, design),
    ...lostWrites,
    ...anomalyRows(sources.anomalies, faults, design),
    ...harmful,
    ...budget.filter(({ id, section }) => !taken.has(id) || (section === 'faults' && id.startsWith('provider/'))),
    // An outage until the repair is the cause of its rows in the table.
    ...weaknessRows(
      weaknesses.filter((each) => isListed(each) && each.harm !== 'until-repair'),
      asked,
      context,
    ),
    ...scenarios,
    ...aspects.filter((row) => row.class !== 'failing'),
    ...openVerdictRows(card),
    ...redundancyQuestions(card, design),
  ];
  const asking = withAssumedHarms(own, design);
  const listed = [...asking, ...assumedPassRows(card.table, asking, design)];
  const further = [
    ...lostWriteRows([...(losses.get(false) ?? []), ...cuts], card, design),
    ...anomalyRows(card.anomalies, faults, design),
    ...weaknessRows(
      weaknesses.filter((each) => !isListed(each)),
      asked,
      context,
    ),
  ];
  const added = withAssumedHarms(further, design);
  const isAdvice = ({ section }: RankedRisk): boolean => section === 'advice';
  // The short text has no line for most hangs and surges, and one for a question, so the other numbers follow those that it prints.
  const rows = withGuessedLoads(listed, failing);
  const explained = new Set(rows.flatMap(({ section, trials = [] }) => (section === 'spreads' ? trials : [])));
  const brief = new Set(card.table?.rows.flatMap((trial) => (isExpected(trial, explained.has(trial.id)) ? trial.id : [])));
  const isRepeated = (row: RankedRisk): boolean =>
    !!row.question && !!row.statement && rows.find((each) => each.statement === row.statement) !== row;
  const byBrevity = Map.groupBy(rows, (row) => brief.has(row.id) || isRepeated(row));
  const ordered = [byBrevity.get(false) ?? [], byBrevity.get(true) ?? [], added].flatMap((some) =>
    bySection(some.filter((row) => !isAdvice(row))),
  );
  const risks = merged([...ordered, ...[...listed, ...added].filter(isAdvice)]);
  return { risks, firstSteps: firstStepsOf(risks) };
}

function isQuestion({ section }: RankedRisk): boolean {
  return section === 'questions';
}

/** The errors and the weaknesses of an overload are questions when all of its findings and verdicts, which are in `judged`, are. */
function withGuessedLoads(rows: readonly RankedRisk[], judged: readonly RankedRisk[]): RankedRisk[] {
  const loadsOf = (some: readonly RankedRisk[]): string[] => some.flatMap(({ covers }) => covers.filter((id) => id.startsWith('load/')));
  const certain = loadsOf(judged.filter(({ section }) => section === 'faultless'));
  const guessed = loadsOf(judged.filter(isQuestion)).filter((id) => !certain.includes(id));
  return rows.map((row) => (row.covers.some((id) => guessed.includes(id)) ? { ...row, section: 'questions' } : row));
}

function bySection(rows: readonly RankedRisk[]): RankedRisk[] {
  return RISK_SECTIONS.flatMap((name) => rows.filter(({ section }) => section === name));
}

/** Merges the rows of a section that share an id. Advice joins a row of any section. The earlier row gives the words. */
function merged(candidates: readonly RankedRisk[]): RankedRisk[] {
  const rows: RankedRisk[] = [];
  const places = new Map<string, number>();
  for (const row of candidates) {
    const keys = (section: string): string[] => row.covers.map((id) => `${section} ${id}`);
    const [at = rows.length] = keys(row.section).flatMap((key) => places.get(key) ?? []);
    const known = rows[at];
    rows[at] = known ? joined(known, row) : row;
    for (const key of [...keys(row.section), ...keys('advice')]) if (!places.has(key)) places.set(key, at);
  }
  return rows;
}

function joined(first: RankedRisk, second: RankedRisk): RankedRisk {
  const both = (field: 'covers' | 'flows' | 'expectations' | 'scenarios'): string[] => [...new Set([...first[field], ...second[field]])];
  const trials = [...new Set([...(first.trials ?? []), ...(second.trials ?? [])])];
  return {
    ...first,
    covers: both('covers'),
    flows: both('flows'),
    expectations: both('expectations'),
    scenarios: both('scenarios'),
    ...(trials.length > 0 && { trials }),
    replay: first.replay ?? second.replay,
    fix: first.fix ?? second.fix,
  };
}

function firstStepsOf(risks: readonly RankedRisk[]): FirstStep[] {
  return risks.slice(0, FIRST_STEPS).map(({ component, title, cause, fix, advice, replay, file, line }, at) => ({
    component,
    problem: cause === null ? title : `${title}: ${cause}`,
    fix: fix?.title ?? advice ?? (replay && `\`spandrel report --fix ${at + 1}\` searches for a fix`),
    file,
    line,
  }));
}
