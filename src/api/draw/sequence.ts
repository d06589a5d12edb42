import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { flowDetailOf, SEQUENCE_FORMATS, sequenceWithHidden, tooLong, type FlowDetail } from '../../features/diagram/index.js';
import type { Architecture } from '../../model/index.js';
import { requireFlow, THE_DESIGN } from '../names.js';
import { TooLarge } from '../refusal.js';
import { solve } from '../solve.js';
import { hiddenBy, themeOf, type PictureOptions } from './options.js';

export interface SequenceOptions extends PictureOptions {
  readonly flow: string;
  readonly format?: keyof typeof SEQUENCE_FORMATS;
  /** The results of `solve`, when the caller has them already. */
  readonly solved?: Results;
}

export interface Sequence {
  readonly detail: FlowDetail;
  /** Writes the diagram in the format and the theme of the options. */
  readonly text: () => string;
}

/** Draws a flow as a sequence diagram. */
export function drawSequence(architecture: Architecture, options: SequenceOptions): Sequence {
  const { subject = THE_DESIGN, format = 'svg', flow, solved } = options;
  requireFlow(subject, flow, architecture);
  const detail = sequenceWithHidden(flowDetailOf(architecture, flow, solved ?? solve(architecture).results), hiddenBy(options));
  const excess = format === 'svg' ? tooLong(detail) : null;
  if (excess !== null) throw new TooLarge(excess);
  return { detail, text: () => SEQUENCE_FORMATS[format](detail, themeOf(options)) };
}
