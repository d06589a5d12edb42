// The findings with which an imported design begins.
import { groupBy } from '../../base/index.js';
import type { Architecture, Finding } from '../../model/index.js';

const SHOWN = 3;
/** The owner of a system usually knows where it has one copy or no backup. */
const USUALLY_KNOWN = /\/(?:spof|no-backup|no-redundancy|no-replica|no-copies)$|^backup\/missing$/;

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
  // Each rule has its turn before any has a second.
  return [...groupBy(stated, ({ code }) => code)]
    .flatMap(([code, own]) => own.map((finding, turn) => ({ finding, rank: 2 * turn + Number(USUALLY_KNOWN.test(code)) })))
    .sort((a, b) => a.rank - b.rank)
    .slice(0, SHOWN)
    .map(({ finding: { code, message, source } }) => ({ code, message, file: source.file, line: source.start.line + 1 }));
}
