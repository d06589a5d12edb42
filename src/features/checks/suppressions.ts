import { titledFix, designRule, type Rule } from '../../catalogue/contracts/rule.js';
import { nearest } from '../../base/index.js';
import type { Architecture, Finding, Fix, Span, Suppression } from '../../model/index.js';
import { formerCodeOf } from './former-codes.js';

/** Declares the rule for the catalogue. `suppress` reports its findings after all other rules. */
export const unusedSuppression: Rule = designRule(
  'suppression/unused',
  {
    concern: 'annotation',
    severity: 'warning',
    title: 'An `arch-ignore` comment suppresses nothing',
    doc: 'The finding has been fixed or has moved, or it never had this code. Remove the comment, so that the rule reports the mistake when it returns.',
    sources: [{ text: 'Definition of `arch-ignore`', url: 'reference/language.md#comments-and-silenced-rules' }],
    fixable: true,
  },
  () => undefined,
);

/** A finding that an `arch-ignore` comment suppresses, and that comment. */
export interface SuppressedFinding {
  readonly finding: Finding;
  readonly suppression: Suppression;
}

/**
 * Separates the suppressed findings from the reported ones, and adds a warning for each unused suppression. `rules` are the codes of all
 * rules. A suppression is also used when it covers one of the `possible` findings, which are not reported.
 */
export function suppress(
  findings: readonly Finding[],
  architecture: Architecture,
  rules: readonly string[],
  possible: readonly Finding[] = [],
): { reported: readonly Finding[]; suppressed: readonly SuppressedFinding[] } {
  const { suppressions } = architecture;
  if (suppressions.length === 0) return { reported: findings, suppressed: [] };
  const bySubject = Map.groupBy(suppressions, ({ code, source }) => `${source.file} ${code}`);
  const scoped = suppressions.filter(({ scope }) => scope !== undefined && scope !== 'base');
  const lines = linesOf(suppressions);
  const statements = statementLines(architecture);
  const suppressionOf = (finding: Finding): Suppression | undefined => {
    const { file } = finding.source;
    const codes = [...new Set([finding.code, formerCodeOf(finding.code)])].flatMap((code) => [code, code.split('/')[1] ?? '']);
    const candidates = codes.flatMap((code) => bySubject.get(`${file} ${code}`) ?? []);
    return (
      scoped.find((each) => codes.includes(each.code) && isInScope(finding, each)) ??
      candidates.find((each) => covers(lines.get(each) ?? -1, finding, statements))
    );
  };
  const used = new Set(possible.map(suppressionOf));
  const suppressed: SuppressedFinding[] = [];
  const reported = findings.filter((finding) => {
    const suppression = suppressionOf(finding);
    if (!suppression) return true;
    used.add(suppression);
    suppressed.push({ finding, suppression });
    return false;
  });
  return {
    reported: [
      ...reported,
      ...suppressions.filter((each) => !used.has(each) && each.scope !== 'base').map((each) => unusedFinding(each, rules)),
    ],
    suppressed,
  };
}

function isInScope({ component }: Finding, { scope }: Suppression): boolean {
  return typeof scope === 'object' ? scope.component === component : scope === 'environment';
}

/** The line that each suppression applies to: the next one without a suppression. */
function linesOf(suppressions: readonly Suppression[]): ReadonlyMap<Suppression, number> {
  const taken = new Set(suppressions.map(({ source }) => `${source.file} ${source.start.line}`));
  return new Map(
    suppressions.map((suppression) => {
      const { file, start } = suppression.source;
      let line = start.line + 1;
      while (taken.has(`${file} ${line}`)) line += 1;
      return [suppression, line];
    }),
  );
}

/** The statements that begin on a line, by file and line. */
function statementLines(architecture: Architecture): ReadonlyMap<string, readonly Span[]> {
  const statements = [...architecture.components, ...architecture.flows, ...architecture.scenarios].map(({ source }) => source);
  return Map.groupBy(statements, ({ file, start }) => `${file} ${start.line}`);
}

/** True when a suppression on a line covers a finding: the finding begins on the line, or lies within a statement that begins there. */
function covers(line: number, { source }: Finding, statements: ReadonlyMap<string, readonly Span[]>): boolean {
  if (source.start.line === line) return true;
  const own = statements.get(`${source.file} ${line}`) ?? [];
  return own.some(({ start, end }) => start.line <= source.start.line && source.start.line <= end.line);
}

/** `rules` are the codes of all rules. */
function unusedFinding(suppression: Suppression, rules: readonly string[]): Finding {
  const { code, source } = suppression;
  const finding = { code: unusedSuppression.code, severity: unusedSuppression.severity, source };
  // The code may be written without its subject.
  const known = code.includes('/') ? rules : [...rules, ...rules.flatMap((each) => each.split('/')[1] ?? [])];
  if (known.includes(code)) {
    return { ...finding, message: `There is no ${code} finding to ignore here`, fixes: [{ ...removal(suppression), safe: true }] };
  }
  const guess = nearest(code, known);
  if (guess === undefined) return { ...finding, message: `No rule is called ${code}`, fixes: [{ ...removal(suppression), safe: true }] };
  const rename = titledFix(`Replace with \`${guess}\``, { change: 'replace', source: suppression.codeSource, text: guess });
  return { ...finding, message: `No rule is called ${code}; did you mean ${guess}?`, fixes: [rename, removal(suppression)] };
}

function removal({ whole }: Suppression): Fix {
  return titledFix('Remove the comment', { change: 'replace', source: whole, text: '' });
}
