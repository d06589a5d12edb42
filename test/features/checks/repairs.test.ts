import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { applyEdits, format, withArchitecture } from '../../../language/index.js';
import { checkArchitecture, RULES } from '../../../src/features/checks/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import type { Architecture, Finding } from '../../../src/model/index.js';
import { CASES } from './cases.js';
import { canBeCopied, renamed } from './copies.js';
import { runs } from '../../support/campaign.js';
import { sampled } from '../../support/sample.js';
import { services } from '../../language/reading.js';

const FILE = 'file:///design.arch';

interface Step {
  readonly architecture: Architecture;
  readonly findings: readonly Finding[];
  /** The text after the chosen fix. Null when no fix was left. */
  readonly next: string | null;
  /** The code and the title of the fix, for the message of a failing test. */
  readonly made: string;
}

/** Reads, solves and checks a text, and applies one fix of one finding. */
async function step(text: string, choose: (count: number) => number): Promise<Step> {
  return withArchitecture(
    services,
    { uri: FILE, text },
    { read: () => undefined, list: () => [] },
    ({ architecture, findings: wrong }, editsOf) => {
      if (!architecture) throw new Error(`${wrong.map(({ message }) => message).join('; ')}\n${text}`);
      const findings = checkArchitecture(architecture, solveArchitecture(architecture));
      const repairable = findings.filter(({ fixes }) => fixes.length > 0);
      const finding = repairable[choose(repairable.length)];
      const fix = finding?.fixes[choose(finding.fixes.length)];
      if (!finding || !fix) return { architecture, findings, next: null, made: '' };
      const edits = editsOf(fix.changes)?.get(FILE);
      expect(edits, `${finding.code}: ${fix.title} means nothing in\n${text}`).toBeDefined();
      return { architecture, findings, next: applyEdits(text, edits ?? []), made: `${finding.code}: ${fix.title}` };
    },
  );
}

/** Maximum number of fixes until no fixable finding is left. */
const MOST = 80;

/** Applies fixes until no fixable finding is left. Each text on the way must be valid, and its format must be stable. */
async function repairAll(text: string, choose: (count: number) => number): Promise<readonly Finding[]> {
  const seen = new Set<string>();
  const made: string[] = [];
  for (let current = text; ;) {
    expect(seen.has(current), `it was there before: ${made.join(' | ')}\n${current}`).toBe(false);
    expect(made.length, `${made.join(' | ')}\n${current}`).toBeLessThan(MOST);
    seen.add(current);
    const canonical = format(current);
    expect(canonical, current).not.toBeNull();
    expect(format(canonical ?? '')).toBe(canonical);
    const { findings, next, made: last } = await step(current, choose);
    if (next === null) return findings;
    made.push(last);
    current = next;
  }
}

/** Pseudorandom numbers from 0 to 1 from a seed (mulberry32). */
function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

describe('applying all fixes of a design leaves no fixable finding', () => {
  // The rules with a standard include all security rules. Each of their cases runs in every tier.
  const ofStandards = CASES.filter(([code]) => RULES.some((rule) => rule.code === code && rule.standard !== null));
  const others = CASES.filter((each) => !ofStandards.includes(each));

  test.each([...ofStandards, ...sampled('repaired cases', others, 15)])('%s: %s', async (_, __, wrong) => {
    const left = await repairAll(wrong, () => 0);
    expect(left.filter(({ fixes }) => fixes.length > 0)).toEqual([]);
  });
});

describe('applying all fixes of a design with common mistakes leaves no fixable finding', () => {
  const folder = 'test/features/checks/broken';
  test.each(readdirSync(folder))('%s', async (file) => {
    const left = await repairAll(readFileSync(`${folder}/${file}`, 'utf8'), () => 0);
    expect(left.filter(({ fixes }) => fixes.length > 0)).toEqual([]);
  });
});

const PARTS = 7;

/** A design with several mistakes, chosen by the given function. */
async function largeDesign(any: (count: number) => number): Promise<string> {
  const parts: string[] = [];
  while (parts.length < PARTS) {
    const [, , wrong] = CASES[any(CASES.length)] ?? ['', '', ''];
    if (canBeCopied(wrong)) parts.push(await renamed(wrong, `_${parts.length}`));
  }
  return parts.join('\n');
}

describe('applying all fixes of a large design in random order leaves no fixable finding', { tags: 'release' }, () => {
  test.each(Array.from({ length: runs(3, 24) }, (_, index) => index + 1))('design %i', async (seed) => {
    const next = random(seed);
    const any = (count: number): number => Math.floor(next() * count);
    const left = await repairAll(await largeDesign(any), any);
    expect(left.filter(({ fixes }) => fixes.length > 0)).toEqual([]);
  });
});
