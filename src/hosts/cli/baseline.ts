import path from 'node:path';
import * as v from 'valibot';
import { isFailedExpectation } from '../../features/checks/index.js';
import { isConditionFinding } from '../../features/checks/conditions/rule.js';
import { readTextFile } from '../../platform/files/read.js';
import { newerFormat, withoutNumbers } from '../../model/index.js';
import type { BaselineEntry } from './baseline-entry.js';
import { CURRENT_RULES } from './baseline-rules.js';
import { CommandError, type Host } from './host.js';
import { jsonText, type ReportedFinding } from './output/json.js';
import { save } from './save.js';
import { formerCodeOf } from '../../features/checks/former-codes.js';

/**
 * The findings that a project accepts. A finding is identified by its file, rule and component, so that it stays known after an edit elsewhere and after a
 * change of the message.
 */
export interface Baseline {
  readonly entries: readonly BaselineEntry[];
  /** The rules of the version that wrote it. */
  readonly rules: readonly string[];
}

/** The version of the format. */
const VERSION = 1;

const Shape = v.object({
  version: v.literal(VERSION),
  findings: v.array(
    v.object({
      file: v.string(),
      code: v.string(),
      component: v.optional(v.nullable(v.string())),
      message: v.string(),
      count: v.pipe(v.number(), v.integer(), v.minValue(1)),
      environment: v.exactOptional(v.string()),
    }),
  ),
  rules: v.optional(v.array(v.string())),
});

/** New findings, findings in the baseline, and entries of the baseline without a finding. */
export interface Compared {
  readonly added: readonly ReportedFinding[];
  readonly known: readonly ReportedFinding[];
  readonly resolved: readonly BaselineEntry[];
}

/** Reads a baseline file. Null when it does not exist. */
export async function readBaseline(file: string, label: string): Promise<Baseline | null> {
  const stored = await readTextFile(file);
  if ('error' in stored) {
    if (stored.missing) return null;
    throw new CommandError(`${label} ${stored.error}`);
  }
  let value: unknown;
  try {
    value = JSON.parse(stored.text);
  } catch {
    throw new CommandError(`${label} is not a baseline file: it is not JSON`);
  }
  const newer = newerFormat(label, (Object(value) as { version?: unknown }).version, VERSION);
  if (newer !== null) throw new CommandError(newer);
  const read = v.safeParse(Shape, value);
  if (!read.success) throw new CommandError(`${label} is not a baseline: ${v.getDotPath(read.issues[0]) ?? 'it'} is not what it should be`);
  // Without a list, all rules count.
  const { findings: entries, rules = CURRENT_RULES } = read.output;
  return { entries, rules };
}

export async function writeBaseline(file: string, { entries, rules }: Baseline, host: Host): Promise<void> {
  await save(file, jsonText({ version: VERSION, findings: entries, rules }), host);
}

/**
 * Creates a baseline. An environment gets entries only for the findings that those of the base design do not accept. The entries are sorted,
 * so that a new version has a small diff. The files of the findings are relative to `cwd`.
 */
export function baselineOf(findings: readonly ReportedFinding[], file: string, cwd: string): Baseline {
  const entries = new Map<string, BaselineEntry>();
  const add = (entry: BaselineEntry): void => {
    const key = JSON.stringify([entry.file, entry.code, entry.component, entry.message]) + (entry.environment ?? '');
    entries.set(key, { ...entry, count: (entries.get(key)?.count ?? 0) + 1 });
  };
  for (const finding of findingsIn(null, findings)) add(entryOf(finding, file, cwd));
  const shared = [...entries.values()];
  for (const environment of environmentsIn(findings)) {
    if (environment === null) continue;
    for (const finding of matched(shared, findingsIn(environment, findings), file, cwd).added)
      add({ ...entryOf(finding, file, cwd), environment });
  }
  const sorted = [...entries].sort(([a], [b]) => (a < b ? -1 : 1));
  return { entries: sorted.map(([, entry]) => entry), rules: CURRENT_RULES };
}

/** Compares the findings of each environment with the entries that apply to it. `only` is the environment when no other was checked. */
export function compareWith(
  { entries }: Baseline,
  findings: readonly ReportedFinding[],
  file: string,
  cwd: string,
  only?: string,
): Compared {
  const added = new Set<ReportedFinding>();
  // An entry that several environments share is gone as far as none of them uses it.
  const unused = new Map(entries.map((entry) => [entry, entry.count]));
  for (const environment of environmentsIn(findings)) {
    const own = [
      ...entries.filter((each) => each.environment === environment),
      ...entries.filter((each) => each.environment === undefined),
    ];
    const result = matched(own, findingsIn(environment, findings), file, cwd);
    for (const finding of result.added) added.add(finding);
    for (const { entry, count } of result.left) unused.set(entry, Math.min(count, unused.get(entry) ?? 0));
  }
  return {
    added: findings.filter((finding) => added.has(finding)),
    known: findings.filter((finding) => !added.has(finding)),
    resolved: [...unused].flatMap(([entry, count]) =>
      count > 0 && (only === undefined || entry.environment === only) ? [{ ...entry, count }] : [],
    ),
  };
}

function environmentsIn(findings: readonly ReportedFinding[]): Set<string | null> {
  return new Set(findings.flatMap(({ environments }) => environments));
}

function findingsIn(environment: string | null, findings: readonly ReportedFinding[]): ReportedFinding[] {
  return findings.filter(({ environments }) => environments.includes(environment));
}

/** The findings of one environment that no entry accepts, and the unused count of each entry. */
function matched(
  entries: readonly BaselineEntry[],
  findings: readonly ReportedFinding[],
  file: string,
  cwd: string,
): { readonly added: readonly ReportedFinding[]; readonly left: readonly { readonly entry: BaselineEntry; readonly count: number }[] } {
  const left = entries.map((entry) => ({ entry, count: entry.count }));
  const byRule = new Map<string, typeof left>();
  for (const each of left) byRule.set(ruleOf(each.entry), [...(byRule.get(ruleOf(each.entry)) ?? []), each]);
  const known = new Set<ReportedFinding>();
  const all = findings.map((finding) => ({ finding, entry: entryOf(finding, file, cwd) }));
  // When two findings match one entry, the one with the same message is the known one.
  // Only its message names the metric of an expectation or the fact of a question, so the entry of one never accepts another.
  for (const isSame of [hasMessage, (stored: BaselineEntry) => !isFailedExpectation(stored) && !isConditionFinding(stored)]) {
    for (const { finding, entry } of all) {
      if (known.has(finding)) continue;
      const match = byRule.get(ruleOf(entry))?.find((each) => each.count > 0 && fits(each.entry, entry) && isSame(each.entry, entry));
      if (!match) continue;
      match.count -= 1;
      known.add(finding);
    }
  }
  return { added: findings.filter((finding) => !known.has(finding)), left };
}

function ruleOf({ file, code }: BaselineEntry): string {
  return JSON.stringify([file, formerCodeOf(code)]);
}

function fits(stored: BaselineEntry, { component }: BaselineEntry): boolean {
  return stored.component === undefined || stored.component === component;
}

function hasMessage(stored: BaselineEntry, { message }: BaselineEntry): boolean {
  return isFailedExpectation(stored) ? withoutRemarks(identityOf(stored)) === withoutRemarks(message) : stored.message === message;
}

/** The load and the remarks in brackets do not identify a failure. */
function withoutRemarks(message: string): string {
  return message.split(/ \(|, at the peak load/, 1)[0] ?? message;
}

/** An expectation stays the same finding when its cause or its question changes. So does a question with other verdicts, or with `measured` as a second way to answer it. */
function identityOf({ code, message }: Pick<BaselineEntry, 'code' | 'message'>): string {
  if (isConditionFinding({ code })) return message.replace(/(?: \(`time`\), or [^?]*)?\?(?: .*)?$/s, '?');
  return isFailedExpectation({ code }) ? (message.split(/[:.] /, 1)[0] ?? message) : message;
}

function entryOf(finding: ReportedFinding, file: string, cwd: string): BaselineEntry {
  const relative = path.relative(path.dirname(file), path.resolve(cwd, finding.file)).split(path.sep).join('/');
  return { file: relative, code: finding.code, component: finding.component, message: withoutNumbers(identityOf(finding)), count: 1 };
}
