import { solveArchitecture } from '../../analysis/solve.js';
import { flowDetailOf, isSequenceFormat, SEQUENCE_FORMATS, tooLong, type Format, type Theme } from '../../features/diagram/index.js';
import type { Architecture } from '../../model/index.js';
import { codeList } from './arguments.js';

interface SequenceOptions {
  readonly flow: string | undefined;
  readonly format: Format;
  readonly view: string | null;
  readonly theme: Theme;
}

/** The result of `draw` with `sequence`. */
export function drawSequence(architecture: Architecture, { flow, format, view, theme }: SequenceOptions): string {
  if (flow === undefined || view !== null) throw new TypeError('The option `sequence` of `draw` needs `flow`, and takes no `view`.');
  if (!isSequenceFormat(format))
    throw new RangeError(`The formats of a sequence are ${codeList(Object.keys(SEQUENCE_FORMATS))}, not \`${format}\`.`);
  const detail = flowDetailOf(architecture, flow, solveArchitecture(architecture));
  const refusal = format === 'svg' ? tooLong(detail) : null;
  if (refusal !== null) throw new RangeError(refusal);
  return SEQUENCE_FORMATS[format](detail, theme);
}
