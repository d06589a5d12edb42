// The record of `report --no-fixes`, with all rows of its sections.
import { scorecard } from '../../src/api/scorecard.js';
import { solve } from '../../src/api/solve.js';
import { paragraph } from '../../src/features/report/document/blocks.js';
import { documentLines } from '../../src/features/report/document/terminal.js';
import { headlineSpans, sectionBlock } from '../../src/features/risks/scorecard/view/blocks.js';
import { reportView } from '../../src/features/risks/scorecard/view/index.js';
import { withStore } from '../support/store.js';
import { architectureOf, labelOf, type RecordedDesign } from './designs.js';
import { recordText, unpadded, UNWRAPPED } from './lines.js';

export async function reportText(design: RecordedDesign): Promise<string> {
  // The table does not depend on the scenarios of the design.
  const solved = solve({ ...(await architectureOf(design)), scenarios: [] }, { joins: 'equal', showsVerdicts: true });
  const { headline, sections } = reportView(await withStore(() => scorecard(solved, { extent: 'summary' })));
  const blocks = [paragraph(headlineSpans(headline)), ...sections.map((each) => sectionBlock(each, labelOf))];
  return recordText(blocks.map((block) => documentLines([block], UNWRAPPED).map(unpadded)));
}
