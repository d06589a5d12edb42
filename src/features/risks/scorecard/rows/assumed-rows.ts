// The rows whose harm rests on values or calls that the design marks as `assumed`. As for a finding or a verdict, an assumption counts for
// everything that is connected to it. Harm that follows from the structure, such as the loss of a single machine, stays a fact.
import { assumptionsBehind, assumptionsText } from '../../../../analysis/measure/index.js';
import { groupBy } from '../../../../base/index.js';
import type { Architecture } from '../../../../model/index.js';
import { isHarmfulCell, type FaultRow, type FaultTable } from '../../table/fault-table.js';
import { asSentence, effectText, faultName } from './cell-words.js';
import { isRuleRow, riskRow, type RankedRisk } from './ranked-risk.js';

/** `subject` is a component, or null for the whole design. Null without assumptions. */
function wordsOf(subject: string | null, design: Architecture): { readonly question: string; readonly guess: string } | null {
  const assumptions = assumptionsBehind(design, subject);
  if (assumptions.length === 0) return null;
  const text = assumptionsText(assumptions);
  return { question: `Do the assumptions hold (${text})?`, guess: `That rests on assumptions (${text})` };
}

/** The mark of a harm that the load can cause or prolong. Empty without assumptions. */
export function assumedLoadMark(subject: string | null, design: Architecture): Pick<RankedRisk, 'guess'> {
  const words = wordsOf(subject, design);
  return words ? { guess: words.guess } : {};
}

/** The question of a loss that only overloads `component`. Null without assumptions. */
export function assumedOverloadQuestion(
  component: string,
  trial: FaultRow,
  design: Architecture,
): Pick<RankedRisk, 'guess' | 'question' | 'statement'> | null {
  const words = wordsOf(component, design);
  const cells = trial.cells.filter(isHarmfulCell);
  return (
    words && {
      question: { text: words.question, answers: [] },
      guess: words.guess,
      statement: `If so, ${faultName(trial)} ${cells.length > 0 ? effectText(cells) : 'breaks an expectation'}`,
    }
  );
}

/** Turns the measured failures without a fault into questions. A finding or a verdict that still fails needs no assumption. */
export function withAssumedFailures(rows: readonly RankedRisk[], design: Architecture): RankedRisk[] {
  const failing = rows.filter((row) => row.section === 'faultless' && row.class === 'failing');
  const byJudged = groupBy(failing, (row) => isRuleRow(row) || row.expectations.length > 0);
  const certain = new Set(byJudged.get(true)?.flatMap(({ covers }) => covers));
  const open = new Set(byJudged.get(false)?.filter(({ covers }) => !covers.some((id) => certain.has(id))));
  return rows.map((row) => {
    const words = open.has(row) ? wordsOf(row.component, design) : null;
    if (!words) return row;
    const harm = asSentence(row.statement ?? row.cause ?? row.title);
    return {
      ...row,
      section: 'questions',
      question: { text: words.question, answers: [] },
      guess: words.guess,
      statement: `${words.question} If so, the following happens without a fault. ${harm}`,
    };
  });
}

/** No trial is passed on an assumption. The row is only a detail when one of `others` asks its question. */
export function assumedPassRows(table: FaultTable | undefined, others: readonly RankedRisk[], design: Architecture): RankedRisk[] {
  const [first] = assumptionsBehind(design, null);
  const words = wordsOf(null, design);
  const measured = table?.rows.filter(({ cells }) => cells.some((cell) => cell.outcome === 'ok' || isHarmfulCell(cell))) ?? [];
  if (!first || !words || measured.length === 0) return [];
  return [
    riskRow({
      id: 'assumed/values',
      class: 'advice',
      section: others.some(({ question }) => question?.text === words.question) ? 'advice' : 'questions',
      priority: 'low',
      title: 'The trials use assumed values',
      statement: `${words.question} All trials use them`,
      question: { text: words.question, answers: [] },
      guess: words.guess,
      harm: 'not known',
      trials: measured.flatMap(({ id, cells }) => (cells.some(isHarmfulCell) ? [] : id)),
      file: first.source.file,
      line: first.source.start.line + 1,
    }),
  ];
}
