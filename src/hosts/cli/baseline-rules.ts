// The rules that are newer than a baseline. Their warnings are shown, and fail nothing. Their errors count.
import { RULES } from '../../features/checks/index.js';
import type { Finding } from '../../model/index.js';

/** The warnings of the language that a baseline lists. Its other findings always count. */
const LANGUAGE_WARNINGS = ['answer-arrow', 'escape', 'no-effect', 'technology-not-engine'];

/** The codes that a baseline of this version lists. */
export const CURRENT_RULES: readonly string[] = [...RULES.map(({ code }) => code), ...LANGUAGE_WARNINGS].sort();

/** True for a finding that a baseline excuses without an entry. It never excuses an error. */
export function isOfNewRule({ code, severity }: Pick<Finding, 'code' | 'severity'>, known: readonly string[]): boolean {
  return severity !== 'error' && !known.includes(code) && CURRENT_RULES.includes(code);
}

/** Says whose warnings do not count, and how to adopt them. */
export function newRulesText(codes: readonly string[], label: string): string {
  return `The warnings of rules that are newer than ${label} fail nothing: ${codes.join(', ')}. To adopt them, run \`spandrel check\` on your designs with \`--baseline ${label} --update-baseline\``;
}
