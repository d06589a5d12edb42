import type { Finding, Severity } from '../../model/index.js';
import { isOmission } from './conditions/omissions.js';
import { conditionRule } from './conditions/rule.js';
import { formerCodeOf } from './former-codes.js';

/** The severity that a user sets for a rule; `off` hides its findings. */
export type SeveritySetting = Severity | 'off';

/** Severities by the code of a finding, or by its subject: `cache/no-ttl`, `cache/*`. The exact code takes precedence. */
export type Severities = Readonly<Record<string, SeveritySetting>>;

export const SEVERITY_SETTINGS: readonly SeveritySetting[] = ['off', 'hint', 'info', 'warning', 'error'];

/** Parses a severity, in upper or lower case. Undefined for any other value. */
export function severitySetting(value: unknown): SeveritySetting | undefined {
  return typeof value === 'string' ? SEVERITY_SETTINGS.find((each) => each === value.toLowerCase()) : undefined;
}

/** Applies severities to findings. Errors in the text stay errors, because such a text gives no valid design. */
export function applySeverities(findings: readonly Finding[], severities: Severities, isRule: (code: string) => boolean): Finding[] {
  const judgements = new Map(Object.entries(severities));
  if (judgements.size === 0) return [...findings];
  return findings.flatMap((finding) => {
    if (finding.severity === 'error' && !isRule(finding.code)) return [finding];
    const [subject = ''] = finding.code.split('/');
    const own = judgements.get(finding.code) ?? judgements.get(formerCodeOf(finding.code));
    const ofSubject = judgements.get(`${subject}/*`);
    const severity = own ?? demandedSeverity(finding, ofSubject ?? finding.severity, severities) ?? ofSubject;
    if (severity === 'off') return [];
    if (severity === undefined) return [finding];
    const { reminder: _, ...rest } = finding;
    return [{ ...rest, severity }];
  });
}

/** True when the user has set a severity for the rule of a finding, or for its subject. */
export function hasSetSeverity({ code }: Pick<Finding, 'code'>, severities: Severities): boolean {
  return [code, formerCodeOf(code), `${code.split('/')[0] ?? ''}/*`].some((key) => Object.hasOwn(severities, key));
}

/** True when a check has to find all questions, which needs simulations. `expectation/*` does not ask for that. */
export function demandsAnswers(severities: Severities = {}): boolean {
  return (severities[conditionRule.code] ?? 'off') !== 'off';
}

/** A finding that asks under another code has at least the severity that is set for questions. */
function demandedSeverity(finding: Finding, usual: SeveritySetting, severities: Severities): SeveritySetting | undefined {
  const demanded = finding.question || isOmission(finding) ? severities[conditionRule.code] : undefined;
  return demanded && SEVERITY_SETTINGS.indexOf(demanded) > SEVERITY_SETTINGS.indexOf(usual) ? demanded : undefined;
}
