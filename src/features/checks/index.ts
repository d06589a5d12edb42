import { CLOUD_RULES } from '../../catalogue/pricing/provider.js';
import { overloadMark } from '../../catalogue/contracts/capacity/excess-marks.js';
import { selector } from '../../catalogue/contracts/selector.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import {
  aboutResource,
  UNCERTAIN,
  UNPROVEN,
  URGENT,
  type DefaultsMark,
  type ExcessMark,
  type ReportFinding,
  type RelatedPlace,
  type ResourceMark,
  type Rule,
  type RuleContext,
  type FindingPlace,
} from '../../catalogue/contracts/rule.js';
import { viewsOf } from '../../catalogue/contracts/view.js';
import {
  isKind,
  isSketch,
  worded,
  type Architecture,
  type Component,
  type Finding,
  type Fix,
  type Severity,
  type Span,
} from '../../model/index.js';
import { assumptionsOf } from '../../analysis/measure/index.js';
import { openAssumptions, unlessAssumed } from './assumptions.js';
import { withImpliedProtections } from './implied-protections.js';
import { boundaryRules } from './boundaries.js';
import { callDepthRules } from './call-depth.js';
import { chainRules } from './chains.js';
import { nearestConfiguration, type Configuration } from './configuration.js';
import type { ReadConfiguration } from './configuration-file.js';
import { conditionRule, possibleConditions } from './conditions/rule.js';
import { connectionRules } from './connections.js';
import { contextOf } from './context.js';
import { cycleRules } from './cycles.js';
import { bandwidthRule } from './bandwidths.js';
import { borrowedTimeRule } from './borrowed-times.js';
import { batchRule } from './batches.js';
import { dailyPeakRule } from './daily-peak.js';
import { failedExpectation, possibleFailures } from './expectations.js';
import { engineConnectionsRule } from './engine-connections.js';
import { namedEngineRule } from './named-engines.js';
import { flowRules } from './flows.js';
import { assumedCallsRule, editsOnlyWrittenCalls } from './implied-calls.js';
import { kindRules } from './kind-rules.js';
import { productLimitRules } from './limit-rules.js';
import { loadRules } from './load.js';
import { looseRateLimit } from './loose-rate-limits.js';
import { withGuessesOf } from './guessed-excess.js';
import { isLeftToHost } from './guests.js';
import { longLivedConnectionRules } from './long-lived-connections.js';
import { measurementRules } from './measurements.js';
import { measuredTimeRules } from './measured-times.js';
import { effectiveDefault } from './effective-defaults.js';
import { noEffectRules } from './no-effect.js';
import { objectiveRules } from './objectives.js';
import { offeredFix } from './offered-fix.js';
import { withOmittedValues } from './omitted-values.js';
import { programRules } from './programs.js';
import { proxyTimeoutRules } from './proxy-timeouts.js';
import { openQuestion } from './questions.js';
import { rateLimitRules } from './rate-limits.js';
import { regionalCopyRules } from './regional-copies.js';
import { scenarioRules } from './scenarios.js';
import { securityRules } from './security.js';
import { shareRules } from './shares.js';
import { structureRules } from './structure.js';
import { withProtectiveLimits } from './protective-limits.js';
import { unsolvedDesign } from './unsolved.js';
import { wasteRules } from './waste.js';
import { applySeverities as withSeverities, type Severities } from './severities.js';
import { suppress, unusedSuppression, type SuppressedFinding } from './suppressions.js';
import { anomalyRules } from './anomalies/index.js';
import { foundAt, type RuleMemory } from './rule-memory.js';
import { work } from '../../base/work.js';
import { unusedLimitRules } from './unused-limits.js';

/** Every design rule: those of the kinds, and then those about whole designs. */
export const RULES: readonly Rule[] = [
  ...kindRules(),
  ...loadRules,
  bandwidthRule,
  batchRule,
  borrowedTimeRule,
  ...unusedLimitRules,
  dailyPeakRule,
  unsolvedDesign,
  ...rateLimitRules,
  looseRateLimit,
  ...longLivedConnectionRules,
  ...productLimitRules,
  ...wasteRules,
  ...connectionRules,
  engineConnectionsRule,
  namedEngineRule,
  ...regionalCopyRules,
  ...memoryLimitRules,
  ...structureRules,
  ...shareRules,
  ...noEffectRules,
  effectiveDefault,
  ...inapplicableWordRules,
  ...programRules,
  ...measuredTimeRules,
  ...measurementRules,
  ...securityRules,
  ...boundaryRules,
  ...flowRules,
  unboundedBatchRule,
  ...chainRules,
  assumedCallsRule,
  ...proxyTimeoutRules,
  ...callDepthRules,
  ...cycleRules,
  ...anomalyRules,
  failedExpectation,
  conditionRule,
  ...omissionRules,
  ...objectiveRules,
  ...scenarioRules,
  ...CLOUD_RULES,
  openAssumptions,
  openQuestion,
  unusedSuppression,
];

export type { Configuration } from './configuration.js';
export { CONFIGURATION_FILE, type ReadConfiguration } from './configuration-file.js';
export { RuleMemory } from './rule-memory.js';
export { isFailedExpectation } from './expectations.js';
export { withSimulatedFindings } from './simulated-findings.js';
export type { SuppressedFinding } from './suppressions.js';
export { demandsAnswers, severitySetting, type Severities } from './severities.js';
import { memoryLimitRules } from './memory-limits.js';
import { omissionRules, possibleOmissions } from './conditions/omissions.js';
import { unboundedBatchRule } from './unbounded-batches.js';
import { onceForBothRegions } from './standby-findings.js';
import { inapplicableWordRules } from './inapplicable-words.js';
import { isApplicableChange } from '../../catalogue/contracts/declarations.js';

/** Applies the severities of a configuration to findings, and keeps their order. */
export function applySeverities(findings: readonly Finding[], severities: Severities): Finding[] {
  return withSeverities(findings, severities, (code) => CODES.includes(code));
}

/** The configuration that applies to a file. */
export function configurationOf(file: string, read: ReadConfiguration): Promise<Configuration> {
  return nearestConfiguration(file, read, CODES);
}

/** The result of all rules for a design. */
export interface Checked {
  /** Worst first. */
  readonly findings: readonly Finding[];
  /** Findings that an `arch-ignore` comment suppresses, with the reason. */
  readonly suppressed: readonly SuppressedFinding[];
}

/** Runs all rules on a design. Returns the findings, worst first, without suppressed ones. `results` are the solver's. */
export function checkArchitecture(architecture: Architecture, results: RunResults | null): readonly Finding[] {
  return checkWithSuppressed(architecture, results).findings;
}

/**
 * Runs all rules like `checkArchitecture`, and returns the suppressed findings as well. `isCancelled` is called between two rules; when it
 * returns true, the remaining rules are skipped. `memory` gets the findings, and after an edit it has those that stay.
 */
export function checkWithSuppressed(
  architecture: Architecture,
  results: RunResults | null,
  isCancelled: () => boolean = () => false,
  memory?: RuleMemory,
): Checked {
  const context = contextOf(architecture, results);
  const unsolved = contextOf(architecture, null);
  const known = memory?.isAfterEdit === true ? null : unsolvedFindings(architecture);
  const { reported, suppressed } = suppress(
    RULES.flatMap((rule) => {
      if (isCancelled()) return [];
      const found = known?.get(rule) ?? findingsOf(rule, rule.solved ? context : unsolved, 'asked', memory);
      memory?.findings.set(rule, found);
      return withProtectiveLimits(found, rule, context);
    }),
    architecture,
    CODES,
    [...possibleFailures(architecture, results), ...possibleOmissions(architecture), ...possibleConditions(architecture)],
  );
  // Without metrics, a suppression may belong to a rule that could not run.
  const certain = results?.error === undefined ? reported : reported.filter(({ code }) => code !== unusedSuppression.code);
  return { findings: ordered(certain, architecture), suppressed };
}

/**
 * Runs the rules that need no solver results. Unused suppressions are not reported yet, because they may belong to a rule that needs
 * results.
 */
export function checkUnsolved(architecture: Architecture): readonly Finding[] {
  const { reported } = suppress([...unsolvedFindings(architecture).values()].flat(), architecture, CODES);
  return ordered(
    reported.filter(({ code }) => code !== unusedSuppression.code),
    architecture,
  );
}

/** Runs some rules for a search, which takes the guesses for facts. Returns their findings in the order of the rules. */
export function checkRules(rules: readonly Rule[], architecture: Architecture, results: RunResults): Checked {
  const context = contextOf(architecture, results);
  const { reported, suppressed } = suppress(
    rules.flatMap((rule) => findingsOf(rule, context, 'facts')),
    architecture,
    CODES,
  );
  return { findings: withoutDuplicates(reported.filter(({ code }) => code !== unusedSuppression.code)), suppressed };
}

/** It runs after the suppressions, so that the common fix writes no protection whose finding is ignored. */
function ordered(findings: readonly Finding[], architecture: Architecture): Finding[] {
  return bySeverity(withImpliedProtections(withoutDuplicates(findings), architecture, RULES));
}

/** Removes duplicates: a fault in a part of a kind is found in each component of that kind. */
function withoutDuplicates(findings: readonly Finding[]): readonly Finding[] {
  const seen = new Set<string>();
  return findings.filter(({ code, message, source: { file, start } }) => {
    const key = `${code} ${start.line}:${start.character} ${file} ${message}`;
    return !seen.has(key) && seen.add(key);
  });
}

const CODES: readonly string[] = RULES.map(({ code }) => code);

/** The findings of the rules that need no solver results. They are used when a design has been read, and again when it has been solved. */
const unsolvedFindings = selector((architecture): ReadonlyMap<Rule, readonly Finding[]> => {
  const context = contextOf(architecture, null);
  return new Map(RULES.filter(({ solved }) => !solved).map((rule) => [rule, findingsOf(rule, context, 'asked')]));
});

/** The findings of the rules that read the title of one of some components, before suppressions. */
export function findingsFromTitles(architecture: Architecture, components: readonly Component[]): Finding[] {
  const rules = RULES.filter(({ readsTitle, on }) => readsTitle && components.some((each) => on === null || isKind(each, on)));
  return rules.flatMap((rule) => findingsOf(rule, contextOf(architecture, null), 'asked'));
}

/** The codes of the rules that need a solved design. */
export const SOLVED_RULES: ReadonlySet<string> = new Set([
  ...RULES.filter(({ solved }) => solved).map(({ code }) => code),
  unusedSuppression.code,
]);

type Subject = Parameters<Rule['check']>[0];

/** With `facts`, an excess counts at the guessed values, as it does in the metrics. */
function findingsOf(rule: Rule, context: RuleContext, guesses: 'asked' | 'facts', memory?: RuleMemory): Finding[] {
  const findings: Finding[] = [];
  const isAssuming = assumes(context.architecture);
  const read = new Set<string>();
  let subject: Subject = null;
  const found: ReportFinding = (where, message, ...more) => {
    const fixes = more
      .filter((each): each is Fix => 'changes' in each)
      .map((fix, index) => offeredFix(fix, rule.safe && index === 0, context));
    const related = more
      .filter((each): each is RelatedPlace => 'related' in each)
      .map((each) => ({ message: each.message, source: spanOf(each.related) }));
    const component = componentOf(where) ?? subject?.component.id;
    const isUnproven = more.includes(UNPROVEN);
    const excess = more.find((each): each is ExcessMark => 'excess' in each);
    const finding: Finding = {
      code: rule.code,
      severity: isUnproven ? 'info' : severityIn(context.architecture, rule, more.includes(UNCERTAIN)),
      ...worded(message),
      source: spanOf(where),
      ...(component !== undefined && { component }),
      ...(more.find((each): each is ResourceMark => 'resource' in each) ??
        (rule.isOverload && component !== undefined && aboutResource({ component }))),
      fixes: fixes.filter(
        (fix) =>
          fix.changes.every((change) => isApplicableChange(change, context.architecture)) &&
          editsOnlyWrittenCalls(fix, context.architecture),
      ),
      ...(related.length > 0 && { related }),
      ...((rule.reminder || isUnproven) && !more.includes(URGENT) && { reminder: true }),
    };
    const qualified = isAssuming
      ? unlessAssumed(finding, { rule, where, subject: subject?.component, read }, context.architecture)
      : finding;
    const mark = excess ?? (rule.isOverload && finding.resource?.name !== undefined ? overloadMark(finding.resource, context) : undefined);
    const use = guesses === 'asked' && !qualified.assumed ? mark?.excess() : undefined;
    const defaults = guesses === 'asked' && !qualified.assumed ? more.filter((each): each is DefaultsMark => 'restsOn' in each) : [];
    findings.push(foundAt(use ? withGuessesOf(finding, use, context) : withOmittedValues(qualified, defaults), subject?.id));
  };
  const { on } = rule;
  const subjects: readonly Subject[] = on === null ? [null] : viewsOf(context.architecture, on);
  const keptAt = memory?.keptOf(rule);
  for (subject of subjects) {
    const kept = subject && keptAt?.(subject.id);
    if (kept) findings.push(...kept);
    else if (!subject || !isLeftToHost(rule, subject.component)) {
      work.checks++;
      rule.check(isAssuming && subject ? recording(subject, read) : subject, context, found);
    }
  }
  return onceForBothRegions(findings, context.architecture, (design) => findingsOf(rule, contextOf(design, context.results), guesses));
}

/** A sketch does not fail for a fact that it has not stated yet. */
function severityIn(design: Architecture, { severity, inSketch = 'shown' }: Rule, isUncertain: boolean): Severity {
  if (severity !== 'error') return severity;
  if (inSketch !== 'shown' && isSketch(design)) return 'info';
  return isUncertain ? 'warning' : 'error';
}

const assumes = selector((architecture) => assumptionsOf(architecture).length > 0);

/** The view of a component with assumed values records the properties that a rule reads. */
function recording(view: NonNullable<Subject>, read: Set<string>): Subject {
  if (!view.component.written.some(({ assumed }) => assumed)) return view;
  read.clear();
  return new Proxy(view, {
    get: (target, name) => {
      if (typeof name === 'string') read.add(name);
      return Reflect.get(target, name) as unknown;
    },
  });
}

function componentOf(where: FindingPlace): string | undefined {
  if ('nameSource' in where) return where.id;
  return 'component' in where ? where.component.id : undefined;
}

function spanOf(where: FindingPlace): Span {
  if ('nameSource' in where) return where.nameSource;
  if ('component' in where) {
    const written = where.component.written.findLast(({ name }) => name === where.property);
    return written?.source ?? where.component.nameSource;
  }
  return where;
}

/** The position of each severity, the worst first. */
export const SEVERITY_ORDER: Readonly<Record<Severity, number>> = { error: 0, warning: 1, info: 2, hint: 3 };

/** Sorts findings by severity, the worst first, then by their place in the text. */
export function bySeverity(findings: readonly Finding[]): Finding[] {
  return [...findings].sort(
    (a, b) =>
      SEVERITY_ORDER[a.severity] - SEVERITY_ORDER[b.severity] ||
      // The other findings are incomplete then.
      Number(b.code === unsolvedDesign.code) - Number(a.code === unsolvedDesign.code) ||
      // `localeCompare` is slow, and nearly all findings are in one file.
      (a.source.file === b.source.file ? 0 : a.source.file.localeCompare(b.source.file)) ||
      a.source.start.line - b.source.start.line ||
      a.source.start.character - b.source.start.character,
  );
}
