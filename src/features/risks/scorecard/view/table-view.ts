// The table of fault against flow, in words.
import { sumBy } from '../../../../base/index.js';
import { formatQuantity } from '../../../../model/index.js';
import {
  isHarmfulCell,
  type FaultCell,
  type FaultRow,
  type FaultTable,
  type HarmfulCell,
  type TrialType,
} from '../../table/fault-table.js';
import { cellSentence, durationText, isTotal, isWholeLoss, shareText, trialVariantOf } from '../rows/cell-words.js';
import type { NumberedRisk, ViewCell, ViewRow, ViewTable } from './report-view.js';
import { detailOf } from './row-text.js';

const KINDS: Readonly<Record<TrialType, string>> = {
  machine: 'machine lost',
  zone: 'zone lost',
  region: 'region lost',
  hang: 'hang',
  surge: 'surge',
  flush: 'flush',
  restart: 'restart',
};

export function tableView({ flows, rows }: FaultTable, risks: readonly NumberedRisk[]): ViewTable {
  const total = sumBy(flows, ({ rate }) => rate);
  const byId = new Map(risks.filter(({ row }) => row.trials?.includes(row.id)).map((each) => [each.row.id, each]));
  const guessed = new Set(risks.flatMap(({ row }) => (row.guess === undefined ? [] : (row.trials ?? []))));
  const explained = new Set(risks.flatMap(({ row }) => (row.section === 'spreads' ? (row.trials ?? []) : [])));
  const all = rows.map((trial): ViewRow => {
    const risk = byId.get(trial.id) ?? null;
    const isGuess = guessed.has(trial.id);
    return {
      trial,
      kind: kindOf(trial),
      subject: subjectOf(trial),
      risk,
      isExplained: explained.has(trial.id),
      detail: risk ? detailOf(risk.row, risk.row.basis ?? '') : '',
      cells: trial.cells.map((cell) => cellView(cell, isGuess, !trial.cells.some(isHarmfulCell))),
    };
  });
  const isUnharmed = ({ trial, risk }: ViewRow): boolean => risk === null && trial.cells.every(({ outcome }) => outcome === 'ok');
  const unharmed = all.filter(isUnharmed);
  const place = ({ risk }: ViewRow): number => risk?.number ?? Number.MAX_SAFE_INTEGER;
  const byType = Map.groupBy(
    all.filter((row) => !isUnharmed(row)),
    ({ trial }) => trial.type,
  );
  const shown = [...byType.values()].flatMap((same) => same.toSorted((a, b) => place(a) - place(b)));
  return {
    columns: flows.map(({ name, rate }) => ({ flow: name, share: flows.length > 1 && total > 0 ? shareText(rate / total) : '' })),
    rows: shown,
    unharmed,
    unharmedText: unharmed.length > 0 ? `All flows are ok after: ${trialNames(unharmed)}.` : '',
    legend: legendOf(all),
  };
}

function isMarked({ text }: ViewCell): boolean {
  return text.endsWith('?');
}

export function legendOf(rows: readonly ViewRow[]): string {
  const cells = rows.flatMap((row) => row.cells);
  const load = Math.min(1, ...rows.map(({ trial }) => trial.load ?? 1));
  const parts = [
    load < 1 ? `at ${shareText(load)} of the load` : '',
    cells.some(({ grade }) => grade === 'warning') ? 'a time is that until recovery' : '',
    cells.some(isMarked) ? '? rests on an assumption' : '',
  ];
  return parts.filter(Boolean).join('; ');
}

/** ``machine lost (`a`, `b`), flush (`c`)``. */
export function trialNames(rows: readonly ViewRow[]): string {
  const nameOf = ({ subject, cells }: ViewRow): string => `\`${subject}\`${cells.some(isMarked) ? '?' : ''}`;
  return [...Map.groupBy(rows, ({ trial, kind }) => (trial.type === 'hang' ? KINDS.hang : kind))]
    .map(([kind, same]) => `${kind} (${same.map(nameOf).join(', ')})`)
    .join(', ');
}

function subjectOf(trial: FaultRow): string {
  const { type, subject } = trial;
  const variant = trialVariantOf(trial);
  if (variant === '') return subject;
  if (type === 'zone') return `${subject}.zone(${variant})`;
  return type === 'restart' ? `${subject} without ${variant}` : `${subject}.${variant}`;
}

function kindOf(trial: FaultRow): string {
  const { type, seconds } = trial;
  if (isWholeLoss(trial)) return 'lost';
  return type === 'hang' && seconds !== null ? `hang for ${formatQuantity(seconds, 'duration')}` : KINDS[type];
}

/** In a row with harm, only the harmful cells have the mark of a guess. */
function cellView(cell: FaultCell, isGuess: boolean, isUnharmed: boolean): ViewCell {
  const sentence = `${cellSentence(cell)}.`;
  if (isHarmfulCell(cell))
    return { cell, sentence, text: `${harmText(cell)}${isGuess ? '?' : ''}`, grade: cell.seconds === null ? 'bad' : 'warning' };
  if (cell.outcome === 'ok') return { cell, sentence, text: isGuess && isUnharmed ? 'ok?' : 'ok', grade: 'good' };
  return { cell, sentence, text: cell.outcome === 'pending' ? '…' : 'not measured', grade: 'unrated' };
}

function harmText(cell: HarmfulCell): string {
  const { outcome, seconds, share = 1 } = cell;
  const part = cell.isOverloaded ? 'overloaded' : `${shareText(share < 0.2 ? share : Math.round(20 * share) / 20)} fail`;
  const word = outcome === 'down' && !isTotal(cell) ? part : outcome;
  return seconds === null ? word : `${word} ${cell.isAtLeast ? '>' : cell.isAtMost ? '<' : ''}${durationText(seconds)}`;
}
