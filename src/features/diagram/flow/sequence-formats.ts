import { toSvgText } from '../drawing/svg.js';
import type { Theme } from '../drawing/theme.js';
import { renderSequence } from './draw-sequence.js';
import type { FlowDetail } from './flow.js';
import { toMermaidSequence } from './mermaid-sequence.js';

/** Text formats of a sequence diagram, by file extension. */
export const SEQUENCE_FORMATS = {
  svg: (detail: FlowDetail, theme: Theme): string => toSvgText(renderSequence(detail, theme)),
  mmd: (detail: FlowDetail): string => toMermaidSequence(detail),
} as const;

export function isSequenceFormat(format: string): format is keyof typeof SEQUENCE_FORMATS {
  return Object.hasOwn(SEQUENCE_FORMATS, format);
}
