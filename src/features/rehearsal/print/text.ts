// A rehearsal for a terminal.
import { metricText } from '../../../catalogue/contracts/metrics/value-text.js';
import { group, paragraph, type Block } from '../../report/document/blocks.js';
import { documentLines } from '../../report/document/terminal.js';
import { mark, markCell } from '../../report/metric-text.js';
import type { Cell, TextFormat } from '../../report/text.js';
import type { FailedProbe } from '../probe/probe.js';
import type { Rehearsal } from '../rehearsal.js';
import { courseRows } from './course.js';
import { codeLines } from './differences.js';
import { crashLog, type LogWords } from './log.js';
import { probeWords } from './probe.js';
import {
  extentText,
  limitTexts,
  REFUSALS,
  rehearsalTitle,
  roleGroups,
  SIMULATED_ONLY,
  unansweredTexts,
  unplayedFaultTexts,
  unsentSampleTexts,
  verdictRemark,
  verdictValue,
  withheldEnvTexts,
  withheldTexts,
} from './words.js';

const CODE_MARKS = { differs: false, matches: true, untested: null } as const;

function heading(...texts: string[]): Cell[] {
  return texts.map((text) => ({ text, tone: 'detail' }));
}

function verdictRows({ verdicts }: Rehearsal): Cell[][] {
  const rows = verdicts.map(({ measured, simulated, isSimulatedOnly }): Cell[] => [
    [isSimulatedOnly ? { text: SIMULATED_ONLY.mark } : markCell(measured.passed), { text: ` ${measured.text}` }],
    isSimulatedOnly ? SIMULATED_ONLY.value : verdictValue(measured),
    `${mark(simulated)} ${verdictValue(simulated)}`,
  ]);
  return [heading('Expectation', 'Measured', 'Simulated'), ...rows];
}

/** Replaces the verdicts of a run without expectations. */
function flowRows({ measured, simulated }: Rehearsal): Cell[][] {
  const rows = Object.keys(measured.flows).flatMap((flow) =>
    ['p95', 'errors'].map((metric) => {
      const values = [measured, simulated].map(({ flows }) => flows[flow]?.[metric]);
      return [`${metric}(${flow})`, ...values.map((each) => metricText(each?.value ?? null, each?.unit ?? '1', 'simulated'))];
    }),
  );
  return [heading('No expectations', 'Measured', 'Simulated'), ...rows];
}

/** Verdicts with the same remark share its line. */
function remarksOf({ verdicts }: Rehearsal): string[] {
  return [...Map.groupBy(verdicts, verdictRemark)].flatMap(([remark, own]) => {
    const subject = own.length > 1 && own.length === verdicts.length ? 'All' : own.map(({ measured }) => measured.text).join(', ');
    return remark === null ? [] : `${subject}: ${remark}`;
  });
}

function stoppedLines(rehearsal: Rehearsal, failed: FailedProbe, format: TextFormat): string[] {
  const { problem, exchange, advice, log } = probeWords(failed);
  const blocks: Block[] = [
    paragraph([{ text: rehearsalTitle(rehearsal), tone: 'heading' }, { text: ', stopped before the load' }]),
    paragraph([markCell(false), { text: ` ${problem}` }]),
    { type: 'table', head: [], rows: exchange.map((row) => [...row]) },
    paragraph(advice),
    group(
      'tight',
      [...unsentSampleTexts(rehearsal), ...withheldEnvTexts(rehearsal), ...rehearsal.notes].map((text) =>
        paragraph({ text, tone: 'detail' }),
      ),
    ),
  ];
  return [...documentLines(blocks, format), ...logLines(log)];
}

function logLines(log: LogWords | null): string[] {
  return log ? ['', log.title, ...log.lines.map((line) => `  ${line}`)] : [];
}

function refusedLines(rehearsal: Rehearsal, refusal: string, format: TextFormat): string[] {
  const reasons = rehearsal.refusal === 'no-fault' ? unplayedFaultTexts(rehearsal) : withheldTexts(rehearsal);
  const blocks = [
    paragraph([{ text: rehearsalTitle(rehearsal), tone: 'heading' }, { text: ', not rehearsed' }]),
    group(
      'tight',
      reasons.map((text) => paragraph([markCell(null), { text: ` ${text}` }])),
    ),
    paragraph(refusal),
  ];
  return documentLines(blocks, format);
}

export function rehearsalLines(rehearsal: Rehearsal, format: TextFormat = {}): string[] {
  if (rehearsal.refusal) return refusedLines(rehearsal, REFUSALS[rehearsal.refusal], format);
  if (rehearsal.failedProbe) return stoppedLines(rehearsal, rehearsal.failedProbe, format);
  const table = (rows: readonly Cell[][]): Block => ({ type: 'table', head: [], rows });
  const remarks = [
    ...unplayedFaultTexts(rehearsal),
    ...unsentSampleTexts(rehearsal),
    ...unansweredTexts(rehearsal),
    ...remarksOf(rehearsal),
  ].map((text) => paragraph(text));
  const limits = limitTexts(rehearsal).map((text) => paragraph({ text, tone: 'detail' }));
  const blocks = [
    paragraph([{ text: rehearsalTitle(rehearsal), tone: 'heading' }, { text: `, rehearsed for ${extentText(rehearsal)}` }]),
    table(rehearsal.verdicts.length > 0 ? verdictRows(rehearsal) : flowRows(rehearsal)),
    group('tight', remarks),
    table(courseRows(rehearsal)),
    table(codeLines(rehearsal).map(({ status, text }) => [[markCell(CODE_MARKS[status]), { text: ` ${text}` }]])),
    group('tight', [table(roleGroups(rehearsal).map(({ label, text }) => [label, text])), ...limits]),
  ];
  return [...documentLines(blocks, format), ...logLines(crashLog(rehearsal))];
}
