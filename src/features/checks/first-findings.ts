// The findings with which an imported design begins.
import type { Architecture, Finding } from '../../model/index.js';
import { ruleOfFinding } from './rule-lookup.js';

const SHOWN = 3;

export interface FirstFinding extends Pick<Finding, 'code' | 'message'> {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/** Three warnings or errors that rest on no assumption, from the files with `defaults: assumed`. `findings` has the worst first. */
export function firstOf(findings: readonly Finding[], { assumedDefaults = [] }: Architecture): FirstFinding[] {
  const files = new Set(assumedDefaults.map(({ file }) => file));
  const stated = findings.filter(
    ({ severity, assumed, source }) => !assumed && files.has(source.file) && (severity === 'error' || severity === 'warning'),
  );
  const delayOf = (finding: Finding): number => (ruleOfFinding(finding)?.isUsuallyKnown ? 1 : 0);
  // Each rule has its turn before any has a second.
  return [...Map.groupBy(stated, ({ code }) => code).values()]
    .flatMap((own) => own.map((finding, turn) => ({ finding, rank: 2 * turn + delayOf(finding) })))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, SHOWN)
    .map(({ finding: { code, message, source } }) => ({ code, message, file: source.file, line: source.start.line + 1 }));
}
