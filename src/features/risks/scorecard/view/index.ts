// The one view of a scorecard, which the text, the documents, the MCP server and the panel show.
import { assumedLineOf } from '../../../report/assumed-structure.js';
import { isHarmfulCell } from '../../table/fault-table.js';
import type { Scorecard } from '../card.js';
import { loadLimitText } from '../rows/load-limit.js';
import { isLittleHeadroom, RISK_SECTIONS, type RiskSection } from '../rows/ranked-risk.js';
import { headlineOf } from './headline.js';
import type { NumberedRisk, ReportView, ViewLine, ViewSection } from './report-view.js';
import { detailOf, statementOf } from './row-text.js';
import { tableView } from './table-view.js';
import { yearTexts } from './year.js';

export type { NumberedRisk, ReportView, ViewCell, ViewLine, ViewRow, ViewSection, ViewTable } from './report-view.js';
export { fixFacts, fixSentence } from './row-text.js';

const TITLES: Readonly<Record<RiskSection, string>> = {
  faultless: 'Without a fault',
  data: 'Lost data and work',
  faults: 'Faults',
  spreads: 'Spreads or does not end',
  questions: 'Questions',
  advice: 'Advice',
};

export function reportView(card: Scorecard): ReportView {
  const risks = card.risks.map((row, index) => ({ number: index + 1, row }));
  const table = card.table ? tableView(card.table, risks) : null;
  const inTable = new Set(card.table?.rows.flatMap(({ id, cells }) => (cells.some(isHarmfulCell) ? id : [])));
  const sections = RISK_SECTIONS.map((id): ViewSection => {
    const isPending = card.pending?.includes(id) ?? false;
    const lines = linesOf(risks.filter(({ row }) => row.section === id && !(id === 'faults' && inTable.has(row.id))));
    return {
      id,
      title: id === 'faultless' && card.scenarios.length > 0 ? `${TITLES[id]}, and in the written scenarios` : TITLES[id],
      isPending,
      table: id === 'faults' ? table : null,
      lines,
      notes: isPending && id !== 'questions' ? [] : notesOf(id, card, lines),
    };
  });
  return { headline: headlineOf(card), sections };
}

function linesOf(risks: readonly NumberedRisk[]): ViewLine[] {
  return [...Map.groupBy(risks, ({ row }) => statementOf(row))].flatMap(([text, [first, ...others]]) =>
    first ? { ...first, others, text, detail: detailOf(first.row, text) } : [],
  );
}

function notesOf(id: RiskSection, card: Scorecard, lines: readonly ViewLine[]): string[] {
  if (id === 'faults') return yearTexts(card);
  if (id === 'questions') return [assumedLineOf(card.assumedStructure)?.text ?? []].flat();
  if (id !== 'faultless') return [];
  const scalability = card.lines.find(({ aspect }) => aspect === 'scalability');
  // An open verdict could fail at the stated load already.
  const isDecided = card.expectations.every(({ passed }) => passed !== null);
  const limit = scalability && isDecided && !lines.some(({ row }) => isLittleHeadroom(row)) ? loadLimitText(scalability) : null;
  const text = [lines.length === 0 && 'No certain failure was found.', limit].filter(Boolean).join(' ');
  return text === '' ? [] : [text];
}
