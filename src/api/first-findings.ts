import { firstOf, type FirstFinding } from '../features/checks/first-findings.js';
import type { Configuration } from '../features/checks/index.js';
import { check } from './check.js';
import { open } from './open.js';

/** Checks a new import. Equal findings are joined, as in its diagram. */
export async function firstFindings(uri: string, text: string, configuration: Configuration): Promise<FirstFinding[]> {
  const { findings, architecture } = check(await open({ uri, text }), { configuration, joinsEqual: true });
  return architecture ? firstOf(findings, architecture) : [];
}

/** Puts the findings after the first line of the summary of an import. */
export function summaryWith(findings: readonly FirstFinding[], summary: readonly string[], design: string): readonly string[] {
  const lines = findings.map(({ line, message, code }) => `  ${design}:${line}  ${message}  ${code}`);
  return lines.length === 0 ? summary : summary.toSpliced(1, 0, '', 'Findings from stated facts', ...lines);
}
