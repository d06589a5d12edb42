// The record of `check --details` and `solve --no-simulate`, with the verdicts as `check` tests them.
// The sentences and the numbers come from the printers of these commands.
import { capacityTable, openEnvironments } from '../../src/api/capacity.js';
import { checkEnvironments } from '../../src/api/check-environments.js';
import { isFailedExpectation } from '../../src/features/checks/index.js';
import { costSection } from '../../src/features/report/bill-sections.js';
import { answerCapacity, capacityTableLines, entriesOfRun } from '../../src/features/report/capacity-table.js';
import { overviewSection } from '../../src/features/report/run-overview.js';
import { causeSection, expectationSection, verdictDetailSection } from '../../src/features/report/verdict-sections.js';
import { printChecked } from '../../src/hosts/cli/output/checked.js';
import { reportedFinding, type ReportedFinding } from '../../src/hosts/cli/output/json.js';
import { problemsOf } from '../../src/hosts/cli/output/results.js';
import type { Terminal } from '../../src/hosts/cli/output/terminal.js';
import { DISK, labelOf, sourceOf, type RecordedDesign } from './designs.js';
import { recordText, sectionLines, unpadded, UNWRAPPED, withoutPriceDates } from './lines.js';

export async function answerText(design: RecordedDesign): Promise<string> {
  const source = sourceOf(design);
  const { first, findings } = await checkEnvironments(source, DISK, { joins: 'equal' }, (each) => reportedFinding(each, labelOf, ''));
  const checked = findingLines(
    findings.flatMap(({ row, environments, suppressionReason }) => (suppressionReason === null ? { ...row, environments } : [])),
  );
  const { architecture, results } = first;
  if (!architecture || !results) return recordText([checked, ['The text has errors, so it is not solved.']]);

  const rows = capacityTable({ architecture, results }, { environments: await openEnvironments(architecture, source, DISK) });
  const problems = problemsOf(
    first.findings.filter((each) => !isFailedExpectation(each)),
    labelOf,
  );
  const capacity = entriesOfRun(answerCapacity(rows, [null], problems, 'main'), results, 0);
  return recordText([
    checked,
    ...[expectationSection(results), causeSection(results), verdictDetailSection(results)].map(sectionLines),
    capacityTableLines(capacity, false, UNWRAPPED).map(unpadded),
    sectionLines(overviewSection(results, Infinity)),
    sectionLines(costSection(results)).map(withoutPriceDates),
  ]);
}

function findingLines(findings: readonly ReportedFinding[]): string[] {
  const lines = [findings.length > 0 ? 'Findings' : 'No findings'];
  const line = (text = ''): void => void lines.push(unpadded(`  ${text}`));
  printChecked(findings, true, { ...UNWRAPPED, line } as Terminal);
  return lines;
}
