import { shortList } from '../../../base/index.js';
import type { Architecture, Finding } from '../../../model/index.js';
import type { Rule } from '../../../catalogue/contracts/rule.js';
import { titleFor } from '../offered-fix.js';
import { isQuestion } from '../questions.js';
import type { Join } from './join.js';

/**
 * Joins the warnings and notes of one rule in a file with `defaults: assumed`, for people to read. Errors, questions, and the findings that a baseline or a review
 * compares, stay apart.
 */
export function equalJoin({ assumedDefaults }: Architecture, rules: readonly Rule[]): Join | null {
  if (!assumedDefaults) return null;
  const files = new Set(assumedDefaults.map(({ file }) => file));
  const titles = new Map<string, string>(rules.filter((rule) => !isQuestion(rule)).map(({ code, title }) => [code, title]));
  return {
    keyOf: ({ code, severity, assumed, source, question }) =>
      severity !== 'error' && !question && files.has(source.file) && titles.has(code)
        ? `${code} ${severity} ${assumed} ${source.file}`
        : null,
    summaryOf: (first, group) => summaryOf(first, group, titles.get(first.code) ?? ''),
  };
}

function summaryOf(first: Finding, group: readonly Finding[], title: string): Finding {
  const { code, severity, source, assumed, reminder } = first;
  const names = [...new Set(group.flatMap(({ component }) => component ?? []))];
  const places = names.length === group.length ? shortList(names, 4) : `${group.length} places`;
  const [fix] = first.fixes;
  const hasSameFix =
    fix &&
    group.every(
      ({ fixes }) => fixes[0] && titleFor(fixes[0], '') === titleFor(fix, '') && fixes[0].changes.every((each) => each.change === 'set'),
    );
  const changes = new Map(group.flatMap(({ fixes }) => fixes[0]?.changes ?? []).map((change) => [JSON.stringify(change), change]));
  const setting = hasSameFix && fix.changes[0]?.change === 'set' ? fix.changes[0] : undefined;
  const request = setting ? `Confirm \`${setting.property}\` of each` : 'Confirm it for each';
  const message = `${title}: ${places}`;
  return {
    code,
    severity,
    source,
    message: assumed ? `Assumed: ${message}. ${request}` : message,
    fixes: hasSameFix ? [{ ...fix, title: titleFor(fix, `in ${group.length} places`), changes: [...changes.values()] }] : [],
    ...(assumed && { assumed }),
    ...(reminder && { reminder }),
  };
}
