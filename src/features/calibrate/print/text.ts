import { withVariant } from '../../../model/index.js';
import { NO_STYLE, paragraphLines, plain, tableLines, type TextFormat } from '../../report/text.js';
import type { Calibration } from '../calibration.js';
import { headline, sectionsOf } from './sections.js';

const INDENT = '  ';

/** A calibration for the terminal. */
export function calibrationText(calibration: Calibration, details: boolean, { width = Infinity, style = NO_STYLE }: TextFormat): string[] {
  const { text, tone } = headline(calibration);
  return [
    `${style.heading(plain(withVariant(calibration.architecture, calibration)))}  ${style[tone](text)}`,
    ...sectionsOf(calibration, details).flatMap(({ heading, rows, align, paragraphs }) => [
      '',
      style.heading(heading),
      ...(rows.length > 0 ? tableLines(rows, { align, style, width: width - INDENT.length }) : []).map((line) => line && INDENT + line),
      ...paragraphs.flatMap((paragraph) => paragraphLines(plain(paragraph), width, INDENT)),
    ]),
  ];
}
