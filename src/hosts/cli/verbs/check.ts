import type { Joining } from '../../../features/checks/joining/index.js';
import path from 'node:path';
import { RULES } from '../../../features/checks/index.js';
import { variantOf, withVariant, type Severity } from '../../../model/index.js';
import type { Compared } from '../baseline.js';
import type { AppliedFix } from '../../../api/fix/index.js';
import type { ReportedRegression } from '../../../api/fix/regressions.js';
import { withPrice } from '../../../features/edits/price.js';
import { plural } from '../output/findings.js';
import { printChecked, printsFixes } from '../output/checked.js';
import { github, githubWarning } from '../output/github.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { findingsJson, type ReportedFinding } from '../output/json.js';
import type { JsonFormats, Repair } from '../output/json-formats.js';
import { loadFindings, type Findings } from '../load-findings.js';
import { loadAndFix } from '../load-fixes.js';
import { fromRepositoryRoot } from '../output/repository-paths.js';
import { sarif, type SarifFinding } from '../output/sarif.js';
import type { Terminal } from '../output/terminal.js';
import { rewrite } from '../save.js';
import { environmentsField, withEnvironments } from '../../../api/variants.js';
import { skippedSentences } from '../../../base/skipped-candidates.js';

export interface CheckOptions {
  readonly format: string;
  readonly maxWarnings?: number;
  readonly details?: boolean;
  readonly fix?: boolean;
  readonly fixAll?: boolean;
  readonly fixProtections?: boolean;
  readonly dryRun?: boolean;
  readonly baseline?: string;
  readonly updateBaseline?: boolean;
  /** Makes a failing expectation a warning, for a caller whose own policy decides about it. A configured severity stays. */
  readonly excusesFailures?: boolean;
}

/** `spandrel check FILE…`: reports errors in the text and problems in the design. With `--fix` it applies fixes first. */
export async function check(
  files: readonly string[],
  options: CheckOptions,
  host: Host,
  terminal: Terminal,
  version: string,
): Promise<number> {
  const { variant = {} } = host;
  if (options.updateBaseline === true && variant.environment !== undefined)
    throw new CommandError('--update-baseline writes the findings of all environments; leave out --environment');
  const fixes = await fix(files, options, host, terminal);
  const unreadable: CommandError[] = [];
  const {
    findings: all,
    unknown,
    environments,
    skipped,
  } = await loadFindings(files, host, {
    edits: options.format === 'sarif',
    isPriced: (finding) => options.format === 'json' || (options.format === 'text' && printsFixes(finding, options.details === true)),
    joins: joiningOf(options),
    trimsSketch: isDefaultText(options),
    excusesFailures: options.excusesFailures === true,
    // Without all files, a baseline would lose the findings of the unreadable ones.
    ...(options.baseline === undefined && { onUnreadable: (error: CommandError) => unreadable.push(error) }),
    texts: new Map(fixes.map(({ file, after }) => [file, after])),
  });
  if (unreadable.length === files.length) return reportUnreadable(unreadable, terminal);
  const unsuppressed = all.filter(({ suppressionReason }) => suppressionReason === null);
  const compared = await compare(unsuppressed, options, host, terminal);
  const asCounted = (finding: ReportedFinding): ReportedFinding => (compared?.ofNewRules.has(finding) ? asNote(finding) : finding);
  const findings = compared?.added.map(asCounted) ?? unsuppressed;
  // Hints are for editors and other tools.
  const shown = findings.filter(({ severity }) => severity !== 'hint');
  const errors = count(findings, 'error');
  const warnings = count(findings, 'warning');
  const hasTooManyWarnings = options.maxWarnings !== undefined && warnings > options.maxWarnings;

  if (options.format === 'json')
    terminal.raw(
      findingsJson(findings, {
        ...variantOf(variant),
        ...(environments.length > 0 && { environments }),
        ...otherFields(compared, fixes, unknown, options),
      }),
    );
  else if (options.format === 'github') terminal.raw(github(shown.map(await fromRepositoryRoot(shown, host))));
  else if (options.format === 'sarif') {
    const state = (finding: ReportedFinding): SarifFinding['state'] =>
      !compared ? undefined : compared.known.includes(finding) ? 'unchanged' : 'new';
    const renamed = await fromRepositoryRoot(all, host);
    const reported = all.map((finding) => ({ finding: renamed(asCounted(finding)), state: state(finding) }));
    terminal.raw(sarif(reported, { rules: RULES, version, manual: host.manual }, variant));
  } else {
    // A baseline can hide the finding that has the numbers.
    printChecked(
      compared ? shown : shown.map((each) => ({ ...each, message: each.brief ?? each.message })),
      options.details === true,
      terminal,
    );
    const assumed = unknown.filter((each) => each.assumed).length;
    if (assumed > 0) terminal.note(`? ${plural(assumed, 'expectation')} not known, because of assumptions`);
    for (const each of unknown.filter((one) => !one.assumed))
      terminal.note(`? ${each.file}:${each.line}: ${withEnvironments(each.text, each)} is not known from formulas; run \`spandrel solve\``);
    const read = files.length === 1 ? (files[0] === '-' ? '<stdin>' : (files[0] ?? '')) : plural(files.length - unreadable.length, 'file');
    const covered =
      variant.environment === undefined && environments.length > 0 ? ` with ${plural(environments.length, 'environment')}` : '';
    terminal.note(summary(withVariant(read + covered, variant), errors, warnings, shown.length - errors - warnings));
    if (hasTooManyWarnings) terminal.error(`${plural(warnings, 'warning')}, ${options.maxWarnings} allowed`);
  }
  // These lines come last, so that a summary without errors does not hide them.
  for (const { file, line, passed, message } of fixes.flatMap(({ regressions }) => regressions))
    terminal.error(`${passed === false ? '✗' : '?'} ${file}:${line}: ${message}`);
  for (const sentence of skippedSentences(skipped)) terminal.error(sentence);
  if (unreadable.length > 0) return reportUnreadable(unreadable, terminal);
  return errors > 0 || hasTooManyWarnings ? EXIT.errors : EXIT.fine;
}

function reportUnreadable(errors: readonly CommandError[], terminal: Terminal): number {
  for (const { message } of errors) terminal.error(`spandrel: ${message}`);
  return EXIT.usage;
}

function repairOf({ finding: { code, message, source }, fix, environment }: Omit<AppliedFix, 'price'>): Repair {
  const { title, details, unmetExpectations } = fix;
  return {
    code,
    line: source.start.line + 1,
    title,
    message,
    ...(details && { details }),
    ...(unmetExpectations && { unmetExpectations }),
    ...(environment !== null && { environment }),
  };
}

interface Fixed {
  readonly file: string;
  readonly before: string;
  readonly after: string;
  readonly price: number | null;
  readonly repairs: readonly (Repair & Pick<AppliedFix, 'price'>)[];
  readonly notFixed: readonly (Repair & { readonly reason: string })[];
  readonly regressions: readonly ReportedRegression[];
}

function appliesFixes(options: CheckOptions): boolean {
  return [options.fix, options.fixAll, options.fixProtections].includes(true);
}

/** Applies fixes to files and prints them. With `--dry-run` it writes nothing. */
async function fix(files: readonly string[], options: CheckOptions, host: Host, terminal: Terminal): Promise<Fixed[]> {
  const { dryRun = false, format } = options;
  if (!appliesFixes(options)) {
    if (dryRun) throw new CommandError('--dry-run needs --fix or --fix-all');
    return [];
  }
  if (files.includes('-') && !dryRun) throw new CommandError('standard input cannot be fixed in place; add --dry-run to print the changes');
  if (host.variant?.set)
    throw new CommandError('--fix cannot be used with --set, because the fixes would be for values that the file does not have');
  // A wrong name of an environment must end the command before a file is written.
  if (host.variant?.environment !== undefined && !dryRun) await loadFindings(files, host);
  const wanted = { all: options.fixAll === true, protections: options.fixProtections === true };
  const done: Fixed[] = [];
  for (const file of files) {
    const { input, text, appliedFixes, regressions, skippedFixes, skipped, price } = await loadAndFix(file, host, wanted);
    for (const sentence of skippedSentences(skipped)) terminal.error(`${input.label}: ${sentence}`);
    const repairs = appliedFixes.map((each) => ({ ...repairOf(each), price: each.price }));
    const notFixed = skippedFixes.map((each) => ({ ...repairOf(each), reason: each.reason }));
    done.push({ file: input.label, before: input.text, after: text, repairs, notFixed, regressions, price });
    if (text === input.text) continue;
    if (!dryRun) await rewrite(input, text);
    if (format === 'text') {
      if (dryRun) {
        const { unifiedDiff } = await import('../output/unified-diff.js');
        terminal.raw(unifiedDiff({ name: input.label, text: input.text }, { name: input.label, text }));
      }
      for (const each of repairs) {
        terminal.note(`${input.label}:${each.line}: ${withVariant(withPrice(each.title, each.price), each)}  ${each.code}`);
        for (const line of each.details ?? []) terminal.note(`  ${line}`);
      }
    }
  }
  if (format === 'text')
    for (const { file, notFixed } of done)
      for (const each of notFixed) {
        terminal.note(`${file}:${each.line}: not applied: ${withVariant(each.title, each)}, because ${each.reason}  ${each.code}`);
        for (const line of each.details ?? []) terminal.note(`  ${line}`);
      }
  const total = done.reduce((sum, { repairs }) => sum + repairs.length, 0);
  const fixes = `${total === 0 ? 'no' : total} ${total === 1 ? 'fix' : 'fixes'}`;
  const price = done.some((each) => each.price === null) ? null : done.reduce((sum, each) => sum + (each.price ?? 0), 0);
  terminal.note(withPrice(`${fixes} ${dryRun ? 'would be applied' : 'applied'}`, price));
  return done;
}

interface BaselineResult extends Compared {
  /** The added warnings whose rules are newer than the baseline. */
  readonly ofNewRules: ReadonlySet<ReportedFinding>;
}

function asNote(finding: ReportedFinding): ReportedFinding {
  return { ...finding, severity: 'info', message: `${finding.message} (${finding.severity} of a rule that the baseline lacks)` };
}

function codesOf(findings: ReadonlySet<ReportedFinding>): string[] {
  return [...new Set([...findings].map(({ code }) => code))].sort();
}

/** Compares findings with the baseline. Null without a baseline. Errors in the text are always new, because a baseline accepts only design findings. */
async function compare(
  findings: readonly ReportedFinding[],
  options: CheckOptions,
  host: Host,
  terminal: Terminal,
): Promise<BaselineResult | null> {
  const { baseline: label, updateBaseline = false } = options;
  if (label === undefined) {
    if (updateBaseline) throw new CommandError('--update-baseline needs the file: --baseline FILE');
    return null;
  }
  const { baselineOf, compareWith, readBaseline, writeBaseline } = await import('../baseline.js');
  const file = path.resolve(host.cwd, label);
  const rules = new Set<string>(RULES.map(({ code }) => code));
  const acceptable = findings.filter(({ code, severity }) => severity !== 'error' || rules.has(code));
  const errors = findings.filter((finding) => !acceptable.includes(finding));
  if (updateBaseline) {
    await writeBaseline(label, baselineOf(acceptable, file, host.cwd), host);
    terminal.note(`${label}: ${plural(acceptable.length, 'finding')} written`);
    return { added: errors, known: acceptable, resolved: [], ofNewRules: new Set() };
  }
  const baseline = await readBaseline(file, label);
  if (!baseline) throw new CommandError(`${label} does not exist; --update-baseline writes it`);
  const compared = compareWith(baseline, acceptable, file, host.cwd, host.variant?.environment);
  if (compared.known.length > 0) terminal.note(`${plural(compared.known.length, 'finding')} known from ${label}`);
  for (const entry of compared.resolved) terminal.note(`gone: ${entry.file}: ${withVariant(entry.message, entry)}  ${entry.code}`);
  if (compared.resolved.length > 0) terminal.note(`--update-baseline removes these entries from ${label}`);
  const { isOfNewRule, newRulesText } = await import('../baseline-rules.js');
  const ofNewRules = new Set(compared.added.filter((each) => each.severity === 'warning' && isOfNewRule(each, baseline.rules)));
  if (ofNewRules.size > 0) {
    // A gate that is off is named also with `--quiet`.
    const text = newRulesText(codesOf(ofNewRules), label);
    if (options.format === 'github') terminal.line(githubWarning(text));
    else terminal.error(text);
  }
  return { ...compared, ofNewRules, added: [...errors, ...compared.added] };
}

/** True for the text that a person reads, without a request for details and without a gate that counts findings. */
function isDefaultText({ baseline, maxWarnings, format, details }: CheckOptions): boolean {
  return format === 'text' && !details && baseline === undefined && maxWarnings === undefined;
}

function joiningOf(options: CheckOptions): Joining {
  const { baseline, maxWarnings, format } = options;
  // A baseline, a limit and code scanning must notice one more finding of the same rule.
  if (baseline !== undefined || maxWarnings !== undefined || format === 'sarif') return 'none';
  return isDefaultText(options) ? 'all' : 'equal';
}

/** The fields of the JSON output beside the findings. */
function otherFields(
  compared: BaselineResult | null,
  fixes: readonly Fixed[],
  unknown: Findings['unknown'],
  options: CheckOptions,
): Omit<JsonFormats['check'], 'findings'> {
  const notFixed = fixes.flatMap(({ file, notFixed: own }) => own.map((each) => ({ file, ...each })));
  return {
    ...(unknown.length > 0 && {
      notKnown: unknown.map(({ text, file, line, reason, environments }) => ({
        text,
        file,
        line,
        reason,
        ...environmentsField({ environments }),
      })),
    }),
    ...(appliesFixes(options) && {
      repairs: fixes.flatMap(({ file, repairs }) => repairs.map((each) => ({ file, ...each }))),
      regressions: fixes.flatMap(({ regressions }) => regressions),
    }),
    ...(notFixed.length > 0 && { notFixed }),
    ...(compared && { baseline: { known: compared.known.length, gone: compared.resolved, newRules: codesOf(compared.ofNewRules) } }),
  };
}

function summary(where: string, errors: number, warnings: number, others: number): string {
  const rest = others > 0 ? `, ${plural(others, 'note')}` : '';
  return `${errors === 0 ? '✓' : '✗'} ${where}: ${plural(errors, 'error')}, ${plural(warnings, 'warning')}${rest}`;
}

function count(findings: readonly ReportedFinding[], severity: Severity): number {
  return findings.filter((finding) => finding.severity === severity).length;
}
