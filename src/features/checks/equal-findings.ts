import { groupBy, shortList } from '../../base/index.js';
import { SPELLINGS, type Architecture, type Finding } from '../../model/index.js';
import type { Rule } from '../../catalogue/contracts/rule.js';
import { titleFor } from './offered-fix.js';
import { isQuestion } from './questions.js';

/**
 * Joins the warnings and notes of one rule in a file with `defaults: assumed`, for people to read. Errors, questions, and the findings that a baseline or a review
 * compares, stay apart.
 */
export function joinEqual(findings: readonly Finding[], { assumedDefaults }: Architecture, rules: readonly Rule[]): readonly Finding[] {
  if (!assumedDefaults) return findings;
  const files = new Set(assumedDefaults.map(({ file }) => file));
  const titles = new Map(rules.filter((rule) => !isQuestion(rule)).map(({ code, title }) => [code, title]));
  const groups = groupBy(findings, (finding) => {
    const { code, severity, assumed, source } = finding;
    return severity !== 'error' && files.has(source.file) && titles.has(code) ? `${code} ${severity} ${assumed} ${source.file}` : finding;
  });
  return [...groups.values()].flatMap((group): Finding[] => {
    const [first] = group;
    if (!first || group.length === 1) return [...group];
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
    const property = hasSameFix && fix.changes[0]?.change === 'set' ? fix.changes[0].property : undefined;
    // The title has the spelling of the components.
    const alias = SPELLINGS.find((each) => each.property === property && fix?.title.includes(`\`${each.alias}:`))?.alias;
    const request = property === undefined ? 'Confirm it for each' : `Confirm \`${alias ?? property}\` of each`;
    const message = `${titles.get(code) ?? ''}: ${places}`;
    return [
      {
        code,
        severity,
        source,
        message: assumed ? `Assumed: ${message}. ${request}` : message,
        fixes: hasSameFix ? [{ ...fix, title: titleFor(fix, `in ${group.length} places`), changes: [...changes.values()] }] : [],
        related: group.map((each) => ({ message: each.message, source: each.source })),
        ...(assumed && { assumed }),
        ...(reminder && { reminder }),
        grouped: true,
      },
    ];
  });
}
