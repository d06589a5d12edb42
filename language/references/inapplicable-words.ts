import type { AstNode } from 'langium';
import { inapplicableToKind, type InapplicableWord, type InapplicableWords, type WordCondition } from '../../src/model/index.js';
import { isComponent, isProperty, type Value } from '../generated/ast.js';
import { isStandard } from '../workspace/library.js';
import { sourceTextOf } from '../workspace/serialized-tree.js';
import type { KindTable } from './kinds.js';

/**
 * Returns the words that do not apply to a kind, or to the statement of a component of that kind. It reads only the text, which may have
 * errors. A word that a kind of the design declares always applies.
 */
export function inapplicableIn(table: KindTable | null, statement?: AstNode): InapplicableWords {
  if (!table || table.components.size > 0) return inapplicableToKind([]);
  const { properties, metrics } = inapplicableToKind(table.standardKinds);
  const written = isComponent(statement) ? statement.members.filter(isProperty) : [];
  const valueOf = (name: string): Value | undefined =>
    written.findLast(({ declaration }) => declaration?.$refText === name)?.value ?? table.defaults.get(name);
  const isMet = (condition: WordCondition): boolean => {
    if (condition === 'attached_to') return valueOf(condition) !== undefined;
    const managed = valueOf('managed');
    // A constant may be `off`.
    return managed !== undefined && !['on', 'true'].includes(sourceTextOf(managed));
  };
  const left = <T extends InapplicableWord>(words: ReadonlyMap<string, T>, declared: ReadonlyMap<string, AstNode>): Map<string, T> =>
    new Map([...words].filter(([name, { appliesWith }]) => isStandard(declared.get(name)) && !(appliesWith && isMet(appliesWith))));
  return { properties: left(properties, table.properties), metrics: left(metrics, table.metrics) };
}
