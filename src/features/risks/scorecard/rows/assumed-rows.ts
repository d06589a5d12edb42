// The rows whose harm rests on values or calls that the design marks as `assumed`. As for a finding or a verdict, an assumption counts for
// the load of everything that is connected to it. Harm that follows from the stated structure, such as a single machine, stays a fact.
import { assumptionsBehind, assumptionsText, type DesignAssumption } from '../../../../analysis/measure/index.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../../model/index.js';
import { isHarmfulCell, type FaultRow, type FaultTable } from '../../table/fault-table.js';
import { structuralAssumptionsOf } from '../structural-assumptions.js';
import { asSentence, effectText, faultName } from './cell-words.js';
import { isRuleRow, riskRow, type RankedRisk } from './ranked-risk.js';

type QuestionFields = Required<Pick<RankedRisk, 'guess' | 'question' | 'statement'>>;

/** Empty without assumptions. */
export function assumedMark(assumptions: readonly DesignAssumption[]): Pick<RankedRisk, 'guess'> {
  return assumptions.length > 0 ? { guess: guessText(assumptions) } : {};
}

function guessText(assumptions: readonly DesignAssumption[]): string {
  return `That rests on assumptions (${assumptionsText(assumptions)})`;
}

function questionText(assumptions: readonly DesignAssumption[]): string {
  return `Do the assumptions hold (${assumptionsText(assumptions)})?`;
}

function asking(assumptions: readonly DesignAssumption[], statement: string): QuestionFields {
  return { question: { text: questionText(assumptions), answers: [] }, guess: guessText(assumptions), statement };
}

/** The question of a loss that only overloads `component`. Null without assumptions. */
export function assumedOverloadQuestion(component: string, trial: FaultRow, design: Architecture): QuestionFields | null {
  const assumptions = assumptionsBehind(design, component);
  const cells = trial.cells.filter(isHarmfulCell);
  const harm = `${faultName(trial)} ${cells.length > 0 ? effectText(cells) : 'breaks an expectation'}`;
  return assumptions.length > 0 ? asking(assumptions, `If so, ${harm}`) : null;
}

/** The same row as a question. It stays as it is without assumptions. */
export function askedOn(assumptions: readonly DesignAssumption[], row: RankedRisk): RankedRisk {
  if (assumptions.length === 0) return row;
  const harm = asSentence(row.statement ?? row.cause ?? row.title);
  return { ...row, section: 'questions', ...asking(assumptions, `${questionText(assumptions)} They lead to this result. ${harm}`) };
}

/**
 * Asks about the measured harm outside of the table: failures without a fault, lost data, and the outages of providers. A finding or a
 * verdict that still fails needs no assumption, and neither does a row with the same cause.
 */
export function withAssumedHarms(rows: readonly RankedRisk[], design: Architecture): RankedRisk[] {
  const byJudged = Map.groupBy(rows, (row) => isRuleRow(row) || row.expectations.length > 0 || row.scenarios.length > 0);
  const certain = new Set(byJudged.get(true)?.flatMap(({ section, covers }) => covers.map((id) => `${section} ${id}`)));
  const open = new Set(byJudged.get(false)?.filter(({ section, covers }) => !covers.some((id) => certain.has(`${section} ${id}`))));
  return rows.map((row) => (open.has(row) ? askedOn(assumptionsOfHarm(row, design), row) : row));
}

function assumptionsOfHarm(row: RankedRisk, design: Architecture): readonly DesignAssumption[] {
  if (row.section === 'faultless' && row.class === 'failing') return assumptionsBehind(design, row.component);
  const component = componentAt(design, row.component ?? '');
  const isStructural = row.section === 'data' || (row.section === 'faults' && row.id.startsWith('provider/'));
  return component && isStructural ? structuralAssumptionsOf([component], row.flows, design) : [];
}

/** No trial is passed on an assumption. The row is only a detail when one of `others` asks its question. */
export function assumedPassRows(table: FaultTable | undefined, others: readonly RankedRisk[], design: Architecture): RankedRisk[] {
  const assumptions = assumptionsBehind(design, null);
  const [first] = assumptions;
  const measured = table?.rows.filter(({ cells }) => cells.some((cell) => cell.outcome === 'ok' || isHarmfulCell(cell))) ?? [];
  if (!first || measured.length === 0) return [];
  const text = questionText(assumptions);
  return [
    riskRow({
      id: 'assumed/values',
      class: 'advice',
      section: others.some(({ question }) => question?.text === text) ? 'advice' : 'questions',
      priority: 'low',
      title: 'The trials use assumed values',
      ...asking(assumptions, `${text} All trials use them`),
      harm: 'not known',
      trials: measured.flatMap(({ id, cells }) => (cells.some(isHarmfulCell) ? [] : id)),
      file: first.source.file,
      line: first.source.start.line + 1,
    }),
  ];
}
