import { describe, expect, test } from 'vitest';
import { createArchServices, withArchitecture, type EditsOf } from '../../../language/index.js';
import { solveArchitecture } from '../../../src/analysis/index.js';
import { checkArchitecture } from '../../../src/features/checks/index.js';
import { applyFixes, type CheckedText } from '../../../src/hosts/cli/fix.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import type { Architecture } from '../../../src/model/index.js';
import type { Results } from '../../../src/catalogue/contracts/metrics/results.js';
import { Drawing } from '../../accuracy/engines/drawing.js';
import { randomDesign } from '../../accuracy/engines/random-design.js';
import { runs } from '../../support/campaign.js';
import { canBeCopied, renamed } from './copies.js';
import { CASES } from './cases.js';

const FILE = 'file:///design.arch';
const services = createArchServices({ library: LIBRARY });

interface Looked extends CheckedText {
  readonly architecture: Architecture | null;
  readonly results: Results | null;
}

const look = <T>(text: string, use: (looked: Looked, editsOf: EditsOf) => T): Promise<T> =>
  withArchitecture(services, { uri: FILE, text }, { read: () => undefined, list: () => [] }, ({ architecture, findings }, editsOf) => {
    const results = architecture && solveArchitecture(architecture);
    return use(
      {
        isValid: architecture !== null,
        architecture,
        results,
        findings: architecture ? checkArchitecture(architecture, results) : findings,
      },
      editsOf,
    );
  });

/** Highest error rate of a flow whose latency and errors are expected to stay. Fixes let more requests through, which then take time. */
const HEALTHY = 0.01;

/** Adds expectations that the design meets with little room: 0.5% more errors, and half as much time again. */
async function withExpectations(text: string): Promise<string> {
  const { architecture, results } = await look(text, (looked) => looked);
  const { flows = {} } = results ?? {};
  // Attackers are meant to be rejected.
  const isAttack = (name: string): boolean => {
    const origin = architecture?.flows.find((flow) => flow.name === name)?.origin;
    return architecture?.components.find(({ id }) => id === origin)?.properties.malicious === true;
  };
  const lines = Object.entries(flows).flatMap(([flow, { errors, p99 }]) => {
    if (flow === 'default' || isAttack(flow) || typeof errors?.value !== 'number' || errors.value > HEALTHY) return [];
    const latency = typeof p99?.value === 'number' ? [`expect p99(${flow}) < ${(p99.value * 1500 + 5).toFixed(2)}ms`] : [];
    return [`expect errors(${flow}) <= ${(errors.value * 100 + 0.5).toFixed(3)}%`, ...latency];
  });
  return `${text}\n${lines.join('\n')}\n`;
}

/** Several designs with one mistake each, in one file. */
async function mistakes(seed: number): Promise<string> {
  const draw = new Drawing(seed);
  const parts: string[] = [];
  while (parts.length < 7) {
    const [, , wrong] = CASES[draw.whole(0, CASES.length - 1)] ?? ['', '', ''];
    if (canBeCopied(wrong)) parts.push(await renamed(wrong, `_${parts.length}`));
  }
  return parts.join('\n');
}

/** Fixes all findings, and returns the expectations that fail only afterwards, and the rules with a fixable finding that is left. */
async function harmOf(text: string): Promise<{ readonly held: number; readonly broken: string[]; readonly left: string[] }> {
  const before = await look(text, ({ results }) => results?.expectations ?? []);
  const { text: after, appliedFixes } = await applyFixes(FILE, text, look, ({ fixes: [first] }) => first ?? null);
  const { results, findings } = await look(after, (looked) => looked);
  const held = before.filter(({ passed }) => passed === true);
  const broken = held.filter(({ text: expected }) => results?.expectations.some((each) => each.text === expected && each.passed === false));
  const rules = [...new Set(appliedFixes.map(({ finding }) => finding.code))].join(', ');
  return {
    held: held.length,
    broken: broken.map((each) => `${each.text} fails after the fixes of ${rules}`),
    left: findings.filter(({ fixes }) => fixes[0] && !fixes[0].interactive).map(({ code, message }) => `${code}: ${message}`),
  };
}

describe.each([
  ['random designs', runs(6, 400), 5000, (seed: number) => Promise.resolve(randomDesign(seed))],
  ['designs with common mistakes', runs(6, 400), 7000, mistakes],
] as const)('`check --fix-all` of %s', (_, designs, first, write) => {
  test(`fails no expectation that held before, and no finding comes back (${designs} designs)`, async () => {
    let held = 0;
    const harm: string[] = [];
    for (let seed = first; seed < first + designs; seed++) {
      const outcome = await harmOf(await withExpectations(await write(seed)));
      held += outcome.held;
      harm.push(...[...outcome.broken, ...outcome.left].map((each) => `design ${seed}: ${each}`));
    }
    expect(held).toBeGreaterThan(designs);
    expect(harm).toEqual([]);
  });
});

test('`check --fix-all` leaves a fix that adds calls to a flow', async () => {
  const text = 'users u { rate: 1/s } app_server s cache c { ttl: 1m } sql_database d flow f { u -> s -> c: read }';
  const isMissing = ({ code }: { readonly code: string }): boolean => code === 'cache/no-source';
  expect(await look(text, ({ findings }) => findings.find(isMissing)?.fixes[0]?.title)).toBe('Add `on miss -> d: read`');
  const fixed = await applyFixes(FILE, text, look, (finding) => (isMissing(finding) ? (finding.fixes[0] ?? null) : null));
  expect(fixed.text).toBe(text);
});
