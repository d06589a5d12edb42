import type { ComparedOptions } from '../../../api/options/request.js';
import type { OptionRow } from '../../../features/options/comparison.js';
import { declarationAt, type Architecture, type Span } from '../../../model/index.js';
import type { ShownOptions, SourceLine } from '../../../protocol/options.js';

/** A heading leads to the first error of its option, to its environment or to its file. */
export function sourcesOf({ comparison: { options, rows }, designs }: ComparedOptions): ShownOptions['sources'] {
  return options.map(({ file, environment, errors }, option) => {
    const design = designs[option];
    const heading = errors[0]?.source ?? design?.environments?.find(({ name }) => name === environment)?.source;
    return { heading: lineOf(heading) ?? { file, line: 1 }, cells: rows.map((row) => lineOf(design && sourceOfCell(row, option, design))) };
  });
}

function lineOf(span: Span | null | undefined): SourceLine | null {
  return span ? { file: span.file, line: span.start.line + 1 } : null;
}

/** The statement behind a cell: its expectation, its flow, or the component that it names. Null when the option writes none. */
function sourceOfCell(row: OptionRow, option: number, design: Architecture): Span | null {
  const named = (id: string | null | undefined): Span | null =>
    (id ? (declarationAt(design, id) ?? [...design.flows, ...design.scenarios].find(({ name }) => name === id))?.nameSource : null) ?? null;
  switch (row.type) {
    case 'expectation':
    case 'scenario': {
      const cell = row.cells[option];
      if (cell?.state !== 'known') return null;
      const owner = row.type === 'scenario' ? design.scenarios.find(({ name }) => name === row.scenario) : design;
      const written = cell.isBorrowed ? undefined : owner?.expectations.find(({ text }) => text === cell.result.text);
      return written?.source ?? named(cell.result.subject);
    }
    case 'latency':
    case 'completion':
      return named(row.flow);
    case 'cost': {
      const cell = row.cells[option];
      return cell?.state === 'known' ? named(cell.largest?.component) : null;
    }
    case 'load-limit': {
      const cell = row.cells[option];
      return cell?.state === 'known' ? named(cell.limit.breach?.bottleneck?.component) : null;
    }
    case 'error-budget': {
      const cell = row.cells[option];
      return cell?.state === 'known' ? named(cell.worst?.subject ?? row.flow) : null;
    }
    case 'parts':
      return null;
  }
}
